#include "tools/cli/options/fault_options.h"

#include <filesystem>

#include "protocols/builtin.h"
#include "sim/base/error.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/fault_account.h"
#include "sim/scenario/swarm/default_ranges.h"
#include "sim/scenario/swarm/exact_swarm.h"
#include "sim/scenario/swarm_ranges.h"
#include "sim/scenario/systems.h"

namespace ordain::cli {

Warnings intolerance_warnings(const Registry& registry, const FaultSelection& named,
                              const Scenario& scenario) {
  if (!named.is_exact() || scenario.nodes.subject() != TestSubject::protocol ||
      named.has_only({NemesisKind::automatic, NemesisKind::none}))
    return {};
  std::vector<Scenario> samples = sample_ranges(scenario, registry);
  samples.push_back(scenario);
  std::vector<std::string> words;
  for (const SelectedFault& fault : named.all()) {
    if (!default_swarm::tolerates_named_fault(samples, *fault.row, registry))
      words.push_back(fault.word);
  }
  const std::string consequence = ", so a violation need not be a bug";
  if (!words.empty())
    return {{usual_name(*registry.find(scenario.protocol)) + " does not claim to tolerate " +
             join(words, ", ") + " here" + consequence}};
  if (!default_swarm::has_timing_demands(scenario, registry)) return {};
  return {{scenario.name + " has deadlines that may fit only its own faults" + consequence}};
}

void add_fault_options(CLI::App& verb, std::vector<std::string>& words, FaultOption& given,
                       const std::string& choices) {
  const auto add = [&](FaultOption option, const std::string& about) {
    const CLI::callback_t take = [&verb, &words, &given, option](const CLI::results_t& values) {
      // CLI11's own message for this would not name a hidden option.
      if (verb.count("--faults") > 0 && verb.count("--nemesis") > 0)
        throw InputError("--nemesis", Problem{"", "it excludes --faults", "", "remove it"});
      words = values;
      given = option;
      return true;
    };
    return verb.add_option(flag_of(option), take, about)->take_all()->option_text("KIND,...");
  };
  add(FaultOption::faults,
      "inject only these, such as crash,partition,loss; the kinds are " + choices);
  add(FaultOption::nemesis, "the same as --faults, in Maelstrom's words");
}

void add_fault_options(CLI::App& verb, ScenarioRequest& request) {
  add_fault_options(verb, request.faults, request.fault_option,
                    join(fault_words(TestSubject::protocol), ", ") +
                        ". auto samples those that the protocol tolerates");
  for (const char* flag : {"--faults", "--nemesis"}) verb.get_option(flag)->delimiter(',');
  verb.get_option("--nemesis")->group("");  // only older tokens and resume files need it
}

void require_commas_in_faults(const std::vector<std::string>& words) {
  for (size_t i = 0; i + 2 < words.size() && words[i] != "--"; ++i) {
    if (words[i] != "--faults" || (i > 0 && words[i - 1] == "--arg")) continue;
    const std::string &list = words[i + 1], &next = words[i + 2];
    std::error_code ignored;
    const bool is_fault = is_listed(next, fault_words(TestSubject::protocol)) ||
                          is_listed(next, fault_words(TestSubject::cluster));
    if (!is_fault || std::filesystem::exists(next, ignored) ||
        builtin_registry().find(next) != nullptr)
      continue;
    throw InputError("--faults",
                     Problem{"", "a space ends the list of faults", "",
                             "write --faults " + list + (list.ends_with(',') ? "" : ",") + next});
  }
}

Warnings fault_warnings(const Registry& registry, const FaultSelection& named,
                        const Scenario& scenario, const Conclusion& conclusion,
                        bool is_one_of_several) {
  const Evidence& runs = conclusion.evidence;
  Warnings out = intolerance_warnings(registry, named, scenario);
  std::vector<std::string> lines;
  // Only a single seed passes without a kind that it should have sampled.
  if (std::string idle = idle_named_kinds(runs); !idle.empty() && conclusion.passed() &&
                                                 !is_one_of_several &&
                                                 scenario.expect.verdict == Verdict::pass)
    lines.push_back(std::move(idle));
  if (std::string added = added_faults_warning(named, scenario, runs); !added.empty())
    lines.push_back(std::move(added));
  for (const std::string& line : lines)
    out.push_back({line + (is_one_of_several ? " (in " + scenario.name + ")" : "")});
  return out;
}

}  // namespace ordain::cli
