#include "sim/check/order/causal.h"

#include <algorithm>
#include <array>

#include "sim/base/number_map.h"
#include "sim/check/order/register_history.h"

namespace ordain::check::order {
namespace {

// A vector clock for each access. Every indeterminate operation ends a session, so a long history
// has many, but few are active at a time. Clocks therefore share their equal blocks.
class Clocks {
 public:
  static constexpr uint32_t kBlock = 32;

  Clocks(size_t accesses, size_t sessions)
      : width_((sessions + kBlock - 1) / kBlock), ids_(accesses * width_, 0), blocks_(1) {}

  size_t width() const { return width_; }
  // Equal ids mean equal blocks. The clock of kInitial is all zeros.
  uint32_t id(uint32_t a, size_t block) const {
    return a == kInitial ? 0 : ids_[a * width_ + block];
  }
  uint32_t at(uint32_t a, uint32_t session) const {
    return blocks_[id(a, session / kBlock)][session % kBlock];
  }

  // Sets the clock of `a` to the maximum of two others, with its own place.
  void set(uint32_t a, const Access& access, uint32_t previous, uint32_t from) {
    for (size_t b = 0; b < width_; ++b) {
      const uint32_t older = std::min(id(previous, b), id(from, b));
      const uint32_t newer = std::max(id(previous, b), id(from, b));
      const bool is_own = b == access.session / kBlock;
      uint32_t& mine = ids_[a * width_ + b] = newer;
      if (!is_own && (older == newer || older == 0)) continue;
      Block joined;
      for (size_t s = 0; s < kBlock; ++s)
        joined[s] = std::max(blocks_[older][s], blocks_[newer][s]);
      if (is_own) joined[access.session % kBlock] = access.place + 1;
      if (joined == blocks_[older]) mine = older;
      if (joined == blocks_[mine]) continue;
      mine = static_cast<uint32_t>(blocks_.size());
      blocks_.push_back(joined);
    }
  }

 private:
  using Block = std::array<uint32_t, kBlock>;

  size_t width_;
  std::vector<uint32_t> ids_;  // by access and block
  std::vector<Block> blocks_;
};

class Causal {
 public:
  explicit Causal(const History& history)
      : history_(history),
        registers_(register_history(history)),
        clocks_(registers_.accesses.size(), registers_.sessions.size()) {}

  Verdict run() {
    for (const Access& access : registers_.accesses)
      if (access.reads && access.from == kNone)
        found("ThinAirRead", {access.source}, name(access) + " read a value that no client wrote");
    if (!order()) return finish();
    index_writes();
    for (const uint32_t a : topological_)
      if (registers_.accesses[a].reads) judge(a);
    return finish();
  }

 private:
  std::string name(const Access& access) const { return history_.describe(access.source); }

  void found(const char* what, std::vector<uint32_t> operations, std::string words) {
    constexpr size_t kMost = 16;
    if (out_.findings.size() < kMost)
      out_.findings.push_back({what, std::move(operations), std::move(words)});
  }

  Verdict finish() {
    if (!out_.findings.empty()) out_.holds = Holds::No;
    return std::move(out_);
  }

  // Kahn's order over both kinds of edges, with a vector clock for every access: how many of each
  // client's accesses are in its causal past, itself included. False when there is a circle.
  bool order() {
    const size_t n = registers_.accesses.size();
    std::vector<uint32_t> waiting(n, 0), ready;
    std::vector<std::vector<uint32_t>> readers(n);
    for (uint32_t a = 0; a < n; ++a) {
      const Access& access = registers_.accesses[a];
      if (access.place > 0) ++waiting[a];
      if (access.reads && access.from < kInitial && access.from != a) {
        ++waiting[a];
        readers[access.from].push_back(a);
      }
      if (waiting[a] == 0) ready.push_back(a);
    }
    while (!ready.empty()) {
      const uint32_t a = ready.back();
      ready.pop_back();
      topological_.push_back(a);
      set_clock(a);
      const Access& access = registers_.accesses[a];
      const std::vector<uint32_t>& session = registers_.sessions[access.session];
      if (access.place + 1 < session.size() && --waiting[session[access.place + 1]] == 0)
        ready.push_back(session[access.place + 1]);
      for (const uint32_t reader : readers[a])
        if (--waiting[reader] == 0) ready.push_back(reader);
    }
    if (topological_.size() == n) return true;
    report_circle(waiting);
    return false;
  }

