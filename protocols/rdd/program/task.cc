#include "protocols/rdd/program/task.h"

#include <algorithm>

#include "protocols/mapreduce/job/partition.h"
#include "protocols/rdd/program/by_key.h"
#include "protocols/rdd/program/evaluation.h"

namespace ordain::rdd {
namespace {

constexpr uint64_t kSample = 100;  // keys that each partition says before they are sorted

std::vector<std::string> keys_of(std::string_view text) {
  std::vector<std::string> out;
  for_each_element(text, [&](const Element& element) { out.emplace_back(element.key); });
  return out;
}

// Every so many elements one: at most `most` of them.
void thin_out(std::vector<std::string>& keys, uint64_t most) {
  std::sort(keys.begin(), keys.end());
  for (uint64_t i = 0; i < most && keys.size() > most; ++i) keys[i] = keys[i * keys.size() / most];
  keys.resize(std::min<size_t>(keys.size(), most));
}

// Who combines beforehand has less to send.
Bytes combined(const Dataset& reader, const Bytes& data) {
  if (reader.operation != Operation::reduce_by_key && reader.operation != Operation::distinct)
    return data;
  std::vector<Element> elements;
  mapreduce::append_pairs(data.view(), elements);
  Elements out;
  reader.operation == Operation::distinct ? distinct(elements, out)
                                          : reduce_by_key(elements, reader.call.combine, out);
  return out.take();
}

std::vector<Bytes> divide(const Dataset& reader, const Bytes& data, uint32_t from,
                          std::string_view bounds) {
  std::vector<Elements> texts(reader.partitions);
  const bool sorts = reader.operation == Operation::sort_by_key;
  const std::vector<std::string> keys = keys_of(bounds);
  const mapreduce::Partition by = sorts && !keys.empty() ? mapreduce::Partition(keys)
                                  : sorts                ? mapreduce::Partition(1)
                                                         : mapreduce::Partition(reader.partitions);
  uint32_t next = from;
  for_each_element(data.view(), [&](const Element& element) {
    if (reader.operation == Operation::repartition) {
      texts[next++ % reader.partitions].emit(element);
    } else {
      texts[sorts ? by.of(sort_key(reader.call.argument, element.key)) : by.of(element.key)].emit(
          element);
    }
  });
  std::vector<Bytes> out;
  out.reserve(texts.size());
  for (Elements& text : texts) out.push_back(text.take());
  return out;
}

// `take`, and a `collect` whose result tasks read as a variable, depend on the order of elements.
// Where the program defines none they get sorted ones, so that no result depends on the schedule.
Bytes in_defined_order(const Program& program, const Action& action, const Bytes& data) {
  const bool needs_order = action.kind == ActionKind::take ||
                           (action.kind == ActionKind::collect && action.variable != kNone);
  if (!needs_order || program.dataset_of(program.stages[action.stage]).ordered) return data;
  std::vector<Element> elements;
  mapreduce::append_pairs(data.view(), elements);
  Elements out;
  sort_by_key(std::move(elements), "", out);
  return out.take();
}

// What one partition says to an action.
Bytes answer(const Action& action, const Bytes& data) {
  Elements out;
  uint64_t count = 0;
  std::vector<std::string> keys;
  switch (action.kind) {
    case ActionKind::collect:
      return data;
    case ActionKind::checkpoint:
      break;
    case ActionKind::save:  // so many are written
    case ActionKind::count:
      for_each_element(data.view(), [&](const Element&) { ++count; });
      out.emit(std::to_string(count));
      break;
    case ActionKind::reduce: {
      std::string all;
      for_each_element(data.view(), [&](const Element& element) {
        count++ == 0 ? static_cast<void>(all = element.key) : action.call.combine(all, element.key);
      });
      if (count > 0) out.emit(all);
      break;
    }
    case ActionKind::take:
      for_each_element(data.view(), [&](const Element& element) {
        if (count++ < number_of(action.call.argument)) out.emit(element);
      });
      break;
    case ActionKind::sample_keys:
      for_each_element(data.view(), [&](const Element& element) {
        keys.push_back(sort_key(action.call.argument, element.key));
      });
      thin_out(keys, kSample);
      for (const std::string& key : keys) out.emit(key);
  }
  return out.take();
}

// Where to divide keys so that each partition has about as many.
void emit_bounds(const Bytes& sample, uint64_t partitions, Elements& out) {
  std::vector<std::string> keys = keys_of(sample.view());
  std::sort(keys.begin(), keys.end());
  for (uint64_t part = 1; part < partitions && !keys.empty(); ++part)
    out.emit(keys[part * keys.size() / partitions]);
}

uint32_t partitions_to_sort(const Program& program, uint32_t variable) {
  for (const Dataset& dataset : program.datasets) {
    if (dataset.bounds == variable) return dataset.partitions;
  }
  return 1;
}

uint64_t content_of(const Bytes& data) {
  uint64_t out = 0;
  for_each_element(data.view(),
                   [&](const Element& element) { out += mapreduce::content_of_pair(element); });
  return out;
}

}  // namespace

void add(const Tallies& more, Tallies& to) { to.insert(more.begin(), more.end()); }

TaskOutput run_task(const Program& program, uint32_t stage, uint32_t partition,
                    const std::vector<Block>& given, const TaskOptions& options) {
  TaskOutput out;
  const Stage& asked = program.stages.at(stage);  // named by a message
  Evaluation evaluation(program, given, options, out);
  Bytes data = evaluation.partition({asked.dataset, partition});
  if (asked.shuffles()) {
    const Dataset& reader = program.datasets[asked.reader];
    const auto bounds = std::find_if(given.begin(), given.end(), [&](const Block& block) {
      return block.id == BlockId{BlockKind::variable, reader.bounds, 0, 0};
    });
    const bool reduces = reader.operation == Operation::reduce_by_key;
    data = screened(data, reader.call, {}, reduces ? ElementPart::value : ElementPart::whole,
                    asked.reader, out.findings);
    out.pieces = divide(reader, combined(reader, data), partition,
                        bounds == given.end() ? "" : bounds->data.view());
  } else {
    const Action& action = program.actions[asked.action];
    data = screened(data, action.call, {}, ElementPart::whole, action_site(asked.action),
                    out.findings);
    out.pieces = {answer(action, in_defined_order(program, action, data))};
    if (action.kind == ActionKind::save) out.file = data;
  }
  for (const Bytes& piece : out.pieces) out.content += content_of(piece);
  out.content += content_of(out.file);
  return out;
}

Bytes result_of(const Program& program, uint32_t action, const std::vector<Bytes>& partitions,
                const std::vector<Bytes>& variables, Findings* findings) {
  const Action& asked = program.actions[action];
  std::string all;
  for (const Bytes& partition : partitions) all.append(partition.view());
  Elements out;
  uint64_t sum = 0;
  if (asked.kind == ActionKind::count || asked.kind == ActionKind::save) {
    for_each_element(all, [&](const Element& element) { sum += number_of(element.key); });
    out.emit(std::to_string(sum));
  } else if (asked.kind == ActionKind::sample_keys) {
    emit_bounds(Bytes(all), partitions_to_sort(program, asked.variable), out);
  } else {
    const Bytes merged =
        answer(asked, in_defined_order(program, asked, mapreduce::piece_bytes(all)));
    for_each_element(merged.view(), [&](const Element& element) { out.emit(element); });
  }
  if (asked.then.function == nullptr) return out.take();
  Arguments arguments{asked.then.argument, {}};
  for (const uint32_t variable : asked.then.variables)
    arguments.values.push_back(variables[variable].view());
  Elements after(program.most_bytes);
  Findings unreported;
  const Bytes readable =
      screened(out.take(), asked.then, arguments, ElementPart::whole, action_site(action) + 1,
               findings == nullptr ? unreported : *findings);
  for_each_element(readable.view(),
                   [&](const Element& element) { asked.then.function(element, arguments, after); });
  return after.take();
}

}  // namespace ordain::rdd
