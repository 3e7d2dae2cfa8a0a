package parts

import (
	"strings"
	"sync"
)

func claim(scope, id string) Step { return Step{Op: stepClaim, Scope: scope, ID: id} }

// alike are different strings that a common shortcut makes equal.
var alike = [][2]string{
	{"a", "b"},
	{"a", "ab"},
	{"b", "ab"},
	{"ab", "ba"},
	{"", "0"},
	// case, trimming and cleaning
	{"a", "A"},
	{"a", "a "},
	{"a", " a"},
	{"a", "a\n"},
	{"a", "a\r"},
	{"a", "a\x00"},
	{"a\x00b", "a\x00c"},
	{"a", "a="},
	{"a-b", "ab"},
	{"a-b", "a_b"},
	{"a/b", "a_b"},
	{"a:b", "a_b"},
	{"a b", "a+b"},
	{"a b", "a%20b"},
	{"a/b", "a//b"},
	{"a", "./a"},
	{"a:1", "a:2"},
	{"1:a", "2:a"},
	{"a.1", "a.2"},
	{"a-1", "a-2"},
	{"a'b", `a"b`},
	// patterns of SQL and globs
	{"ab", "a%"},
	{"ab", "a_"},
	{"ab", "a*"},
	// numbers
	{"1", "01"},
	{"1", "1.0"},
	{"1", "-1"},
	{"10", "1e1"},
	{"1", "4294967297"},
	{"9007199254740992", "9007199254740993"},
	// Unicode: normal forms, accents, one byte or one UTF-16 unit for each character
	{"\u00e9", "e\u0301"},
	{"e", "\u00e9"},
	{"\u00df", "ss"},
	{"a", "\u0161"},
	{"\u4e00", "\u4e01"},
	{"\U0001f600", "\U0001f601"},
	// members that every JavaScript object has
	{"constructor", "__proto__"},
	// hashes: times 31, times 33, Adler-32, CRC-32, FNV-1a and FNV-1 of 32 bits
	{"Aa", "BB"},
	{"ab", "bA"},
	{"aca", "bab"},
	{"plumless", "buckeroo"},
	{"costarring", "liquid"},
	{"creamwove", "quists"},
}

// relatedStrings returns pairs of claims whose keys differ, but only just.
var relatedStrings = sync.OnceValue(func() (pairs [][2]Step) {
	add := func(a, b Step) { pairs = append(pairs, [2]Step{a, b}) }
	addAlike := func(a, b string) {
		add(claim("p", a), claim("p", b))
		add(claim(a, "1"), claim(b, "1"))
	}
	for _, pair := range alike {
		addAlike(pair[0], pair[1])
	}
	separators := append([]string{"", ":", "/", "|", "-", "_", "::", "__", "--", "||", "->", ", "}, strings.Split(".,;#@$%&*+=~^!\\ \t\n\x00\x01\x1e\x1f", "")...)
	for _, separator := range separators {
		add(claim("a"+separator+"b", "c"), claim("a", "b"+separator+"c"))
		add(claim("c", "a"+separator+"b"), claim("b"+separator+"c", "a"))
	}
	add(claim("a", "b"), claim("b", "a"))
	add(claim("a", "a"), claim("b", "b"))
	add(claim(`a\`, "b:c"), claim(`a:b\`, "c")) // a separator is escaped, and the escape is not
	for _, length := range []int{8, 16, 32, 64, 128, 256, 1024, 4096} {
		long := strings.Repeat("x", length)
		addAlike(long+"a", long+"b")
		addAlike("a"+long, "b"+long)
		addAlike(long+"a"+long, long+"b"+long)
	}
	return pairs
})
