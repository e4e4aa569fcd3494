#include "tools/programs/runner/code/site_search.h"

#include "sim/base/stack_frames.h"
#include "tools/programs/runner/code/decoding.h"
#include "tools/programs/runner/code/go_table.h"

namespace ordain::runner::code {
namespace {

// Without a telling name, a function counts as a lock if it is short and has an atomic instruction,
// or if it is a mere wrapper of a lock. The sizes are in bytes.
constexpr uint64_t kLargestLock = 1024, kLargestWrapper = 192, kLargestFunction = 1 << 20;
constexpr uint64_t kLargestGoWrapper = 96;  // Go, unlike Rust and C++, is optimised by default
constexpr int kDeepestWrapper = 5;
constexpr std::string_view kPause = "\xF3\x90";

bool starts_with_any(std::string_view name, std::initializer_list<std::string_view> prefixes) {
  return std::any_of(prefixes.begin(), prefixes.end(),
                     [&](std::string_view prefix) { return name.starts_with(prefix); });
}

bool is_synchronising_name(std::string_view name) {
  constexpr std::string_view kInputAndOutput[] = {
      "read",   "readv",   "pread", "write",     "writev", "pwrite", "pwritev", "send",
      "sendto", "sendmsg", "fsync", "fdatasync", "rename", "flock",  "fcntl"};
  name = bytes_from(name, name.find_first_not_of('_'));
  if (name.ends_with("64")) name.remove_suffix(2);
  return std::count(std::begin(kInputAndOutput), std::end(kInputAndOutput), name) != 0 ||
         starts_with_any(
             name, {"pthread_mutex_", "pthread_rwlock_", "pthread_spin_", "pthread_cond_",
                    "pthread_barrier_", "pthread_create", "pthread_join", "sem_", "mtx_", "cnd_",
                    "atomic_", "ZNSt18condition_variable", "ZNSt6thread", "ZNSt3__15mutex",
                    "ZNSt3__118condition_variable"});
}

bool is_synchronising_go_name(std::string_view name) {
  return starts_with_any(
      name, {"sync.(*Mutex).Lock", "sync.(*Mutex).Unlock", "sync.(*Mutex).Try", "sync.(*RWMutex).",
             "sync.(*Cond).", "sync.(*WaitGroup).", "sync.(*Map).", "internal/sync.(*HashTrieMap",
             "sync/atomic.", "runtime.chansend", "runtime.chanrecv", "runtime.select",
             "runtime.closechan", "runtime.newproc"});
}

// Rust's channels spin while another thread is within them, and a report should name their caller.
// A symbol begins with its path, or in the newer mangling has it after the first crate's hash.
bool is_rust_primitive(std::string_view name) {
  if (!starts_with_any(name, {"_ZN", "_R"})) return false;
  const size_t path = name.starts_with("_ZN") ? 3 : name.find('_', name.find("Cs")) + 1;
  return starts_with_any(name.substr(path),
                         {"3std4sync", "3std3sys4sync", "4core4sync", "5alloc4sync"});
}

// The compiler inserts these calls, and most of them never run.
bool is_go_bookkeeping(std::string_view name) {
  return starts_with_any(name, {"runtime.morestack", "runtime.panic", "runtime.gopanic",
                                "runtime.gcWriteBarrier", "runtime.wb", "runtime.duff"});
}

class SiteSearch {
 public:
  explicit SiteSearch(const ElfFile& file) : file_(file), functions_(file.unwound_functions()) {
    const GoTable go(file);
    functions_.insert(functions_.end(), go.functions().begin(), go.functions().end());
    std::erase_if(functions_, [&](const Function& each) { return !file.is_code(each); });
    sort_by_address(functions_);
    notes_.resize(functions_.size() + 1);
  }

  CodeSites run(bool omits_sanitizer) {
    const Functions symbols = file_.named_functions();
    is_python_ = std::any_of(symbols.begin(), symbols.end(),
                             [](const Function& each) { return each.name == "PyEval_SaveThread"; });
    for (const Function& symbol : symbols) {
      if (symbol.name == "BORINGSSL_integrity_test") return {};  // it hashes the file's code
      if (names_lock(symbol.name)) notes_[index_at(symbol.begin)].is_lock = true;
      if (is_rust_primitive(symbol.name)) notes_[index_at(symbol.begin)].is_primitive = true;
    }
    uint64_t end = 0;
    for (size_t i = 0; i < functions_.size(); ++i) {
      const Function& function = functions_[i];
      const bool overlaps = function.begin < end ||
                            (i + 1 < functions_.size() && functions_[i + 1].begin < function.end);
      end = std::max(end, function.end);
      if (function.go_record != 0 && is_of_go_library(function.name)) {
        notes_[i].is_lock = is_synchronising_go_name(function.name);
        notes_[i].is_bookkeeping = is_go_bookkeeping(function.name);
      } else if (!overlaps && function.end - function.begin <= kLargestFunction) {
        search(i);
      }
    }
    if (omits_sanitizer) omit_sanitizer(symbols);
    notes_.back() = {};
    for (int depth = 0; depth < kDeepestWrapper; ++depth) mark_callers_of_locks();
    return certain_sites();
  }

 private:
  using Kind = Instruction::Kind;
  struct Notes {
    bool is_lock = false, is_bookkeeping = false, has_data = false, has_marked_caller = false;
    bool is_primitive = false;
    size_t candidates = 0;
  };
  struct Candidate {
    CodeSite site;
    size_t function, callee;
    Kind kind;
  };

