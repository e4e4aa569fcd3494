#include "tools/cli/verb_check.h"

#include <CLI/CLI.hpp>
#include <memory>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/base/typed_number.h"
#include "sim/check/import/edn.h"
#include "sim/check/import/format.h"
#include "sim/check/model/model.h"
#include "sim/check/verdict/check_judgement.h"
#include "sim/check/workload/workload.h"
#include "tools/cli/check_many.h"
#include "tools/cli/check_report.h"
#include "tools/cli/options.h"
#include "tools/cli/terminal.h"
#include "tools/files/history_files.h"
#include "tools/files/output_file.h"
#include "tools/report/check_html.h"

namespace ordain::cli {
namespace {

struct Arguments {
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
  OutputOptions output;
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

check::Reading reading_of(const Arguments& arguments) {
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
CheckRequest request_of(const Arguments& arguments) {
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
                          const Arguments& arguments) {
  const auto format = arguments.input.empty() ? std::nullopt : std::optional(request.format);
  return api::load_history(path, std::move(request), format);
}

int run_on_many(const Arguments& arguments) {
  if (!arguments.html.empty())
    throw InputError("", Problem{"--html", "a page explains one history, not several or a folder",
                                 "", "check them without --html, then one file with it"});
  CheckRequest options = request_of(arguments);
  options.explain = arguments.output.json();
  const auto load = [&](const std::string& path) { return with_history(options, path, arguments); };
  return check_many(arguments.histories, load, arguments.output);
}

int run(const Arguments& arguments) {
  const std::string& history = arguments.histories.front();
  if (arguments.histories.size() > 1 || is_history_folder(history)) return run_on_many(arguments);
  std::optional<OutputFile> page;
  if (!arguments.html.empty()) page.emplace("--html", arguments.html);
  const CheckRequest request = with_history(request_of(arguments), history, arguments);
  const CheckResult result = timed_check(request);
  const Judgement& judgement = result.judgement;
  write_to(stdout, arguments.output.json()
                       ? check_json(request, result)
                       : check_text(request, judgement, arguments.output.quiet));
  if (page) {
    page->write(report::check_page(judgement));
    page->close();
  }
  return check_status(judgement.answer);
}

// Adds the options that say what a record leaves open about its objects and fields.
void add_record_options(CLI::App& verb, Arguments& arguments) {
  CLI::Option* initial = verb.add_option(
      "--initial", arguments.initial,
      "the initial state of every object, in EDN or JSON: 0, \"\", [1 2], a bank's {0 50, 1 50}");
  verb.add_option("--initial-by-key", arguments.initial_by_key,
                  "the initial state of each key: {:x 1, :y 2}")
      ->excludes(initial);
  verb.add_flag("--negative-balances", arguments.negative_balances, "a bank allows overdrafts");
  verb.add_option("--responses", arguments.responses,
                  "what an update's completion holds: ignored: nothing to check; after, before: a "
                  "counter's "
                  "value after or before the update; default: unknown where that decides")
      ->check(CLI::IsMember({"ignored", "after", "before"}));
  verb.add_option(
      "--value-field", arguments.value_field,
      "the field of an event that holds its value, or several: input,output; default: value");
  verb.add_option("--key-field", arguments.key_field,
                  "the field of an event that holds its key; default: key");
}

}  // namespace

void add_check_verb(CLI::App& app, int& status) {
  auto arguments = std::make_shared<Arguments>();
  CLI::App* verb = app.add_subcommand("check", "Judge a history that any system recorded");
  verb->add_option("history", arguments->histories, "files or folders; - for standard input")
      ->required();
  verb->add_option("--property", arguments->property,
                   "default: isolation of transactions, workload if there are final reads or no "
                   "model fits, else linearizable; one of: " +
                       join(check::verdict::property_names(), ", "));
  verb->add_option(
      "--model", arguments->model,
      "default: what the operations suggest; one of: " + join(check::model_names(), ", ") +
          "; or a workload: " + join(check::workload::workload_names(), ", "));
  verb->add_option("--input", arguments->input,
                   "the file's format, default: recognised from its content; one of: " +
                       join(check::format_names(), ", "));
  add_record_options(*verb, *arguments);
  verb->add_option(
          "--keys", arguments->keys,
          "pairs: each :value is [key value], as jepsen.independent writes it; none: it is "
          "not; default: recognised")
      ->check(CLI::IsMember({"pairs", "none"}));
  verb->add_option(
          "--nil", arguments->nil,
          "what an ok read of nil says: observed: nothing was there; unrecorded: nothing at "
          "all, as Knossos takes it; default: unknown where that decides")
      ->check(CLI::IsMember({"observed", "unrecorded"}));
  verb->add_option("--order", arguments->order,
                   "of the events: file, index or time; default: the file's, unless it shows that "
                   "they are not in order")
      ->check(CLI::IsMember({"file", "index", "time"}));
  verb->add_option("--html", arguments->html, "write a page with time lines and the explanation");
  verb->add_option("--jobs", arguments->jobs, "objects judged at once; changes no verdict")
      ->check(CLI::Range(1U, 1024U));
  verb->add_option("--max-steps", arguments->max_steps, "steps for each object; then: unknown");
  verb->add_option("--max-memory", arguments->max_memory, "for each object; then: unknown");
  add_output_options(*verb, arguments->output);
  verb->footer(
      "examples:\n"
      "  ordain check history.edn --model register\n"
      "  ordain check jepsen.log --html why.html\n"
      "  ordain check store/ more/*.edn    one line for each file\n"
      "  ordain check history.ndjson --property sequential --format json\n"
      "  ordain check history.edn --property workload --model bank --initial 100\n"
      "  zstd -dc history.edn.zst | ordain check -\n"
      "reads what Jepsen (history.edn, history.txt, jepsen.log), Knossos, Elle, Porcupine and "
      "PolySI "
      "write\n"
      "exit status: 0 holds, 1 does not, 2 bad input, 4 unknown within the limits, or nothing to "
      "judge\n"
      "with many files: the first of 1, 2 and 4 that any file has");
  verb->callback([arguments, &status] { status = run(*arguments); });
}

}  // namespace ordain::cli
