// A durable set of numbers, with a goroutine for each connection and one that commits in batches.
// Usage: server MODE. The mode "early_ack" responds before the commit.
package main

import (
	"bufio"
	"fmt"
	"net"
	"os"
	"strings"
	"time"
)

type request struct {
	line     string
	response chan string
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func store(requests chan request) {
	saved, err := os.ReadFile("values")
	check(err)
	file, err := os.OpenFile("values", os.O_WRONLY|os.O_APPEND, 0)
	check(err)
	values, batch := string(saved), ""
	var waiting []request
	ticks := time.Tick(200 * time.Millisecond)
	for {
		select {
		case next := <-requests:
			if next.line == "read\n" {
				next.response <- values
				continue
			}
			batch += strings.Fields(next.line)[1] + " "
			if os.Args[1] == "early_ack" {
				next.response <- "ok"
			} else {
				waiting = append(waiting, next)
			}
		case <-ticks:
			_, err := file.WriteString(batch)
			check(err)
			check(file.Sync())
			for _, each := range waiting {
				each.response <- "ok"
			}
			values, batch, waiting = values+batch, "", nil
		}
	}
}

func serve(connection net.Conn, requests chan request) {
	defer connection.Close()
	reader, response := bufio.NewReader(connection), make(chan string)
	for {
		line, err := reader.ReadString('\n')
		if err != nil {
			return
		}
		requests <- request{line, response}
		fmt.Fprintln(connection, <-response)
	}
}

func main() {
	requests := make(chan request)
	go store(requests)
	listener, err := net.Listen("tcp4", "0.0.0.0:7000")
	check(err)
	for {
		connection, err := listener.Accept()
		check(err)
		go serve(connection, requests)
	}
}
