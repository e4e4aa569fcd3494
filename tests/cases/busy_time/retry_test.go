package retry

import (
	"runtime"
	"testing"
)

// A caller repeats a refused request without a pause.
func TestRetry(t *testing.T) {
	t.Log("processors:", runtime.GOMAXPROCS(0))
	requests, replies := make(chan int), make(chan bool)
	go func() {
		for range requests {
			replies <- false
		}
	}()
	for accepted := false; !accepted; accepted = <-replies {
		requests <- 1
	}
}
