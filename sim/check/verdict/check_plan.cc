#include "sim/check/verdict/check_plan.h"

#include "sim/base/error.h"
#include "sim/base/text.h"

namespace ordain::check::verdict {
namespace {

[[noreturn]] void refuse_setting(const History& history, const std::string& key) {
  throw InputError(history.source, Problem{":ordain/check", "the setting :" + key + " is not valid",
                                           "", "remove the field, or give --model or --property"});
}

Value setting_of(const History& history, const char* key, Value::Kind kind) {
  const Value* found = history.test.field(key);
  if (found == nullptr) return {};
  if (found->kind() != kind || found->number() < 0) refuse_setting(history, key);
  return *found;
}

}  // namespace

Value TestPlan::as_map() const {
  std::vector<Value> entries;
  const auto add = [&](const char* key, const Value& value) {
    entries.insert(entries.end(), {Value::keyword(key), value});
  };
  const auto add_text = [&](const char* key, std::string_view text) {
    if (!text.empty()) add(key, text);
  };
  add_text("model", model);
  add_text("property", property);
  if (initial) add("initial", *initial);
  if (!initial_by_key.is_nil()) add("initial-by-key", initial_by_key);
  add_text("responses", responses);
  if (negative_balances) add("negative-balances", Value::boolean(true));
  if (!availability.zero()) add_text("availability", format_ratio(availability));
  if (workload.empty()) return Value::map(std::move(entries));
  add_text("workload", workload);
  const auto add_texts = [&](const char* key, const std::vector<std::string>& texts) {
    std::vector<Value> items;
    items.reserve(texts.size());
    for (const std::string_view text : texts) items.emplace_back(text);
    if (!items.empty()) add(key, Value::vector(std::move(items)));
  };
  add_texts("consistency-models", consistency_models);
  add("timeout", timeout.ns);
  add("clients", int64_t{clients});
  add("servers", int64_t{servers});
  if (version > 1) add("version", int64_t{version});
  add_texts("nodes", node_names);
  if (counter) add("counter", Value::boolean(true));
  if (test_and_set) add("test-and-set", Value::boolean(true));
  return Value::map(std::move(entries));
}

TestPlan plan_of(const History& history) {
  using Kind = Value::Kind;
  const auto text = [&](const char* key) {
    return std::string(setting_of(history, key, Kind::String).text());
  };
  const auto number = [&](const char* key) { return setting_of(history, key, Kind::Int).number(); };
  TestPlan out{text("model"), text("property")};
  if (const Value* initial = history.test.field("initial")) out.initial = *initial;
  out.initial_by_key = setting_of(history, "initial-by-key", Kind::Map);
  out.responses = text("responses");
  out.negative_balances = setting_of(history, "negative-balances", Kind::Bool).is_true();
  out.workload = text("workload");
  out.counter = setting_of(history, "counter", Kind::Bool).is_true();
  out.test_and_set = setting_of(history, "test-and-set", Kind::Bool).is_true();
  const Value models = setting_of(history, "consistency-models", Kind::Vector);
  for (const Value& name : models.items()) out.consistency_models.emplace_back(name.text());
  if (const std::string share = text("availability"); !share.empty()) {
    const std::optional<Ratio> ratio = parse_ratio(share);
    if (!ratio) refuse_setting(history, "availability");
    out.availability = *ratio;
  }
  out.timeout = {number("timeout")};
  out.clients = static_cast<uint32_t>(number("clients"));
  out.servers = static_cast<uint32_t>(number("servers"));
  if (number("version") > 0) out.version = static_cast<uint32_t>(number("version"));
  const Value nodes = setting_of(history, "nodes", Kind::Vector);
  for (const Value& name : nodes.items()) out.node_names.emplace_back(name.text());
  if (!out.workload.empty() && out.servers == 0) refuse_setting(history, "servers");
  return out;
}

}  // namespace ordain::check::verdict
