// The reference solution, with the shortest timeouts. A coordinator also sends to itself, and a
// recovering site asks with "state_request".
package main

import (
	"fmt"
	"time"
)

const (
	timeout = 100 * time.Millisecond
	turn    = 3 * timeout
	inquiry = 200 * time.Millisecond
)

type Fields struct {
	Txn         int    `json:"txn"`
	Coordinator string `json:"coordinator,omitempty"`
	Vote        string `json:"vote,omitempty"`
	Outcome     string `json:"outcome,omitempty"`
	State       string `json:"state,omitempty"`
	Place       int    `json:"place,omitempty"` // of the sender among the coordinators
}

type Transaction struct {
	Database
	id, place, leader int
	name, state       string
	awaited           string
	answers           map[string]string
	conclude          func()
}

func isOutcome(state string) bool { return state == "commit" || state == "abort" }

func (t *Transaction) broadcast(kind, outcome string) {
	for _, site := range t.NodeIDs {
		t.Send(site, kind, Fields{Txn: t.id, Place: t.place, Outcome: outcome})
	}
}

func (t *Transaction) settle(outcome string, announce bool) {
	if isOutcome(t.state) {
		return
	}
	t.state, t.awaited = outcome, ""
	t.CancelTimer(t.name)
	t.Save(t.name, outcome)
	if announce {
		t.broadcast("decision", outcome)
	}
	t.Decide(t.id, outcome)
}

func (t *Transaction) collect(kind string, conclude func()) {
	t.awaited, t.answers, t.conclude = kind, map[string]string{}, conclude
	t.SetTimer(t.name, timeout, conclude)
}

func (t *Transaction) count(wanted string) (count int) {
	for _, answer := range t.answers {
		if answer == wanted {
			count++
		}
	}
	return count
}

func (t *Transaction) onAnswer(m Message, body Fields) {
	if isOutcome(body.State) {
		t.settle(body.State, t.state != "recovering")
	} else if m.Type == t.awaited {
		t.answers[m.Src] = body.Vote + body.State
		if len(t.answers) == len(t.NodeIDs) || body.Vote == "no" {
			t.conclude()
		}
	}
}

func (t *Transaction) precommitIf(allowed bool) {
	if !allowed {
		t.settle("abort", true)
		return
	}
	t.broadcast("precommit", "")
	t.collect("ack", func() { t.settle("commit", true) })
}

func (t *Transaction) onBegin(m Message, body Fields) {
	index := map[string]int{}
	for i, site := range t.NodeIDs {
		index[site] = i
	}
	t.state, t.place = "uncertain", (index[t.ID]-index[body.Coordinator]+len(index))%len(index)
	if t.place == 0 {
		t.collect("vote", func() { t.precommitIf(t.count("yes") == len(t.NodeIDs)) })
	} else {
		t.SetTimer(t.name, time.Duration(t.place)*turn, func() {
			t.broadcast("state_request", "")
			t.collect("state", func() { t.precommitIf(t.count("committable") > 0) })
		})
	}
	t.Send(body.Coordinator, "vote", Fields{Txn: t.id, Vote: body.Vote})
	if body.Vote == "no" {
		t.settle("abort", t.place == 0)
	}
}

func (t *Transaction) onPrecommit(m Message, body Fields) {
	if !isOutcome(t.state) && t.state != "recovering" && body.Place >= t.leader {
		t.state = "committable"
		t.Reply(m, "ack", Fields{Txn: t.id})
	}
}

func (t *Transaction) onStateRequest(m Message, body Fields) {
	if body.Place > t.leader {
		t.leader = body.Place
	}
	t.Reply(m, "state", Fields{Txn: t.id, State: t.state})
}

func (t *Transaction) onDecision(m Message, body Fields) { t.settle(body.Outcome, false) }

func (t *Transaction) onRecover(m Message, body Fields) {
	if isOutcome(t.state) {
		t.Decide(t.id, t.state)
		return
	}
	t.broadcast("state_request", "")
	t.collect("state", func() {
		if t.count("recovering") == len(t.NodeIDs) {
			t.settle("abort", false)
		}
	})
	t.SetTimer(t.name, inquiry, func() { t.onRecover(m, body) })
}

func main() {
	site := Database{NewNode()}
	transactions := map[int]*Transaction{}
	handle := func(kind string, handler func(*Transaction, Message, Fields)) {
		On(site.Node, kind, func(m Message, body Fields) {
			t := transactions[body.Txn]
			if t == nil {
				t = &Transaction{Database: site, id: body.Txn, name: fmt.Sprint("txn", body.Txn)}
				if !site.Load(t.name, &t.state) {
					t.state = "recovering"
				}
				transactions[body.Txn] = t
			}
			handler(t, m, body)
		})
	}
	handle("begin", (*Transaction).onBegin)
	handle("vote", (*Transaction).onAnswer)
	handle("precommit", (*Transaction).onPrecommit)
	handle("ack", (*Transaction).onAnswer)
	handle("decision", (*Transaction).onDecision)
	handle("state_request", (*Transaction).onStateRequest)
	handle("state", (*Transaction).onAnswer)
	handle("recover", (*Transaction).onRecover)
	site.Show(&struct{ transactions any }{transactions})
	site.Run(func() {})
}
