// A service on top of your Raft: a replicated counter that hands out unique ids.
//
// This file is complete. Your work goes into raft.go.
package main

import (
	"encoding/json"
	"fmt"
)

type counter struct {
	*Node
	raft    *Raft
	lastID  int                // the replicated state
	waiting map[string]Message // the requests of this server's clients, by command
}

type forward struct {
	Command json.RawMessage `json:"command"`
}

func main() {
	node := NewNode()
	c := &counter{Node: node, waiting: map[string]Message{}}
	c.raft = NewRaft(node, c)
	On(node, "generate", c.onGenerate)
	On(node, "forward", c.onForward)
	node.Run(c.raft.Start)
}

func (c *counter) onGenerate(request Message, _ Body) {
	if c.raft.LeaderID == "" {
		c.ReplyError(request, Unavailable, "no leader is known")
		return
	}
	command := fmt.Sprint(request.Src, "#", request.MsgID)
	c.waiting[command] = request
	if c.raft.LeaderID == c.ID {
		c.raft.Propose(toJSON(command))
	} else {
		c.Send(c.raft.LeaderID, "forward", forward{toJSON(command)})
	}
}

func (c *counter) onForward(_ Message, body forward) {
	if c.raft.LeaderID == c.ID {
		c.raft.Propose(body.Command)
	}
}

func (c *counter) Apply(encoded json.RawMessage) {
	var command string
	if json.Unmarshal(encoded, &command) != nil || command == "" {
		return // a no-op
	}
	c.lastID++
	if request, found := c.waiting[command]; found {
		delete(c.waiting, command)
		c.Reply(request, "generate_ok", Body{"id": c.lastID})
	}
}

func (c *counter) Snapshot() json.RawMessage { return toJSON(c.lastID) }

func (c *counter) Restore(snapshot json.RawMessage) { must(json.Unmarshal(snapshot, &c.lastID)) }
