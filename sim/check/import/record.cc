#include "sim/check/import/record.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <set>

#include "sim/base/error.h"
#include "sim/check/import/event_order.h"
#include "sim/check/import/value_keys.h"
#include "sim/check/model/model.h"
#include "sim/check/model/responses.h"

namespace ordain::check {
namespace {

// What is known of a process while its events go by.
struct Client {
  int64_t process = 0;  // as the history has it
  uint32_t operation = 0;
  bool open = false;
  bool dead = false;
};

// The fields of an operation's events that can be applied only once its key is known.
struct Annotations {
  uint32_t group = Event::kNoLabel;
  uint32_t initial = Event::kNoLabel;
  uint32_t error = Event::kNoLabel;
  uint32_t response = Event::kNoLabel;
  bool exact = false;
};

class Matcher {
 public:
  Matcher(History& history, const std::deque<Event>& events) : history_(history) {
    for (const Event& event : events) highest_ = std::max(highest_, event.process);
  }

  void add(Event& event);
  const std::vector<Annotations>& annotations() const { return annotations_; }  // by operation

 private:
  [[noreturn]] void fail(const Event& event, const std::string& does, std::string allowed) const;
  uint32_t next_position(const Event& event);
  void revive(Client& client, const Event& event);
  void invoke(Client& client, Event& event);
  void complete(Client& client, Event& event);

  History& history_;
  int64_t highest_ = 0;
  std::map<int64_t, Client> clients_;
  std::vector<Annotations> annotations_;
};

// Takes the argument of an update from its completion if its invocation has none, as Knossos does.
void take_late_argument(Operation& op, const Value& completion) {
  if (op.argument.is_nil() && !is_acknowledgement(completion) && !completion.is_false() &&
      needs_argument(verb_of(op.f)))
    op.argument = completion;
}

// A drain that timed out may list the elements that it had taken by then. An indeterminate
// operation has no result, so they become its argument, under the same key if there is one.
void take_drained_elements(Operation& op, const Value& completion) {
  if (verb_of(op.f) != Verb::Drain || !completion.is_sequence()) return;
  const bool same_key = is_pair(op.argument) && is_pair(completion) &&
                        op.argument.items()[0] == completion.items()[0];
  if (op.argument.is_nil() || same_key) op.argument = completion;
}

std::string process_name(const History& history, int64_t process) {
  const auto named = history.names.find(process);
  return "process " + (named == history.names.end() ? std::to_string(process) : named->second);
}

void Matcher::fail(const Event& event, const std::string& does, std::string allowed) const {
  throw InputError(history_.source,
                   problem_at_line(event.line, process_name(history_, event.process) + does,
                                   std::move(allowed)));
}

uint32_t Matcher::next_position(const Event& event) {
  if (history_.events >= Operation::kNever - 1)
    fail(event, " exceeds the limit of 4294967294 events in a history", "");
  return history_.events++;
}

void Matcher::add(Event& event) {
  Client& client = clients_.try_emplace(event.process, Client{event.process}).first->second;
  if (client.dead) revive(client, event);
  if (event.type == Event::Type::Invoke) {
    invoke(client, event);
  } else {
    complete(client, event);
  }
  Operation& op = history_.operations[client.operation];
  op.is_final |= event.is_final || op.f == "final-read";
  op.is_probe |= event.is_probe;
  annotations_.resize(history_.operations.size());
  Annotations& annotations = annotations_[client.operation];
  if (event.group != Event::kNoLabel) annotations.group = event.group;
  if (event.initial != Event::kNoLabel) annotations.initial = event.initial;
  annotations.error = event.error;
  annotations.response = event.response;
  annotations.exact |= event.exact;
}

// Its last operation may still take effect, so a client that goes on is another process, as in
// Jepsen's own histories.
void Matcher::revive(Client& client, const Event& event) {
  if (event.type != Event::Type::Invoke || highest_ == INT64_MAX)
    fail(event, " completes an operation that was already reported as indeterminate (:info)", "");
  client.dead = false;
  client.process = ++highest_;
  history_.names.emplace(client.process, history_.client(event.process));
}

void Matcher::invoke(Client& client, Event& event) {
  if (client.open)
    fail(event,
         " invokes an operation while the one on line " +
             std::to_string(history_.operations[client.operation].line) + " is still open",
         "one operation at a time: clients that share a name need a :process each");
  client.open = true;
  client.operation = static_cast<uint32_t>(history_.operations.size());
  Operation op;
  op.process = client.process;
  op.f = std::move(event.f);
  op.key = std::move(event.key);
  op.argument = std::move(event.value);
  op.invoke = next_position(event);
  op.line = event.line;
  op.invoke_time = event.time;
  history_.operations.push_back(std::move(op));
}

void Matcher::complete(Client& client, Event& event) {
  Operation& op = history_.operations[client.operation];
  if (op.f != event.f)
    fail(event,
         " completes \"" + event.f + "\", but its open operation is \"" + op.f + "\" on line " +
             std::to_string(op.line),
         "");
  client.open = false;
  op.complete_time = event.time;
  if (event.type == Event::Type::Info) {
    client.dead = true;
    const bool is_error = event.value.kind() == Value::Kind::Keyword;  // such as :timed-out
    if (!is_error) take_late_argument(op, event.value);
    take_drained_elements(op, event.value);
    return;
  }
  op.complete = next_position(event);
  op.outcome = event.type == Event::Type::Ok ? Outcome::Ok : Outcome::Failed;
  if (op.key.is_nil()) op.key = std::move(event.key);
  op.result_unknown = event.nil_is_unrecorded && op.outcome == Outcome::Ok;
  if (op.outcome == Outcome::Ok) op.result = std::move(event.value);
  take_late_argument(op, op.result);
}

// Clients that are called by a text get the numbers that are free.
void number_clients(Record& record, History& history) {
  if (record.names.empty()) return;
  std::set<int64_t> taken;
  for (const Event& event : record.events)
    if (event.name == Event::kUnnamed) taken.insert(event.process);
  std::vector<int64_t> numbers;
  for (int64_t next = 0; numbers.size() < record.names.size(); ++next)
    if (taken.count(next) == 0) numbers.push_back(next);
  for (const auto& [name, id] : record.names) history.names.emplace(numbers[id], name);
  for (Event& event : record.events)
    if (event.name != Event::kUnnamed) event.process = numbers[event.name];
}

// An operation whose invocation is missing began at any time since its process's last event: to
// assume less would accuse histories that are legal.
class MissingInvocations {
 public:
  explicit MissingInvocations(Record& record) : record_(record) {}

