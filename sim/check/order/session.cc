#include "sim/check/order/session.h"

#include <algorithm>
#include <list>

#include "sim/base/number_map.h"
#include "sim/check/order/register_history.h"
#include "sim/check/order/version_graph.h"

namespace ordain::check::order {
namespace {

constexpr size_t kMostFindings = 16;

// The versions of one key that a client has written or read, up to a place in its session.
struct Prefix {
  uint32_t place;
  uint32_t node;            // of the graph: no older than any of these versions
  uint32_t latest;          // the write of the version that was added last
  uint32_t debtor = kNone;  // the last session that was found to owe this prefix
};

// What the client that is being followed knows of a key.
struct Known {
  uint32_t session = kNone;  // the entry is void for any other one
  uint32_t node = kNone;     // of the graph: the client must not read anything older
  uint32_t latest = kNone;   // one of the writes that `node` stands for
  uint32_t since = 0;        // the place of its last read
};

// Another session, of which the client has read a write.
struct Source {
  uint32_t session;
  uint32_t seen;       // the place of the latest such write
  uint32_t learnt_at;  // the place of the read
};

class Session {
 public:
  Session(const History& history, Guarantee asked)
      : history_(history),
        asked_(asked),
        registers_(register_history(history)),
        graph_(static_cast<uint32_t>(registers_.accesses.size())) {}

  Verdict run() {
    for (const Access& access : registers_.accesses)
      if (access.reads && access.from == kNone)
        found({access.source},
              history_.describe(access.source) + " read a value that was never written");
    for (const Guarantee each : kGuarantees) {
      if (each != Guarantee::AllTogether && (each == asked_ || asked_ == Guarantee::AllTogether))
        add_statements(each);
    }
    if (out_.findings.empty()) report(graph_.cycle());
    if (!out_.findings.empty()) out_.holds = Holds::No;
    out_.steps += graph_.edges();
    return std::move(out_);
  }

 private:
  std::string name(uint32_t a) const { return history_.describe(registers_.accesses[a].source); }

  void found(std::vector<uint32_t> operations, std::string words) {
    if (out_.findings.size() < kMostFindings)
      out_.findings.push_back({name_of(asked_), std::move(operations), std::move(words)});
  }

  Known& known_of(const Access& access) {
    Known& known = known_[access.key];
    if (known.session != access.session) known = {access.session};
    return known;
  }

  void add_statements(Guarantee guarantee);
  void not_older(const Known& known, uint32_t read);
  void follow_own(const std::vector<uint32_t>& session);
  void extend_prefix(uint32_t a);
  void follow_others(const std::vector<uint32_t>& session);
  void owe(const Source& source, const Access& read, Known& known);
  void learn(const Access& read);
  void report(const std::vector<VersionGraph::Link>& cycle);

