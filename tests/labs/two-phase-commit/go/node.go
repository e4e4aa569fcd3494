// The reference solution, with another design than the one in Python: a prepare waits for its locks
// until the coordinator's timeout ends any deadlock, and that timeout is the longest one allowed.
package main

import (
	"fmt"
	"time"
)

const timeout = 500 * time.Millisecond

type Step [3]any

func (s Step) Key() int { return int(s[1].(float64)) }

type Txn struct {
	Steps []Step `json:"txn"`
}

// Part is the body of prepare and of vote. Steps has the whole transaction.
type Part struct {
	Txn         string `json:"txn"`
	Coordinator string `json:"coordinator"`
	Steps       []Step `json:"steps"`
}

type Decision struct {
	Txn     string `json:"txn"`
	Outcome string `json:"outcome"`
}

// round is a transaction whose coordinator is collecting votes.
type round struct {
	request      Message
	steps        []Step
	participants []string
	voted        map[string]bool
}

type Durable struct {
	Incarnation int
	Commits     map[string]bool // the coordinator's
	Lists       map[int][]any
	Prepared    []Part // each locks this node's keys among its steps
	Finished    []Decision
}

type Site struct {
	*Node
	Durable
	begun   int
	rounds  map[string]*round
	waiting []Part
}

func (s *Site) start() {
	s.Durable = Durable{Commits: map[string]bool{}, Lists: map[int][]any{}}
	s.Load("state", &s.Durable)
	s.Incarnation++
	s.Save("state", s.Durable)
	for _, part := range s.Prepared {
		s.Report("prepared", Body{"txn": part.Txn, "vote": "yes"})
		s.awaitDecision(part)
	}
}

func (s *Site) owner(key int) string { return s.NodeIDs[key%len(s.NodeIDs)] }

func (s *Site) onTxn(m Message, body Txn) {
	s.begun++
	txn := fmt.Sprintf("%s.%d.%d", s.ID, s.Incarnation, s.begun)
	voting := &round{request: m, steps: body.Steps, voted: map[string]bool{}}
	for _, node := range s.NodeIDs {
		for _, step := range body.Steps {
			if s.owner(step.Key()) == node {
				voting.participants = append(voting.participants, node)
				break
			}
		}
	}
	s.rounds[txn] = voting
	s.Report("began", Body{"txn": txn, "participants": voting.participants})
	for _, node := range voting.participants {
		s.Send(node, "prepare", Part{txn, s.ID, body.Steps})
	}
	s.SetTimer("votes "+txn, timeout, func() { s.decide(Decision{txn, "abort"}) })
}

func (s *Site) onVote(m Message, part Part) {
	voting := s.rounds[part.Txn]
	if voting == nil {
		return
	}
	for i, step := range part.Steps {
		if s.owner(step.Key()) == m.Src {
			voting.steps[i] = step
		}
	}
	voting.voted[m.Src] = true
	if len(voting.voted) == len(voting.participants) {
		s.decide(Decision{part.Txn, "commit"})
	}
}

func (s *Site) decide(decision Decision) {
	voting := s.rounds[decision.Txn]
	delete(s.rounds, decision.Txn)
	s.CancelTimer("votes " + decision.Txn)
	if decision.Outcome == "commit" {
		s.Commits[decision.Txn] = true
		s.Save("state", s.Durable)
		s.Reply(voting.request, "txn_ok", Txn{voting.steps})
	} else {
		s.ReplyError(voting.request, Aborted, "a participant did not vote in time")
	}
	s.Report("decided", decision)
	for _, node := range voting.participants {
		s.Send(node, "decision", decision)
	}
}

func (s *Site) onDecisionRequest(m Message, body Decision) {
	if s.Commits[body.Txn] {
		s.Reply(m, "decision", Decision{body.Txn, "commit"})
	} else if s.rounds[body.Txn] == nil {
		s.Reply(m, "decision", Decision{body.Txn, "abort"})
	}
}

func (s *Site) onPrepare(_ Message, part Part) {
	if s.isFinished(part.Txn) || indexOf(s.Prepared, part.Txn) >= 0 {
		return
	}
	if s.conflicts(part) {
		s.waiting = append(s.waiting, part)
		return
	}
	s.Prepared = append(s.Prepared, part)
	s.Save("state", s.Durable)
	s.Report("prepared", Body{"txn": part.Txn, "vote": "yes"})
	completed, _ := s.execute(part.Steps)
	s.Send(part.Coordinator, "vote", Part{part.Txn, part.Coordinator, completed})
	s.awaitDecision(part)
}

func (s *Site) awaitDecision(part Part) {
	s.SetTimer("decision "+part.Txn, timeout, func() {
		s.Send(part.Coordinator, "decision_request", Decision{Txn: part.Txn})
		s.awaitDecision(part)
	})
}

func (s *Site) onDecision(_ Message, decision Decision) {
	if s.isFinished(decision.Txn) {
		return
	}
	s.CancelTimer("decision " + decision.Txn)
	if i := indexOf(s.Prepared, decision.Txn); i >= 0 {
		if decision.Outcome == "commit" {
			_, s.Lists = s.execute(s.Prepared[i].Steps)
		}
		s.Prepared = append(s.Prepared[:i], s.Prepared[i+1:]...)
	}
	s.Finished = append(s.Finished, decision)
	s.Save("state", s.Durable)
	s.Report("decided", decision)
	waiting := s.waiting
	s.waiting = nil
	for _, part := range waiting {
		s.onPrepare(Message{}, part)
	}
}

// execute runs this node's steps on a copy of its lists, and returns all steps and the copy.
func (s *Site) execute(steps []Step) (completed []Step, lists map[int][]any) {
	lists = map[int][]any{}
	for key, items := range s.Lists {
		lists[key] = append([]any{}, items...)
	}
	for _, step := range steps {
		if key := step.Key(); step[0] == "r" {
			step[2] = lists[key]
		} else if s.owner(key) == s.ID {
			lists[key] = append(lists[key], step[2])
		}
		completed = append(completed, step)
	}
	return completed, lists
}

func (s *Site) conflicts(part Part) bool {
	locked := map[int]bool{}
	for _, holder := range s.Prepared {
		for _, step := range holder.Steps {
			locked[step.Key()] = s.owner(step.Key()) == s.ID
		}
	}
	for _, step := range part.Steps {
		if locked[step.Key()] {
			return true
		}
	}
	return false
}

func (s *Site) isFinished(txn string) bool {
	for _, decision := range s.Finished {
		if decision.Txn == txn {
			return true
		}
	}
	return false
}

func indexOf(parts []Part, txn string) int {
	for i, part := range parts {
		if part.Txn == txn {
			return i
		}
	}
	return -1
}

func main() {
	s := &Site{Node: NewNode(), rounds: map[string]*round{}}
	On(s.Node, "txn", s.onTxn)
	On(s.Node, "vote", s.onVote)
	On(s.Node, "decision_request", s.onDecisionRequest)
	On(s.Node, "prepare", s.onPrepare)
	On(s.Node, "decision", s.onDecision)
	s.Show(s)
	s.Run(s.start)
}
