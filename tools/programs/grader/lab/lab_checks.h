// The checks of a lab's file that its field tables cannot make.
#pragma once

#include <algorithm>
#include <filesystem>

#include "tools/programs/grader/lab/lab.h"
#include "tools/programs/grader/lab/lab_tables.h"

namespace ordain::grader {

// Checks the commands and the source files, and sets the lab's own language.
void check_lab_program(const Value& tree, Lab& lab, Reading& reading);
// Checks the tests and the rules, and loads the scenarios.
void check_lab_tests(const Value& tree, Lab& lab, const Registry& registry, Reading& reading,
                     const Warn& warn);

// Reports problems at their places in the file.
class LabChecker {
 public:
  LabChecker(const Value& tree, Lab& lab, Reading& reading)
      : tree_(tree), lab_(lab), reading_(reading) {}

 protected:
  // The tables have already reported a value that is missing or of another type.
  bool has(const std::string& pointer, Value::Kind kind) const {
    const Value* value = tree_.at_pointer(pointer);
    return value != nullptr && value->is(kind);
  }

  void problem(const std::string& pointer, std::string message, std::string allowed = "",
               std::string suggestion = "") {
    const Value* value = tree_.at_pointer(pointer);
    reading_.problem(value != nullptr ? value->place : Place{}, pointer, std::move(message),
                     std::move(allowed), std::move(suggestion));
  }

  bool check_path(const std::string& pointer) {
    if (!has(pointer, Value::Kind::string)) return false;
    const std::string& text = tree_.at_pointer(pointer)->text;
    const std::filesystem::path path = text;
    const bool inside = !text.empty() && text.find('\0') == std::string::npos &&
                        path.is_relative() && std::count(path.begin(), path.end(), "..") == 0;
    if (!inside) problem(pointer, "the path must be relative, and must not contain \"..\"");
    return inside;
  }

  const Value& tree_;
  Lab& lab_;
  Reading& reading_;
};

}  // namespace ordain::grader
