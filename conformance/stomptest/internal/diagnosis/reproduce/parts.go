package reproduce

import (
	"regexp"
	"slices"
	"strings"
)

// anyDestination finds destinations in bytes that need not be a valid frame.
var anyDestination = regexp.MustCompile(`(?i)\n ?destination ?: ?([^\r\n\\]+)`)

func destinationsOf(u *unit) (names []string) {
	for _, groups := range anyDestination.FindAllStringSubmatch(u.text(), -1) {
		if name := generated.FindString(groups[1]); name != "" {
			groups[1] = name
		}
		names = append(names, groups[1])
	}
	return names
}

// related returns the units of a connection and of those that share a destination with it. What a mere producer sends elsewhere is left
// out.
func related(all []*unit, conn int) []*unit {
	followed := map[int]bool{conn: true} // connections all of whose destinations count
	for _, u := range all {
		followed[u.conn] = followed[u.conn] || u.has("SUBSCRIBE")
	}
	conns, places := map[int]bool{conn: true}, map[string]bool{}
	for known := 0; known < len(conns)+len(places); {
		known = len(conns) + len(places)
		for _, u := range withoutSynchronising(all) {
			for _, name := range destinationsOf(u) {
				if conns[u.conn] && followed[u.conn] || places[name] {
					conns[u.conn], places[name] = true, true
				}
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(all), func(u *unit) bool {
		elsewhere := u.sends() && !followed[u.conn] && !slices.ContainsFunc(destinationsOf(u), func(name string) bool { return places[name] })
		return !conns[u.conn] || elsewhere
	})
}

// withoutTidyingUp drops the ends of connections that nothing follows.
func withoutTidyingUp(part []*unit) []*unit {
	for len(part) > 1 && part[len(part)-1].closes {
		part = part[:len(part)-1]
	}
	return part
}

// sends reports whether a unit may make a message, also if it is malformed.
func (u *unit) sends() bool {
	return !u.synchronises && (u.has("SEND") || strings.HasPrefix(strings.ToUpper(strings.TrimSpace(u.text())), "SEND"))
}

// withOneSend drops the other SENDs, and the connections that then do nothing.
func withOneSend(all []*unit, send *unit, conn int) []*unit {
	rest := slices.DeleteFunc(slices.Clone(all), func(u *unit) bool { return u != send && u.sends() })
	busy := map[int]bool{conn: true}
	for _, u := range rest {
		busy[u.conn] = busy[u.conn] || !u.closes && !u.synchronises && !u.has("CONNECT", "STOMP", "DISCONNECT")
	}
	return slices.DeleteFunc(rest, func(u *unit) bool { return !busy[u.conn] })
}

// maxSingleSends is how many SENDs of an exchange are tried alone.
const maxSingleSends = 3

// suspectSends returns the SENDs that are most likely to show a finding alone: the connection's own, then those that did not arrive
// once and as they were sent, then the latest.
func suspectSends(all []*unit, conn int, got map[int][]string) []*unit {
	rank := func(u *unit) int {
		switch {
		case u.conn == conn && !arrivedIntact(u, got):
			return 0
		case u.conn == conn:
			return 1
		case !arrivedIntact(u, got):
			return 2
		}
		return 3
	}
	sends := slices.DeleteFunc(slices.Clone(all), func(u *unit) bool { return !u.sends() })
	// What an ACK covers shows only among several messages.
	if len(sends) < 2 || slices.ContainsFunc(all, func(u *unit) bool { return u.has("ACK", "NACK") }) {
		return nil
	}
	slices.Reverse(sends)
	slices.SortStableFunc(sends, func(a, b *unit) int { return rank(a) - rank(b) })
	return sends[:min(len(sends), maxSingleSends)]
}

func arrivedIntact(u *unit, got map[int][]string) bool {
	if len(u.frames) == 0 {
		return false
	}
	f := u.frames[0]
	parts := []string{bodyPart(string(f.Body))}
	for line := range strings.Lines(f.Head + "\n") {
		if name, _, isHeader := strings.Cut(line, ":"); isHeader && !slices.Contains([]string{"receipt", "transaction", "content-length"}, name) {
			parts = append(parts, "\n"+line)
		}
	}
	for _, frames := range got {
		copies := slices.DeleteFunc(slices.Clone(frames), func(raw string) bool {
			return slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(raw, part) })
		})
		if len(copies) > 0 {
			return len(copies) == 1
		}
	}
	return false
}

// parts returns the parts of an exchange that may show a finding on a connection, the smallest first.
func parts(all []*unit, conn int, got map[int][]string, mayBeAlone bool) (out [][]*unit) {
	group := related(all, conn)
	if mayBeAlone {
		out = append(out, slices.DeleteFunc(slices.Clone(all), func(u *unit) bool { return u.conn != conn }))
	}
	for _, send := range suspectSends(group, conn, got) {
		out = append(out, withOneSend(group, send, conn))
	}
	// What connections share may be no destination, but the id of a transaction.
	out = append(out, group, all)
	var plain, synchronised, leaving [][]*unit
	for _, part := range out {
		plain = append(plain, withoutTidyingUp(withoutSynchronising(part)))
		synchronised = append(synchronised, withoutTidyingUp(part))
		leaving = append(leaving, withoutSynchronising(part))
	}
	return slices.Concat(plain, synchronised, leaving)
}
