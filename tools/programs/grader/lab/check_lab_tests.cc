#include <set>

#include "sim/base/quirks/scenarios.h"
#include "sim/base/quirks/simulator.h"
#include "sim/base/strings.h"
#include "sim/explore/strategy/strategy.h"
#include "sim/program/declarations.h"
#include "sim/run/engine_version.h"
#include "sim/scenario/additions.h"
#include "sim/scenario/json_reader.h"
#include "sim/world/driver_node.h"
#include "tools/files/lab_facts.h"
#include "tools/files/path_claims.h"
#include "tools/files/read_file.h"
#include "tools/process/lies_in.h"
#include "tools/programs/grader/cluster_tests.h"
#include "tools/programs/grader/finding.h"
#include "tools/programs/grader/lab/lab_checks.h"

namespace ordain::grader {
namespace {

class LabTestChecker : LabChecker {
 public:
  LabTestChecker(const Value& tree, Lab& lab, const Registry& registry, Reading& reading,
                 const Warn& warn)
      : LabChecker(tree, lab, reading), registry_(registry), warn_(warn) {}

  void check() {
    const Value* tests = tree_.find("tests");
    if (tests != nullptr && tests->is(Value::Kind::array) && lab_.tests.empty()) {
      problem("/tests", "the lab has no tests");
    }
    const size_t before = reading_.count();
    hosting::read_declarations({tree_}, reading_);
    if (reading_.count() > before) return;  // each scenario would repeat these errors
    for (size_t i = 0; i < lab_.tests.size(); ++i) {
      lab_.tests[i].number = i + 1;
      check_test(lab_.tests[i], "/tests/" + std::to_string(i));
    }
    if (!all_loaded_) return;  // the names of the rules come from the scenarios' protocols
    for (const GraderRule& each : grader_rules()) rules_.insert(each.rule.name);
    const std::vector<std::string> rules(rules_.begin(), rules_.end());
    check_keys("/rules", "rule", rules);
    for (size_t i = 0; i < lab_.tests.size(); ++i) {
      check_keys("/tests/" + std::to_string(i) + "/hints", "rule", rules);
    }
  }

 private:
  void require_known(const std::string& pointer, const std::string& what, const std::string& name,
                     const std::vector<std::string>& known) {
    constexpr size_t kMostListed = 40;
    if (std::find(known.begin(), known.end(), name) != known.end()) return;
    const bool listed = !known.empty() && known.size() <= kMostListed;
    problem(pointer, "unknown " + what + " " + to_json(shortened(name, 60)),
            listed ? "one of: " + join(known, ", ") : "", reading_.suggest(name, known));
  }

  void check_text(const std::string& pointer, const std::string& what,
                  const std::vector<std::string>& known) {
    if (!has(pointer, Value::Kind::string)) return;
    require_known(pointer, what, tree_.at_pointer(pointer)->text, known);
  }

  void check_keys(const std::string& pointer, const std::string& what,
                  const std::vector<std::string>& known) {
    if (!has(pointer, Value::Kind::object)) return;
    for (const Key& key : tree_.at_pointer(pointer)->keys) {
      require_known(pointer + pointer_step(key.name), what, key.name, known);
    }
  }

  void check_test(LabTest& test, const std::string& at) {
    if (!has(at, Value::Kind::object)) return;
    for (size_t i = 0; i < test.needs.size(); ++i) {
      check_text(at + "/needs/" + std::to_string(i), "earlier test", names_);
    }
    const bool repeated = std::count(names_.begin(), names_.end(), test.name) > 0;
    if (has(at + "/name", Value::Kind::string) && (repeated || test.name.empty())) {
      problem(at + "/name", repeated ? "an earlier test has this name" : "the name is empty");
    }
    names_.push_back(test.name);
    const auto given = [&](const char* key) { return tree_.at_pointer(at + key) != nullptr; };
    std::string task;
    if (int{given("/scenario")} + int{given("/cluster")} + int{given("/expose")} +
            int{given("/catch")} !=
        1) {
      all_loaded_ = false;
      return problem(at,
                     R"(a test needs exactly one of "scenario", "cluster", "expose" and "catch")");
    }
    if (given("/cluster")) return check_cluster_test(test, at);
    if (given("/nemesis")) problem(at + "/nemesis", R"(this applies only with "cluster")");
    if (test.expose) {
      task = "/expose";
      test.scenario_file = test.expose->scenario;
      check_path(at + "/expose/answer");
    } else if (test.catches) {
      task = "/catch";
      test.scenario_file = test.catches->scenario;
      check_path(at + "/catch/answers");
    }
    if (!load(test, at + task + "/scenario")) {
      all_loaded_ = false;
      return;
    }
    const Protocol& protocol = *registry_.find(test.scenario.protocol);
    add_rules(test, protocol);
    test.runs_program() ? check_program_test(test, at, protocol)
                        : check_answer_test(test, at, task, protocol);
  }

  void add_rules(const LabTest& test, const Protocol& protocol) {
    for (const PropertyEntry& property : all_properties(protocol, test.scenario.group().plan))
      rules_.insert(property.name);
  }

