#include "protocols/rdd/program/parse.h"

#include <algorithm>
#include <set>

#include "sim/base/decimal.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"

namespace ordain::rdd {
namespace {

constexpr uint64_t kMostRepeats = 1000;
// Bounds the work of unrolling loops: a step is an iteration, or up to 64 characters of a line.
constexpr uint64_t kMostSteps = 200'000;
constexpr uint64_t kCharactersPerStep = 64;
constexpr size_t kMostNestedRepeats = 16;

[[noreturn]] void refuse(const std::string& message, const std::string& allowed = "",
                         const std::string& suggestion = "") {
  throw InputError("program", {"", message, allowed, suggestion});
}

std::string trimmed(std::string_view text) { return std::string(without_blanks(text, " ")); }

std::optional<uint64_t> parse_take_count(const std::string& text) {
  const std::optional<FixedPoint> count = parse_fixed_point(text, 0);
  if (count && count->exact && count->value >= 0) return static_cast<uint64_t>(count->value);
  return parse_u64(text);
}

// One link of a chain: "filter(contains HDFS)".
struct Link {
  std::string name;
  std::string argument;
};

class Parser {
 public:
  Parser(const std::vector<std::string>& lines, const ProgramInputs& inputs, uint32_t partitions,
         const Functions& functions)
      : lines_(lines), builder_(inputs, partitions, functions) {}

  Program run() {
    block(0, lines_.size(), 0);
    actions_before_.resize(lines_.size() + 1, builder_.action_count());
    Program out = builder_.take();
    out.actions_before = actions_before_;
    if (out.actions.empty())
      throw InputError("program", {"", "the program has no action, so nothing would run",
                                   "collect, count, reduce, take, save", ""});
    return out;
  }

 private:
  void count_steps(uint64_t steps, size_t line) {
    steps_ += steps;
    if (steps_ <= kMostSteps) return;
    throw InputError("program",
                     {"/" + std::to_string(line), "the program is too long with its loops unrolled",
                      "at most " + std::to_string(kMostSteps) + " lines", "repeat less often"});
  }

  // The lines [from, to), which stand `depth` blanks in.
  void block(size_t from, size_t to, size_t depth) {
    for (size_t at = from; at < to; ++at) {
      if (depth == 0) actions_before_.resize(at + 1, builder_.action_count());
      count_steps(1 + lines_[at].size() / kCharactersPerStep, at);
      const std::string line = lines_[at].substr(std::min(depth, lines_[at].size()));
      if (trimmed(line).empty()) continue;
      try {
        if (line.front() == ' ') refuse("this line is indented too far");
        if (!line.starts_with("repeat ")) {
          statement(line);
          continue;
        }
        if (depth / 2 >= kMostNestedRepeats)
          refuse("loops are nested too deeply", "at most " + std::to_string(kMostNestedRepeats));
      } catch (const InputError& error) {
        Problem problem = error.problems().front();
        problem.place = "/" + std::to_string(at);
        throw InputError("program", problem);
      }
      size_t end = at + 1;
      while (end < to && lines_[end].starts_with(std::string(depth + 2, ' '))) ++end;
      const auto times = parse_u64(trimmed(line.substr(7, line.find(':') - 7)));
      if (!times || *times > kMostRepeats || line.back() != ':') {
        throw InputError("program", {"/" + std::to_string(at), "expected a number of rounds",
                                     "at most " + std::to_string(kMostRepeats), "repeat 5:"});
      }
      count_steps(*times + (end - at), at);
      for (uint64_t i = 0; i < *times; ++i) block(at + 1, end, depth + 2);
      at = end - 1;
    }
  }

  void statement(const std::string& line) {
    const size_t equals = line.substr(0, line.find('(')).find('=');
    const std::string name = equals == line.npos ? "" : trimmed(line.substr(0, equals));
    std::vector<Link> chain = links(equals == line.npos ? line : line.substr(equals + 1));
    if (chain.front().name == "value") return builder_.name_value(name, chain.front().argument);
    dataset_ = source(chain.front());
    action_ = kNone;
    for (size_t i = 1; i < chain.size(); ++i) follow(chain[i], name);
    if (name.empty()) {
      if (action_ == kNone) refuse("this dataset is never used", "a name, or an action");
    } else if (action_ != kNone) {
      builder_.name_result(action_, name);
    } else {
      builder_.name_dataset(dataset_, name);
      datasets_[name] = dataset_;
    }
  }

  static std::vector<Link> links(std::string_view text) {
    std::vector<Link> out;
    for (std::string_view rest = without_blanks(text, " "); !rest.empty();) {
      const size_t open = rest.find_first_of("(."), close = rest.find(')');
      if (open == rest.npos || rest[open] == '.') {
        out.push_back({trimmed(rest.substr(0, open)), ""});
        rest = open == rest.npos ? "" : rest.substr(open + 1);
        continue;
      }
      if (close == rest.npos) refuse("\"(\" is not closed");
      out.push_back(
          {trimmed(rest.substr(0, open)), trimmed(rest.substr(open + 1, close - open - 1))});
      rest = without_blanks(rest.substr(close + 1), " ");
      if (rest.empty()) break;
      if (rest.front() != '.') refuse("expected \".\" after \")\"");
      rest = rest.substr(1);
    }
    if (out.empty()) refuse("expected a dataset");
    return out;
  }

