// Given code: a server's store, and the hooks through which the driver watches the server.
package main

import (
	"regexp"
	"sort"
	"strings"
	"time"
)

var valuePattern = regexp.MustCompile("val-[0-9a-f]{8}")

// Entry is one version of a key.
type Entry struct {
	Key     string `json:"key"`
	Version int    `json:"version"`
	Value   string `json:"value"`
}

// Store holds an entry for each key, and tells the driver of each change.
type Store struct {
	node    *Node
	entries map[string]Entry
}

// Keys returns the stored keys in order.
func (s *Store) Keys() []string { return SortedKeys(s.entries) }

// Get returns the key's entry, and whether there is one.
func (s *Store) Get(key string) (Entry, bool) {
	entry, found := s.entries[key]
	return entry, found
}

// Put replaces the key's entry, whatever its version.
func (s *Store) Put(entry Entry) {
	if s.entries[entry.Key] != entry {
		s.entries[entry.Key] = entry
		s.node.Send("driver", "store_put", entry)
	}
}

// Delete removes the key's entry, if there is one.
func (s *Store) Delete(key string) {
	if _, found := s.entries[key]; found {
		delete(s.entries, key)
		s.node.Send("driver", "store_delete", Body{"key": key})
	}
}

// Host is a node with a store. The message types "locate" and "inspect" are reserved.
type Host struct {
	*Node
	Store     *Store
	transfers map[string]bool // receiver and value, since "inspect"
}

// NewHost returns a host with an empty store.
func NewHost() *Host {
	node := NewNode()
	h := &Host{node, &Store{node, map[string]Entry{}}, map[string]bool{}}
	On(node, "locate", func(m Message, body struct {
		Members []string
		Keys    string
		Count   int
	}) {
		ring := NewRing(body.Members)
		var lists []string
		for _, key := range strings.Fields(body.Keys) {
			lists = append(lists, strings.Join(ring.Replicas(key, body.Count), " "))
		}
		node.Reply(m, "locate_ok", Body{"lists": strings.Join(lists, ",")})
	})
	On(node, "inspect", func(m Message, _ struct{}) {
		node.Reply(m, "inspect_ok", Body{"transfers": SortedKeys(h.transfers)})
		h.transfers = map[string]bool{}
	})
	return h
}

// Send records the values in body, and calls Node.Send.
func (h *Host) Send(dest, kind string, body any) {
	h.recordTransfers(dest, body)
	h.Node.Send(dest, kind, body)
}

// Reply records the values in body, and calls Node.Reply.
func (h *Host) Reply(request Message, kind string, body any) {
	h.recordTransfers(request.Src, body)
	h.Node.Reply(request, kind, body)
}

// RPC records the values in body, and calls Node.RPC.
func (h *Host) RPC(dest, kind string, body any, timeout time.Duration, callback func(Message)) {
	h.recordTransfers(dest, body)
	h.Node.RPC(dest, kind, body, timeout, callback)
}

func (h *Host) recordTransfers(dest string, body any) {
	if dest == "driver" || dest == h.ID {
		return
	}
	for _, value := range valuePattern.FindAllString(string(toJSON(body)), -1) {
		h.transfers[dest+" "+value] = true
	}
}

// SortedKeys returns the keys of a map in order.
func SortedKeys[T any](items map[string]T) []string {
	keys := make([]string, 0, len(items))
	for key := range items {
		keys = append(keys, key)
	}
	sort.Strings(keys)
	return keys
}
