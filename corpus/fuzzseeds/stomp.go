package fuzzseeds

import (
	"fmt"
	"strings"
)

// stompSpellings are valid STOMP 1.2 streams that few encoders write.
var stompSpellings = []string{
	// Lengths. 010 and 08 tell decimal from octal.
	"SEND\ndestination:/q\ncontent-length:010\n\n01234\x006789\x00",
	"MESSAGE\ndestination:/q\ncontent-length:08\n\n012\x004567\x00",
	"SEND\ndestination:/q\ncontent-length:000\n\n\x00",
	"MESSAGE\ncontent-length:000000000000000000000003\ndestination:/q\n\na\x00c\x00",
	"RECEIPT\nreceipt-id:1\ncontent-length:0\n\n\x00BEGIN\ntransaction:t\ncontent-length:00\n\n\x00",
	"SEND\r\ndestination:/q\r\ncontent-length:3\r\n\r\na\x00c\x00",
	"SEND\ndestination:/q\ncontent-length:9\n\né€😀\x00",
	"SEND\ndestination:/q\ncontent-length:3\ncontent-length:3\n\na\x00c\x00",
	// Headers and bodies that only look like a length.
	"SEND\ndestination:/q\nContent-Length:1\n\nabc\x00",
	"MESSAGE\nx-content-length:1\ncontent-length-x:1\ncontent-length :1\n content-length:1\n\nabc\x00",
	"SEND\ndestination:/q\nx:content-length\\c1\n\ncontent-length:1\n\nabc\x00",
	"SEND\ndestination:/q\ncontent-length:1\n\na\x00SEND\ndestination:/q\n\nabc\x00",
	// Values are text, and are kept as they are.
	"MESSAGE\nmessage-id:007\na:+1\nb:-0\nc:1e3\nd:0x10\ne:1.50\nf:18446744073709551616\ng:true\nh:null\n\n\x00",
	"SEND\ndestination:/q\na:\"q\"\nb:%20%zz+\nc:a,b;c=d\nd:${x}\n#e:#\n\n\x00",
	"SEND\ndestination:/q\nempty:\nafter:v\n\n\x00",
	"MESSAGE\r\nempty:\r\n\r\n\x00",
	"SEND\ndestination:/q\na: v\nb:v \nc: \nd:\tv\t\ne:a  b\n\n\x00",
	"MESSAGE\n a:1\na :2\na:3\n :4\n\ta:5\n\n\x00",
	"SEND\ndestination:/q\na:\u00a0v\u00a0\nb:v\u0085w\u2028x\nc:\ufeffv\nd:\ufffd\ne:e\u0301\nf:\x01\v\f\x1f\x7f\n名前:😀\n\n\x00",
	"SEND\ndestination:/q\nKey:1\nkey:2\nKEY:3\n\n\x00",
	"SEND\ndestination:/q\nk:first\nother:v\nk:second\nk:third\n\n\x00",
	"MESSAGE\nk:\nk:second\n\n\x00",
	"SEND\ndestination:/q\na:\\\\n\nb:\\\\\\n\nc:\\\\c\\\\r\nd:v\\\\\ne:\\r\\n\n\\c\\n\\\\:v\n\n\x00",
	"CONNECT\naccept-version:1.2\nhost:[::1]:61613\npasscode: a:b \nheart-beat:00,010\n\n\x00",
	"CONNECTED\r\nversion:1.2\r\nsession:ID:a:1\r\nserver:\r\n\r\n\x00MESSAGE\na:\\c\n\n\x00",
	"STOMP\naccept-version:1.2\nhost:h\nlogin:a\\cb\n\n\x00SEND\ndestination:a\\cb\n\n\x00",
	// Line endings, and bodies that look like them or like a frame.
	"SEND\r\ndestination:/q\na:1\r\n\nbody\x00MESSAGE\na:1\n\r\nbody\x00",
	"SEND\ndestination:/q\n\n\n\nbody\r\n\r\n \x00MESSAGE\r\n\r\n\r\n\x00ERROR\n\n\r\x00",
	"SEND\ndestination:/q\n\na\r\n\r\nb\x00MESSAGE\r\na:1\r\n\r\na\n\nb\x00",
	"SEND\ndestination:/q\n\n\ufeff\\n\\c\\t\xff\xc3\x00",
	"MESSAGE\ncontent-length:14\n\n\x00\nMESSAGE\n\nab\x00\x00",
	"SEND\ndestination:/q\n\n1\x00\n\n\nSEND\ndestination:/q\n\n2\x00\n",
	"MESSAGE\n\n1\x00\r\nMESSAGE\n\n2\x00\r\n\n\r\nMESSAGE\n\n3\x00\r\n",
	"MESSAGE\na:1\nb:2\n\nlong body\x00MESSAGE\nc:3\n\nx\x00MESSAGE\n\n\x00",
}

