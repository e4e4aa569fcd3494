// The changes that a `lie` makes to each message that it selects.
#pragma once

#include "sim/fault/message_fields.h"

namespace ordain {

struct FieldEdit {
  enum class Kind : uint8_t { assign, resize, remove };

  std::vector<std::string> path;
  Kind kind = Kind::assign;
  std::string text{};  // the new value
  size_t length = 0;   // of the resized list
  NodeId late{};       // the placeholder for `text`, until a story binds its name or role
};

class ChosenLie {
 public:
  // `written` is the JSON of the scenario's "set".
  ChosenLie(std::vector<FieldEdit> edits, std::string written);

  // Has either a message that differs from the true one, or the reason why there is none.
  struct Outcome {
    Payload told{};
    std::string obstacle{};
  };
  // Makes all edits or none. Another node's signature on a changed value is valid only if the liar
  // has seen it in one of the messages in `heard`.
  Outcome apply(const Payload& truth, Signer liar, const std::vector<Payload>& heard,
                const FieldText& text) const;

  const std::vector<FieldEdit>& edits() const { return edits_; }
  const std::string& written() const { return written_; }

 private:
  std::vector<FieldEdit> edits_;
  std::string written_;
};

// Returns `term is a whole number from 0, not "high"`.
std::string wrong_value_text(const std::string& field, const std::string& holds,
                             const std::string& given);

}  // namespace ordain
