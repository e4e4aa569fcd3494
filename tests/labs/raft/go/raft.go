// The reference solution of the Raft lab. Unlike the one in Python, it has a no-op, backs up by one
// entry at a time, sends all missing entries at once, and uses the longest allowed timeouts.
package main

import (
	"encoding/json"
	"math/rand"
	"time"
)

const (
	minElectionTimeout = 350 * time.Millisecond
	maxElectionTimeout = 500 * time.Millisecond
	heartbeatInterval  = 100 * time.Millisecond
	snapshotAfter      = 30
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

type entry struct {
	Term    int
	Command json.RawMessage
}

type snapshot struct {
	Index, Term int
	Data        json.RawMessage
}

type requestVote struct{ Term, LastLogIndex, LastLogTerm int }

type requestVoteReply struct {
	Term    int
	Granted bool
}

type appendEntries struct {
	Term, PrevLogIndex, PrevLogTerm, LeaderCommit int
	Entries                                       []entry
}

type installSnapshot struct {
	Term     int
	Snapshot snapshot
}

// matchReply answers both: the follower's log matches the leader's at Index, or does not.
type matchReply struct {
	Term, Index int
	Success     bool
}

type durableState struct {
	CurrentTerm int
	VotedFor    string
	Snapshot    snapshot
	Entries     []entry // those after the snapshot
}

// Raft is one server's part of the replicated log.
type Raft struct {
	*Node
	durableState
	LeaderID                 string
	machine                  StateMachine
	votes                    map[string]bool // nil unless the server is a candidate
	commitIndex, lastApplied int
	nextIndex, matchIndex    map[string]int
}

// NewRaft registers the handlers.
func NewRaft(node *Node, machine StateMachine) *Raft {
	r := &Raft{Node: node, machine: machine}
	On(node, "request_vote", r.onRequestVote)
	On(node, "request_vote_reply", r.onRequestVoteReply)
	On(node, "append_entries", r.onAppendEntries)
	On(node, "append_entries_reply", r.onMatchReply)
	On(node, "install_snapshot", r.onInstallSnapshot)
	On(node, "install_snapshot_reply", r.onMatchReply)
	return r
}

// Start runs at every start and restart.
func (r *Raft) Start() {
	r.Load("raft", &r.durableState)
	if r.Snapshot.Index > 0 {
		r.restoreSnapshot()
		r.reportSnapshot()
	}
	r.Report("term", Body{"term": r.CurrentTerm})
	r.reportEntries(r.Snapshot.Index + 1)
	r.resetElectionTimer()
}

// The log and the disk

func (r *Raft) lastIndex() int { return r.Snapshot.Index + len(r.Entries) }

func (r *Raft) entryAt(index int) entry {
	if index == r.Snapshot.Index {
		return entry{Term: r.Snapshot.Term}
	}
	return r.Entries[index-r.Snapshot.Index-1]
}

func (r *Raft) hasEntry(index, term int) bool {
	return index <= r.lastIndex() && r.entryAt(index).Term == term
}

func (r *Raft) persist() { r.Save("raft", r.durableState) }

// writeEntries replaces the log from the index first on.
func (r *Raft) writeEntries(first int, entries ...entry) {
	r.Entries = append(r.Entries[:first-r.Snapshot.Index-1], entries...)
	r.persist()
	r.reportEntries(first)
}

func (r *Raft) reportEntries(first int) {
	for index := first; index <= r.lastIndex(); index++ {
		e := r.entryAt(index)
		r.Report("appended", Body{"index": index, "term": e.Term, "entry": e.Command})
	}
}

// Elections (5.2)

func (r *Raft) isLeader() bool { return r.LeaderID == r.ID }

func (r *Raft) isMajority(count int) bool { return count > len(r.NodeIDs)/2 }

func (r *Raft) resetElectionTimer() {
	extra := time.Duration(rand.Int63n(int64(maxElectionTimeout - minElectionTimeout)))
	r.SetTimer("election", minElectionTimeout+extra, r.electionTimeout)
}

// isCurrent adopts the term if it is newer, and returns false if it is older.
func (r *Raft) isCurrent(term int) bool {
	if term > r.CurrentTerm {
		if r.isLeader() {
			r.resetElectionTimer()
		}
		r.CurrentTerm, r.VotedFor, r.LeaderID, r.votes = term, "", "", nil
		r.persist()
		r.Report("term", Body{"term": term})
	}
	return term == r.CurrentTerm
}

func (r *Raft) voteFor(candidate string) {
	r.VotedFor = candidate
	r.persist()
	r.Report("voted", Body{"term": r.CurrentTerm, "for": candidate})
	r.resetElectionTimer()
}

func (r *Raft) electionTimeout() {
	r.CurrentTerm++
	r.LeaderID, r.votes = "", map[string]bool{}
	r.voteFor(r.ID)
	for _, peer := range r.Peers {
		last := r.lastIndex()
		r.Send(peer, "request_vote", requestVote{r.CurrentTerm, last, r.entryAt(last).Term})
	}
	r.countVote(r.ID)
}

func (r *Raft) onRequestVote(m Message, args requestVote) {
	lastTerm := r.entryAt(r.lastIndex()).Term
	upToDate := args.LastLogTerm > lastTerm ||
		args.LastLogTerm == lastTerm && args.LastLogIndex >= r.lastIndex()
	granted := r.isCurrent(args.Term) && (r.VotedFor == "" || r.VotedFor == m.Src) && upToDate
	if granted {
		r.voteFor(m.Src)
	}
	r.Reply(m, "request_vote_reply", requestVoteReply{r.CurrentTerm, granted})
}

func (r *Raft) onRequestVoteReply(m Message, reply requestVoteReply) {
	if r.isCurrent(reply.Term) && r.votes != nil && reply.Granted {
		r.countVote(m.Src)
	}
}

func (r *Raft) countVote(voter string) {
	r.votes[voter] = true
	if !r.isMajority(len(r.votes)) {
		return
	}
	r.LeaderID, r.votes = r.ID, nil
	r.Report("elected", Body{"term": r.CurrentTerm})
	r.CancelTimer("election")
	r.nextIndex, r.matchIndex = map[string]int{}, map[string]int{}
	for _, peer := range r.Peers {
		r.nextIndex[peer] = r.lastIndex() + 1
	}
	r.Propose(nil)
}

// Replication at the leader (5.3)

// Propose is called on the leader only.
func (r *Raft) Propose(command json.RawMessage) {
	r.writeEntries(r.lastIndex()+1, entry{r.CurrentTerm, command})
	r.heartbeatTimeout()
	r.advanceCommitIndex()
}

func (r *Raft) heartbeatTimeout() {
	if !r.isLeader() {
		return
	}
	for _, peer := range r.Peers {
		r.replicate(peer)
	}
	r.SetTimer("heartbeat", heartbeatInterval, r.heartbeatTimeout)
}

func (r *Raft) replicate(peer string) {
	previous := r.nextIndex[peer] - 1
	if previous < r.Snapshot.Index {
		r.Send(peer, "install_snapshot", installSnapshot{r.CurrentTerm, r.Snapshot})
		return
	}
	r.Send(peer, "append_entries", appendEntries{
		Term:         r.CurrentTerm,
		PrevLogIndex: previous,
		PrevLogTerm:  r.entryAt(previous).Term,
		LeaderCommit: r.commitIndex,
		Entries:      r.Entries[previous-r.Snapshot.Index:],
	})
}

func (r *Raft) onMatchReply(m Message, reply matchReply) {
	if !r.isCurrent(reply.Term) || !r.isLeader() {
		return
	}
	if reply.Success && reply.Index > r.matchIndex[m.Src] {
		r.matchIndex[m.Src] = reply.Index
		r.nextIndex[m.Src] = reply.Index + 1
		r.advanceCommitIndex()
	} else if !reply.Success && reply.Index == r.nextIndex[m.Src]-1 &&
		reply.Index > r.matchIndex[m.Src] {
		r.nextIndex[m.Src]--
		r.replicate(m.Src)
	}
}

func (r *Raft) advanceCommitIndex() {
	for index := r.lastIndex(); index > r.commitIndex; index-- {
		copies := 1
		for _, peer := range r.Peers {
			if r.matchIndex[peer] >= index {
				copies++
			}
		}
		if r.isMajority(copies) && r.entryAt(index).Term == r.CurrentTerm {
			r.commit(index)
		}
	}
}

// Replication at a follower

// follows reports whether the message comes from the current leader, and rejects it if not.
func (r *Raft) follows(m Message, term int) bool {
	if !r.isCurrent(term) {
		r.answer(m, 0, false)
		return false
	}
	r.LeaderID, r.votes = m.Src, nil
	r.resetElectionTimer()
	return true
}

func (r *Raft) answer(m Message, index int, success bool) {
	r.Reply(m, m.Type+"_reply", matchReply{r.CurrentTerm, index, success})
}

func (r *Raft) onAppendEntries(m Message, args appendEntries) {
	switch {
	case !r.follows(m, args.Term):
	case args.PrevLogIndex < r.Snapshot.Index: // committed entries match every later leader's
		r.answer(m, r.Snapshot.Index, true)
	case !r.hasEntry(args.PrevLogIndex, args.PrevLogTerm):
		r.answer(m, args.PrevLogIndex, false)
	default:
		for i, e := range args.Entries {
			if index := args.PrevLogIndex + 1 + i; !r.hasEntry(index, e.Term) {
				r.writeEntries(index, args.Entries[i:]...)
				break
			}
		}
		lastNew := args.PrevLogIndex + len(args.Entries)
		if args.LeaderCommit < lastNew {
			r.commit(args.LeaderCommit)
		} else {
			r.commit(lastNew)
		}
		r.answer(m, lastNew, true)
	}
}

// Commitment and snapshots (7)

func (r *Raft) commit(index int) {
	if index <= r.commitIndex {
		return
	}
	r.commitIndex = index
	r.Report("committed", Body{"index": index})
	for r.lastApplied < r.commitIndex {
		r.lastApplied++
		command := r.entryAt(r.lastApplied).Command
		r.Report("applied", Body{"index": r.lastApplied, "entry": command})
		r.machine.Apply(command)
	}
	if r.lastApplied-r.Snapshot.Index >= snapshotAfter {
		r.compact(snapshot{r.lastApplied, r.entryAt(r.lastApplied).Term, r.machine.Snapshot()})
	}
}

func (r *Raft) compact(s snapshot) {
	if r.hasEntry(s.Index, s.Term) {
		r.Entries = r.Entries[s.Index-r.Snapshot.Index:]
	} else {
		r.Entries = nil
	}
	r.Snapshot = s
	r.persist()
	r.reportSnapshot()
}

func (r *Raft) reportSnapshot() {
	r.Report("snapshot", Body{"index": r.Snapshot.Index, "term": r.Snapshot.Term})
}

func (r *Raft) restoreSnapshot() {
	r.machine.Restore(r.Snapshot.Data)
	r.commitIndex, r.lastApplied = r.Snapshot.Index, r.Snapshot.Index
}

func (r *Raft) onInstallSnapshot(m Message, args installSnapshot) {
	if !r.follows(m, args.Term) {
		return
	}
	if args.Snapshot.Index > r.commitIndex {
		r.compact(args.Snapshot)
		r.restoreSnapshot()
	}
	r.answer(m, args.Snapshot.Index, true)
}
