#include "protocols/maelstrom/requests.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/core/node_error.h"

namespace ordain::maelstrom {
namespace {

constexpr ErrorCode kErrorCodes[] = {{0, "timeout", false},
                                     {1, "node-not-found", true},
                                     {kNotSupported, "not-supported", true},
                                     {11, "temporarily-unavailable", true},
                                     {kMalformedRequest, "malformed-request", true},
                                     {13, "crash", false},
                                     {14, "abort", true},
                                     {kKeyDoesNotExist, "key-does-not-exist", true},
                                     {21, "key-already-exists", true},
                                     {kPreconditionFailed, "precondition-failed", true},
                                     {30, "txn-conflict", true}};

// As in Maelstrom, null passes for an empty collection: Go writes empty slices and maps that way.
bool is_list_or_nil(const Datum& value) { return value.is_nil() || value.is_sequence(); }

template <class Fits>
bool is_map_of(const Datum& value, Fits fits) {
  for (size_t i = 1; i < value.items().size(); i += 2) {
    if (!fits(value.items()[i])) return false;
  }
  return value.is_nil() || value.is_map();
}

bool is_record_list(const Datum& value) {
  const auto is_record = [](const Datum& item) {
    return check::is_pair(item) && item.items()[0].is_int();
  };
  return is_list_or_nil(value) &&
         std::all_of(value.items().begin(), value.items().end(), is_record);
}

// The one field of a reply beside type, msg_id and in_reply_to.
struct ResultField {
  std::string name{};  // empty: the reply has none
  const char* expected = "a value";
  bool (*fits)(const Datum&) = [](const Datum&) { return true; };
};

ResultField result_field(Workload workload, const std::string& request) {
  const auto is_integer = [](const Datum& value) { return value.is_int(); };
  if (request == "echo") return {"echo"};
  if (request == "generate") return {"id"};
  if (request == "txn") return {"txn", "a list of micro-operations", is_list_or_nil};
  if (request == "send") return {"offset", "an integer", is_integer};
  if (request == "poll") {
    return {"msgs", "an object with a list of [offset, message] pairs for each key",
            [](const Datum& value) { return is_map_of(value, is_record_list); }};
  }
  if (request == "list_committed_offsets") {
    return {"offsets", "an object with an integer for each key", [](const Datum& value) {
              return is_map_of(value, [](const Datum& offset) { return offset.is_int(); });
            }};
  }
  if (request != "read") return {};
  if (is_counter(workload)) return {"value", "an integer", is_integer};
  if (!is_set(workload)) return {"value"};
  return {workload == Workload::broadcast ? "messages" : "value", "a list", is_list_or_nil};
}

// Returns what is wrong with a completed transaction, or "".
std::string transaction_mismatch(Workload workload, const Datum& asked, const Datum& answered) {
  if (asked.items().size() != answered.items().size()) {
    return "has " + std::to_string(answered.items().size()) +
           " micro-operations; expected the request's " + asked.json();
  }
  const bool lists = workload == Workload::txn_list_append;
  for (size_t i = 0; i < asked.items().size(); ++i) {
    const std::vector<Datum>& want = asked.items()[i].items();
    const Datum& part = answered.items()[i];
    const std::vector<Datum>& got = part.items();
    const bool reads = want[0].text() == "r";
    const bool same = got.size() == 3 && got[0].text() == want[0].text() && got[1] == want[1];
    if (same && (!reads  ? got[2] == want[2]
                 : lists ? is_list_or_nil(got[2])
                         : got[2].items().empty() && !got[2].is_sequence())) {
      continue;
    }
    const std::string value = !reads  ? want[2].json()
                              : lists ? "a list or null"
                                      : "a number or null";
    return "has " + shortened(part.json(), 60) + " at index " + std::to_string(i) + "; expected [" +
           want[0].json() + ", " + want[1].json() + ", " + value + "]";
  }
  return "";
}

// Returns the first elements of a long list only.
std::string abridged(const Datum& value) {
  constexpr size_t kShown = 8;
  const std::vector<Datum>& items = value.items();
  if (!value.is_sequence() || items.size() <= kShown) return shortened(value.edn(), 100);
  std::string out = shortened(Datum::vector({items.begin(), items.begin() + kShown}).edn(), 100);
  if (out.ends_with(']')) out.insert(out.size() - 1, " ...");
  return out + " (" + std::to_string(items.size()) + " elements)";
}

// Returns the only micro-operation of a kafka send or poll.
const std::vector<Datum>& log_part(const Datum& value) { return value.items()[0].items(); }

std::string operands_text(const check::NamedCall& call, bool ok) {
  const std::vector<Datum>& items = call.value.items();
  if (call.f == "cas") return " " + items[0].edn() + " -> " + items[1].edn();
  if (call.f == "poll") return ok ? " = " + abridged(log_part(call.value)[1]) : "";
  if (call.f == "send") {
    const std::vector<Datum>& part = log_part(call.value);
    const std::string to = " to " + part[1].edn();
    if (!ok) return " " + part[2].edn() + to;
    return " " + part[2].items()[1].edn() + to + ", offset " + part[2].items()[0].edn();
  }
  if (call.f == "echo" && ok) return " = " + abridged(*call.value.field("echo"));
  if (call.f == "read" || call.f == "generate") return ok ? " = " + abridged(call.value) : "";
  return (call.f == "write" ? " = " : " ") + abridged(call.value);
}

NodeError wrong_field(const std::string& request, const Message& reply, const std::string& field,
                      const std::string& problem) {
  return malformed("the field " + to_json(shortened(field, 40)) + " of " + reply.src() +
                       "'s reply to " + request + " " + problem,
                   request + "_ok." + shortened(field, 40));
}

// Returns the first number with a fraction or an exponent, or null.
const Value* first_non_integer(const Value& value) {
  if (value.is(Value::Kind::number) && value.text.find_first_of(".eE") != std::string::npos)
    return &value;
  for (const Value& item : value.items) {
    if (const Value* found = first_non_integer(item)) return found;
  }
  return nullptr;
}

}  // namespace

ErrorCode error_code_of(const Value& body) {
  const std::optional<int64_t> code = integer_of(member(body, "code"));
  for (const ErrorCode& known : kErrorCodes) {
    if (code == known.code) return known;
  }
  return {};
}

Value request_body(Workload workload, const check::NamedCall& call) {
  Value body = typed_body(call.f);
  const auto set = [&](const char* field, const Datum& value) { body.set(field, json_of(value)); };
  if (!call.key.is_nil()) set("key", call.key);
  if (call.f == "echo" || call.f == "txn") set(call.f.c_str(), call.value);
  if (call.f == "broadcast") set("message", call.value);
  if (call.f == "add") set(workload == Workload::g_set ? "element" : "delta", call.value);
  if (call.f == "write") set("value", call.value);
  if (call.f == "cas") {
    set("from", call.value.items()[0]);
    set("to", call.value.items()[1]);
  } else if (call.f == "send") {
    set("key", log_part(call.value)[1]);
    set("msg", log_part(call.value)[2]);
  } else if (call.f == "assign") {
    body = typed_body("list_committed_offsets");
    set("keys", call.value);
  }
  return body;
}

Datum checked_result(Workload workload, const std::string& request, const check::NamedCall& call,
                     const Message& reply) {
  const std::string type = request + "_ok";
  const auto wrong = [&](const std::string& field, const std::string& problem) {
    return wrong_field(request, reply, field, problem);
  };
  const Value& body = reply.body();
  if (reply.type() != type) {
    throw wrong("type", "is " + describe(member(body, "type")) + "; expected \"" + type +
                            "\" or \"error\"");
  }
  const ResultField field = result_field(workload, request);
  const Value* found = field.name.empty() ? nullptr : body.find(field.name);
  if (!field.name.empty() && found == nullptr) {
    throw wrong(field.name, std::string("is missing; expected ") + field.expected);
  }
  for (const Key& key : body.keys) {
    const std::string& name = key.name;
    if (name == "type" || name == "msg_id" || name == "in_reply_to" || name == field.name) continue;
    throw wrong(name, "is not allowed; expected only type, " +
                          (field.name.empty() ? "" : field.name + ", ") + "in_reply_to and msg_id");
  }
  if (found == nullptr) return {};
  Datum result = datum_of(*found);
  if (!field.fits(result)) {
    throw wrong(field.name,
                "is " + shortened(write_value_inline(*found), 60) + "; expected " + field.expected);
  }
  const std::string mismatch =
      request == "txn" ? transaction_mismatch(workload, call.value, result) : "";
  if (!mismatch.empty()) throw wrong(field.name, mismatch);
  return result;
}

void check_integers(const std::string& request, const Message& reply) {
  const Value& body = reply.body();
  for (size_t i = 0; i < body.keys.size(); ++i) {
    const std::string& name = body.keys[i].name;
    if (name == "msg_id" && !body.items[i].is(Value::Kind::number)) {
      throw wrong_field(
          request, reply, name,
          "is " + describe(body.items[i]) + "; expected an integer, or no such field");
    }
    const Value* number = name == "id" ? nullptr : first_non_integer(body.items[i]);
    if (number == nullptr) continue;
    throw wrong_field(request, reply, name,
                      "has " + shortened(number->text, 40) +
                          "; expected an integer, without a decimal point or an exponent");
  }
}

Datum completed_value(const check::NamedCall& call, const Datum& result) {
  if (call.f == "read" || call.f == "generate") return result;
  if (call.f == "echo") {
    return Datum::map({Datum::keyword("type"), "echo_ok", Datum::keyword("echo"), result});
  }
  if (call.f == "poll") return Datum::vector({Datum::vector({log_part(call.value)[0], result})});
  if (call.f == "send") {
    const std::vector<Datum>& part = log_part(call.value);
    return Datum::vector({Datum::vector({part[0], part[1], Datum::vector({result, part[2]})})});
  }
  if (call.f != "txn") return call.value;
  std::vector<Datum> parts = call.value.items();
  for (size_t i = 0; i < parts.size(); ++i) {
    parts[i] =
        Datum::vector({parts[i].items()[0], parts[i].items()[1], result.items()[i].items()[2]});
  }
  return Datum::vector(std::move(parts));
}

std::string call_summary(const check::NamedCall& call, OpPhase phase) {
  std::string out = (call.is_final ? "final " : "") + call.f;
  if (!call.key.is_nil()) out += " k" + call.key.edn();
  out += operands_text(call, phase == OpPhase::ok);
  if (phase == OpPhase::ok || call.error.is_nil()) return out;
  return out.append(": ").append(call.error.is_sequence() ? call.error.items()[0].text()
                                                          : call.error.text());
}

}  // namespace ordain::maelstrom
