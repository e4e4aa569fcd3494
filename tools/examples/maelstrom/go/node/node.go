// Package node speaks Maelstrom's protocol on standard input and output.
package node

import (
	"encoding/json"
	"errors"
	"io"
	"log"
	"os"
	"sync"
	"time"
)

// Error codes. After Timeout the request may or may not take effect; after the others it does not.
const (
	Timeout            = 0
	NotSupported       = 10
	Unavailable        = 11
	NoSuchKey          = 20
	PreconditionFailed = 22
)

// Error is an error reply. A handler returns it to send one, and Call returns it on receiving one.
type Error struct {
	Code int
	Text string
}

func (e Error) Error() string { return e.Text }

// Body holds the fields of an outgoing message.
type Body map[string]any

type message struct {
	Src    string
	Body   json.RawMessage
	header struct {
		Type      string
		MsgID     *int `json:"msg_id"`
		InReplyTo *int `json:"in_reply_to"`
	}
}

// Node runs each request's handler in a goroutine of its own.
type Node struct {
	ID       string
	NodeIDs  []string
	Ready    chan struct{} // closed when init has set ID and NodeIDs
	handlers map[string]func(message) (Body, error)

	mu        sync.Mutex // guards the fields below and standard output
	lastMsgID int
	waiting   map[int]chan message
}

// New returns a node that handles only init.
func New() *Node {
	n := &Node{
		Ready:    make(chan struct{}),
		handlers: map[string]func(message) (Body, error){},
		waiting:  map[int]chan message{},
	}
	type request struct {
		NodeID  string   `json:"node_id"`
		NodeIDs []string `json:"node_ids"`
	}
	On(n, "init", func(_ string, r request) (Body, error) {
		n.ID, n.NodeIDs = r.NodeID, r.NodeIDs
		close(n.Ready)
		return nil, nil
	})
	return n
}

// On sets the handler for requests of type kind. The node replies kind_ok with its result.
func On[Request any](n *Node, kind string, handler func(src string, r Request) (Body, error)) {
	n.handlers[kind] = func(m message) (Body, error) {
		var request Request
		check(json.Unmarshal(m.Body, &request))
		return handler(m.Src, request)
	}
}

// Send sends a message that needs no reply.
func (n *Node) Send(dest string, body Body) {
	n.mu.Lock()
	defer n.mu.Unlock()
	check(json.NewEncoder(os.Stdout).Encode(Body{"src": n.ID, "dest": dest, "body": body}))
}

// Call sends a request and returns its reply.
func Call[Reply any](n *Node, dest string, body Body, timeout time.Duration) (Reply, error) {
	arrived := make(chan message, 1)
	n.mu.Lock()
	n.lastMsgID++
	msgID := n.lastMsgID
	n.waiting[msgID] = arrived
	n.mu.Unlock()
	n.Send(dest, with(body, Body{"msg_id": msgID}))

	timer := time.NewTimer(timeout)
	defer timer.Stop()
	var reply Reply
	select {
	case <-timer.C:
		n.stopWaiting(msgID)
		return reply, Error{Timeout, "no reply from " + dest}
	case m := <-arrived:
		if m.header.Type == "error" {
			var failure Error
			check(json.Unmarshal(m.Body, &failure))
			return reply, failure
		}
		check(json.Unmarshal(m.Body, &reply))
		return reply, nil
	}
}

// Run handles messages until standard input ends.
func (n *Node) Run() {
	for input := json.NewDecoder(os.Stdin); ; {
		var m message
		err := input.Decode(&m)
		if err == io.EOF {
			return
		}
		check(err)
		check(json.Unmarshal(m.Body, &m.header))
		switch {
		case m.header.InReplyTo != nil:
			if arrived := n.stopWaiting(*m.header.InReplyTo); arrived != nil {
				arrived <- m
			}
		case m.header.Type == "init": // finishes before any handler reads ID
			n.handle(m)
		default:
			go n.handle(m)
		}
	}
}

func (n *Node) handle(m message) {
	var result Body
	var err error = Error{NotSupported, "unknown type " + m.header.Type}
	if handler := n.handlers[m.header.Type]; handler != nil {
		result, err = handler(m)
	}
	reply := with(result, Body{"type": m.header.Type + "_ok"})
	if failure := (Error{}); errors.As(err, &failure) {
		reply = Body{"type": "error", "code": failure.Code, "text": failure.Text}
	} else {
		check(err)
	}
	if m.header.MsgID != nil {
		reply["in_reply_to"] = *m.header.MsgID
		n.Send(m.Src, reply)
	}
}

func (n *Node) stopWaiting(msgID int) chan message {
	n.mu.Lock()
	defer n.mu.Unlock()
	arrived := n.waiting[msgID]
	delete(n.waiting, msgID)
	return arrived
}

// with adds the fields of body to extra, and leaves body unchanged.
func with(body, extra Body) Body {
	for key, value := range body {
		extra[key] = value
	}
	return extra
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
