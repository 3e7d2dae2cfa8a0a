package stores

import (
	"context"
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/assay/assay/conformance/partstest"
)

func address(t *testing.T, variable string) string {
	if os.Getenv(variable) == "" {
		t.Skip("needs a server's address in", variable)
	}
	return os.Getenv(variable)
}

func redisClient(t *testing.T) *redis.Client {
	client := redis.NewClient(&redis.Options{Addr: address(t, "ASSAY_REDIS")})
	t.Cleanup(func() { _ = client.Close() })
	return client
}

type redisTable struct {
	client *redis.Client
	prefix string
	ttl    time.Duration
}

func (r redisTable) Claim(scope, id string) (bool, error) {
	return r.client.SetNX(context.Background(), fmt.Sprintf("%s:%q:%q", r.prefix, scope, id), 1, r.ttl).Result()
}

func testRedisTable(t *testing.T, stated, ttl time.Duration) {
	client := redisClient(t)
	partstest.TestDedupeTable(t, func(testing.TB) partstest.DedupeTable { return redisTable{client, partstest.Namespace(), ttl} },
		partstest.DedupeContract{Retention: stated, ForgetsAfter: stated, Concurrent: true, Volume: 1000})
}

func TestRedisTable(t *testing.T) { testRedisTable(t, time.Second, time.Second) }

func TestRedisTableWithAShortTTL(t *testing.T) { testRedisTable(t, 2*time.Second, time.Second) }

func TestRedisTableWithALongTTL(t *testing.T) { testRedisTable(t, time.Second, time.Minute) }

type redisStream struct {
	client *redis.Client
	key    string
	maxLen int64
}

func (s redisStream) Topic(name string) partstest.ReplayBuffer {
	s.key += ":" + name
	return s
}

func (s redisStream) Append(data string) (string, error) {
	return s.client.XAdd(context.Background(), &redis.XAddArgs{Stream: s.key, MaxLen: s.maxLen, Values: []string{"data", data}}).Result()
}

func (s redisStream) After(id string) (events []partstest.Event, gap bool, err error) {
	entries, err := s.client.XRange(context.Background(), s.key, id, "+").Result()
	for _, entry := range entries {
		events = append(events, partstest.Event{ID: entry.ID, Data: entry.Values["data"].(string)})
	}
	if len(events) == 0 || events[0].ID != id {
		return events, true, err
	}
	return events[1:], false, nil
}

func testRedisStream(t *testing.T, maxLen int64) {
	client := redisClient(t)
	partstest.TestReplayBuffer(t, func(testing.TB) partstest.ReplayBuffer { return redisStream{client, partstest.Namespace(), maxLen} },
		partstest.ReplayContract{Count: 8, SignalsGaps: true, NoticesRestarts: true, Topics: true, Concurrent: true, Volume: 1000})
}

func TestRedisStream(t *testing.T) { testRedisStream(t, 8) }

func TestRedisStreamWithoutTrimming(t *testing.T) { testRedisStream(t, 0) }
