package journal

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"os"

	"github.com/fxamacker/cbor/v2"
)

// replay applies every valid record in f, and truncates a tail torn by a crash.
func (j *Journal) replay(f *os.File) error {
	info, err := f.Stat()
	if err != nil {
		return fmt.Errorf("journal %s: %w", j.path, err)
	}
	size := info.Size()
	if size < int64(headerSize) {
		return j.begin(f, size)
	}
	head := make([]byte, headerSize)
	if _, err := f.ReadAt(head, 0); err != nil {
		return fmt.Errorf("journal %s: %w", j.path, err)
	}
	if name, format := head[:8], binary.LittleEndian.Uint32(head[8:]); string(name) == magic[:8] && format > 1 {
		return &NewerError{j.path, format}
	}
	if string(head) != magic {
		return &CorruptError{j.path, 0, fmt.Sprintf("not a journal: the file begins with %q, expected %q", head, magic)}
	}
	at := int64(headerSize)
	for at < size {
		payload, next, err := frameAt(f, at, size)
		if err != nil {
			return fmt.Errorf("journal %s: %w", j.path, err)
		}
		if payload == nil {
			behind, err := nextValidRecord(f, at, size)
			if err != nil {
				return fmt.Errorf("journal %s: %w", j.path, err)
			}
			if behind >= 0 {
				return &CorruptError{j.path, at, fmt.Sprintf("damaged record, followed by an intact one at octet %d", behind)}
			}
			break
		}
		if err := j.play(payload); err != nil {
			return &CorruptError{j.path, at, err.Error()}
		}
		at = next
	}
	j.size = at
	if at == size {
		return nil
	}
	if err := errors.Join(f.Truncate(at), j.sync(f)); err != nil {
		return fmt.Errorf("journal %s: truncate an incomplete last record: %w", j.path, err)
	}
	return nil
}

// begin writes the header of a file that lacks a complete one: it is new, or a crash interrupted its creation.
func (j *Journal) begin(f *os.File, size int64) error {
	head := make([]byte, size)
	if _, err := f.ReadAt(head, 0); err != nil && !errors.Is(err, io.EOF) {
		return fmt.Errorf("journal %s: %w", j.path, err)
	}
	if string(head) != magic[:size] {
		return &CorruptError{j.path, 0, fmt.Sprintf("not a journal: the file begins with %q, expected %q", head, magic)}
	}
	if _, err := f.WriteAt(header(), 0); err != nil {
		return fmt.Errorf("journal %s: %w", j.path, err)
	}
	if err := errors.Join(j.sync(f), syncParent(j.path)); err != nil {
		return fmt.Errorf("journal %s: %w", j.path, err)
	}
	j.size = int64(headerSize)
	return nil
}

// frameAt returns the payload of the record at an offset, and the next record's offset. The payload is nil if the record is invalid.
func frameAt(f io.ReaderAt, at, size int64) (payload []byte, next int64, err error) {
	var frame [frameSize]byte
	if at+frameSize > size {
		return nil, 0, nil
	}
	if _, err := f.ReadAt(frame[:], at); err != nil {
		return nil, 0, err
	}
	n := int64(binary.LittleEndian.Uint32(frame[:4]))
	if n == 0 || n > maxPayload || at+frameSize+n > size {
		return nil, 0, nil
	}
	payload = make([]byte, n)
	if _, err := f.ReadAt(payload, at+frameSize); err != nil {
		return nil, 0, err
	}
	if crc32.Checksum(payload, table()) != binary.LittleEndian.Uint32(frame[4:]) {
		return nil, 0, nil
	}
	return payload, at + frameSize + n, nil
}

// nextValidRecord returns the offset of the first valid record after a damaged one, or -1. The damage may be in a length field, so every
// offset is tried.
func nextValidRecord(f io.ReaderAt, at, size int64) (int64, error) {
	if isTornRecord(f, at, size) {
		return -1, nil
	}
	r := bufio.NewReader(io.NewSectionReader(f, at, size-at))
	for ; at+recordStart <= size; at++ {
		start, err := r.Peek(recordStart)
		if err != nil {
			return -1, err
		}
		if beginsRecord(start) {
			if payload, _, err := frameAt(f, at, size); err != nil || payload != nil {
				return at, err
			}
		}
		_, _ = r.Discard(1) // cannot fail: the byte was just peeked
	}
	return -1, nil
}

// recordStart is how many bytes beginsRecord needs.
const recordStart = frameSize + 2

// beginsRecord is a cheap filter that avoids a checksum at most offsets: every payload is a small CBOR map whose first key is 1.
func beginsRecord(b []byte) bool { return b[frameSize]&0xf0 == 0xa0 && b[frameSize+1] == 1 }

// isTornRecord reports whether both a record's length field and its CBOR run past the end of the file. The record is then a torn write, and
// any later bytes that look like a record are part of its body.
func isTornRecord(f io.ReaderAt, at, size int64) bool {
	start := make([]byte, recordStart)
	if _, err := f.ReadAt(start, at); err != nil || !beginsRecord(start) {
		return false
	}
	claimed, rest := int64(binary.LittleEndian.Uint32(start)), size-at-frameSize
	return claimed > rest && claimed <= maxPayload &&
		errors.Is(cbor.NewDecoder(io.NewSectionReader(f, at+frameSize, rest)).Skip(), io.ErrUnexpectedEOF)
}

// play decodes one record and applies it to j.live.
func (j *Journal) play(payload []byte) error {
	_, dec, err := modes()
	if err != nil {
		return err
	}
	var r record
	if err := dec.Unmarshal(payload, &r); err != nil {
		return err
	}
	l := j.live[r.Peer]
	switch {
	case l == nil && len(r.Epoch) != len(live{}.epoch):
		return fmt.Errorf("a record of peer %q precedes that peer's epoch record", r.Peer)
	case l == nil:
		l = newLive([8]byte(r.Epoch))
		j.live[r.Peer] = l
	}
	l.apply(&r)
	return nil
}

// loadIntoMemory copies the replayed state into the in-memory store.
func (j *Journal) loadIntoMemory() error {
	for peer, l := range j.live {
		for r := range l.records(peer) {
			if err := j.Memory.Apply(peer, r.batch()); err != nil {
				return err
			}
		}
	}
	return nil
}
