package demo

import (
	"context"
	"crypto/rand"
	_ "embed"
	"errors"
	"fmt"
	"html/template"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"kmsgateway/actors/audit/mirror"
	"kmsgateway/bootstrap/letters"
	"kmsgateway/crypto/bls"
	"kmsgateway/messages"
)

// maxPageText bounds a message in bytes, so that its letter fits into an address.
const maxPageText = 4000

//go:embed letter_page.html
var letterHTML string

// letterPage writes and opens letters to the future. It keeps nothing: the address of a letter's
// page has its ciphertext. This process encrypts, as gateway encrypt --until does, so that the demo
// needs nothing but Go. A dApp's page encrypts in the browser, with the npm package.
type letterPage struct {
	node   *mirror.Node
	master bls.PublicKey
	html   *template.Template
}

// letterView is what the page shows: the form, or a letter if Opens is set.
type letterView struct {
	Message, Until string
	Problem        string
	Opens          string
	Wait           time.Duration // until the letter opens; 0 if it is open
	Ciphertext     string
}

// serveLetters serves the page on a free port of this machine, for the first key of a node, until
// stop is called.
func serveLetters(ctx context.Context, address string) (page string, stop func(), err error) {
	p := letterPage{html: template.Must(template.New("").Parse(letterHTML))}
	if p.node, err = mirror.NewNode("http://" + address); err != nil {
		return "", nil, err
	}
	served, err := p.node.Keys(ctx)
	if err == nil && len(served.Keys) == 0 {
		err = errors.New("the node has no key")
	}
	if err == nil {
		p.master, err = bls.ParsePublicKey(served.Keys[0].Master)
	}
	var listener net.Listener
	if err == nil {
		listener, err = net.Listen("tcp", "127.0.0.1:0")
	}
	if err != nil {
		p.node.Close()
		return "", nil, fmt.Errorf("serve the page for letters: %w", err)
	}
	mux := http.NewServeMux()
	mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, _ *http.Request) {
		p.show(w, letterView{Until: "1m"})
	})
	mux.HandleFunc("POST /{$}", p.write)
	mux.HandleFunc("GET /letter", p.open)
	server := &http.Server{Handler: mux, ReadTimeout: 5 * time.Second}
	go func() { _ = server.Serve(listener) }() // returns after Close
	return "http://" + listener.Addr().String(), func() { _ = server.Close(); p.node.Close() }, nil
}

// write encrypts what the form has, and leads to the page of the letter.
func (p letterPage) write(w http.ResponseWriter, r *http.Request) {
	view := letterView{Message: r.PostFormValue("message"), Until: r.PostFormValue("until")}
	until, err := letters.ParseTime(view.Until, time.Now())
	var letter letters.Letter
	switch {
	case err != nil:
		err = fmt.Errorf("the time: %w", err)
	case len(view.Message) > maxPageText:
		err = fmt.Errorf("the message: want at most %d bytes", maxPageText)
	default:
		letter, err = letters.Write(rand.Reader, p.master, until, []byte(view.Message))
	}
	if err != nil {
		view.Problem = err.Error()
		p.show(w, view)
		return
	}
	query := url.Values{"time": {fmt.Sprint(until)},
		"ciphertext": {fmt.Sprintf("0x%x", []byte(letter.Ciphertext))}}
	http.Redirect(w, r, "letter?"+query.Encode(), http.StatusSeeOther)
}

// open shows the message of the letter in the address, or how long it is still sealed.
func (p letterPage) open(w http.ResponseWriter, r *http.Request) {
	master, ciphertext := p.master.Bytes(), r.FormValue("ciphertext")
	letter := letters.Letter{Master: master[:]}
	letter.Time, _ = strconv.ParseUint(r.FormValue("time"), 10, 64) // Open names what is wrong
	_ = letter.Ciphertext.UnmarshalText([]byte(ciphertext))
	at := time.Unix(int64(letter.Time), 0).UTC()
	view := letterView{Opens: at.Format("2006-01-02 15:04 MST"), Ciphertext: ciphertext}
	switch message, err := letter.Open(r.Context(), p.node); {
	case err == nil:
		view.Message = string(message)
	case messages.CodeOf(err) == messages.CodeTooEarly:
		view.Wait = max(time.Until(at).Round(time.Second), time.Second)
	default:
		view.Problem = err.Error()
	}
	p.show(w, view)
}

func (p letterPage) show(w http.ResponseWriter, view letterView) {
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.Header().Set("Cache-Control", "no-store")
	_ = p.html.Execute(w, view) // fails only if the browser has disconnected
}
