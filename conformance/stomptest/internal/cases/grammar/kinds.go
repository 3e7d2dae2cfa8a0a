package grammar

import (
	"slices"
)

// A Kind is a sample of a kind of text. The crossed cases send each kind along each path, and the generators draw from them.
type Kind struct {
	Name, Text string
	Since      string // the first version that must carry it
	Binary     bool   // it needs BinaryBodies
}

// reinterpretable are texts that a layer beneath STOMP may take for a number, a constant, markup or a template.
var reinterpretable = []Kind{
	{Name: "plain", Text: "plain"},
	{Name: "leading-zeros", Text: "007"},
	{Name: "zero", Text: "0"},
	{Name: "signed", Text: "+1"},
	{Name: "decimal", Text: "1.50"},
	{Name: "exponent", Text: "1e3"},
	{Name: "hex", Text: "0x1F"},
	{Name: "long-integer", Text: "12345678901234567890123"},
	{Name: "boolean", Text: "TRUE"},
	{Name: "false", Text: "false"},
	{Name: "null", Text: "null"},
	{Name: "nan", Text: "NaN"},
	{Name: "date", Text: "2001-02-03"},
	{Name: "quoted", Text: `"a'b"`},
	{Name: "list", Text: "[1.0,  2]"},
	{Name: "separators", Text: "a,b;c=d"},
	{Name: "percent", Text: "a%41+%zz%s"},
	{Name: "markup", Text: "<a>&amp;"},
	{Name: "template", Text: "${a}{{b}}$&"},
	{Name: "base64", Text: "YQ=="},
}

// HeaderKinds are kinds of header value.
var HeaderKinds = slices.Concat(reinterpretable, []Kind{
	{Name: "empty", Text: "", Since: "1.1"},
	{Name: "padded", Text: "  a  ", Since: "1.1"},
	{Name: "tab", Text: "a\tb", Since: "1.1"},
	{Name: "colon", Text: "a:b:c", Since: "1.1"},
	{Name: "backslash", Text: `a\b\n\`, Since: "1.1"},
	{Name: "lf", Text: "a\nb", Since: "1.1"},
	{Name: "cr", Text: "a\rb", Since: "1.2"},
	{Name: "non-ascii", Text: "é世😀", Since: "1.1"},
	{Name: "decomposed", Text: "e\u0301\ufb01", Since: "1.1"},
})

// BodyKinds are kinds of body.
var BodyKinds = slices.Concat(reinterpretable, []Kind{
	{Name: "empty", Text: ""},
	{Name: "json", Text: `{ "b": 1.0, "a": "\u00e9", "a": 2 }`},
	{Name: "padded", Text: "  a  "},
	{Name: "line-ends", Text: "\na\r\nb\r\n\n"},
	{Name: "escapes", Text: `a\n\c\\:`},
	{Name: "frame", Text: "SEND\ndestination:x\n\nb"},
	{Name: "non-ascii", Text: "\ufeffé世😀e\u0301"},
	{Name: "nul", Text: "a\x00b\x00", Since: "1.1", Binary: true},
	{Name: "binary", Text: "\x1f\x8b\xff\xfe", Since: "1.1", Binary: true},
})

// KindsOf returns those of kinds that a version must carry, without the binary ones unless binary is set.
func KindsOf(kinds []Kind, version string, binary bool) []Kind {
	return slices.DeleteFunc(slices.Clone(kinds), func(k Kind) bool { return k.Since > version || k.Binary && !binary })
}
