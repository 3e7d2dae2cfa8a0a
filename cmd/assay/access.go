package main

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"golang.org/x/net/http/httpguts"

	"github.com/assay/assay/cmd/assay/internal/flagset"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest"
	"github.com/assay/assay/conformance/lab"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/conformance/suites"
)

// access is how to get into a target.
type access struct {
	Header        headerLines `suites:"requests" help:"Header of each HTTP request or WebSocket handshake; may be repeated." placeholder:"'NAME: VALUE'" sep:"none"`
	Data          string      `suites:"http" key:"http.stream.body" secret:"" help:"Start each event stream with a POST of this body." placeholder:"BODY"`
	Publish       string      `suites:"feeds" strict:"" help:"Shell command that makes the feed send an event, in place of http.publish. It gets the text on standard input and as \"$$ASSAY_TEXT\"." placeholder:"'COMMAND'" json:",omitzero"`
	Origin        string      `suites:"websocket" key:"websocket.origin" help:"Origin of the WebSocket handshake." placeholder:"URL"`
	Subprotocol   []string    `suites:"websocket" key:"websocket.subprotocols" help:"WebSocket subprotocols to offer (default: those of STOMP)." placeholder:"NAME"`
	ConnectHeader headerLines `suites:"brokers" help:"Extra header of each STOMP CONNECT; may be repeated." placeholder:"NAME:VALUE" sep:"none"`
	Login         string      `suites:"brokers" key:"login" help:"STOMP login." placeholder:"NAME"`
	Passcode      string      `suites:"brokers" key:"passcode" secret:"" help:"STOMP passcode. Other users can see a command line: prefer {env: NAME} in a profile." placeholder:"TEXT"`
	RealNames     bool        `suites:"brokers" help:"Play STOMP recordings under their own names, and look into shared dead-letter queues. That empties the application's queues and reaches its consumers: only for a test instance." json:",omitzero"`
	tlsFlags

	// Delivery is copied from the commands that have those flags.
	Delivery deliveryFlags `kong:"-" json:",omitzero"`
	// So is Leak.
	Leak leakFlags `kong:"-" json:",omitzero"`
}

type tlsFlags struct {
	CA   string `suites:"dialled" key:"tls.ca" file:"" help:"PEM file of the authorities to trust, or of the target's own certificate." placeholder:"FILE"`
	Cert string `suites:"dialled" key:"tls.cert" file:"" help:"PEM file of a client certificate." placeholder:"FILE"`
	Key  string `suites:"dialled" key:"tls.key" file:"" help:"PEM file of its private key." placeholder:"FILE"`
}

// headerLines are the values of a flag that takes NAME: VALUE.
type headerLines []string

// Shown has asterisks for each value that may be a secret.
func (lines headerLines) Shown() (shown []string) {
	for _, line := range lines {
		name, value, _ := strings.Cut(line, ":")
		alone := eventbustest.Section{HTTP: eventbustest.HTTP{Header: map[string]string{name: strings.TrimSpace(value)}}}
		if len(alone.Secrets()) > 0 {
			line = name + ": ***"
		}
		shown = append(shown, line)
	}
	return shown
}

// profile loads a profile and applies the flags.
func (a access) profile(name string, suite *conformance.Suite) (conformance.Profile, error) {
	if err := cmp.Or(a.refusePlaceholders(), checkPublishCommand(a.Publish)); err != nil {
		return conformance.Profile{}, err
	}
	p, err := loadProfile(name)
	if err == nil {
		err = flagset.Apply(a, &p)
	}
	if err == nil {
		err = a.applyUnkeyed(&p, suite)
	}
	return p, err
}

// applyUnkeyed applies the flags that are not simply the value of one key.
func (a access) applyUnkeyed(p *conformance.Profile, suite *conformance.Suite) error {
	stomp, web := conformance.SectionOf[stomptest.Section](*p), conformance.SectionOf[eventbustest.Section](*p)
	stomp.RealNames, web.HTTP.Command, p.Leak.Command = a.RealNames, a.Publish, a.Leak.GaugeCommand
	if a.ConnectHeader != nil {
		stomp.Headers = cmp.Or(stomp.Headers, &stomptest.Headers{})
		if err := setHeaders(&stomp.Headers.Connect, "--connect-header", a.ConnectHeader); err != nil {
			return err
		}
	}
	if a.Data != "" {
		web.HTTP.Stream.Method = "POST"
	}
	headers := &p.WebSocket.Header
	if slices.Contains(suite.Schemes, "http") {
		headers = &web.HTTP.Header
	}
	if err := setHeaders(headers, "--header", a.Header); err != nil {
		return err
	}
	for i, section := range p.Sections {
		switch section.(type) {
		case stomptest.Section:
			p.Sections[i] = stomp
		case eventbustest.Section:
			p.Sections[i] = web
		}
	}
	return nil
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
	if strings.Contains(a.Leak.Metrics+a.Leak.GaugeCommand, "***") {
		return errors.New("--metrics, --gauge-command: asterisks stand for a secret that reports leave out; type the value in their place")
	}
	return nil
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
