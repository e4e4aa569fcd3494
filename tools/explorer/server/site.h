// What the server answers: the page, the scenarios of a folder, and work that is too long for a
// page. It knows no sockets.
//
//   GET    /...              the page, as ./dev page builds it
//   GET    /course.html      the page and the folder as one file, as `serve --write` writes it
//   GET    /scenarios/...    index.json lists them; each is its text, with its version
//   PUT    /scenarios/...    saves one, unless it has changed since the version that was edited
//   GET    /saved/...        the same for the working directory, which takes the place of a folder
//   PUT    /saved/...        that is not the user's; otherwise index.json is null
//   GET    /folder.json      the path of that folder, for commands; null for the bundled scenarios
//   GET    /program.json     describes the user's program (served_program.h); null without one
//   GET    /findings/...     index.json lists what campaigns found; each is a scenario that fails
//   POST   /cores/...        runs for a page whose own core does not know all protocols: cores.h
//   POST   /tasks            see work.h; GET and DELETE /tasks/N
#pragma once

#include <optional>

#include "sim/scenario/protocol.h"
#include "tools/explorer/server/cores.h"
#include "tools/explorer/server/exchange.h"
#include "tools/explorer/server/findings.h"
#include "tools/explorer/server/guard.h"
#include "tools/explorer/server/shelf.h"
#include "tools/explorer/server/work.h"

namespace ordain::explorer {

class Site {
 public:
  struct Options {
    std::filesystem::path page;
    std::filesystem::path scenarios;
    std::filesystem::path program;        // `ordain`, which does the work
    std::string machine;                  // its name on the network
    bool own_protocols = false;           // which the page's core does not know
    std::filesystem::path findings = {};  // where campaigns save failures
    // The options that name the user's program, for jobs. No request supplies them.
    std::vector<std::string> program_options = {};
    Access access = {};       // further names, and the owner's token
    bool is_bundled = false;  // commands name such scenarios without their folder
    std::shared_ptr<ServedProgram> served_program = nullptr;
    std::filesystem::path installation = {};  // a real path, below which nothing is saved
    bool is_temporary = false;                // the user would not find `scenarios` again
    bool is_private = false;                  // other users may not read the user's scenarios
  };
  Site(const Options& options, const Registry& registry);  // throws InputError

  Reply answer(const Request& request) { return completed(start(request)); }
  Reply start(const Request& request);  // defers whatever reads or runs a posted scenario
  void end_jobs() { work_.end_jobs(); }

 private:
  Reply read(const std::string& path, const Request& request);
  std::optional<std::string> offline_course();
  Reply save(Shelf& shelf, const std::string& path, const Request& request);
  bool is_installed(const std::filesystem::path& path) const;
  Reply work(const std::string& path, const Request& request);
  Reply simulate(const std::string& path, const Request& request);

  Guard guard_;
  Folder page_;
  Shelf shelf_;
  Findings findings_;
  Work work_;
  std::optional<Cores> cores_;
  bool is_bundled_;
  std::string program_json_;
  std::filesystem::path installation_;
  bool is_private_;
  std::optional<Shelf> saved_;  // the working directory, if `shelf_` is not the user's
};

std::string type_of(const std::string& path);  // by its ending, as Content-Type has it

}  // namespace ordain::explorer
