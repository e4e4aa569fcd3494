// A function returns the bytes of a buffer that it has given back to the pool.
//   cluster: --cluster registers.json --nemesis stall

package main

import (
	"bytes"
	registers "corpus/harness/registers/go"
)

var pool = make(chan *bytes.Buffer, 2)

func render(r registers.Request) []byte {
	buffer := <-pool
	defer func() { pool <- buffer }()
	buffer.Reset()
	buffer.WriteString(registers.Store(r))
	if registers.Fixed {
		return append([]byte(nil), buffer.Bytes()...)
	}
	return buffer.Bytes()
}

func main() {
	for len(pool) < cap(pool) {
		pool <- new(bytes.Buffer)
	}
	registers.Serve(func(r registers.Request) string { return string(bytes.TrimSpace(render(r))) })
}
