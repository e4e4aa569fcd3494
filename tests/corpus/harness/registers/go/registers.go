// Package registers serves the protocol of registers.h.
package registers

import (
	"bufio"
	"fmt"
	"net"
	"os"
	"sync"
)

const Keys = 3

// Fixed selects the corrected twin.
var Fixed = os.Args[1] == "fixed"

type Request struct {
	Line, Verb     string
	Key, Old, Next int
}

// Apply returns the register's new value and the response.
func (r Request) Apply(value int) (int, string) {
	if r.Verb == "cas" && value != r.Old {
		return value, "mismatch"
	}
	if r.Verb != "get" {
		value = r.Next
	}
	return value, fmt.Sprint("ok ", value)
}

var lock sync.Mutex
var values [Keys]int

// Store is a correct handler, in memory.
func Store(r Request) (response string) {
	lock.Lock()
	defer lock.Unlock()
	values[r.Key], response = r.Apply(values[r.Key])
	return response
}

func converse(link net.Conn, handle func(Request) string) {
	defer link.Close()
	for reader := bufio.NewReader(link); ; {
		line, err := reader.ReadString('\n')
		if err != nil {
			return
		}
		r := Request{Line: line}
		fmt.Sscan(line, &r.Verb, &r.Key, &r.Old, &r.Next)
		fmt.Fprintln(link, handle(r))
	}
}

// Serve gives each connection a goroutine.
func Serve(handle func(Request) string) {
	listener, err := net.Listen("tcp4", ":7000")
	if err != nil {
		panic(err)
	}
	for {
		if link, err := listener.Accept(); err == nil {
			go converse(link, handle)
		}
	}
}
