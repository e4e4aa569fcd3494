#include "tools/cli/check_many.h"

#include <ordain/control.h>

#include <array>
#include <new>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/run/export/event_text.h"
#include "tools/cli/reports/check_report.h"
#include "tools/cli/terminal.h"
#include "tools/files/history_files.h"

namespace ordain::cli {
namespace {

using FilesByStatus = std::array<size_t, 5>;

// Returns whether the error lies in the command line, so that every file would repeat it.
bool names_unknown_choice(const InputError& error) {
  return !error.problems().empty() && !error.problems().front().option.empty();
}

int report_unchecked(const std::string& path, const std::string& error, int status,
                     const OutputOptions& output) {
  write_to(stdout, output.json() ? check_error_json_line(path, error, status)
                                 : single_line(path) + ": not checked\n");
  write_lines(stderr, "error", error);
  return status;
}

// Returns the file's own exit status.
int check_one_of_many(const HistoryFile& file, const HistoryLoader& load,
                      const OutputOptions& output) {
  try {
    if (file.problem) throw InputError(file.path, *file.problem);
    const CheckRequest request = load(file.path);
    const CheckResult result = timed_check(request);
    write_to(stdout, output.json() ? check_json_line(request, result)
                                   : check_text_line(request, result.judgement));
    return check_status(result.judgement.answer);
  } catch (const InputError& error) {
    if (names_unknown_choice(error)) throw;
    const std::string place = error.source().empty() ? file.path + ": " : "";
    return report_unchecked(file.path, place + error.what(), 2, output);
  } catch (const std::bad_alloc&) {
    return report_unchecked(file.path, file.path + ": out of memory", 3, output);
  } catch (const std::exception& error) {
    return report_unchecked(file.path, file.path + ": internal error: " + error.what(), 3, output);
  }
}

std::string summary_of_checks(const HistoryFiles& found, const FilesByStatus& files) {
  std::string out = count(found.files.size(), "file") + ": " + std::to_string(files[0]) +
                    " passed, " + std::to_string(files[1]) + " violated, " +
                    std::to_string(files[4]) + " unknown, " + std::to_string(files[2] + files[3]) +
                    " not checked\n";
  if (found.skipped > 0) {
    out += "note: skipped " + count(found.skipped, "file") +
           " (other extensions, or other files of a test)\n";
  }
  if (files[1] + files[4] > 0) out += "note: check one file alone to see the explanation\n";
  return out;
}

}  // namespace

int check_many(const std::vector<std::string>& arguments, const HistoryLoader& load,
               const OutputOptions& output) {
  const HistoryFiles found = find_history_files(arguments);
  FilesByStatus files{};
  for (const HistoryFile& file : found.files) ++files.at(check_one_of_many(file, load, output));
  int status = 0;
  for (const int worse : {4, 2, 1, 3}) {
    if (files.at(worse) > 0) status = worse;
  }
  const std::string word = status == 2 || status == 3
                               ? "error"
                               : std::string(api::name_of(static_cast<api::Status>(status)));
  if (!output.quiet) write_to(stderr, word + ": " + summary_of_checks(found, files));
  return status;
}

}  // namespace ordain::cli
