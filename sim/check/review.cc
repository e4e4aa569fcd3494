#include "sim/check/review.h"

#include <algorithm>

#include "sim/base/encode.h"
#include "sim/base/named_counts.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"

namespace ordain::detail {
namespace {

Transaction requested_parts(const OpEvent& op) {
  Transaction out;
  if (op.function != Function::txn || !op.body.is<Transaction>()) return out;
  for (const TransactionPart& part : op.body.as<Transaction>()) {
    const bool is_write = part.kind == PartKind::write;
    out.add({part.kind, is_write, part.key, is_write ? part.value : 0});
  }
  return out;
}

bool has_same_parts(const Transaction& a, const Transaction& b) {
  return std::equal(a.begin(), a.end(), b.begin(), b.end(), [](const auto& x, const auto& y) {
    return x.kind == y.kind && x.key == y.key && x.value == y.value;
  });
}

class WellFormedHistory final : public PropertyOf<WellFormedHistory> {
 public:
  explicit WellFormedHistory(uint32_t servers) : servers_(servers) {}

  std::string_view name() const override { return kWellFormed; }
  std::vector<const FactType*> facts() const override { return {}; }
  void on_fact(const FactEvent& /*event*/, Report& /*report*/) override {}
  bool wants_operations() const override { return true; }
  void on_operation(const OpRecord& record, Report& report) override {
    if (record.client.value < servers_) return;
    const OpEvent& op = record.op;
    const std::string_view mistake = take(op, clients_[record.client.value - servers_]);
    if (mistake.empty()) return;
    report.violated(name(),
                    "c" + std::to_string(record.client.value - servers_ + 1) + "'s operation " +
                        std::to_string(op.number) + " " + std::string(mistake),
                    record.event, record.time, record.client, mistake);
  }
  void on_lifecycle(NodeId node, Lifecycle change, const FactEvent& /*place*/,
                    Report& /*report*/) override {
    if (change == Lifecycle::crashed && node.value >= servers_)
      clients_[node.value - servers_] = {.has_crashed = true};
  }
  bool encode(Encoder& out) const override {
    for (const auto& [number, client] : clients_) {
      out.word(number);
      ordain::encode(out, client.has_crashed);
      ordain::encode(out, client.used);
      ordain::encode(out, client.open);
    }
    return true;
  }

 private:
  struct Client {
    // A crash loses the events that wait for the client's disk, and may reset its numbers.
    bool has_crashed = false;
    std::set<uint64_t> used{};
    std::map<uint64_t, Transaction> open{};
  };

  // Returns what is wrong with the event, or "".
  static std::string_view take(const OpEvent& op, Client& client) {
    if (op.phase == OpPhase::invoke) {
      client.open[op.number] = requested_parts(op);
      if (client.has_crashed) return "";
      if (op.number == 0) return "was invoked, but numbers count from 1";
      return client.used.insert(op.number).second ? "" : "was invoked twice";
    }
    const auto invoked = client.open.extract(op.number);
    if (invoked.empty()) {
      if (client.has_crashed) return "";
      return client.used.contains(op.number) ? "ended twice" : "ended, but was never invoked";
    }
    if (op.phase != OpPhase::ok || has_same_parts(invoked.mapped(), requested_parts(op))) return "";
    return "succeeded with other parts than it was invoked with; only the results of its reads may "
           "differ";
  }

  uint32_t servers_;
  std::map<uint32_t, Client> clients_;
};

}  // namespace

std::unique_ptr<Property> well_formed_history(uint32_t servers) {
  return std::make_unique<WellFormedHistory>(servers);
}

std::vector<std::string> Registration::all_mistakes() const {
  std::vector<std::string> out(mistakes.begin(), mistakes.end());
  out.insert(out.end(), wrong_entries.begin(), wrong_entries.end());
  if (!unregistered.names) return out;
  for (const std::string& name : *unregistered.names)
    out.push_back(name + " is missing, because it was added after registry.add()");
  return out;
}

void Registration::begin_review() {
  is_reviewed = true;
  unregistered.names = std::make_shared<std::set<std::string>>();
}

void Registration::note_entry(std::string_view name) const {
  if (unregistered.names) unregistered.names->emplace(name);
}

void Registration::note_own_property(std::string_view name) {
  note_entry(name);
  own_properties.emplace(name, nullptr);
}

void Findings::add(const Findings& more) {
  add_counts(inputs, more.inputs);
  is_exhaustive |= more.is_exhaustive;
  add_counts(carried_records, more.carried_records);
  runs_without_liveness_property += more.runs_without_liveness_property;
  runs_ending_in_recovery += more.runs_ending_in_recovery;
  by_type.runs += more.by_type.runs;
  for (const auto member : kTypeCounts) add_counts(by_type.*member, more.by_type.*member);
}

std::map<std::string, uint64_t> Findings::records() const {
  std::map<std::string, uint64_t> out = carried_records;
  for (const auto& [name, times] : by_type.writes) out[name] += times;
  return out;
}

std::string missing_inputs_text(const std::map<std::string, uint64_t>& inputs,
                                TestSubject subject) {
  std::string out;
  for (const auto& [text, runs] : inputs) {
    if (runs == 0 && text.find("; ") != text.npos) return text;  // it has its own remedy
    if (runs == 0) out += text + "; ";
  }
  if (out.empty()) return out;
  if (subject == TestSubject::cluster) {
    return out + R"(correct its log pattern, test until the line occurs, or exclude the invariant )"
                 R"(with "-NAME" in /properties)";
  }
  if (subject == TestSubject::workload)
    return out + R"(report it, or exclude the invariant with "-NAME" in /properties)";
  return out + R"(report it, exclude the property with "-NAME" in /properties, or list a )"
               "forbidden or rare fact in the protocol's coverage_exceptions";
}

void Reviewer::watch(const Property& property, const Registration& registration, Findings& out) {
  const auto own = registration.own_properties.find(property.name());
  // A probe that is never reached has its own row in the report.
  if (own == registration.own_properties.end() || property.kind() == PropertyKind::sometimes)
    return;
  std::vector<const FactType*> inputs =
      own->second != nullptr ? std::vector{own->second} : property.facts();
  std::erase_if(inputs, [&](const FactType* fact) {
    return is_listed(fact->name, registration.optional_facts);
  });
  if (property.wants_operations()) inputs.push_back(nullptr);
  if (inputs.empty()) return;
  std::vector<std::string> names;
  names.reserve(inputs.size());
  for (const FactType* fact : inputs)
    names.push_back(fact != nullptr ? "the fact " + std::string(fact->name) : "an operation");
  // Saved campaigns count by this text, so a resumed one must not word it otherwise.
  const std::string text =
      "no node reported " + join(names, " or ") + ", which " + own->first + " checks";
  out.inputs.try_emplace(text);
  for (const FactType* fact : inputs) awaited_.emplace_back(fact, text);
}

std::vector<const FactType*> Reviewer::facts() const {
  std::vector<const FactType*> out;
  for (const auto& [fact, text] : awaited_) {
    if (fact != nullptr) out.push_back(fact);
  }
  return out;
}

void Reviewer::on_input(const FactType* fact, Findings& out) {
  std::erase_if(awaited_, [&](const auto& awaited) {
    if (awaited.first == fact) out.inputs[awaited.second] = 1;
    return awaited.first == fact;
  });
}

}  // namespace ordain::detail
