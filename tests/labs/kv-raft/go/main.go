// The reference solution of the key-value lab. Every operation goes through the log. Unlike in the
// Python solution, the leader answers, and the client's server relays that answer.
package main

import (
	"encoding/json"
	"time"
)

const retryInterval = 300 * time.Millisecond

type operation struct {
	Type  string `json:"type"`
	Key   int    `json:"key"`
	Value int    `json:"value,omitempty"`
	From  int    `json:"from,omitempty"`
	To    int    `json:"to,omitempty"`
}

type command struct {
	Server, Client string
	Number         int // the msg_id of the client's request
	Operation      operation
}

// session has the result of a client's latest request.
type session struct {
	Client string
	Number int
	Kind   string
	Result Body
}

type replicatedState struct {
	Values   map[int]int
	Sessions map[string]session
}

type store struct {
	*Node
	replicatedState
	raft    *Raft
	waiting map[string]Message // each local client's latest request
}

func main() {
	node := NewNode()
	s := &store{Node: node, waiting: map[string]Message{}}
	s.replicatedState = replicatedState{map[int]int{}, map[string]session{}}
	s.raft = NewRaft(node, s)
	for _, kind := range []string{"read", "write", "cas"} {
		On(node, kind, s.onRequest)
	}
	On(node, "forward", s.onForward)
	On(node, "result", s.onResult)
	node.Show(s.raft, s)
	node.Run(s.raft.Start)
}

func (s *store) onRequest(request Message, op operation) {
	if s.waiting[request.Src].MsgID < request.MsgID {
		s.waiting[request.Src] = request
		s.submit(command{s.ID, request.Src, request.MsgID, op})
	}
}

func (s *store) submit(c command) {
	s.SetTimer("retry "+c.Client, retryInterval, func() { s.submit(c) })
	if s.raft.LeaderID != "" {
		s.Send(s.raft.LeaderID, "forward", c)
	}
}

func (s *store) onForward(_ Message, c command) {
	if s.raft.LeaderID == s.ID {
		s.raft.Propose(toJSON(c))
	}
}

func (s *store) onResult(_ Message, latest session) {
	request, found := s.waiting[latest.Client]
	if !found || request.MsgID > latest.Number {
		return
	}
	if request.MsgID == latest.Number {
		s.Reply(request, latest.Kind, latest.Result)
	}
	delete(s.waiting, latest.Client)
	s.CancelTimer("retry " + latest.Client)
}

func (s *store) Apply(encoded json.RawMessage) {
	var c command
	if json.Unmarshal(encoded, &c) != nil || c.Client == "" {
		return // a no-op
	}
	if c.Number > s.Sessions[c.Client].Number {
		kind, result := s.execute(c.Operation)
		s.Sessions[c.Client] = session{c.Client, c.Number, kind, result}
	}
	if s.raft.LeaderID == s.ID {
		s.Send(c.Server, "result", s.Sessions[c.Client])
	}
}

func (s *store) execute(op operation) (string, Body) {
	value, found := s.Values[op.Key]
	switch {
	case op.Type == "write":
		s.Values[op.Key] = op.Value
	case !found:
		return "error", Body{"code": NoSuchKey}
	case op.Type == "read":
		return "read_ok", Body{"value": value}
	case value != op.From:
		return "error", Body{"code": PreconditionFailed}
	default:
		s.Values[op.Key] = op.To
	}
	return op.Type + "_ok", nil
}

func (s *store) Snapshot() json.RawMessage { return toJSON(s.replicatedState) }

func (s *store) Restore(snapshot json.RawMessage) {
	s.replicatedState = replicatedState{}
	must(json.Unmarshal(snapshot, &s.replicatedState))
}
