package stores

import (
	"context"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/assay/assay/conformance/partstest"
)

type sqlTable struct {
	pool      *pgxpool.Pool
	namespace string
	ttl       time.Duration
}

func (s sqlTable) Claim(scope, id string) (bool, error) {
	tag, err := s.pool.Exec(context.Background(), `INSERT INTO seen VALUES ($1, $2, $3, clock_timestamp() + $4)
		ON CONFLICT (namespace, scope, id) DO UPDATE SET expires = excluded.expires WHERE seen.expires <= clock_timestamp()`,
		s.namespace, scope, id, s.ttl)
	return tag.RowsAffected() == 1, err
}

func (s sqlTable) Release(scope, id string) error {
	_, err := s.pool.Exec(context.Background(), `DELETE FROM seen WHERE (namespace, scope, id) = ($1, $2, $3)`, s.namespace, scope, id)
	return err
}

func testSQLTable(t *testing.T, stated, ttl time.Duration) {
	pool, err := pgxpool.New(t.Context(), "postgres://assay@"+address(t, "ASSAY_POSTGRES")+"/postgres")
	if err != nil {
		t.Fatal(err)
	}
	defer pool.Close()
	_, err = pool.Exec(t.Context(), `SELECT pg_advisory_xact_lock(1);
		CREATE TABLE IF NOT EXISTS seen (namespace text, scope text, id text, expires timestamptz, PRIMARY KEY (namespace, scope, id))`)
	if err != nil {
		t.Fatal(err)
	}
	partstest.TestDedupeTable(t, func(testing.TB) partstest.DedupeTable { return sqlTable{pool, partstest.Namespace(), ttl} },
		partstest.DedupeContract{Retention: stated, ForgetsAfter: stated, Releases: true, Concurrent: true, Volume: 1000})
}

func TestSQLTable(t *testing.T) { testSQLTable(t, time.Second, time.Second) }

func TestSQLTableWithAShortTTL(t *testing.T) { testSQLTable(t, 2*time.Second, time.Second) }
