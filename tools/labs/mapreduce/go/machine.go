// A node's processor and file system, which driver.py simulates. README.md describes the calls.
//
// This file is complete. Your work goes into mapreduce.go.
package main

import "time"

// CoordinatorID is the name of the coordinator's node.
const CoordinatorID = "n0"

const (
	driverID  = "driver"
	noTimeout = time.Hour // the link to the driver loses nothing
)

// Dataset describes the partitions Name.0, Name.1, ... and names their parent datasets.
type Dataset struct {
	Name         string
	Partitions   int
	Narrow, Wide []string
}

// Job asks for a file for each partition of the dataset Output.
type Job struct {
	ID       int
	Output   string
	Datasets []Dataset
}

// Machine is a node with the calls of this lab.
type Machine struct {
	*Node
	Workers     []string
	Incarnation int
}

func newMachine(node *Node) *Machine {
	m := &Machine{Node: node}
	for _, id := range node.NodeIDs {
		if id != CoordinatorID {
			m.Workers = append(m.Workers, id)
		}
	}
	m.Load("lab_incarnation", &m.Incarnation)
	m.Incarnation++
	m.Save("lab_incarnation", m.Incarnation)
	m.Send(driverID, "lab_boot", nil)
	return m
}

// Execute starts an attempt. At its end, done gets the missing inputs: none after a success.
func (m *Machine) Execute(task string, sources map[string]string, file string,
	done func(missing []string)) {
	if sources == nil {
		sources = map[string]string{}
	}
	request := Body{"task": task, "sources": sources, "file": file}
	m.RPC(driverID, "lab_execute", request, noTimeout, func(reply Message) {
		var body struct{ Missing []string }
		reply.Decode(&body)
		done(body.Missing)
	})
}

// Rename renames a file of the shared file system, and then calls done.
func (m *Machine) Rename(oldName, newName string, done func()) {
	request := Body{"old": oldName, "new": newName}
	m.RPC(driverID, "lab_rename", request, noTimeout, func(Message) { done() })
}

// Finish declares that the job's output is complete.
func (m *Machine) Finish(jobID int) {
	m.Send(driverID, "lab_finish", Body{"job": jobID})
}
