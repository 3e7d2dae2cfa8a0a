package partstest

import (
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/spec/testtier"
)

func TestGrowthThatProvesNothingIsNoPassBesideTrafficWithoutGrowth(t *testing.T) {
	testtier.Long(t)
	c := DedupeContract{Capacity: 8, Retention: 5 * time.Millisecond}
	x := patient(t, c.tester(func(t testing.TB) DedupeTable { return newTable(t, "applies only its expiry", c) }))
	if got := outcome(t, x, "bounded"); !strings.Contains(got, "expire too soon") {
		t.Errorf("got %q", got)
	}
}
