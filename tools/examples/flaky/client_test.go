package flaky

import (
	"math/rand"
	"testing"
	"time"
)

// serve replies after 20 ms on average. About one reply in 22,000 is slower than the timeout.
func serve(c *Client) {
	random := rand.New(rand.NewSource(time.Now().UnixNano()))
	for number := range c.Requests {
		reply := Reply{number, number * number}
		delay := time.Duration(random.ExpFloat64() * float64(20*time.Millisecond))
		time.AfterFunc(delay, func() { c.Replies <- reply })
	}
}

func TestSquares(t *testing.T) {
	client := &Client{make(chan int), make(chan Reply)}
	go serve(client)
	for number := 1; number <= 110; number++ {
		if square := client.Square(number); square != number*number {
			t.Fatalf("Square(%d) returned %d", number, square)
		}
	}
}
