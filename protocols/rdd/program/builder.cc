#include "protocols/rdd/program/builder.h"

#include <algorithm>

#include "protocols/mapreduce/job/records.h"
#include "protocols/rdd/functions/all.h"
#include "protocols/rdd/program/screening.h"
#include "sim/base/text.h"

namespace ordain::rdd {
namespace {

// Limits that keep a short program from exhausting the simulator. Those with a second term grow
// with the input.
constexpr uint64_t kMostDatasets = 10'000;
constexpr uint64_t kMostActions = 10'000;
constexpr uint64_t kMostPartitions = 20'000, kMostPartitionsPerBlock = 8;
constexpr uint64_t kMostTasks = 1'000'000, kMostTasksPerBlock = 100;
constexpr uint64_t kMostBytes = 64'000'000, kMostBytesPerInputByte = 64;
constexpr uint64_t kMostShufflePieces = 10'000'000;
constexpr uint64_t kMostCopiesOfData = 100'000;

void require_at_most(uint64_t count, uint64_t most, const std::string& what,
                     const std::string& suggestion) {
  if (count <= most) return;
  throw InputError("program",
                   {"", "the program has too many " + what + ": " + std::to_string(count),
                    "at most " + std::to_string(most), suggestion});
}

// A rollback must not reach tasks on the other side of such a checkpoint (results.cc).
bool is_barrier(const Program& program, const Action& action) {
  return action.kind == ActionKind::checkpoint &&
         program.dataset_of(program.stages[action.stage]).determinacy == Determinacy::indeterminate;
}

[[noreturn]] void refuse(const std::string& what, const std::string& word,
                         const std::vector<std::string>& known) {
  throw InputError("program", {"", "there is no " + what + " \"" + word + "\"",
                               "one of: " + ordain::join(known, ", "), did_you_mean(word, known)});
}

// Returns how to write an aggregation that was used in the wrong place or by another name.
std::string aggregation_example(const std::string& name) {
  if (name == "mean" || name == "average" || name == "avg")
    return "group_by_key().map_values(mean)";
  if (name == "sum" || name == "add") return "reduce_by_key(" + name + ")";
  if (name == "max" || name == "largest") return "reduce_by_key(largest)";
  if (name == "min" || name == "smallest") return "reduce_by_key(smallest)";
  return name == "count" || name == "len" ? "map(one).reduce_by_key(sum)" : "";
}

template <class Known>
auto find_function(const Known& known, const std::string& name) {
  const auto found = known.find(name);
  if (found != known.end()) return found->second;
  std::vector<std::string> names;
  for (const auto& [each, function] : known) names.push_back(each);
  if (const std::string example = aggregation_example(name); !example.empty()) {
    throw InputError(
        "program",
        {"", "this operation has no function \"" + name + "\"",
         "for example: " + example + "; functions here: " + ordain::join(names, ", "), ""});
  }
  refuse("function", name, names);
}

// "./a//b/" is "a/b".
std::string normal_folder(std::string_view path) {
  std::string out;
  while (!path.empty()) {
    const std::string_view step = path.substr(0, path.find('/'));
    if (!step.empty() && step != ".") out.append(out.empty() ? "" : "/").append(step);
    path.remove_prefix(std::min(step.size() + 1, path.size()));
  }
  return out;
}

bool is_shuffled(Operation operation) { return operation >= Operation::repartition; }

// The result has as many elements as the parents together; flat_map is assumed to have no fewer.
bool keeps_every_element(Operation operation) {
  return operation == Operation::map || operation == Operation::map_values ||
         operation == Operation::union_of || operation == Operation::repartition ||
         operation == Operation::sort_by_key || operation == Operation::flat_map;
}

// Elements stay where the hash of their key says.
bool keeps_keys(Operation operation) {
  return operation == Operation::filter || operation == Operation::map_values ||
         operation == Operation::sample;
}

}  // namespace

Builder::Builder(const ProgramInputs& inputs, uint32_t partitions, const Functions& functions)
    : names_(inputs.names), partitions_(partitions), functions_(&functions) {
  blocks_.assign(names_.size(), {0, 0});
  program_.most_bytes = kMostBytes;
  for (const mapreduce::InputBlock& block : cut(inputs.files, inputs.block, false)) {
    auto& [first, count] = blocks_[inputs.files[block.file].source.input];
    if (count++ == 0) first = static_cast<uint32_t>(program_.blocks.size());
    program_.blocks.push_back(block.text);
    program_.most_bytes += kMostBytesPerInputByte * block.text.size();
  }
}

Call Builder::call(const std::string& text) const {
  std::string_view rest = text;
  const std::string name(mapreduce::take_word(rest));
  Call out{text, std::string(rest), {}, find_function(functions_->of_elements, name), nullptr};
  find_variables(out);
  add_usage(name, out);
  return out;
}

Call Builder::combine(const std::string& text) const {
  Call out{text, "", {}, nullptr, find_function(functions_->of_values, text)};
  add_usage(text, out);
  return out;
}

void Builder::add_usage(const std::string& name, Call& call) const {
  const auto usage = functions_->usage.find(name);
  if (!functions_->checked || usage == functions_->usage.end()) return;
  check_arguments(name, usage->second.takes, call);
  call.check = usage->second.check;
  call.by_fields = usage->second.by_fields;
}

void Builder::find_variables(Call& call) const {
  mapreduce::for_each_word(call.argument, [&](std::string_view word) {
    const auto found = variables_.find(std::string(word));
    if (found != variables_.end()) call.variables.push_back(found->second);
  });
}

uint32_t Builder::text(const std::string& input) {
  Dataset out;
  out.name = input.empty() ? "text" : input;
  out.partitions = static_cast<uint32_t>(program_.blocks.size());
  if (!input.empty()) {
    const auto named = std::find(names_.begin(), names_.end(), input);
    if (named == names_.end()) refuse("input", input, names_);
    out.input = static_cast<uint32_t>(named - names_.begin());
    std::tie(out.first_block, out.partitions) = blocks_[out.input];
  }
  return add_dataset(std::move(out));
}

uint32_t Builder::add_dataset(Dataset dataset) {
  require_at_most(program_.datasets.size() + 1, kMostDatasets, "datasets", "repeat less often");
  uint64_t copies = 0;
  for (const Dependency& parent : dataset.parents) copies += copies_[parent.dataset];
  copies_.push_back(keeps_every_element(dataset.operation) ? copies : 1);
  require_at_most(copies_.back(), kMostCopiesOfData, "copies of its data in one dataset",
                  "a union() of a dataset with itself doubles it in each round");
  program_.datasets.push_back(std::move(dataset));
  return static_cast<uint32_t>(program_.datasets.size()) - 1;
}

uint32_t Builder::add_stage(const Stage& stage) {
  tasks_ += program_.dataset_of(stage).partitions;
  require_at_most(tasks_, kMostTasks + kMostTasksPerBlock * program_.blocks.size(), "tasks",
                  "repeat less often, lower \"partitions\" or raise \"block\"");
  if (stage.shuffles()) pieces_ += uint64_t{program_.dataset_of(stage).partitions} * partitions_;
  require_at_most(pieces_, kMostShufflePieces,
                  "shuffle pieces (tasks x " + std::to_string(partitions_) + " partitions)",
                  "repeat less often, lower \"partitions\" or raise \"block\"");
  program_.stages.push_back(stage);
  return static_cast<uint32_t>(program_.stages.size()) - 1;
}

// How the next dataset depends on this one: where the parent's elements lie already where it wants
// them, nothing has to move (figure 4: co-partitioned inputs).
Dependency Builder::depend(uint32_t parent, uint32_t reader, bool by_key) {
  if (by_key && program_.datasets[parent].hashed == partitions_) return {parent, kNone};
  return {parent, add_stage({parent, reader, kNone})};
}

uint32_t Builder::transform(Operation operation, const std::vector<uint32_t>& parents, Call call) {
  // The mean of a list of values is their average, not the center of a k-means cluster.
  if (functions_->checked && call.function == shipped_functions().of_elements.at("mean")) {
    const bool of_groups = program_.datasets[parents[0]].operation == Operation::group_by_key;
    if (of_groups && operation == Operation::map) operation = Operation::map_values;
    if (operation == Operation::map_values) call = this->call("average");
  }
  const auto number = static_cast<uint32_t>(program_.datasets.size());
  const bool by_key = is_shuffled(operation) && operation != Operation::repartition &&
                      operation != Operation::sort_by_key;
  Dataset out;
  out.name = enum_name(operation);
  out.operation = operation;
  out.call = std::move(call);
  out.partitions = is_shuffled(operation) ? partitions_ : 0;
  for (const uint32_t parent : parents) {
    const Dataset& from = program_.datasets[parent];
    out.determinacy = std::max(out.determinacy, from.determinacy);
    out.ordered = out.ordered && from.ordered;
    const bool all_ones = from.operation == Operation::map && from.call.text == "one";
    if (all_ones && operation == Operation::reduce_by_key) out.call.check = nullptr;
    if (!is_shuffled(operation)) {
      require_at_most(uint64_t{out.partitions} + from.partitions,
                      kMostPartitions + kMostPartitionsPerBlock * program_.blocks.size(),
                      "partitions in one dataset", "put repartition() after union()");
      out.partitions += from.partitions;
    }
    if (keeps_keys(operation)) out.hashed = from.hashed;
    out.parents.push_back(is_shuffled(operation) ? depend(parent, number, by_key)
                                                 : Dependency{parent, kNone});
  }
  if (by_key) out.hashed = partitions_;
  if (operation == Operation::repartition && out.determinacy != Determinacy::determinate)
    out.determinacy = Determinacy::indeterminate;  // dealt out in an order that may be another one
  if (is_shuffled(operation) && operation != Operation::sort_by_key)
    out.determinacy = std::max(out.determinacy, Determinacy::unordered);
  if (operation == Operation::sort_by_key && out.determinacy == Determinacy::unordered)
    out.determinacy = Determinacy::determinate;
  if (is_shuffled(operation)) out.ordered = operation == Operation::sort_by_key;
  return add_dataset(std::move(out));
}

uint32_t Builder::sort_by_key(uint32_t parent, const std::string& order) {
  const std::vector<std::string> orders{"", "numbers", "largest"};
  if (std::find(orders.begin(), orders.end(), order) == orders.end())
    refuse("order", order, {orders.begin() + 1, orders.end()});
  Call call;
  call.text = call.argument = order;
  if (functions_->checked && !order.empty()) {
    call.text = "sort_by_key(" + order + ")";
    call.check = check_sort_key;
    call.by_fields = true;
  }
  const uint32_t sample = act(ActionKind::sample_keys, parent, call, "keys to sort by");
  name_result(sample, "");
  const uint32_t out = transform(Operation::sort_by_key, {parent}, std::move(call));
  program_.datasets[out].bounds = program_.actions[sample].variable;
  return out;
}

void Builder::checkpoint(uint32_t dataset) {
  program_.datasets[dataset].checkpoint = true;
  act(ActionKind::checkpoint, dataset, {}, "checkpoint");
}

uint32_t Builder::act(ActionKind kind, uint32_t dataset, Call call, const std::string& name) {
  const auto number = static_cast<uint32_t>(program_.actions.size());
  require_at_most(uint64_t{number} + 1, kMostActions, "actions", "repeat less often");
  const uint32_t stage = add_stage({dataset, kNone, number});
  Action& out = program_.actions.emplace_back();
  out.name = kind == ActionKind::save ? unused_folder(name) : name;
  out.kind = kind;
  out.call = std::move(call);
  out.stage = stage;
  return number;
}

// A second save to "out" goes to "out-2", because it would replace the files of the first.
std::string Builder::unused_folder(const std::string& name) {
  const std::string folder = normal_folder(name);
  const auto [last, is_first] = saves_.emplace(folder, 1);
  if (is_first) return name;
  std::string out;
  do {
    out = folder + "-" + std::to_string(++last->second);
  } while (!saves_.emplace(out, 1).second);
  if (program_.warnings.empty()) {
    program_.warnings.push_back({"/program",
                                 "a second save to \"" + folder + "\" goes to \"" + out + "\"",
                                 "give each save a folder of its own", ""});
  }
  return out;
}

uint32_t Builder::add_variable(const std::string& name) {
  program_.variables.push_back({name, {}, kNone});
  const auto number = static_cast<uint32_t>(program_.variables.size()) - 1;
  variables_[name] = number;
  return number;
}

void Builder::name_result(uint32_t action, const std::string& name) {
  program_.actions[action].variable = add_variable(name);
  program_.variables.back().action = action;
}

void Builder::name_value(const std::string& name, const std::string& value) {
  Elements only;
  only.emit(value);
  program_.variables[add_variable(name)].given = only.take();
}

void Builder::name_dataset(uint32_t dataset, const std::string& name) {
  program_.datasets[dataset].name = name;
}

// The actions whose results are read on the way to this stage's partitions. Jobs start in order, so
// the datasets `seen` for earlier actions add nothing.
std::vector<uint32_t> Builder::needed_by(uint32_t stage, std::vector<bool>& seen) const {
  std::vector<uint32_t> out;
  std::vector<uint32_t> open{program_.stages[stage].dataset};
  const auto read = [&](uint32_t variable) {
    if (variable != kNone && program_.variables[variable].action != kNone)
      out.push_back(program_.variables[variable].action);
  };
  while (!open.empty()) {
    const uint32_t next = open.back();
    open.pop_back();
    if (seen[next]) continue;
    seen[next] = true;
    const Dataset& dataset = program_.datasets[next];
    for (const uint32_t variable : dataset.call.variables) read(variable);
    read(dataset.bounds);
    for (const Dependency& parent : dataset.parents) open.push_back(parent.dataset);
  }
  std::sort(out.begin(), out.end());
  out.erase(std::unique(out.begin(), out.end()), out.end());
  return out;
}

Program Builder::take() {
  uint32_t barrier = kNone;  // the last one
  std::vector<bool> seen(program_.datasets.size());
  for (uint32_t number = 0; number < program_.actions.size(); ++number) {
    Action& action = program_.actions[number];
    action.after = needed_by(action.stage, seen);
    if (barrier != kNone) action.after.push_back(barrier);
    if (is_barrier(program_, action)) {
      for (uint32_t earlier = barrier == kNone ? 0 : barrier + 1; earlier < number; ++earlier)
        action.after.push_back(earlier);
      barrier = number;
    }
    for (const uint32_t variable : action.then.variables) {
      const uint32_t other = program_.variables[variable].action;
      if (other != kNone) action.after.push_back(other);
    }
  }
  return std::move(program_);
}

}  // namespace ordain::rdd
