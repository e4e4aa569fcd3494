// A value for each server, in the order of their numbers.
#pragma once

#include <vector>

#include "sim/base/encode.h"
#include "sim/base/json_writer.h"

namespace ordain {

template <class T>
class PerServer : public std::vector<T> {
 public:
  // Under their new numbers, where they have some (Encoder::renaming).
  void encode(Encoder& out) const {
    const Renaming* to = out.renaming();
    if (to == nullptr) return ordain::encode(out, static_cast<const std::vector<T>&>(*this));
    std::vector<const T*> in_order(this->size());
    for (uint32_t i = 0; i < this->size(); ++i)
      in_order[i < to->size() ? (*to)[i] : i] = &(*this)[i];
    out.word(in_order.size());
    for (const T* value : in_order) ordain::encode(out, *value);
  }
  template <class Writer>
  void put(Writer& out) const {
    out.put(static_cast<const std::vector<T>&>(*this));
  }
  template <class Reader>
  void get(Reader& in) {
    in.get(static_cast<std::vector<T>&>(*this));
  }
  // A member for each under its name, where servers have names.
  using JsonShape = std::map<NodeId, T>;
  void write_json(JsonWriter& out) const {
    if (!out.names_nodes()) {
      return ordain::write_json(out, static_cast<const std::vector<T>&>(*this));
    }
    out.begin_object();
    for (uint32_t i = 0; i < this->size(); ++i) out.field(NodeId(i), (*this)[i]);
    out.end_object();
  }
};

}  // namespace ordain
