#include "tools/programs/grader/answer.h"

#include <ordain/run.h>

#include <algorithm>
#include <filesystem>

#include "sim/base/strings.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/swarm_ranges.h"
#include "tools/files/path_claims.h"
#include "tools/files/read_file.h"
#include "tools/process/lies_in.h"

namespace ordain::grader {
namespace {

constexpr uint64_t kMostAnswerClients = 20;
constexpr uint64_t kMostPendingEvents = 100'000;

constexpr std::string_view kFreeKeys[] = {"nodes",     "clients",  "network",  "disk", "clocks",
                                          "faults",    "max_down", "duration", "seed", "liveness",
                                          "overrides", "buggify",  "shutdowns"};
constexpr std::string_view kIgnoredKeys[] = {"$schema",    "name",    "about",      "mutants",
                                             "properties", "reach",   "limits",     "repro",
                                             "expect",     "explore", "keep_faults"};

// The grader may be root, so it follows no link to a file that the student could not read.
Value read_answer_file(const std::string& folder, const std::string& file) {
  namespace fs = std::filesystem;
  const fs::path path = fs::path(folder) / file;
  std::error_code ignored;
  const fs::file_status status = fs::symlink_status(path, ignored);
  if (!fs::exists(status)) throw InputError(file, Problem{"", "the file is missing", "", ""});
  if (!fs::is_regular_file(status) || !lies_in(resolved_path(folder), resolved_path(path))) {
    throw InputError(file, Problem{"", "this is not a regular file of the submission", "", ""});
  }
  try {
    Value tree = read_json(read_text_file(path.string(), kMaxFileBytes), file);
    if (tree.is(Value::Kind::object)) return tree;
    throw InputError(file, Problem{"", "expected a scenario, got " + describe(tree), "", ""});
  } catch (const InputError& error) {
    throw InputError(file, error.problems());
  }
}

bool has_key_anywhere(const Value& tree, const std::string& key) {
  return tree.find(key) != nullptr ||
         std::any_of(tree.items.begin(), tree.items.end(),
                     [&](const Value& item) { return has_key_anywhere(item, key); });
}

// Finds the settings in which an answer differs from the lab's scenario without permission.
class AnswerChecker {
 public:
  AnswerChecker(const Value& base, const AnswerLimits& limits, const Protocol& protocol)
      : base_(base), allowed_(limits.allow) {
    for (const std::string_view key : kFreeKeys) allowed_.push_back("/" + std::string(key));
    for (const ShrinkableSetting& each : protocol.shrinkable) {
      allowed_.push_back("/config" + each.pointer);
    }
    const Value* ranges = base.at_pointer("/swarm/config");  // a repro has their sampled values
    for (size_t i = 0; ranges != nullptr && i < ranges->keys.size(); ++i) {
      for (std::string& pointer : range_pointers(ranges->keys[i].name, ranges->items[i])) {
        allowed_.push_back(std::move(pointer));
      }
    }
    for (const Field& field : protocol.config->fields()) defaults_.set(field.key, field.fallback);
  }

  std::vector<Problem> problems(const Value& answer) {
    const At root{answer};
    for (size_t i = 0; i < answer.keys.size(); ++i) {
      const std::string& key = answer.keys[i].name;
      if (is_listed(key, kIgnoredKeys)) continue;
      check_fault_model(root.key(i));
      if (key != "swarm") check_setting(root.key(i));
    }
    const Value* ranges = answer.at_pointer("/swarm/config");
    for (size_t i = 0; ranges != nullptr && i < ranges->keys.size(); ++i) {
      const std::string& key = ranges->keys[i].name;
      const At range{ranges->items[i], nullptr, "/swarm/config" + pointer_step(key)};
      for (const std::string& pointer : range_pointers(key, range.value)) {
        if (!is_allowed(pointer) || is_beyond_model(pointer.substr(pointer.rfind('/') + 1))) {
          refuse(range);
        }
      }
    }
    return reading_.problems();
  }

 private:
  bool is_allowed(const std::string& pointer) const {
    return std::any_of(allowed_.begin(), allowed_.end(), [&](const std::string& prefix) {
      return pointer == prefix || pointer.starts_with(prefix + "/");
    });
  }

  // With these two settings, correct protocols fail on some seeds and not on others.
  bool is_beyond_model(const std::string& key) const {
    return (key == "corruption" || key == "budget") && !has_key_anywhere(base_, key);
  }

