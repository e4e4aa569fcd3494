// The core as a page calls it: text in, text out, and a run's columns where they lie
// (tools/explorer/session.h; web/src/core/core.ts is the other side).
#include <cstdint>
#include <map>
#include <string>

#include "protocols/builtin.h"
#include "tools/api/without_explain.h"
#include "tools/explorer/session.h"

namespace {

using ordain::explorer::EventColumns;

std::string question;
std::string reply;
std::map<uint32_t, ordain::explorer::Session> sessions;

template <class T>
const void* start(const std::vector<T>& column) {
  return column.data();
}

}  // namespace

extern "C" {

// Room for a question of so many bytes.
[[clang::export_name("ordain_question")]] char* ordain_question(uint32_t bytes) {
  question.resize(bytes);
  return question.data();
}

// Asks a session, made at its first question; how long the reply is.
[[clang::export_name("ordain_answer")]] uint32_t ordain_answer(uint32_t session) {
  const auto made = sessions.try_emplace(session, ordain::builtin_registry()).first;
  reply = made->second.answer(question);
  return static_cast<uint32_t>(reply.size());
}

[[clang::export_name("ordain_reply")]] const char* ordain_reply() { return reply.data(); }

// Where a column of the session's run begins, in the order of `Columns` in protocol.ts; null where
// no run is open.
[[clang::export_name("ordain_column")]] const void* ordain_column(uint32_t session,
                                                                  uint32_t column) {
  const auto found = sessions.find(session);
  const EventColumns* of = found == sessions.end() ? nullptr : found->second.columns();
  if (of == nullptr) return nullptr;
  const void* const starts[] = {start(of->times()), start(of->steps()), start(of->kinds()),
                                start(of->nodes()), start(of->peers()), start(of->whats()),
                                start(of->pairs())};
  return starts[column];
}

// Forgets a session with all that it holds.
[[clang::export_name("ordain_close")]] void ordain_close(uint32_t session) {
  sessions.erase(session);
}

}  // extern "C"
