// What a node reports about itself: "elected in term 3", "applied entry 17 with this hash".
//
// A protocol declares its facts as small described structs; a Fact is one of them type-erased into
// words, so that recording one does not allocate. Invariants subscribe to facts, faults are
// triggered by them, and stories are told from them; none of those reads a node's state.
//
// A field is a word: a number, an enumerator, a node, a set of nodes, a time. A described struct of
// these has a field for each part: `Ballot promised` is promised_round and promised_proposer. The
// struct may name its parts in `kFactParts`. A member that is named like such a type then adds no
// prefix: `Ballot ballot` is round and proposer.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "sim/base/assert.h"
#include "sim/base/describe.h"
#include "sim/base/encode.h"
#include "sim/base/json_writer.h"
#include "sim/base/node_bits.h"
#include "sim/base/time.h"
#include "sim/base/type_name.h"
#include "sim/core/fact_layout.h"
#include "sim/core/fact_meaning.h"
#include "sim/core/field_format.h"

namespace ordain {

inline constexpr size_t kFactWords = 6;

struct Fact;

// The static description of a fact type. Field names are those of the struct.
struct FactType {
  std::string_view name;  // snake_case: "elected"
  uint64_t tag;
  uint32_t fields;
  std::array<std::string_view, kFactWords> field_names;
  void (*write_json)(JsonWriter& out, const Fact& fact);
  bool counts;  // its first field is a number: a term, a ballot, an index
  std::array<const FieldFormat*, kFactWords> formats{};  // null in a fact that a scenario declares
  NumberPattern number_pattern = nullptr;
  FactMeaning meaning{};            // as declared, or else the defaults
  uint32_t subject_words = 0;       // a bit for each word of the subject
  uint32_t peer_word = kFactWords;  // kFactWords: it has no peer
  uint32_t key_word = kFactWords;   // kFactWords: it has no key

  // Returns whether the word belongs to the subject or the sentence. Without either, all do.
  bool is_stated(uint32_t word) const;
};

// What a fact is about. Facts of any types with equal subjects concern the same thing.
struct FactSubject {
  std::string_view name;  // "txn"
  uint64_t value = 0;     // the word, or a hash of several
  friend bool operator==(const FactSubject&, const FactSubject&) = default;
};

struct Fact {
  const FactType* type = nullptr;
  std::array<uint64_t, kFactWords> words{};

  template <class F>
  static Fact of(const F& fact);
  template <class F>
  bool is() const;
  template <class F>
  F as() const;  // requires is<F>()
  // As the struct would be written: names of enumerators and nodes, not words. Requires a type.
  void write_json(JsonWriter& out) const { type->write_json(out, *this); }

