// Messages and disk records as bytes that can be read back: what crosses a real network, and what a
// real file holds. They are described once (sim/base/describe.h), and written in the order and the
// widths of the canonical encoding (sim/base/encode.h), but for payloads: there a hash stands for
// one, here it is all there, behind the tag of its type.
//
// A Catalogue knows the types that may come. Whatever is read is checked: bytes from a stranger
// make an error, never a crash, and never more memory than they are long.
#pragma once

#include <map>
#include <optional>
#include <variant>

#include "sim/core/request.h"

namespace ordain {

class Catalogue;

class ByteWriter {
 public:
  explicit ByteWriter(const Catalogue& catalogue) : catalogue_(catalogue) {}
  template <class T>
  void put(const T& value);
  std::string take() { return std::string(out_.data(), out_.size()); }

 private:
  void put_payload(const Payload& payload);

  const Catalogue& catalogue_;
  Encoder out_;
};

class ByteReader {
 public:
  ByteReader(const Catalogue& catalogue, std::string_view bytes)
      : catalogue_(catalogue), rest_(bytes) {}
  // Once something did not fit, everything that is read is empty, and ok() false.
  template <class T>
  void get(T& value);
  bool ok() const { return ok_; }
  bool at_end() const { return rest_.empty(); }
  // For types that read themselves: what came is none.
  void fail() {
    ok_ = false;
    rest_ = {};
  }

 private:
  static constexpr uint32_t kDeepest = 16;  // payloads inside payloads

  uint64_t word();
  // How many elements follow: each takes a word at least.
  uint64_t count();
  Payload payload();
  template <class Id>
  bool is_known(Id) const {
    return true;
  }
  bool is_known(NodeId node) const;
  template <size_t I, class... T>
  void get_alternative(uint64_t index, std::variant<T...>& value);

  const Catalogue& catalogue_;
  std::string_view rest_;
  uint32_t depth_ = 0;
  bool ok_ = true;
};

// The types of payloads that may cross: messages, disk records, and what they carry inside.
class Catalogue {
 public:
  template <class M>
  Catalogue& add() {
    add({&kMessageType<M>,
         [](ByteWriter& out, const Payload& payload) { out.put(payload.as<M>()); },
         [](ByteReader& in) {
           M message{};
           in.get(message);
           return Payload::make(std::move(message));
         }});
    return *this;
  }
  // All that a node handles and keeps.
  template <class N>
  Catalogue& add_node() {
    add_all(static_cast<typename detail::WithReplies<typename N::Messages>::Type*>(nullptr));
    if constexpr (requires { typename N::Records; }) {
      add_all(static_cast<typename N::Records*>(nullptr));
    } else {
      static_assert(
          !requires { typename N::Area; },
          "a node with a disk says what it keeps: using Records = std::variant<...>");
    }
    return *this;
  }

  // Null bytes where a type is not known.
  std::optional<std::string> write(const Payload& payload) const;
  // Nothing, if the bytes are not exactly one payload of a known type.
  std::optional<Payload> read(std::string_view bytes) const;

  struct Entry {
    const MessageType* type = nullptr;
    void (*put)(ByteWriter& out, const Payload& payload) = nullptr;
    Payload (*get)(ByteReader& in) = nullptr;
  };
  // Of the run: whoever speaks of others does not know what it says.
  void set_nodes(uint32_t nodes) { nodes_ = nodes; }
  uint32_t nodes() const { return nodes_; }
  // By the tag under which a type is written: that of its name, or the next free one where another
  // protocol has a type of that name, so that whoever reads must have added the same types in the
  // same order. Null: not known.
  const Entry* find(uint64_t tag) const {
    const auto found = entries_.find(tag);
    return found == entries_.end() ? nullptr : &found->second;
  }
  uint64_t tag_of(const MessageType* type) const;  // 0: not known

