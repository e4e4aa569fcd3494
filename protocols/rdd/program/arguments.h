// Checks the arguments that a program gives to a function.
#pragma once

#include <string>

#include "protocols/rdd/program/dataset.h"

namespace ordain::rdd {

enum class Takes : uint8_t { nothing, text, field, fields, variable };

// What is known of a function beside its code.
struct Usage {
  Takes takes = Takes::nothing;
  Check check = nullptr;   // null: it can read any element
  bool by_fields = false;  // it takes lines apart, so inputs that are tables are detected
  bool operator==(const Usage&) const = default;
};

// Returns how a call is written: "field N".
std::string usage_text(const std::string& name, Takes takes);

// Throws InputError.
void check_arguments(const std::string& name, Takes takes, const Call& call);

}  // namespace ordain::rdd
