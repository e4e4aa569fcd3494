#include "tools/programs/runner/filter.h"

#include <linux/audit.h>

#include <cerrno>
#include <cstddef>
#include <cstdint>

#include "tools/programs/runner/call_table.h"

namespace ordain::runner {
namespace {

class FilterBuilder {
 public:
  FilterBuilder() {
    load(offsetof(seccomp_data, arch));
    code_.push_back({BPF_JMP | BPF_JEQ | BPF_K, 1, 0, AUDIT_ARCH_X86_64});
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
    if (action == kTrace && call.rules.empty()) return;
    const size_t jump = code_.size();
    code_.push_back({BPF_JMP | BPF_JEQ | BPF_K, 0, 0, static_cast<uint32_t>(call.number)});
    for (const ArgumentRule& rule : call.rules) {
      if (rule.action == kTraceSockets && !has_network) continue;
      load(offsetof(seccomp_data, args) + rule.index * sizeof(uint64_t));
      code_.push_back({BPF_ALU | BPF_AND | BPF_K, 0, 0, rule.mask});
      on(rule.values, rule.action);
    }
    give(action == kTraceWrites ? kAllow : action);
    code_[jump].jf = static_cast<uint8_t>(code_.size() - jump - 1);
  }

  std::vector<sock_filter> finish(uint32_t otherwise) {
    give(otherwise);
    return code_;
  }

 private:
  void load(uint32_t offset) { code_.push_back({BPF_LD | BPF_W | BPF_ABS, 0, 0, offset}); }
  void give(uint32_t action) { code_.push_back({BPF_RET | BPF_K, 0, 0, action}); }

  std::vector<sock_filter> code_;
};

std::vector<sock_filter> build_main_filter(bool has_network) {
  FilterBuilder filter;
  for (const SystemCall& call : system_calls()) filter.add(call, has_network);
  return filter.finish(kTrace);
}

std::vector<sock_filter> build_write_filter() {
  FilterBuilder filter;
  for (const SystemCall& call : system_calls()) {
    if (call.action == kTraceWrites) filter.on({static_cast<uint32_t>(call.number)}, kTrace);
  }
  return filter.finish(kAllow);
}

}  // namespace

const std::vector<sock_filter>& main_filter(bool has_network) {
  static const std::vector<sock_filter> filters[] = {build_main_filter(false),
                                                     build_main_filter(true)};
  return filters[has_network ? 1 : 0];
}

const std::vector<sock_filter>& write_filter() {
  static const std::vector<sock_filter> code = build_write_filter();
  return code;
}

}  // namespace ordain::runner