  // CPython's mutexes belong to its global lock, and a script's locks are semaphores or atomic.
  bool names_lock(std::string_view name) const {
    return is_python_ ? name.starts_with("sem_") : is_synchronising_name(name);
  }

  size_t index_at(uint64_t address) const {
    const Function* found = function_at(functions_, address);
    return found != nullptr ? found - functions_.data() : functions_.size();
  }

  bool is_stub(uint64_t address) const {
    return file_.section_at(address).name.starts_with(".plt");
  }

  void search(size_t index) {
    const Function& function = functions_[index];
    const uint64_t offset = file_.offset_at(function.begin).value_or(0);
    if (is_stub(function.begin)) return;
    const std::string_view bytes = file_.bytes_at(function.begin);
    for (const Instruction& each : decode_function(file_, function)) {
      if (each.operand != 0) note_reference(each.operand, each.kind != Kind::load_address);
      if (each.constant != 0 && function.go_record == 0) note_reference(each.constant, false);
      const bool calls =
          each.kind == Kind::call || (each.kind == Kind::jump && !function.contains(each.target));
      const uint64_t at = each.address - function.begin;
      // Rust's primitives spin only briefly, and then make a call.
      if (each.is_reached && !notes_[index].is_primitive && bytes.substr(at).starts_with(kPause)) {
        const CodeSite site{uint32_t(offset + at), uint8_t(bytes[at]), false, false, true};
        candidates_.push_back({site, index, functions_.size(), each.kind});
      }
      if (!each.is_reached || (!calls && each.kind != Kind::atomic)) continue;
      const ElfFile::Pointer callee = calls ? callee_of(each) : ElfFile::Pointer{};
      const bool locks = !calls || (!callee.symbol.empty() && names_lock(callee.symbol));
      ++notes_[index].candidates;
      candidates_.push_back({{uint32_t(offset + at), uint8_t(bytes[at]), locks},
                             index,
                             index_at(callee.value),
                             callee.symbol.empty() ? each.kind : Kind::call});
    }
  }

  // Only the address of a function's start is certainly that of code.
  void note_reference(uint64_t address, bool is_access) {
    const size_t index = index_at(address);
    if (index < functions_.size() && (is_access || address != functions_[index].begin)) {
      notes_[index].has_data = true;
    }
  }

  // Looks through the global offset table and the stubs that jump through it.
  ElfFile::Pointer callee_of(const Instruction& call) const {
    if (call.target == 0) return file_.pointer_at(call.operand);
    const ElfFile::Pointer direct{.value = call.target};
    if (!is_stub(call.target)) return direct;
    const std::string_view stub = file_.bytes_at(call.target);
    Instruction jump = decode_instruction(file_, stub, call.target);
    if (jump.kind == Kind::padding) {
      jump = decode_instruction(file_, stub.substr(jump.length), call.target + jump.length);
    }
    return file_.pointer_at(jump.operand);
  }

  // Some functions of a runtime have plain names, such as its operator new, but call its internals.
  void omit_sanitizer(const Functions& symbols) {
    std::vector<bool> is_internal(notes_.size()), is_omitted(notes_.size());
    for (const Function& symbol : symbols) {
      const size_t index = index_at(symbol.begin);
      if (index == functions_.size() || !is_of_sanitizer(symbol.name)) continue;
      is_omitted[index] = true;
      if (is_sanitizer_internal(symbol.name)) is_internal[index] = true;
      if (symbol.name.starts_with("__tsan_atomic")) notes_[index].is_lock = true;
    }
    for (const Candidate& each : candidates_) {
      if (is_internal[each.callee]) is_omitted[each.function] = true;
    }
    std::erase_if(candidates_,
                  [&](const Candidate& each) -> bool { return is_omitted[each.function]; });
  }

  void mark_callers_of_locks() {
    for (Candidate& each : candidates_) {
      if (notes_[each.callee].is_lock) {
        each.site.synchronises = notes_[each.callee].has_marked_caller = true;
      }
      const Function& function = functions_[each.function];
      const uint64_t largest = function.go_record != 0     ? kLargestGoWrapper
                               : each.kind == Kind::atomic ? kLargestLock
                                                           : kLargestWrapper;
      if (each.site.synchronises && function.end - function.begin <= largest) {
        notes_[each.function].is_lock = true;
      }
    }
  }

  // Unoptimised code reaches a lock through a chain of wrappers, of which the outermost suffices.
  bool repeats_callers(const Candidate& call) const {
    const Notes& function = notes_[call.function];
    return call.kind != Kind::atomic && function.candidates == 1 && function.has_marked_caller;
  }

  // A jump counts only as the tail call of a lock or of an imported function.
  CodeSites certain_sites() const {
    CodeSites sites;
    for (const Candidate& each : candidates_) {
      if (notes_[each.function].has_data || notes_[each.callee].is_bookkeeping) continue;
      if (each.kind == Kind::jump && !each.site.synchronises) continue;
      if (!sites.empty() && sites.back().offset >= each.site.offset) continue;
      sites.push_back(each.site);
      if (repeats_callers(each)) sites.back().synchronises = false;
      sites.back().may_switch = !notes_[each.function].is_primitive &&
                                (sites.back().synchronises || notes_[each.callee].is_primitive);
    }
    return sites;
  }

  const ElfFile& file_;
  Functions functions_;
  std::vector<Notes> notes_;  // by function; the last is for addresses outside them all
  std::vector<Candidate> candidates_;
  bool is_python_ = false;
};

}  // namespace

CodeSites find_sites(const ElfFile& file, bool omits_sanitizer) {
  return SiteSearch(file).run(omits_sanitizer);
}

}  // namespace ordain::runner::code
