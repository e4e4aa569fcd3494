#include "tools/programs/runner/code/source_map.h"

#include <boost/core/demangle.hpp>

#include "sim/base/stack_frames.h"
#include "tools/programs/runner/os.h"

namespace ordain::runner::code {
namespace {

// Names end up in JSON and on terminals.
bool is_unprintable(char c) { return c < ' ' || c > '~'; }

std::string printable_name(std::string_view name) {
  constexpr size_t kLongestName = 100;
  std::string out(name.substr(0, kLongestName));
  std::replace_if(out.begin(), out.end(), is_unprintable, '?');
  return out;
}

// "example.org/kv.(*Store[...]).flush" becomes "Store.flush".
std::string short_go_name(std::string_view full) {
  std::string name(after_last_slash(without_brackets(full, "[", "]")));
  std::erase_if(name, [](char c) { return c == '(' || c == '*' || c == ')'; });
  return name.substr(name.find('.') + 1);
}

// Removes the result type, the arguments, a suffix such as ".cold", and Rust's hash.
std::string short_symbol(std::string_view symbol) {
  constexpr size_t kLongestMangled = 256;  // demangling can take exponential time
  if (!symbol.starts_with("_Z")) return std::string(symbol.substr(0, symbol.find('.')));
  if (symbol.size() > kLongestMangled) return "";
  const std::string mangled(symbol.substr(0, symbol.find(".llvm.")));
  return short_function_name(boost::core::demangle(mangled.c_str()));
}

CodePlace place_of(std::string_view function, SourceLine line) {
  if (line.number <= 0) return {printable_name(function)};
  return {printable_name(function), printable_name(after_last_slash(line.path)), line.number};
}

}  // namespace

SourceMap::SourceMap(int descriptor)
    : file_(descriptor), go_(file_), symbols_(file_.named_functions()) {
  symbols_.insert(symbols_.end(), go_.functions().begin(), go_.functions().end());
  sort_by_address(symbols_);
  if (go_.functions().empty()) debug_info_ = read_debug_info(descriptor, file_);
}

const CodePlace& SourceMap::place_at(uint64_t offset) {
  const auto [entry, is_new] = known_.try_emplace(offset);
  const std::optional<uint64_t> address = file_.address_of(offset);
  CodePlace& place = entry->second;
  if (!is_new || !address) return place;
  const Function* function = function_at(symbols_, *address);
  place = find(*address, function);
  if (function != nullptr &&
      std::none_of(function->name.begin(), function->name.end(), is_unprintable)) {
    place.symbol = function->name;
    place.symbol_offset = *address - function->begin;
  }
  return place;
}

std::optional<uint64_t> SourceMap::offset_of(const std::string& symbol) {
  const auto [entry, is_new] = known_symbols_.try_emplace(symbol);
  if (!is_new) return entry->second;
  const Function* found = nullptr;
  for (const Function& function : symbols_) {
    if (function.name != symbol) continue;
    if (found != nullptr && found->begin != function.begin) return std::nullopt;
    found = &function;
  }
  if (found != nullptr) entry->second = file_.offset_at(found->begin);
  return entry->second;
}

CodePlace SourceMap::find(uint64_t address, const Function* function) const {
  if (function != nullptr && function->go_record != 0) {
    return place_of(short_go_name(function->name), go_.line_at(*function, address));
  }
  const DebugPlace found = debug_info_ ? debug_info_(address) : DebugPlace{};
  std::string name = without_brackets(found.function, "<", ">");
  if (name.empty() && function != nullptr) name = short_symbol(function->name);
  CodePlace out = place_of(name, found.line);
  out.is_own = StackFrame{name, std::string(found.line.path)}.is_own();
  return out;
}

}  // namespace ordain::runner::code
