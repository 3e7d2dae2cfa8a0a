package stomptest

import (
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/tiersize"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// The reference obeys every law that the suite can decide. This is the suite's own calibration.
func TestReference(t *testing.T) {
	tiersize.ParallelIfQuick(t)
	tiersize.Calibrate(t, Server(), "stomp/server/{heart-beat,robustness}/*", conformance.Config{})
}

// So does the reference client. The second run leaves out the groups heart-beat and own, which mostly wait.
func TestReferenceClient(t *testing.T) {
	testtier.Slow(t)
	tiersize.ParallelIfQuick(t)
	tiersize.Calibrate(t, Client(), "stomp/client/heart-beat/*", conformance.Config{}, "stomp/client/[^ho]*/*")
}

// A broker and a client of a user's own are judged by the entries that they have.
func TestTargetsOfAUser(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	TestBroker(t, "", suitetest.Options{Only: []string{"stomp/server/connect/*"}, Baseline: &conformance.Baseline{}})
	TestClient(t, nil, suitetest.Options{Only: []string{"stomp/client/connect/*"}})
}
