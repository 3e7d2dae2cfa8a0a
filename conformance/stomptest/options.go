package stomptest

import (
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// Optional features of a client, as listed in its hello (spec/testee.md). Receipts, Nack, Transactions and HeartBeats
// apply to clients too, and are declared with the server options.
const (
	TransactionAcks     = driver.TransactionAcks
	ChoiceOfAck         = driver.ChoiceOfAck
	Binary              = driver.Binary
	OwnHeaders          = driver.OwnHeaders
	UnsubscribeReceipts = driver.UnsubscribeReceipts
	DisconnectReceipts  = driver.DisconnectReceipts
	ErrorEvents         = driver.ErrorEvents
	ClosedEvents        = driver.ClosedEvents
	ChoiceOfVersion     = driver.ChoiceOfVersion
	ChoiceOfID          = driver.ChoiceOfID
)

// Option names that a profile can declare unsupported.
const (
	Queues           = wire.Queues           // a destination that keeps messages until one consumer takes each
	Topics           = wire.Topics           // a destination that gives a message to every subscriber
	ByteStream       = wire.ByteStream       // frames that span WebSocket messages or share one
	Transactions     = wire.Transactions     // BEGIN, COMMIT, ABORT
	Nack             = wire.Nack             // NACK
	ClientIndividual = wire.ClientIndividual // ack mode client-individual
	Acks             = wire.Acks             // ack modes other than auto
	HeartBeats       = wire.HeartBeats       // heart-beating other than 0,0
	Receipts         = wire.Receipts         // RECEIPT on request
	Loopback         = wire.Loopback         // delivery to the connection that sent
	Redelivery       = wire.Redelivery       // redelivery of unacknowledged messages
	BinaryBodies     = wire.BinaryBodies     // bodies that are not UTF-8
	Prefetch         = wire.Prefetch         // several unacknowledged messages of a subscription in flight
	Delivery         = wire.Delivery         // MESSAGE to a subscriber; detected by the probe
)
