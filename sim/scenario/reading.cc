#include "sim/scenario/reading.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/scenario/scenario.h"

namespace ordain {
namespace {

constexpr size_t kListed = 100;

}  // namespace

std::string At::pointer() const { return parent == nullptr ? step : parent->pointer() + step; }

std::string allowed_nodes(const Groups& nodes) {
  std::vector<std::string> out;
  const auto range = [&](const Group& group, char kind, uint32_t count) {
    const std::string first = (group.name.empty() ? "" : group.name + '.') + kind;
    if (count == 0) return;
    const uint32_t low = kind == 'n' && group.naming.from_zero ? 0 : 1, high = low + count - 1;
    // The loader assumes the largest number if "nodes" is missing.
    const std::string rest =
        count == kMaxNodes ? " and so on" : " to " + first + std::to_string(high);
    out.push_back(first + std::to_string(low) + (count == 1 ? "" : rest));
  };
  for (const Group& group : nodes) {
    const auto& hosts = group.naming.servers;
    out.insert(out.end(), hosts.begin(), hosts.end());
    if (hosts.empty()) range(group, 'n', group.own_servers());
    range(group, 'c', group.clients);
  }
  constexpr size_t kNamed = 8;
  if (out.size() > kNamed) {
    out.resize(kNamed);
    out.emplace_back("...");
  }
  return join(out, ", ");
}

void Reading::problem(const At& at, std::string message, std::string allowed,
                      std::string suggestion) {
  problem(at.value.place, at.pointer(), std::move(message), std::move(allowed),
          std::move(suggestion));
}

void Reading::problem(Place place, std::string pointer, std::string message, std::string allowed,
                      std::string suggestion) {
  if (problems_.size() == kListed) {
    ++unlisted_;
    return;
  }
  std::string where = pointer.empty() ? "/" : pointer;
  std::string option;
  if (place.line > 0) {
    where = std::to_string(place.line) + ':' + std::to_string(place.column) + ": " + where;
  } else if (place.column > 0 && place.column <= options_.size()) {
    option = place.column <= option_names_.size() ? option_names_[place.column - 1] : "--set";
    where = option + " " + options_[place.column - 1] + ": " + where;
  }
  problems_.push_back(
      {place,
       {std::move(where), std::move(message), std::move(allowed), std::move(suggestion), 0, option},
       std::move(pointer)});
}

void Reading::note(const At& at, std::string message, std::string suggestion,
                   std::vector<Problem>& to) {
  Reading one(options_, option_names_);
  one.problem(at, std::move(message), "", std::move(suggestion));
  if (to.size() < kListed) to.push_back(one.problems().front());
}

void Reading::warn(const At& at, std::string message, std::string suggestion) {
  note(at, std::move(message), std::move(suggestion), warnings_);
}

void Reading::mistake(const At& at, std::string message, std::string suggestion) {
  note(at, std::move(message), std::move(suggestion), mistakes_);
}

std::string Reading::suggest(std::string_view word, const std::vector<std::string>& known) const {
  return problems_.size() < kListed ? did_you_mean(word, known) : "";
}

std::vector<Problem> Reading::problems() const {
  std::vector<Located> sorted = problems_;
  std::stable_sort(sorted.begin(), sorted.end(), [](const Located& a, const Located& b) {
    return std::pair(a.place.line, a.place.column) < std::pair(b.place.line, b.place.column);
  });
  std::vector<Problem> out;
  for (Located& located : sorted) out.push_back(std::move(located.problem));
  if (unlisted_ > 0) {
    out.push_back({"", "and " + std::to_string(unlisted_) + " more errors", "", ""});
  }
  return out;
}

}  // namespace ordain
