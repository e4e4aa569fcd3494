// Selects the fuzz target that the environment variable ORDAIN_FUZZ_TARGET names.
#pragma once

#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <map>
#include <string>

namespace ordain::fuzz {

using FuzzTarget = int (*)(const uint8_t* data, size_t size);

// Exits with status 2 if the variable names none of the targets.
inline FuzzTarget select_target(const std::map<std::string, FuzzTarget>& targets) {
  const char* name = std::getenv("ORDAIN_FUZZ_TARGET");
  if (name != nullptr && targets.contains(name)) return targets.at(name);
  std::fputs("set ORDAIN_FUZZ_TARGET to one of:\n", stderr);
  for (const auto& target : targets) std::fprintf(stderr, "  %s\n", target.first.c_str());
  std::_Exit(2);  // libFuzzer reports exit() as a crash
}

}  // namespace ordain::fuzz
