// The workloads of a set that only grows. Jepsen's set checks the last read. Its set-full, which
// Maelstrom's broadcast and g-set use, checks every read, and allows an element to arrive late.
#include <algorithm>
#include <map>
#include <set>

#include "sim/check/packed_list.h"
#include "sim/check/workload/object_check.h"

namespace ordain::check::workload {
namespace {

struct SetElement {
  uint32_t attempts = 0;
  uint32_t first_invoked = 0;  // position of its first add
  bool initial = false;
  std::optional<uint32_t> acknowledged_by{};  // the add that completed first
  std::optional<uint32_t> observed_by{};      // the read that completed first
};

using SetElements = std::map<Value, SetElement>;

void keep_earlier(const ObjectCheck& check, std::optional<uint32_t>& first, uint32_t i) {
  if (!first || check.op(i).complete < check.op(*first).complete) first = i;
}

SetElements added_elements(const ObjectCheck& check) {
  SetElements elements;
  for (const Value& value : check.initial().items()) elements[value] = {1, 0, true};
  for (const uint32_t i : check.operations()) {
    const Operation& op = check.op(i);
    if (verb_of(op.f) == Verb::Read) continue;
    SetElement& element = elements[op.argument];
    if (element.attempts++ == 0) element.first_invoked = op.invoke;
    if (op.outcome == Outcome::Ok) keep_earlier(check, element.acknowledged_by, i);
  }
  return elements;
}

std::vector<Value> sorted_elements(const ObjectCheck& check, uint32_t read) {
  const Value result = unpacked_list(check.op(read).result);
  if (!result.is_sequence() && !result.is_nil())
    check.refuse(read, "a read of a set must return a list of elements");
  std::vector<Value> values = result.items();
  if (!std::is_sorted(values.begin(), values.end())) std::sort(values.begin(), values.end());
  return values;
}

void check_present_elements(ObjectCheck& check, uint32_t read, SetElements& elements) {
  const std::vector<Value> values = sorted_elements(check, read);
  uint32_t copies = 0;
  for (size_t v = 0; v < values.size(); ++v) {
    copies = v > 0 && values[v] == values[v - 1] ? copies + 1 : 1;
    const auto found = elements.find(values[v]);
    if (found == elements.end() || found->second.first_invoked > check.op(read).complete) {
      check.violation(
          "unexpected", {read},
          check.describe(read) + " contains " + values[v].edn() + ", which had not been added",
          values[v]);
      continue;
    }
    keep_earlier(check, found->second.observed_by, read);
    if (check.workload() == Workload::SetFull && copies == found->second.attempts + 1)
      check.violation(
          "duplicate", {read},
          check.describe(read) + " contains " + values[v].edn() + " more often than it was added",
          values[v]);
  }
}

// Reports the elements that the read must have and lacks, and returns how many it has. The last
// read must also have every element that an earlier read showed.
size_t check_absent_elements(ObjectCheck& check, uint32_t read, bool last,
                             const SetElements& elements) {
  const std::vector<Value> values = sorted_elements(check, read);
  const auto precedes = [&](const std::optional<uint32_t>& i) {
    return i && check.op(*i).complete < check.op(read).invoke;
  };
  for (const auto& [value, element] : elements) {
    if (std::binary_search(values.begin(), values.end(), value)) continue;
    std::optional<uint32_t> witness;
    if (last && precedes(element.observed_by)) witness = element.observed_by;
    if (precedes(element.acknowledged_by)) witness = element.acknowledged_by;
    if (witness) {
      check.violation(
          "lost", {*witness, read},
          check.describe(read) + " lacks " + value.edn() + " after " + check.describe(*witness),
          value);
    } else if (element.initial) {
      check.violation("lost", {read},
                      check.describe(read) + " lacks the initial element " + value.edn(), value);
    }
  }
  return values.size();
}

// Without :final? marks, a process's last read may have been final if it began after every add. If
// it lacks an acknowledged element, that element is lost or merely late.
void doubt_last_reads(ObjectCheck& check, const std::vector<uint32_t>& reads,
                      const SetElements& elements) {
  const uint32_t quiet = check.end_of_updates();
  std::set<int64_t> processes = {check.op(reads.back()).process};
  for (auto read = reads.rbegin(); read != reads.rend(); ++read) {
    if (check.op(*read).invoke < quiet) return;
    if (!processes.insert(check.op(*read).process).second) continue;
    const std::vector<Value> values = sorted_elements(check, *read);
    for (const auto& [value, element] : elements) {
      if (!element.acknowledged_by || std::binary_search(values.begin(), values.end(), value))
        continue;
      const std::string words = check.describe(*read) + " is that client's last read and lacks " +
                                value.edn() + ", which is lost if the read was final";
      if (check.workload() == Workload::Broadcast)
        return check.undecided(words + ": mark the final reads with :final? true");
      return check.note(words + "; without :final? true the read counts as stale, as in Jepsen");
    }
  }
}

}  // namespace

void check_set(ObjectCheck& check) {
  check.expect_verbs({Verb::Read, Verb::Add, Verb::Broadcast});
  std::vector<uint32_t> reads = check.reads();
  if (reads.empty()) return check.undecided_without_read("the set was never read");
  const auto is_final = [&](uint32_t i) { return check.op(i).is_final; };
  const bool is_plain = check.workload() == Workload::Set;
  if (is_plain) {
    const uint32_t last = reads.back();
    std::erase_if(reads, [&](uint32_t i) { return i != last && !is_final(i); });
  }
  SetElements elements = added_elements(check);
  for (const uint32_t i : reads) check_present_elements(check, i, elements);

  // Every final read must be complete; without :final? marks, the read that began last.
  if (!is_plain && check.has_final_marks()) {
    reads.erase(
        std::remove_if(reads.begin(), reads.end(), [&](uint32_t i) { return !is_final(i); }),
        reads.end());
  } else if (!is_plain) {
    doubt_last_reads(check, reads, elements);
    reads = {reads.back()};
  }
  if (reads.empty())
    return check.undecided_without_read("no final read completed, and other reads may be stale");
  for (const uint32_t i : reads)
    if (check_absent_elements(check, i, !is_plain && i == reads.back(), elements) != 0)
      check.count_observation();
}

}  // namespace ordain::check::workload
