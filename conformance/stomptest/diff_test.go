package stomptest_test

import (
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

func TestDiffSessionsFindsThatQueuesKeepNothing(t *testing.T) {
	testtier.Long(t)
	queues := conformance.Config{Target: suitetest.Target(t, "ref")}
	topics := queues
	topics.Profile = conformance.Profile{File: "topics", Sections: []conformance.Section{stomptest.Section{Login: "assay", Passcode: "passcode", Queue: "/topic/{name}"}}}
	found, _, err := stomptest.DiffSessions(t.Context(), queues, topics, stomptest.DiffOptions{Version: "1.2"})
	if err != nil || len(found) != 1 || len(found[0].Steps) != 2 || !strings.HasSuffix(found[0].A, "gets the message of step 1") || found[0].B != "nothing is delivered" {
		t.Errorf("%+v, %v", found, err)
	}
}
