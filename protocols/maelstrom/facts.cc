#include "protocols/maelstrom/facts.h"

#include "sim/base/hash.h"
#include "sim/base/text.h"
#include "sim/core/told.h"

namespace ordain::maelstrom {

Txn Txn::named(std::string name) {
  constexpr size_t kBytes = 24, kHashDigits = 11;
  if (name.size() > kBytes || name.find('\0') != std::string::npos) {
    const std::string hash = hex64(hash_bytes(name.data(), name.size())).substr(0, kHashDigits);
    size_t kept = 0;  // only ASCII, so that no character is cut in two
    while (kept < kBytes - kHashDigits - 1 && name[kept] >= ' ' && name[kept] <= '~') ++kept;
    name = name.substr(0, kept) + '~' + hash;
  }
  std::array<uint64_t, 3> words{};
  for (size_t i = 0; i < name.size(); ++i)
    words[i / 8] |= uint64_t{static_cast<uint8_t>(name[i])} << (8 * (i % 8));
  return {words[0], words[1], words[2]};
}

std::string Txn::text() const {
  std::string out;
  for (const uint64_t word : {first, second, third}) {
    for (uint64_t rest = word; rest != 0; rest >>= 8) out += static_cast<char>(rest & 0xFF);
  }
  return out;
}

std::vector<const FactType*> raft_facts() {
  return fact_types<TermAdvanced, BecameCandidate, Voted, Elected, Appended, Truncated, Committed,
                    Applied, SnapshotTaken, SnapshotInstalled, SnapshotLoaded>();
}

std::vector<const FactType*> commit_facts() { return fact_types<Began, Prepared, Decided>(); }

std::string entry_name(uint64_t index, uint64_t term) {
  return "entry " + std::to_string(index) + " of term " + std::to_string(term);
}

std::string tell_reported(const Fact& fact) {
  using std::to_string;
  return told(
      fact,
      [](const BecameCandidate& f) { return "becomes a candidate in term " + to_string(f.term); },
      [](const Elected& f) { return "is elected leader of term " + to_string(f.term); },
      [](const Truncated& f) {
        const std::string from = " its log from index " + to_string(f.from);
        return f.reported ? "truncates" + from : "has truncated" + from + " since its last report";
      },
      [](const Committed& f) { return f.leading ? "commits entry " + to_string(f.index) : ""; },
      [](const SnapshotTaken& f) { return "takes a snapshot up to index " + to_string(f.index); },
      [](const SnapshotInstalled& f) {
        return "installs a snapshot up to index " + to_string(f.index);
      },
      [](const SnapshotLoaded& f) {
        return "loads its snapshot up to index " + to_string(f.index);
      },
      [](const Began& f) { return "begins to commit transaction " + f.transaction.name(); },
      [](const Prepared& f) {
        return "votes " + std::string(enum_name(f.vote)) + " on " + f.transaction.name();
      },
      [](const Decided& f) {
        return std::string(enum_name(f.outcome)) + "s " + f.transaction.name();
      });
}

}  // namespace ordain::maelstrom

namespace ordain::detail {
namespace {

template <class F>
void write_with_name(JsonWriter& out, const Fact& fact) {
  const F fields = fact.as<F>();
  out.begin_object();
  out.field(kAddedFactKey<F>, fields.transaction.text());
  for_each_field(fields, WriteWords{out, fact.type->field_names.data()});
  out.end_object();
}

}  // namespace

template <>
void write_fact<maelstrom::Began>(JsonWriter& out, const Fact& fact) {
  write_with_name<maelstrom::Began>(out, fact);
}
template <>
void write_fact<maelstrom::Prepared>(JsonWriter& out, const Fact& fact) {
  write_with_name<maelstrom::Prepared>(out, fact);
}
template <>
void write_fact<maelstrom::Decided>(JsonWriter& out, const Fact& fact) {
  write_with_name<maelstrom::Decided>(out, fact);
}

}  // namespace ordain::detail
