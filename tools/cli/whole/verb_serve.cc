// `ordain serve [WHAT]`: the explorer's page over a folder, a file or a bundled system.
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <memory>

#include "protocols/builtin.h"
#include "protocols/runs_library.h"
#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/platform/platform.h"
#include "sim/run/export/event_text.h"
#include "tools/api/save_failures.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/page_file.h"
#include "tools/cli/terminal.h"
#include "tools/cli/whole/entry.h"
#include "tools/cli/whole/serve_program.h"
#include "tools/cli/whole/serve_target.h"
#include "tools/explorer/server/http.h"
#include "tools/explorer/server/machine_access.h"
#include "tools/explorer/server/publish.h"
#include "tools/explorer/server/result_pages.h"
#include "tools/explorer/server/site.h"
#include "tools/files/scenario_files.h"

namespace ordain::cli {
namespace {

constexpr const char* kServeNotes =
    R"(In a lab's folder, it builds your code and opens it as a playground. After an
edit, the button Rerun repeats your story. Press Ctrl-C to stop the server.)";

constexpr uint16_t kPort = 8090;

struct ServeCommand : Command {
  std::string folder;
  std::string address = "127.0.0.1";
  uint16_t port = kPort;
  std::string target;
  std::vector<std::string> allowed_hosts;
  std::string lab_folder, workload;

  Report execute(const Job& job) const;

 private:
  std::optional<grader::Lab> find_lab(const ServeTarget& served, const Warn& warn) const;
  std::shared_ptr<explorer::ServedProgram> choose_program(ServeTarget& served,
                                                          const Warn& warn) const;
  void serve(const Job& job, const std::string& page, ServeTarget served) const;
};

bool knows_more_than_the_page() {
  const std::vector<std::string> names = builtin_registry().names();
  return !std::all_of(names.begin(), names.end(), is_shipped);
}

std::string server_url(const std::string& address, uint16_t port) {
  const std::string host = address.find(':') == address.npos ? address : "[" + address + "]";
  return "http://" + host + ":" + std::to_string(port) + "/";
}

bool has_scenario_of(const std::string& folder, bool (*is_wanted)(const Protocol&)) {
  std::error_code error;
  if (!std::filesystem::exists(folder, error)) return false;
  const std::string index = explorer::Shelf(folder, &builtin_registry()).index();
  const std::vector<Protocol>& protocols = builtin_registry().protocols();
  return std::any_of(protocols.begin(), protocols.end(), [&](const Protocol& protocol) {
    return is_wanted(protocol) &&
           index.find("\"protocol\":" + to_json(protocol.name)) != index.npos;
  });
}

// A browser cannot load a library, so the server simulates if the folder has a scenario for one.
bool has_library_scenario(const std::string& folder) {
  return has_scenario_of(folder, runs_library);
}

bool simulates_on_server(const std::string& scenarios) {
  return knows_more_than_the_page() || has_library_scenario(scenarios) ||
         has_library_scenario(api::ReproOptions().folder);
}

// A served file never selects a lab, not even by its place: it may come from someone else.
std::optional<grader::Lab> ServeCommand::find_lab(const ServeTarget& served,
                                                  const Warn& warn) const {
  if (!lab_folder.empty()) return named_lab(lab_folder, warn);
  if (!workload.empty() || !program.cluster.empty()) return std::nullopt;
  if (folder.empty()) return lab_in(".", warn);
  if (std::error_code ignored; std::filesystem::exists(folder + "/lab.json", ignored))
    return lab_in(folder, warn);
  const auto runs_programs = [](const Protocol& protocol) { return protocol.runs_programs; };
  return has_scenario_of(served.scenarios, runs_programs) ? lab_in(".", warn) : std::nullopt;
}

// Also makes the program's playground the first page, unless the user has named another.
std::shared_ptr<explorer::ServedProgram> ServeCommand::choose_program(ServeTarget& served,
                                                                      const Warn& warn) const {
  const std::optional<grader::Lab> lab = find_lab(served, warn);
  bool opens_playground = !workload.empty();
  if (lab) {
    const std::string own = std::filesystem::path(lab->file(".")).lexically_normal();
    if (folder.empty() && program.bin.empty()) served.scenarios = own;
    std::error_code ignored;
    opens_playground = folder.empty() || std::filesystem::equivalent(folder, own, ignored);
  }
  if (opens_playground && served.fragment.empty()) served.fragment = "#/play";
  return served_program(program, lab, workload);
}

void ServeCommand::serve(const Job& job, const std::string& page, ServeTarget served) const {
  const auto own_program = choose_program(served, job.warn);
  const std::string& scenarios = served.scenarios;
  Registry registry = builtin_registry();
  explorer::HttpLimits limits;
  const bool runs_program = own_program || program.names_programs();
  bind_programs(program, registry, job.warn, {scenarios});
  if (runs_program) limits.threads = 1;  // only the thread that has started a process can trace it
  const explorer::Access access = explorer::access_of_this_machine(allowed_hosts);
  std::optional<explorer::ResultPages> results;
  if (!served.results.empty()) {
    results.emplace(served.results, access, explorer::access_of_this_machine({}).token);
  }
  std::optional<explorer::Site> site;
  if (!page.empty()) {
    std::error_code ignored;
    site.emplace(
        explorer::Site::Options{
            page, scenarios, platform::own_executable(), "",
            runs_program || simulates_on_server(scenarios), api::ReproOptions().folder,
            options_for_jobs(program), access,
            std::filesystem::equivalent(scenarios, bundled_folder(), ignored), own_program,
            installation_folder(), served.is_temporary,
            allowed_hosts.empty() && (address.starts_with("127.") || address == "::1")},
        registry);
  }
  const auto answer = [&](const explorer::Request& request) {
    if (auto reply = results ? results->answer(request) : std::nullopt) return *reply;
    return site ? site->start(request)
                : explorer::failed(404, "not found; open the address that `ordain serve` printed");
  };
  explorer::HttpServer server(address, port, answer, limits);
  const std::string local = address == "0.0.0.0" ? "127.0.0.1" : address == "::" ? "::1" : address;
  std::string text;
  if (site) {
    text = server_url(address, server.port()) + served.fragment + " serves " + scenarios +
           "; press Ctrl-C to stop\nTo save and start jobs" +
           (allowed_hosts.empty() ? " as another user, or through Docker or a proxy" : "") +
           ", open this private address:\n" + server_url(local, server.port()) +
           "?token=" + access.token + served.fragment + "\n";
  }
  if (results) {
    text += "To see the results, open this private address:\n" + server_url(local, server.port()) +
            results->path() + "\n";
  }
  job.printer.stream(text);
  server.run();
  if (!site || !server.busy()) return;
  // A thread that reads or runs a posted scenario cannot be stopped, except with the process.
  site->end_jobs();
  std::fflush(nullptr);
  std::_Exit(0);
}

Report ServeCommand::execute(const Job& job) const {
  const ServeTarget served = serve_target(builtin_registry(), folder, job.warn);
  std::string page;
  try {
    page = page_folder("serve");
  } catch (const InputError&) {
    if (served.results.empty() || !target.empty()) throw;  // results need no explorer
  }
  const std::string& scenarios = served.scenarios;
  if (target.empty()) {
    serve(job, page, served);
    return {};
  }
  if (program.names_programs()) {
    throw InputError("--write", Problem{"", "a static site cannot run a program", "",
                                        "record a run with `ordain replay FILE --html run.html`"});
  }
  if (has_library_scenario(scenarios)) {
    throw InputError("--write", Problem{"", "a static site cannot run a library", "",
                                        "record a run with `ordain replay FILE --html run.html`"});
  }
  if (knows_more_than_the_page()) {
    throw InputError("--write",
                     Problem{"", "a static site cannot simulate this program's custom protocols",
                             "use `ordain serve --write` for the built-in protocols",
                             "use `serve` without --write for all protocols"});
  }
  const size_t files = explorer::publish(page, scenarios, target, job.warn);
  return {0, "wrote the explorer and " + count(files, "file") + " from " + scenarios + " to " +
                 target + "\n" +
                 (served.fragment.empty() ? "" : "add " + served.fragment + " to its address\n")};
}

Report serve(const Job& job, const ServeCommand& command) { return command.execute(job); }

}  // namespace