  const History& history_;
  const Guarantee asked_;
  Guarantee guarantee_{};  // whose statements are being added
  const RegisterHistory registers_;
  VersionGraph graph_;
  std::vector<Known> known_;  // by key
  std::vector<std::vector<Prefix>> prefixes_;
  NumberMap prefixes_of_;      // from a session and a key
  std::list<Source> sources_;  // the one that the client has learnt of last is in front
  std::vector<std::list<Source>::iterator> source_of_;  // by session
  Verdict out_;
};

void Session::add_statements(Guarantee guarantee) {
  guarantee_ = guarantee;
  known_.assign(registers_.keys, {});
  prefixes_.clear();
  prefixes_of_.clear();
  if (guarantee_ == Guarantee::MonotonicReads || guarantee_ == Guarantee::ReadYourWrites) {
    for (const std::vector<uint32_t>& session : registers_.sessions) follow_own(session);
  } else {
    for (uint32_t a = 0; a < registers_.accesses.size(); ++a) extend_prefix(a);
    source_of_.assign(registers_.sessions.size(), sources_.end());
    for (const std::vector<uint32_t>& session : registers_.sessions) follow_others(session);
  }
}

void Session::not_older(const Known& known, uint32_t read) {
  const Access& access = registers_.accesses[read];
  if (known.node == kNone || access.from == kNone) return;
  if (access.from != kInitial) return graph_.add(known.node, access.from, read);
  found({registers_.accesses[known.latest].source, access.source},
        name(read) + " read the initial value, which is older than " + name(known.latest));
}

// A client's last version of a key stands for its earlier ones, which the same guarantee makes
// older.
void Session::follow_own(const std::vector<uint32_t>& session) {
  for (const uint32_t a : session) {
    const Access& access = registers_.accesses[a];
    Known& known = known_of(access);
    if (access.reads) not_older(known, a);
    if (guarantee_ == Guarantee::MonotonicReads) {
      if (access.reads && access.from < kInitial) known.node = known.latest = access.from;
    } else if (access.writes) {
      if (known.node != kNone) graph_.add(known.node, a, a);
      known.node = known.latest = a;
    }
  }
}

// A write is newer than what its client has written before it, or read before or in it.
void Session::extend_prefix(uint32_t a) {
  const Access& access = registers_.accesses[a];
  uint32_t& index = prefixes_of_.at(uint64_t{access.session} << 32 | access.key);
  if (index == NumberMap::kNone) {
    index = static_cast<uint32_t>(prefixes_.size());
    prefixes_.emplace_back();
  }
  std::vector<Prefix>& prefixes = prefixes_[index];
  const auto last = [&] { return prefixes.empty() ? kNone : prefixes.back().node; };
  const bool by_read = guarantee_ == Guarantee::WritesFollowReads;
  if (by_read && access.reads && access.from < kInitial) {
    prefixes.push_back({access.place, graph_.join(last(), access.from), access.from});
    const Access& from = registers_.accesses[access.from];
    if (from.session == access.session && from.place >= access.place)
      found({access.source, from.source},
            name(a) + " read a value that its client wrote only later, in " + name(access.from));
  }
  if (!access.writes) return;
  if (last() != kNone) graph_.add(last(), a, a);
  if (!by_read) prefixes.push_back({access.place, a, a});
}

// Whoever has read a write has seen what its writer wrote, or read, before it. Of that, a read
// looks only at the sessions that its client has learnt more of since it last read the key.
void Session::follow_others(const std::vector<uint32_t>& session) {
  for (const uint32_t a : session) {
    const Access& access = registers_.accesses[a];
    if (!access.reads) continue;
    Known& known = known_of(access);
    for (const Source& source : sources_) {
      if (source.learnt_at < known.since) break;
      owe(source, access, known);
    }
    known.since = access.place;
    not_older(known, a);
    if (access.from < kInitial) learn(access);
  }
  for (const Source& source : sources_) source_of_[source.session] = sources_.end();
  sources_.clear();
}

void Session::owe(const Source& source, const Access& read, Known& known) {
  ++out_.steps;
  const uint32_t index = prefixes_of_.find(source.session, read.key);
  if (index == NumberMap::kNone) return;
  std::vector<Prefix>& prefixes = prefixes_[index];
  // The read of a cas precedes its write.
  const uint32_t end = source.seen + (guarantee_ == Guarantee::WritesFollowReads ? 1 : 0);
  const auto after = std::partition_point(prefixes.begin(), prefixes.end(),
                                          [&](const Prefix& each) { return each.place < end; });
  if (after == prefixes.begin() || (after - 1)->debtor == read.session) return;
  Prefix& owed = *(after - 1);
  owed.debtor = read.session;
  known.node = graph_.join(known.node, owed.node);
  known.latest = owed.latest;
}

void Session::learn(const Access& read) {
  const Access& from = registers_.accesses[read.from];
  auto& source = source_of_[from.session];
  if (source != sources_.end()) {
    if (source->seen >= from.place) return;
    sources_.erase(source);
  }
  source = sources_.insert(sources_.begin(), {from.session, from.place, read.place});
}

void Session::report(const std::vector<VersionGraph::Link>& cycle) {
  if (cycle.empty()) return;
  std::vector<uint32_t> operations;
  std::string words = "no order of the versions agrees with what the clients saw:";
  for (const auto& [older, newer, witness] : cycle) {
    operations.push_back(registers_.accesses[older].source);
    words +=
        "\n  " + name(newer) + " is newer than " + name(older) + ", as " + name(witness) + " shows";
  }
  found(std::move(operations), std::move(words));
}

}  // namespace

const char* name_of(Guarantee guarantee) {
  switch (guarantee) {
    case Guarantee::MonotonicReads:
      return "monotonic_reads";
    case Guarantee::MonotonicWrites:
      return "monotonic_writes";
    case Guarantee::ReadYourWrites:
      return "read_your_writes";
    case Guarantee::WritesFollowReads:
      return "writes_follow_reads";
    case Guarantee::AllTogether:
      break;
  }
  return "all_together";
}

Verdict check_session(const History& history, Guarantee guarantee) {
  return Session(history, guarantee).run();
}

}  // namespace ordain::check::order
