// Echo returns what it receives.
package main

import "examples/node"

func main() {
	n := node.New()
	node.On(n, "echo", func(_ string, r struct{ Echo any }) (node.Body, error) {
		return node.Body{"echo": r.Echo}, nil
	})
	n.Run()
}
