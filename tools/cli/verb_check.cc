// `ordain check HISTORY`: judges a history that any system recorded.
#include <ordain/control.h>

#include <CLI/CLI.hpp>
#include <array>
#include <new>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/base/typed_number.h"
#include "sim/check/import/edn.h"
#include "sim/check/import/format.h"
#include "sim/check/model/model.h"
#include "sim/check/verdict/check_judgement.h"
#include "sim/check/workload/workload.h"
#include "sim/run/export/event_text.h"
#include "tools/cli/options.h"
#include "tools/cli/options/ignored_options.h"
#include "tools/cli/reports/check_report.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/subcommands.h"
#include "tools/cli/terminal.h"
#include "tools/files/history_files.h"
#include "tools/files/output_file.h"
#include "tools/files/typed_command.h"
#include "tools/report/check_html.h"

namespace ordain::cli {
namespace {

struct CheckCommand : Command {
  std::vector<std::string> histories;
  std::string model;
  std::string property;
  std::string input;
  std::string initial;
  std::string initial_by_key;
  std::string value_field;
  std::string key_field;
  std::string responses;
  bool negative_balances = false;
  std::string order;
  std::string keys;
  std::string nil;
  std::string html;
  std::string max_memory = "1GB";
  uint64_t max_steps = 200'000'000;
  unsigned jobs = 1;
};

// "100MB", "2GB", "500000".
uint64_t parse_bytes(const std::string& text) {
  const std::optional<uint64_t> bytes = parse_byte_size(text);
  if (!bytes)
    throw InputError(
        "", Problem{"--max-memory", "not a size: \"" + text + "\"", "such as 100MB or 2GB", ""});
  return *bytes;
}

// Reads one value in JSON or, failing that, in EDN.
check::Value parse_value(const std::string& text, const char* option) {
  using Dialect = check::FormReader::Dialect;
  const auto parse = [&](Dialect dialect) {
    check::FormReader reader("", option, dialect);
    reader.go_on(text, 1);  // an outermost vector is the value, not a list of forms
    const std::optional<check::Form> form = reader.next();
    if (reader.next())
      throw InputError(
          "", Problem{option, "more than one value: " + text, "one value, such as 0 or [1 2]", ""});
    return form ? form->value : check::Value();
  };
  try {
    return parse(Dialect::Json);
  } catch (const InputError&) {
    return parse(Dialect::Edn);
  }
}

check::Reading reading_of(const CheckCommand& arguments) {
  check::Reading reading;
  if (arguments.order == "file") reading.order = check::Reading::Order::File;
  if (arguments.order == "index") reading.order = check::Reading::Order::Index;
  if (arguments.order == "time") reading.order = check::Reading::Order::Time;
  if (arguments.keys == "pairs") reading.keys = check::Reading::Keys::Pairs;
  if (arguments.keys == "none") reading.keys = check::Reading::Keys::None;
  if (arguments.nil == "observed") reading.nil = check::Reading::Nil::Observed;
  if (arguments.nil == "unrecorded") reading.nil = check::Reading::Nil::Unrecorded;
  reading.value_field = arguments.value_field;
  reading.key_field = arguments.key_field;
  return reading;
}

// Returns a request without a history.
CheckRequest request_of(const CheckCommand& arguments) {
  CheckRequest request;
  if (!arguments.input.empty()) request.format = check::parse_format(arguments.input);
  request.property = arguments.property;
  request.model = arguments.model;
  if (!arguments.initial.empty()) request.initial = parse_value(arguments.initial, "--initial");
  if (!arguments.initial_by_key.empty()) {
    request.initial_by_key = parse_value(arguments.initial_by_key, "--initial-by-key");
    if (!request.initial_by_key.is_map())
      throw InputError("", Problem{"--initial-by-key", "not a map: " + arguments.initial_by_key,
                                   "keys and their initial states, such as '{:x 1, :y 2}'", ""});
  }
  if (arguments.responses == "ignored") request.responses = check::Responses::Ignored;
  if (arguments.responses == "after") request.responses = check::Responses::After;
  if (arguments.responses == "before") request.responses = check::Responses::Before;
  request.negative_balances = arguments.negative_balances;
  request.reading = reading_of(arguments);
  request.max_steps = arguments.max_steps;
  request.max_bytes = parse_bytes(arguments.max_memory);
  request.jobs = arguments.jobs;
  request.explain = !arguments.output.quiet || arguments.output.json() || !arguments.html.empty();
  return request;
}

CheckRequest with_history(CheckRequest request, const std::string& path,
                          const CheckCommand& arguments) {
  const auto format = arguments.input.empty() ? std::nullopt : std::optional(request.format);
  return api::load_history(path, std::move(request), format);
}

using FilesByStatus = std::array<size_t, 5>;

// Returns whether the error lies in the command line, so that every file would repeat it.
bool names_unknown_choice(const InputError& error) {
  return !error.problems().empty() && !error.problems().front().option.empty();
}

Report report_on(const Job& job, const CheckRequest& request, const CheckResult& result) {
  return job.report(check_document(request, result.judgement, job.palette),
                    [&](JsonWriter& out) { write_members(out, request, result); });
}

Report check_one_of_many(const Job& job, const CheckCommand& arguments, const CheckRequest& options,
                         const HistoryFile& file) {
  const auto unchecked = [&](const std::string& error, int status) {
    Report out = make_report(job.output, status, single_line(file.path) + ": not checked\n",
                             [&](JsonWriter& json) {
                               json.field("history", file.path);
                               json.field("error", error);
                               json.field("status", status);
                             });
    out.add_error(error);
    return out;
  };
  try {
    if (file.problem) throw InputError(file.path, *file.problem);
    const CheckRequest request = with_history(options, file.path, arguments);
    const CheckResult result = timed_check(request);
    if (job.output.json()) return report_on(job, request, result);
    return {static_cast<int>(api::status_of(result.judgement.answer)),
            check_text_line(request, result.judgement)};
  } catch (const InputError& error) {
    if (names_unknown_choice(error)) throw;
    return unchecked((error.source().empty() ? file.path + ": " : "") + error.what(), 2);
  } catch (const std::bad_alloc&) {
    return unchecked(file.path + ": out of memory", 3);
  } catch (const std::exception& error) {
    return unchecked(file.path + ": internal error: " + error.what(), 3);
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

// Checks one file after another, and goes on after a bad one. The status is the first of 3, 1, 2
// and 4 that any file has, or else 0.
Report check_many(const Job& job, const CheckCommand& arguments) {
  refuse_options(arguments, "--report", "on several histories", "check only one history with it");
  CheckRequest options = request_of(arguments);
  options.explain = job.output.json();
  const HistoryFiles found = find_history_files(arguments.histories);
  FilesByStatus files{};
  for (const HistoryFile& file : found.files)
    ++files.at(job.printer.print(check_one_of_many(job, arguments, options, file)));
  int status = 0;
  for (const int worse : {4, 2, 1, 3}) {
    if (files.at(worse) > 0) status = worse;
  }
  const std::string word = status == 2 || status == 3
                               ? "error"
                               : std::string(api::name_of(static_cast<api::Status>(status)));
  return {status, "", job.output.quiet ? "" : word + ": " + summary_of_checks(found, files)};
}

class CheckJob : public JobOf<CheckCommand> {
 public:
  using JobOf::JobOf;

 private:
  Report check_one() {
    if (!command.html.empty()) page_.emplace("--report", command.html);
    const CheckRequest request =
        with_history(request_of(command), command.histories.front(), command);
    const CheckResult result = timed_check(request);
    Report out = report_on(*this, request, result);
    if (page_)
      out.add_file(page_, [result](const Document& whole) {
        return report::check_page(whole, result.judgement);
      });
    return out;
  }

  Report execute() override {
    const std::string& path = command.histories.front();
    try {
      return command.histories.size() > 1 || is_history_folder(path) ? check_many(*this, command)
                                                                     : check_one();
    } catch (const InputError&) {
      const std::string run = is_history_folder(path) ? "" : command_for_scenario(path);
      if (run.empty()) throw;
      const std::string advice = run.starts_with(command_of("run"))
                                     ? "`" + command_of("explore") + shell_word(path) +
                                           "` is the model checker, and `" + run + "` makes one run"
                                     : "did you mean `" + run + "`?";
      throw InputError(path,
                       Problem{"", "`check` takes a history, but this is a scenario", "", advice});
    }
  }

  std::optional<OutputFile> page_;
};

// Adds the options that say what a record leaves open about its objects and fields.
void add_record_options(CLI::App& verb, CheckCommand& arguments) {
  CLI::Option* initial = verb.add_option("--initial", arguments.initial,
                                         "the initial state of every object, in EDN or JSON, such "
                                         "as 0, [1 2], or {0 50, 1 50} for a bank")
                             ->option_text("VALUE");
  verb.add_option("--initial-by-key", arguments.initial_by_key,
                  "each key's initial state, such as {:x 1, :y 2}")
      ->option_text("MAP")
      ->excludes(initial);
  verb.add_flag("--negative-balances", arguments.negative_balances,
                "allow overdrafts in the bank model");
  verb.add_option("--responses", arguments.responses,
                  "whether an update's response is ignored, or is the counter's value after or "
                  "before the update; default: undecided if it matters")
      ->option_text("ignored|after|before")
      ->check(CLI::IsMember({"ignored", "after", "before"}));
  verb.add_option(
          "--value-field", arguments.value_field,
          "the event field that holds the value, or several, such as input,output; default: value")
      ->option_text("NAME");
  verb.add_option("--key-field", arguments.key_field,
                  "the event field that holds the key; default: key")
      ->option_text("NAME");
}

}  // namespace

void add_check_verb(Parser& parser) {
  auto [verb, command] = parser.add<CheckJob>("check", "Check a recorded history for consistency");
  verb.add_option("history", command.histories, "files or folders; - for standard input")
      ->option_text("FILE...")
      ->required();
  verb.add_option("--property", command.property,
                  "the property to check; default: isolation for transactions, workload if there "
                  "are final reads or no model fits, else linearizable; one of: " +
                      join(check::verdict::property_names(), ", "))
      ->option_text("NAME");
  verb.add_option("--model", command.model,
                  "the data type; default: inferred from the operations; one of: " +
                      join(check::model_names(), ", ") +
                      "; or a workload: " + join(check::workload::workload_names(), ", "))
      ->option_text("NAME");
  verb.add_option(
          "--input", command.input,
          "the file format; default: detected; one of: " + join(check::format_names(), ", "))
      ->option_text("FORMAT");
  add_record_options(verb, command);
  verb.add_option(
          "--keys", command.keys,
          "whether each :value is a pair [key value], as in jepsen.independent; default: detected")
      ->option_text("pairs|none")
      ->check(CLI::IsMember({"pairs", "none"}));
  verb.add_option("--nil", command.nil,
                  "whether a read of nil observed an empty register, or its result was not "
                  "recorded, as Knossos assumes; default: undecided if it matters")
      ->option_text("observed|unrecorded")
      ->check(CLI::IsMember({"observed", "unrecorded"}));
  verb.add_option("--order", command.order,
                  "how to order the events; default: file, unless they are evidently out of order")
      ->option_text("file|index|time")
      ->check(CLI::IsMember({"file", "index", "time"}));
  verb.add_option("--report", command.html,
                  "write an HTML report with a timeline and the explanation")
      ->option_text("FILE");
  verb.add_option("--jobs,-j", command.jobs,
                  "keys to check in parallel; does not change the result")
      ->option_text("N")
      ->check(CLI::Range(1U, 1024U));
  verb.add_option("--max-steps", command.max_steps,
                  "search steps per key before the result is undecided; default: " +
                      std::to_string(command.max_steps))
      ->option_text("N");
  verb.add_option("--max-memory", command.max_memory,
                  "memory per key before the result is undecided; default: " + command.max_memory)
      ->option_text("SIZE");
  add_output_options(verb, command.output);
  verb.footer(
      "Reads histories from Jepsen (history.edn, history.txt, jepsen.log), and from\n"
      "the checkers Knossos, Elle, Porcupine and PolySI.\n\n"
      "Exit status: 0 the property holds, 1 it is violated, 2 bad input, 4 undecided\n"
      "(a limit was reached, or the history is ambiguous or has nothing to check).\n"
      "With several files, it is the first of 1, 2 and 4 that any file has.");
}

}  // namespace ordain::cli
