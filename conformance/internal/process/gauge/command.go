package gauge

import (
	"context"
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/process/shell"
)

// Command is the name of the number that the user's command prints.
const Command = "--gauge-command"

// OfCommand returns the source for a shell command that prints one number. If pids is not nil, the command gets the server's process
// as ASSAY_PID.
func OfCommand(command string, pids func() []int, within time.Duration) Source {
	return func(ctx context.Context) (Reading, error) {
		ctx, cancel := context.WithTimeout(ctx, within)
		defer cancel()
		var env []string
		if pids != nil {
			env = append(env, fmt.Sprint("ASSAY_PID=", Largest(pids())))
		}
		stdout, stderr, err := shell.Output(ctx, command, env...)
		value, invalid := strconv.ParseFloat(stdout, 64)
		var problem string
		switch {
		case err != nil && ctx.Err() != nil:
			problem = fmt.Sprintf("has not ended within %v", within)
		case err != nil:
			problem = fmt.Sprintf("has failed (%v)", err)
		case invalid != nil || math.IsNaN(value) || math.IsInf(value, 0):
			problem = fmt.Sprintf("has to print one number and nothing else, and has printed %q", stdout)
		default:
			return Reading{Command: {Value: value, Meaning: Held, Named: true, Collected: true}}, nil
		}
		return nil, fmt.Errorf("the command of --gauge-command %s", strings.TrimSuffix(problem+": "+stderr, ": "))
	}
}
