package released

import (
	"context"
	"encoding/json"
	"testing"
	"time"

	"github.com/assay/assay/conformance/databustest"
	"github.com/assay/assay/conformance/eventbustest"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/conformance/substratetest"
	"github.com/assay/assay/conformance/suitetest"
)

// apidiff reports a type that moved behind an alias as changed. This file uses every member of those types as a program written against
// the release does. make compat compiles it against every release and this tree, and excuses only the names that occur here.

func is[T any](T) {}

func _(v stomptest.Section) {
	is[*string](&v.Login)
	is[*string](&v.Passcode)
	is[*string](&v.Host)
	is[*string](&v.Queue)
	is[*string](&v.Topic)
	is[func() error](v.Validate)
	is[func(name string) string](v.QueueName)
	is[func(name string) string](v.TopicName)
	is[bool](v == stomptest.Section{})
}

func _(v eventbustest.Factory) { is[func(eventbustest.Settings) (eventbustest.Bus, error)](v) }

func _(v eventbustest.Settings) {
	is[*string](&v.Dialect)
	is[*int](&v.RingSize)
	is[*int](&v.MaxSubscribers)
	is[*int64](&v.MaxQueuedBytes)
	is[*int64](&v.ReplayBudgetBytes)
	is[*func() time.Time](&v.Now)
	is[*func(line string)](&v.Diagnose)
}

func _(v eventbustest.Bus) {
	type released interface {
		Publish(eventbustest.Event) (frame any, ok bool)
		Subscribe(eventbustest.SubscribeOptions) (eventbustest.Subscription, error)
		Close()
		LastEventID() int64
		SubscriberCount() int
	}
	is[eventbustest.Bus](released(v))
}

func _(v eventbustest.Seeder) {
	type released interface {
		Seed([]eventbustest.Event) []any
	}
	is[eventbustest.Seeder](released(v))
}

func _(v eventbustest.Epocher) {
	type released interface {
		Epoch() string
	}
	is[eventbustest.Epocher](released(v))
}

func _(v eventbustest.Subscription) {
	type released interface {
		Next(ctx context.Context) (frame any, err error)
		Waiting() bool
		Return()
		Abort()
	}
	is[eventbustest.Subscription](released(v))
}

func _(v eventbustest.Event) {
	is[*string](&v.Type)
	is[*any](&v.Data)
	is[*string](&v.Originator)
	is[*map[string]any](&v.Meta)
}

func _(v eventbustest.SubscribeOptions) {
	is[**int64](&v.After)
	is[*int](&v.MaxQueued)
	is[*string](&v.Epoch)
	is[*context.Context](&v.Signal)
	is[*func(kind string, data any) bool](&v.Diagnose)
}

func _(v eventbustest.Caller) {
	type released interface {
		CallsBack() bool
	}
	is[eventbustest.Caller](released(v))
}

func _(v eventbustest.LimitError) {
	is[*int](&v.Limit)
	is[*string](&v.Message)
	is[func() string](v.Error)
	is[bool](v == eventbustest.LimitError{})
}

func _(v eventbustest.ArgumentError) {
	is[*string](&v.Message)
	is[func() string](v.Error)
	is[bool](v == eventbustest.ArgumentError{})
}

func _(v eventbustest.Section) {
	is[*eventbustest.HTTP](&v.HTTP)
	is[func() error](v.Validate)
}

func _(v eventbustest.HTTP) {
	is[*string](&v.Events)
	is[*eventbustest.Request](&v.Open)
	is[*eventbustest.Request](&v.Publish)
	is[*eventbustest.Request](&v.Burst)
	is[*eventbustest.Request](&v.Shut)
	is[*string](&v.Capabilities)
	is[*map[string]string](&v.Header)
	is[*int](&v.Ring)
	is[*int](&v.Subscribers)
}

func _(v eventbustest.Request) {
	is[*string](&v.Method)
	is[*string](&v.Path)
	is[*string](&v.Body)
	is[*map[string]string](&v.Header)
	is[*int](&v.Status)
	is[*string](&v.Session)
	is[*int](&v.Events)
	is[func() bool](v.Given)
	is[func(status int) bool](v.Worked)
	is[func(pairs ...string) eventbustest.Request](v.Fill)
}

var _ func(s eventbustest.Settings) (eventbustest.Bus, error) = eventbustest.Reference

var _ func(t *testing.T, f eventbustest.Factory, o suitetest.Options) = eventbustest.TestBus

