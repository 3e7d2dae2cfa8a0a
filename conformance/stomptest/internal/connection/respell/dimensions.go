package respell

// The names of the dimensions, as replay files hold them.
const (
	BySubscriptionID = "subscription id"
	ByTransactionID  = "transaction id"
	ByReceipt        = "receipt"
	ByHeaderName     = "header name"
	ByHeaderValue    = "header value"
	ByBody           = "body"
	ByBodySize       = "body size"
	ByHistory        = "history"
	ByBystander      = "bystander"
)
