#include "tools/programs/runner/code/stalls.h"

#include <algorithm>
#include <charconv>

#include "sim/core/node_error.h"
#include "tools/programs/runner/call_table.h"
#include "tools/programs/runner/code/breakpoints.h"
#include "tools/programs/runner/sanitizers.h"
#include "tools/programs/runner/stops.h"

namespace ordain::runner {
namespace {

// Returns "libz.so" for "/lib/libz.so.1.2.13", so that a repro also fits another version.
std::string library_name(const std::string& path) {
  const std::string name(after_last_slash(path));
  const size_t version = name.find(".so.");
  return version == name.npos ? name : name.substr(0, version) + ".so";
}

std::string offset_text(uint64_t offset) {
  char digits[16];
  return "+0x" + std::string(digits, std::to_chars(digits, std::end(digits), offset, 16).ptr);
}

bool is_stall_site(long call) {
  return call != processor::kClockExhausted && find_system_call(call) != nullptr;
}

}  // namespace

bool has_stalled_thread(const Machine& machine) {
  return std::any_of(machine.threads.begin(), machine.threads.end(), [](const auto& entry) {
    return !entry.second.gone && entry.second.wait.is_stalled;
  });
}

void Stalls::take_input(Machine& machine, const ProgramInput& input) {
  const std::vector<StallRequest>& requests = input.stalls.requests;
  const auto is_withdrawn = [&](uint64_t id) {
    return std::none_of(requests.begin(), requests.end(),
                        [&](const StallRequest& request) { return request.id == id; });
  };
  std::erase_if(waiting_, [&](const Waiting& one) { return is_withdrawn(one.request.id); });
  if (sampler_ && is_withdrawn(sampler_->request())) sampler_.reset();
  for (const StallRequest& request : requests) {
    if (request.id > last_request_) add_request(machine, request, input.now);
  }
  if (input.stalls.switches_threads && !switches_) begin_switches(machine, input.schedule);
  if (input.stalls.begins_instant) ++instant_;
  if (sampler_ && input.stalls.begins_instant) {
    for (const SiteKey key : sampler_->begin_instant(input.now)) note_change(key);
  }
  if (!input.stalls.has_healed) return;
  switches_.reset();
  for (auto& [id, thread] : machine.threads) {
    if (thread.wait.is_stalled) thread.wait.deadline.at = input.now;
  }
}

// The seed does not depend on the fault's rule, so the shrinker can move that rule in its list.
void Stalls::begin_switches(const Machine& machine, uint64_t schedule) {
  switches_.emplace(~schedule + machine.first_id);
  for (size_t file = 0; file < files_.size(); ++file)
    switches_->add_file(file, files_[file].path, *files_[file].sites);
}

// Switches in a library are reported only until there is one in the program's own code.
RecentSwitches Stalls::take_switches(const Machine& machine) {
  if (!switches_) return {};
  const auto [count, last] = switches_->take_recent();
  const auto is_own = [&](const Switches::Switch& one) {
    return !one.site || code_place(files_[one.site->file].path, one.site->offset).is_own;
  };
  has_own_switch_ = has_own_switch_ || std::any_of(last.rbegin(), last.rend(), is_own);
  RecentSwitches out{count};
  for (auto one = last.rbegin(); one != last.rend() && out.last.size() < RecentSwitches::kMost;
       ++one) {
    if (has_own_switch_ && !is_own(*one)) continue;
    out.last.push_back(
        {static_cast<uint32_t>(one->thread - machine.first_id + 1),
         one->site ? place_text(*one->site) : "in Python code, whose lines need py-spy"});
  }
  std::reverse(out.last.begin(), out.last.end());
  return out;
}

void Stalls::add_request(const Machine& machine, const StallRequest& request, int64_t now) {
  last_request_ = request.id;
  if (request.site.empty()) {
    sampler_.emplace(request, hash_of_text(machine.node) + machine.first_id, now);
    needs_code_ = needs_code_ || (sampler_->uses_code() && why_no_code_sites().empty());
    for (size_t file = 0; file < files_.size(); ++file) sample_sites(file);
    return;
  }
  Waiting& added = waiting_.emplace_back(Waiting{request});
  for (const SystemCall& call : system_calls()) {
    if (request.site.call == call.name) added.keys.push_back({.offset = uint64_t(call.number)});
  }
  if (!request.site.offset) return;
  if (const std::string why = why_no_code_sites(); !why.empty()) {
    throw RunAborted("this run stalls a thread at an instruction, but " + why);
  }
  needs_code_ = true;
  for (size_t file = 0; file < files_.size(); ++file) resolve(added, file);
}

size_t Stalls::number_of_file(const MappedCode& code) {
  size_t file = 0;
  while (file < files_.size() && files_[file].path != code.path) ++file;
  if (file < files_.size()) return file;
  files_.push_back({code.path, code.is_library ? library_name(code.path) : "",
                    code_sites(code.path, code.has_sanitizer)});
  sample_sites(file);
  if (switches_) switches_->add_file(file, code.path, *files_[file].sites);
  for (Waiting& waiting : waiting_) resolve(waiting, file);
  return file;
}

void Stalls::sample_sites(size_t file) {
  if (!sampler_) return;
  const bool is_library = !files_[file].library.empty();
  for (const SiteKey key : sampler_->add_file(file, *files_[file].sites, is_library)) {
    note_change(key);
  }
}

// An offset that is no site may lie within an instruction, so it gets no breakpoint.
void Stalls::resolve(Waiting& waiting, size_t file) {
  const StallSite& site = waiting.request.site;
  if (!site.offset || library_name(site.library) != files_[file].library) return;
  const std::optional<uint64_t> base =
      site.function.empty() ? 0 : code_symbol(files_[file].path, site.function);
  if (!base || find_code_site(*files_[file].sites, *base + *site.offset) == nullptr) return;
  waiting.keys.push_back({file, *base + *site.offset});
  note_change(waiting.keys.back());
}

void Stalls::note_change(SiteKey key) {
  if (key.file != SiteKey::kSystemCalls) files_[key.file].changes.push_back(key.offset);
}

bool Stalls::is_watched(SiteKey key) const {
  return (sampler_ && sampler_->watches(key)) || (switches_ && switches_->watches(key)) ||
         std::any_of(waiting_.begin(), waiting_.end(), [&](const Waiting& one) {
           return std::count(one.keys.begin(), one.keys.end(), key) > 0;
         });
}

void Stalls::begin_turn(const Machine& machine, const Thread& thread) {
  if (switches_) switches_->begin_turn(machine, thread);
  resumes_at_ = thread.wait.breakpoint;
  quiet_calls_ = 0;
}

void Stalls::before_resume(Machine& machine, Thread& thread, int signal) {
  Process& process = machine.process_of(thread);
  needs_code_ = needs_code_ || (switches_ && Switches::has_use_for_code(machine));
  for (MappedCode& code : process.code) {
    if (!code.file && needs_code_) code.file = number_of_file(code);
  }
  if (switches_) {
    for (const SiteKey key : switches_->take_newly_watched()) note_change(key);
  }
  for (MappedCode& code : process.code) {
    if (!code.file) continue;
    const size_t number = *code.file;
    const File& file = files_[number];
    for (; code.changes_applied < file.changes.size(); ++code.changes_applied) {
      const uint64_t offset = file.changes[code.changes_applied];
      const bool is_on = is_watched({number, offset});
      set_breakpoint(thread.tracee, code, *find_code_site(*file.sites, offset), is_on);
      if (!is_on && switches_) switches_->note_removed_breakpoint({number, offset});
    }
  }
  blocks_trap_ = follow_trap_signal(process, thread, signal);
}

std::optional<ThreadStall> Stalls::arrive(SiteKey key, bool is_quiet) {
  std::optional<ThreadStall> out;
  for (Waiting& one : waiting_) {
    if (std::count(one.keys.begin(), one.keys.end(), key) == 0) continue;
    if (std::exchange(one.instant, instant_) != instant_) one.arrivals = 0;
    ++one.arrivals;
    if (one.request.nth > 1) {
      --one.request.nth;
    } else if (!out) {
      out = {.request = one.request.id, .nth = one.arrivals, .length = one.request.longest};
    }
  }
  if (out) {
    std::erase_if(waiting_,
                  [id = out->request](const Waiting& one) { return one.request.id == id; });
  } else if (sampler_) {
    if (const std::optional<StallSampler::Sample> sample = sampler_->on_arrival(key, is_quiet)) {
      out = {.request = sampler_->request(), .nth = sample->nth, .length = sample->length};
    }
  }
  if (out) describe(key, *out);
  return out;
}

std::string Stalls::place_text(SiteKey key) const {
  const std::string& path = files_[key.file].path;
  const std::string text = code_place(path, key.offset).text();
  return text.empty() ? "at " + std::string(after_last_slash(path)) + offset_text(key.offset)
                      : "in " + text;
}

void Stalls::describe(SiteKey key, ThreadStall& stall) const {
  if (key.file == SiteKey::kSystemCalls) {
    stall.site.call = call_name(static_cast<long>(key.offset));
    stall.place = "at the system call " + stall.site.call;
    return;
  }
  const File& file = files_[key.file];
  const CodePlace place = code_place(file.path, key.offset);
  stall.site = {.library = file.library, .offset = key.offset};
  const std::optional<uint64_t> base =
      place.symbol.empty() ? std::nullopt : code_symbol(file.path, place.symbol);
  if (base && *base <= key.offset) {
    stall.site.function = place.symbol;
    stall.site.offset = key.offset - *base;
  }
  stall.place = place_text(key);
}

void Stalls::park(Machine& machine, Thread& thread, ThreadStall stall) {
  thread.wait = {.deadline = {machine.clock.now + stall.length.ns}, .is_stalled = true};
  thread.spinning_since.reset();
  thread.kept_timeout.reset();
  stall.thread = thread.id - machine.first_id + 1;
  begun_.push_back(std::move(stall));
  report_stop(machine, {Stop::Kind::stall});
}

bool Stalls::parks_at_call(Machine& machine, Thread& thread, bool is_quiet) {
  constexpr size_t kQuietCallsPerNap = 200;
  constexpr int64_t kNap = 10 * kMillisecond;
  resumes_at_ = 0;
  quiet_calls_ = is_quiet ? quiet_calls_ + 1 : 0;
  if (machine.has_ended() || !is_stall_site(thread.last_call)) return false;
  const Process& process = machine.process_of(thread);
  std::optional<ThreadStall> stall;
  if (!is_call_of_sanitizer(process, thread.tracee) && !process.sanitizer_output.is_in_report())
    stall = arrive({.offset = uint64_t(thread.last_call)}, is_quiet);
  if (stall) {
    park(machine, thread, std::move(*stall));
  } else if (quiet_calls_ >= kQuietCallsPerNap && has_stalled_thread(machine)) {
    thread.wait = {.deadline = {machine.clock.now + kNap}};  // it may poll a stalled thread's lock
  } else {
    return false;
  }
  thread.wait.is_at_quiet_call = is_quiet;
  return true;
}

// Each site is longer than a breakpoint, so no other cause stops a thread at its second byte.
Stalls::Trap Stalls::take_trap(Machine& machine, Thread& thread) {
  Tracee& tracee = thread.tracee;
  tracee.load_registers();
  const Process& process = machine.process_of(thread);
  const uint64_t address = tracee.registers().instruction_pointer() - 1;
  for (const MappedCode& code : process.code) {
    if (!code.file || address < code.begin || address >= code.end) continue;
    const SiteKey key{*code.file, address - code.begin + code.file_offset};
    const CodeSite* site = find_code_site(*files_[key.file].sites, key.offset);
    if (site == nullptr) break;
    tracee.edit_registers().set_instruction_pointer(address);
    const bool has_arrived_before = resumes_at_ == address;
    if (has_arrived_before) resumes_at_ = 0;
    std::optional<ThreadStall> stall = has_arrived_before ? std::nullopt : arrive(key);
    const bool is_held = !stall && !has_arrived_before && switches_ &&
                         switches_->holds_at_site(machine, thread, key);
    if (!is_watched(key)) {
      note_change(key);
    } else if (!stall && !is_held) {
      step_over_breakpoint(tracee, code, *site);
    }
    restore_trap_signal(process, thread, blocks_trap_);
    if (!stall && !is_held) return Trap::passed;
    tracee.come_to_rest();
    if (stall) park(machine, thread, std::move(*stall));
    thread.wait.breakpoint = address;
    return Trap::parked;
  }
  return Trap::foreign;
}

}  // namespace ordain::runner
