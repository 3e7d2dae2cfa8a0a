- name: limit-lets-one-more-in
  file: impl/eventbus/subscribe.go
  find: 'if len(b.subs) >= b.config'
  replace: 'if len(b.subs) > b.config'
  breaks: [EVENTBUS-LIMIT-001]

- name: limit-is-65-by-default
  file: impl/eventbus/config.go
  find: |-
    DefaultMaxSubscribers    = 64 
  replace: |-
    DefaultMaxSubscribers    = 65 
  breaks: [EVENTBUS-LIMIT-001]

- name: limit-message-has-no-number
  file: impl/eventbus/errors.go
  find: '"EventBus subscriber limit reached (%d)", e.Limit'
  replace: '"EventBus subscriber limit reached"'
  breaks: [EVENTBUS-LIMIT-002]

- name: limit-error-carries-the-count
  file: impl/eventbus/subscribe.go
  find: '&SubscriberLimitError{Limit: b.config.MaxSubscribers}'
  replace: '&SubscriberLimitError{Limit: len(b.subs) + 1}'
  breaks: [EVENTBUS-LIMIT-002]

- name: limit-refused-takes-an-attached-one-off
  file: impl/eventbus/subscribe.go
  find: 'return nil, &SubscriberLimitError{Limit: b.config.MaxSubscribers}'
  replace: |-
    var after aftermath
    		b.subs[0].detach(b.last+1, &after)
    		b.thaw()
    		return nil, &SubscriberLimitError{Limit: b.config.MaxSubscribers}
  breaks: [EVENTBUS-LIMIT-003]

- name: limit-over-http-is-429-in-seed
  file: impl/eventbus/sse/handler.go
  find: 'if errors.As(err, &limit) && h.bus.Dialect() >= eventbus.Later {'
  replace: 'if errors.As(err, &limit) {'
  breaks: [EVENTBUS-LIMIT-004]

- name: limit-over-http-ends-in-silence
  file: impl/eventbus/sse/stream.go
  find: |-
    s.synthetic("stream_error", struct {
    		Error string `json:"error"`
    	}{err.Error()})
  replace: '_ = err'
  breaks: [EVENTBUS-LIMIT-004]

- name: limit-over-http-says-nothing
  file: impl/eventbus/sse/stream.go
  find: '}{err.Error()})'
  replace: '}{})'
  breaks: [EVENTBUS-LIMIT-004]

- name: limit-over-http-is-a-stream-in-later
  file: impl/eventbus/sse/handler.go
  find: 'if errors.As(err, &limit) && h.bus.Dialect() >= eventbus.Later {'
  replace: 'if errors.As(err, &limit) && h.bus.Dialect() > eventbus.Bounded {'
  breaks: [EVENTBUS-LIMIT-005]

- name: limit-over-http-is-503
  file: impl/eventbus/sse/handler.go
  find: 'Status: http.StatusTooManyRequests, Code: "subscriber_limit_exceeded"'
  replace: 'Status: http.StatusServiceUnavailable, Code: "subscriber_limit_exceeded"'
  breaks: [EVENTBUS-LIMIT-005]

- name: limit-over-http-has-no-retry-after
  file: impl/eventbus/sse/handler.go
  find: 'w.Header().Set("Retry-After", "5")'
  replace: 'w.Header().Del("Retry-After")'
  breaks: [EVENTBUS-LIMIT-005]

- name: limit-over-http-does-not-name-the-limit
  file: impl/eventbus/sse/handler.go
  find: 'Message: err.Error(), Limit: limit.Limit,'
  replace: 'Message: err.Error(),'
  breaks: [EVENTBUS-LIMIT-005]
