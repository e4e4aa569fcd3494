// Lin_kv is a linearizable store with one CASPaxos register (Rystsov, 2018) for each key.
// It tolerates partitions. Its state is in memory, so it does not tolerate restarts.
//
// The argument local_reads adds a bug: a read needs no majority, so it can be stale.
package main

import (
	"os"
	"sync"
	"time"

	"examples/node"
)

var (
	localReads = len(os.Args) > 1 && os.Args[1] == "local_reads"

	errNoSuchKey = node.Error{Code: node.NoSuchKey, Text: "no such key"}
	errMismatch  = node.Error{Code: node.PreconditionFailed, Text: "the value differs"}
	errPreempted = node.Error{Code: node.Unavailable, Text: "preempted"}
)

type request struct {
	Key, Ballot     int
	Value, From, To any
}

type register struct {
	promised int
	Accepted int // the ballot of Value
	Value    any
}

type server struct {
	*node.Node
	mu            sync.Mutex
	registers     map[int]register
	highestBallot int
}

func (s *server) read(_ string, r request) (node.Body, error) {
	var value any
	var err error
	if localReads {
		s.mu.Lock()
		value = s.registers[r.Key].Value
		s.mu.Unlock()
	} else {
		value, err = s.propose(r.Key, func(old any) any { return old })
	}
	if err == nil && value == nil {
		return nil, errNoSuchKey
	}
	return node.Body{"value": value}, err
}

func (s *server) write(_ string, r request) (node.Body, error) {
	_, err := s.propose(r.Key, func(any) any { return r.Value })
	return nil, err
}

func (s *server) cas(_ string, r request) (node.Body, error) {
	found, err := s.propose(r.Key, func(old any) any {
		if old == r.From {
			return r.To
		}
		return old
	})
	switch {
	case err != nil || found == r.From:
		return nil, err
	case found == nil:
		return nil, errNoSuchKey
	default:
		return nil, errMismatch
	}
}

// propose applies change to a key's value, and returns the previous value.
func (s *server) propose(key int, change func(old any) any) (any, error) {
	ballot := s.nextBallot()
	latest, ok := s.majority(node.Body{"type": "prepare", "key": key, "ballot": ballot})
	if !ok {
		return nil, node.Error{Code: node.Unavailable, Text: "no majority"}
	}
	accept := node.Body{"type": "accept", "key": key, "ballot": ballot, "value": change(latest.Value)}
	if _, ok := s.majority(accept); !ok {
		// A value that only a minority accepts may still be chosen later: the outcome is unknown.
		return nil, node.Error{Code: node.Timeout, Text: "no majority"}
	}
	return latest.Value, nil
}

// nextBallot returns a ballot that is higher than any seen, and that no other node uses.
func (s *server) nextBallot() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.highestBallot++
	for s.NodeIDs[s.highestBallot%len(s.NodeIDs)] != s.ID {
		s.highestBallot++
	}
	return s.highestBallot
}

// majority sends a request to all nodes. As soon as a majority has agreed, it returns the reply
// with the highest accepted ballot.
func (s *server) majority(body node.Body) (latest register, ok bool) {
	votes := make(chan *register, len(s.NodeIDs))
	for _, id := range s.NodeIDs {
		go func(id string) {
			reply, _ := node.Call[*register](s.Node, id, body, 400*time.Millisecond)
			votes <- reply // nil after an error
		}(id)
	}
	agreed := 0
	for range s.NodeIDs {
		if vote := <-votes; vote != nil {
			if vote.Accepted > latest.Accepted {
				latest = *vote
			}
			if agreed++; 2*agreed > len(s.NodeIDs) {
				return latest, true
			}
		}
	}
	return latest, false
}

func (s *server) prepare(_ string, r request) (node.Body, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if r.Ballot > s.highestBallot {
		s.highestBallot = r.Ballot
	}
	old := s.registers[r.Key]
	if r.Ballot < old.promised {
		return nil, errPreempted
	}
	s.registers[r.Key] = register{r.Ballot, old.Accepted, old.Value}
	return node.Body{"accepted": old.Accepted, "value": old.Value}, nil
}

func (s *server) accept(_ string, r request) (node.Body, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if r.Ballot < s.registers[r.Key].promised {
		return nil, errPreempted
	}
	s.registers[r.Key] = register{r.Ballot, r.Ballot, r.Value}
	return nil, nil
}

func main() {
	s := &server{Node: node.New(), registers: map[int]register{}}
	node.On(s.Node, "read", s.read)
	node.On(s.Node, "write", s.write)
	node.On(s.Node, "cas", s.cas)
	node.On(s.Node, "prepare", s.prepare)
	node.On(s.Node, "accept", s.accept)
	s.Run()
}
