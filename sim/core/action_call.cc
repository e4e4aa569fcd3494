#include "sim/core/action_call.h"

#include "sim/core/story_words.h"

namespace ordain {

void finish_action(Ctx& ctx, ActionResult result) {
  if (ctx.source().groups->words() != nullptr) ctx.order(Payload::make(std::move(result)));
}

std::string key_name(const Ctx& ctx, uint64_t key) {
  const StoryWords* words = ctx.source().groups->words();
  const std::string* word = words != nullptr ? words->key_word(key) : nullptr;
  return word != nullptr ? *word : "k" + std::to_string(key);
}

}  // namespace ordain