  // These require a type.
  bool is_progress() const { return type->meaning.kind == FactKind::progress; }
  bool is_bookkeeping() const { return type->meaning.kind == FactKind::bookkeeping; }
  std::optional<FactSubject> subject() const;
  NodeId peer() const;  // in the reporter's group; invalid if there is none
};

// A fact with its place: which node of which group reported it, when, as which trace event.
struct FactEvent {
  Fact fact;
  NodeId node;  // in its group
  Time time;
  uint64_t event = 0;  // the trace event's number
  uint16_t group = 0;
  NodeId speaker{};  // in the world: of a node that is a group, the server that speaks for it
};

namespace detail {

// "TermAdvanced" -> "term_advanced", at compile time.
struct SnakeName {
  std::array<char, 80> text{};
  size_t size = 0;
  constexpr std::string_view view() const { return {text.data(), size}; }
  constexpr SnakeName& append(std::string_view more) {
    for (char c : more) text[size++] = c;
    return *this;
  }
};

constexpr SnakeName snake_case(std::string_view pascal) {
  SnakeName out;
  for (char c : pascal) {
    const bool upper = c >= 'A' && c <= 'Z';
    if (upper && out.size > 0) out.text[out.size++] = '_';
    out.text[out.size++] = upper ? static_cast<char>(c - 'A' + 'a') : c;
  }
  return out;
}

template <class F>
inline constexpr SnakeName kFactName = snake_case(type_name<F>());

struct FactPart {
  SnakeName name;
  const FieldFormat* format = nullptr;
  bool counts = false;
};

template <class T>
inline constexpr bool kCounts = std::is_integral_v<T> && !std::is_same_v<T, bool>;

// Appends the words of a T. `name` is that of the T, and is the prefix of its parts.
template <class T>
constexpr void list_parts(SnakeName name, FactPart*& next) {
  if constexpr (HasParts<T>) {
    if (name.size > 0) name.append("_");
    size_t index = 0;
    boost::mp11::mp_for_each<FieldsOf<T>>([&](auto part) {
      std::string_view own = part.name;
      if constexpr (NamesParts<T>) own = T::kFactParts[index];
      ++index;
      list_parts<FieldType<T, decltype(part)>>(SnakeName(name).append(own), next);
    });
  } else {
    *next++ = {name, &kFieldFormat<T>, kCounts<T>};
  }
}

template <HasParts T, class Field>
inline constexpr auto kParts = [] {
  SnakeName name = SnakeName().append(Field::name);
  if constexpr (NamesParts<T>) {
    if (kFactName<T>.view() == Field::name) name = {};
  }
  std::array<FactPart, kWordsOf<T>> out{};
  FactPart* next = out.data();
  list_parts<T>(name, next);
  return out;
}();

constexpr bool lists_name(std::string_view names, std::string_view name) {
  while (names.substr(0, names.find(' ')) != name) {
    if (names.find(' ') == names.npos) return false;
    names.remove_prefix(names.find(' ') + 1);
  }
  return true;
}

constexpr size_t occurrences(std::string_view text, char c) {
  size_t count = 0;
  for (const char each : text) count += each == c ? 1 : 0;
  return count;
}

// Returns whether the sentence has all fields other than hashes, and no more.
constexpr bool has_all_fields(std::string_view sentence, const FactType& type) {
  size_t shown = 0;
  for (uint32_t i = 0; i < type.fields; ++i) {
    const std::string_view field = type.field_names[i];
    if (field.ends_with("hash")) continue;
    bool found = false;
    for (size_t at = sentence.find('{'); at != sentence.npos; at = sentence.find('{', at + 1))
      found = found || sentence.substr(at + 1, sentence.find('}', at) - at - 1) == field;
    if (!found) return false;
    ++shown;
  }
  return shown == occurrences(sentence, '{');
}

// Completes a type that declares no meaning. `node_words` has a bit for each NodeId field.
constexpr void set_default_meaning(FactType& type, uint32_t node_words) {
  for (const undeclared::NamedMeaning& known : undeclared::kFacts) {
    if (known.fact == type.name) type.meaning = known.meaning;
  }
  if (!has_all_fields(type.meaning.sentence, type)) type.meaning.sentence = {};
  if (type.name.starts_with(undeclared::kRoleFactPrefix))
    type.meaning.role = type.name.substr(undeclared::kRoleFactPrefix.size());
  if (type.fields == 0) return;
  type.meaning.subject = type.field_names[0];
  type.subject_words = 1;
  if (type.field_names[0] == undeclared::kKeyField) {
    type.meaning.key = undeclared::kKeyField;
    type.key_word = 0;
  }
  for (uint32_t i = 0; i < type.fields; ++i) {
    if (node_words != 1U << i) continue;
    type.meaning.peer = type.field_names[i];
    type.peer_word = i;
  }
}

template <class F>
concept DeclaresMeaning = std::is_same_v<decltype(F::kMeaning), const FactMeaning>;

template <class T, class Field>
constexpr void add_field(FactType& to) {
  if (to.fields == 0) to.counts = kCounts<T>;
  if (lists_name(to.meaning.subject, Field::name))
    to.subject_words |= ((1U << kWordsOf<T>)-1) << to.fields;
  if (to.meaning.peer == Field::name) to.peer_word = to.fields;
  if (to.meaning.key == Field::name) to.key_word = to.fields;
  if constexpr (HasParts<T>) {
    for (const FactPart& part : kParts<T, Field>) {
      if (to.fields == 0) to.counts = part.counts;
      to.formats[to.fields] = part.format;
      to.field_names[to.fields++] = part.name.view();
    }
  } else {
    to.formats[to.fields] = &kFieldFormat<T>;
    to.field_names[to.fields++] = Field::name;
  }
}

template <class F, class... Field>
constexpr FactType fields_of_fact() {
  FactType type{};
  (add_field<FieldType<F, Field>, Field>(type), ...);
  return type;
}

// The key that a specialization of write_fact() adds to the fields. A sentence may use it too.
template <class F>
inline constexpr std::string_view kAddedFactKey{};

template <class F>
constexpr bool has_unknown_placeholder(std::string_view sentence, const FactType& type) {
  for (size_t at = sentence.find('{'); at != sentence.npos; at = sentence.find('{', at + 1)) {
    const std::string_view name = sentence.substr(at + 1, sentence.find('}', at) - at - 1);
    bool is_known = !name.empty() && name == kAddedFactKey<F>;
    for (uint32_t i = 0; i < type.fields; ++i) is_known |= type.field_names[i] == name;
    if (!is_known) return true;
  }
  return false;
}

constexpr bool has_distinct_names(const FactType& type) {
  for (uint32_t i = 0; i < type.fields; ++i) {
    for (uint32_t j = 0; j < i; ++j) {
      if (type.field_names[i] == type.field_names[j]) return false;
    }
  }
  return true;
}

struct WriteWords {
  JsonWriter& out;
  const std::string_view* name;
  void operator()(std::string_view, const auto& field) { out.field(*name++, field); }
  void operator()(std::string_view, const HasParts auto& field) { for_each_field(field, *this); }
};

template <class F>
void write_fact(JsonWriter& out, const Fact& fact) {
  const F fields = fact.as<F>();
  if constexpr (HasDisplaySummary<F>) {
    if (out.use() == JsonUse::short_text && out.label(std::string(display_summary(fields)))) return;
  }
  if constexpr (HasDisplayNumber<F>) out.exchange_number_names({&number_in<F>});
  out.begin_object();
  for_each_field(fields, WriteWords{out, fact.type->field_names.data()});
  out.end_object();
  if constexpr (HasDisplayNumber<F>) out.exchange_number_names({});
}

template <class F, template <class...> class List, class... Field>
constexpr FactType describe_fact(List<Field...>) {
  constexpr bool kFits = count_words<F>(List<Field...>{}) <= kFactWords;
  static_assert(kFits,
                "a fact has at most six fields, counting each member of a struct inside it: report "
                "hash_of(value) in place of some, or split the fact into two");
  const std::string_view name = kFactName<F>.view();
  FactType out{name, name_tag(name), 0, {}, &write_fact<F>, false, {}, &pattern_of_number<F>};
  if constexpr (DeclaresMeaning<F>) {
    constexpr FactMeaning meaning = F::kMeaning;
    static_assert(meaning.subject.empty() ||
                      (size_t{0} + ... + size_t{lists_name(meaning.subject, Field::name)}) ==
                          occurrences(meaning.subject, ' ') + 1,
                  "the subject of a fact must name its members, separated by single spaces; name a "
                  "struct inside it as a whole: vote, not vote_ballot");
    static_assert((meaning.peer.empty() || ... ||
                   (meaning.peer == Field::name && std::is_same_v<FieldType<F, Field>, NodeId>)),
                  "the peer of a fact must name one of its members of the type NodeId");
    static_assert((meaning.key.empty() || ... || (meaning.key == Field::name)),
                  "the key of a fact must name one of its members");
    if constexpr (kFits) {
      static_assert(!has_unknown_placeholder<F>(meaning.sentence, fields_of_fact<F, Field...>()),
                    "a placeholder in this fact's sentence names no field: the member b of a "
                    "struct a is {a_b}, and a sentence has no other braces");
    }
    out.meaning = meaning;
  }
  if constexpr (kFits &&
                ((HasParts<FieldType<F, Field>> && !NamesParts<FieldType<F, Field>>) || ...)) {
    static_assert(has_distinct_names(fields_of_fact<F, Field...>()),
                  "two fields of a fact have the same name, since the member b of a struct a is "
                  "the field a_b: rename one of them");
  }
  if constexpr (kFits) (add_field<FieldType<F, Field>, Field>(out), ...);
  if constexpr (!DeclaresMeaning<F>) {
    uint32_t node_words = 0;
    for (uint32_t i = 0; i < out.fields; ++i)
      node_words |= out.formats[i]->kind == FieldKind::server ? 1U << i : 0;
    set_default_meaning(out, node_words);
  }
  return out;
}

template <class T>
uint64_t to_word(const T& value) {
  if constexpr (std::is_integral_v<T>) {
    return number_word(value);
  } else if constexpr (std::is_enum_v<T>) {
    return number_word(static_cast<std::underlying_type_t<T>>(value));
  } else if constexpr (std::is_same_v<T, NodeBits>) {
    return value.bits;
  } else if constexpr (WrapsNs<T>) {
    return number_word(value.ns);
  } else if constexpr (WrapsValue<T>) {
    return number_word(value.value);
  } else {
    return 0;  // from_word() rejects the type
  }
}

template <class Number>
Number word_number(uint64_t word) {
  if constexpr (std::is_enum_v<Number>) {
    return static_cast<Number>(word_number<std::underlying_type_t<Number>>(word));
  } else {
    using Word = std::conditional_t<std::is_signed_v<Number>, int64_t, uint64_t>;
    return static_cast<Number>(static_cast<Word>(word));
  }
}

template <class T>
void from_word(uint64_t word, T& value) {
  if constexpr (std::is_integral_v<T> || std::is_enum_v<T>) {
    value = word_number<T>(word);
  } else if constexpr (std::is_same_v<T, NodeBits>) {
    value.bits = word;
  } else if constexpr (WrapsNs<T>) {
    value.ns = word_number<decltype(value.ns)>(word);
  } else if constexpr (WrapsValue<T>) {
    value.value = word_number<decltype(value.value)>(word);
  } else {
    static_assert(sizeof(T) == 0,
                  "a field of a fact is an integer, enum, node, NodeBits, time or duration, or a "
                  "struct of these with BOOST_DESCRIBE_STRUCT: in place of a string or container, "
                  "report a number or a hash");
  }
}

struct ToWords {
  uint64_t* next;
  void operator()(std::string_view, const auto& field) { *next++ = to_word(field); }
  void operator()(std::string_view, const HasParts auto& field) { for_each_field(field, *this); }
};
struct FromWords {
  const uint64_t* next;
  void operator()(std::string_view, auto& field) { from_word(*next++, field); }
  void operator()(std::string_view, HasParts auto& field) { for_each_field(field, *this); }
};

}  // namespace detail

template <class F>
inline constexpr FactType kFactType = detail::describe_fact<F>(FieldsOf<F>{});

// For lists of them.
template <class... F>
std::vector<const FactType*> fact_types() {
  return {&kFactType<F>...};
}

template <class F>
Fact Fact::of(const F& fact) {
  static_assert(DescribedStruct<F>,
                "a fact needs a description: BOOST_DESCRIBE_STRUCT(Fact, (), (its, fields))");
  Fact out{&kFactType<F>, {}};
  for_each_field(fact, detail::ToWords{out.words.data()});
  return out;
}

template <class F>
bool Fact::is() const {
  return type == &kFactType<F>;
}

template <class F>
F Fact::as() const {
  SIM_ASSERT(is<F>());
  F out{};
  for_each_field(out, detail::FromWords{words.data()});
  return out;
}

}  // namespace ordain
