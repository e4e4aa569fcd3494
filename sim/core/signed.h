// Digital signatures without cryptography (<ordain/state.h>). A Signed has no way to change its
// value, except through a lie, and message_parts.h then decides whether it stays valid.
#pragma once

#include <compare>

#include "sim/core/payload.h"

namespace ordain {

class ByteReader;
class Ctx;

template <class T>
class Signed {
  static constexpr bool kHasFields = DescribedStruct<T> && !WritesJson<T>;
  // A nested class is instantiated only when it is used, so T's description may follow Signed<T>.
  struct DeferredShape {
    using JsonShape = std::conditional_t<kHasFields, T, void*>;
  };

 public:
  Signed() = default;  // signed by nobody

  // These also answer for a forgery.
  const T& value() const { return value_; }
  const T& operator*() const { return value_; }
  const T* operator->() const { return &value_; }
  NodeId signer() const { return seal_.signer; }
  uint16_t signer_group() const { return seal_.group; }

  // Returns whether signer() has signed value().
  bool is_valid() const { return seal_.is_valid; }
  bool is_signed_by(NodeId node) const { return is_valid() && signer() == node; }

  friend bool operator==(const Signed& a, const Signed& b) { return (a <=> b) == 0; }
  friend std::strong_ordering operator<=>(const Signed& a, const Signed& b) {
    if (a.signer() != b.signer()) return a.signer() <=> b.signer();
    return hash_of(a) <=> hash_of(b);
  }

  // The rest is for Ordain.
  using JsonShape = DeferredShape;
  void encode(Encoder& out) const {
    detail::EncodeField{out}({}, value_);
    out.node(seal_.signer);
    out.word(uint64_t{seal_.group} * 2 + (seal_.is_valid ? 1 : 0));
  }
  void write_json(JsonWriter& out) const;
  template <class Writer>
  void put(Writer& out) const {
    out.put(value_);
    out.put(seal_.signer);
    out.put(seal_.group);
    out.put(seal_.is_valid);
  }
  template <std::same_as<ByteReader> Reader>
  void get(Reader& in) {
    in.get(value_);
    in.get(seal_.signer);
    in.get(seal_.group);
    in.get(seal_.is_valid);
  }
  void walk_parts(field_walk::Visitor& visitor) {
    visitor.begin(field_walk::kType<Signed, field_walk::Kind::signature>, 0);
    field_walk::WalkField{visitor}("value", value_);
    field_walk::WalkField{visitor}("signed_by", seal_.signer);
    visitor.end_signature(seal_, hash_of(value_));
  }

 private:
  friend class Ctx;
  Signed(T value, NodeId signer, uint16_t group)
      : value_(std::move(value)), seal_{signer, group, true} {}

  T value_{};
  field_walk::Seal seal_{};
};

template <class T>
void Signed<T>::write_json(JsonWriter& out) const {
  const bool is_displayed =
      ((detail::HasDisplayName<T> || detail::HasDisplayJson<T>)&&out.is_for_reports()) ||
      (detail::HasDisplaySummary<T> && out.use() == JsonUse::short_text);
  JsonWriter::NumberNames names;
  if constexpr (detail::HasDisplayNumber<T>) names.name = &detail::number_in<T>;
  const JsonWriter::NumberNames outer = out.exchange_number_names(names);
  out.begin_object();
  if (is_displayed || !kHasFields) {
    out.field("value", value_);
  } else if constexpr (kHasFields) {
    for_each_field(value_, detail::WriteField{out});
  }
  out.field("signed_by", signer());
  if (!is_valid() && signer().valid()) out.field("forged", true);
  out.end_object();
  out.exchange_number_names(outer);
}

template <class T>
struct detail::NamedAfter<Signed<T>> : detail::NamedAfter<T> {};

}  // namespace ordain
