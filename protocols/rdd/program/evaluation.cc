#include "protocols/rdd/program/evaluation.h"

#include <algorithm>
#include <set>
#include <utility>

#include "protocols/mapreduce/job/records.h"
#include "protocols/rdd/program/by_key.h"
#include "sim/base/ratio.h"
#include "sim/base/rng.h"
#include "sim/base/text.h"

namespace ordain::rdd {
namespace {

constexpr uint64_t kBytesPerTally = 100;  // a rough size in memory

// Equal elements are taken, or left, together: so it does not matter where they lie.
bool is_in_sample(const Element& element, const Ratio& share, uint64_t salt) {
  const uint64_t key = hash_bytes(element.key.data(), element.key.size());
  const uint64_t value = hash_bytes(element.value.data(), element.value.size());
  return below(mix64(derive_key(key, value) + salt), share.den) < share.num;
}

void note_quoted_filter(const Dataset& filter, bool matched, SiteFindings& findings) {
  findings.call = filter.call.text;
  Screening found;
  if (!matched)
    found = {Fit::idle, "", "it matches nothing", "the quotes are part of the text; remove them"};
  findings.first.try_emplace(found.fit, found);
}

}  // namespace

Evaluation::Evaluation(const Program& program, const std::vector<Block>& given,
                       const TaskOptions& options, TaskOutput& out)
    : program_(program), given_(given), options_(options), out_(out) {
  for (const Block& block : given) {
    if (block.id.kind != BlockKind::piece) blocks_[block.id] = &block;
  }
}

Arguments Evaluation::arguments_of(const Call& call) const {
  Arguments out{call.argument, {}};
  for (const uint32_t variable : call.variables)
    out.values.push_back(blocks_.at({BlockKind::variable, variable, 0, 0})->data.view());
  return out;
}

bool Evaluation::is_given(const PartitionId& id) const {
  return blocks_.count({BlockKind::kept, id.dataset, id.number, 0}) > 0;
}

// The partitions that this task must have before it can compute `id`.
template <class Visit>
void Evaluation::for_each_narrow_parent(const PartitionId& id, const Visit& visit) const {
  if (is_given(id)) return;
  const Dataset& dataset = program_.datasets[id.dataset];
  if (dataset.operation == Operation::union_of) return visit(united(program_, dataset, id.number));
  for (const Dependency& parent : dataset.parents) {
    if (!parent.wide()) visit(PartitionId{parent.dataset, id.number});
  }
}

std::optional<PartitionId> Evaluation::missing_parent(const PartitionId& id) const {
  std::optional<PartitionId> out;
  for_each_narrow_parent(id, [&](const PartitionId& parent) {
    if (!out && !made_.contains(parent)) out = parent;
  });
  return out;
}

// Uses no recursion, because a lineage can be thousands of datasets deep.
Bytes Evaluation::partition(const PartitionId& id) {
  std::vector<PartitionId> open;
  if (!made_.contains(id)) open.push_back(id);
  while (!open.empty()) {
    if (const std::optional<PartitionId> missing = missing_parent(open.back())) {
      open.push_back(*missing);
    } else {
      evaluate(open.back());
      open.pop_back();
    }
  }
  return made_.at(id);
}

// Requires its narrow parents.
void Evaluation::evaluate(const PartitionId& id) {
  const BlockId block{BlockKind::kept, id.dataset, id.number, 0};
  if (is_given(id)) {
    add(blocks_.at(block)->tallies, out_.tallies);
    made_[id] = blocks_.at(block)->data;
    return;
  }
  const Dataset& dataset = program_.datasets[id.dataset];
  Elements made(program_.most_bytes - bytes_);
  const Bytes data = made_[id] = make(dataset, id, made);
  if (dataset.operation != Operation::union_of) bytes_ += data.size();
  if (!made.counts().empty()) out_.tallies[id] = std::move(made.counts());
  if (dataset.kept()) {
    out_.kept.push_back({block, data, tallies_behind(id)});
    kept_[id] = out_.kept.size() - 1;
    bytes_ += kBytesPerTally * out_.kept.back().tallies.size();
  }
  if (bytes_ > program_.most_bytes) throw TooMuchData();
}

// The accumulator updates of this partition and of its ancestors in this task.
Tallies Evaluation::tallies_behind(const PartitionId& id) const {
  Tallies out;
  std::set<PartitionId> seen;
  std::vector<PartitionId> open{id};
  while (!open.empty()) {
    const PartitionId next = open.back();
    open.pop_back();
    if (!seen.insert(next).second) continue;
    if (is_given(next)) {
      add(blocks_.at({BlockKind::kept, next.dataset, next.number, 0})->tallies, out);
    } else if (kept_.count(next) > 0) {
      add(out_.kept[kept_.at(next)].tallies, out);
    } else {
      if (out_.tallies.count(next) > 0) out.emplace(next, out_.tallies.at(next));
      for_each_narrow_parent(next, [&](const PartitionId& parent) { open.push_back(parent); });
    }
  }
  return out;
}

Bytes Evaluation::make(const Dataset& dataset, const PartitionId& id, Elements& out) {
  if (dataset.operation == Operation::union_of)
    return made_.at(united(program_, dataset, id.number));
  if (dataset.operation == Operation::text) {
    const BlockId input{BlockKind::input, 0, dataset.first_block + id.number, 0};
    const Bytes& text = blocks_.at(input)->data;
    out_.parsed += text.size();
    mapreduce::Records records(text.view());
    for (std::string_view line; records.next(line);) out.emit(line);
    return out.take();
  }
  if (dataset.operation < Operation::union_of) {
    const Bytes input = readable(id);
    make_each(dataset, input, out);
    if (options_.screens_output)
      screen_output(program_, id.dataset, input.view(), out.text(), out_.findings);
    if (is_quoted_filter(dataset))
      note_quoted_filter(dataset, !out.empty(), out_.findings[id.dataset]);
    return out.take();
  }
  std::vector<Element> elements, others;
  Bytes values;  // the writers of a shuffle have checked those that come through it
  if (dataset.operation == Operation::reduce_by_key && !dataset.parents[0].wide()) {
    values = readable(id);
    out_.worked += values.size();
    mapreduce::append_pairs(values.view(), elements);
  } else {
    gather(dataset, dataset.parents[0], id.number, elements);
  }
  if (dataset.parents.size() > 1) gather(dataset, dataset.parents[1], id.number, others);
  switch (dataset.operation) {
    case Operation::distinct:
      distinct(elements, out);
      break;
    case Operation::reduce_by_key:
      reduce_by_key(elements, dataset.call.combine, out);
      break;
    case Operation::group_by_key:
      group_by_key(elements, out);
      break;
    case Operation::cogroup:
      cogroup(elements, others, out);
      break;
    case Operation::join:
      join(elements, others, out);
      note_join(id.dataset, !out.empty());
      break;
    case Operation::sort_by_key:
      sort_by_key(std::move(elements), dataset.call.argument, out);
      break;
    default:  // repartition: as they came
      for (const Element& element : elements) out.emit(element);
  }
  return out.take();
}

// The elements of the narrow parent that this dataset's function can read.
Bytes Evaluation::readable(const PartitionId& id) {
  const Dataset& dataset = program_.datasets[id.dataset];
  const bool of_values =
      dataset.operation == Operation::map_values || dataset.operation == Operation::reduce_by_key;
  return screened(made_.at({dataset.parents[0].dataset, id.number}), dataset.call,
                  arguments_of(dataset.call), of_values ? ElementPart::value : ElementPart::whole,
                  id.dataset, out_.findings);
}

void Evaluation::note_join(uint32_t dataset, bool matched) {
  Screening found;
  if (!matched) {
    found = {Fit::idle, "", "it matches nothing, because its datasets have no key in common",
             "check \"separator\", and that map(pair) makes the keys"};
  }
  out_.findings[dataset] = {"join", {{found.fit, found}}};
}

void Evaluation::make_each(const Dataset& dataset, const Bytes& from, Elements& out) {
  out_.worked += from.size();
  const Call& call = dataset.call;
  const Arguments arguments = arguments_of(call);
  Elements of_one;
  const Ratio share =
      dataset.operation == Operation::sample ? *parse_ratio(call.argument) : Ratio{};
  for_each_element(from.view(), [&](const Element& element) {
    switch (dataset.operation) {
      case Operation::sample:
        if (is_in_sample(element, share, options_.salt)) out.emit(element);
        return;
      case Operation::filter:
        call.function(element, arguments, of_one);
        if (!of_one.empty()) out.emit(element);
        break;
      case Operation::map_values:
        call.function({element.value, ""}, arguments, of_one);
        for_each_element(of_one.text(),
                         [&](const Element& value) { out.emit(element.key, value.key); });
        break;
      default:
        return call.function(element, arguments, out);
    }
    of_one.clear();
  });
  for (const auto& [name, by] : of_one.counts()) out.count(name, by);
}

// The elements of a parent that belong here: of a shuffle in the order in which its pieces came.
void Evaluation::gather(const Dataset&, const Dependency& parent, uint32_t partition,
                        std::vector<Element>& to) {
  if (!parent.wide()) {
    const Bytes& data = made_.at({parent.dataset, partition});
    out_.worked += data.size();
    return mapreduce::append_pairs(data.view(), to);
  }
  for (const Block& block : given_) {
    const BlockId& id = block.id;
    if (id.kind != BlockKind::piece || id.of != parent.shuffle || id.piece != partition) continue;
    out_.worked += block.data.size();
    mapreduce::append_pairs(block.data.view(), to);
  }
}

}  // namespace ordain::rdd
