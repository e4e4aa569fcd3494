// `ordain manual [--of SUBCOMMAND]` prints a man page, made from the same definitions as `--help`.
// Installing runs it (tools/setup/package/documents.cmake).
#include <sstream>
#include <string>

#include "sim/base/error.h"
#include "sim/run/engine_version.h"
#include "tools/cli/options/help_examples.h"
#include "tools/cli/subcommands.h"
#include "tools/cli/terminal.h"

namespace ordain::cli {
namespace {

constexpr const char* kManualFiles = R"(.SH FILES
The prefix is /usr for the Debian package, and the unpacked folder for the tarball.
.TP
.I PREFIX/share/ordain
The files that the examples name. A path that begins with scenarios/ or tests/ is looked up here
if it does not exist in the working directory.
.TP
.I PREFIX/share/doc/ordain/README.md
The manual.
)";

// Returns the text as one line of roff that prints it literally.
std::string roff_line(const std::string& text) {
  std::string out = text.starts_with('.') ? "\\&" : "";
  for (const char letter : text) {
    switch (letter) {
      case '\\':
        out += "\\e";
        break;
      case '-':
        out += "\\-";
        break;
      case '\'':
        out += "\\(aq";
        break;
      case '`':
        out += "\\(ga";
        break;
      case '\n':
        out += ' ';
        break;
      default:
        out += letter;
    }
  }
  return out + "\n";
}

std::string roff_item(const std::string& term, const std::string& text) {
  return ".TP\n\\fB" + roff_line(term) + "\\fR" + roff_line(text);
}

// A footer has a heading, indented examples with an optional comment after two blanks, and prose.
std::string roff_footer(const std::string& footer) {
  std::string examples, notes, exit_status;
  std::string* prose = &notes;
  std::istringstream lines(footer);
  for (std::string line; std::getline(lines, line);) {
    if (line.empty() || line.substr(1) == "xamples:") continue;
    if (line.starts_with("  ")) {
      const size_t gap = line.find("  ", 2);
      const size_t comment = line.find_first_not_of(' ', gap);
      examples += ".PP\n";
      if (comment != std::string::npos) examples += "# " + roff_line(line.substr(comment));
      examples += ".EX\n" + roff_line(line.substr(0, gap).substr(2)) + ".EE\n";
    } else if (line.substr(1).starts_with("xit status: ")) {
      prose = &exit_status;
      exit_status += roff_line(line.substr(line.find(':') + 2));
    } else {
      const bool starts_sentence = line.front() >= 'A' && line.front() <= 'Z';
      *prose += (starts_sentence && !prose->empty() ? ".br\n" : "") + roff_line(line);
    }
  }
  std::string out;
  if (!exit_status.empty()) out += ".SH EXIT STATUS\n" + exit_status;
  if (!notes.empty()) out += ".SH NOTES\n" + notes;
  return out + ".SH EXAMPLES\n" + examples;
}

std::string man_page(const CLI::App& app, const CLI::App& subject) {
  const bool is_verb = &subject != &app;
  const std::string name = is_verb ? "ordain-" + subject.get_name() : "ordain";
  std::string usage = is_verb ? "ordain " + subject.get_name() + " [OPTIONS]" : "ordain SUBCOMMAND";
  std::string options, verbs, see_also = is_verb ? ".BR ordain (1)\n" : "";
  for (const CLI::Option* option : subject.get_options()) {
    if (option->get_group().empty()) continue;
    std::string term = option->get_name(option->get_positional(), !option->get_positional());
    if (option->get_positional()) {
      const std::string word = term + (option->get_items_expected_max() > 1 ? "..." : "");
      usage += option->get_required() ? " " + word : " [" + word + "]";
    } else if (option->get_items_expected_max() > 0) {
      term += " " + (option->get_option_text().empty() ? "VALUE" : option->get_option_text());
    }
    options += roff_item(term, option->get_description());
  }
  for (const CLI::App* verb : listed_subcommands(subject)) {
    verbs += roff_item(verb->get_name(), verb->get_description());
    see_also += ".BR ordain\\-" + verb->get_name() + " (1)\n";
  }
  std::string out = ".TH " + name + " 1 \"\" \"ordain " + std::string(kEngineVersion) + "\"\n";
  out += ".nr HY 0\n.nh\n.ad l\n.SH NAME\n" + name + " \\- " + roff_line(subject.get_description());
  out += ".SH SYNOPSIS\n" + roff_line(usage);
  if (!verbs.empty()) out += ".SH SUBCOMMANDS\n" + verbs;
  out += ".SH OPTIONS\n" + options +
         roff_footer(help_examples(subject.get_name()) + subject.get_footer());
  return out + kManualFiles + ".SH SEE ALSO\n" + see_also;
}

struct ManualCommand : Command {
  const CLI::App* app = nullptr;
  std::string name;
};

Report manual(const Job& /*job*/, const ManualCommand& command) {
  const CLI::App* subject =
      command.name.empty() ? command.app : subcommand_named(*command.app, command.name);
  if (subject != nullptr) return {0, man_page(*command.app, *subject)};
  throw InputError("--of", Problem{"", "there is no subcommand \"" + command.name + "\"", "",
                                   "`ordain --help` lists them"});
}

}  // namespace

void add_manual_verb(Parser& parser) {
  auto [verb, command] = parser.add<PlainJob<manual, ManualCommand>>(
      "manual", "Print the man page of ordain or of a subcommand");
  verb.group("");  // for packagers
  verb.add_option("--of", command.name, "the subcommand");
  command.app = &parser.app;
}

}  // namespace ordain::cli
