#include "tools/programs/runner/filter.h"

#include <fcntl.h>
#include <sched.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <span>

#include "tools/programs/runner/call_table.h"
#include "tools/programs/runner/quiet_calls.h"
#include "tools/programs/runner/supervision/host_limits.h"
#include "tools/programs/runner/supervision/probe.h"

namespace ordain::runner {
namespace {

class FilterBuilder {
 public:
  explicit FilterBuilder(bool may_stall = false) : may_stall_(may_stall) {
    load(offsetof(seccomp_data, arch));
    code_.push_back({BPF_JMP | BPF_JEQ | BPF_K, 1, 0, processor::kSeccompArchitecture});
    give(fail_with(ENOSYS));
    load(offsetof(seccomp_data, nr));
  }

  void on(const std::vector<uint32_t>& values, FilterAction action) {
    for (const uint32_t value : values) {
      code_.push_back({BPF_JMP | BPF_JEQ | BPF_K, 0, 1, value});
      give(action);
    }
  }

  void add(const SystemCall& call, bool has_network) {
    const bool is_for_sockets = has_network && call.socket_handler != nullptr;
    const FilterAction action = is_for_sockets && call.rules.empty() ? kTrace : call.action;
    if (action == kTrap && call.rules.empty()) return;
    const size_t jump = code_.size();
    code_.push_back({BPF_JMP | BPF_JEQ | BPF_K, 0, 0, static_cast<uint32_t>(call.number)});
    add_container_rules(call.number);
    if (call.number == SYS_prctl) trace_calls_of_stubs();  // for PR_SET_PTRACER and PR_SET_TSC
    if (call.number == SYS_mmap && !may_stall_ && !host_limits_memory()) allow_fixed_data();
    for (const ArgumentRule& rule : call.rules) {
      if (rule.action == kTraceSockets && !has_network) continue;
      load_argument(rule.index, rule.mask);
      on(rule.values, with_quiet_stop(call.number, rule.action));
    }
    give(with_quiet_stop(call.number, action == kTraceWrites ? kAllow : action));
    code_[jump].jf = static_cast<uint8_t>(code_.size() - jump - 1);
  }

  // Adds calls that are sorted by number, as a binary search. The kernel runs the filter for every
  // call number when a program starts. A number that is not among them reaches the code that
  // follows.
  void add_sorted(std::span<const SystemCall* const> calls, bool has_network) {
    constexpr size_t kLongestList = 16;
    if (calls.size() <= kLongestList) {
      for (const SystemCall* call : calls) add(*call, has_network);
      return;
    }
    const size_t half = calls.size() / 2;
    code_.push_back({BPF_JMP | BPF_JGE | BPF_K, 0, 1, static_cast<uint32_t>(calls[half]->number)});
    for (const auto part : {calls.first(half), calls.subspan(half)}) {
      const size_t jump = code_.size();
      code_.push_back({BPF_JMP | BPF_JA, 0, 0, 0});
      add_sorted(part, has_network);
      // The first jump leads into the upper half, behind the jump that skips that half.
      code_[jump].k = code_.size() - jump - (part.data() == calls.data() ? 0 : 1);
    }
  }

  // Lets the runner's stubs make the calls that a program may not make.
  void trace_stubs() {
    on({processor::kStubDone}, kTrace);
    trace_calls_of_stubs();
  }

  void trace_calls_of_stubs() {
    load(offsetof(seccomp_data, instruction_pointer));
    code_.push_back({BPF_ALU | BPF_AND | BPF_K, 0, 0, ~0xFFFU});
    on({vdso::kBase}, kTrace);
  }

  std::vector<sock_filter> finish(uint32_t otherwise) {
    give(otherwise);
    return code_;
  }

 private:
  FilterAction with_quiet_stop(long number, FilterAction action) const {
    return action == kAllow && (may_stall_ || needs_quiet_stop(number)) ? kTrace | kQuietly
                                                                        : action;
  }

