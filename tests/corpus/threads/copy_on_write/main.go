// A writer locks only its key, but replaces the whole table, and so undoes writes to other keys.
//   cluster: --cluster registers.json --nemesis stall

package main

import (
	registers "corpus/harness/registers/go"
	"sync"
	"sync/atomic"
)

var locks [registers.Keys]sync.Mutex
var table atomic.Pointer[[registers.Keys]int]

func handle(r registers.Request) (response string) {
	if r.Verb == "get" {
		_, response = r.Apply(table.Load()[r.Key])
		return response
	}
	locks[r.Key].Lock()
	defer locks[r.Key].Unlock()
	for {
		old := table.Load()
		next := *old
		next[r.Key], response = r.Apply(old[r.Key])
		if !registers.Fixed {
			table.Store(&next)
			return response
		}
		if table.CompareAndSwap(old, &next) {
			return response
		}
	}
}

func main() {
	table.Store(new([registers.Keys]int))
	registers.Serve(handle)
}
