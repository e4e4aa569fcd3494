// Has the race that its argument names, if any. The tests find its line by the comment.
package main

import (
	"os"
	"sync"
	"time"
)

var (
	lock  sync.Mutex
	count int
	other = map[int]int{}
)

func work() {
	for i := 0; i < 500; i++ {
		switch os.Args[1] {
		case "race":
			count++ // race
		case "other":
			other[0] = i // other
		default:
			lock.Lock()
			count++
			lock.Unlock()
		}
		time.Sleep(10 * time.Millisecond)
	}
}

func main() {
	os.Stderr.WriteString("a.go:1: runtime error: the program's own text is no report\n\n")
	go work()
	work()
	time.Sleep(99 * time.Second)
}
