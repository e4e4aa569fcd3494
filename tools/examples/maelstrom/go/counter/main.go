// Counter is a PN-counter (Shapiro et al., 2011), for the workloads g-counter and pn-counter.
//
// The argument overwrite adds a bug: a peer's older sums overwrite newer ones.
package main

import (
	"os"
	"sync"
	"time"

	"examples/node"
)

var overwrite = len(os.Args) > 1 && os.Args[1] == "overwrite"

type server struct {
	*node.Node
	mu sync.Mutex
	// "+n0" is the sum of n0's increments and "-n0" that of its decrements. Both only grow.
	sums map[string]int
}

func (s *server) add(_ string, r struct{ Delta int }) (node.Body, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if r.Delta < 0 {
		s.sums["-"+s.ID] -= r.Delta
	} else {
		s.sums["+"+s.ID] += r.Delta
	}
	return nil, nil
}

func (s *server) read(string, struct{}) (node.Body, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	value := 0
	for _, id := range s.NodeIDs {
		value += s.sums["+"+id] - s.sums["-"+id]
	}
	return node.Body{"value": value}, nil
}

func (s *server) merge(_ string, r struct{ Sums map[string]int }) (node.Body, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for key, n := range r.Sums {
		if n > s.sums[key] || overwrite {
			s.sums[key] = n
		}
	}
	return nil, nil
}

func (s *server) gossip() {
	<-s.Ready
	for range time.Tick(time.Second) {
		s.mu.Lock()
		for _, peer := range s.NodeIDs {
			if peer != s.ID {
				s.Send(peer, node.Body{"type": "merge", "sums": s.sums})
			}
		}
		s.mu.Unlock()
	}
}

func main() {
	s := &server{Node: node.New(), sums: map[string]int{}}
	node.On(s.Node, "add", s.add)
	node.On(s.Node, "read", s.read)
	node.On(s.Node, "merge", s.merge)
	go s.gossip()
	s.Run()
}
