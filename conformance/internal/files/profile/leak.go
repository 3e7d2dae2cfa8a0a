package profile

import (
	"errors"
	"fmt"
	"net/url"
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/text/mask"
)

// MaxRelease bounds the time for which a server may keep what a client has left behind.
const MaxRelease = 15 * time.Minute

// Leak says what the group leak reads of a server; see docs/leaks.md.
type Leak struct {
	// Metrics is the URL of a Prometheus page or a JSON document.
	Metrics string `yaml:"metrics"`
	// Gauges are names on that page, or descriptors, threads or memory. A leak in one of them is a fail.
	Gauges []string `yaml:"gauges"`
	// Release is how long the server may keep what a client has left behind; 0: 65 s. Setting it makes every leak a fail.
	Release Duration `yaml:"release"`
	// Command is a shell command that prints a gauge. No file sets it, since a profile may be somebody else's.
	Command string `yaml:"-"`
}

// Page returns the URL of the metrics page; nil if there is none.
func (l Leak) Page() (*url.URL, error) {
	if l.Metrics == "" {
		return nil, nil
	}
	page, err := url.Parse(l.Metrics)
	if err != nil || page.Scheme != "http" && page.Scheme != "https" || page.Hostname() == "" {
		return nil, errors.New("metrics takes a whole URL, such as http://127.0.0.1:9090/metrics")
	}
	return page, nil
}

func (l Leak) validate() error {
	if release := time.Duration(l.Release); release < 0 || release > MaxRelease {
		return fmt.Errorf("release %v is outside 0 to %v", release, MaxRelease)
	}
	if slices.Contains(l.Gauges, "") {
		return errors.New("the name of a gauge is empty")
	}
	_, err := l.Page()
	return err
}

func (l Leak) secrets() []string {
	all := slices.Concat(mask.InRequest(l.Metrics, ""), mask.InCommand(l.Command))
	if page, _ := l.Page(); page != nil {
		password, _ := page.User.Password()
		all = append(all, password)
	}
	return slices.DeleteFunc(all, func(secret string) bool { return secret == "" })
}
