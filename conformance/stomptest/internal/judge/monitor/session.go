package monitor

import "time"

const (
	// maxOpen is how many subscriptions, transactions and unanswered receipts of a connection are followed.
	maxOpen = 100_000
	// remembered is how many of its latest receipts, deliveries and ended subscriptions are kept at least.
	remembered = 4096
)

// session is the state of one connection, as far as frames show it.
type session struct {
	version string // empty until CONNECTED

	connect, connected frame
	disconnect         frame
	failure            frame // the first ERROR
	refused            bool  // it answers a SEND or SUBSCRIBE that cannot be processed
	stayedOpen         bool  // after it, which has been reported
	// unprocessable is the client's first invalid frame, if it lacks a header without which the server has to refuse it.
	unprocessable frame
	lacking       string // that header
	extended      bool   // the client has sent a command of an extension, which may have begun a transaction
	turnedDown    bool   // the client has sent a NACK, or an ACK in a transaction, so that messages may come again
	fatal         bool   // a SEND without any header was sent

	subscriptions map[string]*subscription // by id, and in 1.0 without one by destination
	unsubscribed  recent[*subscription]
	replyTo       recent[struct{}] // reply-to headers, for which some servers make a subscription
	transactions  map[string]*transaction
	requests      map[string]*request // by receipt
	answered      recent[struct{}]
	staged        recent[*transaction] // by the receipts of their frames
	ackable       recent[ordinal]      // what an ACK may name
	unsettled     recent[*settlement]  // by the same keys, where all producers are known
	messageIDs    recent[uint64]       // the hash of the body, by message-id, subscription and destination
}

func newSession() session {
	return session{
		subscriptions: map[string]*subscription{}, transactions: map[string]*transaction{}, requests: map[string]*request{},
		unsubscribed: recent[*subscription]{limit: remembered}, replyTo: recent[struct{}]{limit: remembered},
		answered: recent[struct{}]{limit: remembered}, ackable: recent[ordinal]{limit: 4 * remembered}, messageIDs: recent[uint64]{limit: remembered},
		unsettled: recent[*settlement]{limit: remembered}, staged: recent[*transaction]{limit: remembered},
	}
}

// A subscription is made by a SUBSCRIBE.
type subscription struct {
	frame
	on              *Conn
	serial          uint64
	id, destination string
	acked           bool      // its mode is client or client-individual
	reused          bool      // an earlier one had its id, and messages for that may still come
	othersEnded     time.Time // by when the end of all those was confirmed; zero if it was not
	unsubscribe     frame
	confirmed       frame         // the RECEIPT of that UNSUBSCRIBE
	unsettled       []*settlement // in client mode, the oldest first
	delivered       int           // messages, in client mode
	covered         int           // of those, by the latest ACK
}

// key is what an UNSUBSCRIBE or a MESSAGE names it by.
func (s *subscription) key() string {
	if s.id == "" {
		return anonymous(s.destination)
	}
	return s.id
}

// anonymous returns the key of a 1.0 subscription without an id. No id has a NUL.
func anonymous(destination string) string { return "\x00" + destination }

// A transaction is begun by a BEGIN.
type transaction struct {
	conn *Conn
	end  string // COMMIT, ABORT or abandoned; empty: it is open
	by   frame  // that ended it, if one did
	acks []*settlement
	sent int
}

const abandoned = "abandoned"

func (s *session) abandonTransactions() {
	for _, tx := range s.transactions {
		tx.end = abandoned
	}
}

// A request is a frame that asks for a RECEIPT.
type request struct {
	frame
	open int           // a client may use one receipt for several frames
	ends *subscription // by an UNSUBSCRIBE
	acks []*settlement // by an ACK or a COMMIT
}
