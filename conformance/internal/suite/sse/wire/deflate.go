package wire

import (
	"bytes"
	"compress/flate"
	"compress/gzip"
	"compress/zlib"
	"encoding/binary"
	"hash/adler32"
	"hash/crc32"
	"io"
	"slices"
)

// A reader of deflate that waits for input holds back output after a partial flush, which would look like the server's delay. So the
// readers of gzip and zlib only check the header here.

// copyGzip decodes the members of RFC 1952.
func copyGzip(out io.Writer, in *Pieces) error {
	for header := new(gzip.Reader); ; {
		if err := header.Reset(in); err != nil {
			return err
		}
		sum := crc32.NewIEEE()
		size, err := copyBlocks(io.MultiWriter(out, sum), in)
		if err != nil {
			return err
		}
		var trailer struct{ Sum, Size uint32 }
		if err := binary.Read(in, binary.LittleEndian, &trailer); err != nil {
			return err
		}
		if trailer.Sum != sum.Sum32() || trailer.Size != uint32(size) {
			return gzip.ErrChecksum
		}
	}
}

// copyZlib decodes the format of RFC 1950.
func copyZlib(out io.Writer, in *Pieces) error {
	if _, err := zlib.NewReader(in); err != nil {
		return err
	}
	sum := adler32.New()
	if _, err := copyBlocks(io.MultiWriter(out, sum), in); err != nil {
		return err
	}
	var trailer uint32
	if err := binary.Read(in, binary.BigEndian, &trailer); err != nil {
		return err
	}
	if trailer != sum.Sum32() {
		return zlib.ErrChecksum
	}
	return nil
}

const (
	// SyncFlush ends the empty block with which deflate flushes. The next block begins at a whole byte.
	SyncFlush = "\x00\x00\xff\xff"
	// finalBlock is an empty one that ends the data.
	finalBlock    = "\x01" + SyncFlush
	deflateWindow = 32 << 10
)

// copyBlocks decodes up to the final block. For each piece it starts behind the last flush and lets the input end, at which the reader
// hands out all that it has. A partial flush ends within a byte, where no reader can start.
func copyBlocks(out io.Writer, in *Pieces) (size int, err error) {
	d := blockDecoder{reader: flate.NewReader(in)}
	for written := 0; ; { // since the last flush
		text, rest, decodeErr := d.decode(in.unread)
		n, err := out.Write(text[written:])
		size, written = size+n, len(text)
		if err != nil {
			return size, err
		}
		if !endOfInput(decodeErr) {
			in.unread = rest
			return size, decodeErr
		}
		read, decoded := d.skipFlushed(in.unread)
		in.unread, written = in.unread[read:], written-decoded
		if !in.more() {
			return size, decodeErr
		}
	}
}

// A blockDecoder decodes what follows a flush.
type blockDecoder struct {
	reader io.Reader
	window []byte // the text before the flush, to which later blocks refer
}

func (d *blockDecoder) decode(data []byte) (text, rest []byte, err error) {
	source := bytes.NewBuffer(data)
	if err := d.reader.(flate.Resetter).Reset(source, d.window); err != nil {
		return nil, data, err
	}
	text, err = io.ReadAll(io.LimitReader(d.reader, maxInflated))
	return text, source.Bytes(), err
}

// skipFlushed moves behind the last flush in data, and returns the lengths of the data and the text up to there.
func (d *blockDecoder) skipFlushed(data []byte) (read, decoded int) {
	at := bytes.LastIndex(data, []byte(SyncFlush))
	if at < 0 {
		return 0, 0
	}
	flushed := data[:at+len(SyncFlush)]
	text, _, _ := d.decode(flushed) // it lacks its end
	// The same bytes may stand within a block. A final block fits only behind a flush.
	ended, rest, err := d.decode(slices.Concat(flushed, []byte(finalBlock)))
	if err != nil || len(rest) > 0 || len(ended) != len(text) {
		return 0, 0
	}
	d.window = append(d.window, text...)
	d.window = d.window[max(0, len(d.window)-deflateWindow):]
	return len(flushed), len(text)
}
