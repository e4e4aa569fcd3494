// Two goroutines deposit into one account, and unlock it between their read and their write. With
// an argument, the program is correct.
package main

import (
	"os"
	"sync"
)

func main() {
	var mutex sync.Mutex
	var group sync.WaitGroup
	balance := 0
	for i := 0; i < 2; i++ {
		group.Add(1)
		go func() {
			defer group.Done()
			mutex.Lock()
			seen := balance
			if len(os.Args) == 1 {
				mutex.Unlock()
				mutex.Lock()
			}
			balance = seen + 1
			mutex.Unlock()
		}()
	}
	group.Wait()
	os.Exit(2 - balance)
}
