package traits

// Subprotocols are offered on a WebSocket, unless the profile names others.
var Subprotocols = []string{"v12.stomp", "v11.stomp", "v10.stomp"}

// The versions that cases run under.
var (
	AllVersions = []string{"1.0", "1.1", "1.2"}
	Since11     = []string{"1.1", "1.2"}
	Only10      = []string{"1.0"}
	Only11      = []string{"1.1"}
	Only12      = []string{"1.2"}
)

// Option names that a profile can declare unsupported.
const (
	Queues           = "queues"            // a destination that keeps messages until one consumer takes each
	Topics           = "topics"            // a destination that gives a message to every subscriber
	Transactions     = "transactions"      // BEGIN, COMMIT, ABORT
	Nack             = "nack"              // NACK
	ClientIndividual = "client-individual" // ack mode client-individual
	Acks             = "ack"               // ack modes other than auto
	HeartBeats       = "heart-beats"       // heart-beating other than 0,0
	Receipts         = "receipts"          // RECEIPT on request
	Loopback         = "loopback-delivery" // delivery to the connection that sent
	Redelivery       = "redelivery"        // redelivery of what was not acknowledged
	BinaryBodies     = "binary-bodies"     // bodies that are not UTF-8
	Prefetch         = "prefetch"          // several unacknowledged messages of a subscription in flight
	Delivery         = "delivery"          // MESSAGE to a subscriber; found out by the probe
	ByteStream       = "byte-stream"       // frames packed into one WebSocket message, or spread over several; found out by the probe
)

// ReceiptCommands are those whose receipts the probe tries.
var ReceiptCommands = []string{"SEND", "SUBSCRIBE", "UNSUBSCRIBE", "BEGIN", "COMMIT", "ABORT", "DISCONNECT"}