  void check_fault_model(const At& at) {
    for (size_t i = 0; i < at.value.items.size(); ++i) {
      const bool is_member = i < at.value.keys.size();
      const At inner = is_member ? at.key(i) : at.element(i);
      const bool is_default = inner.value.text == "detected" || inner.value.text == "minority";
      if (is_member && !is_default && is_beyond_model(at.value.keys[i].name)) refuse(inner);
      check_fault_model(inner);
    }
  }

  void check_setting(const At& at) {
    const std::string pointer = at.pointer();
    const auto equals = [&](const Value* other) {
      return other != nullptr && write_value_inline(*other) == write_value_inline(at.value);
    };
    if (is_allowed(pointer) || equals(base_.at_pointer(pointer))) return;
    if (pointer.starts_with("/config/") && equals(defaults_.at_pointer(pointer.substr(7)))) return;
    if (!at.value.is(Value::Kind::object)) return refuse(at);
    for (size_t i = 0; i < at.value.keys.size(); ++i) check_setting(at.key(i));
  }

  void refuse(const At& at) {
    const Value* given = base_.at_pointer(at.pointer());
    std::vector<std::string> free(std::begin(kFreeKeys), std::end(kFreeKeys));
    free.emplace_back("swarm");
    std::string advice = did_you_mean(at.pointer().substr(1), free);
    if (given != nullptr) advice = "use " + shortened(write_value_inline(*given), 60);
    reading_.problem(at, "the lab does not let an answer change this", "",
                     advice.empty() ? "remove it" : advice);
  }

  const Value& base_;
  std::vector<std::string> allowed_;
  Value defaults_ = Value::object();
  Reading reading_;
};

const AnswerLimits& answer_limits(const LabTest& test) {
  if (test.expose) return *test.expose;
  return test.catches.value();
}

}  // namespace

Answer::Answer(const Grading& grading, const LabTest& test, const std::string& file)
    : grading_(grading), test_(test), limits_(answer_limits(test)), file_(file) {
  const Value& base = test.scenario.tree;
  const Value answer = read_answer_file(grading.submission, file);
  const Protocol& protocol = *grading.registry.find(test.scenario.protocol);
  std::vector<Problem> problems = AnswerChecker(base, limits_, protocol).problems(answer);
  if (!problems.empty()) throw InputError(file, std::move(problems));
  tree_ = answer.find("protocol") != nullptr ? answer : base;
  for (size_t i = 0; i < answer.keys.size(); ++i) tree_.set(answer.keys[i].name, answer.items[i]);
  for (const std::string_view key : kIgnoredKeys) tree_.erase(key);
  tree_.set("name", Value::string(std::filesystem::path(file).stem().string()));
  for (const char* key : {"properties", "fault_semantics"}) {
    if (const Value* value = base.find(key)) tree_.set(key, *value);
  }
  tree_.set("limits", Value::object()
                          .with("events", Value::number(std::to_string(test.limits.events)))
                          .with("waiting", Value::number(std::to_string(kMostPendingEvents))));
}

Scenario Answer::scenario(const std::string& mutant) const {
  Value tree = tree_;
  if (!mutant.empty()) tree.set("mutants", Value::strings({mutant}));
  return read_scenario(std::move(tree), file_, grading_.registry);
}

PreparedRun Answer::prepare(const Scenario& loaded, uint64_t seed) const {
  PreparedRun out = api::prepare(grading_.registry, loaded, seed);
  const Scenario &run = out.scenario, &base = test_.scenario;
  const auto require = [&](bool holds, const char* place, const std::string& allowed) {
    if (!holds) throw InputError(file_, Problem{place, "the lab allows " + allowed, "", ""});
  };
  const uint32_t nodes = std::max(limits_.max_nodes, base.group().plan.servers);
  const uint64_t clients = std::max<uint64_t>(kMostAnswerClients, base.group().plan.clients);
  const Duration duration = std::max(limits_.max_duration, base.duration);
  require(run.group().plan.servers <= nodes, "/nodes", "at most " + std::to_string(nodes));
  require(run.group().plan.clients <= clients, "/clients/count",
          "at most " + std::to_string(clients));
  require(run.duration <= duration, "/duration", "at most " + format_duration(duration));
  // A tight bound would make any slow run look like a bug.
  require(!run.liveness.on || run.liveness.bound >= base.liveness.bound, "/liveness",
          "false, or a bound of at least " + format_duration(base.liveness.bound));
  return out;
}

std::vector<uint64_t> Answer::seeds() const {
  std::vector<uint64_t> out{scenario("").seed};
  std::remove_copy(test_.seeds.begin(), test_.seeds.end(), std::back_inserter(out),
                   uint64_t{out.front()});
  for (const uint64_t seed : grading_.secret.hidden_seeds(test_)) out.push_back(seed);
  return out;
}

}  // namespace ordain::grader
