package monitor

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/model/stompmodel"
	"github.com/assay/assay/model/stompmodel/stompcodec"
)

var (
	connectsFirst     = newRule(client, "CONNECT-001", "the first frame of a client is CONNECT", "CONNECT or STOMP")
	namesHost         = newRule(client, "CONNECT-001", "a CONNECT that offers 1.1 or 1.2 has a host header", "a host header")
	connectsUnasking  = newRule(client, "CONNECT-003", "CONNECT asks for no receipt", "no receipt header")
	ordersVersions    = newRule(client, "NEGOTIATE-001", "accept-version lists the versions in increasing order", "increasing versions")
	listsVersions     = newRule(client, "NEGOTIATE-001", "accept-version is a list of versions and commas", "nothing else in it")
	waitsForConnected = newRule(client, "CONNECT-019", "a client waits for CONNECTED before it sends more", "no frame before CONNECTED")

	connectedFirst = newRule(server, "CONNECT-007", "CONNECTED comes before any MESSAGE or RECEIPT", "CONNECTED or ERROR")
	connectedOnce  = newRule(server, "CONNECT-007", "one CONNECT gets one CONNECTED", noSuchFrame)
	namesVersion   = newRule(server, "CONNECT-010", "a 1.1 or 1.2 server names the version in CONNECTED", "a version header")
	namesServer    = newRule(server, "CONNECT-012", "a server header begins with a name token, then an optional /version, then comments behind spaces", "name[/version] *(SP comment)")
	defaultsTo10   = newRule(server, "NEGOTIATE-002", "a CONNECT without accept-version opens a 1.0 session or none", "CONNECTED without version or with version:1.0")
	choosesOffered = newRule(server, "NEGOTIATE-003", "the version chosen is one that the client listed", "a version out of accept-version")
	choosesHighest = newRule(server, "NEGOTIATE-003", "the version chosen is no lower than one that the client listed and the server has spoken", "the higher version")

	beatSyntax  = bothSides("HEARTBEAT-001", "a heart-beat header is two non-negative integers and a comma", "digits,digits")
	beatsWithLF = bothSides("HEARTBEAT-006", "a heart-beat of 1.1 is a single LF", "LF octets only")
	keepsBeats  = [2]*rule{
		client: newRule(client, "HEARTBEAT-005", "a client that promised a beat every n ms sends octets at least that often", "no longer silence", timed),
		server: newRule(server, "HEARTBEAT-004", "a server that promised a beat every n ms sends octets at least that often", "no longer silence", timed),
	}
)

// Symptoms of the handshake and of heart-beats.
var (
	WrongVersion     = At("version:", misbehaves(conformance.SymptomChanged, "version", "Does not choose the highest STOMP version that the client offers and it supports")).After(Lacks("CONNECTED", "version"))
	UnofferedVersion = At("CONNECTED", misbehaves(conformance.SymptomChanged, "version", "Opens a session in a STOMP version that the client did not offer")).After(Lacks("CONNECTED", "version"), WrongVersion)
	NotVersion10     = At("CONNECTED", misbehaves(conformance.SymptomChanged, "version", "Does not treat a CONNECT without accept-version as STOMP 1.0")).After(UnofferedVersion)
	SecondConnected  = At("CONNECTED", misbehaves(conformance.SymptomDuplicate, "CONNECTED", "Sends CONNECTED twice"))
	BadServerHeader  = At("server:", misbehaves(conformance.SymptomMalformed, "server", "The server header of CONNECTED is not of the form name/version"))
	BadBeatHeader    = badBeatHeader("CONNECTED")
	BeatsLate        = At("heart-beat:", misbehaves(conformance.SymptomDelayed, "heart-beat", "Sends heart-beats later than it promised, or not at all"))
	BeatWithCR       = misbehaves(conformance.SymptomMalformed, "heart-beat", "Sends heart-beats as CR LF in a STOMP 1.1 session").After(CRLFBefore12)
)

