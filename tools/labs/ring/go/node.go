// A replicated store on a consistent-hashing ring. See README.md.
package main

// Ring maps keys to members.
type Ring struct{}

// NewRing places the members on the ring.
func NewRing(members []string) *Ring {
	return &Ring{}
}

// Replicas returns the first count different members for key, or all if there are fewer.
func (r *Ring) Replicas(key string, count int) []string {
	return nil
}

// View is the driver's announcement of the members.
type View struct {
	Epoch   int
	Members []string
	Copies  int
}

// Get is a client's read.
type Get struct {
	Key string `json:"key"`
}

// Server keeps its data in s.Store. Add a handler for each message type of your own.
type Server struct {
	*Host
}

// start runs at every start and restart, before the first view.
func (s *Server) start() {
}

// onView adopts a view, and starts to move the keys whose replicas have changed.
func (s *Server) onView(m Message, view View) {
}

// onPut stores a version on the key's replicas, and then replies "put_ok".
func (s *Server) onPut(m Message, entry Entry) {
}

// onGet reads the key from a replica, and replies "get_ok".
func (s *Server) onGet(m Message, body Get) {
}

func main() {
	s := &Server{Host: NewHost()}
	On(s.Node, "view", s.onView)
	On(s.Node, "put", s.onPut)
	On(s.Node, "get", s.onGet)
	s.Show(s)
	s.Run(s.start)
}
