// Every node is a clerk for its clients. n0 is also the controller, and the others are replicas.
//
// This file is complete. Your work goes into server.go.
package main

import (
	"math/rand"
	"time"
)

const clerkRetryInterval = 150 * time.Millisecond

type labResult struct {
	Client string `json:"client"`
	Seq    int    `json:"seq"`
	Result []int  `json:"result"`
}

// clerk sends a client's request to the replicas of its shard's newest owner in turn.
type clerk struct {
	*Replica
	waiting map[string]Request // by client
}

func main() {
	node := NewNode()
	node.Run(func() {
		replica := newReplica(node)
		c := &clerk{replica, map[string]Request{}}
		On(node, "txn", c.onTxn)
		On(node, "lab_result", c.onResult)
		if node.ID == controllerID {
			startController(node, replica.Groups, replica.configs[0])
		} else {
			server := NewServer(replica)
			node.Show(server, replica)
			replica.serve(server)
		}
	})
}

func (c *clerk) onTxn(m Message, body struct{ Txn [][]any }) {
	step := body.Txn[0]
	key := int(step[1].(float64))
	request := Request{Client: m.Src, Seq: m.MsgID, Shard: key % Shards, Op: "read", Key: key}
	if step[0] == "append" {
		request.Op, request.Value = "append", int(step[2].(float64))
	}
	c.waiting[m.Src] = request
	c.ask(request, rand.Intn(2))
}

func (c *clerk) ask(request Request, turn int) {
	owner := c.configs[len(c.configs)-1][request.Shard]
	c.Send(c.Groups[owner][turn], "lab_request", Body{"request": request})
	c.SetTimer("lab "+request.Client, clerkRetryInterval, func() { c.ask(request, 1-turn) })
}

func (c *clerk) onResult(_ Message, body labResult) {
	request, found := c.waiting[body.Client]
	if !found || request.Seq != body.Seq {
		return
	}
	delete(c.waiting, body.Client)
	c.CancelTimer("lab " + body.Client)
	c.Report("answered", Body{"request": request.name(), "result": body.Result})
	step := []any{"r", request.Key, body.Result}
	if request.Op == "append" {
		step = []any{"append", request.Key, request.Value}
	}
	c.Reply(Message{Src: body.Client, MsgID: body.Seq}, "txn_ok", Body{"txn": []any{step}})
}
