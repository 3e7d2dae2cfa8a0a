package shell

import "testing"

func TestAHiddenPartBecomesAVariable(t *testing.T) {
	for masked, want := range map[string]string{
		`assay test sse-server 'http://h:1/hooks/*****/events' --only '**/x'`: `assay test sse-server "${ASSAY_TARGET:?}" --only '**/x'`,
		`assay test stomp h:1 --passcode '***' --start 'run '\''****'\'' -v'`: `assay test stomp h:1 --passcode "${ASSAY_PASSCODE:?}" --start "${ASSAY_START:?}"`,
		`assay test stomp --header 'X-Key: ***' --header 'X-Key: ***'`:        `assay test stomp --header "X-Key: ${ASSAY_X_KEY:?}" --header "X-Key: ${ASSAY_X_KEY_2:?}"`,
		`assay test parts 'exec:node a.mjs ****'`:                             `assay test parts "exec:${ASSAY_COMMAND:?}"`,
		`assay watch stomp h:1 -- pytest --key ******`:                        `assay watch stomp h:1 -- pytest --key "${ASSAY_ARGUMENT:?}"`,
		`assay test stomp h:1 --start 'a  b'`:                                 `assay test stomp h:1 --start 'a  b'`,
	} {
		got, _ := WithVariables(masked)
		if again, _ := WithVariables(got); got != want || again != want {
			t.Errorf("%s\n got %s\nwant %s", masked, got, want)
		}
	}
}