 private:
  void add(const Entry& entry);
  template <class... M>
  void add_all(std::variant<M...>*) {
    (add<M>(), ...);
  }
  std::map<uint64_t, Entry> entries_;
  uint32_t nodes_ = ~uint32_t{0};
};

inline bool ByteReader::is_known(NodeId node) const {
  return !node.valid() || node.value < catalogue_.nodes();
}

namespace detail {
template <class T>
struct IsSequence : std::false_type {};
template <class T, class A>
struct IsSequence<std::vector<T, A>> : std::true_type {};
template <class T>
struct IsSequence<std::deque<T>> : std::true_type {};
template <class T>
struct IsSet : std::false_type {};
template <class T>
struct IsSet<std::set<T>> : std::true_type {};
template <class T>
struct IsMap : std::false_type {};
template <class K, class V>
struct IsMap<std::map<K, V>> : std::true_type {};
template <class T>
struct IsArray : std::false_type {};
template <class T, size_t N>
struct IsArray<std::array<T, N>> : std::true_type {};

// Not inline: one copy for each type of field does, beside sockets and files.
struct PutField {
  ByteWriter& out;
  [[gnu::noinline]] void operator()(std::string_view, const auto& value) const { out.put(value); }
};
struct GetField {
  ByteReader& in;
  [[gnu::noinline]] void operator()(std::string_view, auto& value) const { in.get(value); }
};
}  // namespace detail

// Types that encode themselves say beside that how they are written and read: put(ByteWriter&) and
// get(ByteReader&).
template <class T>
void ByteWriter::put(const T& value) {
  if constexpr (std::is_same_v<T, Payload>) {
    put_payload(value);
  } else if constexpr (OneWord<T>) {
    out_.word(word_of(out_, value));
  } else if constexpr (requires { value.put(*this); }) {
    value.put(*this);
  } else if constexpr (std::is_same_v<T, std::string>) {
    out_.bytes(value);
  } else if constexpr (detail::IsOptional<T>::value) {
    put(value.has_value());
    if (value) put(*value);
  } else if constexpr (detail::IsVariant<T>::value) {
    put(uint64_t{value.index()});
    std::visit([&](const auto& alternative) { put(alternative); }, value);
  } else if constexpr (detail::IsPair<T>::value) {
    put(value.first);
    put(value.second);
  } else if constexpr (DescribedStruct<T>) {
    for_each_field(value, detail::PutField{*this});
  } else {
    put(uint64_t{value.size()});
    for (const auto& element : value) put(element);
  }
}

template <class T>
void ByteReader::get(T& value) {
  if constexpr (std::is_same_v<T, Payload>) {
    value = payload();
  } else if constexpr (std::is_integral_v<T> || std::is_enum_v<T>) {
    const uint64_t read = word();
    value = static_cast<T>(read);
    if (word_of(Encoder(), value) != read) fail();
    if constexpr (DescribedEnum<T>) {
      if (enum_name(value) == "?") fail();
    }
  } else if constexpr (OneWord<T> && requires { value.ns; }) {
    value.ns = static_cast<int64_t>(word());
  } else if constexpr (detail::IsId<T>::value) {
    const uint64_t read = word();
    value.value = static_cast<decltype(value.value)>(read);
    if (value.value != read || !is_known(value)) fail();
  } else if constexpr (requires { value.get(*this); }) {
    value.get(*this);
  } else if constexpr (std::is_same_v<T, std::string>) {
    const uint64_t size = word();
    if (size > rest_.size()) return fail();
    value = rest_.substr(0, size);
    rest_.remove_prefix(size);
  } else if constexpr (detail::IsOptional<T>::value) {
    if (word() != 0) get(value.emplace());
  } else if constexpr (detail::IsVariant<T>::value) {
    get_alternative<0>(word(), value);
  } else if constexpr (detail::IsPair<T>::value) {
    get(value.first);
    get(value.second);
  } else if constexpr (DescribedStruct<T>) {
    for_each_field(value, detail::GetField{*this});
  } else if constexpr (detail::IsArray<T>::value) {
    if (word() != value.size()) return fail();
    for (auto& element : value) get(element);
  } else if constexpr (detail::IsSequence<T>::value) {
    for (uint64_t left = count(); left > 0 && ok_; --left) get(value.emplace_back());
  } else if constexpr (detail::IsSet<T>::value) {
    for (uint64_t left = count(); left > 0 && ok_; --left) {
      typename T::value_type element{};
      get(element);
      value.insert(std::move(element));
    }
  } else {
    static_assert(detail::IsMap<T>::value, "a type that can be written has to say how it is read");
    for (uint64_t left = count(); left > 0 && ok_; --left) {
      std::pair<typename T::key_type, typename T::mapped_type> entry{};
      get(entry);
      value.insert(std::move(entry));
    }
  }
}

template <size_t I, class... T>
void ByteReader::get_alternative(uint64_t index, std::variant<T...>& value) {
  if constexpr (I < sizeof...(T)) {
    if (index != I) return get_alternative<I + 1>(index, value);
    get(value.template emplace<I>());
  } else {
    fail();
  }
}

}  // namespace ordain
