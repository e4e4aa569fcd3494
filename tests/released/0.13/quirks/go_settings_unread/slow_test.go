package raft

import (
	"testing"
	"time"
)

func TestSlow(t *testing.T) {
	if !testing.Short() {
		time.Sleep(time.Hour)
	}
}
