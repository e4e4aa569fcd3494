#include "sim/run/export/history.h"

#include <string>

#include "sim/base/json_writer.h"
#include "sim/check/import/number.h"
#include "sim/run/export/history_edn.h"

namespace ordain {
namespace {

std::string_view type_of(OpPhase phase) {
  switch (phase) {
    case OpPhase::invoke:
      return "invoke";
    case OpPhase::ok:
      return "ok";
    case OpPhase::failed:
      return "fail";
    case OpPhase::indeterminate:
      return "info";
  }
  return "info";
}

void write_value(JsonWriter& out, const check::Value& value) {
  if (value.is_nil()) return out.null();
  if (value.kind() == check::Value::Kind::Bool) return out.boolean(value.is_true());
  if (value.is_int()) return out.integer(value.number());
  if (value.kind() == check::Value::Kind::Symbol) {  // JSON has decimal numbers, but no ratios
    const std::optional<check::Value> number = check::canonical_number(value.text());
    if (number && number->text().find('/') == std::string::npos) return out.number(number->edn());
  }
  if (value.is_text()) return out.string(value.text());
  if (value.is_map()) {
    out.begin_object();
    for (size_t i = 0; i < value.items().size(); i += 2) {
      const check::Value& key = value.items()[i];
      out.key(key.is_text() ? key.text() : std::to_string(key.number()));
      write_value(out, value.items()[i + 1]);
    }
    return out.end_object();
  }
  out.begin_array();
  for (const check::Value& item : value.items()) write_value(out, item);
  out.end_array();
}

void write_json_line(const HistoryLine& line, std::string& text) {
  JsonWriter out(text);
  out.begin_object();
  out.field("index", line.index);
  out.field("time", line.time);
  out.field("type", type_of(line.phase));
  out.field("process", line.process);
  if (!line.client.empty()) out.field("client", line.client);
  out.field("f", line.function);
  if (!line.group.empty()) out.field("group", line.group);
  if (line.key) {
    line.key_word != nullptr ? out.field("key", *line.key_word) : out.field("key", *line.key);
  }
  out.key("value");
  write_value(out, line.value);
  if (line.is_final) out.field("final?", true);
  if (line.is_probe) out.field("probe", true);
  if (!line.error.is_nil()) {
    out.key("error");
    write_value(out, line.error);
  }
  if (line.exact) out.field("exact", true);
  if (!line.server.empty()) out.field("node", line.server);
  if (!line.response.empty()) out.field("ordain/response", line.response);
  if (line.initial) {
    out.key("initial");
    write_value(out, *line.initial);
  }
  if (line.eventual) out.field("consistency", std::string_view("eventual"));
  if (line.test.is_map()) {
    out.key("ordain/check");
    write_value(out, line.test);
  }
  out.end_object();
}

}  // namespace

void write_history_edn(const HistoryLine& line, std::string& out) {
  out += "{:index " + std::to_string(line.index);
  out += ", :time " + std::to_string(line.time.ns);
  out += ", :type :" + std::string(type_of(line.phase));
  out += ", :process " + std::to_string(line.process);
  if (!line.client.empty()) out.append(", :client \"").append(line.client).append("\"");
  out += ", :f :" + std::string(line.function);
  if (!line.group.empty()) out += ", :group " + check::Value(line.group).edn();
  if (line.key) {
    out += ", :key " + (line.key_word != nullptr ? check::Value(*line.key_word).edn()
                                                 : std::to_string(*line.key));
  }
  out += ", :value " + line.value.edn();
  if (line.is_final) out += ", :final? true";
  if (line.is_probe) out += ", :probe true";
  if (!line.error.is_nil()) out += ", :error " + line.error.edn();
  if (line.exact) out += ", :exact true";
  if (!line.server.empty()) out += ", :node " + check::Value(line.server).edn();
  if (!line.response.empty()) out += ", :ordain/response " + check::Value(line.response).edn();
  if (line.initial) out += ", :initial " + line.initial->edn();
  if (line.eventual) out += ", :consistency :eventual";
  if (line.test.is_map()) out += ", :ordain/check " + line.test.edn();
  out += '}';
}

void export_history(HistoryFormat format, const std::vector<OpRecord>& history, const Groups& nodes,
                    const HistoryOptions& options, TextSink& out) {
  const bool array = format == HistoryFormat::json;
  if (array) out.text() += '[';
  for_each_history_line(history, nodes, options, [&](const HistoryLine& line) {
    if (array && line.index > 0) out.text() += ",\n";
    format == HistoryFormat::edn ? write_history_edn(line, out.text())
                                 : write_json_line(line, out.text());
    if (!array) out.text() += '\n';
    out.next();
  });
  if (array) out.text() += "]\n";
  out.flush();
}

}  // namespace ordain
