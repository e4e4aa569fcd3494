// Reliable broadcast and a replicated counter. See README.md.
package main

// Topology suggests neighbours for each node.
type Topology struct {
	Topology map[string][]string `json:"topology"`
}

// Broadcast is a client's request to broadcast a message.
type Broadcast struct {
	Message int `json:"message"`
}

// Add is a client's request to change the counter.
type Add struct {
	Delta int `json:"delta"`
}

// Gossip carries messages between nodes. Add the fields that you need.
type Gossip struct{}

// Merge carries the counter's state between nodes. Add the fields that you need.
type Merge struct{}

// Replica is the state of one node.
type Replica struct {
	*Node
	neighbours []string // stays nil in the counter's tests
}

// start runs before any handler. Create your state here.
func (r *Replica) start() {
}

func (r *Replica) onTopology(m Message, body Topology) {
	r.neighbours = body.Topology[r.ID]
	r.Reply(m, "topology_ok", nil)
}

func (r *Replica) onRead(m Message, _ struct{}) {
	if r.neighbours == nil {
		r.readCounter(m)
	} else {
		r.readMessages(m)
	}
}

// onBroadcast delivers a client's message here, and sees to it that every other node does.
func (r *Replica) onBroadcast(m Message, body Broadcast) {
}

// onGossip delivers the messages that another node has sent.
func (r *Replica) onGossip(m Message, body Gossip) {
}

// readMessages replies with all messages that this node has delivered.
func (r *Replica) readMessages(m Message) {
}

// onAdd adds a client's delta to this replica.
func (r *Replica) onAdd(m Message, body Add) {
}

// onMerge merges another replica's state into this one.
func (r *Replica) onMerge(m Message, body Merge) {
}

// readCounter replies with this replica's value.
func (r *Replica) readCounter(m Message) {
}

func main() {
	r := &Replica{Node: NewNode()}
	On(r.Node, "topology", r.onTopology)
	On(r.Node, "read", r.onRead)
	On(r.Node, "broadcast", r.onBroadcast)
	On(r.Node, "gossip", r.onGossip)
	On(r.Node, "add", r.onAdd)
	On(r.Node, "merge", r.onMerge)
	r.Show(r)
	r.Run(r.start)
}
