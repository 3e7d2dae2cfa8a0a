package driver

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"sync"
)

// effects are the store of the reference's receiver: a file with a JSON string for each. The substrate hands a message over again if a
// kill came before its handler returned. So after a restart the first message is dropped if it equals the last effect; any other repeat
// is stored.
type effects struct {
	handler Handler

	mu   sync.Mutex
	file *os.File
	last []string // of an earlier process, until the first message has come
}

func openEffects(ctx context.Context, dir string, handler Handler) (*effects, error) {
	file, err := os.OpenFile(filepath.Join(dir, "effects.json"), os.O_CREATE|os.O_RDWR|os.O_APPEND, 0o600)
	if err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, func() { _ = file.Close() })
	s := &effects{handler: handler, file: file}
	texts, err := s.read(ctx)
	s.last = texts[max(0, len(texts)-1):]
	handler.Store(s.read)
	return s, err
}

func (s *effects) apply(text string) error {
	s.handler.Reach("handed over", text)
	err := s.write(text)
	s.handler.Reach("effect written", text)
	return err
}

func (s *effects) write(text string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	known := len(s.last) > 0 && s.last[0] == text
	s.last = nil
	if known {
		return nil
	}
	return json.NewEncoder(s.file).Encode(text)
}

func (s *effects) read(context.Context) (texts []string, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for values := json.NewDecoder(io.NewSectionReader(s.file, 0, 1<<62)); ; {
		var text string
		if err := values.Decode(&text); errors.Is(err, io.EOF) {
			return texts, nil
		} else if err != nil {
			return nil, err
		}
		texts = append(texts, text)
	}
}
