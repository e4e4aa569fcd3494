// Reading a tree into structs: where one is, what names mean there, and every problem found so far.
// A decoder never throws: it reports and goes on, so that one pass finds every error of a file.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/error.h"
#include "sim/core/group.h"
#include "sim/scenario/value.h"

namespace ordain {

// A value and the way to it from the root, as a chain of frames on the stack.
struct At {
  const Value& value;
  const At* parent = nullptr;
  std::string step = "";  // "/faults", "/0"; of a root, its whole pointer

  At key(size_t i) const { return {value.items[i], this, pointer_step(value.keys[i].name)}; }
  At element(size_t i) const { return {value.items[i], this, '/' + std::to_string(i)}; }
  std::string pointer() const;
};

std::string allowed_nodes(const Groups& nodes);  // "n1 to n5, c1 to c3"

namespace detail {
class ServerWords;  // server_words.h
}  // namespace detail

class Reading {
 public:
  // The options whose values were patched in, for the places of their errors.
  explicit Reading(std::vector<std::string> options = {}) : options_(std::move(options)) {}
  // The same for options other than --set. `names` has the name of each.
  Reading(std::vector<std::string> options, std::vector<std::string> names)
      : options_(std::move(options)), option_names_(std::move(names)) {}

  // Which nodes there are, once that is known; names of nodes are checked against it.
  void set_nodes(Groups nodes) { nodes_ = std::move(nodes); }
  const Groups& nodes() const { return nodes_; }
  std::string allowed_nodes() const { return ordain::allowed_nodes(nodes_); }

  void problem(const At& at, std::string message, std::string allowed = "",
               std::string suggestion = "");
  void problem(Place place, std::string pointer, std::string message, std::string allowed = "",
               std::string suggestion = "");
  void expected(const At& at, std::string what) {
    problem(at, "expected " + std::move(what) + ", got " + describe(at.value));
  }

  // Notes a doubt about input that is accepted.
  void warn(const At& at, std::string message, std::string suggestion);
  const std::vector<Problem>& warnings() const { return warnings_; }
  // Notes input that cannot check what it says. The scenario opens, but no run of it passes.
  void mistake(const At& at, std::string message, std::string suggestion);
  const std::vector<Problem>& mistakes() const { return mistakes_; }

  // Suggestions cost an edit distance each, which a hostile file must not ask for by the thousand.
  std::string suggest(std::string_view word, const std::vector<std::string>& known) const;

  bool clean() const { return problems_.empty(); }
  size_t count() const { return problems_.size() + unlisted_; }
  // In the order of the file, the first hundred.
  std::vector<Problem> problems() const;

 private:
  friend class detail::ServerWords;

  void note(const At& at, std::string message, std::string suggestion, std::vector<Problem>& to);

  struct Located {
    Place place;
    Problem problem;
    std::string pointer;
  };

  std::vector<std::string> options_, option_names_;
  std::vector<Located> problems_;
  std::vector<Problem> warnings_, mistakes_;
  size_t unlisted_ = 0;
  Groups nodes_;
  std::shared_ptr<detail::ServerWords> server_words_;  // null outside a story's entry
};

}  // namespace ordain