  size_t add() {
    for (size_t i = 0; i < record_.events.size(); ++i) look_at(i);
    if (missing_.empty()) return 0;
    doubt_processes();
    std::stable_sort(missing_.begin(), missing_.end(),
                     [](const auto& a, const auto& b) { return a.first < b.first; });
    std::deque<Event> all;
    size_t next = 0;
    for (size_t i = 0; i <= record_.events.size(); ++i) {
      for (; next < missing_.size() && missing_[next].first == i; ++next)
        all.push_back(std::move(missing_[next].second));
      if (i < record_.events.size()) all.push_back(std::move(record_.events[i]));
    }
    record_.events = std::move(all);
    return missing_.size();
  }

 private:
  struct Last {
    size_t after = 0;  // the place behind its last event
    bool open = false;
    bool dead = false;
  };

  void look_at(size_t i) {
    const Event& event = record_.events[i];
    Last& last = last_[event.process];
    const bool invokes = event.type == Event::Type::Invoke;
    if (!invokes && !last.open && !last.dead) {
      if (event.type == Event::Type::Info && event.name != Event::kUnnamed) no_client(event);
      Event& invocation = missing_.emplace_back(last.after, event).second;
      invocation.type = Event::Type::Invoke;
      invocation.time = Operation::kNoTime;
      last_orphans_[event.f] = i;
    }
    last.after = i + 1;
    last.open = invokes;
    last.dead = event.type == Event::Type::Info || (last.dead && !invokes);
  }

  // An invocation that never completes and a later completion without one may be one operation.
  void doubt_processes() {
    for (const auto& [process, last] : last_) {
      const Event& open = record_.events[last.after - 1];
      const auto orphan = last_orphans_.find(open.f);
      if (!last.open || orphan == last_orphans_.end() || orphan->second < last.after) continue;
      record_.doubts.push_back(
          "the " + open.f + " on line " + std::to_string(open.line) +
          " never completes, and the one on line " +
          std::to_string(record_.events[orphan->second].line) +
          " was never invoked: if they are one operation, give both the same :process; otherwise "
          "complete the first with :info");
      return;
    }
  }

  [[noreturn]] void no_client(const Event& event) const {
    throw InputError(
        record_.source,
        problem_at_line(
            event.line,
            "a process without a number reports :info for an operation that it never invoked",
            ":process :nemesis for events that do not come from a client"));
  }

