#include "sim/explore/campaign/seed_token.h"

#include <algorithm>

#include "sim/base/decimal.h"
#include "sim/base/error.h"
#include "sim/base/hash.h"
#include "sim/base/quirks/protocols.h"
#include "sim/base/quirks/scenarios.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/base/text_encoding.h"
#include "sim/explore/campaign/guided_run.h"
#include "sim/run/engine_version.h"
#include "sim/scenario/saved_inputs.h"
#include "sim/scenario/story/playground.h"
#include "sim/scenario/swarm/drawn_story.h"

namespace ordain {
namespace {

// Every engine must keep the digits, the checksum and the leading version, so that it can name the
// engine of any token.
constexpr std::string_view kTokenDigits = "0123456789abcdefghjkmnpqrstvwxyz";
constexpr size_t kBitsPerDigit = 5, kChecksumDigits = 3, kMarkBits = 15;

uint64_t hash_of_text(std::string_view text) { return hash_bytes(text.data(), text.size()); }

std::string token_checksum(std::string_view text) {
  std::string out;
  for (uint64_t hash = hash_of_text(text); out.size() < kChecksumDigits; hash >>= kBitsPerDigit) {
    out += kTokenDigits[hash % kTokenDigits.size()];
  }
  return out;
}

[[noreturn]] void refuse_damaged_token(std::string_view text) {
  throw InputError("--seed", Problem{"",
                                     "the seed token \"" + shortened(std::string(text), 60) +
                                         "\" is mistyped or incomplete",
                                     "", "copy all of it from the failure's report"});
}

// These two functions write to a recording tape, and read from a replaying one.
std::string tape_engine(StrategyTape& tape) {
  const size_t dot = kEngineVersion.find('.');
  const uint64_t first = tape.number(parse_u64(kEngineVersion.substr(0, dot)).value_or(0));
  const uint64_t second = tape.number(parse_u64(kEngineVersion.substr(dot + 1)).value_or(0));
  return std::to_string(first) + "." + std::to_string(second);
}

SeedToken tape_fields(StrategyTape& tape, SeedToken token) {
  constexpr uint64_t kMostMs = 1'000'000'000, kMostMb = 1 << 20;
  const std::vector<StrategyEntry>& all = strategies();
  token.scenario = tape.fixed(token.scenario, kMarkBits);
  const uint64_t row = tape.number(static_cast<uint64_t>(token.strategy - all.data()));
  token.strategy = row < all.size() ? &all[row] : nullptr;
  if (!tape.flag(token.limits.has_value())) return token;
  const WorkerLimits own = token.limits.value_or(WorkerLimits{});
  const uint64_t ms = tape.number(static_cast<uint64_t>(own.time.ns / 1'000'000));
  const uint64_t mb = tape.number(own.memory >> 20);
  token.limits = {1, milliseconds(static_cast<int64_t>(std::clamp<uint64_t>(ms, 1, kMostMs))),
                  std::clamp<uint64_t>(mb, 1, kMostMb) << 20};
  return token;
}

// Makes the times that `ordain test` has put behind the start-up relative to its end.
void subtract_startup(Value& tree) {
  const Value* from = tree.at_pointer("/config/aim_from");
  if (from == nullptr) return;
  const Duration startup = parse_duration(from->text).value_or(Duration{});
  const auto subtract = [&](Value& object, const char* key) {
    Value* value = object.find(key);
    if (value == nullptr) return;
    if (const auto time = parse_duration(value->text)) *value = Value::number((*time - startup).ns);
  };
  subtract(tree, "duration");
  for (const char* key : {"aim_from", "faults_end"}) subtract(*tree.find("config"), key);
  if (Value* faults = tree.find("faults")) {
    for (Value& rule : faults->items) {
      for (const char* key : {"at", "from"}) subtract(rule, key);
    }
  }
}

std::string canonical_scalar(const Value& value, const std::string& pointer) {
  if (const auto time = parse_duration(value.text)) return std::to_string(time->ns) + "ns";
  if (const auto ratio = parse_ratio(value.text)) {
    // The range [0, 1] has two values, unlike [0.0, 1.0].
    if (ratio->certain() && pointer.starts_with("/swarm/config/")) return value.text;
    return hex64((uint64_t{ratio->num} << 32) / ratio->den);
  }
  const auto number = parse_fixed_point(value.text, 6);
  return number && number->exact ? std::to_string(number->value) : write_value_inline(value);
}

// Released tokens depend on this text.
std::string canonical_text(const Value& value, const std::string& pointer) {
  if (value.items.empty()) return canonical_scalar(value, pointer);
  std::vector<std::string> members;
  for (size_t i = 0; i < value.items.size(); ++i) {
    const std::string step = pointer_step(value.keys.empty() ? "" : value.keys[i].name);
    members.push_back(step + "=" + canonical_text(value.items[i], pointer + step));
  }
  // In these objects, a key's position numbers its nodes or its choices, or gives its precedence.
  const bool is_ordered =
      value.keys.empty() || pointer.ends_with("/servers") ||
      is_listed(pointer, {"/groups", "/regions", "/swarm/config", "/config/facts"});
  if (!is_ordered) std::sort(members.begin(), members.end());
  return "(" + join(members, ",") + ")";
}

uint64_t mark_of_tree(Value tree, EngineRules rules) {
  for (const char* key : {"$schema", "name", "about", "seed", "expect", "reach", "repro", "explore",
                          "limits", "mutants"}) {
    tree.erase(key);
  }
  if (Value* groups = tree.find("groups")) {
    for (Value& group : groups->items) group.erase("mutants");
  }
  if (Value* inputs = tree.find("inputs")) {
    for (Value& input : inputs->items) {
      if (input.files) input = hashed_form(*input.files);
    }
  }
  // A token that one user has found must work for another.
  if (tree.at_pointer("/config/unprivileged") != nullptr)
    tree.find("config")->erase("unprivileged");
  subtract_startup(tree);
  uint64_t sum = 0;
  for (size_t i = 0; i < tree.keys.size(); ++i) {
    const std::string& key = tree.keys[i].name;
    sum += hash_of_text(key + (rules.has(quirk::tokens_hash_spelling)
                                   ? write_value_inline(tree.items[i])
                                   : canonical_text(tree.items[i], pointer_step(key))));
  }
  return sum >> (64 - kMarkBits);
}

Value tree_as_written(const Scenario& scenario, EngineRules rules = {}) {
  Value tree = scenario.unexpanded ? *scenario.unexpanded : scenario.tree;
  if (!rules.has(quirk::process_kills_lose_writes) || tree.at_pointer("/swarm/stops") == nullptr)
    return tree;
  Value& swarm = *tree.find("swarm");  // --nemesis did not choose how nodes stop
  swarm.erase("stops");
  if (swarm.keys.size() == 1) swarm = Value::string("default");
  return tree;
}

// Returns the tree that the token has hashed, if the scenario differs from it only in its rules.
std::optional<Value> tree_of_token(const SeedToken& token, const Scenario& scenario) {
  Value tree = tree_as_written(scenario, token.rules);
  const auto matches = [&] { return mark_of_tree(tree, token.rules) == token.scenario; };
  if (matches()) return tree;
  if (token.rules.has(quirk::checks_on_request) && draws_story(tree)) {
    Value lenient = tree;  // swarm_of_actions() adds these keys for `strict_campaigns`
    for (const char* key : {"liveness", "clients"}) lenient.erase(key);
    if (mark_of_tree(lenient, token.rules) == token.scenario) return lenient;
  }
  // The key may have been added to keep the token's rules. A bundled playground names the newest.
  const bool may_differ = scenario.rules() == token.rules || tree.find("playground") != nullptr;
  if (!may_differ) return std::nullopt;
  const auto matches_with_its_rules = [&] {
    tree.erase("fault_semantics");
    if (matches()) return true;
    if (!token.rules.are_old()) return false;
    tree.set("fault_semantics", Value::string(std::string(token.rules.name())));
    if (matches()) return true;
    tree.set("fault_semantics", Value::string("0.11"));  // of unmarked playgrounds, up to 0.14
    return matches();
  };
  if (matches_with_its_rules()) return tree;
  tree = without_spare(std::move(tree));  // Raft's playground was released without one
  return matches_with_its_rules() ? std::optional(tree) : std::nullopt;
}

Scenario scenario_of_token(const Scenario& scenario, const Registry& registry,
                           const SeedToken& token) {
  std::optional<Value> tree = tree_of_token(token, scenario);
  if (!tree) {
    const std::string spelling =
        token.rules.has(quirk::tokens_hash_spelling) ? ", without reordering any keys" : "";
    throw InputError(
        "--seed", Problem{"", "the seed token belongs to another scenario", "",
                          "use the campaign's scenario, inputs and options" + spelling +
                              "; to vary the run, save it with --save-repro and change that file"});
  }
  if (!token.rules.are_old()) return scenario;
  if (tree->find("fault_semantics") == nullptr)
    tree->set("fault_semantics", Value::string(std::string(token.rules.name())));
  return read_scenario(std::move(*tree), scenario.source, registry);
}

}  // namespace

std::string SeedToken::text() const {
  StrategyTape head;
  tape_engine(head);
  tape_fields(head, *this);
  std::string bits = head.rest() + tape, out = std::to_string(seed) + "-";
  bits.erase(bits.rfind('1') + 1);
  for (StrategyTape all(bits); !all.rest().empty();)
    out += kTokenDigits[all.fixed(0, kBitsPerDigit)];
  return out + token_checksum(out);
}

std::string without_token_blanks(std::string_view text) {
  std::string out(trim_white_space(text));
  std::erase_if(out, [](char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; });
  return out;
}

bool is_seed_token(std::string_view typed) {
  const std::string text = without_token_blanks(typed);
  const size_t dash = text.find_first_not_of("0123456789");
  if (dash == 0 || dash >= text.size() || text[dash] != '-') return false;
  // A short text without letters, such as 1-1000, is more likely meant as a range.
  return text.size() > dash + 8 || text.find_first_not_of("0123456789-") < text.size();
}

SeedToken read_seed_token(std::string_view typed) {
  const std::string text = lower_case(without_token_blanks(typed));
  const std::string body = text.substr(0, text.size() - kChecksumDigits);
  const size_t dash = body.find('-');
  const std::optional<uint64_t> seed = parse_u64(body.substr(0, dash));
  if (!seed || text.substr(body.size()) != token_checksum(body)) refuse_damaged_token(text);
  StrategyTape digits;
  for (const char digit : body.substr(dash + 1))
    digits.fixed(kTokenDigits.find(digit), kBitsPerDigit);
  StrategyTape tape(digits.rest());
  const std::string engine = tape_engine(tape);
  const EngineRules rules = EngineRules::of_engine(engine);
  if (is_newer_engine(engine) || rules.has(quirk::inexact_rules)) {
    throw InputError("--seed",
                     Problem{"",
                             "the seed token is from engine " + engine + ", but this is engine " +
                                 std::string(kEngineVersion),
                             "", "use the release of Ordain that printed it, or replay the repro"});
  }
  SeedToken out = tape_fields(tape, {*seed, 0, strategies().data(), ""});
  if (out.strategy == nullptr) refuse_damaged_token(text);
  out.tape = tape.rest();
  out.rules = rules;
  return out;
}

uint64_t scenario_mark(const Scenario& scenario) {
  return mark_of_tree(tree_as_written(scenario), {});
}

bool belongs_to(const SeedToken& token, const Scenario& scenario) {
  return tree_of_token(token, scenario).has_value();
}

TokenRun::TokenRun(const Scenario& scenario, const Registry& registry, const SeedToken& token)
    : scenario_(scenario_of_token(scenario, registry, token)),
      strategy_(token.strategy->make()),
      order_{scenario_, registry, *strategy_, 0, token.seed} {
  order_.tape = StrategyTape(token.tape);
}

Scenario TokenRun::scenario(const std::function<bool()>& stop) const {
  RunWatch watch;
  watch.stop = stop;
  return with_choices(order_.scenario, order_.registry, run_watched(order_, watch).summary);
}

}  // namespace ordain
