// The reference solution, with another design than the one in Python: each node sends its clients'
// operations straight to all others, as a log of which they acknowledge a prefix.
package main

import "time"

const interval = 500 * time.Millisecond

// Operation is a broadcast or an add; the other field is 0.
type Operation struct {
	Message int `json:"message"`
	Delta   int `json:"delta"`
}

type Gossip struct {
	Offset int   `json:"offset"`
	Values []int `json:"values"`
}

type Ack struct {
	Length int `json:"length"`
}

type Replica struct {
	*Node
	broadcasts   bool
	logs         map[string][]int // by origin: messages or deltas
	acknowledged map[string]int   // by peer: how much of this node's log it has
}

func (r *Replica) flush() {
	own := r.logs[r.ID]
	for _, peer := range r.Peers {
		if offset := r.acknowledged[peer]; offset < len(own) {
			r.Send(peer, "gossip", Gossip{offset, own[offset:]})
		}
	}
	r.SetTimer("flush", interval, r.flush)
}

func (r *Replica) onTopology(m Message, _ struct{}) {
	r.broadcasts = true
	r.Reply(m, "topology_ok", nil)
}

func (r *Replica) onOperation(m Message, body Operation) {
	r.logs[r.ID] = append(r.logs[r.ID], body.Message+body.Delta)
	r.Reply(m, m.Type+"_ok", nil)
}

func (r *Replica) onGossip(m Message, body Gossip) {
	if known := len(r.logs[m.Src]) - body.Offset; known < len(body.Values) {
		r.logs[m.Src] = append(r.logs[m.Src], body.Values[known:]...)
	}
	r.Reply(m, "gossip_ok", Ack{len(r.logs[m.Src])})
}

func (r *Replica) onGossipOK(m Message, body Ack) {
	if body.Length > r.acknowledged[m.Src] {
		r.acknowledged[m.Src] = body.Length
	}
}

func (r *Replica) onRead(m Message, _ struct{}) {
	values, sum := []int{}, 0
	for _, origin := range r.NodeIDs {
		for _, value := range r.logs[origin] {
			values = append(values, value)
			sum += value
		}
	}
	if r.broadcasts {
		r.Reply(m, "read_ok", Body{"messages": values})
	} else {
		r.Reply(m, "read_ok", Body{"value": sum})
	}
}

func main() {
	r := &Replica{Node: NewNode(), logs: map[string][]int{}, acknowledged: map[string]int{}}
	On(r.Node, "topology", r.onTopology)
	On(r.Node, "read", r.onRead)
	On(r.Node, "broadcast", r.onOperation)
	On(r.Node, "add", r.onOperation)
	On(r.Node, "gossip", r.onGossip)
	On(r.Node, "gossip_ok", r.onGossipOK)
	r.Show(r)
	r.Run(r.flush)
}
