// Two services on top of your Paxos: numbered tickets, and a store of lists.
//
// This file is complete. Your work goes into paxos.go.
package main

import (
	"encoding/json"
	"fmt"
	"strings"
)

// Value is the content of a slot: a list of commands. An empty or nil list is a no-op.
type Value []string

// MarshalJSON writes a nil list like an empty one, so that all no-ops are equal in facts.
func (v Value) MarshalJSON() ([]byte, error) { return json.Marshal(append([]string{}, v...)) }

// Service receives the results of your Paxos, through Decide and Apply.
type Service struct {
	node  *Node
	paxos *Paxos

	// Parts 1 and 2. Requests compete for one slot after another, and the nth winner gets id n.
	tickets  map[string]Message // the requests of this server's clients, by command
	values   map[int]Value
	winners  map[string]bool
	slot     int // the first one whose value is unknown
	proposed int // the last slot that was passed to Propose

	// Part 3. Each transaction is a command of the log.
	txns     map[string]Message // the requests of this server's clients, by name
	executed map[string]bool
	lists    map[any][]any
}

func main() {
	s := &Service{
		node: NewNode(), slot: 1,
		tickets: map[string]Message{}, values: map[int]Value{}, winners: map[string]bool{},
		txns: map[string]Message{}, executed: map[string]bool{}, lists: map[any][]any{},
	}
	s.paxos = NewPaxos(s.node, s)
	On(s.node, "generate", func(request Message, _ Body) {
		s.tickets[fmt.Sprint(request.Src, "#", request.MsgID)] = request
		s.compete()
	})
	On(s.node, "txn", func(request Message, body Body) {
		name := fmt.Sprint(request.Src, "#", request.MsgID)
		s.txns[name] = request
		s.paxos.Submit(name + " " + string(toJSON(body["txn"])))
	})
	s.node.Show(s.paxos, s)
	s.node.Run(s.paxos.Start)
}

// Decide takes the chosen value of a slot. Slots may come in any order, and more than once.
func (s *Service) Decide(slot int, value Value) {
	s.node.Report("decided", Body{"slot": slot, "value": value})
	s.values[slot] = append(Value{}, value...)
	for ; s.values[s.slot] != nil; s.slot++ {
		for _, command := range s.values[s.slot] {
			s.winners[command] = true
			if request, found := s.tickets[command]; found {
				delete(s.tickets, command)
				s.node.Reply(request, "generate_ok", Body{"id": len(s.winners)})
			}
		}
	}
	if len(s.tickets) > 0 { // the timer lets the caller finish first
		s.node.SetTimer("next ticket", 0, s.compete)
	}
}

// Apply executes the commands of a decided slot. It takes slots 1, 2, 3, ... after every start.
func (s *Service) Apply(slot int, value Value) {
	s.node.Report("applied", Body{"slot": slot, "value": value})
	for _, command := range value {
		s.execute(command)
	}
}

func (s *Service) compete() {
	first := ""
	for command := range s.tickets {
		if first == "" || command < first {
			first = command
		}
	}
	if first != "" && s.proposed < s.slot {
		s.proposed = s.slot
		s.paxos.Propose(s.slot, Value{first})
	}
}

func (s *Service) execute(command string) {
	name, txn, _ := strings.Cut(command, " ")
	if txn == "" || s.executed[name] {
		return // a ticket, or a command that was chosen twice
	}
	s.executed[name] = true
	s.node.Report("executed", Body{"request": name})
	var steps [][]any
	must(json.Unmarshal([]byte(txn), &steps))
	for _, step := range steps {
		if key := step[1]; step[0] == "append" {
			s.lists[key] = append(s.lists[key], step[2])
		} else {
			step[2] = append([]any{}, s.lists[key]...)
		}
	}
	if request, found := s.txns[name]; found {
		delete(s.txns, name)
		s.node.Reply(request, "txn_ok", Body{"txn": steps})
	}
}
