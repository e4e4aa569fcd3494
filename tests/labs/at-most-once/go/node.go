// The reference solution: the server keeps each client's latest request id and reply.
package main

import (
	"fmt"
	"time"
)

const (
	server = "n0"
	retry  = 200 * time.Millisecond
)

type Operation struct {
	Type  string   `json:"type"`
	Key   int      `json:"key"`
	Value int      `json:"value"`
	From  int      `json:"from"`
	To    int      `json:"to"`
	Txn   [][3]any `json:"txn"`
}

type Request struct {
	Client    string    `json:"client"`
	Seq       int       `json:"seq"`
	Operation Operation `json:"operation"`
}

type Response struct {
	Seq    int  `json:"seq"`
	Result Body `json:"result"`
}

type State struct {
	Registers map[int]int
	Lists     map[string][]any
	Latest    map[string]Response // by client
}

type KeyValue struct {
	*Node
	State
}

func (kv *KeyValue) start() {
	kv.State = State{map[int]int{}, map[string][]any{}, map[string]Response{}}
	kv.Load("state", &kv.State)
}

func (kv *KeyValue) call(m Message, operation Operation) {
	// The client's msg_id increases, and outlives a crash of the clerk.
	kv.RPC(server, "request", Request{m.Src, m.MsgID, operation}, retry, func(reply Message) {
		if reply.Type == "error" {
			kv.call(m, operation)
			return
		}
		var response Response
		reply.Decode(&response)
		kv.Reply(m, response.Result["type"].(string), response.Result)
	})
}

func (kv *KeyValue) onRequest(m Message, request Request) {
	response := kv.Latest[request.Client]
	if request.Seq > response.Seq {
		response = Response{request.Seq, kv.execute(request.Operation)}
		kv.Latest[request.Client] = response
		kv.Save("state", kv.State)
	} else if request.Seq < response.Seq {
		response = Response{request.Seq, failure(Timeout, "the client has moved on")}
	}
	kv.Reply(m, "response", response)
}

func (kv *KeyValue) execute(operation Operation) Body {
	value, exists := kv.Registers[operation.Key]
	switch {
	case operation.Type == "txn":
		return Body{"type": "txn_ok", "txn": kv.executeSteps(operation.Txn)}
	case operation.Type == "write":
		kv.Registers[operation.Key] = operation.Value
		return Body{"type": "write_ok"}
	case !exists:
		return failure(NoSuchKey, "no such key")
	case operation.Type == "read":
		return Body{"type": "read_ok", "value": value}
	case value != operation.From:
		return failure(PreconditionFailed, "another value")
	}
	kv.Registers[operation.Key] = operation.To
	return Body{"type": "cas_ok"}
}

func (kv *KeyValue) executeSteps(steps [][3]any) [][3]any {
	for i, step := range steps {
		key := fmt.Sprint(step[1])
		if step[0] == "r" {
			steps[i][2] = kv.Lists[key]
		} else {
			kv.Lists[key] = append(kv.Lists[key], step[2])
		}
	}
	return steps
}

func failure(code int, text string) Body {
	return Body{"type": "error", "code": code, "text": text}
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
