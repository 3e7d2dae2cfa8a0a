package respell

// The names of the dimensions, as replay files hold them.
const (
	BySubscriptionID = "subscription id"
	ByTransactionID  = "transaction id"
	ByReceipt        = "receipt"
	ByHeaderName     = "header name"
	ByHeaderValue    = "header value"
	ByHeaderOrder    = "header order"
	ByBody           = "body"
	ByBodySize       = "body size"
	ByHistory        = "history"
	ByBystander      = "bystander"
)

// The values of ByHeaderOrder, which sorts by name.
const (
	Ascending  = "ascending"
	Descending = "descending"
)

// InUnusualOrder is the condition of a failure that needs some order of headers.
const InUnusualOrder = "the headers of a frame are in an unusual order"
