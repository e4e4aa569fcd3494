#include "tools/cli/help_format.h"

#include "sim/base/text.h"
#include "sim/scenario/systems.h"
#include "tools/cli/help_examples.h"
#include "tools/cli/paragraph.h"
#include "tools/files/typed_command.h"

namespace ordain::cli {
namespace {

class HelpFormat : public CLI::Formatter {
 public:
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
};

}  // namespace

std::shared_ptr<CLI::FormatterBase> help_format() { return std::make_shared<HelpFormat>(); }

std::string short_help(const CLI::App& app) {
  std::vector<std::string> names;
  for (const CLI::App* verb : app.get_subcommands({})) {
    if (!verb->get_group().empty()) names.push_back(verb->get_name());
  }
  const Palette palette(ColourMode::never, stderr);
  return HelpFormat().make_description(&app) + wrapped(palette, "Systems: " + main_system_names()) +
         wrapped(palette, "Subcommands: " + join(names, ", ")) + "\nFor more, see `" +
         command_of("") + "--help` and `" + command_of("help") + "SUBCOMMAND`.\n";
}

}  // namespace ordain::cli
