package a

import "testing"

func TestA(t *testing.T) { t.Fatal("always") }
