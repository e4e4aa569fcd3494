// A command's report as a value, and the only writer of reports, warnings and errors.
#pragma once

#include <functional>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "tools/cli/options.h"
#include "tools/files/output_file.h"
#include "tools/files/warning_sink.h"

namespace ordain::cli {

struct Report {
  int status = 0;
  std::string output{};  // for stdout, in the chosen form
  // What follows, in this order: warnings, lines for stderr, and the saving of files. A file that
  // cannot be written thus does not cost the verdict.
  std::vector<std::variant<Warning, std::string, std::function<void()>>> after{};

  void add(const Warnings& warnings) {
    after.insert(after.end(), warnings.begin(), warnings.end());
  }
  void add_error(const std::string& message, const std::string& guide = "");
  void add_file(std::optional<OutputFile>& file, const std::function<std::string()>& contents);
};

// Only the chosen form is computed.
struct Forms {
  std::function<std::string()> text;
  std::function<std::string()> json;
  std::function<std::string()> quiet = text;
};

inline std::string no_text() { return ""; }

Report make_report(const OutputOptions& output, int status, const Forms& forms);

// While it exists, it also receives the warnings of the layers below.
class Printer {
 public:
  Printer();
  ~Printer() { set_warning_sink(nullptr); }

  void begin(const CommandLine& line, const OutputOptions& output);
  // Returns the report's status. A command over several files prints a report for each.
  int print(const Report& report);

  // Returns a JSON object with the member "warnings", if there are any: those shown since the last
  // report, and those that will follow this one. Any other JSON stays as it is.
  std::string with_warnings(std::string json, const Report& report = {}) const;

  // These are for what cannot wait for the report.
  void warn(const Warnings& warnings);
  void note(std::string_view lines);    // on stderr
  void stream(std::string_view lines);  // on stdout, unless that is reserved for JSON
  void stream_unflushed(std::string_view lines);
  void stream_csv(std::string_view row);

 private:
  CommandLine line_;
  bool is_json_ = false;
  std::FILE* people_ = stdout;
  std::mutex mutex_;  // shrinking warns from its threads
  std::set<std::string> shown_;
  std::vector<std::string> unreported_;  // texts of the shown warnings
};

}  // namespace ordain::cli
