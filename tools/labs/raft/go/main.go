// A service on top of your Raft: a replicated counter that hands out the ids 1, 2, 3, ...
//
// This file is complete. Your work goes into raft.go.
package main

import (
	"encoding/json"
	"fmt"
	"math/rand"
	"strconv"
	"strings"
)

type counter struct {
	*Node
	raft  *Raft
	state struct { // replicated
		LastID int
		Latest map[string]string // the last command that was executed for each client
	}
	waiting map[string]Message // the requests of this server's clients, by name
}

type forward struct {
	Request string `json:"request"`
}

func main() {
	node := NewNode()
	c := &counter{Node: node, waiting: map[string]Message{}}
	c.state.Latest = map[string]string{}
	c.raft = NewRaft(node, c)
	On(node, "generate", c.onGenerate)
	On(node, "forward", c.onForward)
	node.Show(c.raft, c)
	node.Run(c.raft.Start)
}

func (c *counter) onGenerate(request Message, _ Body) {
	if c.raft.LeaderID == "" {
		c.ReplyError(request, Unavailable, "no leader is known")
		return
	}
	name := fmt.Sprint(request.Src, "#", request.MsgID)
	c.waiting[name] = request
	if c.raft.LeaderID == c.ID {
		c.submit(name)
	} else {
		c.Send(c.raft.LeaderID, "forward", forward{name})
	}
}

func (c *counter) onForward(_ Message, body forward) {
	if c.raft.LeaderID == c.ID {
		c.submit(body.Request)
	}
}

// If the network duplicates a request, the tag tells its two commands apart.
func (c *counter) submit(name string) {
	c.raft.Propose(toJSON(fmt.Sprintf("%s#%x", name, rand.Uint32())))
}

func (c *counter) parse(command string) (client string, msgID int) {
	parts := strings.Split(command, "#")
	msgID, err := strconv.Atoi(parts[1])
	must(err)
	return parts[0], msgID
}

func (c *counter) Apply(encoded json.RawMessage) {
	var command string
	if json.Unmarshal(encoded, &command) != nil || command == "" {
		return // a no-op
	}
	client, msgID := c.parse(command)
	// This skips a duplicated request. It does not hide an entry that Raft applies twice.
	if latest, found := c.state.Latest[client]; found && latest != command {
		if _, latestID := c.parse(latest); msgID <= latestID {
			return
		}
	}
	c.state.Latest[client] = command
	c.state.LastID++
	name := fmt.Sprint(client, "#", msgID)
	if request, found := c.waiting[name]; found {
		delete(c.waiting, name)
		c.Reply(request, "generate_ok", Body{"id": c.state.LastID})
	}
}

func (c *counter) Snapshot() json.RawMessage { return toJSON(c.state) }

func (c *counter) Restore(snapshot json.RawMessage) {
	c.state.Latest = nil
	must(json.Unmarshal(snapshot, &c.state))
}
