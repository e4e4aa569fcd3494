#include "tools/programs/grader/autograder.h"

#include <filesystem>
#include <map>
#include <set>

#include "sim/platform/libraries.h"
#include "sim/platform/platform.h"
#include "tools/files/file_kinds.h"
#include "tools/files/own_files.h"
#include "tools/files/read_file.h"
#include "tools/programs/archive_writer.h"
#include "tools/programs/grader/cluster_tests.h"
#include "tools/programs/grader/lab/bundled_labs.h"
#include "tools/programs/grader/secret.h"
#include "tools/programs/grader/submission/languages.h"

namespace ordain::grader {
namespace {

struct ZipEntry {
  std::string contents;
  uint32_t mode = 0644;
};
using ZipEntries = std::map<std::string, ZipEntry>;

constexpr uint64_t kLargestPackedFile = 2'000'000'000;
constexpr uint32_t kPrivateFile = 0600, kPrivateProgram = 0700, kExecutableFile = 0755;

std::string packaged_language(const Lab& lab, const AutograderOptions& options) {
  if (!lab.runs_program()) return "none";
  if (lab.own_language) {
    const std::string& own = lab.own_language->name;
    if (options.language.empty() || options.language == own) return own;
    throw InputError("--lang", Problem{"", "the lab has its own commands", "", "leave it out"});
  }
  const std::string& language = options.language.empty() ? lab.language : options.language;
  if (language.empty()) return "any";
  if (language == "any" || find_language(language) != nullptr) return language;
  throw InputError(options.language.empty() ? lab.path : "--lang",
                   Problem{"", "the autograder cannot build the language " + to_json(language),
                           "one of: " + join(language_names(), ", ") + ", any",
                           R"(add "student_files", "build", "run" and "packages" to the lab)"});
}

std::string packages_for_apt(const Lab& lab, const std::string& name, const Warn& warn) {
  std::set<std::string> out(lab.packages.begin(), lab.packages.end());
  for (const Language& each : languages()) {
    const bool is_needed =
        each.name == name || name == "any" || each.name == "python";  // for archives
    if (is_needed) out.insert(each.packages.begin(), each.packages.end());
  }
  if (lab.own_language && lab.own_language->packages.empty() && lab.packages.empty()) {
    warn({R"(the lab has no "packages", so Gradescope's image must have its programs)"});
  }
  return join(std::vector(out.begin(), out.end()), " ");
}

// Returns "python3:3.11 go:1.19", with the tool that says each language's version.
std::string versions_for_setup(const Lab& lab, const std::string& name) {
  std::vector<std::string> out;
  for (const auto& [each, version] : lab.versions) {
    const bool is_own = lab.own_language && lab.own_language->name == each;
    const Language* language = is_own ? lab.own_language.get() : find_language(each);
    if ((each == name || name == "any") && language != nullptr && !language->tools().empty())
      out.push_back(language->tools().front() + ':' + version);
  }
  return join(out, " ");
}

// The libraries and their loader make the program independent of the autograder's distribution.
void add_own_program(ZipEntries& entries) {
  constexpr size_t kElfMachine = 18;
  constexpr char kElfAmd64 = 62;
  std::string program = read_file(platform::own_executable(), kLargestPackedFile);
  if (!program.starts_with("\177ELF") || program.at(kElfMachine) != kElfAmd64) {
    throw InputError("", Problem{"", "Gradescope needs an Ordain for x86-64 Linux", "",
                                 "run this command on such a machine, or with the x86-64 tarball "
                                 "in `docker run --platform linux/amd64`"});
  }
  entries["ordain/bin/ordain"] = {std::move(program), kExecutableFile};
  for (const std::filesystem::path library : platform::loaded_libraries()) {
    entries["ordain/lib/" + library.filename().string()] = {read_file(library, kLargestPackedFile),
                                                            kExecutableFile};
  }
}

// The packed lab lacks the skeleton, so it must name the students' files itself.
void add_lab(Lab lab, const std::string& language, ZipEntries& entries) {
  Value tree = read_json(read_text_file(lab.path, kMaxFileBytes), lab.path);
  if (find_language(language) != nullptr)
    tree.set("language", Value::string(lab.language = language));
  if (lab.runs_program()) tree.set("student_files", Value::strings(student_files(lab)));
  std::vector<std::string> paths = lab.given_files;
  for (const LabTest& test : lab.tests) {
    paths.push_back(test.scenario_file);
    if (test.cluster.empty()) continue;
    for (const auto& [path, text] : cluster_files(lab, test)) paths.push_back(path);
  }
  for (const LabFiles& files : lab_files(lab)) {
    for (const auto& [path, text] : files.given) paths.push_back(path);
  }
  for (const std::string& each : paths) {
    const std::string path = std::filesystem::path(each).lexically_normal();
    std::error_code ignored;
    if (!std::filesystem::exists(lab.file(path), ignored)) continue;  // the program has its own
    entries["lab/" + path] = {read_file(lab.file(path), kLargestPackedFile), kPrivateFile};
  }
  for (const std::string& path : lab.driver_files()) {
    entries["lab/" + path] = {read_file(lab.file(path), kLargestPackedFile), kPrivateProgram};
  }
  entries["lab/lab.json"] = {write_value(tree), kPrivateFile};
}

std::string zip_archive(const ZipEntries& entries) {
  programs::ArchiveWriter zip(programs::ArchiveWriter::Format::zip);
  for (const auto& [path, entry] : entries) {
    zip.begin(programs::make_archive_entry(path, AE_IFREG | entry.mode, entry.contents.size()));
    zip.write(entry.contents);
  }
  return zip.finish();
}

}  // namespace

void write_autograder(const Lab& lab, const AutograderOptions& options, const Warn& warn) {
  const std::string secret = read_course_secret(options.secret_file);
  if (secret.empty()) {
    throw InputError("--secret-file",
                     Problem{"", "the archive needs a course secret", "", kMakeSecret});
  }
  ZipEntries entries;
  for (ProjectFile& script : embedded_folder("programs/grader/gradescope")) {
    entries[script.path] = {std::move(script.text), kExecutableFile};
  }
  const int64_t limit = std::max<int64_t>(options.time_limit.ns / seconds(1).ns, 1);
  const std::string language = packaged_language(lab, options);
  entries["settings"] = {"packages=" + packages_for_apt(lab, language, warn) +
                         "\nversions=" + versions_for_setup(lab, language) +
                         "\ntime_limit=" + std::to_string(limit) +
                         "\nbudget_factor=" + std::to_string(lab.budget_factor) + "\n"};
  entries["secret"] = {secret + "\n", kPrivateFile};
  add_lab(lab, language, entries);
  add_own_program(entries);
  for (const std::string page : {"index.html", "run.html"}) {
    if (options.page_folder.empty()) break;
    entries["ordain/share/ordain/page/" + page] = {
        read_file(options.page_folder + "/" + page, kLargestPackedFile)};
  }
  OutputFile file("--out", options.archive);
  require_kind("--out", options.archive, FileKind::archive);
  const auto make_private = [](const std::string& path) {
    std::error_code ignored;
    if (!std::filesystem::is_regular_file(path, ignored)) return;
    std::filesystem::permissions(path, static_cast<std::filesystem::perms>(kPrivateFile), ignored);
  };
  make_private(file.flush());
  make_private(options.archive);  // a replaced file passes on its permissions
  file.write(zip_archive(entries));
  close_own_file(file, warn);
}

}  // namespace ordain::grader
