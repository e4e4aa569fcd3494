// `ordain lab`: lists the labs, writes one for students, or packages one for Gradescope.
#include <algorithm>

#include "protocols/builtin.h"
#include "tools/cli/options.h"
#include "tools/cli/options/ignored_options.h"
#include "tools/cli/page_file.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/whole/entry.h"
#include "tools/programs/grader/autograder.h"
#include "tools/programs/grader/lab/bundled_labs.h"
#include "tools/programs/grader/submission/languages.h"

namespace ordain::cli {
namespace {

constexpr const char* kLabNotes =
    R"(`package` writes an archive for Gradescope, which contains the secret.
Exit status: 0 on success, 2 otherwise.)";

struct LabCommand : Command {
  std::string action;
  std::string name;
  std::string language;
  std::string out;
  std::string secret_file;
  std::optional<Duration> time_limit;
  uint32_t budget_factor = 1;
};

Report lab_report(const LabCommand& arguments, const Value& json, const std::string& text) {
  const OutputOptions& output = arguments.output;
  if (output.json() && !json.is(Value::Kind::object)) return {0, write_value(json)};
  return make_report(output, 0, output.quiet && arguments.action != "list" ? "" : text,
                     members_of(json));
}

Report list_labs(const LabCommand& arguments) {
  const auto labs = grader::bundled_labs();
  size_t title_column = 0;
  for (const auto& lab : labs) title_column = std::max(title_column, lab.name.size() + 2);
  Value json = Value::array();
  std::string text;
  for (const grader::BundledLab& lab : labs) {
    json.items.push_back(Value::object()
                             .with("name", Value::string(lab.name))
                             .with("about", Value::string(lab.title))
                             .with("languages", Value::strings(lab.languages)));
    std::string name = lab.name;
    name.resize(title_column, ' ');
    const std::string answers =
        lab.languages.empty() ? "scenario files" : join(lab.languages, ", ");
    text +=
        hanging(arguments.output.palette(), name, lab.title + " (" + answers + ")", title_column);
  }
  return lab_report(arguments, json, text);
}

Report create_lab(const LabCommand& arguments) {
  const std::string folder = arguments.out.empty() ? arguments.name : arguments.out;
  const grader::NewLab lab = grader::write_lab(arguments.name, arguments.language, folder);
  std::string commands = "  cd " + shell_word(folder) + "\n  ";
  const grader::Language* language = grader::find_language(lab.language);
  if (language != nullptr && language->is_compiled()) commands += language->typed_build + " && ";
  commands += command_of("grade") + "lab.json";
  if (language != nullptr) commands += " --bin " + language->program();
  return lab_report(arguments,
                    Value::object()
                        .with("folder", Value::string(folder))
                        .with("name", Value::string(arguments.name))
                        .with("files", Value::strings(lab.files)),
                    "Created the lab " + arguments.name + " in " + folder +
                        ".\nREADME.md is the handout. To grade your work:\n\n" + commands + "\n");
}

Report package_lab(const LabCommand& arguments, const Warn& warn) {
  constexpr Duration kLongestGrading = seconds(2'340);  // Gradescope allows 40 minutes
  grader::Lab lab = grader::read_lab(arguments.name, builtin_registry(), warn);
  grader::multiply_budget(lab, arguments.budget_factor);
  grader::AutograderOptions options;
  options.time_limit = std::min(options.time_limit * lab.budget_factor, kLongestGrading);
  if (!arguments.out.empty()) options.archive = arguments.out;
  options.secret_file = arguments.secret_file;
  options.language = arguments.language;
  options.time_limit = arguments.time_limit.value_or(options.time_limit);
  try {
    options.page_folder = page_folder("");
  } catch (const InputError&) {  // Gradescope shows no pages; only the staff's own runs use them
    options.page_folder.clear();
  }
  grader::write_autograder(lab, options, warn);
  return lab_report(arguments, Value::object().with("archive", Value::string(options.archive)),
                    "Wrote " + options.archive + ".\n" +
                        wrapped(arguments.output.palette(),
                                "Upload it under \"Configure Autograder\" in a Gradescope "
                                "programming assignment, with a timeout above " +
                                    format_duration(options.time_limit) +
                                    ". It contains the course secret, so do not publish it."));
}

Report act_on_lab(const Job& job, const LabCommand& arguments) {
  const std::string& action = arguments.action;
  const std::vector<std::string> actions{"list", "new", "package"};
  if (std::count(actions.begin(), actions.end(), action) == 0) {
    throw InputError(
        "lab", Problem{"", "unknown action \"" + action + "\"", "one of: " + join(actions, ", "),
                       did_you_mean(action, actions)});
  }
  if (action != "list" && !arguments.has("NAME")) {
    throw InputError("lab", Problem{"", "`lab " + action + "` needs a name", "",
                                    action == "new" ? "`ordain lab list` prints the names"
                                                    : "name the lab.json"});
  }
  const std::string reason = "in `lab " + action + "`";
  if (action == "list") refuse_options(arguments, "NAME --lang --out", reason);
  if (action != "package")
    refuse_options(arguments, "--secret-file --time-limit --budget-factor", reason);
  if (action == "package") return package_lab(arguments, job.warn);
  return (action == "list" ? list_labs : create_lab)(arguments);
}

}  // namespace

void add_lab_verb(Parser& parser) {
  auto [verb, command] = parser.add<PlainJob<act_on_lab, LabCommand>>(
      "lab", "Create a lab for a course, or package its grader");
  verb.footer(kLabNotes);
  verb.add_option("ACTION", command.action, "list, new or package")->required();
  verb.add_option("NAME", command.name, "new: the lab's name; package: its lab.json");
  verb.add_option("--lang", command.language,
                  "the students' language: python, go or cpp; package also takes any")
      ->option_text("NAME");
  verb.add_option("--out", command.out,
                  "new: the folder, which must be new or empty; default: NAME; package: the "
                  "archive (default: autograder.zip)")
      ->option_text("PATH");
  verb.add_option("--secret-file", command.secret_file, "package: the course secret")
      ->option_text("FILE");
  add_time(verb, "--time-limit", command.time_limit,
           "package: when grading stops; keep it below Gradescope's timeout; default: 9m")
      ->option_text("DURATION");
  verb.add_option("--budget-factor", command.budget_factor,
                  "package: as for `grade`; multiplies the default time limit too, up to 39m")
      ->check(CLI::Range(1U, grader::kLargestBudgetFactor))
      ->option_text("N");
  add_output_options(verb, command.output);
}

}  // namespace ordain::cli
