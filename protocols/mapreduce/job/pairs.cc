#include "protocols/mapreduce/job/pairs.h"

#include <algorithm>

#include "protocols/mapreduce/job/job.h"
#include "protocols/mapreduce/job/partition.h"
#include "protocols/mapreduce/job/tasks.h"
#include "sim/base/rng.h"

namespace ordain::mapreduce {
namespace {

// Texts that become pieces.
struct Writer {
  explicit Writer(const Partition& by) : partition(by), texts(by.tasks()) {}
  void write(const Pair& pair) {
    std::string& piece = texts[partition.of(pair.key)];
    append_pair(pair, piece);
    content += content_of_pair(pair);
  }

  const Partition& partition;
  std::vector<std::string> texts;
  uint64_t content = 0;
};

// One key after another, each with what the job makes of its values.
void write_combined(const Job& job, const std::vector<Pair>& sorted, Writer& to) {
  Values values;
  for (size_t i = 0; i < sorted.size(); ++i) {
    const std::string_view key = sorted[i].key;
    values.push_back(sorted[i].value);
    if (i + 1 < sorted.size() && sorted[i + 1].key == key) continue;
    const std::string combined = job.combine(key, values);
    to.write({key, combined});
    values.clear();
  }
}

std::string piece_text(std::string_view piece, size_t limit) {
  std::string out;
  for (bool is_first = true; !piece.empty() && out.size() < limit; is_first = false) {
    const Pair pair = take_pair(piece);
    out.append(is_first ? "" : ", ").append(pair.key.substr(0, limit));
    if (!pair.value.empty()) out.append(": ").append(pair.value.substr(0, limit));
  }
  // A value may itself be an encoded list.
  const auto is_control = [](unsigned char c) { return c < ' '; };
  std::replace_if(out.begin(), out.end(), is_control, ' ');
  return out;
}

}  // namespace

Bytes piece_bytes(std::string piece) {
  Bytes out = piece.empty() ? Bytes() : Bytes(std::move(piece));
  out.show_with(piece_text);
  return out;
}

void Pairs::emit(std::string_view key, std::string_view value) {
  places_.push_back(
      {text_.size(), static_cast<uint32_t>(key.size()), static_cast<uint32_t>(value.size())});
  text_.append(key).append(value);
}

void Pairs::add(std::string_view key, uint64_t number) { sums_[key] += number; }

Pair Pairs::pair(const Place& place) const {
  const std::string_view all = text_;
  return {all.substr(place.at, place.key), all.substr(place.at + place.key, place.value)};
}

Pairs::Pieces Pairs::pieces(const Job& job, const Partition& partition) {
  places_.reserve(places_.size() + sums_.size());
  for (const auto& sum : sums_.in_order_of_coming()) emit(sum.key, std::to_string(sum.value));
  std::vector<Pair> sorted;
  sorted.reserve(places_.size());
  for (const Place& place : places_) sorted.push_back(pair(place));
  sort_by_key(sorted);
  Writer writer(partition);
  if (job.combines()) {
    write_combined(job, sorted, writer);
  } else {
    for (const Pair& pair : sorted) writer.write(pair);
  }
  Pieces out{{}, writer.content};
  out.by_task.reserve(writer.texts.size());
  for (std::string& text : writer.texts) out.by_task.push_back(piece_bytes(std::move(text)));
  return out;
}

std::vector<std::string> Pairs::keys() const {
  std::vector<std::string> out;
  for (const Place& place : places_) out.emplace_back(pair(place).key);
  for (const auto& sum : sums_.in_order_of_coming()) out.emplace_back(sum.key);
  std::sort(out.begin(), out.end());
  return out;
}

void append_pairs(std::string_view piece, std::vector<Pair>& to) {
  while (!piece.empty()) to.push_back(take_pair(piece));
}

uint64_t content_of_pair(const Pair& pair) {
  return derive_key(hash_bytes(pair.key.data(), pair.key.size()),
                    hash_bytes(pair.value.data(), pair.value.size()));
}

uint64_t content_of(const std::vector<Pair>& pairs) {
  uint64_t out = 0;
  for (const Pair& pair : pairs) out += content_of_pair(pair);
  return out;
}

uint64_t number_of(std::string_view value) {
  uint64_t out = 0;
  for (const char digit : value) {
    if (digit < '0' || digit > '9') return 0;
    out = out * 10 + static_cast<uint64_t>(digit - '0');
  }
  return out;
}

uint64_t sum_of(const Values& values) {
  uint64_t out = 0;
  for (const std::string_view value : values) out += number_of(value);
  return out;
}

}  // namespace ordain::mapreduce
