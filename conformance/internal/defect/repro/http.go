package repro

import (
	"bytes"
	"compress/gzip"
	"io"
	"regexp"
	"strconv"
	"strings"
)

var (
	headerName = regexp.MustCompile(`\n([\w-]+): *`)
	chunkSize  = regexp.MustCompile(`^([0-9a-fA-F]+).*\n`)
	lineEnd    = regexp.MustCompile(`\r\n?`)
	field      = regexp.MustCompile(`(?m)^(data|id|event)(?:: ?(.*))?$`)
)

// httpItems cuts one request or response as the script does: its head, with names in lower case, then an item for each event, and END
// for the last chunk.
func httpItems(data string) []string {
	head, body, whole := strings.Cut(data, "\r\n\r\n")
	if !whole {
		return nil
	}
	if status, isOld := strings.CutPrefix(head, "HTTP/1.0 "); isOld {
		head = "HTTP/1.1 " + status // so that one program matches the answers of both versions
	}
	head = headerName.ReplaceAllStringFunc(head, func(name string) string { return strings.ToLower(strings.TrimRight(name, " ")) })
	items, ended := []string{head + "\r\n"}, false
	if strings.Contains(head, "\ntransfer-encoding:chunked") {
		body, ended = unchunked(body)
	}
	if z, err := gzip.NewReader(strings.NewReader(body)); err == nil {
		var plain bytes.Buffer
		_, _ = io.Copy(&plain, io.LimitReader(z, 16<<20)) // the stream is not over
		body = plain.String()
	}
	blocks := strings.Split(lineEnd.ReplaceAllString(body, "\n"), "\n\n")
	for _, block := range blocks[:len(blocks)-1] {
		values := map[string][]string{}
		for _, m := range field.FindAllStringSubmatch(block, -1) {
			values[m[1]] = append(values[m[1]], m[2])
		}
		if values["data"] != nil {
			items = append(items, Event(strings.Join(values["id"], ""), strings.Join(values["event"], ""), strings.Join(values["data"], "\n")))
		}
	}
	if ended {
		items = append(items, "END")
	}
	return items
}

// Event returns the item of an event.
func Event(id, kind, data string) string {
	return "EVENT\nid:" + id + "\nevent:" + kind + "\n\n" + data + "\x00"
}

func unchunked(rest string) (body string, ended bool) {
	var b strings.Builder
	for m := chunkSize.FindStringSubmatch(rest); m != nil; m = chunkSize.FindStringSubmatch(rest) {
		size, _ := strconv.ParseInt(m[1], 16, 30)
		stop := min(len(rest), len(m[0])+int(size))
		b.WriteString(rest[len(m[0]):stop])
		rest, ended = rest[min(len(rest), stop+2):], size == 0
	}
	return b.String(), ended
}

// httpShown returns a request or response for a reader. Chunk sizes are not content.
func httpShown(data string) string {
	head, body, whole := strings.Cut(data, "\r\n\r\n")
	if whole && AnnouncesChunks(head) {
		body, _ = unchunked(body)
		return head + "\r\n\r\n" + body
	}
	return data
}

// AnnouncesChunks reports whether data begins with the head of a message whose body is chunked.
func AnnouncesChunks(data string) bool {
	head, _, _ := strings.Cut(data, "\r\n\r\n")
	return strings.Contains(strings.ToLower(head), "\ntransfer-encoding: chunked")
}

// Chunks returns the contents of the chunks that data consists of, and whether it is nothing but whole chunks. The last one is empty.
func Chunks(data string) (contents []string, whole bool) {
	for data != "" {
		m := chunkSize.FindStringSubmatch(data)
		if m == nil || m[0] != m[1]+"\r\n" {
			return nil, false
		}
		size, err := strconv.ParseInt(m[1], 16, 30)
		stop := len(m[0]) + int(size)
		if err != nil || stop > len(data) || !strings.HasPrefix(data[stop:], "\r\n") {
			return nil, false
		}
		contents, data = append(contents, data[len(m[0]):stop]), data[stop+2:]
	}
	return contents, contents != nil
}
