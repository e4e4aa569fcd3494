// Does what a breakpoint could disturb, and prints "ok". Usage: breakpoints LIBRARY
// With -DLIBRARY, it is that library.
#define _GNU_SOURCE
#include <assert.h>
#include <dlfcn.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#ifdef LIBRARY
void in_library(_Atomic int* count) { ++*count; }
#else

// These bytes look like a call and a locked increment.
extern const char table[];
__asm__(".text\ntable: .byte 0xE8, 0, 0, 0, 0, 0xF0, 0xFF, 0");

static _Atomic int count, traps;

static void work(void) {
  for (int i = 0; i < 3; ++i) ++count, ++count, ++count;
  usleep(20000);
}

static void expect(sighandler_t handler, int is_blocked) {
  struct sigaction action;
  sigset_t mask;
  work();
  sigaction(SIGTRAP, NULL, &action);
  sigprocmask(SIG_BLOCK, NULL, &mask);
  assert(action.sa_handler == handler && sigismember(&mask, SIGTRAP) == is_blocked);
}

static void on_trap(int signal) { traps += signal == SIGTRAP, expect(on_trap, 1); }
static void on_other(int signal) { count += signal, expect(on_trap, 1); }

static void use_signals(void) {
  sigset_t all, mask;
  sigfillset(&all);
  traps = 0;
  signal(SIGTRAP, SIG_IGN), expect(SIG_IGN, 0);
  signal(SIGTRAP, on_trap), expect(on_trap, 0);
  sigaction(SIGUSR1, &(struct sigaction){.sa_handler = on_other, .sa_mask = all}, NULL);
  raise(SIGUSR1), expect(on_trap, 0);
  sigprocmask(SIG_BLOCK, &all, NULL), raise(SIGTRAP), expect(on_trap, 1);
  signal(SIGUSR2, on_other), raise(SIGUSR2);
  mask = all, sigdelset(&mask, SIGUSR2), sigsuspend(&mask), expect(on_trap, 1);
  assert(traps == 0);
  sigprocmask(SIG_UNBLOCK, &all, NULL);
  assert(traps == 1);
#ifdef __x86_64__
  __asm__ volatile("int3");
  assert(traps == 2);
#endif
}

static void in_child(void) { ++count, expect(on_trap, 0), _exit(0); }
static void after_exec(void) { ++count, expect(SIG_DFL, 0), _exit(0); }

static void await_child(void) {
  int status = 1;
  wait(&status);
  assert(status == 0);
}

int main(int argc, char** argv) {
  if (argc == 1) after_exec();
  for (int round = 0; round < 6; ++round) {
    use_signals();
    if (fork() == 0) in_child();
    await_child();
    if (vfork() == 0) execl(argv[0], argv[0], NULL);
    await_child();
    void* library = dlopen(argv[1], RTLD_NOW);
    const int before = count;
    ((void (*)(_Atomic int*))dlsym(library, "in_library"))(&count);
    assert(count == before + 1 && lseek(0, 0, SEEK_CUR) < 0);
    dlclose(library);
    assert(memcmp(table, "\xE8\0\0\0\0\xF0\xFF", 8) == 0);
  }
  puts("ok");
}
#endif
