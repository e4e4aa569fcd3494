// A command's report as a value, and the only writer of reports, warnings and errors.
#pragma once

#include <functional>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/cli/document_text.h"
#include "tools/cli/options.h"
#include "tools/cli/reports/json_report.h"
#include "tools/files/output_file.h"
#include "tools/files/warnings.h"

namespace ordain::cli {

// Writes a file. It gets the report's document with all warnings.
using Save = std::function<void(const Document&)>;

struct Report {
  int status = 0;
  std::string output{};  // for stdout, of a command without a verdict, such as `list`
  std::string errors{};  // lines for stderr, which follow the warnings
  std::optional<Document> document{};
  std::optional<std::string> members{};  // of its JSON object, besides the document's own
  Warnings warnings{};
  // A job runs these last, so that a file that cannot be written does not cost the verdict.
  std::vector<Save> saves{};  // an empty one is skipped

  void add(const Warnings& more) { warnings.insert(warnings.end(), more.begin(), more.end()); }
  void add_error(const std::string& message, const std::string& guide = "");
  void add_file(std::optional<OutputFile>& file,
                std::function<std::string(const Document&)> contents);
};

// Both write the members only for --format json.
Report make_report(const OutputOptions& output, Document document, const Members& members);
Report make_report(const OutputOptions& output, int status, std::string text,
                   const Members& members);

class Printer {
 public:
  void begin(const CommandLine& line, const OutputOptions& output);
  // Returns the report's status. A command over several files prints a report for each.
  int print(const Report& report);
  Document completed(const Report& report) const;  // with all its warnings
  // Returns the report's JSON object, with all its warnings. Requires its members.
  std::string json_of(const Report& report) const;

  // These are for what cannot wait for the report.
  void warn(const Warnings& warnings);
  void note(std::string_view lines);    // on stderr
  void stream(std::string_view lines);  // on stdout, unless that is reserved for JSON
  void stream_unflushed(std::string_view lines);
  void stream_csv(std::string_view row);

 private:
  std::vector<std::string> warnings_of(const Report& report) const;

  CommandLine line_;
  OutputOptions output_;
  std::mutex mutex_;  // shrinking warns from its threads
  std::set<std::string> shown_;
  std::vector<std::string> unreported_;  // texts of the shown warnings
};

}  // namespace ordain::cli
