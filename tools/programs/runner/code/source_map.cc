#include "tools/programs/runner/code/source_map.h"

#include <dwarf.h>

#include <boost/core/demangle.hpp>

#include "tools/programs/runner/os.h"

namespace ordain::runner::code {
namespace {

std::string_view text_or_empty(const char* text) { return text != nullptr ? text : ""; }

// Names end up in JSON and on terminals.
bool is_unprintable(char c) { return c < ' ' || c > '~'; }

std::string printable_name(std::string_view name) {
  constexpr size_t kLongestName = 100;
  std::string out(name.substr(0, kLongestName));
  std::replace_if(out.begin(), out.end(), is_unprintable, '?');
  return out;
}

std::string without_brackets(std::string_view name, std::string_view open, std::string_view close) {
  std::string out;
  int depth = 0;
  for (const char c : name) {
    if (open.find(c) != open.npos) ++depth;
    if (depth == 0) out += c;
    if (depth > 0 && close.find(c) != close.npos) --depth;
  }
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
  constexpr size_t kHashLength = 19, kLongestMangled = 256;  // demangling can take exponential time
  if (!symbol.starts_with("_Z")) return std::string(symbol.substr(0, symbol.find('.')));
  if (symbol.size() > kLongestMangled) return "";
  const std::string mangled(symbol.substr(0, symbol.find(".llvm.")));
  std::string name = without_brackets(boost::core::demangle(mangled.c_str()), "<([", ">)]");
  name.erase(name.find_last_not_of(" &") + 1);
  if (name.ends_with(" const")) name.erase(name.rfind(' '));
  if (name.find("operator ") == name.npos) name.erase(0, name.rfind(' ') + 1);
  if (const size_t hash = name.rfind("::h");
      hash + kHashLength == name.size() && hash != name.npos && mangled.ends_with('E')) {
    name.erase(hash);
  }
  return name.erase(0, name.find_first_not_of(':'));
}

CodePlace place_of(std::string_view function, SourceLine line) {
  if (line.number <= 0) return {printable_name(function)};
  return {printable_name(function), printable_name(after_last_slash(line.path)), line.number};
}

bool is_library_source(std::string_view path) {
  return path.starts_with("/usr/include/") || path.starts_with("/usr/lib/") ||
         path.starts_with("/rustc/") || path.starts_with("/usr/src/rustc") ||
         path.find("/include/c++/") != path.npos || path.find("/lib/gcc/") != path.npos ||
         path.find("/rustlib/") != path.npos;
}

// Appends the inlined functions around the address, innermost first, and then the real one. A
// lambda lies within a function that does not contain its code, so the search skips no entry.
void find_frames(Dwarf_Die parent, uint64_t address, int depth, std::vector<Dwarf_Die>& frames) {
  constexpr int kDeepestEntry = 200;
  const Libraries& dw = libraries();
  Dwarf_Die entry{};
  if (depth > kDeepestEntry || dw.dwarf_child(&parent, &entry) != 0) return;
  do {
    find_frames(entry, address, depth + 1, frames);
    const int tag = dw.dwarf_tag(&entry);
    if ((tag == DW_TAG_subprogram || tag == DW_TAG_inlined_subroutine) &&
        dw.dwarf_haspc(&entry, address) > 0) {
      frames.push_back(entry);
    }
  } while (frames.empty() && dw.dwarf_siblingof(&entry, &entry) == 0);
}

SourceLine line_of_call(Dwarf_Die& unit, Dwarf_Die& inlined) {
  const Libraries& dw = libraries();
  const auto number = [&](unsigned name) {
    Dwarf_Attribute attribute{};
    Dwarf_Word value = 0;
    dw.dwarf_formudata(dw.dwarf_attr(&inlined, name, &attribute), &value);
    return value;
  };
  Dwarf_Files* files = nullptr;
  if (dw.dwarf_getsrcfiles(&unit, &files, nullptr) != 0) return {};
  return {text_or_empty(dw.dwarf_filesrc(files, number(DW_AT_call_file), nullptr, nullptr)),
          int(number(DW_AT_call_line))};
}

CodePlace place_in_unit(Dwarf_Die& unit, uint64_t address, const std::string& symbol) {
  const Libraries& dw = libraries();
  Dwarf_Line* row = dw.dwarf_getsrc_die(&unit, address);
  SourceLine line{text_or_empty(dw.dwarf_linesrc(row, nullptr, nullptr))};
  dw.dwarf_lineno(row, &line.number);
  std::vector<Dwarf_Die> frames;
  find_frames(unit, address, 0, frames);
  if (frames.empty()) return place_of(symbol, line);
  size_t at = 0;
  while (at + 1 < frames.size() && is_library_source(line.path)) {
    line = line_of_call(unit, frames[at++]);
  }
  const std::string name = without_brackets(text_or_empty(dw.dwarf_diename(&frames[at])), "<", ">");
  return place_of(name.empty() ? symbol : name, line);
}

}  // namespace

SourceMap::SourceMap(int descriptor)
    : file_(descriptor),
      go_(file_),
      symbols_(file_.named_functions()),
      dwarf_(nullptr, libraries().dwarf_end) {
  symbols_.insert(symbols_.end(), go_.functions().begin(), go_.functions().end());
  sort_by_address(symbols_);
  // libdw would open the file that such a link names.
  const bool has_link = std::any_of(file_.sections().begin(), file_.sections().end(),
                                    [](const auto& s) { return s.name.ends_with("debugaltlink"); });
  if (go_.functions().empty() && !file_.sections().empty() && !has_link) {
    dwarf_.reset(libraries().dwarf_begin_elf(file_.handle(), DWARF_C_READ, nullptr));
  }
  // libdw has decompressed the tables of strings, and would read beyond an unterminated one.
  for (const ElfFile::Section& section : file_.sections()) {
    if (!dwarf_ || !section.name.ends_with("_str")) continue;
    if (!file_.bytes(section).ends_with('\0')) dwarf_.reset();
  }
  libraries().elf_cntl(file_.handle(), ELF_C_FDDONE);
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

// Clang writes no index of addresses, so each unit is asked.
CodePlace SourceMap::find(uint64_t address, const Function* function) const {
  if (function != nullptr && function->go_record != 0) {
    return place_of(short_go_name(function->name), go_.line_at(*function, address));
  }
  const std::string symbol = function != nullptr ? short_symbol(function->name) : "";
  const Libraries& dw = libraries();
  Dwarf_Die unit{};
  for (Dwarf_CU* next = nullptr;
       dw.dwarf_get_units(dwarf_.get(), next, &next, nullptr, nullptr, &unit, nullptr) == 0;) {
    if (unit.addr != nullptr && dw.dwarf_haspc(&unit, address) > 0) {
      return place_in_unit(unit, address, symbol);
    }
  }
  return place_of(symbol, {});
}

}  // namespace ordain::runner::code
