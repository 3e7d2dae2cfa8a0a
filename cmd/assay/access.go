package main

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/net/http/httpguts"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/eventbustest"
	"github.com/assay/assay/conformance/lab"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/conformance/suites"
)

// access is how to get into a target. Each flag overrides its key of the profile.
type access struct {
	Header        []string `help:"Header of each HTTP request or WebSocket handshake; may be repeated." placeholder:"'NAME: VALUE'" sep:"none"`
	Data          string   `help:"Start each event stream with a POST of this body." placeholder:"BODY"`
	Publish       string   `help:"sse-server: shell command that makes the feed send an event, in place of http.publish. It gets the text on standard input and as \"$$ASSAY_TEXT\"." placeholder:"'COMMAND'" json:",omitzero"`
	Origin        string   `help:"Origin of the WebSocket handshake." placeholder:"URL"`
	Subprotocol   []string `help:"WebSocket subprotocols to offer (default: those of STOMP)." placeholder:"NAME"`
	ConnectHeader []string `help:"Extra header of each STOMP CONNECT; may be repeated." placeholder:"NAME:VALUE" sep:"none"`
	Login         string   `help:"STOMP login." placeholder:"NAME"`
	Passcode      string   `help:"STOMP passcode. Other users can see a command line: prefer {env: NAME} in a profile." placeholder:"TEXT"`
	CA            string   `help:"PEM file of the authorities to trust." placeholder:"FILE"`
	Cert          string   `help:"PEM file of a client certificate." placeholder:"FILE"`
	Key           string   `help:"PEM file of its private key." placeholder:"FILE"`
	RealNames     bool     `help:"Play STOMP recordings under the application's own names. That empties its queues and reaches its consumers: only for a test instance." json:",omitzero"`

	// Delivery is copied from the commands that have those flags.
	Delivery deliveryFlags `kong:"-" json:",omitzero"`
	// So is Leak.
	Leak leakFlags `kong:"-" json:",omitzero"`
}

// profile loads a profile and applies the flags.
func (a access) profile(name string, suite *conformance.Suite) (conformance.Profile, error) {
	if err := a.refusePlaceholders(); err != nil {
		return conformance.Profile{}, err
	}
	p, err := loadProfile(name)
	if err != nil {
		return p, err
	}
	stomp, web := conformance.SectionOf[stomptest.Section](p), conformance.SectionOf[eventbustest.Section](p)
	stomp.Login, stomp.Passcode = cmp.Or(a.Login, stomp.Login), cmp.Or(a.Passcode, stomp.Passcode)
	stomp.RealNames = a.RealNames
	if a.ConnectHeader != nil {
		stomp.Headers = cmp.Or(stomp.Headers, &stomptest.Headers{})
		if err := setHeaders(&stomp.Headers.Connect, "--connect-header", a.ConnectHeader); err != nil {
			return p, err
		}
	}
	if a.Data != "" {
		web.HTTP.Stream.Method, web.HTTP.Stream.Body = "POST", a.Data
	}
	if web.HTTP.Command = a.Publish; a.Publish != "" {
		if err := checkPublishCommand(a.Publish, suite); err != nil {
			return p, err
		}
	}
	if err := a.Leak.apply(&p, suite); err != nil {
		return p, err
	}
	headers := &p.WebSocket.Header
	if slices.Contains(suite.Schemes, "http") {
		headers = &web.HTTP.Header
	}
	if err := setHeaders(headers, "--header", a.Header); err != nil {
		return p, err
	}
	for i, section := range p.Sections {
		switch section := section.(type) {
		case stomptest.Section:
			p.Sections[i] = stomp
		case eventbustest.Section:
			p.Sections[i] = web
		case deliverytest.Section:
			p.Sections[i] = a.Delivery.apply(section)
		}
	}
	p.WebSocket.Origin = cmp.Or(a.Origin, p.WebSocket.Origin)
	if a.Subprotocol != nil {
		p.WebSocket.Subprotocols = a.Subprotocol
	}
	for key, file := range map[*string]string{&p.TLS.CA: a.CA, &p.TLS.Cert: a.Cert, &p.TLS.Key: a.Key} {
		if file != "" && err == nil {
			// A relative name would be looked for beside the profile.
			*key, err = filepath.Abs(file)
		}
	}
	return p, err
}

// refusePlaceholders catches a command that was copied from a report as it is. The target would only say that the login is wrong.
func (a access) refusePlaceholders() error {
	for flag, values := range map[string][]string{"--passcode": {a.Passcode}, "--data": {a.Data}, "--header": a.Header, "--connect-header": a.ConnectHeader} {
		for _, value := range values {
			if _, after, _ := strings.Cut(value, ":"); value == "***" || strings.TrimSpace(after) == "***" {
				return fmt.Errorf("%s: *** stands for a secret that reports leave out; type the value in its place", flag)
			}
		}
	}
	return nil
}

