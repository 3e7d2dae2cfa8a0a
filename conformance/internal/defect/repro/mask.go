package repro

import (
	_ "embed"
	"slices"
	"strings"
)

//go:embed mask.py.tmpl
var maskText string

// maskLines are those that masking adds to a script. They do not count against its length, so that every stored program still fits.
const maskLines = 18

//go:embed issued.py.tmpl
var issuedText string

// issuedLines are those with which a script hides the tokens of a server. They do not count either.
const issuedLines = 17

// loginMaskLines are those that a script with a login has on top of them.
const loginMaskLines = 6

// sessionToken is the name of the value that a login brings.
const sessionToken = "session"

// LogsIn reports whether the first connection of an HTTP program opens a session.
func LogsIn(steps []Step) bool { return slices.ContainsFunc(steps, Step.takesSession) }

func (s Step) takesSession() bool { return s.Token == sessionToken }

// maskModules are those that maskText needs beyond os and re.
var maskModules = []string{"base64", "html", "json"}

// secrets say in Python what a script hides in its output.
type secrets struct {
	Values  string // a list of strings
	Further string // a pattern, if any
}

// takenSecrets returns the variables that a program reads.
func takenSecrets(names []Name) secrets {
	var variables []string
	for _, n := range names {
		if n.Variable != "" {
			variables = append(variables, strings.TrimPrefix(quoted(n.Variable), "b"))
		}
	}
	return secrets{Values: `[os.environ.get(name, "") for name in [` + strings.Join(variables, ", ") + `]]`}
}

// inheritedSecrets are for a script that reads no variable itself, and prints what a library or driver with the same environment writes:
// variables that are named like credentials, and the passwords of URLs. A short value is more likely a switch.
const inheritedSecrets = `[*(text for name, text in os.environ.items() if len(text) > 3 and ` +
	`re.search(r"(?i)PASS|TOKEN|SECRET|CREDENTIAL|JWT|COOKIE|^STOMP_|(_KEY|_PWD|AUTH|AUTHORIZATION)$", name)), ` +
	`*re.findall(r"://[^\s/:]*:((?:(?!://).)+)@", "\n".join([*os.environ.values(), *sys.argv]))]`

// loginLines finds the credentials of a client library, wherever it has them from.
const loginLines = `r"(?:(?<=\nlogin:)|(?<=\npasscode:)|(?<=authorization:)|(?<=\ncookie:)|(?<=api-key:)|(?<=token:))[^\r\n]+"`