  uint32_t dataset(const std::string& name) const {
    const auto found = datasets_.find(name);
    if (found != datasets_.end()) return found->second;
    std::vector<std::string> known{"text"};
    for (const auto& [each, number] : datasets_) known.push_back(each);
    refuse("there is no dataset \"" + name + "\"",
           datasets_.empty() ? "a program begins with text(), as in text().count()"
                             : "one of: " + ordain::join(known, ", "),
           did_you_mean(name, known));
  }
  uint32_t source(const Link& link) {
    return link.name == "text" ? builder_.text(link.argument) : dataset(link.name);
  }

  void follow(const Link& link, const std::string& name) {
    if (action_ != kNone) {
      if (link.name != "then") refuse("only \"then\" can follow an action");
      return builder_.then(action_, builder_.call(link.argument));
    }
    const std::string& argument = link.argument;
    if (link.name == "persist") return builder_.persist(dataset_, level(argument));
    if (link.name == "checkpoint") return builder_.checkpoint(dataset_);
    if (act(link, name)) return;
    dataset_ = transformed(link);
  }

  static Level level(const std::string& name) {
    if (name.empty()) return Level::memory;
    for (const Level level :
         {Level::memory, Level::disk, Level::memory_and_disk, Level::replicated}) {
      if (enum_name(level) == name) return level;
    }
    refuse("there is no storage level \"" + name + "\"",
           "one of: memory, disk, memory_and_disk, replicated");
  }

  bool act(const Link& link, const std::string& name) {
    Call call;
    call.text = call.argument = link.argument;
    ActionKind kind = ActionKind::collect;
    if (link.name == "reduce") {
      kind = ActionKind::reduce;
      call = builder_.combine(link.argument);
    } else if (link.name == "take") {
      kind = ActionKind::take;
      const std::optional<uint64_t> count = parse_take_count(link.argument);
      if (!count) refuse("take needs a number of elements", "take(10)");
      call.argument = std::to_string(*count);
    } else if (link.name == "count") {
      kind = ActionKind::count;
    } else if (link.name == "save") {
      kind = ActionKind::save;
    } else if (link.name != "collect") {
      return false;
    }
    std::string called = name.empty() ? link.name : name;
    if (kind == ActionKind::save && !link.argument.empty()) called = link.argument;
    action_ = builder_.act(kind, dataset_, std::move(call), called);
    return true;
  }

  uint32_t transformed(const Link& link) {
    const std::string& argument = link.argument;
    const auto one = [&](Operation operation, Call call = {}) {
      return builder_.transform(operation, {dataset_}, std::move(call));
    };
    if (link.name == "map") return one(Operation::map, builder_.call(argument));
    if (link.name == "flat_map") return one(Operation::flat_map, builder_.call(argument));
    if (link.name == "filter") return one(Operation::filter, builder_.call(argument));
    if (link.name == "map_values") return one(Operation::map_values, builder_.call(argument));
    if (link.name == "reduce_by_key")
      return one(Operation::reduce_by_key, builder_.combine(argument));
    if (link.name == "sort_by_key") return builder_.sort_by_key(dataset_, argument);
    if (link.name == "distinct") return one(Operation::distinct);
    if (link.name == "group_by_key") return one(Operation::group_by_key);
    if (link.name == "repartition") return one(Operation::repartition);
    if (link.name == "sample") {
      Call call;
      call.text = call.argument = argument;
      if (!parse_ratio(argument)) refuse("sample needs a fraction", "sample(10%)");
      return one(Operation::sample, std::move(call));
    }
    static const std::map<std::string, Operation> of_two = {
        {"union", Operation::union_of}, {"join", Operation::join}, {"cogroup", Operation::cogroup}};
    const auto found = of_two.find(link.name);
    if (found != of_two.end())
      return builder_.transform(found->second, {dataset_, dataset(argument)});
    refuse("there is no transformation or action \"" + link.name + "\"",
           "for example: text().map(pair).group_by_key().map_values(mean).collect(); one of: " +
               ordain::join(names_of_links(), ", "),
           did_you_mean(link.name == "cache" ? "persist" : link.name, names_of_links()));
  }

  const std::vector<std::string>& lines_;
  Builder builder_;
  std::map<std::string, uint32_t> datasets_;
  uint32_t dataset_ = kNone;  // at which the statement is
  uint32_t action_ = kNone;
  uint64_t steps_ = 0;
  std::vector<uint32_t> actions_before_;
};

}  // namespace

const std::vector<std::string>& names_of_links() {
  static const std::vector<std::string> names = {
      "map",         "flat_map", "filter",        "map_values",   "sample",  "union",
      "repartition", "distinct", "reduce_by_key", "group_by_key", "cogroup", "join",
      "sort_by_key", "persist",  "checkpoint",    "collect",      "count",   "reduce",
      "take",        "save",     "then"};
  return names;
}

Program parse_program(const std::vector<std::string>& lines, const ProgramInputs& inputs,
                      uint32_t partitions, const Functions& functions) {
  return Parser(lines, inputs, partitions, functions).run();
}

}  // namespace ordain::rdd
