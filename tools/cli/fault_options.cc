#include "tools/cli/fault_options.h"

#include "sim/base/text.h"
#include "sim/explore/campaign/fault_account.h"
#include "sim/scenario/exact_swarm.h"
#include "sim/scenario/swarm_ranges.h"
#include "tools/cli/program_options.h"
#include "tools/files/changed_command.h"
#include "tools/files/warnings.h"

namespace ordain::cli {
namespace {

void warn_of_intolerance(const FaultSelection& named, const Scenario& scenario) {
  if (!named.is_exact() || scenario.nodes.subject() != TestSubject::protocol ||
      named.has_only({NemesisKind::automatic, NemesisKind::none}))
    return;
  std::vector<Scenario> samples = sample_ranges(scenario, bound_registry());
  samples.push_back(scenario);
  for (const SelectedFault& fault : named.all()) {
    if (default_swarm::tolerates_named_fault(samples, *fault.row, bound_registry())) continue;
    report_warning("--faults " + fault.word + ": " + scenario.protocol +
                   " does not claim to tolerate this fault here, so a violation need not be a bug");
  }
}

}  // namespace

void add_fault_options(CLI::App& verb, std::vector<std::string>& words, FaultOption& given,
                       const std::string& choices) {
  const auto add = [&](FaultOption option, const std::string& about) {
    const CLI::callback_t take = [&words, &given, option](const CLI::results_t& values) {
      words = values;
      given = option;
      return true;
    };
    return verb.add_option(flag_of(option), take, about)->take_all()->option_text("KIND,...");
  };
  CLI::Option* exact =
      add(FaultOption::faults,
          "inject only these, such as crash,partition,loss; the kinds are " + choices);
  add(FaultOption::nemesis,
      "the older form of --faults, with Maelstrom's words; a run may lack a named fault, or have "
      "others")
      ->excludes(exact);
}

void add_fault_options(CLI::App& verb, ScenarioRequest& request) {
  add_fault_options(verb, request.faults, request.fault_option,
                    join(fault_words(TestSubject::protocol), ", ") +
                        ". auto samples those that the protocol tolerates");
  for (const char* flag : {"--faults", "--nemesis"}) verb.get_option(flag)->delimiter(',');
}

void warn_of_faults(const FaultSelection& named, const Scenario& scenario, const Evidence& runs,
                    bool is_one_of_several) {
  warn_of_intolerance(named, scenario);
  std::vector<std::string> lines = unmet_fault_warnings(named, runs);
  if (std::string added = added_faults_warning(named, scenario, runs); !added.empty())
    lines.push_back(std::move(added));
  for (std::string& line : lines) line += is_one_of_several ? " (in " + scenario.name + ")" : "";
  if (!lines.empty() && !named.is_exact()) {
    lines.back() += changed_command(
        "to get exactly the named faults",
        {.dropped = {{"--nemesis"}}, .added = {"--faults", join(named.exact_words(), ",")}});
  }
  for (const std::string& line : lines) report_warning(line);
}

}  // namespace ordain::cli
