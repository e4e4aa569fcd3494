#include "tools/cli/reports/list_overview.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/scenario/systems.h"
#include "tools/api/catalogue.h"
#include "tools/cli/options/help_examples.h"
#include "tools/cli/paragraph.h"
#include "tools/files/typed_command.h"

namespace ordain::cli {
namespace {

// Returns as many names as fit the section's lines, and the number of the others.
std::string abridged_section(const std::string& label, const Value& rows, const Palette& palette) {
  const int most_lines = label == "stories" || label == "scenarios" ? 1 : 2;  // to fit one screen
  std::string names, out;
  for (size_t i = 0; i < rows.items.size(); ++i) {
    names += (i == 0 ? "" : ", ") + rows.items[i].find("name")->text;
    const size_t left = rows.items.size() - i - 1;
    const std::string lines = labelled(
        palette, label, left == 0 ? names : names + " and " + std::to_string(left) + " more");
    if (i == 0 || std::count(lines.begin(), lines.end(), '\n') <= most_lines) out = lines;
  }
  return out;
}

}  // namespace

std::string systems_overview(const Registry& registry, const Palette& palette) {
  std::string out = help_examples("list") + "\n";
  for (const BundledSystem& system : kBundledSystems) {
    if (*system.title == '\0') continue;
    out += labelled(palette, listed_words(system.names).front(), system.title);
  }
  std::vector<std::string> others;
  for (const std::string& name : registry.names()) {
    const BundledSystem* system = bundled_system(name);
    const Protocol& protocol = *registry.find(name);
    if (protocol.role_only || protocol.runs_programs) continue;
    if (system == nullptr || *system->title == '\0') others.push_back(name);
  }
  return out + "\n" + wrapped(palette, "Other protocols: " + join(others, ", ")) +
         wrapped(palette, "Lists: " + join(api::catalogue_names(), ", "));
}

std::string system_overview(const Protocol& protocol, const std::string& typed,
                            const Value& sections, const Palette& palette) {
  const std::string name = shell_word(typed);
  std::string out = wrapped(palette, protocol.about.substr(0, protocol.about.find(". ")));
  out += "\nExamples:\n";
  const BundledSystem* system = bundled_system(protocol);
  if (system != nullptr && *system->story != '\0') {
    out += "  " + command_of("run") + shell_word(typed + "/" + system->story) + "\n";
  }
  if (!protocol.role_only && !protocol.runs_programs) {
    out += "  " + command_of("run") + name + " --seed 7\n";
    out += "  " + command_of("fuzz") + name + "\n";
  }
  out += "  " + command_of("list") + name + " settings   describe one of the lists below\n\n";
  for (size_t i = 0; i < sections.items.size(); ++i) {
    out += abridged_section(sections.keys[i].name, sections.items[i], palette);
  }
  return out;
}

}  // namespace ordain::cli