func _(v substratetest.Section) {
	is[*substratetest.Peer](&v.Substrate)
	is[func() error](v.Validate)
	is[bool](v == substratetest.Section{})
}

func _(v substratetest.Peer) {
	is[*string](&v.ID)
	is[*string](&v.Peer)
	is[*string](&v.Key)
	is[*string](&v.Stranger)
	is[*string](&v.None)
	is[*string](&v.Session)
	is[*string](&v.Queue)
	is[*string](&v.Reject)
	is[*string](&v.Silent)
	is[*string](&v.Denied)
	is[*bool](&v.Commands)
	is[bool](v == substratetest.Peer{})
}

func _(v databustest.Metrics) {
	is[*int](&v.Received)
	is[*int](&v.Dispatched)
	is[*int](&v.Samples)
	is[*int64](&v.Average)
	is[*int64](&v.P50)
	is[*int64](&v.P95)
	is[*int64](&v.Max)
	is[bool](v == databustest.Metrics{})
}

func _(v databustest.Factory) { is[func(databustest.Settings) (databustest.Bus, error)](v) }

func _(v databustest.Settings) {
	is[*string](&v.Version)
	is[*string](&v.ClusterKey)
	is[*string](&v.Prefix)
	is[*string](&v.TabID)
	is[*string](&v.WorkerID)
	is[*int64](&v.Heartbeat)
	is[*int64](&v.TTL)
	is[*int](&v.MaxActive)
	is[*string](&v.Visibility)
	is[*bool](&v.AutoStart)
	is[*databustest.Storage](&v.Storage)
	is[*func(name string, receive func(message json.RawMessage)) (databustest.Channel, error)](&v.Open)
	is[*databustest.Clock](&v.Clock)
	is[*databustest.Transport](&v.Transport)
	is[*databustest.Session](&v.Session)
	is[*bool](&v.Opener)
	is[*func() string](&v.Random)
	is[*func(f func())](&v.Flush)
	is[*func(f func())](&v.Later)
	is[*func(err error)](&v.Error)
	is[*func(status string)](&v.Status)
	is[*func(name string, m *databustest.Metrics)](&v.Trace)
	is[*int64](&v.Window)
}

func _(v databustest.Bus) {
	type released interface {
		Start(done func(error))
		Stop(done func(error))
		Ready(done func(error))
		Subscribe(topic string, handler func(topic string, data json.RawMessage)) (cancel func(), err error)
		Publish(topic string, data json.RawMessage)
		PageHide()
		PageShow()
		Visibility(state string)
		View() databustest.View
	}
	is[databustest.Bus](released(v))
}

func _(v databustest.View) {
	is[*string](&v.TabID)
	is[*string](&v.WorkerID)
	is[*string](&v.Status)
	is[*bool](&v.Active)
	is[*bool](&v.Local)
	is[*[]string](&v.Subscribed)
	is[*[]string](&v.Assigned)
	is[*[]string](&v.Known)
	is[*[]string](&v.Pending)
	is[*string](&v.Role)
}

func _(v databustest.Storage) {
	type released interface {
		Get(key string) (value string, ok bool, err error)
		Set(key, value string) error
		Remove(key string) error
		Keys() ([]string, error)
	}
	is[databustest.Storage](released(v))
}

func _(v databustest.Channel) {
	type released interface {
		Post(message json.RawMessage) error
		Close()
	}
	is[databustest.Channel](released(v))
}

func _(v databustest.Clock) {
	type released interface {
		Now() int64
		After(ms int64, f func()) (stop func())
		Every(ms int64, f func()) (stop func())
	}
	is[databustest.Clock](released(v))
}

func _(v databustest.Session) {
	type released interface {
		Get(key string) (string, bool)
		Set(key, value string)
	}
	is[databustest.Session](released(v))
}

func _(v databustest.Transport) {
	type released interface {
		Open(to databustest.Receiver, done func(error))
		Close()
		Subscribe(topic string)
		Unsubscribe(topic string)
		Publish(topic string, data json.RawMessage)
	}
	is[databustest.Transport](released(v))
}

func _(v databustest.Receiver) {
	is[*func(status string)](&v.Status)
	is[*func(topic string, data json.RawMessage)](&v.Message)
}

var _ func(s databustest.Settings) (databustest.Bus, error) = databustest.Reference

var _ func(t *testing.T, f databustest.Factory, o suitetest.Options) = databustest.TestRuntime