  // The runner need not place or patch a private mapping that has a fixed address and no code.
  void allow_fixed_data() {
    load_argument(2, PROT_EXEC);
    const size_t jump = code_.size();
    code_.push_back({BPF_JMP | BPF_JEQ | BPF_K, 0, 0, 0});
    load_argument(3, MAP_FIXED | MAP_SHARED);
    on({MAP_FIXED}, kAllow);
    code_[jump].jf = static_cast<uint8_t>(code_.size() - jump - 1);
  }

  // Traps the arguments that containers refuse, and hides the socket of lending.h.
  void add_container_rules(long number) {
    constexpr uint32_t kNamespaces = CLONE_NEWNS | CLONE_NEWCGROUP | CLONE_NEWUTS | CLONE_NEWIPC |
                                     CLONE_NEWUSER | CLONE_NEWPID | CLONE_NEWNET;
    if (number == SYS_socket) {
      load_argument(0);
      on({AF_ALG, AF_VSOCK}, kTrap);
    } else if (number == SYS_clone) {
      load_argument(0, kNamespaces);
      code_.push_back({BPF_JMP | BPF_JEQ | BPF_K, 1, 0, 0});
      give(kTrap);
    }
    for (const long guarded :
         std::initializer_list<long>{SYS_read, SYS_write, SYS_writev, SYS_close, SYS_dup, SYS_dup2,
                                     SYS_dup3, SYS_fcntl, SYS_ioctl, SYS_shutdown, SYS_sendto}) {
      if (number != guarded || has_pidfd_getfd()) continue;
      load_argument(0);
      on({static_cast<uint32_t>(descriptor_limit())}, fail_with(EBADF));
    }
  }

  void load_argument(size_t index, uint32_t mask = ~0U) {
    load(offsetof(seccomp_data, args) + index * sizeof(uint64_t));
    code_.push_back({BPF_ALU | BPF_AND | BPF_K, 0, 0, mask});
  }
  void load(uint32_t offset) { code_.push_back({BPF_LD | BPF_W | BPF_ABS, 0, 0, offset}); }
  void give(uint32_t action) { code_.push_back({BPF_RET | BPF_K, 0, 0, action}); }

  std::vector<sock_filter> code_;
  bool may_stall_;
};

std::vector<sock_filter> build_main_filter(bool has_network, bool may_stall) {
  FilterBuilder filter(may_stall);
  std::vector<const SystemCall*> calls;
  for (const SystemCall& call : system_calls()) calls.push_back(&call);
  std::sort(calls.begin(), calls.end(),
            [](const SystemCall* a, const SystemCall* b) { return a->number < b->number; });
  filter.add_sorted(calls, has_network);
  filter.trace_stubs();
  return filter.finish(kTrap);
}

std::vector<sock_filter> build_write_filter() {
  FilterBuilder filter;
  for (const SystemCall& call : system_calls()) {
    if (call.action == kTraceWrites) filter.on({static_cast<uint32_t>(call.number)}, kTrace);
  }
  return filter.finish(kAllow);
}

}  // namespace

const std::vector<sock_filter>& main_filter(bool has_network, bool may_stall) {
  static const std::vector<sock_filter> filters[] = {
      build_main_filter(false, false), build_main_filter(true, false),
      build_main_filter(false, true), build_main_filter(true, true)};
  return filters[(has_network ? 1 : 0) + (may_stall ? 2 : 0)];
}

const std::vector<sock_filter>& write_filter() {
  static const std::vector<sock_filter> code = build_write_filter();
  return code;
}

std::vector<sock_filter> advice_filter() {
  FilterBuilder filter;
  filter.on({SYS_fadvise64}, kTrace);
  return filter.finish(kAllow);
}

std::vector<sock_filter> status_flags_filter() {
  FilterBuilder filter;
  const ArgumentRule rules[] = {{1, {F_GETFL}, kTrace}};
  filter.add({SYS_fcntl, "fcntl", kAllow, nullptr, nullptr, rules}, false);
  return filter.finish(kAllow);
}

}  // namespace ordain::runner
