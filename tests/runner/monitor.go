// Blocks or spins in each way that needs Go's monitor thread, after an idle time, and prints
// whether a sleeping goroutine still wakes promptly.
package main

import (
	"fmt"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
	"unsafe"
)

type table struct{ sync.Mutex }

//go:noinline
func (t *table) flush() {
	t.Lock()
	t.Unlock()
}

func main() {
	new(table).flush()
	for i := 0; i < 100; i++ {
		time.Sleep(5 * time.Millisecond)
		syscall.Close(-1)
	}
	var done, word int32
	var events [128]syscall.EpollEvent
	poller, _ := syscall.EpollCreate1(0)
	pause := syscall.Timespec{Nsec: 100e6}
	for _, hold := range []func(){
		func() { syscall.Nanosleep(&pause, nil) },
		func() {
			syscall.Syscall6(syscall.SYS_EPOLL_PWAIT, uintptr(poller),
				uintptr(unsafe.Pointer(&events)), 128, 100, 0, 0)
		},
		func() {
			syscall.Syscall6(syscall.SYS_FUTEX, uintptr(unsafe.Pointer(&word)), 128, 0,
				uintptr(unsafe.Pointer(&pause)), 0, 0)
		},
		func() {
			for atomic.LoadInt32(&done) == 0 {
			}
		},
	} {
		time.Sleep(time.Second)
		syscall.Close(-1)
		time.Sleep(5 * time.Millisecond)
		start := time.Now()
		go hold()
		time.Sleep(time.Millisecond)
		fmt.Println(time.Since(start) < 50*time.Millisecond)
	}
}
