#include "sim/program/declared_fact.h"

#include <algorithm>
#include <map>
#include <mutex>
#include <utility>

#include "sim/base/hash.h"
#include "sim/base/text.h"
#include "sim/core/context.h"

namespace ordain::hosting {
namespace {

constexpr uint64_t kHashedBit = uint64_t{1} << 63;
constexpr size_t kTextsPerGeneration = 250'000;

struct Interned {
  std::mutex lock;
  std::multimap<std::string, DeclaredFact> types;
  // JSON texts by word. Two generations limit the memory of a campaign.
  std::map<uint64_t, std::string> texts, older_texts;
};

Interned& interned() {
  static Interned all;
  return all;
}

std::string hash_label(uint64_t word) { return '#' + hex64(word).substr(8); }

void write_declared_fact(JsonWriter& out, const Fact& fact) {
  const std::vector<DeclaredField>& fields = static_cast<const DeclaredFact*>(fact.type)->declared;
  out.begin_object();
  for (size_t i = 0; i < fields.size(); ++i) {
    out.key(fields[i].name);
    write_word(out, fields[i], fact.words[i]);
  }
  out.end_object();
}

}  // namespace

const DeclaredFact* declare_fact(const std::string& name,
                                 const std::vector<DeclaredField>& fields) {
  SIM_ASSERT(fields.size() <= kFactWords);
  Interned& all = interned();
  const std::lock_guard guard(all.lock);
  for (auto [at, end] = all.types.equal_range(name); at != end; ++at) {
    if (at->second.declared == fields) return &at->second;
  }
  DeclaredFact& out = all.types.emplace(name, DeclaredFact{{}, name, fields})->second;
  out.name = out.own_name;
  out.tag = name_tag(out.name);
  for (const DeclaredField& field : out.declared) out.field_names[out.fields++] = field.name;
  out.write_json = write_declared_fact;
  out.counts = !fields.empty() && fields.front().type == DeclaredField::Type::integer;
  uint32_t node_words = 0;
  for (uint32_t i = 0; i < out.fields; ++i)
    node_words |= fields[i].type == DeclaredField::Type::server ? 1U << i : 0;
  detail::set_default_meaning(out, node_words);
  return &out;
}

DeclaredFact bookkeeping_fact(const std::string& name, const std::vector<DeclaredField>& fields,
                              std::string_view sentence) {
  DeclaredFact out = *declare_fact(name, fields);
  out.meaning.sentence = sentence;
  out.meaning.kind = FactKind::bookkeeping;
  return out;
}

void keep_text_of_word(uint64_t word, std::string text) {
  Interned& all = interned();
  const std::lock_guard guard(all.lock);
  if (all.texts.size() == kTextsPerGeneration) all.older_texts = std::exchange(all.texts, {});
  all.texts.insert_or_assign(word, std::move(text));
}

std::string text_of_word(uint64_t word) {
  Interned& all = interned();
  const std::lock_guard guard(all.lock);
  for (const auto* texts : {&all.texts, &all.older_texts}) {
    if (const auto found = texts->find(word); found != texts->end()) return found->second;
  }
  return to_json(hash_label(word));
}

uint64_t json_word(const Value& value, size_t shown_bytes) {
  std::string text = write_value_inline(value);
  if (const auto number = parse_u64(text); number && *number < kHashedBit) return *number;
  const uint64_t word = hash_bytes(text.data(), text.size()) | kHashedBit;
  if (text.size() > shown_bytes) {
    if (value.is(Value::Kind::string)) text = value.text;
    std::replace(text.begin(), text.end(), '"', '\'');  // which needs no escape
    for (size_t at = 0; (at = text.find("\\'", at)) != text.npos;) text.erase(at, 1);
    text = to_json(shortened(text, shown_bytes) + ' ' + hash_label(word));
  }
  keep_text_of_word(word, std::move(text));
  return word;
}

void report_facts(std::vector<Fact> facts, Ctx& ctx, bool behind_writes) {
  const EffectList reports{{}, std::move(facts), {}};
  Effect effect;
  effect.kind = EffectKind::fact;
  effect.channel = ctx.source().group;
  effect.to = ctx.source().node;
  effect.urgent = !behind_writes;
  for (; effect.number < reports.facts.size(); ++effect.number) ctx.relay(effect, reports);
}

void write_word(JsonWriter& out, const DeclaredField& field, uint64_t word) {
  switch (field.type) {
    case DeclaredField::Type::integer:
      return out.unsigned_integer(word);
    case DeclaredField::Type::boolean:
      return out.boolean(word != 0);
    case DeclaredField::Type::server:
      return out.node(NodeId(static_cast<uint32_t>(word)));
    case DeclaredField::Type::json:  // number() writes any JSON text as it is
      return word < kHashedBit ? out.unsigned_integer(word) : out.number(text_of_word(word));
    case DeclaredField::Type::choice:  // "?" ends the names for read_fact_pattern()
      return out.string(word < field.choices.size() ? field.choices[word] : "?");
  }
}

}  // namespace ordain::hosting
