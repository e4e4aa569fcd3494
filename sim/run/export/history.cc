#include "sim/run/export/history.h"

#include <map>
#include <set>
#include <string>

#include "sim/base/json_writer.h"
#include "sim/check/recorded.h"
#include "sim/core/group_names.h"

namespace ordain {
namespace {

struct HistoryLine {
  uint64_t index = 0;
  uint64_t process = 0;
  std::string_view client;  // empty but for an invocation
  Time time;
  OpEvent op;
  std::string_view function;
  check::Value value;
  bool keyed = true;
};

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

// A client's processes: one for each operation that it has open. One that does not know how its
// operation ended never acts again.
class Processes {
 public:
  Processes(std::string client, uint64_t first, uint64_t clients)
      : client_(std::move(client)), next_(first), clients_(clients) {}

  std::string_view client() const { return client_; }
  uint64_t of(const OpEvent& op) {
    if (op.phase != OpPhase::invoke) return end(op);
    if (idle_.empty()) {
      idle_.insert(next_);
      next_ += clients_;
    }
    const uint64_t process = *idle_.begin();
    idle_.erase(idle_.begin());
    open_[op.number] = process;
    return process;
  }

 private:
  uint64_t end(const OpEvent& op) {
    const auto open = open_.find(op.number);
    if (open == open_.end()) return next_;  // its invocation was not recorded
    const uint64_t process = open->second;
    open_.erase(open);
    if (op.phase != OpPhase::indeterminate) idle_.insert(process);
    return process;
  }

  std::string client_;
  uint64_t next_;
  uint64_t clients_;
  std::set<uint64_t> idle_;
  std::map<uint64_t, uint64_t> open_;  // by the operation's number
};

// Numbers processes and lines as Jepsen would, and hands each on.
template <class Write>
void for_each_line(const std::vector<OpRecord>& history, const Groups& nodes, const Write& write) {
  using Client = std::pair<uint16_t, NodeId>;  // of a group
  std::set<Client> clients;
  bool transactions = false, bank = false;
  for (const OpRecord& record : history) {
    clients.insert({record.group, record.client});
    transactions |= record.op.function == Function::txn;
    bank |= check::is_transfer(record.op);
  }
  std::map<Client, Processes> processes;
  for (const Client& client : clients) {
    std::string name = GroupNames(nodes, client.first).name(client.second);
    processes.emplace(client, Processes(std::move(name), processes.size(), clients.size()));
  }
  uint64_t index = 0;
  for (const OpRecord& record : history) {
    Processes& own = processes.at({record.group, record.client});
    const bool invokes = record.op.phase == OpPhase::invoke;
    const bool called = record.op.function == Function::call;
    const OpEvent op = transactions && !called ? check::as_transaction(record.op) : record.op;
    HistoryLine line{index++,
                     own.of(record.op),
                     invokes ? own.client() : "",
                     record.time,
                     op,
                     enum_name(op.function),
                     {},
                     !transactions && !called};
    if (bank && !called) {
      check::BankOperation said = check::as_bank(op);
      line.function = said.function;
      line.value = std::move(said.value);
    } else {
      line.value = op.phase == OpPhase::ok ? check::result_of(op) : check::argument_of(op);
    }
    write(line);
  }
}

// What Knossos would take for nothing: a read that found nil, and a refusal.
bool is_observation(const OpEvent& op) {
  if (op.phase == OpPhase::failed) return check::refusal_observes(op);
  return check::is_read(op.function) && op.phase == OpPhase::ok && !op.has_value;
}

void write_edn(const HistoryLine& line, std::string& out) {
  const OpEvent& op = line.op;
  out += "{:index " + std::to_string(line.index);
  out += ", :time " + std::to_string(line.time.ns);
  out += ", :type :" + std::string(type_of(op.phase));
  out += ", :process " + std::to_string(line.process);
  if (!line.client.empty()) out.append(", :client \"").append(line.client).append("\"");
  out += ", :f :" + std::string(line.function);
  if (line.keyed) out += ", :key " + std::to_string(op.key);
  out += ", :value " + line.value.edn();
  if (is_observation(op)) out += ", :exact true";
  out += "}\n";
}

void write_value(JsonWriter& out, const check::Value& value) {
  if (value.is_nil()) return out.null();
  if (value.kind() == check::Value::Kind::Bool) return out.boolean(value.is_true());
  if (value.is_int()) return out.integer(value.number());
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
  const OpEvent& op = line.op;
  JsonWriter out(text);
  out.begin_object();
  out.field("index", line.index);
  out.field("time", line.time);
  out.field("type", type_of(op.phase));
  out.field("process", line.process);
  if (!line.client.empty()) out.field("client", line.client);
  out.field("f", line.function);
  if (line.keyed) out.field("key", op.key);
  out.key("value");
  write_value(out, line.value);
  if (is_observation(op)) out.field("exact", true);
  out.end_object();
  text += '\n';
}

template <class Write>
void export_lines(const std::vector<OpRecord>& history, const Groups& nodes, TextSink& out,
                  const Write& write) {
  for_each_line(history, nodes, [&](const HistoryLine& line) {
    write(line, out.text());
    out.next();
  });
  out.flush();
}

}  // namespace

void export_history_edn(const std::vector<OpRecord>& history, const Groups& nodes, TextSink& out) {
  export_lines(history, nodes, out, write_edn);
}

void export_history_ndjson(const std::vector<OpRecord>& history, const Groups& nodes,
                           TextSink& out) {
  export_lines(history, nodes, out, write_json_line);
}

}  // namespace ordain
