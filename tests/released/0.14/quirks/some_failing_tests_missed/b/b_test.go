package b

import "testing"

func TestB(t *testing.T) { t.Fatal("always") }
