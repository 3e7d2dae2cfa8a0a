//go:build !unix

package bubble

import "time"

var processBegan = time.Now()

// processorTime takes this process to have computed all the time.
func processorTime() time.Duration { return time.Since(processBegan) }
