#include "tools/cli/help_format.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/scenario/systems.h"
#include "tools/cli/options/help_examples.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/subcommands.h"
#include "tools/files/typed_command.h"

namespace ordain::cli {
namespace {

class HelpFormat : public CLI::Formatter {
 public:
  std::string make_help(const CLI::App* app, std::string name,
                        CLI::AppFormatMode mode) const override {
    if (app->get_parent() == nullptr) return CLI::Formatter::make_help(app, name, mode);
    const std::string footer = app->get_footer();
    return make_description(app) + make_usage(app, name) + make_positionals(app) +
           option_groups(*app) + (footer.empty() ? "" : "\n" + footer + "\n");
  }

  std::string make_description(const CLI::App* app) const override {
    return app->get_description() + "\n\n" + help_examples(app->get_name()) + "\n";
  }

  // The formatter puts its margin before each line that it is given.
  std::string make_option_desc(const CLI::Option* option) const override {
    const std::string margin(get_column_width(), ' ');
    std::string out = wrapped(Palette(ColourMode::never, stdout),
                              CLI::Formatter::make_option_desc(option), margin);
    if (out.empty()) return out;
    out = out.substr(margin.size(), out.size() - margin.size() - 1);
    for (size_t at = 0; (at = out.find("\n" + margin, at)) != out.npos; ++at) {
      out.erase(at + 1, margin.size());
    }
    return out;
  }

 private:
  // Lists the common options, then the named groups, and then the rest.
  std::string option_groups(const CLI::App& verb) const {
    std::vector<const CLI::Option*> common;
    for (const std::string& name : common_options(verb.get_name())) {
      const CLI::Option* option = verb.get_option(name);
      if (!option->get_group().empty()) common.push_back(option);  // a build may hide it
    }
    const auto others = [&](const std::string& group) {
      return verb.get_options([&](const CLI::Option* option) {
        return option->get_group() == group && option->nonpositional() &&
               std::find(common.begin(), common.end(), option) == common.end();
      });
    };
    const std::string default_group = verb.get_help_ptr()->get_group();
    std::string out = common.empty() ? "" : make_group("Common options", false, common);
    for (const std::string& group : verb.get_groups()) {
      if (!group.empty() && group != default_group) out += make_group(group, false, others(group));
    }
    return out + make_group("Other options", false, others(default_group));
  }
};

// Each common option gets the first clause of its description, and examples fill the other lines.
std::string short_subcommand_help(const CLI::App& verb) {
  constexpr size_t kLines = 23, kColumn = 24;  // the prompt needs the last of 24 lines
  constexpr size_t kLongestLabel = 12;  // a colon after a label, such as "story", ends no clause
  const Palette palette(ColourMode::never, stdout);
  std::string end = "\nCommon options:\n";
  for (const std::string& name : common_options(verb.get_name())) {
    const CLI::Option& option = *verb.get_option(name);
    if (option.get_group().empty()) continue;
    const std::string& about = option.get_description();
    std::string head = "  ";
    for (const std::string& letter : option.get_snames()) head += "-" + letter + ", ";
    head += name + " " + option.get_option_text() + " ";
    head.resize(std::max(head.size(), kColumn), ' ');
    end += hanging(palette, head,
                   about.substr(0, std::min(about.find(';'), about.find(':', kLongestLabel))),
                   kColumn);
  }
  end += "\n`ordain " + verb.get_name() + " --help` has all options.\n";
  std::string out = verb.get_description() + "\n\n" + help_examples(verb.get_name());
  while (line_count(out + end) > kLines && line_count(out) > 4)
    out.erase(out.rfind('\n', out.size() - 2) + 1);
  return out + end;
}

}  // namespace

std::shared_ptr<CLI::FormatterBase> help_format() { return std::make_shared<HelpFormat>(); }

std::string short_help(const CLI::App& app) {
  if (app.get_parent() != nullptr) return short_subcommand_help(app);
  std::vector<std::string> names;
  for (const CLI::App* verb : listed_subcommands(app)) names.push_back(verb->get_name());
  const Palette palette(ColourMode::never, stderr);
  return HelpFormat().make_description(&app) + wrapped(palette, "Systems: " + main_system_names()) +
         wrapped(palette, "Subcommands: " + join(names, ", ")) + "\nFor more, see `" +
         command_of("") + "--help` and `" + command_of("") + "SUBCOMMAND -h`.\n";
}

}  // namespace ordain::cli
