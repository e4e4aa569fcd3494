// Runs for a page that cannot make them itself: its own core knows the protocols that ship, and the
// program that serves it may know more. Each core of the page is a session here.
//
//   POST   /cores/NAME                       a question and its answer (web/src/core/protocol.ts)
//   GET    /cores/NAME/columns/FIRST-LAST    of these events, one column behind the other
//   DELETE /cores/NAME                       nobody asks any more
//
// NAME is the page's to choose, so that two pages have different ones.
//
// A session keeps its build of the user's program. A request with "rebuild": true goes to a new
// session with a new build, which replaces the old session unless the request fails.
#pragma once

#include <list>
#include <memory>
#include <mutex>
#include <utility>

#include "tools/explorer/server/exchange.h"
#include "tools/explorer/server/served_program.h"
#include "tools/explorer/session.h"

namespace ordain::explorer {

class Cores {
 public:
  static constexpr size_t kMost = 8;  // then the one that was asked least lately is forgotten

  // The registry is not owned. With a program, sessions use the registries of its builds.
  explicit Cores(const Registry& registry, std::shared_ptr<ServedProgram> program = nullptr)
      : registry_(registry), program_(std::move(program)) {}

  // `path` as it stands behind "/cores/".
  Reply answer(const std::string& path, const Request& request) {
    return completed(start(path, request));
  }
  Reply start(const std::string& path, const Request& request);  // defers the session's work

 private:
  // Deferred work keeps its session alive, and has it to itself.
  struct Shared {
    Shared(const Registry& registry, std::shared_ptr<ServedProgram> served)
        : program(std::move(served)), session(std::make_unique<Session>(registry)) {}
    std::string answer(const std::string& question);
    std::string answer_with(std::shared_ptr<const ProgramBuild> next, const std::string& question);

    std::mutex mutex;
    std::shared_ptr<ServedProgram> program;
    std::shared_ptr<const ProgramBuild> build;
    std::unique_ptr<Session> session;
  };
  std::shared_ptr<Shared> session(const std::string& name);
  Reply with_session(const std::string& name, std::function<Reply(Shared&)> work);
  static Reply columns(const Session& session, const std::string& span);

  const Registry& registry_;
  std::shared_ptr<ServedProgram> program_;
  std::list<std::pair<std::string, std::shared_ptr<Shared>>>
      sessions_;  // the last that was asked first
};

}  // namespace ordain::explorer
