#include "protocols/rdd/number_columns.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "protocols/mapreduce/job/decimal_marks.h"
#include "protocols/mapreduce/job/records.h"

namespace ordain::rdd {
namespace {

constexpr uint64_t kMostProbeBytes = 4'000'000;

bool calls_one_of(const Call& call, std::initializer_list<std::string_view> names) {
  std::string_view text = call.text;
  return std::find(names.begin(), names.end(), mapreduce::take_word(text)) != names.end();
}

// Sends one row of each input through the program. Its fields are labels of their columns, and the
// labels that reach a function of numbers are noted.
class ColumnProbe {
 public:
  ColumnProbe(uint32_t inputs, const mapreduce::JobFiles& read) : rows_(inputs), numbers_(inputs) {
    std::vector<size_t> widths(inputs, 1);
    for (size_t file = 0; file < read.files.size(); ++file) {
      size_t& width = widths[read.files[file].source.input];
      width = std::max(width, read.origins[file].fields);
    }
    for (uint32_t input = 0; input < inputs; ++input) {
      for (size_t column = 0; column < widths[input]; ++column) {
        const std::string label = "c" + std::to_string(labels_.size());
        labels_[label] = {input, column};
        rows_[input].append(column == 0 ? "" : " ").append(label);
      }
    }
  }

  // Returns the columns by input.
  std::vector<std::set<size_t>> run(const Program& program) {
    try {
      for (const Dataset& dataset : program.datasets) follow(dataset);
      for (const Action& action : program.actions) {
        for (const auto& [key, value] : shapes_[program.stages[action.stage].dataset]) {
          if (action.call.combine != nullptr || action.call.check != nullptr) note(key);
          if (action.then.function != nullptr) apply(action.then, key, value);
        }
      }
    } catch (const TooMuchData&) {
      for (const std::string& row : rows_) note(row);
    }
    return numbers_;
  }

 private:
  using Shapes = std::set<std::pair<std::string, std::string>>;  // keys and values

  void note(std::string_view text) {
    mapreduce::for_each_word(text, [&](std::string_view word) {
      const auto found = labels_.find(word);
      if (found != labels_.end()) numbers_[found->second.first].insert(found->second.second);
    });
  }

  void add(std::string key, std::string value) {
    bytes_ += key.size() + value.size() + sizeof(Shapes::value_type);
    if (bytes_ > kMostProbeBytes) throw TooMuchData();
    shapes_.back().emplace(std::move(key), std::move(value));
  }

  // A function that is not known to move text is assumed to read its key as numbers.
  Shapes apply(const Call& call, const std::string& key, const std::string& value) {
    if (calls_one_of(call, {"contains", "starts_with"})) return {{key, value}};
    if (calls_one_of(call, {"has_number"})) {
      uint64_t position = 0;
      mapreduce::for_each_word(key, [&](std::string_view word) {
        if (++position == number_of(call.argument)) note(word);
      });
      return {{key, value}};
    }
    if (calls_one_of(call, {"rank_one", "contributions", "mean"})) return {{"0", "0"}};
    if (!calls_one_of(call, {"words", "pair", "field", "one", "swap", "key", "value"})) {
      note(key);
      return {{key, value}};
    }
    Elements made;
    call.function({key, value}, {call.argument, {}}, made);
    Shapes out;
    for_each_element(made.text(), [&](const Element& each) { out.emplace(each.key, each.value); });
    return out;
  }

  void follow(const Dataset& dataset) {
    shapes_.emplace_back();
    for (uint32_t input = 0; dataset.operation == Operation::text && input < rows_.size();
         ++input) {
      if (dataset.input == input || dataset.input == kNone) add(rows_[input], "");
    }
    if (dataset.operation == Operation::join || dataset.operation == Operation::cogroup) {
      const char* between = dataset.operation == Operation::join ? " " : " | ";
      for (const auto& left : shapes_[dataset.parents[0].dataset]) {
        for (const auto& right : shapes_[dataset.parents[1].dataset]) {
          add(left.first, left.second + between + right.second);
          add(right.first, left.second + between + right.second);
        }
      }
      return;
    }
    for (const Dependency& parent : dataset.parents) {
      for (const auto& [key, value] : shapes_[parent.dataset]) follow_one(dataset, key, value);
    }
  }

  void follow_one(const Dataset& dataset, const std::string& key, const std::string& value) {
    const Operation operation = dataset.operation;
    if (operation == Operation::map || operation == Operation::flat_map) {
      for (const auto& made : apply(dataset.call, key, value)) add(made.first, made.second);
    } else if (operation == Operation::map_values) {
      for (const auto& made : apply(dataset.call, value, "")) add(key, made.first);
    } else {
      if (operation == Operation::filter) apply(dataset.call, key, value);
      if (operation == Operation::reduce_by_key) note(value);
      if (operation == Operation::sort_by_key && !dataset.call.argument.empty()) note(key);
      add(key, value);
    }
  }

  std::vector<std::string> rows_;                                           // by input
  std::map<std::string, std::pair<uint32_t, size_t>, std::less<>> labels_;  // input and column
  std::vector<Shapes> shapes_;                                              // by dataset
  std::vector<std::set<size_t>> numbers_;
  uint64_t bytes_ = 0;
};

}  // namespace

void convert_number_columns(const Program& program, uint32_t inputs, mapreduce::JobFiles& read) {
  std::vector<std::set<size_t>> columns;
  for (uint32_t input = 0; input < inputs; ++input) {
    if (!may_have_decimal_commas(read, input)) continue;
    if (columns.empty()) columns = ColumnProbe(inputs, read).run(program);
    convert_decimal_commas(read, input, &columns[input]);
  }
}

}  // namespace ordain::rdd
