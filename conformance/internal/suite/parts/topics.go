package parts

import "strings"

// firstTopic is the topic of a sequence until a step names another. The part as the factory has made it is not used, since its own
// topic might be one of those that are named.
const firstTopic = "t"

// A topic has a player and a model of its own.
type topic struct {
	player
	untried bool // it has an unusual name, which the part may yet refuse
}

func onTopic(name string) Step { return Step{Op: stepTopic, ID: name} }

func (s *session) openFirstTopic() {
	s.topics, s.topic = map[string]*topic{}, nil
	s.switchTopic(firstTopic)
}

func (s *session) switchTopic(name string) {
	if s.topic != nil && !s.Topics {
		return
	}
	if s.topic != nil && s.SharedBudget && s.Role == Queues {
		s.topic.play(drain) // a backlog may take the room of another topic
	}
	if s.topics[name] == nil {
		s.topics[name] = &topic{s.Role.newPlayer(s), strings.Trim(name, "abt") != "" || len(name) > 2}
	}
	s.topic = s.topics[name]
	if s.Topics {
		s.do(s.topicJudge(), Call{Method: Topic, Text: literal(name)})
	}
}

func (s *session) topicJudge() judge {
	if s.topic.untried {
		return s.unlessRefused("the name of a topic", unjudged)
	}
	return s.succeeds
}

// refuses reports whether a result is the legal refusal of the topic's name.
func (t *topic) refuses(call Call, r Result) bool {
	if !t.untried || call.Method != Append && call.Method != Subscribe {
		return false
	}
	t.untried = false
	return r.Error != ""
}

// relatedTopics are names that a prefix, a suffix for metadata, a cleaning or a hash makes equal. None has a wildcard.
var relatedTopics = [][2]string{
	{"a", "ab"},
	{"b", "ab"},
	{"t1", "t10"},
	{"a", "A"},
	{"a", "a/b"},
	{"a", "a.b"},
	{"a", "a:b"},
	{"a", "a:1"},
	{"a", "a-1"},
	{"a:1", "a:2"},
	{"a.b", "a_b"},
	{"a-b", "a_b"},
	{"a/b", "a_b"},
	{"Aa", "BB"},
	{"plumless", "buckeroo"},
	{"costarring", "liquid"},
	{strings.Repeat("x", 256) + "a", strings.Repeat("x", 256) + "b"},
}

// topicsCheck plays a script on two plain topics of which the second overflows, and on related ones in either order.
func topicsCheck(law string, script func(c Contract, a, b Step, overflow bool) []Step) Check {
	return Check{
		Name: "topics", Title: "topics with related names, and one that overflows", Laws: []string{law}, mark: markTopics,
		Needs: func(c Contract) string { return unless(c.Topics, "Topics") },
		excludes: func(c Contract) string {
			return when(c.Queues.MaxSubscribers == 1, "one subscriber cannot read two topics")
		},
		scripts: func(c Contract) [][]Step {
			scripts := [][]Step{script(c, onTopic("a"), onTopic("b"), false), script(c, onTopic("a"), onTopic("b"), true)}
			for _, pair := range relatedTopics {
				a, b := onTopic(pair[0]), onTopic(pair[1])
				scripts = append(scripts, script(c, a, b, false), script(c, b, a, false))
			}
			return scripts
		},
	}
}
