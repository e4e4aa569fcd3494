// Package flaky has a client with a race between a timer and a message.
package flaky

import "time"

const timeout = 200 * time.Millisecond

// A Reply has the square of the number in its request.
type Reply struct{ Request, Square int }

// A Client calls a server over a network that may be slow.
type Client struct {
	Requests chan int
	Replies  chan Reply
}

// Square asks the server, and asks again after each timeout.
func (c *Client) Square(number int) int {
	c.Requests <- number
	for {
		select {
		case reply := <-c.Replies:
			// The bug: after a timeout there are two replies, and a later call takes the second.
			return reply.Square
		case <-time.After(timeout):
			c.Requests <- number
		}
	}
}
