// The stubs and clocks of vdso.h for arm64.
#include "tools/programs/runner/processor/processor.h"

// The code is only data in this process. Its constants repeat those of vdso.h and definitions.h.
asm(R"(
  .pushsection .rodata
  .set .Lclock, ordain_vdso_begin + 0xC00
  .set .Lmonotonic, 0x00
  .set .Lwall_minus_monotonic, 0x08
  .set .Ljump, 0x10
  .set .Llead, 0x18
  .set .Ltick_length, 0x20
  .set .Llast_reading, 0x28
  .set .Lcountdown, 0x30
  .set .Ldate_spread, 0x40
  .set .Ldate_count, 0x48
  .set .Ldates, 0x50
  .balign 16
ordain_vdso_begin:
  svc #0
.Lreport:
  mov x1, x0
  mov x0, x20
  mov x8, #184
  svc #0

.Lbatch:                        // entries of 64 bytes; a negative number or result ends the batch
  ldr x8, [x19]
  mvn x0, x8
  tbnz x8, #63, .Lreport
  ldp x0, x1, [x19, #8]
  ldp x2, x3, [x19, #24]
  ldp x4, x5, [x19, #40]
  svc #0
  add x19, x19, #64
  tbz x0, #63, .Lbatch
  b .Lreport

ordain_vdso_gettimeofday:
  mov x7, #1000                 // nanoseconds in a unit of the fraction
  mov x1, x0
  mov w6, #0                    // the clock
  cbnz x1, .Lread
  ret
ordain_vdso_clock_gettime:
  mov x7, #1
  mov w6, w0
.Lread:
  adr x5, .Lclock
  ldr x2, [x5, #.Ljump]
  cbz x2, .Ltick
  sub w0, w6, #2                // the CPU clocks are 2, 3 and negative
  cmp w0, #1
  b.ls .Lask_runner
  cmp w6, #11
  b.hi .Lask_runner
  ldr x0, [x5, #.Lcountdown]
  sub x0, x0, #1
  str x0, [x5, #.Lcountdown]
  tst x0, #14
  csel x2, x2, xzr, eq
.Ltick:
  ldp x3, x0, [x5, #.Ltick_length]  // and the last reading
  add x0, x0, x2
  add x0, x0, x3
  ldr x3, [x5, #.Lmonotonic]
  subs x0, x0, x3               // the lead over the simulation
  csel x0, x0, xzr, pl
  ldr x2, [x5, #.Llead]
  cmp x0, x2
  b.le .Lgranted
  mov x8, #185
  svc #0
  b .Lread
.Lgranted:
  add x0, x0, x3
  str x0, [x5, #.Llast_reading]
  cmp w6, #11
  b.hi .Lsplit
  mov w2, #0x921                // REALTIME, REALTIME_COARSE, REALTIME_ALARM and TAI
  lsr w2, w2, w6
  tbz w2, #0, .Lsplit
  ldr x2, [x5, #.Lwall_minus_monotonic]
  add x0, x0, x2
  ldr x2, [x5, #.Ldate_count]
  cmp x2, #32
  b.hs .Lsplit
  add x3, x5, x2, lsl #3
  str x0, [x3, #.Ldates]
  add x3, x2, #1
  str x3, [x5, #.Ldate_count]
  ldr x3, [x5, #.Ldate_spread]
  madd x0, x2, x3, x0
.Lsplit:
  mov x2, #(1000000000 & 0xFFFF)
  movk x2, #(1000000000 >> 16), lsl #16
  sdiv x3, x0, x2
  msub x0, x3, x2, x0
  sdiv x0, x0, x7
  stp x3, x0, [x1]
  mov x3, #0                    // a date in a register would prevent a warm restart
  mov x0, #0
  ret
.Lask_runner:
  sxtw x0, w6
  mov x8, #113                  // clock_gettime
  svc #0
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
          {"__kernel_clock_gettime", offset(ordain_vdso_clock_gettime)},
          {"__kernel_gettimeofday", offset(ordain_vdso_gettimeofday)}};
}

}  // namespace ordain::runner::processor
