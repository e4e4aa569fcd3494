#include <algorithm>

#include "sim/base/assert.h"
#include "sim/base/error.h"
#include "sim/base/quirks/protocols.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/base/user_code.h"
#include "sim/scenario/always_checked.h"
#include "sim/scenario/protocol.h"
#include "sim/scenario/server_kinds.h"

namespace ordain {
namespace {

void review_registration(Protocol& protocol) {
  protocol.registration.unregistered.names->clear();
  protocol.registration.optional_facts = protocol.coverage_exceptions.facts;
  std::set<std::string>& mistakes = protocol.registration.wrong_entries;
  mistakes.clear();
  const std::vector<std::string> properties = names_of(protocol.properties);
  for (const std::vector<std::string>& names : {properties, names_of(protocol.mutants)}) {
    for (const std::string& name : names) {
      if (std::count(names.begin(), names.end(), name) > 1)
        mistakes.insert(name + " is registered twice");
    }
  }
  // In a scenario with several protocols, another one may have the property.
  if (protocol.role_only || !protocol.roles.empty()) return;
  for (const MutantEntry& mutant : protocol.mutants) {
    const std::string& name = mutant.violates;
    if (is_listed(name, properties) || is_always_checked(name) ||
        is_listed(name, {"", "no_exception", "no_hang", "no_exhaustion", "story"}))
      continue;
    const std::string hint = did_you_mean(name, properties);
    mistakes.insert("the mutant " + mutant.name + " violates \"" + name +
                    "\", which is no property" + (hint.empty() ? "" : " (" + hint + ")"));
  }
}

}  // namespace

void check_registration(const Protocol& protocol) {
  std::vector<Problem> problems;
  for (std::string& text : protocol.registration.all_mistakes())
    problems.push_back({"", std::move(text), "", ""});
  if (!problems.empty()) throw InputError("the registration of " + protocol.name, problems);
}

bool Strictness::under(EngineRules rules) const {
  return choice_.value_or(!rules.has(quirk::checks_on_request));
}

void Protocol::declare_reporters(ReportedBy nodes, const std::vector<const FactType*>& types) {
  for (const FactType* type : types) {
    std::erase_if(reporters, [&](const auto& earlier) { return earlier.first == type; });
    reporters.emplace_back(type, nodes);
  }
}

uint32_t Protocol::quorum(const ClusterPlan& plan) const {
  if (core) return core(plan);
  const uint32_t faulty = tolerated_byzantine(plan);
  return faulty > 0 || tolerates.byzantine.most > 0 ? plan.servers - faulty : plan.servers / 2 + 1;
}

uint32_t Protocol::tolerated_byzantine(const ClusterPlan& plan) const {
  Tolerance adjusted = tolerates;
  if (adjust_tolerance && plan.config) adjust_tolerance(plan, adjusted);
  return adjusted.byzantine.among(plan.servers);
}

bool Protocol::role_leads(std::string_view role) const {
  const auto is_in = [&](const auto& names) {
    return std::find(std::begin(names), std::end(names), role) != std::end(names);
  };
  return leading_roles.empty() ? is_in(undeclared::kLeadingRoles) : is_in(leading_roles);
}

bool Protocol::has_leader() const {
  return std::any_of(facts.begin(), facts.end(),
                     [&](const FactType* fact) { return fact->tag == leader.tag; });
}

namespace {

template <class Result, class... Arguments>
void mark_as_user_code(std::function<Result(Arguments...)>& function, const char* what) {
  if (!function) return;
  function = [inner = std::move(function), what](Arguments... arguments) {
    const detail::UserCode running(what);
    return inner(arguments...);
  };
}

// A crash in one of these functions is then not taken for Ordain's own.
void mark_user_code(Protocol& protocol) {
  const auto configures = [](auto&... functions) {
    (mark_as_user_code(functions, "a configuration function"), ...);
  };
  configures(protocol.check_config, protocol.prepare, protocol.servers_differ, protocol.core,
             protocol.demands, protocol.can_progress, protocol.adjust_tolerance,
             protocol.assumes_synchrony, protocol.history_check);
  for (MutantEntry& mutant : protocol.mutants) configures(mutant.refuse);
  mark_as_user_code(protocol.build, "a configuration function or a node's constructor");
  mark_as_user_code(protocol.tell, "a fact's sentence");
  mark_as_user_code(protocol.explain, "a fact's explanation");
  for (PropertyEntry& property : protocol.properties)
    mark_as_user_code(property.make, "a property's constructor");
}

}  // namespace

void Registry::add(Protocol protocol) {
  if (find(protocol.name) != nullptr) {
    throw InputError(
        "the registration of " + protocol.name,
        Problem{"", "another protocol has this name", "", "call yours my_" + protocol.name});
  }
  if (protocol.runs_programs) protocol.strict_campaigns = false;
  if (protocol.registration.add_implied_checks != nullptr)
    protocol.registration.add_implied_checks(protocol);
  SIM_ASSERT(protocol.build != nullptr);
  if (protocol.registration.is_reviewed) apply_kinds(protocol);
  mark_user_code(protocol);
  for (const FactType* type : {protocol.leader.type, protocol.recovered,
                               protocol.blocked.begin.type, protocol.blocked.end.type}) {
    const auto same = [&](const FactType* fact) { return fact->tag == type->tag; };
    if (type != nullptr && std::none_of(protocol.facts.begin(), protocol.facts.end(), same)) {
      protocol.facts.push_back(type);
    }
  }
  if (!protocol.registration.is_reviewed) protocol.registration = {};  // it is bundled
  if (protocol.registration.is_reviewed) review_registration(protocol);
  protocols_.push_back(std::move(protocol));
}

void Registry::replace(Protocol protocol) {
  std::erase_if(protocols_, [&](const Protocol& known) { return known.name == protocol.name; });
  add(std::move(protocol));
}

const Protocol* Registry::find(std::string_view name) const {
  for (const Protocol& protocol : protocols_) {
    if (protocol.name == name) return &protocol;
  }
  return nullptr;
}

std::vector<std::string> Registry::names() const {
  std::vector<std::string> out;
  for (const Protocol& protocol : protocols_) out.push_back(protocol.name);
  std::sort(out.begin(), out.end());
  return out;
}

}  // namespace ordain
