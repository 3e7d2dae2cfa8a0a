package gauge

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/connection/transport"
)

func TestNamesTellCountersFromGauges(t *testing.T) {
	for want, names := range map[Meaning][]string{
		Held:    {"listeners", "listenerCount", "clients.length", "sse.active_connections", "nodejs_active_handles_total", "memstats.HeapAlloc", "mem.rss", "log.clients"},
		Growing: {"connections_total", "totalClients", "clients_served", "memstats.TotalAlloc", "cache.size", "max_clients", "lastEventID", "uptime"},
		Unknown: {"connections", "streams", "n"},
	} {
		for _, name := range names {
			if got := byName(name, false).Meaning; got != want {
				t.Errorf("%s: meaning %d, want %d", name, got, want)
			}
		}
	}
	for name, want := range map[string]Meaning{
		"connections": Held, "total_connection_count": Unknown, `connections{state="accepted"}`: Unknown,
		`subscribers{topic="created"}`: Held, `subscribers{event="order.created"}`: Held, `subscribers{created_by="x"}`: Held,
		"log_stream_subscribers": Held, "cache_listeners": Held, "history_feed_connections": Held, "replay_queued_events": Held,
		"session_cache_entries": Unknown, "subscribers_cache_size": Unknown, "cached_clients": Unknown, "last_client_id": Unknown,
		"process_virtual_memory_bytes": Growing,
	} {
		if got := byName(name, true).Meaning; got != want {
			t.Errorf("%s, declared as a gauge: meaning %d, want %d", name, got, want)
		}
	}
}

func readPage(t *testing.T, serve http.HandlerFunc) (Reading, error) {
	server := httptest.NewServer(serve)
	defer server.Close()
	page, _ := url.Parse(strings.Replace(server.URL, "//", "//reader:pw@", 1) + "/metrics")
	dialer, err := transport.NewDialer(transport.Address{Scheme: "http", HostPort: page.Host, URL: page}, transport.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return OfPage(page, http.Header{}, dialer, time.Minute)(t.Context())
}

func text(body string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if _, password, _ := r.BasicAuth(); password != "pw" {
			w.WriteHeader(http.StatusUnauthorized)
		}
		_, _ = io.WriteString(w, body)
	}
}

func TestPagesAreRead(t *testing.T) {
	const prometheus = "# TYPE feed_streams gauge\r\nfeed_streams{b=\"2\",a=\"1\"} 7\r\n# TYPE feed_opened counter\r\nfeed_opened 9\r\n" +
		"# TYPE jvm_memory_used_bytes gauge\r\njvm_memory_used_bytes 1e6\r\nratio NaN"
	const openMetrics = `# TYPE build info
# HELP build The \"version\".
build_info{version="1 # {2}"} 1
# TYPE door stateset
door{door="open"} 1
# TYPE streams_open counter
streams_open_total 9 1700000000.25 # {trace_id="a}b"} 1 1700000000.125
streams_open_created 1.7e9
# TYPE wait_seconds histogram
# UNIT wait_seconds seconds
wait_seconds_bucket{le="+Inf"} 3 # {} 0.5
wait_seconds_count 3
wait_seconds_sum 1.5
# TYPE streams gauge
streams{topic="a \" } b"} 7 1700000000.5
# TYPE listeners unknown
listeners 4
# EOF
`
	for body, want := range map[string]Reading{
		openMetrics: {
			`build_info{version="1 # {2}"}`: {Meaning: Counter},
			`door{door="open"}`:             {Meaning: Counter},
			"streams_open_total":            {Meaning: Counter},
			"streams_open_created":          {Meaning: Counter},
			"wait_seconds":                  {Meaning: Counter},
			`streams{topic="a \" } b"}`:     {Value: 7, Meaning: Held},
			"listeners":                     {Value: 4, Meaning: Held},
			Series:                          {Value: 7, Meaning: Held},
		},
		prometheus: {
			`feed_streams{a="1",b="2"}`: {Value: 7, Meaning: Held, Lazy: true},
			"feed_opened":               {Meaning: Counter, Lazy: true},
			"jvm_memory_used_bytes":     {Value: 1e6, Meaning: Held, Bytes: true, Lazy: true},
			Series:                      {Value: 3, Meaning: Held},
		},
		"\ufeff" + `{"feed": {"listeners": 3, "name": "x"}, "clients": ["a", "b"]}`: {
			"feed.listeners": {Value: 3, Meaning: Held},
			"clients.length": {Value: 2, Meaning: Held},
		},
	} {
		if got, err := readPage(t, text(body)); err != nil || fmt.Sprint(got) != fmt.Sprint(want) {
			t.Errorf("got %v, %v; want %v", got, err, want)
		}
	}
}