  void set_clock(uint32_t a) {
    const Access& access = registers_.accesses[a];
    clocks_.set(
        a, access,
        access.place > 0 ? registers_.sessions[access.session][access.place - 1] : kInitial,
        access.reads && access.from < kInitial && access.from != a ? access.from : kInitial);
    out_.steps += clocks_.width();
  }

  bool before(uint32_t a, uint32_t b) const {  // a is in b's causal past, or is b
    const Access& access = registers_.accesses[a];
    return clocks_.at(b, access.session) > access.place;
  }

  // Backwards along what each unordered access waits for, until one comes again.
  void report_circle(const std::vector<uint32_t>& waiting) {
    uint32_t a = 0;
    while (waiting[a] == 0) ++a;
    std::vector<uint32_t> path;
    while (std::find(path.begin(), path.end(), a) == path.end()) {
      path.push_back(a);
      const Access& access = registers_.accesses[a];
      const bool from = access.reads && access.from < kInitial && waiting[access.from] != 0;
      a = from ? access.from : registers_.sessions[access.session][access.place - 1];
    }
    path.erase(path.begin(), std::find(path.begin(), path.end(), a));
    std::reverse(path.begin(), path.end());
    std::vector<uint32_t> operations;
    std::string words = "these operations form a causal cycle:";
    for (const uint32_t p : path) {
      operations.push_back(registers_.accesses[p].source);
      words += "\n  " + name(registers_.accesses[p]);
    }
    found("CyclicCO", std::move(operations), std::move(words));
  }

  void index_writes() {
    for (uint32_t a = 0; a < registers_.accesses.size(); ++a) {
      const Access& access = registers_.accesses[a];
      if (!access.writes) continue;
      uint32_t& index = writes_of_.at(uint64_t{access.session} << 32 | access.key);
      if (index == NumberMap::kNone) {
        index = static_cast<uint32_t>(writes_.size());
        writes_.emplace_back();
      }
      writes_[index].push_back(a);
    }
  }

  // The latest write of the key by each client in the read's causal past decides. It cannot follow
  // the write that was read if it is also in the past of that write.
  void judge(uint32_t r) {
    const uint32_t from = registers_.accesses[r].from;
    if (from == kNone) return;
    const uint32_t past = from == r ? kInitial : from;
    for (uint32_t block = 0; block < clocks_.width(); ++block) {
      if (clocks_.id(r, block) == clocks_.id(past, block)) continue;
      for (uint32_t s = block * Clocks::kBlock; s < (block + 1) * Clocks::kBlock; ++s)
        if (clocks_.at(r, s) != clocks_.at(past, s) && misses_write(r, s)) return;
    }
  }

  bool misses_write(uint32_t r, uint32_t session) {
    ++out_.steps;
    const Access& read = registers_.accesses[r];
    const uint32_t index = writes_of_.find(session, read.key);
    if (index == NumberMap::kNone) return false;
    const std::vector<uint32_t>& writes = writes_[index];
    // A cas's own write comes after its read.
    const uint32_t limit = session == read.session ? read.place : clocks_.at(r, session);
    const auto end = std::partition_point(writes.begin(), writes.end(), [&](uint32_t w) {
      return registers_.accesses[w].place < limit;
    });
    if (end == writes.begin() || *(end - 1) == read.from) return false;
    const uint32_t w = *(end - 1);
    const Access& write = registers_.accesses[w];
    if (read.from == kInitial) {
      found(
          "WriteCOInitRead", {write.source, read.source},
          name(read) + " read the initial value, though " + name(write) + " causally precedes it");
      return true;
    }
    if (!before(read.from, w)) return false;
    const Access& from = registers_.accesses[read.from];
    found("WriteCORead", {from.source, write.source, read.source},
          name(read) + " read the value that " + name(from) + " wrote, though " + name(write) +
              " causally follows that write and precedes the read");
    return true;
  }

  const History& history_;
  const RegisterHistory registers_;
  Clocks clocks_;
  std::vector<uint32_t> topological_;
  std::vector<std::vector<uint32_t>> writes_;
  NumberMap writes_of_;  // from a session and a key
  Verdict out_;
};

}  // namespace

Verdict check_causal(const History& history) { return Causal(history).run(); }

}  // namespace ordain::check::order
