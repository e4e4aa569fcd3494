package retry

import (
	"runtime"
	"testing"
	"time"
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

func TestRetryInBackground(t *testing.T) {
	go TestRetry(t)
	time.Sleep(2 * time.Second)
}
