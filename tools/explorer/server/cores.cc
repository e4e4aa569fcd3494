#include "tools/explorer/server/cores.h"

#include <algorithm>
#include <optional>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "tools/explorer/failure.h"

namespace ordain::explorer {
namespace {

constexpr std::string_view kColumns = "/columns/";

template <class T>
void add(const std::vector<T>& column, uint64_t first, uint64_t count, std::string& out) {
  out.append(reinterpret_cast<const char*>(column.data() + first), count * sizeof(T));
}

// Tracebacks then name the user's files, and not their copies.
std::string with_own_paths(const std::string& answer, const ProgramBuild& build) {
  return build.folder.empty() ? answer : replace_all(answer, build.folder, "");
}

}  // namespace

std::string Cores::Shared::answer(const std::string& question) {
  if (!program) return session->answer(question);
  try {
    if (Question(question).yes("rebuild")) return answer_with(program->rebuild(), question);
    if (!build) return answer_with(program->latest(), question);
  } catch (const InputError& error) {
    return failure(error.problems().front());
  }
  return with_own_paths(session->answer(question), *build);
}

std::string Cores::Shared::answer_with(std::shared_ptr<const ProgramBuild> next,
                                       const std::string& question) {
  auto fresh = std::make_unique<Session>(next->registry);
  std::string out = with_own_paths(fresh->answer(question), *next);
  const bool has_run = fresh->columns() != nullptr;
  if (has_run) {
    session = std::move(fresh);
    build = std::move(next);
  }
  return out;
}

std::shared_ptr<Cores::Shared> Cores::session(const std::string& name) {
  const auto found = std::find_if(sessions_.begin(), sessions_.end(),
                                  [&](const auto& known) { return known.first == name; });
  if (found != sessions_.end()) {
    sessions_.splice(sessions_.begin(), sessions_, found);
  } else {
    sessions_.emplace_front(name, std::make_shared<Shared>(registry_, program_));
    if (sessions_.size() > kMost) sessions_.pop_back();
  }
  return sessions_.front().second;
}

Reply Cores::with_session(const std::string& name, std::function<Reply(Shared&)> work) {
  Reply out;
  out.deferred = [shared = session(name), work = std::move(work)]() -> std::function<Reply()> {
    const std::lock_guard lock(shared->mutex);
    return [reply = work(*shared)] { return reply; };
  };
  return out;
}

Reply Cores::start(const std::string& path, const Request& request) {
  const size_t end = path.find(kColumns);
  const std::string name = path.substr(0, end);
  if (request.method == "POST" && end == path.npos) {
    return with_session(name, [body = request.body](Shared& asked) {
      return Reply{200, kJson, asked.answer(body), "", true};
    });
  }
  if (request.method == "GET" && end != path.npos) {
    return with_session(name, [span = path.substr(end + kColumns.size())](const Shared& asked) {
      return columns(*asked.session, span);
    });
  }
  if (request.method != "DELETE") return failed(405, "method not allowed");
  sessions_.remove_if([&](const auto& known) { return known.first == name; });
  return {204, "", "", "", true};
}

// In the order of `Columns` in protocol.ts.
Reply Cores::columns(const Session& session, const std::string& span) {
  const size_t dash = std::min(span.find('-'), span.size());
  const std::optional<uint64_t> first = parse_u64(span.substr(0, dash));
  const std::optional<uint64_t> last = parse_u64(span.substr(std::min(dash + 1, span.size())));
  const EventColumns* of = session.columns();
  if (of == nullptr || !first || !last || *first > *last || *last >= of->size())
    return failed(404, "no such range of events");
  const uint64_t count = *last - *first + 1;
  Reply out{200, "application/octet-stream", "", "", true};
  add(of->times(), *first, count, out.body);
  add(of->steps(), *first, count, out.body);
  add(of->kinds(), *first, count, out.body);
  add(of->nodes(), *first, count, out.body);
  add(of->peers(), *first, count, out.body);
  add(of->whats(), *first, count, out.body);
  add(of->pairs(), *first, count, out.body);
  return out;
}

}  // namespace ordain::explorer
