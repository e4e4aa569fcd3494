// The bank workload: every read shows the same accounts, the same total and no negative balance.
#include "sim/check/model/bank.h"

#include <algorithm>
#include <map>
#include <set>

#include "sim/check/workload/object_check.h"

namespace ordain::check::workload {
namespace {

// Sums wrap like the machines that banks run on.
int64_t total_of(const Value& balances) {
  uint64_t sum = 0;
  for (size_t b = 1; b < balances.items().size(); b += 2)
    sum += static_cast<uint64_t>(balances.items()[b].number());
  return static_cast<int64_t>(sum);
}

void check_balances(ObjectCheck& check, uint32_t read, const Value& balances) {
  const std::vector<Value>& items = balances.items();
  for (size_t b = 1; b < items.size(); b += 2) {
    const auto words = [&] {
      return check.describe(read) + ": account " + items[b - 1].edn() + " holds " + items[b].edn();
    };
    if (items[b].is_nil()) {
      check.violation("nil balance", {read}, words());
    } else if (!items[b].is_int()) {
      check.refuse(read, "a balance must be an integer, got " + items[b].edn());
    } else if (items[b].number() < 0 && !check.options().negative_balances) {
      check.violation(
          "negative balance", {read},
          words() + "; " + check.history().option("negative-balances") + " allows that");
    }
  }
}

// Returns an account of `balances` that `others` lacks, or null.
const Value* account_not_in(const Value& balances, const Value& others) {
  for (size_t a = 0; a < balances.items().size(); a += 2)
    if (others.find(balances.items()[a]) == nullptr) return &balances.items()[a];
  return nullptr;
}

void check_accounts(ObjectCheck& check, uint32_t read, const Value& balances,
                    const Value& opening) {
  if (const Value* account = account_not_in(opening, balances))
    check.violation("missing account", {read},
                    check.describe(read) + " lacks account " + account->edn());
  if (const Value* account = account_not_in(balances, opening))
    check.violation(
        "unexpected account", {read},
        check.describe(read) + " has account " + account->edn() + ", which was never opened");
}

// Returns the total that most reads show; of equally frequent ones, the earliest.
int64_t commonest_total(const std::vector<Value>& reads) {
  std::map<int64_t, size_t> counts;
  for (const Value& balances : reads) ++counts[total_of(balances)];
  int64_t best = total_of(reads.front());
  for (const Value& balances : reads)
    if (counts[total_of(balances)] > counts[best]) best = total_of(balances);
  return best;
}

// Reports what the reads cannot show without a given initial state.
void report_guesses(ObjectCheck& check, const std::vector<Value>& reads, int64_t total) {
  const std::string option = check.history().option("initial") + " " + std::to_string(total);
  if (estimate_opening(check.history(), check.operations()).source != Opening::Source::Read)
    return check.undecided("every read totals " + std::to_string(total) +
                           ", but none precedes the transfers: " + option +
                           " confirms that the bank opened with this total");
  const auto differs = [&](const Value& balances) {
    return balances.items().size() != reads.front().items().size() ||
           account_not_in(balances, reads.front()) != nullptr;
  };
  if (std::any_of(reads.begin(), reads.end(), differs))
    check.undecided("the reads do not all show the same accounts: " + option +
                    " checks only the total, and " + check.history().option("initial") +
                    " with the opening balances requires every account");
}

}  // namespace

void check_bank(ObjectCheck& check) {
  const std::vector<uint32_t> reads = check.reads();
  if (reads.empty()) return;
  std::vector<Value> shown;
  shown.reserve(reads.size());
  for (const uint32_t i : reads) {
    const Value& result = check.op(i).result;
    if (!result.is_map() && !result.is_nil() && result.kind() != Value::Kind::Vector)
      check.refuse(i, "a read of a bank must return a map of balances");
    shown.push_back(canonical_balances(result));
  }
  const Value opening = canonical_balances(check.initial());
  const int64_t total = opening.is_map()   ? total_of(opening)
                        : opening.is_int() ? opening.number()
                                           : commonest_total(shown);
  for (size_t r = 0; r < reads.size(); ++r) {
    check.count_observation();
    check_balances(check, reads[r], shown[r]);
    if (opening.is_map()) check_accounts(check, reads[r], shown[r], opening);
    if (const int64_t sum = total_of(shown[r]); sum != total)
      check.violation("wrong total", {reads[r]},
                      check.describe(reads[r]) + ": the balances add up to " + std::to_string(sum) +
                          ", not " + std::to_string(total) +
                          (opening.is_nil() ? " as in other reads" : ""));
  }
  if (opening.is_nil()) report_guesses(check, shown, total);
}

}  // namespace ordain::check::workload
