#include "protocols/rdd/prepare.h"

#include "protocols/rdd/program/generate.h"
#include "protocols/rdd/program/parse.h"

namespace ordain::rdd {

void prepare(const Config& config, ProgramInputs inputs) {
  if (inputs.files.empty()) {
    inputs.files = make_up(config.text);
    inputs.names.clear();
    for (const mapreduce::InputFile& file : inputs.files) inputs.names.push_back(file.source.file);
  }
  inputs.block = config.block;
  const std::vector<std::string> lines =
      config.random_program == 0 ? config.program : generate_program(config.random_program);
  config.plan = std::make_shared<const Program>(
      parse_program(lines, inputs, config.partitions, *config.functions));
  if (!config.compare) return;
  inputs.block = ~uint64_t{0};
  try {
    config.expected = std::make_shared<const Reference>(
        run_serially(parse_program(lines, inputs, 1, *config.functions)));
  } catch (const TooMuchData& error) {
    throw InputError("program",
                     {"", error.what(),
                      "at most " + std::to_string(config.plan->most_bytes) + " bytes in one task",
                      "look for a join or a union that is repeated"});
  }
}

}  // namespace ordain::rdd
