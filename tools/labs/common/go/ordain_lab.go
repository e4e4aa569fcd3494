// The helper library of Ordain's labs: a Maelstrom node with a single-threaded event loop.
//
// Call NewNode, register a handler for each message type with On, and call Run. Handlers and
// timers run one at a time, so you need no locks and no goroutines. They must not sleep or wait.
// Standard output carries the messages, so use Log instead of fmt.Println.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"hash/maphash"
	"io"
	"math/rand"
	"os"
	"reflect"
	"sort"
	"time"
)

// Error codes. After Timeout the request may or may not take effect; after the others it does not.
const (
	Timeout            = 0
	NotSupported       = 10
	Unavailable        = 11
	Aborted            = 14
	NoSuchKey          = 20
	PreconditionFailed = 22
	Conflict           = 30
)

// Body holds the fields of a message or fact. A struct with exported fields, or nil, works too.
type Body map[string]any

// Message is a received message.
type Message struct {
	Src       string          `json:"-"`
	Body      json.RawMessage `json:"-"`
	Type      string          `json:"type"`
	MsgID     int             `json:"msg_id"`      // 0 if it has none
	InReplyTo int             `json:"in_reply_to"` // 0 if it has none
	Code      int             `json:"code"`        // if Type is "error"
}

// Decode copies the fields of the message's body into the struct that target points to.
func (m Message) Decode(target any) { must(json.Unmarshal(m.Body, target)) }

// Node is one server. A crash loses all of its state except what it has passed to Save.
type Node struct {
	ID      string   // such as "n0"; these three are set before Run calls start
	NodeIDs []string // all servers, in the same order on each
	Peers   []string // the other servers

	handlers  map[string]func(Message)
	callbacks map[int]func(Message)
	timers    []namedTimer
	lastMsgID int
	folder    *os.File
	shown     []any
}

type namedTimer struct {
	name     string
	deadline time.Time
	callback func()
	delay    time.Duration
}

// NewNode returns a node without handlers. It seeds math/rand from the run, so a seed gives the
// same numbers at home and in the grader. Do not seed it yourself.
func NewNode() *Node {
	var seed int64
	if _, err := fmt.Sscan(os.Getenv("ORDAIN_RANDOM_SEED"), &seed); err != nil {
		seed = int64(new(maphash.Hash).Sum64())
	}
	rand.Seed(seed)
	return &Node{
		handlers:  map[string]func(Message){},
		callbacks: map[int]func(Message){},
		// A random first id keeps a reply to a request from before a crash from matching a new one.
		lastMsgID: rand.Intn(1 << 30),
	}
}

// On sets the handler for messages of type kind. It also gets the body, decoded as a T.
func On[T any](n *Node, kind string, handler func(m Message, body T)) {
	n.handlers[kind] = func(m Message) {
		var body T
		m.Decode(&body)
		handler(m, body)
	}
}

// Send sends a message of type kind. The network may lose, delay or duplicate it.
func (n *Node) Send(dest, kind string, body any) {
	envelope := Body{"src": n.ID, "dest": dest, "body": withField(body, "type", kind)}
	must(json.NewEncoder(os.Stdout).Encode(envelope))
}

// Reply answers a request, now or later. The answer to an RPC goes to its callback, and the answer
// to a Send goes to the handler for kind.
func (n *Node) Reply(request Message, kind string, body any) {
	if request.MsgID != 0 {
		body = withField(body, "in_reply_to", request.MsgID)
	}
	n.Send(request.Src, kind, body)
}

// ReplyError answers a request with one of the error codes.
func (n *Node) ReplyError(request Message, code int, text string) {
	n.Reply(request, "error", Body{"code": code, "text": text})
}

