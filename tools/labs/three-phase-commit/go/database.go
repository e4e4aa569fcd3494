// Given code: Decide, and the hooks through which the driver watches a site.
package main

// Database is a node that can decide.
type Database struct {
	*Node
}

// Decide applies the outcome, "commit" or "abort", at this site. It saves nothing.
func (d Database) Decide(txn int, outcome string) {
	d.Report("decided", Body{"txn": txn, "outcome": outcome})
	d.Send("driver", "decided", Body{"txn": txn, "outcome": outcome})
}

// Run adds the driver's hooks to the handlers, and calls Node.Run.
func (d Database) Run(start func()) {
	d.beforeHandler("begin", func(_ Message, body Body) {
		d.Report("began", Body{"txn": body["txn"], "vote": body["vote"]})
	})
	notify := func(m Message, body Body) {
		d.Send("driver", "got_"+m.Type,
			Body{"sender": m.Src, "txn": body["txn"], "outcome": body["outcome"]})
	}
	d.beforeHandler("precommit", notify)
	d.beforeHandler("decision", notify)
	d.Node.Run(func() {
		d.Send("driver", "started", nil)
		start()
	})
}

func (d Database) beforeHandler(kind string, hook func(Message, Body)) {
	if handler := d.handlers[kind]; handler != nil {
		On(d.Node, kind, func(m Message, body Body) {
			hook(m, body)
			handler(m)
		})
	}
}
