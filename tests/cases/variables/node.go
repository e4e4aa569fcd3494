// Like node.py, with some values that must be cut short.
package main

import (
	"math"
	"math/rand"
	"time"
)

type chain struct{ next *chain }

func (c *chain) String() string { select {} }

type subject struct {
	*Node
	count int
	items []int
	armed map[string]int
	huge  []int
	odd   []any
}

func (s *subject) change() {
	s.count++
	s.items = append(s.items[len(s.items)/4:], rand.Intn(100))
	name := []string{"a", "b", "c"}[rand.Intn(3)]
	s.armed[name] = 20 + rand.Intn(180)
	s.SetTimer(name, time.Duration(s.armed[name])*time.Millisecond, func() { s.work(name) })
	s.Log("%s", toJSON(Body{"count": s.count, "items": s.items, "armed": s.armed}))
}

func (s *subject) work(timer string) {
	s.Log("timer %s", timer)
	delete(s.armed, timer)
	s.change()
	s.Save("count", s.count)
	s.change()
	s.Send(s.Peers[0], "poke", nil)
}

func main() {
	loop, table := &chain{}, map[int]any{}
	loop.next, table[0], table[1] = loop, table, table
	s := &subject{Node: NewNode(), armed: map[string]int{}, huge: make([]int, 1000)}
	s.odd = []any{table, loop, math.NaN(), "\xff", make(chan int), (*chain)(nil)}
	On(s.Node, "poke", func(Message, Body) { s.change() })
	s.Show(s)
	s.Run(func() { s.work("") })
}
