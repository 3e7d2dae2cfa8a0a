package stomptest

import (
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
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
	Queues           = traits.Queues           // a destination that keeps messages until one consumer takes each
	Topics           = traits.Topics           // a destination that gives a message to every subscriber
	ByteStream       = traits.ByteStream       // frames that span WebSocket messages or share one
	Transactions     = traits.Transactions     // BEGIN, COMMIT, ABORT
	Nack             = traits.Nack             // NACK
	ClientIndividual = traits.ClientIndividual // ack mode client-individual
	Acks             = traits.Acks             // ack modes other than auto
	HeartBeats       = traits.HeartBeats       // heart-beating other than 0,0
	Receipts         = traits.Receipts         // RECEIPT on request
	Loopback         = traits.Loopback         // delivery to the connection that sent
	Redelivery       = traits.Redelivery       // redelivery of unacknowledged messages
	BinaryBodies     = traits.BinaryBodies     // bodies that are not UTF-8
	Prefetch         = traits.Prefetch         // several unacknowledged messages of a subscription in flight
	Delivery         = traits.Delivery         // MESSAGE to a subscriber; detected by the probe
)