  Record& record_;
  std::map<int64_t, Last> last_;
  std::vector<std::pair<size_t, Event>> missing_;
  std::map<std::string, size_t> last_orphans_;  // completions without an invocation, by function
};

void apply_labels(History& history, const std::vector<Annotations>& annotations,
                  const std::vector<Value>& labels) {
  std::set<uint32_t> groups;
  for (size_t i = 0; i < annotations.size(); ++i) {
    Operation& op = history.operations[i];
    if (annotations[i].group != Event::kNoLabel) {
      put_in_group(op, labels[annotations[i].group]);
      history.has_groups = true;
      groups.insert(annotations[i].group);
    }
    if (annotations[i].error != Event::kNoLabel)
      history.errors.emplace(i, labels[annotations[i].error]);
    if (annotations[i].response != Event::kNoLabel)
      history.responses.emplace(i, labels[annotations[i].response]);
    if (annotations[i].initial == Event::kNoLabel) continue;
    const Value& initial = labels[annotations[i].initial];
    const Value& known = history.initials.emplace(op.key, initial).first->second;
    if (known != initial)
      throw InputError(history.source,
                       problem_at_line(op.line,
                                       ":initial " + initial.edn() + " contradicts the :initial " +
                                           known.edn() + " of an earlier event",
                                       "one initial state for each key of a group"));
  }
  if (groups.size() > 1)
    history.notes.push_back("the field :group splits the history into " +
                            std::to_string(groups.size()) +
                            " separate stores; rename the field if they are one store");
}

// Removes the reads of nil from a completed transaction.
void drop_nil_reads(Operation& op) {
  const std::vector<Value>& parts = op.result.items();
  if (parts.size() != op.argument.items().size()) return;
  std::vector<Value> argument, result;
  for (size_t i = 0; i < parts.size(); ++i) {
    const std::vector<Value>& part = parts[i].items();
    if (part.size() == 3 && part[2].is_nil() && (part[0].text() == "r" || part[0].text() == "read"))
      continue;
    argument.push_back(op.argument.items()[i]);
    result.push_back(parts[i]);
  }
  if (result.size() == parts.size()) return;
  op.argument = Value::vector(std::move(argument));
  op.result = Value::vector(std::move(result));
}

// By default only Knossos's :read of nil is unrecorded; the option extends that to every model.
void settle_nil(Operation& op, bool exact, Reading::Nil nil) {
  if (nil == Reading::Nil::Unrecorded && op.outcome == Outcome::Ok && !exact) {
    const Verb verb = verb_of(op.f);
    op.result_unknown |= verb == Verb::Read || verb == Verb::Dequeue || verb == Verb::Pop ||
                         verb == Verb::Drain || verb == Verb::Generate;
    if (verb == Verb::Txn) drop_nil_reads(op);
  }
  op.result_unknown &= op.result.is_nil() && nil != Reading::Nil::Observed;
}

// The record of a test leaves nothing open.
Reading settled_by(const Record& record, Reading reading) {
  const Value& test = record.test;
  if (!test.is_map()) return reading;
  if (reading.order == Reading::Order::Recognised) reading.order = Reading::Order::File;
  if (reading.nil == Reading::Nil::Recognised) reading.nil = Reading::Nil::Observed;
  if (reading.keys != Reading::Keys::Recognised) return reading;
  // Some of an application's own operations may have a key, and others none.
  const auto lacks_key = [](const Event& event) {
    return event.type == Event::Type::Invoke && !is_pair(event.value);
  };
  const bool has_keys = test.field("keys") != nullptr &&
                        std::none_of(record.events.begin(), record.events.end(), lacks_key);
  reading.keys = has_keys ? Reading::Keys::Pairs : Reading::Keys::None;
  return reading;
}

}  // namespace

bool name_client(Record& record, const Value& process, Event& event) {
  if (!process.is_text()) {
    event.process = process.number();
    return true;
  }
  const std::string_view text = process.text();
  if (text == "nemesis" || text == ":nemesis") {
    ++record.others;
    return false;
  }
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), event.process);
  if (error == std::errc{} && std::to_string(event.process) == text) return true;
  event.process = 0;
  const auto next = static_cast<uint32_t>(record.names.size());
  const auto found = record.names.find(text);
  event.name = found != record.names.end() ? found->second : next;
  if (event.name == next) record.names.emplace(text, next);
  return true;
}

History assemble(Record record, const Reading& wanted) {
  const Reading reading = settled_by(record, wanted);
  History history;
  history.test = record.test;
  history.source = record.source;
  history.names = std::move(record.called);
  history.eventual = record.eventual;
  number_clients(record, history);
  const EventOrder order(record, reading.order, history);
  const size_t missing = MissingInvocations(record).add();
  history.doubts.insert(history.doubts.begin(), record.doubts.begin(), record.doubts.end());
  if (missing != 0)
    history.notes.push_back("operations without an :invoke may have begun at any earlier time: " +
                            std::to_string(missing));
  Matcher matcher(history, record.events);
  for (; !record.events.empty(); record.events.pop_front()) matcher.add(record.events.front());
  take_keys(history, reading.keys);
  apply_labels(history, matcher.annotations(), record.labels);
  for (size_t i = 0; i < history.operations.size(); ++i) {
    Operation& op = history.operations[i];
    take_late_argument(op, op.result);  // of an invocation with [key nil]
    if (op.result_unknown && op.result.is_nil()) history.other.nil = Reading::Nil::Unrecorded;
    settle_nil(op, matcher.annotations()[i].exact, reading.nil);
  }
  order.place(history);
  if (history.operations.empty())
    history.notes.push_back("the history has no client events; nemesis events: " +
                            std::to_string(record.others));
  return history;
}

}  // namespace ordain::check
