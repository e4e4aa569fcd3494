#include "sim/core/fact.h"

#include "sim/base/rng.h"

namespace ordain {

bool FactType::is_stated(uint32_t word) const {
  const std::string_view sentence = meaning.sentence;
  return sentence.empty() || subject_words == 0 || (subject_words >> word & 1U) != 0 ||
         sentence.find('{' + std::string(field_names[word]) + '}') != sentence.npos;
}

std::optional<FactSubject> Fact::subject() const {
  if (type->subject_words == 0) return std::nullopt;
  const FactMeaning& meaning = type->meaning;
  FactSubject out{meaning.subject_name.empty() ? meaning.subject : meaning.subject_name};
  bool is_first = true;
  for (uint32_t i = 0; i < type->fields; ++i) {
    if ((type->subject_words >> i & 1U) == 0) continue;
    out.value = is_first ? words[i] : mix64(mix64(out.value + 1) + words[i]);
    is_first = false;
  }
  return out;
}

NodeId Fact::peer() const {
  if (type->peer_word == kFactWords) return kNoNode;
  return NodeId(static_cast<uint32_t>(words[type->peer_word]));
}

}  // namespace ordain
