// A key-value server, n0, and clerks that call it with at-most-once semantics. See README.md.
package main

const server = "n0"

// Operation is a client's request: a read, write, cas or txn.
type Operation struct {
	Type  string   `json:"type"`
	Key   int      `json:"key"`
	Value int      `json:"value"`
	From  int      `json:"from"`
	To    int      `json:"to"`
	Txn   [][3]any `json:"txn"` // function, key and value; JSON numbers are float64
}

// Request is what a clerk sends to the server. Add the fields that you need.
type Request struct {
	Operation Operation `json:"operation"`
}

// KeyValue is the state of one node.
type KeyValue struct {
	*Node
}

// start runs at every start and restart. The server loads what it has saved.
func (kv *KeyValue) start() {
}

// call is the clerk, which runs on every node. It sends a client's request to the server until the
// server answers, then replies to the client.
func (kv *KeyValue) call(m Message, operation Operation) {
}

// onRequest executes a clerk's request unless it is a duplicate, and replies with its result.
func (kv *KeyValue) onRequest(m Message, request Request) {
}

func main() {
	kv := &KeyValue{Node: NewNode()}
	for _, kind := range []string{"read", "write", "cas", "txn"} {
		On(kv.Node, kind, kv.call)
	}
	On(kv.Node, "request", kv.onRequest)
	kv.Show(kv)
	kv.Run(kv.start)
}
