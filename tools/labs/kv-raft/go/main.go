// A linearizable key-value store on top of your Raft. README.md describes the parts.
package main

import (
	"encoding/json"
	"time"
)

const retryInterval = 200 * time.Millisecond

// operation has the fields of a client's read, write or cas.
type operation struct {
	Type  string `json:"type"`
	Key   int    `json:"key"`
	Value int    `json:"value,omitempty"`
	From  int    `json:"from,omitempty"`
	To    int    `json:"to,omitempty"`
}

// Add what the leader needs to know. Only exported (capitalized) fields are sent or saved.
type forward struct{}

type store struct {
	*Node
	raft *Raft
	// Add the replicated state (values, sessions) and the requests that wait for a reply.
}

func main() {
	node := NewNode()
	s := &store{Node: node}
	s.raft = NewRaft(node, s)
	On(node, "read", s.onRead)
	On(node, "write", s.onWrite)
	On(node, "cas", s.onCas)
	On(node, "forward", s.onForward)
	node.Show(s.raft, s)
	node.Run(s.raft.Start)
}

func (s *store) onRead(request Message, op operation) {
	// Part 1: answer with the latest value of op.Key.
}

func (s *store) onWrite(request Message, op operation) {
	// Part 1: set op.Key to op.Value.
}

func (s *store) onCas(request Message, op operation) {
	// Part 1: set op.Key to op.To if its value is op.From.
}

func (s *store) onForward(m Message, body forward) {
	// Part 1: as the leader, propose a command that another server has received.
}

func (s *store) Apply(command json.RawMessage) {
	// Part 1: execute a committed command; nil or null is a no-op. Part 3: skip duplicates.
}

func (s *store) Snapshot() json.RawMessage {
	// Part 1, since your Raft calls it: return the replicated state, as toJSON encodes it.
	return nil
}

func (s *store) Restore(snapshot json.RawMessage) {
	// Part 1: replace the replicated state with one that Snapshot returned.
}
