// The stubs and clocks of vdso.h for x86-64.
#include "tools/programs/runner/processor/processor.h"

// The code is only data in this process. Its constants repeat those of vdso.h and definitions.h.
asm(R"(
  .pushsection .rodata
  .set .Lclock, ordain_vdso_begin + 0xC00
  .set .Lmonotonic, .Lclock + 0x00
  .set .Lwall_minus_monotonic, .Lclock + 0x08
  .set .Ljump, .Lclock + 0x10
  .set .Llead, .Lclock + 0x18
  .set .Ltick_length, .Lclock + 0x20
  .set .Llast_reading, .Lclock + 0x28
  .set .Lcountdown, .Lclock + 0x30
  .set .Ldate_spread, .Lclock + 0x40
  .set .Ldate_count, .Lclock + 0x48
  .set .Ldates, 0x70001050
  .balign 16
ordain_vdso_begin:
  syscall                       # the kernel steps back here to restart a call
.Lreport:
  movq %rax, %rdi
  movl $214, %eax
  syscall
  .balign 16, 0x90

.Lbatch:                        # entries of 64 bytes; a negative number or result ends the batch
  movq (%rbx), %rax
  notq %rax
  testq %rax, %rax
  jns .Lreport
  notq %rax
  movq 8(%rbx), %rdi
  movq 16(%rbx), %rsi
  movq 24(%rbx), %rdx
  movq 32(%rbx), %r10
  movq 40(%rbx), %r8
  movq 48(%rbx), %r9
  syscall
  addq $64, %rbx
  testq %rax, %rax
  jns .Lbatch
  jmp .Lreport

ordain_vdso_gettimeofday:
  movl $1000, %r8d              # nanoseconds in a unit of the fraction
  movq %rdi, %rsi
  xorl %edi, %edi
  testq %rsi, %rsi
  jnz .Lread
  xorl %eax, %eax
  ret
ordain_vdso_clock_gettime:
  movl $1, %r8d
.Lread:
  movq .Ljump(%rip), %rcx
  jrcxz .Ltick
  leal -2(%rdi), %eax           # the CPU clocks are 2, 3 and negative
  cmpl $1, %eax
  jbe .Lask_runner
  cmpl $11, %edi
  ja .Lask_runner
  decq .Lcountdown(%rip)
  testb $14, .Lcountdown(%rip)
  jz .Ltick
  xorl %ecx, %ecx
.Ltick:
  movq %rcx, %rax
  addq .Ltick_length(%rip), %rax
  addq .Llast_reading(%rip), %rax
  subq .Lmonotonic(%rip), %rax  # the lead over the simulation
  jns .Lahead
  xorl %eax, %eax
.Lahead:
  cmpq .Llead(%rip), %rax
  jle .Lgranted
  movl $215, %eax
  syscall
  jmp .Lread
.Lgranted:
  addq .Lmonotonic(%rip), %rax
  movq %rax, .Llast_reading(%rip)
  cmpl $11, %edi
  ja .Lsplit
  movl $0x921, %edx             # REALTIME, REALTIME_COARSE, REALTIME_ALARM and TAI
  btl %edi, %edx
  jnc .Lsplit
  addq .Lwall_minus_monotonic(%rip), %rax
  movq .Ldate_count(%rip), %rcx
  cmpq $32, %rcx
  jae .Lsplit
  movq %rax, .Ldates(,%rcx,8)
  incq .Ldate_count(%rip)
  imulq .Ldate_spread(%rip), %rcx
  addq %rcx, %rax
.Lsplit:
  movl $1000000000, %ecx
  cqto
  idivq %rcx
  movq %rax, (%rsi)
  movq %rdx, %rax
  cqto
  idivq %r8
  movq %rax, 8(%rsi)
  xorl %eax, %eax
  ret
.Lask_runner:
  movl $228, %eax               # clock_gettime
  syscall
  ret
ordain_vdso_end:
  .popsection
)");
// NOLINTBEGIN(readability-identifier-naming)
extern "C" [[gnu::visibility("hidden")]] const char ordain_vdso_begin[], ordain_vdso_gettimeofday[],
    ordain_vdso_clock_gettime[], ordain_vdso_end[];
// NOLINTEND(readability-identifier-naming)

namespace ordain::runner::processor {

VdsoCode vdso_code() {
  const auto offset = [](const char* label) {
    return reinterpret_cast<uintptr_t>(label) - reinterpret_cast<uintptr_t>(ordain_vdso_begin);
  };
  return {{ordain_vdso_begin, offset(ordain_vdso_end)},
          {"__vdso_clock_gettime", offset(ordain_vdso_clock_gettime)},
          {"__vdso_gettimeofday", offset(ordain_vdso_gettimeofday)}};
}

}  // namespace ordain::runner::processor
