package resp

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/suitetest/peer"
)

// serve starts a small server, and returns its address. The mutant trims line ends instead of counting bytes.
func serve(t *testing.T, mutant bool) string {
	return "tcp://" + peer.Serve(t, func(conn *net.TCPConn, _ <-chan struct{}) {
		for r := bufio.NewReader(conn); ; {
			switch words := readCommand(r, mutant); {
			case words == nil:
				return
			case words[0] == "PING":
				fmt.Fprint(conn, "+PONG\r\n")
			case words[0] == "ECHO" && len(words) == 2:
				fmt.Fprint(conn, bulk(words[1]))
			default:
				fmt.Fprint(conn, "-ERR unknown command\r\n")
			}
		}
	})
}

func readCommand(r *bufio.Reader, mutant bool) (words []string) {
	number := func(format string) (n int) {
		line, _ := r.ReadString('\n')
		_, _ = fmt.Sscanf(line, format, &n)
		return n
	}
	for range number("*%d") {
		data := make([]byte, number("$%d")+2)
		if _, err := io.ReadFull(r, data); err != nil {
			return nil
		}
		word := string(data[:len(data)-2])
		if mutant {
			word = strings.TrimRight(word, "\r\n")
		}
		words = append(words, word)
	}
	return words
}
