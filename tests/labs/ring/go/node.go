// The reference solution: rendezvous hashing, one RPC for each copy, and the longest timeout.
package main

import (
	"crypto/sha1"
	"reflect"
	"sort"
	"time"
)

const retransmit = 500 * time.Millisecond

// Ring ranks the members by a hash of member and key, and so needs no points.
type Ring struct{ members []string }

func NewRing(members []string) *Ring { return &Ring{members} }

func (r *Ring) Replicas(key string, count int) []string {
	byScore := map[string]string{}
	for _, member := range r.members {
		score := sha1.Sum([]byte(member + "#" + key))
		byScore[string(score[:])] = member
	}
	var found []string
	for _, score := range SortedKeys(byScore) {
		if len(found) < count {
			found = append(found, byScore[score])
		}
	}
	return found
}

type View struct {
	Epoch   int
	Members []string
	Copies  int
}

func (v View) replicaSet(key string) []string {
	replicas := NewRing(v.Members).Replicas(key, v.Copies)
	sort.Strings(replicas)
	return replicas
}

type Copy struct {
	Entry
	Epoch int `json:"epoch"`
}

type Server struct {
	*Host
	view   View
	puts   map[int]func() // starts an unanswered put again
	moving map[string]bool
}

func (s *Server) onView(m Message, view View) {
	before := s.view
	s.view = view
	for _, restart := range s.puts {
		restart()
	}
	for _, key := range s.Store.Keys() {
		if s.moving[key] || !reflect.DeepEqual(before.replicaSet(key), view.replicaSet(key)) {
			s.handOff(key)
		}
	}
}

func (s *Server) handOff(key string) {
	entry, _ := s.Store.Get(key)
	s.moving[key] = true
	s.replicate(entry, func() {
		delete(s.moving, key)
		for _, replica := range s.view.replicaSet(key) {
			if replica == s.ID {
				return
			}
		}
		s.Store.Delete(key)
	})
}

func (s *Server) onPut(m Message, entry Entry) {
	s.puts[m.MsgID] = func() {
		s.replicate(entry, func() {
			delete(s.puts, m.MsgID)
			s.Reply(m, "put_ok", nil)
		})
	}
	s.puts[m.MsgID]()
}

// replicate calls done once all replicas have the entry, unless the view changes first.
func (s *Server) replicate(entry Entry, done func()) {
	epoch, missing := s.view.Epoch, s.view.Copies
	var send func(replica string)
	send = func(replica string) {
		s.RPC(replica, "copy", Copy{entry, epoch}, retransmit, func(reply Message) {
			if epoch != s.view.Epoch {
				return
			}
			if reply.Type == "error" {
				send(replica)
			} else if missing--; missing == 0 {
				done()
			}
		})
	}
	for _, replica := range s.view.replicaSet(entry.Key) {
		send(replica)
	}
}

func (s *Server) onCopy(m Message, body Copy) {
	if body.Epoch != s.view.Epoch {
		return
	}
	if stored, _ := s.Store.Get(body.Key); stored.Version < body.Version {
		s.Store.Put(body.Entry)
	}
	s.Reply(m, "copy_ok", nil)
}

func (s *Server) read(m Message, key string, attempt int) {
	replica := s.view.replicaSet(key)[attempt%s.view.Copies]
	s.RPC(replica, "read", Body{"key": key}, retransmit, func(reply Message) {
		if reply.Type == "error" {
			s.read(m, key, attempt+1)
			return
		}
		var body Body
		reply.Decode(&body)
		s.Reply(m, "get_ok", Body{"value": body["value"]})
	})
}

func (s *Server) onRead(m Message, body Entry) {
	answer := Body{"value": nil}
	if entry, found := s.Store.Get(body.Key); found {
		answer["value"] = entry.Value
	}
	s.Reply(m, "read_ok", answer)
}

func main() {
	s := &Server{Host: NewHost(), puts: map[int]func(){}, moving: map[string]bool{}}
	On(s.Node, "view", s.onView)
	On(s.Node, "put", s.onPut)
	On(s.Node, "copy", s.onCopy)
	On(s.Node, "get", func(m Message, body Entry) { s.read(m, body.Key, 0) })
	On(s.Node, "read", s.onRead)
	s.Show(s)
	s.Run(func() {})
}
