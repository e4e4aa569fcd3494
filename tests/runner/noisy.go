// Answers each line with clocks, randomness, map order and the outcome of a select.
package main

import (
	"bufio"
	"crypto/rand"
	"fmt"
	"log"
	"os"
	"sync/atomic"
	"time"
)

var beats int64
var litter atomic.Value

func reply(line string) {
	var secret [2]byte
	rand.Read(secret[:])
	order := ""
	for key := range map[string]int{"a": 0, "b": 0, "c": 0} {
		order += key
	}
	select {
	case <-time.After(time.Duration(secret[0]) * 8 * time.Microsecond):
		order += "<"
	case <-time.After(time.Millisecond):
		order += ">"
	}
	litter.Store(make([]byte, 200000))
	log.Println(os.Getpid(), atomic.LoadInt64(&beats))
	fmt.Printf("%s %x %d %p %s\n", order, secret, time.Now().UnixNano(), &order, line)
}

func main() {
	go func() {
		for range time.Tick(50 * time.Millisecond) {
			atomic.AddInt64(&beats, 1)
		}
	}()
	input := bufio.NewScanner(os.Stdin)
	for input.Scan() {
		go reply(input.Text())
	}
}
