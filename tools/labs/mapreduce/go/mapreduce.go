// The coordinator and a worker. README.md describes the parts, and machine.go the calls.
//
// In each constructor, call On(node.Node, kind, handler) for each message type that it receives.
package main

// Coordinator schedules the tasks.
type Coordinator struct {
	*Machine
	// Keep track of the workers, attempts and computed partitions.
}

// NewCoordinator runs once, on n0.
func NewCoordinator(node *Machine) *Coordinator {
	return &Coordinator{Machine: node}
}

// Submit takes the next job.
func (c *Coordinator) Submit(job Job) {
	// Have the workers run its tasks, and then call Finish.
}

// Worker runs attempts.
type Worker struct {
	*Machine
}

// NewWorker runs at every start and restart.
func NewWorker(node *Machine) *Worker {
	// Get orders from the coordinator, and pass them to Execute.
	return &Worker{Machine: node}
}
