#include "tools/programs/runner/code/sanitizer_runtime.h"

#include <algorithm>

#include "tools/programs/runner/code/go_table.h"

namespace ordain::runner::code {
namespace {

constexpr std::string_view kSanitizerPrefixes[] = {"__sanitizer", "__tsan", "__ubsan",
                                                   "__asan",      "__lsan", "__msan"};

// Every runtime has this constant, as the default of its own name.
constexpr std::string_view kRuntimeConstant = "SanitizerTool";

bool has_sanitizer_prefix(std::string_view name) {
  return std::any_of(std::begin(kSanitizerPrefixes), std::end(kSanitizerPrefixes),
                     [&](std::string_view prefix) { return name.starts_with(prefix); });
}

}  // namespace

bool is_sanitizer_internal(std::string_view function) {
  return function.starts_with("_ZN") &&
         has_sanitizer_prefix(bytes_from(function, function.find_first_not_of("K0123456789", 3)));
}

bool is_of_sanitizer(std::string_view function) {
  return is_sanitizer_internal(function) || has_sanitizer_prefix(function) ||
         function.starts_with("__interceptor_") || function.starts_with("___interceptor_");
}

std::shared_ptr<const SanitizerRuntime> SanitizerRuntime::find(int descriptor) {
  const ElfFile file(descriptor, ElfFile::Processor::any);
  if (!file.has_constant(kRuntimeConstant)) return nullptr;
  const auto out = std::make_shared<SanitizerRuntime>();
  out->has_leak_checker_ = file.has_constant("LSAN_OPTIONS");
  const auto add = [&](const Functions& functions) {
    for (const Function& each : functions) {
      const std::optional<uint64_t> offset = file.offset_at(each.begin);
      if (!offset) continue;
      (is_of_sanitizer(each.name) ? out->own_ : out->foreign_)
          .emplace_back(*offset, *offset + each.end - each.begin);
    }
  };
  add(file.named_functions());
  add(GoTable(file).functions());
  for (Ranges* ranges : {&out->own_, &out->foreign_}) std::sort(ranges->begin(), ranges->end());
  return out;
}

// A function may have names of both kinds.
bool SanitizerRuntime::has_call_at(uint64_t offset) const {
  const auto is_in = [&](const Ranges& ranges) {
    const auto next = std::partition_point(ranges.begin(), ranges.end(),
                                           [&](const auto& each) { return each.first <= offset; });
    return next != ranges.begin() && offset < next[-1].second;
  };
  return is_in(own_) || !is_in(foreign_);
}

}  // namespace ordain::runner::code
