#include "sim/check/named_call.h"

#include "sim/base/text.h"
#include "sim/check/packed_list.h"

namespace ordain::check {
namespace {

void write_call_value(JsonWriter& out, const Value& value) {
  if (value.is_nil()) return out.null();
  if (value.is_int()) return out.integer(value.number());
  if (value.kind() == Value::Kind::Bool) return out.boolean(value.is_true());
  if (value.is_text()) return out.string(value.text());
  const std::vector<Value>& items = value.items();
  if (value.is_sequence()) {
    for (size_t i = out.begin_list(items.size()); i < items.size(); ++i) {
      write_call_value(out, items[i]);
    }
    return out.end_array();
  }
  out.begin_object();
  for (size_t i = 0; i < items.size(); i += 2) {
    out.key(items[i].is_text() ? std::string(items[i].text()) : items[i].edn());
    write_call_value(out, items[i + 1]);
  }
  out.end_object();
}

}  // namespace

// The text is left out, so that rewording it changes no digest.
void NamedCall::encode(Encoder& out) const {
  out.bytes(f);
  for (const Value* part : {&key, &value, &error}) unpacked_list(*part).encode(out);
  out.word(is_final ? 1 : 0);
}

void NamedCall::write_json(JsonWriter& out) const {
  const auto field = [&](std::string_view name, const Value& part) {
    if (part.is_nil()) return;
    out.key(name);
    write_call_value(out, part);
  };
  out.begin_object();
  field("key", key);
  field("value", unpacked_list(value));
  field("error", error);
  if (is_final) out.field("final", true);
  out.end_object();
}

std::string call_text(const NamedCall& call, bool has_result) {
  constexpr size_t kLongest = 80;
  const auto plain = [](const Value& value) {
    return shortened(value.is_text() ? std::string(value.text()) : value.edn(), kLongest);
  };
  std::string out = (call.is_final && !call.f.starts_with("final-") ? "final " : "") + call.f;
  if (!call.key.is_nil()) out += " " + plain(call.key);
  if (has_result || !call.value.is_nil()) {
    out += (has_result ? " = " : " ") + shortened(call.value.edn(), kLongest);
  }
  return call.error.is_nil() ? out : out + ": " + plain(call.error);
}

}  // namespace ordain::check