// over returns a with what it leaves open taken from earlier.
func (a access) over(earlier access) access {
	if a.Subprotocol == nil {
		a.Subprotocol = earlier.Subprotocol
	}
	return access{
		Header: slices.Concat(earlier.Header, a.Header), ConnectHeader: slices.Concat(earlier.ConnectHeader, a.ConnectHeader),
		Data: cmp.Or(a.Data, earlier.Data), Publish: cmp.Or(a.Publish, earlier.Publish), Origin: cmp.Or(a.Origin, earlier.Origin), Subprotocol: a.Subprotocol,
		Login: cmp.Or(a.Login, earlier.Login), Passcode: cmp.Or(a.Passcode, earlier.Passcode),
		CA: cmp.Or(a.CA, earlier.CA), Cert: cmp.Or(a.Cert, earlier.Cert), Key: cmp.Or(a.Key, earlier.Key),
		RealNames: a.RealNames || earlier.RealNames, Delivery: a.Delivery.over(earlier.Delivery), Leak: a.Leak.over(earlier.Leak),
	}
}

// loadProfile reads a file or, where there is none of that name, the profile of one of the lab's targets.
func loadProfile(name string) (conformance.Profile, error) {
	if name == "" {
		return conformance.Profile{Sections: suites.Sections()}, nil
	}
	if namesFile(name) {
		return conformance.LoadProfile(name, suites.Sections()...)
	}
	if name == moonSTOMP {
		p := conformance.Profile{File: name, Sections: suites.Sections()}
		at := slices.IndexFunc(p.Sections, func(s conformance.Section) bool {
			_, is := s.(stomptest.ClientSection)
			return is
		})
		p.Sections[at] = stomptest.ClientSection{Limits: stomptest.MoonSTOMPLimits()}
		return p, nil
	}
	b, err := lab.Find(name)
	if err != nil {
		return conformance.Profile{}, fmt.Errorf("profile: there is no such file, it is not %s, and %w", moonSTOMP, err)
	}
	p, err := b.Profile()
	// Title, versions and baseline describe the lab's installation, not the user's.
	p.File, p.Title, p.Versions, p.Baseline = name, "", nil, ""
	return p, err
}

// moonSTOMP is the built-in profile that states the limits of that library.
const moonSTOMP = "moonstomp"

// namesFile reports whether the value of --profile is a file, and not the name of a built-in profile.
func namesFile(profile string) bool {
	info, err := os.Stat(profile)
	return err == nil && !info.IsDir() || strings.ContainsAny(profile, `/\`) || strings.HasSuffix(profile, "ml")
}

func setHeaders(headers *map[string]string, flag string, lines []string) error {
	for _, line := range lines {
		name, value, ok := strings.Cut(line, ":")
		if !ok || !httpguts.ValidHeaderFieldName(name) || !httpguts.ValidHeaderFieldValue(value) {
			return fmt.Errorf("%s takes 'NAME: VALUE' on one line", flag)
		}
		if *headers == nil {
			*headers = map[string]string{}
		}
		maps.DeleteFunc(*headers, func(other, _ string) bool { return strings.EqualFold(other, name) })
		(*headers)[name] = strings.TrimSpace(value)
	}
	return nil
}

// words returns the flags as they are typed again, with asterisks for what may be secret.
func (a access) words() (words []string) {
	add := func(flag, value string) {
		if value != "" {
			words = append(words, flag, conformance.Quote(value))
		}
	}
	if a.Data != "" {
		add("--data", "***")
	}
	for i, line := range slices.Concat(a.Header, a.ConnectHeader) {
		name, value, _ := strings.Cut(line, ":")
		value = strings.TrimSpace(value)
		alone := eventbustest.Section{HTTP: eventbustest.HTTP{Header: map[string]string{name: value}}}
		if len(alone.Secrets()) > 0 {
			value = "***"
		}
		if i < len(a.Header) {
			add("--header", name+": "+value)
		} else {
			add("--connect-header", name+":"+value)
		}
	}
	if a.Passcode != "" {
		add("--passcode", "***")
	}
	add("--publish", a.Publish) // the runner masks it
	add("--login", a.Login)
	add("--origin", a.Origin)
	add("--subprotocol", strings.Join(a.Subprotocol, ","))
	add("--ca", a.CA)
	add("--cert", a.Cert)
	add("--key", a.Key)
	if a.RealNames {
		words = append(words, "--real-names")
	}
	return slices.Concat(words, a.Leak.words(), a.Delivery.words())
}