void add_serve_verb(Parser& parser) {
  auto [verb, command] = parser.add<PlainJob<serve, ServeCommand>>(
      "serve", "Start the explorer, a web UI for scenarios");
  verb.footer(kServeNotes);
  verb.add_option("WHAT", command.folder,
                  "a system, a lesson's name, a scenario, a repro, a lab or a folder; default: "
                  "the lab in this folder, ./scenarios, or the bundled scenarios")
      ->option_text(" ");
  verb.add_option("--port,-p", command.port,
                  "the port, or 0 for any free one; default: " + std::to_string(kPort))
      ->option_text("N");
  verb.add_option("--listen", command.address,
                  "the address to listen on; default: 127.0.0.1 (this machine only)")
      ->option_text("ADDRESS");
  verb.add_option("--allow-host", command.allowed_hosts,
                  "also accept this host name, such as a proxy's; may be repeated")
      ->allow_extra_args(false)
      ->option_text("NAME");
  verb.add_option("--write", command.target,
                  "write a static folder or one .html file; do not serve")
      ->option_text("PATH");
  add_program_options(verb, command.program);
  for (const char* name : {"--arg", "--env"}) verb.get_option(name)->needs("--bin");
  verb.add_option("--workload,-w", command.workload,
                  "open the program as a playground with this workload's requests, such as lin-kv")
      ->needs("--bin")
      ->option_text("NAME");
  verb.add_option("--lab", command.lab_folder,
                  "build and run the code in this lab's folder; default: the working directory")
      ->excludes("--workload", "--cluster", "--write")
      ->option_text("FOLDER");
}

}  // namespace ordain::cli
