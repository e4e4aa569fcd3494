// A read shares the result of one in progress, which may precede an acknowledged write.
//   cluster: --cluster registers.json --nemesis stall

package main

import (
	registers "corpus/harness/registers/go"
	"sync"
)

type flight struct {
	done     chan struct{}
	response string
}

var lock sync.Mutex
var flights [registers.Keys]*flight

func read(r registers.Request) string {
	lock.Lock()
	if other := flights[r.Key]; other != nil {
		lock.Unlock()
		<-other.done
		return other.response
	}
	own := &flight{done: make(chan struct{})}
	flights[r.Key] = own
	lock.Unlock()
	own.response = registers.Store(r)
	lock.Lock()
	if flights[r.Key] == own {
		flights[r.Key] = nil
	}
	lock.Unlock()
	close(own.done)
	return own.response
}

func handle(r registers.Request) string {
	if r.Verb == "get" {
		return read(r)
	}
	if registers.Fixed {
		lock.Lock()
		defer lock.Unlock()
		flights[r.Key] = nil
	}
	return registers.Store(r)
}

func main() { registers.Serve(handle) }
