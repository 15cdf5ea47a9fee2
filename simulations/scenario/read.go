package scenario

import (
	"errors"
	"fmt"
	"io"
	"os"
	"reflect"
	"regexp"
	"strings"
	"time"

	"github.com/go-playground/validator/v10"
	"go.yaml.in/yaml/v3"

	"kmsgateway/bootstrap/strictyaml"
	"kmsgateway/messages"
)

// maxFile bounds a scenario file, in bytes. The longest file that the bounds on its lists allow is
// shorter.
const maxFile = 1 << 20

// Read reads a scenario from a file, or the built-in scenario of that name.
func Read(nameOrFile string) (Scenario, error) {
	text, err := readBuiltin(nameOrFile)
	if err == nil {
		return parse(nameOrFile, text)
	}
	file, opening := os.Open(nameOrFile)
	if errors.Is(opening, os.ErrNotExist) {
		return Scenario{}, err
	}
	if opening != nil {
		return Scenario{}, fmt.Errorf("open scenario: %w", opening)
	}
	defer file.Close()
	if text, err = io.ReadAll(io.LimitReader(file, maxFile+1)); err != nil {
		return Scenario{}, fmt.Errorf("read scenario: %w", err)
	}
	return parse(nameOrFile, text)
}

// WithPolicy returns the scenario with settings of its section policy, such as "ask_first=3" or
// "first_retry=2s,last_retry=10s".
func (s Scenario) WithPolicy(settings string) (Scenario, error) {
	var changed struct {
		Policy map[string]any `yaml:"policy"`
		Others map[string]any `yaml:",inline"`
	}
	text, err := s.YAML()
	if err = errors.Join(err, yaml.Unmarshal(text, &changed)); err != nil {
		return s, fmt.Errorf("set policy: %w", err)
	}
	for setting := range strings.SplitSeq(settings, ",") {
		key, given, _ := strings.Cut(setting, "=")
		var value any
		if yaml.Unmarshal([]byte(given), &value) != nil || value == nil {
			return s, messages.BadConfig("--policy", fmt.Sprintf("want KEY=VALUE, have %q", setting))
		}
		changed.Policy[key] = value
	}
	if text, err = yaml.Marshal(changed); err != nil {
		return s, fmt.Errorf("set policy: %w", err)
	}
	return parse("--policy", text)
}

// parse parses a scenario. Errors have code CONFIG and name path, key and line.
func parse(path string, text []byte) (Scenario, error) {
	if len(text) > maxFile {
		return Scenario{}, messages.BadConfig(path, fmt.Sprintf("longer than %d bytes", maxFile))
	}
	document, err := strictyaml.Parse(path, text)
	if err != nil {
		return Scenario{}, err
	}
	rules := strictyaml.Rules{Tag: "yaml", Scalar: checkScalar,
		Renamed: map[string]string{"assertions.judged": "assertions.checked"}}
	if err := document.Check(rules, reflect.TypeFor[Scenario]()); err != nil {
		return Scenario{}, err
	}
	s := Defaults()
	if err := document.Root.Decode(&s); err != nil {
		return Scenario{}, messages.BadConfig(path, strings.Join(strings.Fields(err.Error()), " "))
	}
	label := regexp.MustCompile(`^[a-z][a-z0-9-]{0,62}$`)
	err = rules.Validate(s, map[string]func(string) bool{"label": label.MatchString},
		func(key string, fault validator.FieldError) error {
			return document.Fault(strings.ReplaceAll(key, "Link.", ""), describe(fault))
		})
	if err != nil {
		return Scenario{}, err
	}
	if invalid := s.check(); invalid != nil {
		return Scenario{}, document.Fault(invalid.key, invalid.text)
	}
	return s, nil
}

// checkScalar returns what is wrong with a single value, "" if nothing is.
func checkScalar(node *yaml.Node, want reflect.Type) string {
	duration := reflect.TypeFor[time.Duration]()
	if node.Kind == yaml.ScalarNode && node.Decode(reflect.New(want).Interface()) == nil &&
		(want != duration || node.Tag == "!!str" || node.Value == "0") {
		return ""
	}
	kind := "a number"
	switch {
	case want == duration:
		kind = "a duration such as 5s"
	case want.Kind() == reflect.String:
		kind = "a string"
	case want.Kind() == reflect.Bool:
		kind = "true or false"
	}
	return fmt.Sprintf("want %s, have %q", kind, node.Value)
}

// describe says what a validation rule requires.
func describe(fault validator.FieldError) string {
	switch fault.Tag() {
	case "required":
		return "is missing"
	case "label":
		return fmt.Sprintf("want lower case letters, digits and hyphens, have %q", fault.Value())
	case "oneof":
		return fmt.Sprintf("want one of %s, have %v", fault.Param(), fault.Value())
	default:
		if list := reflect.ValueOf(fault.Value()); list.Kind() == reflect.Slice {
			return fmt.Sprintf("want %s %s of them, have %d", fault.Tag(), fault.Param(), list.Len())
		}
		return fmt.Sprintf("want %s %s, have %v", fault.Tag(), fault.Param(), fault.Value())
	}
}