func badBeatHeader(command string) conformance.Symptom {
	return At("heart-beat:", misbehaves(conformance.SymptomMalformed, "heart-beat", "The heart-beat header of "+command+" is not two integers and a comma"))
}

// The grammar of headers of the handshake.
var (
	VersionsSyntax = regexp.MustCompile(`^[0-9]+\.[0-9]+(,[0-9]+\.[0-9]+)*$`)
	BeatSyntax     = regexp.MustCompile(`^[0-9]+,[0-9]+$`)
	ServerSyntax   = regexp.MustCompile(`^[!#$%&'*+.^_|~0-9A-Za-z-]+(/[^ ]+)?( .*)?$`)
)

// offered returns the versions of a CONNECT, and whether it has the header.
func offered(connect frame) ([]string, bool) {
	accept, present := connect.Lookup("accept-version")
	if !present {
		return []string{"1.0"}, false
	}
	return strings.Split(strings.ReplaceAll(accept, " ", ""), ","), true
}

func (c *Conn) clientConnects(f frame) {
	if c.connect.Frame != nil {
		c.doubt(client) // no version says what a second CONNECT means
		return
	}
	c.connect = f.kept()
	versions, _ := offered(f)
	known := slices.DeleteFunc(slices.Clone(versions), func(v string) bool { return !stompcodec.Version(v).Known() })
	if len(known) < len(versions) || repeatsHeader(f) {
		c.doubt(client)
	}
	if len(known) > 0 {
		c.sides[client].reader.Version = slices.Max(known)
	}
	_, asks := f.Lookup("receipt")
	if c.breaks(connectsUnasking, asks) {
		c.reportHeader(connectsUnasking, AsksOnConnect, "receipt", f)
	}
	if asks {
		c.doubt(client)
	}
	if len(known) == 0 || slices.Max(known) == "1.0" {
		return
	}
	if _, hosted := f.Lookup("host"); c.breaks(namesHost, !hosted) {
		c.reportFrame(namesHost, Omits("CONNECT", "host"), f)
	}
	if accept := f.Get("accept-version"); c.breaks(listsVersions, !VersionsSyntax.MatchString(accept)) {
		c.reportHeader(listsVersions, MalformedVersions, "accept-version", f)
	}
	if len(known) > 1 && c.breaks(ordersVersions, !slices.IsSorted(known)) {
		c.reportHeader(ordersVersions, UnorderedVersions, "accept-version", f)
	}
	c.judgeBeatHeader(f)
}

func (c *Conn) judgeBeatHeader(f frame) {
	if value, present := f.Lookup("heart-beat"); present && c.breaks(beatSyntax[f.side], !BeatSyntax.MatchString(value)) {
		c.reportHeader(beatSyntax[f.side], badBeatHeader(f.Command), "heart-beat", f)
	}
}

func (c *Conn) serverConnects(f frame) {
	if c.trusts(client) && c.breaks(connectedOnce, c.connected.Frame != nil) {
		c.reportFrame(connectedOnce, SecondConnected, c.connect, c.connected, f)
	}
	if c.connected.Frame != nil || c.connect.Frame == nil {
		c.doubt(server)
	}
	c.connected, c.version = f.kept(), cmp.Or(f.Get("version"), "1.0")
	if c.trusts(client) && c.connect.Frame != nil {
		c.judgeVersion(f)
	}
	if !stompcodec.Version(c.version).Known() {
		c.giveUp(errVersion)
		return
	}
	reader := &c.sides[client].reader
	if c.connect.Frame != nil && c.sides[client].last.Number > c.connect.Number && reader.Version != c.version {
		c.garble(client) // what it sent ahead was read by other rules
	}
	reader.Version = c.version
	if c.version == "1.0" || c.connect.Frame == nil {
		return
	}
	if name, present := f.Lookup("server"); present && c.breaks(namesServer, !ServerSyntax.MatchString(name)) {
		c.reportHeader(namesServer, BadServerHeader, "server", f)
	}
	cx, cy, valid := stompmodel.ParseHeartBeat(cmp.Or(c.connect.Get("heart-beat"), "0,0"))
	if !valid {
		return // the server may have repeated it
	}
	c.judgeBeatHeader(f)
	sx, sy, _ := stompmodel.ParseHeartBeat(f.Get("heart-beat"))
	fromClient, fromServer := stompmodel.Intervals(cx, cy, sx, sy)
	c.sides[client].beat, c.sides[server].beat = time.Duration(fromClient)*time.Millisecond, time.Duration(fromServer)*time.Millisecond
	c.sides[client].active = f.At
}

