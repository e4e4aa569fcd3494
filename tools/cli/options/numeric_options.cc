#include "tools/cli/options/numeric_options.h"

#include "sim/base/typed_number.h"

namespace ordain::cli {
namespace {

// Rewrites a value as plain digits. Returns the error, or "".
std::string to_plain_digits(std::string& text) {
  const std::optional<uint64_t> count = parse_count(text);
  if (!count) return "expected a whole number from 0, such as 1000 or 1e3, got \"" + text + "\"";
  text = std::to_string(*count);
  return "";
}

}  // namespace

void use_decimal_numbers(CLI::App& app) {
  for (CLI::App* subcommand : app.get_subcommands([](CLI::App*) { return true; })) {
    for (CLI::Option* option : subcommand->get_options([](CLI::Option*) { return true; })) {
      const std::string type = option->get_type_name();
      if (option->get_items_expected_max() > 0 &&
          (type.starts_with("UINT") || type.starts_with("INT"))) {
        option->transform(CLI::Validator(to_plain_digits, ""));
      }
    }
  }
}

}  // namespace ordain::cli
