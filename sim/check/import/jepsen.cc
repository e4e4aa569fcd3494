#include "sim/check/import/jepsen.h"

#include <map>
#include <optional>

#include "sim/base/text.h"
#include "sim/check/import/bad_line.h"
#include "sim/check/import/fields.h"
#include "sim/check/import/foreign.h"

namespace ordain::check {
namespace {

class Reader {
 public:
  Reader(std::string_view text, const std::string& source, FormReader::Dialect dialect,
         const Reading& reading)
      : forms_(text, source, dialect), fields_(reading) {
    record_.source = source;
  }

  Record run() {
    while (const std::optional<Form> form = forms_.next()) take(*form);
    if (!record_.events.empty()) record_.doubts = fields_.doubts(record_.source);
    return std::move(record_);
  }

 private:
  void take(const Form& form);
  void take_test_result(const Value& map);
  Event::Type type_of(const Value& map, uint32_t line) const;
  bool client_of(const Value& map, Event& event);
  void function_of(const Value& map, Event& event) const;
  int64_t index_of(const Value& map, uint32_t line) const;
  void time_of(const Value& map, Event& event);
  int64_t process_of_name(const std::string& f);
  uint32_t label_of(const Value* value);

  FormReader forms_;
  EventFields fields_;
  Record record_;
  std::map<Value, uint32_t> label_ids_;
  std::optional<bool> has_process_;
  std::map<std::string, int64_t> process_of_name_;
};

Event::Type Reader::type_of(const Value& map, uint32_t line) const {
  const Value* type = map.field("type");
  if (type == nullptr) {
    refuse_foreign_map(map, record_.source, line);
    bad_line(record_.source, line, "the event has no :type", "invoke, ok, fail, info");
  }
  const std::string_view name = type->text();
  if (name == "invoke") return Event::Type::Invoke;
  if (name == "ok") return Event::Type::Ok;
  if (name == "fail") return Event::Type::Fail;
  if (name == "info") return Event::Type::Info;
  bad_line(record_.source, line, "unknown :type " + type->edn(), "invoke, ok, fail, info",
           did_you_mean(name, {"invoke", "ok", "fail", "info"}));
}

// False for the events of a process that is not a client.
bool Reader::client_of(const Value& map, Event& event) {
  static const Value absent;
  const Value* found = map.field("process");
  const Value& process = found == nullptr ? absent : *found;
  if (!process.is_nil() && !process.is_int() && !process.is_text())
    bad_line(record_.source, event.line,
             "the :process must be an integer or a name: " + process.edn());
  if (!name_client(record_, process, event)) return false;
  if (!has_process_) has_process_ = !process.is_nil();
  if (*has_process_ == process.is_nil())
    bad_line(record_.source, event.line, "some events name a :process and some do not");
  const Value* client = map.field("client");  // as Ordain's own histories call it
  if (client != nullptr && client->is_text() && process.is_int())
    record_.called.emplace(event.process, client->text());
  return true;
}

// Without processes an operation's name is all that can tie a completion to its invocation.
int64_t Reader::process_of_name(const std::string& f) {
  const auto next = static_cast<int64_t>(process_of_name_.size());
  return process_of_name_.emplace(f, next).first->second;
}

// Elle's histories may leave out that an operation is a transaction; nothing else goes without
// name.
void Reader::function_of(const Value& map, Event& event) const {
  const Value* f = map.field("f");
  const bool absent = f == nullptr || f->is_nil();
  if (!absent && !f->is_text())
    bad_line(record_.source, event.line, "the :f must be a name: " + f->edn());
  if (absent && !event.value.is_nil() && event.value.kind() != Value::Kind::Vector)
    bad_line(record_.source, event.line, "the event has no :f",
             "the operation's name, such as read, write or cas");
  event.f = absent ? "txn" : std::string(f->text());
}

int64_t Reader::index_of(const Value& map, uint32_t line) const {
  const Value* index = map.field("index");
  if (index == nullptr || index->is_nil()) return Operation::kNoTime;
  if (!index->is_int())
    bad_line(record_.source, line, "the :index must be an integer: " + index->edn());
  return index->number();
}

void Reader::time_of(const Value& map, Event& event) {
  const Value* time = map.field("time");
  if (time == nullptr || time->is_nil()) return;
  if (time->is_int()) {
    event.time = time->number();
  } else if (record_.odd_time == 0) {
    record_.odd_time = event.line;
  }
}

uint32_t Reader::label_of(const Value* value) {
  if (value == nullptr) return Event::kNoLabel;
  const auto [entry, added] =
      label_ids_.emplace(*value, static_cast<uint32_t>(record_.labels.size()));
  if (added) record_.labels.push_back(*value);
  return entry->second;
}

// Adds the result of an `ordain test` to its settings. A test without operations has no others.
void Reader::take_test_result(const Value& map) {
  const Value *f = map.field("f"), *value = map.field("value");
  if (f == nullptr || value == nullptr || f->text() != "ordain/result") return;
  if (record_.test.is_map() || record_.events.empty())
    record_.test = record_.test.with(Value::keyword("result"), *value);
}

void Reader::take(const Form& form) {
  const Value& map = form.value;
  if (!map.is_map())
    bad_line(record_.source, form.line, "an event must be a map: " + map.edn().substr(0, 60),
             "events such as {:process 0, :type :invoke, :f :read, :value nil}");
  Event event;
  event.line = form.line;
  event.type = type_of(map, form.line);
  if (!client_of(map, event)) return take_test_result(map);
  fields_.read(map, event);
  function_of(map, event);
  fields_.note_unread(map, event);
  const Value* group = map.field("group");
  event.group = label_of(group != nullptr && group->is_nil() ? nullptr : group);
  event.initial = label_of(map.field("initial"));
  if (const Value* test = record_.events.empty() ? map.field("ordain/check") : nullptr) {
    if (!test->is_map()) bad_line(record_.source, form.line, "the :ordain/check must be a map");
    record_.test = *test;
  }
  if (record_.test.is_map()) event.error = label_of(map.field("error"));
  if (record_.test.is_map()) event.response = label_of(map.field("ordain/response"));
  for (const char* name : {"final?", "final"})
    if (const Value* marked = map.field(name)) event.is_final |= marked->is_true();
  if (const Value* marked = map.field("probe")) event.is_probe = marked->is_true();
  if (const Value* promise = map.field("consistency"))
    record_.eventual |= promise->text() == "eventual";
  if (!*has_process_) event.process = process_of_name(event.f);
  event.index = index_of(map, form.line);
  time_of(map, event);
  const Value* exact = map.field("exact");
  const bool observed = exact != nullptr && exact->is_true();
  event.exact = observed;
  event.nil_is_unrecorded = event.f == "read" && !observed;
  if (observed && event.type == Event::Type::Fail) {  // a cas that found another value
    event.type = Event::Type::Ok;
    event.value = Value::boolean(false);
  }
  record_.events.push_back(std::move(event));
}

}  // namespace

Record read_jepsen(std::string_view text, const std::string& source, FormReader::Dialect dialect,
                   const Reading& reading) {
  return Reader(text, source, dialect, reading).run();
}

void expect_porcupine_kv(History& history) {
  history.initial = Value("");
  history.initial_is_known = true;
  const std::string& source = history.source;
  for (const Operation& op : history.operations) {
    const bool get = op.f == "get";
    if (!get && op.f != "put" && op.f != "append")
      bad_line(source, op.line, "unknown :f \"" + op.f + "\"", "get, put, append",
               did_you_mean(op.f, {"get", "put", "append"}));
    if (op.outcome != Outcome::Ok)
      bad_line(source, op.line, "the operation never completes",
               "Porcupine's format requires a completion; --input edn does not");
    if (op.key.kind() != Value::Kind::String)
      bad_line(source, op.line, "the :key must be a string: " + op.key.edn());
    const Value& value = get ? op.result : op.argument;
    if (value.kind() != Value::Kind::String)
      bad_line(source, op.line, "the :value must be a string: " + value.edn());
  }
}

}  // namespace ordain::check
