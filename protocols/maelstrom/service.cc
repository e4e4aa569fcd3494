#include "protocols/maelstrom/service.h"

#include <algorithm>

#include "protocols/maelstrom/requests.h"
#include "sim/base/text.h"
#include "sim/core/output.h"

namespace ordain::maelstrom {
namespace {

constexpr uint64_t kSequentialStates = 32;

Value error_body(int64_t code, std::string text) {
  return typed_body("error")
      .with("code", Value::number(code))
      .with("text", Value::string(std::move(text)));
}

// Returns the error for a request that the service cannot take, or null.
Value refusal_of(const std::string& service, const Value& body) {
  const std::string& type = member(body, "type").text;
  const bool is_oracle = service == "lin-tso";
  if (is_oracle ? type != "ts" : type != "read" && type != "write" && type != "cas") {
    return error_body(kNotSupported, service + " takes requests of the type " +
                                         (is_oracle ? "ts" : "read, write or cas") + ", got " +
                                         describe(member(body, "type")));
  }
  const auto lacks = [&](const char* field) { return body.find(field) == nullptr; };
  const bool creates = member(body, "create_if_not_exists").flag;
  const char* missing = !is_oracle && lacks("key")                   ? "key"
                        : type == "write" && lacks("value")          ? "value"
                        : type == "cas" && lacks("to")               ? "to"
                        : type == "cas" && lacks("from") && !creates ? "from"
                                                                     : nullptr;
  if (missing == nullptr) return {};
  return error_body(kMalformedRequest, type + " needs the field \"" + missing + "\"");
}

struct StoreAnswer {
  Value reply;
  const Value* written = nullptr;  // points into the request
};

// `current` is the key's value, or null if it does not exist.
StoreAnswer apply_to_key(const Value& body, const Value* current) {
  const std::string& type = member(body, "type").text;
  if (type == "write") return {typed_body("write_ok"), body.find("value")};
  if (current == nullptr && (type == "read" || !member(body, "create_if_not_exists").flag)) {
    return {error_body(kKeyDoesNotExist, "key does not exist")};
  }
  if (type == "read") return {typed_body("read_ok").with("value", *current)};
  const Value& from = member(body, "from");
  if (current == nullptr || datum_of(*current) == datum_of(from))
    return {typed_body("cas_ok"), body.find("to")};
  return {error_body(kPreconditionFailed,
                     "current value " + shortened(write_value_inline(*current), 100) + " is not " +
                         shortened(write_value_inline(from), 100))};
}

}  // namespace

const Value* Service::Replica::find(const Datum& key, uint64_t stamp) const {
  const auto found = keys.find(key);
  if (found == keys.end()) return nullptr;
  const auto visible = std::find_if(found->second.rbegin(), found->second.rend(),
                                    [&](const Version& version) { return version.stamp <= stamp; });
  return visible == found->second.rend() ? nullptr : visible->value.get();
}

// Ignores a version that is older than the key's newest.
void Service::Replica::put(const Datum& key, Version version, uint64_t states_kept) {
  clock = std::max(clock, version.stamp);
  std::vector<Version>& versions = keys[key];
  if (!versions.empty() && versions.back().stamp >= version.stamp) return;
  versions.push_back(std::move(version));
  if (versions.size() > states_kept) versions.erase(versions.begin());
}

void Service::on(const Message& request, NodeId from, Ctx& ctx) {
  // Answering a reply could start an endless exchange of errors.
  if (request.type() == "error" || request.type().ends_with("_ok")) return;
  const Roster& roster = ctx.config().roster;
  const std::string name = roster.name(ctx.self());
  const NodeId caller = roster.find(request.src()).value_or(from);
  Value reply = refusal_of(name, request.body());
  if (reply.is(Value::Kind::null)) reply = answer(name, request.body(), caller, ctx);
  if (const Value* id = request.body().find("msg_id")) reply.set("in_reply_to", *id);
  ctx.send(caller, Message(name, roster.name(caller), std::move(reply)));
}

Value Service::answer(const std::string& service, const Value& body, NodeId caller, Ctx& ctx) {
  if (service == "seq-kv") return answer_sequential(body, caller, ctx);
  if (service == "lww-kv") return answer_eventual(body, ctx);
  if (service == "lin-kv") return answer_newest(body, 1);
  return typed_body("ts_ok").with("ts", Value::number(static_cast<int64_t>(replicas_[0].clock++)));
}

Value Service::answer_newest(const Value& body, uint64_t states_kept) {
  Replica& store = replicas_[0];
  const Datum key = datum_of(member(body, "key"));
  StoreAnswer out = apply_to_key(body, store.find(key, store.clock));
  if (out.written != nullptr) {
    store.put(key, {store.clock + 1, std::make_shared<const Value>(*out.written)}, states_kept);
  }
  return std::move(out.reply);
}

Value Service::answer_sequential(const Value& body, NodeId caller, Ctx& ctx) {
  const Replica& store = replicas_[0];
  uint64_t& seen = seen_[caller];
  seen =
      store.clock - ctx.pick(Pick::staleness, std::min(store.clock - seen + 1, kSequentialStates));
  const Value* old = store.find(datum_of(member(body, "key")), seen);
  StoreAnswer stale = apply_to_key(body, old);
  const bool changes =
      stale.written != nullptr && (old == nullptr || datum_of(*old) != datum_of(*stale.written));
  if (!changes) {
    const Value* newest = store.find(datum_of(member(body, "key")), store.clock);
    if (newest != old) {
      ctx.remark(Remark::note, "this reply is stale, as seq-kv allows; the newest value is " +
                                   shortened(write_value_inline(*newest), 60));
    }
    return std::move(stale.reply);
  }
  Value reply = answer_newest(body, kSequentialStates);
  seen = store.clock;
  return reply;
}

Value Service::answer_eventual(const Value& body, Ctx& ctx) {
  const uint64_t chosen = ctx.pick(Pick::replica, replicas_.size());
  Replica& own = replicas_[chosen];
  Replica& other = replicas_[1 - chosen];
  if (ctx.pick(Pick::missed_merge, 4) == 0) {
    for (const Datum& key : std::exchange(other.unsent, {}))
      own.put(key, other.keys[key].back(), 1);
  }
  const Datum key = datum_of(member(body, "key"));
  StoreAnswer out = apply_to_key(body, own.find(key, own.clock));
  if (out.written != nullptr) {
    const uint64_t stamp = (own.clock / 2 + 1) * 2 + chosen;  // a Lamport clock; no two are equal
    own.put(key, {stamp, std::make_shared<const Value>(*out.written)}, 1);
    own.unsent.push_back(key);
  }
  return std::move(out.reply);
}

void Service::encode(Encoder& out) const {
  ordain::encode(out, seen_);
  for (const Replica& replica : replicas_) {
    out.word(replica.clock);
    for (const auto& [key, versions] : replica.keys) {
      key.encode(out);
      out.bytes(write_value_inline(*versions.back().value));
    }
  }
}

void Service::write_json(JsonWriter& out) const {
  out.begin_object();
  out.field("clock", replicas_[0].clock);
  for (size_t i = 0; i < replicas_.size(); ++i) {
    if (replicas_[i].keys.empty()) continue;
    std::vector<std::string> entries;
    for (const auto& [key, versions] : replicas_[i].keys) {
      entries.push_back(key.json() + " = " +
                        shortened(write_value_inline(*versions.back().value), 100));
    }
    out.field(i == 0 ? "values" : "second_replica", entries);
  }
  out.end_object();
}

}  // namespace ordain::maelstrom
