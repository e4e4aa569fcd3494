#include "tools/explorer/server/site.h"

#include "sim/base/error.h"
#include "sim/base/json_writer.h"
#include "sim/base/strings.h"
#include "sim/base/text_encoding.h"
#include "sim/base/utf8.h"
#include "sim/scenario/json_reader.h"
#include "tools/explorer/failure.h"
#include "tools/explorer/server/course.h"
#include "tools/process/lies_in.h"

namespace ordain::explorer {
namespace {

constexpr std::string_view kScenarios = "scenarios/";
constexpr std::string_view kSaved = "saved/";
constexpr std::string_view kFindings = "findings/";
constexpr std::string_view kTasks = "tasks";
constexpr std::string_view kTold = "/told/";
constexpr std::string_view kCores = "cores/";

// What tells the page that this server simulates (web/src/core/served_core.ts).
void say_in_head(std::string& page) {
  constexpr std::string_view kHeadEnds = "</head>";
  const size_t head = page.find(kHeadEnds);
  page.insert(head == page.npos ? 0 : head, "<meta name=\"ordain-core\" content=\"served\">\n");
}

Reply owner_only(const std::string& action) {
  return failed(403, "only the server's owner can " + action +
                         "; open the address with the token that `ordain serve` printed");
}

// Returns the folder as a command in the server's working directory names it: "" or "course/".
std::string folder_json(const std::filesystem::path& folder) {
  std::error_code error;
  std::filesystem::path path = folder.lexically_relative(std::filesystem::current_path(error));
  if (path.empty() || *path.begin() == "..") path = folder;
  return to_json(to_valid_utf8(path == "." ? "" : (path / "").string()));
}

Reply not_allowed() { return failed(405, "method not allowed"); }

}  // namespace

Reply failed(int status, const std::string& message) {
  return {status, kJson, failure({"", message, "", ""}), "", false};
}

Reply unprocessable(const InputError& error) {
  return {422, kJson, failure(error.problems().front()), "", true};
}

std::string type_of(const std::string& path) {
  static const std::map<std::string, std::string, std::less<>> types = {
      {"html", "text/html; charset=utf-8"},
      {"js", "text/javascript; charset=utf-8"},
      {"css", "text/css; charset=utf-8"},
      {"md", "text/plain; charset=utf-8"},
      {"txt", "text/plain; charset=utf-8"},
      {"log", "text/plain; charset=utf-8"},
      {"edn", "text/plain; charset=utf-8"},
      {"json", kJson},
      {"svg", "image/svg+xml"},
      {"png", "image/png"},
      {"jpg", "image/jpeg"},
      {"jpeg", "image/jpeg"},
      {"gif", "image/gif"},
      {"webp", "image/webp"},
      {"woff2", "font/woff2"},
  };
  const auto found = types.find(lower_case(path.substr(path.rfind('.') + 1)));
  return found == types.end() ? "application/octet-stream" : found->second;
}

Site::Site(const Options& options, const Registry& registry)
    : guard_(options.access, options.machine),
      page_(options.page),
      shelf_(options.scenarios, options.served_program ? &registry : nullptr),
      findings_(options.findings),
      work_(options.program, registry, options.program_options, options.served_program),
      is_bundled_(options.is_bundled),
      program_json_(options.served_program ? options.served_program->json() : "null"),
      installation_(options.installation),
      is_private_(options.is_private && !is_installed(shelf_.folder().root())) {
  if (options.own_protocols) cores_.emplace(registry, options.served_program);
  if (options.is_temporary || is_installed(shelf_.folder().root()))
    saved_ = Shelf::of_working_directory(options.served_program ? &registry : nullptr);
}

bool Site::is_installed(const std::filesystem::path& path) const {
  std::error_code error;
  return !installation_.empty() &&
         lies_in(installation_, std::filesystem::weakly_canonical(path, error));
}

Reply Site::start(const Request& request) {
  if (const std::optional<Reply> early = guard_.intercept(request)) return *early;
  if (is_private_ && !request.from_this_user && !guard_.is_owner(request))
    return owner_only("read these scenarios");
  const std::optional<std::string> path = path_of(request.target);
  if (!path) return failed(404, "not found");
  if (*path == kTasks || path->starts_with("tasks/")) return work(*path, request);
  if (cores_ && path->starts_with(kCores)) return simulate(path->substr(kCores.size()), request);
  try {
    if (request.method == "GET" || request.method == "HEAD") return read(*path, request);
    if (request.method != "PUT") return not_allowed();
    if (path->starts_with(kScenarios))
      return save(shelf_, path->substr(kScenarios.size()), request);
    if (saved_ && path->starts_with(kSaved))
      return save(*saved_, path->substr(kSaved.size()), request);
  } catch (const InputError& error) {
    return unprocessable(error);
  }
  return not_allowed();
}

Reply Site::read(const std::string& path, const Request& request) {
  std::optional<std::string> text;
  const auto is_shown = [&](const std::string& file) {
    return guard_.is_owner(request) || !is_of_hidden_test(shelf_.folder().root() / file);
  };
  if (path == "scenarios/index.json") {
    text = shelf_.index(is_shown);
  } else if (path == "folder.json") {
    if (!guard_.is_owner(request)) return owner_only("see the folder's path");
    text = is_bundled_ ? "null" : folder_json(shelf_.folder().root());
  } else if (path == "program.json") {
    if (!guard_.is_owner(request)) return owner_only("run the program");
    text = program_json_;
  } else if (path.starts_with(kFindings)) {
    if (!guard_.is_owner(request)) return owner_only("see saved failures");
    const std::string file = path.substr(kFindings.size());
    text = file == "index.json" ? findings_.index() : findings_.read(file);
  } else if (path == kCoursePage) {
    text = offline_course();
  } else if (path.starts_with(kSaved)) {
    if (!guard_.is_owner(request)) return owner_only("see the working directory");
    const std::string file = path.substr(kSaved.size());
    if (file == "index.json") {
      text = saved_ ? saved_->index() : "null";
    } else if (saved_) {
      text = saved_->read(file);
    }
  } else if (path.starts_with(kScenarios)) {
    const std::string file = path.substr(kScenarios.size());
    text = file == kLessonList ? lesson_list(shelf_) : shelf_.read(file);
    if (text && !is_shown(file)) text.reset();
  } else {
    text = page_.read(path);
  }
  if (!text) return failed(404, "not found: " + path);
  if (cores_ && path == "index.html") say_in_head(*text);
  Reply out{200, type_of(path), std::move(*text), "", guard_.is_owner(request)};
  out.version = version_of(out.body);
  if (request.if_none_match != out.version) return out;
  out.status = 304;
  out.body.clear();
  return out;
}

// A browser cannot simulate custom protocols or programs, so their servers have no such file.
std::optional<std::string> Site::offline_course() {
  std::optional<std::string> page = cores_ ? std::nullopt : page_.read(kEmptyPage);
  if (!page) return std::nullopt;
  Course course = read_course(shelf_);
  list_lessons(course);
  return course_page(std::move(*page), course);
}

// A scenario may have mistakes, as whoever edits it has not finished; what is no JSON at all would
// be lost to the index.
Reply Site::save(Shelf& shelf, const std::string& path, const Request& request) {
  if (!guard_.is_owner(request)) return owner_only("save files");
  if (!is_scenario_file(path)) return failed(403, "only scenarios can be saved: NAME.json");
  if (lower_case("/" + path).ends_with("/lab.json"))
    return failed(403, "a page cannot save lab.json, which names a program; choose another name");
  if (is_installed(shelf.folder().root() / path)) {
    return failed(403, path +
                           " would be inside Ordain's installation; download it, or start `ordain "
                           "serve` in a folder of your own");
  }
  read_json(request.body, path);
  const std::string saved = shelf.completed(decode_text(request.body, path), path);  // as served
  const std::optional<std::string> now = shelf.text(path);
  if (now && request.if_match != version_of(*now))
    return failed(412, path + " already exists with other contents");
  if (!shelf.folder().write(path, request.body)) return failed(403, path + " cannot be written");
  shelf.note_saved(path);
  return {204, "", "", version_of(saved), true};
}

Reply Site::simulate(const std::string& path, const Request& request) {
  if (!guard_.is_owner(request)) return owner_only("run this project's protocols");
  return cores_->start(path, request);
}

Reply Site::work(const std::string& path, const Request& request) {
  if (!guard_.is_owner(request)) return owner_only("start jobs");
  std::string number = path.substr(std::min(path.size(), kTasks.size() + 1));
  if (const size_t told = number.find(kTold); told != number.npos && request.method == "GET") {
    return work_.told(number.substr(0, told), number.substr(told + kTold.size()));
  }
  if (request.method == "POST" && number.empty()) return work_.start_job(request.body);
  if (request.method == "POST") return work_.start_fault(number, request.body);
  if (request.method == "GET" && !number.empty()) return work_.look(number);
  if (request.method == "DELETE" && !number.empty()) return work_.stop(number);
  return not_allowed();
}

}  // namespace ordain::explorer