// stompSizes returns valid STOMP 1.2 streams with each part of a frame at each of the seedSizes.
func stompSizes() (seeds []string) {
	// Both directions occur, for those who skip the frames that their decoder never reads.
	heads := []string{"SEND\ndestination:/q\n", "MESSAGE\ndestination:/q\nmessage-id:1\nsubscription:1\n"}
	var head string
	counted := func(body string) string { return fmt.Sprintf("%scontent-length:%d\n\n%s\x00", head, len(body), body) }
	uncounted := func(n int) string { return head + "\n" + offsetText(n) + "\x00" }
	binary := func(n int) string { return counted("\x00" + offsetText(n-3) + "\xff\x00") }
	line := func(n int) string { return head + "k:" + offsetText(n-2) + "\nlast:v\n\nbody\x00" }
	for i, sizes := range seedSizes {
		head = heads[i%2]
		for _, unit := range []func(int) string{
			uncounted, binary, line,
			func(n int) string { return head + offsetText(n-2) + ":v\r\nlast:v\r\n\r\nbody\x00" },
			func(n int) string { return head + "k:" + fillWith(`€\c\\`, n-2) + "\n\nbody\x00" },
		} {
			seeds = append(seeds, sized(sizes, unit)+head+"\nlast\x00")
		}
	}
	seeds = append(seeds, uncounted(largestSeed), binary(largestSeed), line(largestSeed))

	head = heads[0]
	headers := func(valueSize int) func(int) string {
		return func(n int) string {
			var b strings.Builder
			for i := range n - 1 {
				fmt.Fprintf(&b, "h%d:%d%s\n", i, i, offsetText(valueSize))
			}
			return head + b.String() + "\nbody\x00"
		}
	}
	return append(seeds,
		sized([]int{8, 9, 16, 17, 32, 33, 63, 64, 65, 100, 101}, headers(0)),
		sized([]int{127, 128, 129, 255, 256, 257}, headers(0)),
		sized([]int{1000, 1025}, headers(0)),
		// Header blocks past each size, of lines that are short.
		sized([]int{5, 9, 17, 33, 66}, headers(1000)),
		strings.Repeat(head+"\nx\x00", 1000),
		head+"\n1\x00"+strings.Repeat("\n", 1000)+head+"\n2\x00",
		acrossEdges(head+"k:", "\n\n\x00", "\r", "\n\r\n\x00"),
		acrossEdges(head+"k:", "\n\n\x00", "\n", "\nbody\x00"),
		acrossEdges(head+"k:", "\n\n\x00", "\xf0\x9f", "\x98\x80\n\n\x00"),
		acrossEdges(head+"k:", "\n\n\x00", `\`, "n\n\n\x00"),
		acrossEdges(head+"k:", "\n\n\x00", "\ncontent-length:1", "0\n\n0123\x0056789\x00"),
		acrossEdges(head+"k:", "\n\n\x00", "\ncontent-length:3\n\na\x00c", "\x00"),
		acrossEdges(head+"\n", "\x00", "\x00\r", "\n"),
	)
}
