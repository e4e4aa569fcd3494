// Replace this file with raft.go from your Raft lab. It shows only what main.go relies on.
package main

import "encoding/json"

// StateMachine is the service on top of Raft. main.go implements it.
type StateMachine interface {
	// Apply executes a committed command. nil or null, the command of a no-op, has no effect.
	Apply(command json.RawMessage)
	// Snapshot returns the state after the commands that were applied so far.
	Snapshot() json.RawMessage
	// Restore replaces the state with one that Snapshot returned, on any server.
	Restore(snapshot json.RawMessage)
}

// Raft is one server's part of the replicated log.
type Raft struct {
	LeaderID string // the leader, or "" if it is not known
}

// NewRaft registers Raft's handlers.
func NewRaft(node *Node, machine StateMachine) *Raft { return &Raft{} }

// Start runs at every start and restart.
func (r *Raft) Start() {}

// Propose appends the command, and replicates it. Call it on the leader only.
func (r *Raft) Propose(command json.RawMessage) {}