  void check_cluster_test(LabTest& test, const std::string& at) {
    const std::string pointer = at + "/cluster";
    const bool others_loaded = std::exchange(all_loaded_, false);
    if (!check_path(pointer)) return;
    test.scenario_file = test.cluster = std::filesystem::path(test.cluster).lexically_normal();
    const std::filesystem::path path = resolved_path(lab_.file(test.cluster));
    std::error_code ignored;
    if (!is_regular_file(path, ignored) ||
        !equivalent(path.parent_path(), lab_.file("."), ignored)) {
      return problem(pointer, "expected a cluster file beside lab.json");
    }
    if (test.limits.others.stable_latency) {
      problem(at + "/limits/stable_latency", R"(this applies only with "scenario")");
    }
    if (has(at + "/nemesis", Value::Kind::array)) test.nemesis.emplace_back("none");  // if empty
    test.progress.ok = std::max<uint64_t>(test.progress.ok, 1);  // Ordain's facts are no progress
    try {
      const Registry registry =
          load_cluster_test(lab_, EngineRules::of_engine(lab_.engine), test, warn_);
      keep_engine_rules(test, registry);
      const Protocol& protocol = *registry.find(test.scenario.protocol);
      add_rules(test, protocol);
      check_program_test(test, at, protocol);
      all_loaded_ = others_loaded;
    } catch (const InputError& error) {
      report_once(pointer, error);
    }
  }

  // Without the reference, `ordain run` would not check the scenario as the grader does.
  void require_lab_facts(const Value& scenario, const std::filesystem::path& file,
                         const std::string& path) const {
    const bool declares = tree_.find("facts") != nullptr || lab_.driver;
    if (!declares || scenario.at_pointer("/config/facts") != nullptr) return;
    const std::string lab =
        std::filesystem::path("lab.json").lexically_relative(file.lexically_normal().parent_path());
    throw InputError(path, Problem{"/config", "the scenario does not use the lab's facts", "",
                                   "add \"facts\": " + to_json(lab)});
  }

  bool load(LabTest& test, const std::string& pointer) {
    if (!check_path(pointer)) return false;
    const std::string path = lab_.file(test.scenario_file);
    if (!lies_in(resolved_path(lab_.file(".")), resolved_path(path))) {
      problem(pointer, "the path leads out of the lab's folder", "", "copy the file into it");
      return false;
    }
    try {
      Value scenario = read_json(read_text_file(path, kMaxFileBytes), path);
      if (test.runs_program()) require_lab_facts(scenario, test.scenario_file, path);
      copy_lab_facts(tree_, scenario);
      keep_loading_rules(scenario);
      test.scenario = read_scenario(std::move(scenario), path, registry_, test.settings);
      require_one_group(test.scenario, "a lab");
      keep_engine_rules(test, registry_);
      return true;
    } catch (const InputError& error) {
      report_once(pointer, error);
      return false;
    }
  }

  // Some rules decide how a scenario is read. Labs from before time scales keep the scaled swarm
  // with which later releases graded them, unless overrides turned that off.
  void keep_loading_rules(Value& scenario) const {
    const EngineRules rules = EngineRules::of_engine(lab_.engine);
    const auto has_key = [&](const char* key) { return scenario.find(key) != nullptr; };
    if (!rules.are_old() || rules.has(quirk::inexact_rules)) return;
    if (!scenario.is(Value::Kind::object) || has_key("fault_semantics") || has_key("repro")) return;
    if (rules.has(quirk::fixed_time_scale) && !has_key("overrides")) return;
    scenario.set("fault_semantics", Value::string(std::string(rules.name())));
  }

  // The thresholds of an older lab depend on how its engine ran programs, and the answers on its
  // seeds, which only exact rules preserve. Without those, it keeps the marks that 0.11 gave.
  void keep_engine_rules(LabTest& test, const Registry& registry) const {
    constexpr std::string_view kInexactLabs = "0.11";
    EngineRules rules = EngineRules::of_engine(lab_.engine);
    if (rules.has(quirk::inexact_rules) && !registry.find(test.scenario.protocol)->runs_programs)
      rules = EngineRules::of_engine(kInexactLabs);
    if (rules.are_old() && test.scenario.tree.find("fault_semantics") == nullptr) {
      test.scenario = read_scenario(test.scenario.tree, lab_.file(test.scenario_file), registry,
                                    {"/fault_semantics=\"" + std::string(rules.name()) + "\""});
    }
  }

  void report_once(const std::string& pointer, const InputError& error) {
    for (const Problem& each : error.problems()) {
      std::string text = InputError(error.source(), each).what();
      if (reported_.insert(text).second) problem(pointer, std::move(text));
    }
  }