func (c *Conn) judgeVersion(f frame) {
	versions, listed := offered(c.connect)
	_, named := f.Lookup("version")
	wrong := !slices.Contains(versions, c.version)
	switch {
	case !listed:
		if c.breaks(defaultsTo10, wrong) {
			c.reportFrame(defaultsTo10, NotVersion10, c.connect, f)
		}
	case !named:
		// A server that speaks only 1.0 knows neither header, and it is the client's part to leave.
	default:
		c.breaks(namesVersion, false)
		if c.breaks(choosesOffered, wrong) {
			c.reportFrame(choosesOffered, UnofferedVersion, c.connect, f)
		}
		if !wrong {
			c.judgeHighest(f, versions)
		}
	}
	if _, beats := f.Lookup("heart-beat"); listed && !named && wrong && beats && c.breaks(namesVersion, true) {
		c.reportFrame(namesVersion, Lacks("CONNECTED", "version"), c.connect, f) // 1.0 has no heart-beats
	}
	if wrong {
		c.doubt(server)
		c.garble(client) // it may go on in the version that it offered
	}
}

// judgeHighest compares the version that the server has chosen with those that it has chosen before for the same virtual host.
func (c *Conn) judgeHighest(f frame, offered []string) {
	key := func(version string) uint64 { return c.m.hash(0, c.connect.Get("host"), version) }
	c.m.spoken.put(key(c.version), c.connected, 1)
	var higher frame
	for _, version := range offered {
		if earlier, spoken := c.m.spoken.get(key(version)); spoken && version > c.version {
			higher = earlier
		}
	}
	// Behind one address of other people's traffic there may be several servers.
	if c.m.cfg.Complete && len(offered) > 1 && c.breaks(choosesHighest, higher.Frame != nil) {
		c.reportFrame(choosesHighest, WrongVersion, higher, c.connect, f)
	}
}

// LongestSilence returns how long a side may be silent that owes a heart-beat at that interval.
// It adds half an interval and half a second, since a network or a busy machine may delay a beat that was sent in time.
func LongestSilence(interval time.Duration) time.Duration { return interval*3/2 + 500*time.Millisecond }

// JudgeSilence judges a side that owes heart-beats. The monitor must have been given all that it has written until now.
func (c *Conn) JudgeSilence(side conformance.Side, now time.Time) {
	s := &c.sides[side]
	silence := now.Sub(s.active)
	if c.err != nil || s.beat == 0 || s.late || c.over() || !c.trusts(side.Other()) || silence <= LongestSilence(s.beat) {
		return
	}
	// Cases miss heart-beats on purpose. A broker may then take them for dead, and need not close the socket at once.
	if c.m.cfg.Cases && c.sides[client].overdue(now) {
		return
	}
	s.late = true
	if c.breaks(keepsBeats[side], true) {
		seen := fmt.Sprintf("nothing for %v, at an interval of %v", silence.Round(100*time.Millisecond), s.beat)
		if c.sides[side.Other()].beat > 0 {
			seen += ", with heart-beats in both directions"
		}
		c.report(keepsBeats[side], BeatsLate, seen, c.connect, c.connected)
	}
}
