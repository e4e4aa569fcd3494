#include "sim/run/export/history_lines.h"

#include <map>
#include <set>
#include <string>

#include "sim/check/client_processes.h"
#include "sim/check/declared_model.h"
#include "sim/check/named_call.h"
#include "sim/check/recorded.h"
#include "sim/core/group_names.h"
#include "sim/core/story_words.h"

namespace ordain {
namespace {

using Processes = check::ClientProcesses;

bool is_register_function(Function function) {
  return function == Function::read || function == Function::write || function == Function::cas ||
         function == Function::get || function == Function::put || function == Function::txn;
}

// One group's store, completed by a pass over its operations.
struct SurveyedStore : HistoryStore {
  std::string_view name;
  bool only_registers = true;
  bool transactions = false;  // every operation is written as a transaction
  bool locks = false;
  bool leases = false;
  std::map<uint64_t, NodeId> keys;               // each with the first client that used it
  std::set<std::optional<uint64_t>> introduced;  // the objects that have had an event

  void survey(const OpRecord& record) {
    const OpEvent& op = record.op;
    if (op.function == Function::call) return;
    only_registers &= is_register_function(op.function);
    transactions |= op.function == Function::txn;
    bank |= check::is_transfer(op);
    locks |= op.function == Function::acquire;
    leases |= asks_for_lease(record);
    if (op.function != Function::txn) {
      keys.emplace(op.key, record.client);
    } else if (op.body.is<Transaction>()) {
      for (const TransactionPart& part : op.body.as<Transaction>()) {
        keys.emplace(part.key, record.client);
      }
    }
  }

  check::Value opening_balances() const {
    std::vector<check::Value> balances;
    for (const auto& [account, client] : keys) {
      balances.insert(balances.end(), {static_cast<int64_t>(account), kOpening});
    }
    return check::Value::map(std::move(balances));
  }

  bool observes(const OpEvent& op) const {
    if (op.phase == OpPhase::ok) return check::is_read(op.function) && !op.has_value;
    const bool release = fenced_locks && !leases && op.function == Function::release && op.asked;
    return op.phase == OpPhase::failed && (release || check::refusal_observes(op));
  }
};

class HistoryLines {
 public:
  using Write = std::function<void(const HistoryLine&)>;

  HistoryLines(const std::vector<OpRecord>& history, const Groups& nodes,
               const std::vector<HistoryStore>& stores, const Write& write)
      : history_(history), write_(write), words_(nodes.words()) {
    std::set<Client> clients;
    for (const OpRecord& record : history) {
      clients.insert({record.group, record.client});
      const auto [store, fresh] = stores_.try_emplace(record.group);
      if (fresh && record.group < stores.size()) {
        static_cast<HistoryStore&>(store->second) = stores[record.group];
      }
      store->second.survey(record);
    }
    for (const Client& client : clients) {
      std::string name = GroupNames(nodes, client.first).name(client.second);
      processes_.emplace(client, Processes(std::move(name), processes_.size(), clients.size()));
    }
    complete_stores(nodes);
  }

  void write_for_ordain() {
    for (const OpRecord& record : history_) emit(line_of(record));
  }

  void write_for_jepsen() {
    for (auto& [group, store] : stores_) write_initial_values(group, store);
    std::map<uint64_t, HistoryLine> open;  // by process
    for (const OpRecord& record : history_) {
      HistoryLine line = line_of(record);
      if (!reshape(record, line)) continue;
      open.erase(line.process);
      if (line.phase == OpPhase::invoke) open.emplace(line.process, line);
      emit(std::move(line));
    }
    // Elle learns the writes of a transaction from its completion.
    for (auto& [process, line] : open) {
      line.time = history_.back().time;
      line.phase = OpPhase::indeterminate;
      line.client = {};
      line.test = {};
      line.initial.reset();
      emit(std::move(line));
    }
  }

 private:
  using Client = std::pair<uint16_t, NodeId>;  // of a group

  void complete_stores(const Groups& nodes) {
    bool transactions = false;
    for (const auto& [group, store] : stores_) transactions |= store.transactions && !store.bank;
    for (auto& [group, store] : stores_) {
      if (stores_.size() > 1) store.name = nodes[group].name;
      store.bank &= store.transactions;
      store.transactions |= transactions && store.only_registers;
      if (store.bank) store.initial = store.opening_balances();
      objects_ += store.transactions ? 1 : store.keys.size();
    }
  }

  void emit(HistoryLine line) {
    line.index = lines_++;
    write_(line);
  }

  // Returns null for a key that the story writes as its own number.
  const std::string* key_word(uint64_t key) const {
    const std::string* word = words_ != nullptr ? words_->key_word(key) : nullptr;
    return word != nullptr && *word != std::to_string(key) ? word : nullptr;
  }

  check::Value key_of(int64_t key) const {
    const std::string* word = key_word(static_cast<uint64_t>(key));
    return word != nullptr ? check::Value(*word) : check::Value(key);
  }

  check::Value with_words(const check::Value& value, bool is_transaction = false) const {
    if (const std::string* word = words_->value_word(value.number()))
      return std::string_view(*word);
    if (!value.is_map() && value.kind() != check::Value::Kind::Vector) return value;
    std::vector<check::Value> items = value.items();
    for (check::Value& item : items) {
      const std::vector<check::Value>& part = item.items();
      item = is_transaction
                 ? check::Value::vector({part[0], key_of(part[1].number()), with_words(part[2])})
                 : with_words(item);
    }
    return value.is_map() ? check::Value::map(std::move(items))
                          : check::Value::vector(std::move(items));
  }

