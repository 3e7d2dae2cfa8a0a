package bridge

import (
	"strings"

	"github.com/assay/assay/impl/substrate/handshake"
)

var ReferenceKey = handshake.Key([]byte("every peer of the reference.....")[:32])

// ReferenceKeys looks up a peer's key. The reference knows every peer whose id does not start with "stranger-".
func ReferenceKeys(peer string) (handshake.Record, bool) {
	return handshake.Record{Key: ReferenceKey}, !strings.HasPrefix(peer, "stranger-")
}