  // The `progress` of a search applies to the sum of its runs, so each run has only `each_run`.
  Value bounds_of(const LabTest& test, const std::string& at) const {
    const auto stated = [&](const char* key) {
      return has(at + key, Value::Kind::object) ? *tree_.at_pointer(at + key) : Value::object();
    };
    Value progress = stated("/progress"), limits = stated("/limits");
    if (test.progress.ok > 0) progress.set("ok", Value::number(std::to_string(test.progress.ok)));
    if (test.search) progress = Value::object().with("facts", stated("/search/each_run"));
    limits.erase("events");  // the scenario has its own key
    Value out = Value::object().with("progress", progress).with("limits", limits);
    if (test.search) out.set("in_search", Value::boolean(true));
    return out;
  }

  void check_program_test(LabTest& test, const std::string& at, const Protocol& protocol) {
    if (!protocol.runs_programs) {
      return problem(at + "/scenario", "the protocol \"" + protocol.name + "\" runs no program", "",
                     "write a scenario with `ordain test --save-scenario`");
    }
    test.bounds = bounds_of(test, at);
    std::vector<std::string> facts;
    for (const FactType* type : all_facts(protocol, test.scenario.group().plan))
      facts.emplace_back(type->name);
    check_keys(at + "/progress/facts", "fact", facts);
    check_keys(at + "/limits/facts", "fact", facts);
    check_keys(at + "/search/each_run", "fact", facts);
    if (!lab_.driver && driver_node(test.scenario.nodes).valid()) {
      problem(at + "/scenario", "the scenario needs a driver", "", R"(add "driver" to the lab)");
    }
    const ScenarioGroup& group = test.scenario.group();
    for (const PropertyEntry& each : additions_to(protocol, group.plan).properties) {
      const bool is_skipped = each.kind == PropertyKind::eventually && !test.scenario.liveness.on;
      if (!is_skipped || !is_listed(each.name, group.properties)) continue;
      problem(at, "the rule " + each.name + " needs the liveness phase", "",
              R"(remove "liveness": false)");
    }
    if (test.search) check_search(*test.search, at);
    if (test.progress.ok > 0 && test.scenario.group().plan.clients == 0) {
      problem(at + "/progress/ok", "the scenario has no clients, so no operation can succeed");
    }
    if (lab_.driver && test.limits.others.messages_per_operation && group.plan.clients == 0) {
      problem(at + "/limits/messages_per_operation", "a driver's requests are not operations", "",
              R"(use "messages")");
    }
  }

  void check_search(const SearchTask& search, const std::string& at) {
    check_text(at + "/search/strategy", "strategy", names_of(strategies()));
    if (search.events == 0 && search.hidden_events == 0) {
      problem(at + "/search", "the search has no budget", "", R"(add "events": 20000)");
    }
    for (const char* key : {"/seeds", "/hidden_seeds"}) {
      if (tree_.at_pointer(at + key) == nullptr) continue;
      problem(at + key, "a search chooses its own seeds", "", "remove this key");
    }
  }

  void check_answer_test(const LabTest& test, const std::string& at, const std::string& task,
                         const Protocol& protocol) {
    if (protocol.runs_programs) {
      return problem(at + task + "/scenario", "programs have no mutants", "",
                     "use a built-in protocol, such as \"raft\"");
    }
    for (const char* key : {"/progress", "/limits/messages", "/limits/messages_per_operation",
                            "/limits/facts", "/limits/disk_bytes", "/search"}) {
      if (tree_.at_pointer(at + key) != nullptr) problem(at + key, "this applies only to programs");
    }
    const std::vector<std::string>& allow = test.expose ? test.expose->allow : test.catches->allow;
    for (size_t i = 0; i < allow.size(); ++i) {
      if (allow[i].starts_with('/')) continue;
      problem(at + task + "/allow/" + std::to_string(i),
              "expected a JSON pointer, such as \"/config/election_timeout\"");
    }
    const std::vector<std::string> mutants = names_of(protocol.mutants);
    check_text(at + "/expose/mutant", "mutant", mutants);
    check_text(at + "/expose/violates", "property", names_of(protocol.properties));
    if (!has(at + "/catch/mutants", Value::Kind::array)) return;
    const std::vector<std::string>& listed = test.catches->mutants;
    for (size_t i = 0; i < listed.size(); ++i) {
      check_text(at + "/catch/mutants/" + std::to_string(i), "mutant", mutants);
    }
    if (listed.empty() || std::set(listed.begin(), listed.end()).size() < listed.size()) {
      problem(at + "/catch/mutants", "list at least one mutant, and each only once");
    } else if (test.catches->hidden > listed.size()) {
      problem(at + "/catch/hidden", "the list has only " + std::to_string(listed.size()));
    }
  }

  const Registry& registry_;
  const Warn& warn_;
  std::vector<std::string> names_;  // of the tests so far
  std::set<std::string> rules_;
  std::set<std::string> reported_;  // errors of scenarios, which several tests may share
  bool all_loaded_ = true;
};

}  // namespace

void check_lab_tests(const Value& tree, Lab& lab, const Registry& registry, Reading& reading,
                     const Warn& warn) {
  LabTestChecker(tree, lab, registry, reading, warn).check();
}

}  // namespace ordain::grader
