package api

import (
	"encoding"
	"encoding/json"
	"maps"
	"net"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"kmsgateway/actors/audit/mirror"
	"kmsgateway/bootstrap/admin"
	"kmsgateway/bootstrap/progress"
	"kmsgateway/messages"
	"kmsgateway/messages/problem"
)

// schema holds the parts of a JSON schema that the tests read.
type schema struct {
	Ref        string            `yaml:"$ref"`
	Type       string            `yaml:"type"`
	Required   []string          `yaml:"required"`
	Properties map[string]schema `yaml:"properties"`
	Items      *schema           `yaml:"items"`
	Enum       []string          `yaml:"enum"`
}

// document holds the parts of openapi.yaml that the tests read.
type document struct {
	OpenAPI    string                               `yaml:"openapi"`
	Paths      map[string]map[string]map[string]any `yaml:"paths"`
	Components struct {
		Schemas map[string]schema `yaml:"schemas"`
	} `yaml:"components"`
}

func readDocument(t *testing.T) document {
	t.Helper()
	var d document
	if err := yaml.Unmarshal(openAPI, &d); err != nil {
		t.Fatal(err)
	}
	return d
}

// resolve follows a reference to another schema.
func (d document) resolve(s schema) schema {
	if name, refers := strings.CutPrefix(s.Ref, "#/components/schemas/"); refers {
		return d.Components.Schemas[name]
	}
	return s
}

func TestOpenAPIHasEveryRoute(t *testing.T) {
	t.Parallel()
	d := readDocument(t)
	var served, documented []string
	for _, r := range append((&userAPI{}).routes(), (&auditAPI{}).routes()...) {
		served = append(served, r.method+" "+strings.ReplaceAll(r.path, "...}", "}"))
	}
	for path, methods := range d.Paths {
		for method := range methods {
			documented = append(documented, strings.ToUpper(method)+" "+path)
		}
	}
	slices.Sort(served)
	slices.Sort(documented)
	if !slices.Equal(served, documented) || !strings.HasPrefix(d.OpenAPI, "3.1.") {
		t.Errorf("OpenAPI %s documents %v; served are %v", d.OpenAPI, documented, served)
	}
}

// The line for nginx in OPERATING.md forwards what users call, and nothing else.
func TestNginxForwardsUsersRoutesOnly(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile("../OPERATING.md")
	if err != nil {
		t.Fatal(err)
	}
	line := regexp.MustCompile(`location ~ (\S+)`).FindSubmatch(page)
	if line == nil {
		t.Fatal("OPERATING.md has no location for nginx")
	}
	forwarded := regexp.MustCompile(string(line[1]))
	for path := range readDocument(t).Paths {
		if path != "/openapi.yaml" && !forwarded.MatchString("/kms"+path) {
			t.Errorf("%s is not forwarded", path)
		}
	}
	for _, r := range append(routes(Config{}), moved(operators(nil), &net.TCPAddr{})...) {
		if forwarded.MatchString("/kms" + r.path) {
			t.Errorf("%s is forwarded", r.path)
		}
	}
}

// typeOf names the JSON type of a Go type.
func typeOf(t reflect.Type) string {
	text := reflect.TypeFor[encoding.TextMarshaler]()
	switch {
	case t.Implements(text):
		return "string"
	case t == reflect.TypeFor[json.RawMessage]():
		return "object"
	case t.Kind() == reflect.Pointer:
		return typeOf(t.Elem())
	case t.Kind() == reflect.Slice:
		return "array"
	case t.Kind() == reflect.Struct:
		return "object"
	case t.Kind() == reflect.Bool:
		return "boolean"
	case t.Kind() == reflect.String:
		return "string"
	default:
		return "integer"
	}
}

// TestOpenAPIHasEveryField compares names, types and what may be missing.
func TestOpenAPIHasEveryField(t *testing.T) {
	t.Parallel()
	d := readDocument(t)
	for name, value := range map[string]any{
		"Permit": Permit{}, "Admitted": Admitted{}, "State": State{}, "Reason": Reason{},
		"Keys": messages.PublicKeys{}, "PublicKey": messages.PublicKey{}, "Problem": problem.Problem{},
		"AuditLog": mirror.AuditLog{}, "Question": mirror.Question{}, "Answers": mirror.SealedAnswers{},
		"Progress": progress.Progress{}, "Callback": admin.Callback{}, "Secret": messages.InputHint{},
		"Answer": mirror.Answer{}, "Read": readCall{}, "ReadPermit": readPermit{}, "ReadAnswer": readAnswer{},
		"TimeKey": TimeKey{},
	} {
		documented := d.Components.Schemas[name]
		served := map[string]string{}
		var required []string
		for _, field := range reflect.VisibleFields(reflect.TypeOf(value)) {
			tag, options, _ := strings.Cut(field.Tag.Get("json"), ",")
			served[tag] = typeOf(field.Type)
			if options == "" {
				required = append(required, tag)
			}
		}
		types := map[string]string{}
		for property, s := range documented.Properties {
			types[property] = d.resolve(s).Type
		}
		if !maps.Equal(types, served) {
			t.Errorf("%s has %v, served are %v", name, types, served)
		}
		slices.Sort(required)
		if slices.Sort(documented.Required); !slices.Equal(documented.Required, required) {
			t.Errorf("%s requires %v, always served are %v", name, documented.Required, required)
		}
	}
}

func TestOpenAPIHasEveryCodeAndState(t *testing.T) {
	t.Parallel()
	d := readDocument(t)
	var codes []string
	for _, reason := range messages.Reasons() {
		codes = append(codes, string(reason.Code))
	}
	if documented := d.Components.Schemas["Code"].Enum; !slices.Equal(documented, codes) {
		t.Errorf("openapi.yaml has the codes %v; the table of reasons %v", documented, codes)
	}
	states := []string{"open", "sent"}
	for outcome := messages.OutcomeFulfilled; outcome <= messages.OutcomeAnswered; outcome++ {
		states = append(states, outcome.String())
	}
	if documented := d.Components.Schemas["State"].Properties["state"].Enum; !slices.Equal(documented, states) {
		t.Errorf("openapi.yaml has the states %v; there are %v", documented, states)
	}
}

// TestOpenAPIHasEveryStatus checks the HTTP status of every code that users may get.
func TestOpenAPIHasEveryStatus(t *testing.T) {
	t.Parallel()
	documented := readDocument(t).Paths["/v1/user-decrypt"]["post"]["responses"].(map[string]any)
	for _, code := range []messages.Code{messages.CodeMalformedInput, messages.CodeACLDenied,
		messages.CodeExpired, messages.CodePolicy, messages.CodeUnknownKey, messages.CodeOverloaded,
		messages.CodeNotLeader, messages.CodeChainUnavailable, messages.CodeStorage,
		messages.CodeDeadline} {
		status := problem.StatusOf(code)
		if _, found := documented[strconv.Itoa(status)]; !found {
			t.Errorf("a permit may be refused with %d for %s, which is not documented", status, code)
		}
	}
}
