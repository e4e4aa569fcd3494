#include "protocols/cluster/log_facts.h"

#include <algorithm>

#include "protocols/cluster/known_failures.h"
#include "sim/base/quirks/runner.h"
#include "sim/base/text.h"
#include "sim/base/text_encoding.h"
#include "sim/check/probe.h"
#include "sim/core/dotted_address.h"
#include "sim/core/node_error.h"
#include "sim/core/node_undecided.h"
#include "sim/program/declared_invariant.h"

namespace ordain::cluster {
namespace {

using hosting::DeclaredField;

std::optional<uint64_t> index_of_choice(const std::vector<std::string>& all,
                                        const std::string& text) {
  const auto found = std::find(all.begin(), all.end(), text);
  return found == all.end() ? std::nullopt : std::optional<uint64_t>(found - all.begin());
}

std::optional<uint64_t> server_with(const std::string& text, const HostConfig& config) {
  for (size_t i = 0; i < config.hosts.size(); ++i) {
    const HostEntry& host = config.hosts[i];
    if (config.servers[i] != nullptr && (text == host.name || text == dotted_address(host.address)))
      return i;
  }
  return std::nullopt;
}

// Returns nothing if the text does not fit the field's type.
std::optional<uint64_t> word_of_text(const DeclaredField& field, const std::string& text,
                                     const HostConfig& config) {
  using Type = DeclaredField::Type;
  if (field.type == Type::server) return server_with(text, config);
  if (field.type == Type::boolean) return index_of_choice({"false", "true"}, text);
  if (field.type == Type::choice) return index_of_choice(field.choices, text);
  if (field.type == Type::json) return hosting::json_word(Value::string(text));
  const std::optional<uint64_t> number = parse_u64(text);
  return number <= uint64_t{INT64_MAX} ? number : std::nullopt;
}

std::string expected_text(const DeclaredField& field) {
  if (field.type == DeclaredField::Type::integer) return "an integer from 0 to 2^63 - 1";
  if (field.type == DeclaredField::Type::server) return "a server's name or address";
  return field.choices.empty() ? "true or false" : "one of " + join(field.choices, ", ");
}

uint32_t word_named(const FactType* fact, std::string_view name) {
  for (uint32_t i = 0; fact != nullptr && i < fact->fields; ++i) {
    if (fact->field_names[i] == name) return i;
  }
  return kNoFactWord;
}

LeaderFact leader_rules(const ScenarioConfig& config) {
  LeaderFact out;
  out.several = true;
  out.type = config.declarations->find("elected");
  out.term = word_named(out.type, "term");
  out.shard = word_named(out.type, "shard");
  out.ends = config.declarations->find("stepped_down");
  if (out.shard != kNoFactWord) out.ended_shard = word_named(out.ends, "shard");
  out.share = config.leader_share;
  return out;
}

bool has_invariant_on(const hosting::DeclaredFact* type, const HostConfig& config) {
  if (!config.declarations) return false;
  for (const hosting::Invariant& invariant : config.declarations->invariants) {
    if (invariant.type == type) return true;
    for (const hosting::EarlierFact& earlier : invariant.earlier) {
      if (earlier.type == type) return true;
    }
  }
  return false;
}

std::string line_as_shown(const std::string& line, const HostConfig& config) {
  if (config.host.rules.has(quirk::raw_logs)) return line;
  std::string shown = without_colours(line);
  if (shown.ends_with('\r')) shown.pop_back();
  return shown;
}

}  // namespace

bool line_contains(const std::string& line, const std::string& text, const HostConfig& config) {
  return line.find(text) != line.npos ||
         (line.find('\x1b') != line.npos && line_as_shown(line, config).find(text) != line.npos);
}

UnfinishedText::Kind LogReader::preview(const std::string& line, const ServerLayout& server,
                                        const HostConfig& config) const {
  using Kind = UnfinishedText::Kind;
  if (line.empty()) return Kind::harmless;
  const std::string shown = line_as_shown(line, config);
  if (config.layout && find_known_failure(*config.layout, shown)) return Kind::harmless;
  for (const std::string& text : server.forbidden_log) {
    if (line_contains(line, text, config)) return Kind::forbidden;
  }
  for (const LogPattern& pattern : server.patterns) {
    if (pattern.fact != nullptr && !has_invariant_on(pattern.fact, config)) continue;
    int64_t steps = steps_;
    if (pattern.search(pattern.sees_colours ? line : shown, steps).result !=
        LineMatch::Result::none)
      return Kind::matching;
  }
  return Kind::harmless;
}

std::vector<Fact> LogReader::read(const std::string& line, const ServerLayout& server,
                                  const HostConfig& config,
                                  const std::function<bool(const std::string&)>& excuse) {
  constexpr int64_t kStepsPerByte = 500;
  const std::string shown = line_as_shown(line, config);
  const auto about_line = [&](const std::string& clause) {
    return server.host.name + " logged a line " + clause + ":\n  " + shortened(shown, 300);
  };
  // A report's headline has only the first line of this reason.
  const auto undecided = [&](const std::string& clause, const std::string& advice) {
    return NodeUndecided(server.host.name + " logged a line " + clause + ": " +
                         to_json(shortened(shown, 300)) + "; " + advice);
  };
  const auto quoted = [](const std::string& text) { return to_json(shortened(text, 60)); };
  bool is_excused = false;
  const auto forbid = [&](const std::string& clause, const std::string& signature) {
    is_excused = is_excused || (excuse && excuse(shown));
    if (!is_excused) throw NodeError("no_forbidden_log", about_line(clause), signature);
  };
  for (const std::string& text : server.forbidden_log) {
    if (line_contains(line, text, config)) forbid("with " + quoted(text), text);
  }
  std::vector<Fact> out;
  for (const LogPattern& pattern : server.patterns) {
    const hosting::DeclaredFact* type = pattern.fact;
    if (type != nullptr && (!config.declarations || config.declarations->find(type->name) != type))
      continue;
    steps_ = std::min<int64_t>(steps_ + kStepsPerByte * (std::ssize(line) + 1), kSearchSteps);
    LineMatch match = pattern.search(pattern.sees_colours ? line : shown, steps_);
    if (match.result == LineMatch::Result::none) continue;
    if (match.result == LineMatch::Result::too_slow) {
      throw undecided("for which the pattern " + quoted(pattern.expanded) + " is too slow",
                      std::string("in a pattern, ") + kSlowPatternAdvice);
    }
    if (type == nullptr) {
      forbid("that matches " + quoted(pattern.expanded), pattern.text);
      continue;
    }
    match.groups.insert(pattern.constants.begin(), pattern.constants.end());
    Fact& fact = out.emplace_back(Fact{type});
    for (uint32_t i = 0; i < type->fields; ++i) {
      const DeclaredField& field = type->declared[i];
      const std::string& text = match.groups[field.name];
      const std::optional<uint64_t> word = word_of_text(field, text, config);
      if (!word) {
        throw undecided("in which the " + field.name + " of the fact " + type->own_name + " is " +
                            quoted(text) + ", and not " + expected_text(field),
                        "change the fact's pattern, or the type in its \"fields\"");
      }
      fact.words[i] = *word;
    }
  }
  return out;
}

Additions log_additions(const ClusterPlan& plan, const Layout& layout) {
  const auto& config = plan.config_as<ScenarioConfig>();
  if (!config.declarations) return {};
  // HostConfig has the order of the nodes. Clients report no facts, and need no names.
  std::vector<std::string> servers, others(std::min(plan.clients, kMostHosts));
  for (const ServerLayout& server : layout.servers) {
    (server.has_faults ? servers : others).push_back(server.host.name);
  }
  Additions out = hosting::declared_additions(config.declarations, servers, others);
  for (const FactType* fact : out.facts) {
    out.properties.push_back({std::string(fact->name), "a log line matches this fact's pattern",
                              PropertyKind::sometimes, [fact](const ClusterPlan&) {
                                return std::make_unique<Probe>(fact->name, fact, nullptr);
                              }});
  }
  out.leader = leader_rules(config);
  if (config.aim_from) out.aim_from = Time{config.aim_from->ns};
  return out;
}

std::vector<Problem> check_log_facts(const ClusterPlan& plan, const Layout& layout) {
  const auto& declarations = plan.config_as<ScenarioConfig>().declarations;
  if (!declarations || !layout.launcher) return {};
  std::vector<const hosting::DeclaredFact*> missing = declarations->facts;
  for (const ServerLayout& server : layout.servers) {
    for (const LogPattern& pattern : server.patterns) std::erase(missing, pattern.fact);
  }
  std::vector<Problem> out;
  out.reserve(missing.size());
  for (const hosting::DeclaredFact* fact : missing) {
    out.push_back({"/facts",
                   "the cluster file has no fact " + fact->own_name + " with these fields", "",
                   "use the cluster file with which the scenario was saved"});
  }
  return out;
}

}  // namespace ordain::cluster
