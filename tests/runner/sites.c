// Code for code_test.cc. A function's name says how many of its sites synchronise, and of how many.
#include <pthread.h>

#define KEEP __attribute__((noinline))

pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
volatile int count;

KEEP int work(int amount) { return count += amount; }
KEEP void wrapper_0_1(void) { pthread_mutex_lock(&mutex); }

KEEP void locks_3_4(void) {
  wrapper_0_1();
  work(1);
  pthread_mutex_unlock(&mutex);
  __atomic_fetch_add(&count, 1, __ATOMIC_SEQ_CST);
}

KEEP int cases_0_5(int which) {
  switch (which) {
    case 0:
      return work(3) + 1;
    case 1:
      return work(5) * 3;
    case 2:
      return work(7) ^ 5;
    case 3:
      return work(9) / 7;
    case 4:
      return work(2) | 9;
  }
  return 0;
}

// DATA looks like a call.
#define DATA ".byte 0xFF, 0xD0;"
#define FUNCTION(name, code)                                                            \
  asm(".pushsection .text;" #name ":" code "; .type " #name ", @function; .size " #name \
      ", .-" #name "; .popsection");
#define UNWOUND(name, code) FUNCTION(name, ".cfi_startproc;" code "; .cfi_endproc")

FUNCTION(no_bounds_0_0, "call *%rax; ret")
UNWOUND(skipped_0_1, "jmp 1f;" DATA "1: call *%rax; ret")
UNWOUND(after_return_0_1, "call *%rax; ret;" DATA)
UNWOUND(after_indirect_jump_0_0, "jmp *%rax;" DATA "ret")
UNWOUND(after_abort_0_0, "lea 1f(%rip), %rdi; call abort@PLT; 1:" DATA "ret")
UNWOUND(popped_0_0, "call 1f;" DATA "1: pop %rax; ret")
UNWOUND(overlapping_0_0, "jz 1f; lock; 1: incl (%rdi); ret")
UNWOUND(invalid_0_0, DATA ".byte 0x06; ret")
UNWOUND(constant_0_0, DATA "ret")
UNWOUND(reader_0_0, "mov constant_0_0(%rip), %ax; ret")

int main(void) { return 0; }
