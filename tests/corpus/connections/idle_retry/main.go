// A proxy assumes that a broken connection of its pool was already closed, and repeats any request.
//   cluster: --cluster proxy.json --nemesis reset

package main

import (
	"bufio"
	registers "corpus/harness/registers/go"
	"io"
	"net"
	"os"
	"strings"
)

var idle = make(chan net.Conn, 256)

func exchange(link net.Conn, r registers.Request) (string, error) {
	io.WriteString(link, r.Line)
	line, err := bufio.NewReader(link).ReadString('\n')
	if err != nil {
		link.Close()
		return "unknown", err
	}
	idle <- link
	return strings.TrimSpace(line), nil
}

func forward(r registers.Request) string {
	select {
	case link := <-idle:
		if response, err := exchange(link, r); err == nil || (registers.Fixed && r.Verb != "get") {
			return response
		}
	default:
	}
	link, err := net.Dial("tcp4", "db1:7000")
	if err != nil {
		return "error"
	}
	response, _ := exchange(link, r)
	return response
}

func main() {
	if len(os.Args) > 2 {
		registers.Serve(registers.Store)
	} else {
		registers.Serve(forward)
	}
}
