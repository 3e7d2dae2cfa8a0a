package record

// A Route names the worker that owns a topic (DATABUS-RECORD-003). Without ConfirmedAt it is only a proposal, and even a confirmed route
// does not imply a subscription at the server (DATABUS-ROUTE-003).
type Route struct {
	TopicKey   string `json:"topicKey"`
	WorkerID   string `json:"workerId"`
	TabID      string `json:"tabId"`
	UpdatedAt  int64  `json:"updatedAt"` // time of the last assignment (DATABUS-ROUTE-004)
	Generation int64  `json:"generation"`
	// HandoffFrom is the previous owner, if it handed the topic over. It stays set after confirmation (DATABUS-HANDOFF-009).
	HandoffFrom string `json:"handoffFromWorkerId,omitempty"`
	ConfirmedAt int64  `json:"confirmedAt,omitempty"` // 0 until the owner confirms the route
}

// Confirmed reports whether the owner has accepted the topic.
func (r *Route) Confirmed() bool { return r.ConfirmedAt != 0 }

// HandingOver reports whether the route waits for the previous owner to release the topic (DATABUS-HANDOFF-004).
func (r *Route) HandingOver() bool { return r.HandoffFrom != "" && !r.Confirmed() }

// Next returns the generation for the route that replaces r (DATABUS-GENERATION-001). It is capped at [MaxNumber], in case r's generation
// is forged.
func (r *Route) Next() int64 { return min(r.Generation+1, MaxNumber) }

// Validate returns an [*Error] that names the invalid field of r, or nil (DATABUS-INV-001).
func (r *Route) Validate() error {
	problem := func(field, text string) error { return &Error{RouteFamily, field, text} }
	switch {
	case !IsHash(r.TopicKey):
		return problem("topicKey", "is not 32 lower-case hex digits")
	case !isID(r.WorkerID):
		return problem("workerId", idProblem)
	case !isID(r.TabID):
		return problem("tabId", idProblem)
	case r.Generation < 1:
		return problem("generation", "is less than 1")
	case r.HandoffFrom != "" && !isID(r.HandoffFrom):
		return problem("handoffFromWorkerId", idProblem)
	case r.ConfirmedAt < 0:
		return problem("confirmedAt", "is negative")
	}
	return nil
}

// Encode returns the stored form of r. The caller must ensure that r is valid.
func (r *Route) Encode() string {
	fields := r.fields()
	if text, ok := encodeFlat(fields[:]); ok {
		return text
	}
	return encodeAny(*r)
}

// DecodeRoute parses the stored route of a topic. It fails if the value is invalid or belongs to another topic; callers then treat the
// route as absent (DATABUS-RECORD-005).
func DecodeRoute(topicKey, value string) (Route, error) {
	var r Route
	fields := r.fields()
	err := decode(RouteFamily, value, fields[:])
	if err == nil {
		err = r.Validate()
	}
	if err == nil && r.TopicKey != topicKey {
		err = &Error{RouteFamily, "topicKey", "does not match the storage key"}
	}
	if err != nil {
		return Route{}, err
	}
	return r, nil
}

// fields describes the JSON members of r.
func (r *Route) fields() [7]field {
	return [...]field{
		{name: "topicKey", text: &r.TopicKey},
		{name: "workerId", text: &r.WorkerID},
		{name: "tabId", text: &r.TabID},
		{name: "updatedAt", number: &r.UpdatedAt},
		{name: "generation", number: &r.Generation},
		{name: "handoffFromWorkerId", text: &r.HandoffFrom, optional: true},
		{name: "confirmedAt", number: &r.ConfirmedAt, optional: true},
	}
}