func TestARedirectWithinTheOriginAndRepeatedCommentsAreTaken(t *testing.T) {
	const series = "# HELP streams open ones\n# TYPE streams gauge\nstreams{a=\"%d\"} 7\n"
	got, err := readPage(t, func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/metrics" {
			http.Redirect(w, r, "/metrics/", http.StatusTemporaryRedirect)
			return
		}
		text(fmt.Sprintf(series+series, 1, 2))(w, r)
	})
	if want := (Gauge{Value: 7, Meaning: Held}); err != nil || got[`streams{a="1"}`] != want || got[`streams{a="2"}`] != want {
		t.Errorf("got %v, %v", got, err)
	}
}

func TestABadPageNamesItsCauseAndQuotesNothing(t *testing.T) {
	for want, serve := range map[string]http.HandlerFunc{
		"line 1 is not in the text format": text("<html>hunter2</html>"),
		"begins like JSON":                 text(`{"hunter2": `),
		"no number":                        text(`{"status": "hunter2"}`),
		"larger than 8 MiB":                text(strings.Repeat("# hunter2\n", maxPage/9)),
		"redirects more than 3 times":      http.RedirectHandler("/hunter2", http.StatusFound).ServeHTTP,
		"redirects to another origin":      http.RedirectHandler("http://127.0.0.1:1/hunter2", http.StatusFound).ServeHTTP,
	} {
		if _, err := readPage(t, serve); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("got %v, want an error with %q", err, want)
		}
	}
}

func TestNamedGauges(t *testing.T) {
	server := func(named ...string) *Meter {
		r, err := parsePage([]byte("# TYPE opened counter\nopened 1\nconnections{port=\"1\"} 2"))
		return &Meter{Named: named, Sources: []Source{func(context.Context) (Reading, error) { return r, err }}}
	}
	if r, err := server("connections").Read(t.Context()); err != nil || !r[`connections{port="1"}`].Named {
		t.Errorf("a name stands for all its series: %v, %v", r, err)
	}
	if _, err := server("opened").Read(t.Context()); err == nil {
		t.Error("a counter was taken as a gauge")
	}
	m := server("conections")
	r, _ := m.Read(t.Context())
	if err := m.Missing(r); err == nil || !strings.Contains(err.Error(), "names are connections") {
		t.Errorf("got %v", err)
	}
}

func TestACommandPrintsOneNumber(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("needs a POSIX shell")
	}
	own := func() []int { return []int{os.Getpid()} }
	if r, err := OfCommand("echo $ASSAY_PID", own, time.Minute)(t.Context()); err != nil || r[Command].Value != float64(os.Getpid()) {
		t.Errorf("got %v, %v", r, err)
	}
	for command, want := range map[string]string{"echo 12 kB": `printed "12 kB"`, "true": `printed ""`, "echo gone >&2; exit 3": "exit status 3): gone"} {
		if _, err := OfCommand(command, nil, time.Minute)(t.Context()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", command, err, want)
		}
	}
}

func TestProcessesShowTheirDescriptors(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("needs /proc")
	}
	read := OfProcesses(func() []int { return []int{os.Getpid()} })
	before, _ := read(t.Context())
	for range 50 {
		f, err := os.Open(os.DevNull)
		if err != nil {
			t.Fatal(err)
		}
		defer f.Close()
	}
	after, err := read(t.Context())
	if d := after[Descriptors]; err != nil || d.Value-before[Descriptors].Value < 40 || d.Ceiling <= d.Value || after[Memory].Value < 1<<20 {
		t.Errorf("before %v, after %v, %v", before, after, err)
	}
}
