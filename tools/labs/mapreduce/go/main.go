// Runs the coordinator on n0, and a worker on each other node.
//
// This file is complete. Your work goes into mapreduce.go.
package main

func main() {
	node := NewNode()
	node.Run(func() {
		machine := newMachine(node)
		if node.ID != CoordinatorID {
			node.Show(NewWorker(machine), machine)
			return
		}
		coordinator := NewCoordinator(machine)
		node.Show(coordinator, machine)
		On(node, "lab_submit", func(_ Message, body struct{ Job Job }) {
			coordinator.Submit(body.Job)
		})
	})
}