  HistoryLine line_of(const OpRecord& record) {
    SurveyedStore& store = stores_.at(record.group);
    Processes& processes = processes_.at({record.group, record.client});
    const bool called = record.op.function == Function::call;
    const OpEvent op = store.transactions && !called ? check::as_transaction(record.op) : record.op;
    HistoryLine line;
    line.time = record.time;
    line.phase = op.phase;
    line.process = processes.of(record.op);
    if (op.phase == OpPhase::invoke) line.client = processes.client();
    line.function = enum_name(op.function);
    line.group = store.name;
    if (!store.transactions && !called) line.key = op.key;
    if (store.bank && !called) {
      check::BankOperation operation = check::as_bank(op);
      line.function = operation.function;
      line.value = std::move(operation.value);
    } else {
      line.value = op.phase == OpPhase::ok ? check::result_of(op) : check::argument_of(op);
      if (words_ != nullptr) line.value = with_words(line.value, op.function == Function::txn);
    }
    if (line.key) line.key_word = key_word(*line.key);
    line.exact = store.observes(op);
    if (const check::NamedCall* call = check::named_call(record.op)) {
      line.function = call->f;
      line.exact = call->exact;
      line.is_final = call->is_final;
      line.is_probe = call->is_probe;
      line.error = call->error;
      line.response = call->response;
      if (!call->servers.empty()) line.server = call->servers.back();
      if (lines_ == 0 && stores_.size() == 1 && store.test.is_map()) {
        line.test = call->key.is_nil() ? store.test
                                       : store.test.with(check::Value::keyword("keys"),
                                                         check::Value::boolean(true));
        const check::Value* given = store.test.field("model");
        const std::string model =
            check::model_in_force(given != nullptr ? given->text() : "", history_);
        if (!model.empty())
          line.test = line.test.with(check::Value::keyword("model"), std::string_view(model));
      }
    }
    if (!called && store.introduced.insert(line.key).second) {
      line.initial = store.initial;
      line.eventual = store.eventual;
    }
    return line;
  }

  // The registers of Knossos and Elle start at nil, so any other initial value is a first write.
  void write_initial_values(uint16_t group, SurveyedStore& store) {
    if (!store.only_registers || !store.initial || !store.initial->is_int()) return;
    OpRecord record;
    record.group = group;
    record.op.function = Function::write;
    record.op.value = store.initial->number();
    store.initial.reset();
    for (const auto& [key, client] : store.keys) {
      record.client = client;
      record.op.key = key;
      for (const OpPhase phase : {OpPhase::invoke, OpPhase::ok}) {
        record.op.phase = phase;
        HistoryLine line = line_of(record);
        line.client = {};
        reshape(record, line);
        emit(std::move(line));
      }
    }
  }

  // Gives the line the shape that Jepsen's checkers read. Returns false if they have no such event.
  bool reshape(const OpRecord& record, HistoryLine& line) const {
    const SurveyedStore& store = stores_.at(record.group);
    const Function function = record.op.function;
    if (function == Function::call) return true;
    if (store.locks && !store.leases) {  // Knossos's mutex has no tokens and guards no register
      if (function != Function::acquire && function != Function::release) return false;
      line.value = {};
      line.exact = false;
    }
    if ((function == Function::dequeue || function == Function::pop) && line.exact) {
      line.phase = OpPhase::failed;  // Jepsen's convention for an empty queue
      line.exact = false;
    }
    if (line.function == "get") line.function = "read";
    if (line.function == "put" || line.function == "erase") line.function = "write";
    if (line.initial && line.initial->is_nil()) line.initial.reset();
    line.eventual = false;
    move_key_into_value(store, line);
    return true;
  }

  // A history of one object keeps its plain values, which Knossos reads without jepsen.independent.
  void move_key_into_value(const SurveyedStore& store, HistoryLine& line) const {
    const auto qualified = [&](const check::Value& key) {
      if (store.name.empty()) return key;
      return check::Value(std::string(store.name) + "/" +
                          (key.is_int() ? key.edn() : std::string(key.text())));
    };
    if (store.transactions && !store.bank) {
      std::vector<check::Value> parts = line.value.items();
      for (check::Value& part : parts) {
        const std::vector<check::Value>& items = part.items();
        part = check::Value::vector({items[0], qualified(items[1]), items[2]});
      }
      line.value = check::Value::vector(std::move(parts));
    } else if (objects_ > 1) {
      const check::Value key =
          line.key ? qualified(key_of(static_cast<int64_t>(*line.key))) : check::Value(store.name);
      line.value = check::Value::vector({key, line.value});
    }
    line.key.reset();
    line.group = {};
  }

  const std::vector<OpRecord>& history_;
  const Write& write_;
  const StoryWords* words_;                   // null without a story
  std::map<uint16_t, SurveyedStore> stores_;  // of the groups that have operations
  std::map<Client, Processes> processes_;
  size_t objects_ = 0;
  uint64_t lines_ = 0;
};

}  // namespace

bool asks_for_lease(const OpRecord& record) {
  const OpEvent& op = record.op;
  return op.function == Function::acquire && op.phase == OpPhase::invoke && op.value > 0;
}

void for_each_history_line(const std::vector<OpRecord>& history, const Groups& nodes,
                           const HistoryOptions& options,
                           const std::function<void(const HistoryLine&)>& write) {
  HistoryLines lines(history, nodes, options.stores, write);
  options.dialect == HistoryDialect::jepsen ? lines.write_for_jepsen() : lines.write_for_ordain();
}

}  // namespace ordain
