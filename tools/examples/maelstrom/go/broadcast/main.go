// Broadcast forwards each new message to its neighbours, and repeats it until they acknowledge it.
//
// The argument no_retries adds a bug: a message is forwarded only once, so a partition loses it.
package main

import (
	"log"
	"os"
	"sync"
	"time"

	"examples/node"
)

var noRetries = len(os.Args) > 1 && os.Args[1] == "no_retries"

type server struct {
	*node.Node
	mu         sync.Mutex
	neighbours []string
	seen       map[int]bool
	messages   []int
}

func (s *server) topology(_ string, r struct{ Topology map[string][]string }) (node.Body, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.neighbours = r.Topology[s.ID]
	return nil, nil
}

func (s *server) read(string, struct{}) (node.Body, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return node.Body{"messages": append([]int{}, s.messages...)}, nil
}

func (s *server) broadcast(src string, r struct{ Message int }) (node.Body, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.seen[r.Message] {
		return nil, nil
	}
	s.seen[r.Message] = true
	s.messages = append(s.messages, r.Message)
	for _, peer := range s.neighbours {
		if peer != src {
			go s.forward(peer, r.Message)
		}
	}
	return nil, nil
}

func (s *server) forward(peer string, message int) {
	request := node.Body{"type": "broadcast", "message": message}
	for {
		_, err := node.Call[struct{}](s.Node, peer, request, time.Second)
		if err == nil || noRetries {
			return
		}
		log.Printf("retrying %d: %v", message, err)
	}
}

func main() {
	s := &server{Node: node.New(), seen: map[int]bool{}}
	node.On(s.Node, "topology", s.topology)
	node.On(s.Node, "read", s.read)
	node.On(s.Node, "broadcast", s.broadcast)
	s.Run()
}
