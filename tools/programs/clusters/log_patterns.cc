#include "tools/programs/clusters/log_patterns.h"

#include <algorithm>

#include "protocols/cluster/registration.h"
#include "sim/program/declarations.h"
#include "tools/programs/clusters/line_search.h"
#include "tools/programs/clusters/pattern_syntax.h"

namespace ordain::clusters {
namespace {

struct FactFields {
  Raw log, roles, fields;
};

// A fact as the file has it.
struct LogFact {
  std::string name;
  PatternTemplate pattern{};
  std::vector<std::string> roles{};
  Value types = Value::object();  // as a scenario declares them
};

Template read_pattern_text(const At& at, Reading& reading) {
  if (!at.value.is(Value::Kind::string)) {
    reading.expected(at, R"(one regular expression, such as "became leader|was promoted")");
  }
  return {at.value.text, at.value.place, at.pointer()};
}

void read_groups(const At& at, LogFact& out, Reading& reading) {
  out.pattern.text = read_pattern_text(at, reading);
  try {
    for (const NamedGroup& group : scan_pattern(at.value.text).groups) {
      Value type = Value::string(group.is_number || group.name == "term" ? "integer" : "json");
      type.place = at.value.place;
      out.types.set(group.name, std::move(type));
    }
  } catch (const InputError& error) {
    const Problem& why = error.problems().front();
    reading.problem(at, why.message, why.allowed, why.suggestion);
  }
}

void read_field_type(const std::string& name, const At& at, const std::vector<std::string>& roles,
                     LogFact& out, Reading& reading) {
  const std::string word =
      at.value.is(Value::Kind::array)
          ? ""
          : read_one_of(raw(at), {"integer", "text", "boolean", "server", "role"}, reading);
  if (word == "role" && out.types.find(name) != nullptr) {
    reading.problem(at, "a field of the type \"role\" cannot be a group of the pattern");
  } else if (word != "role" && out.types.find(name) == nullptr) {
    reading.problem(at, "the pattern has no group " + to_json(name), "",
                    "mark its place with (?<" + name + ">...)");
  } else if (out.name == "elected" && name == "term" && word != "integer") {
    reading.problem(at, "a leader's term must be an integer", "", "give the field another name");
  }
  if (word == "role") out.pattern.role_fields.push_back(name);
  Value type = word == "role"   ? Value::strings(roles)
               : word == "text" ? Value::string("json")
                                : at.value;
  type.place = at.value.place;
  out.types.set(name, std::move(type));
}

LogFact read_log_fact(const std::string& name, const At& at, const std::vector<std::string>& roles,
                      Reading& reading) {
  FactFields fields;
  if (at.value.is(Value::Kind::object)) {
    Table<FactFields>("fact")
        .field("log", &FactFields::log, "a regular expression for a part of a line")
        .required()
        .field("roles", &FactFields::roles, "the roles whose logs are searched")
        .field("fields", &FactFields::fields, "the types of fields by name")
        .read(at, &fields, reading);
  } else {
    fields.log = raw(at);
  }
  LogFact out{name};
  out.types.place = at.value.place;
  if (fields.log.value != nullptr) read_groups(fields.log.at(), out, reading);
  for_each_member(fields.fields, reading, [&](const std::string& field, const At& type) {
    read_field_type(field, type, roles, out, reading);
  });
  for_each_element(fields.roles, reading, [&](const At& role) {
    out.roles.push_back(read_one_of(raw(role), roles, reading));
  });
  if (fields.roles.value == nullptr) {
    out.roles = roles;
  } else if (out.roles.empty() && fields.roles.value->is(Value::Kind::array)) {
    reading.expected(fields.roles.at(), "at least one role");
  }
  return out;
}

// A fact is also a probe, so it shares its name with no other fact or property.
void check_fact_names(const Raw& facts, const Raw& invariants, Reading& reading) {
  const Protocol own = cluster::protocol({});
  std::vector<std::string> taken = names_of(own.properties);
  for (const FactType* fact : own.facts) taken.emplace_back(fact->name);
  for_each_member(facts, reading, [&](const std::string& name, const At& at) {
    const bool is_invariant =
        invariants.value != nullptr && invariants.value->find(name) != nullptr;
    if (!is_invariant && std::count(taken.begin(), taken.end(), name) == 0) return;
    reading.problem(at, "another fact or property is named " + to_json(name), "",
                    "choose another name");
  });
}

}  // namespace

void read_log_facts(const Raw& facts, const Raw& invariants, ClusterFile& file, Reading& reading) {
  const std::vector<std::string> roles = names_of(file.servers);
  const size_t problems = reading.count();
  std::vector<LogFact> all;
  Value types = Value::object();
  for_each_member(facts, reading, [&](const std::string& name, const At& at) {
    types.set(name, all.emplace_back(read_log_fact(name, at, roles, reading)).types);
  });
  if (reading.count() > problems || (all.empty() && invariants.value == nullptr)) return;
  check_fact_names(facts, invariants, reading);
  Value keys = Value::object().with("facts", std::move(types));
  if (invariants.value != nullptr) keys.set("invariants", *invariants.value);
  const auto declared = hosting::read_declarations(At{keys}, reading, hosting::Messages::unknown);
  if (!all.empty()) file.defaults.declarations = std::move(keys);
  for (LogFact& fact : all) {
    fact.pattern.fact = declared->find(fact.name);
    for (Role& role : file.servers) {
      if (std::count(fact.roles.begin(), fact.roles.end(), role.name) > 0)
        role.patterns.push_back(fact.pattern);
    }
  }
}

void read_forbidden_pattern(const At& at, Role& role, Reading& reading) {
  FactFields fields;
  Table<FactFields>("forbidden line")
      .field("pattern", &FactFields::log, "a regular expression for a part of a line")
      .required()
      .read(at, &fields, reading);
  if (fields.log.value != nullptr)
    role.patterns.push_back({read_pattern_text(fields.log.at(), reading)});
}

cluster::LogPattern compile_pattern(const PatternTemplate& pattern, const ClusterFile& file,
                                    Node node) {
  const std::string text = expand_quoted(pattern.text, file, node, pattern_of_value);
  try {
    cluster::LogPattern out{pattern.text.text, compile_search(text), pattern.fact};
    out.sees_colours = mentions_control_codes(text);
    for (const std::string& field : pattern.role_fields) out.constants[field] = node.role->name;
    return out;
  } catch (const InputError& error) {
    throw mistake_in(pattern.text, file, error.problems().front());
  }
}

}  // namespace ordain::clusters
