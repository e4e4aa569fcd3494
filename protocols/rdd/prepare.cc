#include "protocols/rdd/prepare.h"

#include <tuple>

#include "protocols/mapreduce/job/remembered.h"
#include "protocols/rdd/check_data.h"
#include "protocols/rdd/number_columns.h"
#include "protocols/rdd/program/generate.h"
#include "protocols/rdd/program/parse.h"

namespace ordain::rdd {
namespace {

// A generated program applies any function to any data, on purpose.
Program parse_configured(const Config& config, const ProgramInputs& inputs, uint32_t partitions) {
  if (config.random_program == 0)
    return parse_program(config.program, inputs, partitions, *config.functions);
  Functions unchecked = *config.functions;
  unchecked.checked = false;
  return parse_program(generate_program(config.random_program), inputs, partitions, unchecked);
}

// Only the parsed program says which inputs are read by fields. It is parsed again if that changes
// a file.
Program parse_with_tables(const Config& config, ProgramInputs& inputs, mapreduce::JobFiles& read,
                          EngineRules rules) {
  if (inputs.files.empty()) {
    inputs.files = make_up(config.text);
    inputs.names.clear();
    for (const mapreduce::InputFile& file : inputs.files) inputs.names.push_back(file.source.file);
  }
  inputs.block = config.block;
  Program out = parse_configured(config, inputs, config.partitions);
  std::vector<mapreduce::JobInput> named;
  for (const bool by_fields : inputs_read_by_fields(out, inputs.names.size()))
    named.push_back({inputs.names[named.size()], by_fields, false});
  read = read_tables(inputs.files, named, config.table, config.tables, rules);
  convert_number_columns(out, static_cast<uint32_t>(named.size()), read);
  bool changed = false;
  for (size_t i = 0; i < inputs.files.size(); ++i)
    changed = changed || inputs.files[i].text != read.files[i].text;
  inputs.files = read.files;
  if (changed) out = parse_configured(config, inputs, config.partitions);
  out.tables = read.tables;
  out.warnings.insert(out.warnings.end(), read.warnings.begin(), read.warnings.end());
  return out;
}

struct Evaluated {
  Program whole;  // with one partition for each file and shuffle
  Reference reference;
};

std::shared_ptr<const Evaluated> evaluate_serially(const Config& config, ProgramInputs inputs) {
  constexpr uint64_t kMostRememberedBytes = 65'536;  // more than the input of any bundled swarm
  inputs.block = ~uint64_t{0};
  const auto evaluate = [&] {
    Evaluated out{parse_configured(config, inputs, 1), {}};
    out.reference = run_serially(out.whole);
    return out;
  };
  std::vector<std::pair<uint32_t, Bytes>> texts;  // with their inputs
  uint64_t bytes = 0;
  for (const mapreduce::InputFile& file : inputs.files) {
    texts.emplace_back(file.source.input, file.text);
    bytes += file.text.size();
  }
  // A generated program does not come again, and a user's function may depend on anything.
  if (config.random_program != 0 || !config.has_shipped_functions || bytes > kMostRememberedBytes)
    return std::make_shared<const Evaluated>(evaluate());
  return mapreduce::remembered(std::tuple(config.program, inputs.names, texts), evaluate);
}

// Throws InputError for too much data, and for data that a function cannot read.
std::shared_ptr<const Reference> evaluate_and_check(const Config& config, ProgramInputs inputs,
                                                    const mapreduce::JobFiles& read,
                                                    EngineRules rules) try {
  const std::shared_ptr<const Evaluated> out = evaluate_serially(config, std::move(inputs));
  if (config.random_program == 0 && !rules.has(quirk::doubtful_inputs_read))
    config.data_warnings =
        report_findings(out->reference.findings, out->whole, read, config.omission);
  return {out, &out->reference};
} catch (const TooMuchData& error) {
  throw InputError("program",
                   {"", error.what(),
                    "at most " + std::to_string(config.plan->most_bytes) + " bytes in one task",
                    "look for a join or a union that is repeated"});
}

}  // namespace

void prepare(const Config& config, ProgramInputs inputs, EngineRules rules) {
  mapreduce::JobFiles read;
  config.plan = std::make_shared<const Program>(parse_with_tables(config, inputs, read, rules));
  if (!config.compare) return;
  config.expected = evaluate_and_check(config, std::move(inputs), read, rules);
}

void check_uncompared(const Config& config, ProgramInputs inputs, EngineRules rules) {
  if (config.compare || config.random_program != 0 || !has_data_checks(*config.plan) ||
      rules.has(quirk::doubtful_inputs_read))
    return;
  mapreduce::JobFiles read;
  parse_with_tables(config, inputs, read, rules);
  evaluate_and_check(config, std::move(inputs), read, rules);
}

}  // namespace ordain::rdd
