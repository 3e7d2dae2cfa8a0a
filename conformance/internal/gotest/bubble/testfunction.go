package bubble

import (
	"testing"
	"unsafe"

	"github.com/assay/assay/conformance/internal/gotest/testinfo"
)

// TestFunction returns the Test function that t runs, if the caller is on its goroutine; nil for a subtest.
//
// A target belongs to a bubble only if its goroutines, channels and timers were made in there. When a helper is handed a target that
// exists already, the one way to get such a target is to call the test again inside the bubble.
func TestFunction(t *testing.T) func(*testing.T) {
	entry := testinfo.Entry(t)
	if entry == 0 {
		return nil
	}
	// The value of a function without free variables is a pointer to the address of its code.
	value := &entry
	return *(*func(*testing.T))(unsafe.Pointer(&value))
}
