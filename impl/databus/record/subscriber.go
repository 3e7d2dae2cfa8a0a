package record

// A Subscriber records that one tab subscribes to one topic. Only that tab writes it (DATABUS-KEY-005).
type Subscriber struct {
	TopicKey  string `json:"topicKey"`
	TabID     string `json:"tabId"`
	UpdatedAt int64  `json:"updatedAt"`
}

// Encode returns the stored form of s.
func (s *Subscriber) Encode() string {
	fields := s.fields()
	if text, ok := encodeFlat(fields[:]); ok {
		return text
	}
	return encodeAny(*s)
}

// DecodeSubscriber parses a stored subscriber record. It fails if the value is invalid or its topic or tab differs from the key's;
// cleanup removes such records (DATABUS-RECORD-005).
func DecodeSubscriber(key Key, value string) (Subscriber, error) {
	var s Subscriber
	fields := s.fields()
	err := decode(SubscriberFamily, value, fields[:])
	switch {
	case err != nil:
	case s.TopicKey != key.TopicKey:
		err = &Error{SubscriberFamily, "topicKey", "does not match the storage key"}
	case s.TabID != key.TabID:
		err = &Error{SubscriberFamily, "tabId", "does not match the storage key"}
	}
	if err != nil {
		return Subscriber{}, err
	}
	return s, nil
}

// fields describes the JSON members of s.
func (s *Subscriber) fields() [3]field {
	return [...]field{
		{name: "topicKey", text: &s.TopicKey},
		{name: "tabId", text: &s.TabID},
		{name: "updatedAt", number: &s.UpdatedAt},
	}
}
