#include "tools/cli/whole/verb_lab.h"

#include <algorithm>
#include <memory>

#include "protocols/builtin.h"
#include "tools/cli/options.h"
#include "tools/cli/page_file.h"
#include "tools/cli/paragraph.h"
#include "tools/programs/grader/autograder.h"
#include "tools/programs/grader/lab/bundled_labs.h"
#include "tools/programs/grader/submission/languages.h"

namespace ordain::cli {
namespace {

constexpr const char* kLabNotes =
    R"(`package` writes an archive for Gradescope, which contains the secret.
Exit status: 0 on success, 2 otherwise.)";

struct LabArguments {
  std::string action;
  std::string name;
  std::string language;
  std::string out;
  std::string secret_file;
  std::string time_limit;
  uint32_t budget_factor = 1;
  OutputOptions output;
};

void print_lab_result(const LabArguments& arguments, const Value& json, const std::string& text) {
  if (arguments.output.json()) return write_to(stdout, write_value(json));
  if (!arguments.output.quiet || arguments.action == "list") write_to(stdout, text);
}

void list_labs(const LabArguments& arguments) {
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
  print_lab_result(arguments, json, text);
}

void create_lab(const LabArguments& arguments) {
  const std::string folder = arguments.out.empty() ? arguments.name : arguments.out;
  const grader::NewLab lab = grader::write_lab(arguments.name, arguments.language, folder);
  std::string commands = "  cd " + shell_word(folder) + "\n  ";
  const grader::Language* language = grader::find_language(lab.language);
  if (language != nullptr && language->is_compiled()) commands += language->typed_build + " && ";
  commands += command_of("grade") + "lab.json";
  if (language != nullptr) commands += " --bin " + language->program();
  print_lab_result(arguments,
                   Value::object()
                       .with("folder", Value::string(folder))
                       .with("name", Value::string(arguments.name))
                       .with("files", Value::strings(lab.files)),
                   "Created the lab " + arguments.name + " in " + folder +
                       ".\nREADME.md is the handout. To grade your work:\n\n" + commands + "\n");
}

void package_lab(const LabArguments& arguments) {
  constexpr Duration kLongestGrading = seconds(2'340);  // Gradescope allows 40 minutes
  grader::Lab lab = grader::read_lab(arguments.name, builtin_registry());
  grader::multiply_budget(lab, arguments.budget_factor);
  grader::AutograderOptions options;
  options.time_limit = std::min(options.time_limit * lab.budget_factor, kLongestGrading);
  if (!arguments.out.empty()) options.archive = arguments.out;
  options.secret_file = arguments.secret_file;
  options.language = arguments.language;
  if (!arguments.time_limit.empty()) {
    options.time_limit = read_duration("--time-limit", arguments.time_limit);
  }
  try {
    options.page_folder = page_folder("");
  } catch (const InputError&) {  // Gradescope shows no pages; only the staff's own runs use them
    options.page_folder.clear();
  }
  grader::write_autograder(lab, options);
  print_lab_result(arguments, Value::object().with("archive", Value::string(options.archive)),
                   "Wrote " + options.archive + ".\n" +
                       wrapped(arguments.output.palette(),
                               "Upload it under \"Configure Autograder\" in a Gradescope "
                               "programming assignment, with a timeout above " +
                                   format_duration(options.time_limit) +
                                   ". It contains the course secret, so do not publish it."));
}

void check_lab_arguments(const CLI::App& verb, const std::string& action) {
  const auto refuse = [](const std::string& message, const std::string& suggestion) {
    throw InputError("lab", Problem{"", message, "", suggestion});
  };
  const std::vector<std::string> actions{"list", "new", "package"};
  if (std::count(actions.begin(), actions.end(), action) == 0) {
    throw InputError(
        "lab", Problem{"", "unknown action \"" + action + "\"", "one of: " + join(actions, ", "),
                       did_you_mean(action, actions)});
  }
  if (action != "list" && verb.count("NAME") == 0) {
    refuse("`lab " + action + "` needs a name",
           action == "new" ? "`ordain lab list` prints the names" : "name the lab.json");
  }
  for (const std::string option :
       {"NAME", "--lang", "--out", "--secret-file", "--time-limit", "--budget-factor"}) {
    const bool is_for_package = option != "NAME" && option != "--lang" && option != "--out";
    if (verb.count(option) > 0 && (action == "list" || (action == "new" && is_for_package))) {
      refuse("`lab " + action + "` takes no " + option, "leave it out");
    }
  }
}

}  // namespace

void add_lab_verb(CLI::App& app, int& status) {
  CLI::App* verb = app.add_subcommand("lab", "Create a lab for a course, or package its grader");
  verb->footer(kLabNotes);
  auto arguments = std::make_shared<LabArguments>();
  verb->add_option("ACTION", arguments->action, "list, new or package")->required();
  verb->add_option("NAME", arguments->name, "new: the lab's name; package: its lab.json");
  verb->add_option("--lang", arguments->language,
                   "the students' language: python, go or cpp; package also takes any")
      ->option_text("NAME");
  verb->add_option("--out", arguments->out,
                   "new: the folder, which must be new or empty; default: NAME; package: the "
                   "archive (default: autograder.zip)")
      ->option_text("PATH");
  verb->add_option("--secret-file", arguments->secret_file, "package: the course secret")
      ->option_text("FILE");
  verb->add_option("--time-limit", arguments->time_limit,
                   "package: when grading stops; keep it below Gradescope's timeout; default: 9m")
      ->option_text("DURATION");
  verb->add_option("--budget-factor", arguments->budget_factor,
                   "package: as for `grade`; multiplies the default time limit too, up to 39m")
      ->check(CLI::Range(1U, grader::kLargestBudgetFactor))
      ->option_text("N");
  add_output_options(*verb, arguments->output);
  verb->callback([verb, arguments, &status] {
    check_lab_arguments(*verb, arguments->action);
    if (arguments->action == "list") list_labs(*arguments);
    if (arguments->action == "new") create_lab(*arguments);
    if (arguments->action == "package") package_lab(*arguments);
    status = 0;
  });
}

}  // namespace ordain::cli
