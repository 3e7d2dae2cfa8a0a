package main

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/alecthomas/kong"

	"github.com/assay/assay/conformance/suites"
)

// completeWord is the first argument with which the scripts ask for candidates. The rest is the command line up to the cursor.
const completeWord = "__complete"

// Each script offers files where Assay has no candidate.
var completionScripts = map[string]string{
	"bash": `_assay() {
	local IFS=$'\n'
	COMPREPLY=($(assay __complete "${COMP_WORDS[@]:1:COMP_CWORD}"))
}
complete -o default -F _assay assay
`,
	"zsh": `#compdef assay
_assay() {
	local -a candidates
	candidates=(${(f)"$(assay __complete "${(@)words[2,CURRENT]}")"})
	if (( $#candidates )); then compadd -a candidates; else _files; fi
}
if [ "$funcstack[1]" = _assay ]; then _assay "$@"; else compdef _assay assay; fi
`,
	"fish": `function __assay_candidates
	set -l words (commandline -opc)
	set -l current (commandline -ct)
	assay __complete $words[2..] "$current"
end
complete -c assay -f -n 'count (__assay_candidates) >/dev/null' -a '(__assay_candidates)'
`,
}

type completionCommand struct {
	Shell string `arg:"" enum:"bash,zsh,fish" help:"One of: ${enum}."`
}

// Help is shown below the flags.
func (completionCommand) Help() string {
	return `Examples:
  source <(assay completion bash)     in ~/.bashrc
  source <(assay completion zsh)      in ~/.zshrc, after compinit
  assay completion fish | source      in ~/.config/fish/config.fish`
}

// Run executes the command.
func (c *completionCommand) Run(s streams) error {
	_, err := io.WriteString(s.out, completionScripts[c.Shell])
	return err
}

// complete prints the candidates for the last word, one a line.
func complete(w io.Writer, parser *kong.Kong, words []string) {
	if len(words) == 0 {
		words = []string{""}
	}
	before, current := words[:len(words)-1], words[len(words)-1]
	if slices.Contains(before, "--") {
		return
	}
	if len(before) > 0 && before[0] == "help" {
		before = before[1:]
	}
	// The trace has all that was understood, also of a line that is incomplete.
	kctx, err := kong.Trace(parser, before)
	if err != nil {
		return
	}
	for _, candidate := range candidates(kctx, before, current) {
		if strings.HasPrefix(candidate, current) {
			fmt.Fprintln(w, candidate)
		}
	}
}

func candidates(kctx *kong.Context, before []string, current string) (all []string) {
	node := cmp.Or(kctx.Selected(), kctx.Model.Node)
	for _, flag := range offeredFlags(kctx) {
		if len(before) > 0 && !flag.IsBool() && slices.Contains([]string{"--" + flag.Name, "-" + string(flag.Short)}, before[len(before)-1]) {
			return choices(flag.Value)
		}
		all = append(all, "--"+flag.Name)
	}
	if strings.HasPrefix(current, "-") {
		return all
	}
	all = nil
	for _, child := range node.Children {
		all = append(all, child.Name)
	}
	if len(node.Positional) > 0 && !slices.ContainsFunc(kctx.Path, func(at *kong.Path) bool { return at.Positional != nil }) {
		all = choices(node.Positional[0])
	}
	return all
}

func choices(v *kong.Value) []string {
	switch {
	case v.Enum != "":
		return v.EnumSlice()
	case v.Name == "protocol" || v.Name == "suite":
		return suites.Names()
	}
	return nil
}