// RPC sends a request once, and calls callback once: with the first reply, or after the timeout
// with a message whose Type is "error" and whose Code is Timeout.
func (n *Node) RPC(dest, kind string, body any, timeout time.Duration, callback func(Message)) {
	n.lastMsgID++
	msgID := n.lastMsgID
	n.callbacks[msgID] = callback
	n.SetTimer(fmt.Sprint("rpc ", msgID), timeout, func() {
		expired := toJSON(Body{"type": "error", "code": Timeout, "text": "no reply"})
		n.finishRPC(msgID, Message{Src: dest, Body: expired, Type: "error", Code: Timeout})
	})
	n.Send(dest, kind, withField(body, "msg_id", msgID))
}

// SetTimer calls callback once, after the delay. It replaces the timer of the same name.
func (n *Node) SetTimer(name string, delay time.Duration, callback func()) {
	n.CancelTimer(name)
	n.timers = append(n.timers, namedTimer{name, time.Now().Add(delay), callback, delay})
}

// CancelTimer removes the timer of this name, if there is one.
func (n *Node) CancelTimer(name string) {
	for i, timer := range n.timers {
		if timer.name == name {
			n.timers = append(n.timers[:i], n.timers[i+1:]...)
			return
		}
	}
}

// Save replaces the file name with value as JSON, atomically, and returns when it is durable.
// JSON has only the exported fields of a struct.
func (n *Node) Save(name string, value any) {
	file, err := os.OpenFile(name+".new", os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o644)
	must(err)
	_, err = file.Write(toJSON(value))
	must(err)
	must(file.Sync())
	must(file.Close())
	must(os.Rename(name+".new", name))
	if n.folder == nil {
		n.folder, err = os.Open(".")
		must(err)
	}
	must(n.folder.Sync())
}

// Load copies the value that was last saved as name into target, and reports whether there is one.
func (n *Node) Load(name string, target any) bool {
	data, err := os.ReadFile(name)
	if errors.Is(err, os.ErrNotExist) {
		return false
	}
	must(err)
	must(json.Unmarshal(data, target))
	return true
}

// Log writes a line that Ordain shows in traces. Its arguments are those of fmt.Printf.
func (n *Node) Log(format string, args ...any) {
	fmt.Fprintln(os.Stderr, fmt.Sprintf(format, args...))
}

// Report tells Ordain's checkers a fact, as in Report("elected", Body{"term": 3}).
func (n *Node) Report(fact string, fields any) {
	n.Log("ordain-fact %s", toJSON(withField(fields, "fact", fact)))
}

// Show makes Ordain's pages show the current fields of these structs, including unexported ones.
// Call it once, with pointers.
func (n *Node) Show(structs ...any) { n.shown = append(n.shown, structs...) }

// Run handles messages and timers until standard input ends. At every start and restart, it calls
// start before any handler.
func (n *Node) Run(start func()) {
	On(n, "init", func(m Message, body struct {
		NodeID  string   `json:"node_id"`
		NodeIDs []string `json:"node_ids"`
	}) {
		n.ID, n.NodeIDs = body.NodeID, body.NodeIDs
		for _, id := range n.NodeIDs {
			if id != n.ID {
				n.Peers = append(n.Peers, id)
			}
		}
		start()
		n.Reply(m, "init_ok", nil)
	})
	inbox := make(chan Message, 64)
	go readMessages(n, inbox)
	for {
		next := n.nextTimer()
		alarm := time.NewTimer(time.Until(next.deadline))
		select {
		case m, open := <-inbox:
			alarm.Stop()
			if !open {
				return
			}
			n.dispatch(m)
		case <-alarm.C:
			n.CancelTimer(next.name)
			next.callback()
		}
	}
}

func (n *Node) nextTimer() namedTimer {
	next := namedTimer{"no timer", time.Now().Add(time.Hour), func() {}, time.Hour}
	for _, timer := range n.timers {
		if timer.deadline.Before(next.deadline) {
			next = timer
		}
	}
	return next
}

func (n *Node) dispatch(m Message) {
	switch handler := n.handlers[m.Type]; {
	case m.InReplyTo != 0:
		n.finishRPC(m.InReplyTo, m)
	case m.Src == "c0" && m.Type == "ordain_fire":
		n.fireForOrdain(m)
	case handler != nil:
		handler(m)
	case m.MsgID != 0:
		n.ReplyError(m, NotSupported, "no handler for "+m.Type)
	default:
		must(fmt.Errorf("%s sent %s, but no handler is set for it", m.Src, m.Type))
	}
}

