// Three-phase commit. See README.md.
package main

// Fields is the body of every message. Add the fields that you need.
type Fields struct {
	Txn         int    `json:"txn"`
	Coordinator string `json:"coordinator,omitempty"`
	Vote        string `json:"vote,omitempty"`
	Outcome     string `json:"outcome,omitempty"`
}

// Site calls s.Decide(txn, outcome) for each transaction.
type Site struct {
	Database
}

// start runs at every start and restart. It loads what this site has saved.
func (s *Site) start() {
}

// onBegin votes, and sets this site's timer.
func (s *Site) onBegin(m Message, body Fields) {
}

// onVote counts a vote at the coordinator.
func (s *Site) onVote(m Message, body Fields) {
}

// onPrecommit makes this site committable, if it may still follow the sender.
func (s *Site) onPrecommit(m Message, body Fields) {
}

// onAck counts an acknowledgement at the coordinator.
func (s *Site) onAck(m Message, body Fields) {
}

// onDecision adopts another site's decision.
func (s *Site) onDecision(m Message, body Fields) {
}

// onStateRequest tells a new coordinator this site's state.
func (s *Site) onStateRequest(m Message, body Fields) {
}

// onState collects a state at the new coordinator.
func (s *Site) onState(m Message, body Fields) {
}

// onRecover finds out the outcome after a restart. Add the messages that you need.
func (s *Site) onRecover(m Message, body Fields) {
}

func main() {
	s := &Site{Database: Database{NewNode()}}
	On(s.Node, "begin", s.onBegin)
	On(s.Node, "vote", s.onVote)
	On(s.Node, "precommit", s.onPrecommit)
	On(s.Node, "ack", s.onAck)
	On(s.Node, "decision", s.onDecision)
	On(s.Node, "state_request", s.onStateRequest)
	On(s.Node, "state", s.onState)
	On(s.Node, "recover", s.onRecover)
	s.Show(s)
	s.Run(s.start)
}
