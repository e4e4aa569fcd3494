// Two-phase commit. Every node is a coordinator and a participant. See README.md.
package main

// Step is a function ("r" or "append"), a key and a value. JSON numbers are float64.
type Step [3]any

// Key returns the step's key.
func (s Step) Key() int { return int(s[1].(float64)) }

// Txn is a client's request.
type Txn struct {
	Steps []Step `json:"txn"`
}

// Prepare asks a participant for its vote. Add the fields that you need, here and below.
type Prepare struct{}

// Vote answers a Prepare.
type Vote struct{}

// Decision tells a participant the outcome.
type Decision struct{}

// DecisionRequest asks for the outcome.
type DecisionRequest struct{}

// Site is the state of one node.
type Site struct {
	*Node
}

// start runs at every start and restart. It recovers from what this node has saved.
func (s *Site) start() {
}

// owner returns the node that stores key.
func (s *Site) owner(key int) string { return s.NodeIDs[key%len(s.NodeIDs)] }

// onTxn begins a client's transaction: the coordinator sends Prepare to the owners of its keys.
func (s *Site) onTxn(m Message, body Txn) {
}

// onVote counts a participant's vote, and decides if that is now possible.
func (s *Site) onVote(m Message, body Vote) {
}

// onDecisionRequest tells an uncertain participant the outcome, if there is one.
func (s *Site) onDecisionRequest(m Message, body DecisionRequest) {
}

// onPrepare locks this participant's keys of the transaction, reads them, and votes.
func (s *Site) onPrepare(m Message, body Prepare) {
}

// onDecision commits or aborts this participant's part of the transaction, and releases its locks.
func (s *Site) onDecision(m Message, body Decision) {
}

func main() {
	s := &Site{Node: NewNode()}
	On(s.Node, "txn", s.onTxn)
	On(s.Node, "vote", s.onVote)
	On(s.Node, "decision_request", s.onDecisionRequest)
	On(s.Node, "prepare", s.onPrepare)
	On(s.Node, "decision", s.onDecision)
	s.Show(s)
	s.Run(s.start)
}