func (n *Node) finishRPC(msgID int, reply Message) {
	if callback := n.callbacks[msgID]; callback != nil {
		delete(n.callbacks, msgID)
		n.CancelTimer(fmt.Sprint("rpc ", msgID))
		callback(reply)
	}
}

func readMessages(n *Node, inbox chan<- Message) {
	for input := json.NewDecoder(os.Stdin); ; {
		var envelope struct {
			Src  string
			Body json.RawMessage
		}
		err := input.Decode(&envelope)
		if err == io.EOF {
			close(inbox)
			return
		}
		must(err)
		m := Message{Src: envelope.Src, Body: envelope.Body}
		m.Decode(&m)
		if m.Src == "c0" && m.Type == "ordain_inspect" {
			n.answerOrdain(m) // here, since a handler may be waiting for the disk
			continue
		}
		inbox <- m
	}
}

// withField returns the fields of body and one more, and leaves body unchanged.
func withField(body any, name string, value any) map[string]json.RawMessage {
	var fields map[string]json.RawMessage
	must(json.Unmarshal(toJSON(body), &fields))
	if fields == nil {
		fields = map[string]json.RawMessage{}
	}
	fields[name] = toJSON(value)
	return fields
}

func toJSON(value any) json.RawMessage {
	data, err := json.Marshal(value)
	must(err)
	return data
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func (n *Node) fireForOrdain(m Message) {
	var request struct{ Name string }
	m.Decode(&request)
	for _, timer := range n.timers {
		if timer.name == request.Name {
			n.CancelTimer(timer.name)
			timer.callback()
			return
		}
	}
}

// Ordain asks only a copy of the process, which it then discards.
func (n *Node) answerOrdain(m Message) {
	var request struct{ Variables bool }
	m.Decode(&request)
	now, timers := time.Now(), []Body{}
	for _, timer := range n.timers {
		left := timer.deadline.Sub(now)
		timers = append(timers, Body{"name": timer.name, "left_ns": left, "length_ns": timer.delay})
	}
	state := Body{"timers": timers}
	if request.Variables && len(n.shown) > 0 {
		outline := labOutline{roots: append([]any{n}, n.shown...)}
		state["variables"] = outline.variables()
	}
	n.Log("ordain-state %s", toJSON(state))
}

const labMostItems, labMostLevels, labLongestText, labRoom = 100, 8, 200, 10000

// labOutline turns variables into short JSON. It calls none of your methods, not even String.
type labOutline struct {
	roots []any           // the node, and the structs that are shown
	path  []reflect.Value // the pointers that lead to the current value
	room  int             // the characters that the current variable may still take
}

func (o *labOutline) variables() Body {
	out := Body{}
	for _, root := range o.roots[1:] {
		if value := reflect.Indirect(reflect.ValueOf(root)); value.Kind() == reflect.Struct {
			o.addFields(out, value, 0)
		}
	}
	return out
}

func (o *labOutline) addFields(out Body, value reflect.Value, level int) Body {
	for i := 0; i < value.NumField(); i++ {
		if level == 0 {
			o.room = labRoom
		}
		if field := value.Type().Field(i); level == 0 && field.Anonymous && labIsOwnStruct(field.Type) {
			o.addFields(out, value.Field(i), level) // the code also uses them without the struct's name
		} else if !o.hides(value.Field(i)) {
			o.add(out, field.Name, o.of(value.Field(i), level+1))
		}
	}
	return out
}

func labIsOwnStruct(kind reflect.Type) bool {
	return kind.Kind() == reflect.Struct && kind.PkgPath() == "main"
}

func (o *labOutline) hides(field reflect.Value) bool {
	if field.Kind() == reflect.Interface {
		field = field.Elem()
	}
	for _, root := range o.roots {
		if field.Kind() == reflect.Pointer && o.isSame(field, reflect.ValueOf(root)) {
			return true
		}
	}
	return field.Kind() == reflect.Func
}

func (o *labOutline) isSame(pointer, other reflect.Value) bool {
	return other.IsValid() && pointer.Type() == other.Type() && pointer.Pointer() == other.Pointer()
}

func (o *labOutline) add(out Body, label string, value any) {
	for _, taken := out[label]; taken; _, taken = out[label] {
		label += "'"
	}
	o.room -= len(label)
	out[label] = value
}

func (o *labOutline) of(value reflect.Value, level int) any {
	o.room -= 4
	switch kind := value.Kind(); {
	case kind == reflect.Invalid:
		return nil
	case kind == reflect.Bool:
		return value.Bool()
	case value.Type() == reflect.TypeOf(time.Second):
		return time.Duration(value.Int()).String()
	case value.CanInt():
		return value.Int()
	case value.CanUint():
		return value.Uint()
	case value.CanFloat() && -1e308 < value.Float() && value.Float() < 1e308:
		return value.Float()
	case value.CanFloat():
		return fmt.Sprint(value.Float())
	case kind == reflect.String:
		return o.text(value.String())
	case kind == reflect.Slice && value.Type().Elem().Kind() == reflect.Uint8:
		return o.text(string(value.Bytes()))
	case kind == reflect.Interface:
		return o.of(value.Elem(), level)
	case level > labMostLevels || o.room < -labRoom:
		return "..."
	case kind == reflect.Pointer:
		return o.target(value, level)
	case kind == reflect.Struct && value.Type() != reflect.TypeOf(time.Time{}):
		return o.addFields(Body{}, value, level)
	case kind == reflect.Slice || kind == reflect.Array:
		return o.list(value, level)
	case kind == reflect.Map:
		return o.table(value, level)
	}
	return "<" + value.Type().String() + ">"
}

func (o *labOutline) text(text string) string {
	if len(text) > labLongestText {
		text = text[:labLongestText] + "..."
	}
	o.room -= len(text)
	return text
}

func (o *labOutline) target(pointer reflect.Value, level int) any {
	for _, earlier := range o.path {
		if o.isSame(pointer, earlier) {
			return "<cycle>"
		}
	}
	o.path = append(o.path, pointer)
	defer func() { o.path = o.path[:len(o.path)-1] }()
	return o.of(pointer.Elem(), level)
}

func (o *labOutline) list(value reflect.Value, level int) any {
	items := o.lastItems(value.Len(), level, func(i int) (string, reflect.Value) {
		return fmt.Sprint(i), value.Index(i)
	})
	if items["..."] != nil {
		return items
	}
	whole := make([]any, len(items))
	for i := range whole {
		whole[i] = items[fmt.Sprint(i)]
	}
	return whole
}

func (o *labOutline) table(value reflect.Value, level int) Body {
	type row struct {
		label string
		value reflect.Value
	}
	var rows []row
	for each, room := value.MapRange(), o.room; len(rows) < labRoom && each.Next(); o.room = room {
		key := o.of(each.Key(), level+1)
		label, isText := key.(string)
		if !isText {
			label = o.text(string(toJSON(key)))
		}
		rows = append(rows, row{label, each.Value()})
	}
	sort.Slice(rows, func(i, j int) bool { // shorter labels first, which orders numbers
		a, b := rows[i].label, rows[j].label
		return len(a) < len(b) || len(a) == len(b) && a < b
	})
	unread := value.Len() - len(rows)
	return o.lastItems(value.Len(), level, func(i int) (string, reflect.Value) {
		return rows[i-unread].label, rows[i-unread].value
	})
}

func (o *labOutline) lastItems(size, level int, item func(int) (string, reflect.Value)) Body {
	out := Body{}
	for left := size; left > 0; left-- {
		if len(out) == labMostItems || o.room <= 0 {
			out["..."] = fmt.Sprint(left, " more")
			break
		}
		label, value := item(left - 1)
		o.add(out, label, o.of(value, level+1))
	}
	return out
}
