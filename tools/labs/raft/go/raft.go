// Raft, as in Figures 2 and 13 of the paper. README.md describes the parts and the facts.
package main

import (
	"encoding/json"
	"time"
)

const (
	minElectionTimeout = 200 * time.Millisecond // draw each timeout with math/rand
	maxElectionTimeout = 400 * time.Millisecond
	heartbeatInterval  = 75 * time.Millisecond
	snapshotAfter      = 20 // applied entries in the log
)

// StateMachine is the service on top of Raft. main.go implements it.
type StateMachine interface {
	// Apply executes a committed command. nil or null, the command of a no-op, has no effect.
	Apply(command json.RawMessage)
	// Snapshot returns the state after the commands that were applied so far.
	Snapshot() json.RawMessage
	// Restore replaces the state with one that Snapshot returned, on any server.
	Restore(snapshot json.RawMessage)
}

// Add the fields of Figures 2 and 13. Only exported (capitalized) fields are sent or saved.
type (
	requestVote          struct{}
	requestVoteReply     struct{}
	appendEntries        struct{}
	appendEntriesReply   struct{}
	installSnapshot      struct{}
	installSnapshotReply struct{}
)

// Raft is one server's part of the replicated log.
type Raft struct {
	*Node
	LeaderID string // the leader, or "" if it is not known; main.go reads this
	machine  StateMachine
	// Add the state of Figure 2.
}

// NewRaft registers the handlers. The node does not know its ID and peers until Start.
func NewRaft(node *Node, machine StateMachine) *Raft {
	r := &Raft{Node: node, machine: machine}
	On(node, "request_vote", r.onRequestVote)
	On(node, "request_vote_reply", r.onRequestVoteReply)
	On(node, "append_entries", r.onAppendEntries)
	On(node, "append_entries_reply", r.onAppendEntriesReply)
	On(node, "install_snapshot", r.onInstallSnapshot)
	On(node, "install_snapshot_reply", r.onInstallSnapshotReply)
	return r
}

// Start runs at every start and restart.
func (r *Raft) Start() {
	// Part 1: set the election timer. Parts 3 and 4: first load and report the saved state.
}

func (r *Raft) electionTimeout() {
	// Part 1: become a candidate, and send RequestVote.
}

func (r *Raft) onRequestVote(m Message, args requestVote) {
	// Part 1: grant or refuse the vote. Part 2: add the election restriction (5.4.1).
}

func (r *Raft) onRequestVoteReply(m Message, reply requestVoteReply) {
	// Part 1: become the leader with the votes of a majority.
}

func (r *Raft) heartbeatTimeout() {
	// Part 1: as the leader, send AppendEntries to every peer.
}

func (r *Raft) onAppendEntries(m Message, args appendEntries) {
	// Part 1: follow the leader. Part 2: check, append, commit and apply entries.
}

func (r *Raft) onAppendEntriesReply(m Message, reply appendEntriesReply) {
	// Part 1: check the term. Part 2: update nextIndex, matchIndex and commitIndex.
}

// Propose is called on the leader only.
func (r *Raft) Propose(command json.RawMessage) {
	// Part 2: append the command, and replicate it.
}

func (r *Raft) onInstallSnapshot(m Message, args installSnapshot) {
	// Part 4: replace the state machine's state, unless the snapshot is out of date.
}

func (r *Raft) onInstallSnapshotReply(m Message, reply installSnapshotReply) {
	// Part 4: update nextIndex and matchIndex.
}
