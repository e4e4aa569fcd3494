#include "sim/scenario/payloads.h"

#include <map>
#include <tuple>
#include <typeindex>

#include "sim/check/named_call.h"
#include "sim/core/output.h"
#include "sim/core/transaction.h"
#include "sim/scenario/mixed_nodes.h"

namespace ordain {
namespace {

std::map<std::type_index, ListPayloads>& lists() {  // by table
  static std::map<std::type_index, ListPayloads> all;
  return all;
}

void put_call_value(ByteWriter& out, const check::Value& value) {
  out.put(value.kind());
  out.put(value.number());
  out.put(std::string(value.text()));
  out.put(uint64_t{value.items().size()});
  for (const check::Value& item : value.items()) put_call_value(out, item);
}

check::Value get_call_value(ByteReader& in, uint32_t depth = 0) {
  using check::Value;
  constexpr uint32_t kDeepest = 100;  // so that damaged bytes cannot exhaust the stack
  Value::Kind kind{};
  int64_t number = 0;
  std::string text;
  uint64_t size = 0;
  in.get(kind);
  in.get(number);
  in.get(text);
  in.get(size);
  if (depth == kDeepest || kind > Value::Kind::Map || (kind == Value::Kind::Map && size % 2 != 0))
    in.fail();
  std::vector<Value> items;
  while (in.ok() && items.size() < size) items.push_back(get_call_value(in, depth + 1));
  switch (in.ok() ? kind : Value::Kind::Nil) {
    case Value::Kind::Nil:
      return {};
    case Value::Kind::Bool:
      return Value::boolean(number != 0);
    case Value::Kind::Int:
      return number;
    case Value::Kind::Symbol:
      return Value::symbol(text);
    case Value::Kind::Keyword:
      return Value::keyword(text);
    case Value::Kind::String:
      return std::string_view(text);
    case Value::Kind::Vector:
      return Value::vector(std::move(items));
    case Value::Kind::Set:
      return Value::set(std::move(items));
    case Value::Kind::Map:
      return Value::map(std::move(items));
  }
  return {};
}

template <class Call>
auto plain_members(Call& call) {
  return std::tie(call.f, call.is_final, call.exact, call.text, call.thread, call.servers,
                  call.is_answered, call.is_port_closed, call.is_probe, call.is_poll, call.response,
                  call.model);
}

}  // namespace

template <>
void ByteWriter::put(const check::NamedCall& value) {
  for (const auto* part : {&value.key, &value.value, &value.error}) put_call_value(*this, *part);
  std::apply([this](const auto&... member) { (put(member), ...); }, plain_members(value));
}

template <>
void ByteReader::get(check::NamedCall& value) {
  for (auto* part : {&value.key, &value.value, &value.error}) *part = get_call_value(*this);
  std::apply([this](auto&... member) { (get(member), ...); }, plain_members(value));
}

NotedPayloads::NotedPayloads(const std::type_info& table, ListPayloads list) {
  lists()[table] = list;
}

// Commands of any store may carry a transaction, any job may leave files, and any client may
// report a named call.
Catalogue payloads_of(const Cast& cast) {
  Catalogue out;
  uint32_t nodes = 0;
  for (const auto& table : cast.tables) {
    const auto* mixed = dynamic_cast<const MixedNodes*>(table.get());
    const NodeTable& of = mixed != nullptr ? mixed->common() : *table;
    const auto found = lists().find(typeid(of));
    if (found == lists().end()) {
      throw InternalError("what a " + std::string(of.kind()) +
                          " says cannot be read from bytes: its protocol does not use add_nodes");
    }
    found->second(out);
    nodes += of.size();
  }
  out.add<Transaction>().add<Output>().add<check::NamedCall>();
  out.set_nodes(nodes);
  return out;
}

}  // namespace ordain
