#include "tools/programs/grader/driver_program.h"

#include <filesystem>

#include "protocols/maelstrom/registration.h"
#include "sim/base/error.h"
#include "tools/process/search_path.h"
#include "tools/programs/grader/lab/bundled_labs.h"
#include "tools/programs/launcher.h"

namespace ordain::grader {
namespace {

// The libraries are arguments, so that no file beside the driver can replace them.
programs::ProgramCommand python_driver(const std::string& file) {
  std::map<std::string, std::string> texts;
  for (ProjectFile& each : embedded_files()) texts[each.path] = std::move(each.text);
  return {find_in_path("python3"),
          {"-c", texts.at("programs/grader/scripts/start_driver.py"), file,
           texts.at("labs/common/python/ordain_lab.py"), texts.at("labs/common/ordain_driver.py")}};
}

}  // namespace

std::shared_ptr<ProgramLauncher> driver_launcher(const std::string& file) {
  if (std::error_code ignored; !std::filesystem::is_regular_file(file, ignored)) {
    throw InputError(file, Problem{"", "there is no such file", "", "name the lab's driver"});
  }
  const auto command = file.ends_with(".py") ? python_driver(file) : programs::ProgramCommand{file};
  if (command.bin.empty()) {
    throw InputError(file, Problem{"", "the lab's driver needs python3", "", "install it"});
  }
  try {
    return programs::make_launcher(command);
  } catch (const InputError& error) {
    throw InputError("the driver " + file, error.problems());
  }
}

Protocol bind_driver(const Protocol& bound, const std::string& file) {
  return maelstrom::protocol(bound.launcher, driver_launcher(file));
}

}  // namespace ordain::grader
