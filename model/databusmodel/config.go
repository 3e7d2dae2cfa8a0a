package databusmodel

import (
	"fmt"

	"github.com/assay/assay/model"
)

// Limits of the fixed-size state.
const (
	maxTabs   = 3
	maxTopics = 2
	maxQueue  = 8
	// maxGen caps generations, so that endless re-elections form a cycle in a finite state space.
	maxGen = 30
)

// Times in seconds. DATABUS-HEARTBEAT-001, DATABUS-TTL-001
const (
	heartbeat = 3
	ttl       = 10
	// maxAge and maxIdle cap the age and idle counters, above every threshold that a law checks.
	maxAge  = heartbeat + ttl + 1
	maxIdle = 40
)

// Budgets limit how often each user action and fault may occur.
type Budgets struct {
	User       uint8 // subscribe and unsubscribe calls
	Hide, Show uint8 // pagehide and pageshow
	Crash      uint8
	Open       uint8 // starts of initially absent workers
	Freeze     uint8
	Loss       uint8 // lost frames
	Fail       uint8 // times that the storage starts to reject a tab's writes
	Visibility uint8
	Publish    uint8 // publications by the server, all on topic 0
}

// A Config sets the bounds within which a Cluster is explored; one such configuration is called a scope. The zero value has two tabs, one
// topic and all budgets at 0.
type Config struct {
	Rules Rules
	// Tabs is the number of workers, at most 3; 0 means 2. Topics is the number of topics, at most 2; 0 means 1.
	Tabs, Topics uint8
	// TabIDs gives the tab id of each worker; the zero value gives each a different id. DATABUS-IDENTITY-001
	TabIDs [maxTabs]uint8
	// Absent is the bit set of workers that are not running initially and may be opened later.
	Absent uint8
	// Users, Hiders, Crashers, Freezers and Failers are bit sets of the workers that may subscribe and unsubscribe, hide, crash, freeze
	// and have writes fail. 0 means all workers.
	Users, Hiders, Crashers, Freezers, Failers uint8
	// Stay is the bit set of workers whose application never unsubscribes.
	Stay uint8
	// Wanted is the bit set of topics that applications may subscribe to. 0 means all topics.
	Wanted uint8
	// Late makes each flush a separate step, so other tabs can read the storage between a task and its flush. DATABUS-BATCH-001
	Late bool
	// Lag is the most writes by other tabs that a tab may not have seen yet, up to 4. They become visible in order, one per step,
	// independently of frames. 0: writes are visible at once. No time passes while a tab lags. DATABUS-ROUTE-001
	Lag uint8
	// Split divides a pagehide into two steps, so that other tabs can run after the handoff routes are flushed and before the transport
	// is unsubscribed. DATABUS-HANDOFF-001
	Split bool
	// Clock lets time pass. Fine advances it one second at a time, instead of from heartbeat to heartbeat.
	Clock, Fine bool
	// Phases gives the seconds until each worker's first heartbeat, from 1 to 3; 0 means 3.
	Phases [maxTabs]uint8
	// Watch counts the seconds that each topic spends in an incorrect state, so that invariants can check the recovery deadlines.
	Watch bool
	// LossyClose drops the frames that a page posts during pagehide. DATABUS-RACE-007
	LossyClose bool
	// Setup lists the actions that produce the initial state. Each is followed by all deliveries and flushes.
	Setup   []Action
	Budgets Budgets
	// Racy turns off the liveness check, for configurations in which the rules allow races with permanent effects.
	Racy bool
	// Race, if not empty, is the law id of one of Races. The only invariant is then that this race never occurs, so a counterexample
	// demonstrates it. Otherwise the regular invariants are checked.
	Race string
}

// Validate reports the first field that is out of range.
func (c Config) Validate() error {
	switch {
	case c.Tabs > maxTabs:
		return fmt.Errorf("databusmodel: config: Tabs is %d, want at most %d", c.Tabs, maxTabs)
	case c.Topics > maxTopics:
		return fmt.Errorf("databusmodel: config: Topics is %d, want at most %d", c.Topics, maxTopics)
	case c.Lag > maxLag:
		return fmt.Errorf("databusmodel: config: Lag is %d, want at most %d", c.Lag, maxLag)
	case c.Budgets.Publish > 1:
		return fmt.Errorf("databusmodel: config: Budgets.Publish is %d, want at most 1", c.Budgets.Publish)
	case c.Budgets.Show+c.Budgets.Open > 3:
		return fmt.Errorf("databusmodel: config: Budgets.Show and Open are %d together, want at most 3", c.Budgets.Show+c.Budgets.Open)
	}
	for i, phase := range c.Phases {
		if phase > heartbeat {
			return fmt.Errorf("databusmodel: config: Phases[%d] is %d, want at most %d", i, phase, heartbeat)
		}
	}
	for i, id := range c.TabIDs {
		if id >= maxTabs {
			return fmt.Errorf("databusmodel: config: TabIDs[%d] is %d, want below %d", i, id, maxTabs)
		}
	}
	if _, known := raceOf(c.Race); c.Race != "" && !known {
		return fmt.Errorf("databusmodel: config: Race is %q, want one of Races", c.Race)
	}
	return nil
}

// A Cluster is the model of one cluster of tabs: a model.Lively over [State], [Action] and [Outcome].
type Cluster struct {
	cfg     Config
	start   State
	actions []Action
}

// New returns the model for cfg. It fails if cfg is invalid or one of its Setup actions is not enabled.
func New(cfg Config) (*Cluster, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	if cfg.Tabs == 0 {
		cfg.Tabs = 2
	}
	cfg.Topics = max(cfg.Topics, 1)
	if cfg.TabIDs == [maxTabs]uint8{} {
		cfg.TabIDs = [maxTabs]uint8{0, 1, 2}
	}
	m := &Cluster{cfg: cfg}
	m.actions = m.allActions()
	return m, m.begin()
}

// begin builds the initial state: it starts the workers that are not Absent and runs the Setup actions.
func (m *Cluster) begin() error {
	m.start.left = Budgets{200, 200, 200, 200, 200, 200, 200, 200, 200, 200}
	for t := range m.cfg.Tabs {
		if m.cfg.Absent&bit(t) == 0 {
			k := m.task(&m.start, &Outcome{}, t)
			k.open()
			k.flush()
			m.start = m.quiesce(m.start)
		}
	}
	for t := range m.cfg.Tabs {
		m.start.tabs[t].next = m.phase(t)
	}
	for i, a := range m.cfg.Setup {
		next, _, ok := m.do(m.start, a)
		if !ok {
			return fmt.Errorf("databusmodel: config: Setup[%d] is %v, which is not enabled at that step", i, a)
		}
		m.start = m.quiesce(next)
	}
	m.start.left = m.cfg.Budgets
	return nil
}

func (m *Cluster) phase(t uint8) uint8 {
	switch {
	case !m.cfg.Clock || m.start.tabs[t].phase != running:
		return 0
	case m.cfg.Phases[t] > 0:
		return m.cfg.Phases[t]
	}
	return heartbeat
}

// Shows returns the law id of the race that this configuration demonstrates (Config.Race), or "".
func (m *Cluster) Shows() string { return m.cfg.Race }

// Config returns the configuration.
func (m *Cluster) Config() Config { return m.cfg }

var _ model.Lively[State, Action, Outcome] = (*Cluster)(nil)
