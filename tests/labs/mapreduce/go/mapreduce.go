// A solution that is as slow as the handout allows. The coordinator acts only every 200 ms, runs
// one dataset at a time and renames the files. Workers only answer it, and nothing detects a crash:
// backups and missing inputs repair the damage.
package main

import (
	"fmt"
	"time"
)

const (
	interval     = 200 * time.Millisecond
	overdueTicks = 10
)

type order struct {
	ID, Incarnation int
	Task, File      string
	Sources         map[string]string

	worker string
	tick   int
	copies map[string]*order // the orders that computed the inputs
}

type status struct {
	ID, Incarnation int
	Ended           bool
	Missing         []string
}

// Coordinator schedules the tasks.
type Coordinator struct {
	*Machine
	job                      Job
	ticks, lastID, published int
	tasks                    map[string][]string // by dataset
	inputs                   map[string][]string // by task
	results, latest          map[string]*order   // by task
	open                     map[string]*order   // by worker
	restarts                 map[string]int      // by worker
}

// NewCoordinator runs once, on n0.
func NewCoordinator(node *Machine) *Coordinator {
	c := &Coordinator{Machine: node, tasks: map[string][]string{}, inputs: map[string][]string{},
		results: map[string]*order{}, latest: map[string]*order{}, open: map[string]*order{},
		restarts: map[string]int{}}
	On(node.Node, "status", c.onStatus)
	c.tick()
	return c
}

// Submit takes the next job.
func (c *Coordinator) Submit(job Job) {
	c.job, c.published = job, 0
	for _, data := range job.Datasets {
		for i := len(c.tasks[data.Name]); i < data.Partitions; i++ {
			task := fmt.Sprint(data.Name, ".", i)
			c.tasks[data.Name] = append(c.tasks[data.Name], task)
			for _, parent := range data.Narrow {
				c.inputs[task] = append(c.inputs[task], c.tasks[parent][i])
			}
			for _, parent := range data.Wide {
				c.inputs[task] = append(c.inputs[task], c.tasks[parent]...)
			}
		}
	}
}

func (c *Coordinator) onStatus(m Message, s status) {
	o := c.open[m.Src]
	if o == nil {
		return
	}
	restarted := s.Incarnation > o.Incarnation
	if !restarted && !(s.ID == o.ID && s.Ended) {
		return
	}
	delete(c.open, m.Src)
	if c.latest[o.Task] == o {
		delete(c.latest, o.Task)
	}
	if restarted {
		c.restarts[m.Src] = s.Incarnation - 1
		return
	}
	for _, name := range s.Missing {
		if c.results[name] == o.copies[name] {
			delete(c.results, name)
		}
	}
	if len(s.Missing) == 0 && c.results[o.Task] == nil {
		c.results[o.Task] = o
		if o.File != "" {
			c.Rename(o.File, "out/"+o.Task, c.renamed)
		}
	}
}

func (c *Coordinator) renamed() {
	if c.published++; c.published == len(c.tasks[c.job.Output]) {
		c.Finish(c.job.ID)
	}
}

func (c *Coordinator) markNeeded(tasks []string, needed map[string]bool) {
	for _, task := range tasks {
		if c.results[task] == nil && !needed[task] {
			needed[task] = true
			c.markNeeded(c.inputs[task], needed)
		}
	}
}

// stage returns the first dataset with needed tasks, and those tasks.
func (c *Coordinator) stage() (dataset string, tasks []string) {
	needed := map[string]bool{}
	c.markNeeded(c.tasks[c.job.Output], needed)
	for _, data := range c.job.Datasets {
		for _, task := range c.tasks[data.Name] {
			if needed[task] {
				tasks = append(tasks, task)
			}
		}
		if tasks != nil {
			return data.Name, tasks
		}
	}
	return "", nil
}

func (c *Coordinator) tick() {
	c.ticks++
	dataset, tasks := c.stage()
	for _, worker := range c.Workers {
		for _, task := range tasks {
			last := c.latest[task]
			if c.open[worker] == nil && (last == nil || c.ticks-last.tick >= overdueTicks) {
				c.assign(worker, task, dataset == c.job.Output)
			}
		}
		if o := c.open[worker]; o != nil {
			c.Send(worker, "order", o)
		}
	}
	c.SetTimer("tick", interval, c.tick)
}

func (c *Coordinator) assign(worker, task string, isOutput bool) {
	c.lastID++
	o := &order{ID: c.lastID, Incarnation: c.restarts[worker] + 1, Task: task, worker: worker,
		tick: c.ticks, Sources: map[string]string{}, copies: map[string]*order{}}
	if isOutput {
		o.File = fmt.Sprint("attempt-", o.ID)
	}
	for _, name := range c.inputs[task] {
		o.copies[name], o.Sources[name] = c.results[name], c.results[name].worker
	}
	c.open[worker], c.latest[task] = o, o
}

// Worker runs attempts.
type Worker struct {
	*Machine
	status status
}

// NewWorker runs at every start and restart.
func NewWorker(node *Machine) *Worker {
	w := &Worker{node, status{Incarnation: node.Incarnation}}
	On(node.Node, "order", w.onOrder)
	return w
}

func (w *Worker) onOrder(m Message, o order) {
	if o.Incarnation == w.Incarnation && o.ID > w.status.ID {
		w.status = status{ID: o.ID, Incarnation: w.Incarnation}
		w.Execute(o.Task, o.Sources, o.File, func(missing []string) {
			w.status.Ended, w.status.Missing = true, missing
		})
	}
	w.Reply(m, "status", w.status)
}
