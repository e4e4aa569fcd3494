#include "sim/scenario/additions.h"
#include "sim/scenario/codec_model.h"
#include "sim/scenario/documents.h"
#include "sim/scenario/reach_reader.h"
#include "sim/scenario/scenario_text.h"
#include "sim/scenario/schema_sharing.h"
#include "sim/scenario/story/story_reader.h"

namespace ordain {
namespace {

// {"properties": {key: schema}}
Value about_key(const char* key, Value schema) {
  return Value::object().with("properties", Value::object().with(key, std::move(schema)));
}

Value one_of_names(const std::vector<std::string>& names) { return codec::choice_schema(names); }

Value list_of_names(std::vector<std::string> names) {
  return Value::object().with("type", Value::string("array")).with("items", one_of_names(names));
}

std::vector<std::string> property_words(const Protocol& protocol) {
  std::vector<std::string> out{"all"};
  for (const PropertyEntry& property : protocol.properties) {
    out.push_back(property.name);
    out.push_back("-" + property.name);
  }
  return out;
}

// The keys of "clients" that are every workload's, and those of all workloads of the protocol.
Value clients_schema(const Protocol& protocol) {
  Value out = scenario_text::clients_table()->schema();
  Value& keys = *out.find("properties");
  if (!protocol.workloads.empty()) {
    Value& workload = *keys.find("workload");
    workload.erase("type");
    workload.set("enum", Value::strings(names_of(protocol.workloads)));
  }
  for (const WorkloadEntry& workload : protocol.workloads) {
    if (!workload.options) continue;
    Value options = workload.options->schema_properties();
    for (size_t i = 0; i < options.items.size(); ++i) {
      keys.set(options.keys[i].name, std::move(options.items[i]));
    }
  }
  return out;
}

// What holds of a scenario whose "protocol" is this one.
Value protocol_rules(const Protocol& protocol) {
  Value keys = Value::object();
  if (protocol.config) keys.set("config", protocol.config->schema());
  keys.set("nodes", codec::integer_schema({}, {protocol.min_servers, protocol.max_servers}));
  keys.set("clients", clients_schema(protocol));
  keys.set("events", story_schema(protocol));
  if (!protocol.mutants.empty()) keys.set("mutants", list_of_names(names_of(protocol.mutants)));
  const bool is_open = dynamic_cast<const TableWithAdditions*>(protocol.config.get()) != nullptr;
  Value own = about_key("properties", is_open ? Codec<std::vector<std::string>>::schema({})
                                              : list_of_names(property_words(protocol)));
  if (!protocol.properties.empty() && !is_open) {
    std::vector<std::string> names = names_of(protocol.properties);
    names.emplace_back(kStoryProperty);
    own.find("properties")->set("expect", about_key("violates", one_of_names(names)));
  }
  if (const std::vector<std::string> probes = probe_names(protocol); !probes.empty()) {
    own.find("properties")->set("reach", list_of_names(probes));
  }
  // Groups may run other protocols, which bring their own properties.
  Value grouped = Value::object().with("required", Value::strings({"groups"}));
  return Value::object()
      .with("if",
            about_key("protocol", Value::object().with("const", Value::string(protocol.name))))
      .with("then", Value::object()
                        .with("properties", std::move(keys))
                        .with("anyOf", Value::array({std::move(own), std::move(grouped)})));
}

}  // namespace

Value scenario_schema(const Registry& registry) {
  Value out = Value::object()
                  .with("$schema", Value::string("http://json-schema.org/draft-07/schema#"))
                  .with("title", Value::string("An Ordain scenario"));
  Value top = scenario_text::top_table()->schema();
  for (size_t i = 0; i < top.items.size(); ++i) {
    out.set(top.keys[i].name, std::move(top.items[i]));
  }
  Value& keys = *out.find("properties");
  // A user's program may register more protocols. Editors offer the known names.
  keys.find("protocol")
      ->set("anyOf", Value::array({one_of_names(registry.names()),
                                   Value::object().with("type", Value::string("string"))}));
  // Its keys depend on the protocol's workloads, so that `then` alone closes the object.
  Value& clients = *keys.find("clients");
  clients.erase("additionalProperties");
  Value& group = *keys.find("groups")->find("additionalProperties");
  group.find("properties")->find("clients")->erase("additionalProperties");
  Value rules = Value::array();
  for (const std::string& name : registry.names()) {
    rules.items.push_back(protocol_rules(*registry.find(name)));
  }
  out.set("allOf", std::move(rules));
  out.set("definitions", shared_definitions());
  return with_shared_parts(std::move(out));
}

}  // namespace ordain
