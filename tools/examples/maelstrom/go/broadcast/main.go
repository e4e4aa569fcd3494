// Broadcast forwards new messages to its neighbours in batches. It repeats a batch until the
// neighbour acknowledges it, and meanwhile collects the next one.
//
// The argument no_retries adds a bug: a batch is sent only once, so a partition loses it.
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
	mu       sync.Mutex
	changed  *sync.Cond
	seen     map[int]bool
	messages []int
	unsent   map[string][]int // by neighbour
}

// topology ignores the suggested neighbours, and forms a star: any path has at most two hops.
func (s *server) topology(string, struct{}) (node.Body, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	neighbours := s.NodeIDs[:1]
	if s.ID == s.NodeIDs[0] {
		neighbours = s.NodeIDs[1:]
	}
	for _, peer := range neighbours {
		s.unsent[peer] = nil
		go s.forward(peer)
	}
	return nil, nil
}

func (s *server) read(string, struct{}) (node.Body, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return node.Body{"messages": append([]int{}, s.messages...)}, nil
}

func (s *server) broadcast(src string, r struct{ Message int }) (node.Body, error) {
	return s.gossip(src, struct{ Messages []int }{[]int{r.Message}})
}

func (s *server) gossip(src string, r struct{ Messages []int }) (node.Body, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, message := range r.Messages {
		if s.seen[message] {
			continue
		}
		s.seen[message] = true
		s.messages = append(s.messages, message)
		for peer := range s.unsent {
			if peer != src {
				s.unsent[peer] = append(s.unsent[peer], message)
			}
		}
	}
	s.changed.Broadcast()
	return nil, nil
}

// nextBatch waits until there are messages for the peer, and takes them.
func (s *server) nextBatch(peer string) []int {
	s.mu.Lock()
	defer s.mu.Unlock()
	for len(s.unsent[peer]) == 0 {
		s.changed.Wait()
	}
	batch := s.unsent[peer]
	s.unsent[peer] = nil
	return batch
}

func (s *server) forward(peer string) {
	for {
		request := node.Body{"type": "gossip", "messages": s.nextBatch(peer)}
		for {
			_, err := node.Call[struct{}](s.Node, peer, request, time.Second)
			if err == nil || noRetries {
				break
			}
			log.Printf("retrying: %v", err)
		}
	}
}

func main() {
	s := &server{Node: node.New(), seen: map[int]bool{}, unsent: map[string][]int{}}
	s.changed = sync.NewCond(&s.mu)
	node.On(s.Node, "topology", s.topology)
	node.On(s.Node, "read", s.read)
	node.On(s.Node, "broadcast", s.broadcast)
	node.On(s.Node, "gossip", s.gossip)
	s.Run()
}
