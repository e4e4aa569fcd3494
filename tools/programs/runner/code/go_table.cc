#include "tools/programs/runner/code/go_table.h"

namespace ordain::runner::code {
namespace {

// The table's first word, by the first version with that format.
constexpr uint64_t kGo2 = 0x0801'0000'FFFF'FFFB, kGo16 = 0x0801'0000'FFFF'FFFA;
constexpr uint64_t kGo18 = 0x0801'0000'FFFF'FFF0, kGo20 = 0x0801'0000'FFFF'FFF1;

// The fields of a function's record that follow its address.
constexpr size_t kNameField = 0, kFilesField = 4, kLinesField = 5, kUnitField = 7;

// Returns the address from which the table counts, or 0. Not all versions have it in the table,
// but all have it in the runtime's description of the module, which starts with the table's
// address.
uint64_t start_of_go_code(const ElfFile& file, uint64_t table) {
  constexpr uint64_t kInTable = 3 * 8, kInModule = 22 * 8;
  if (const uint64_t start = file.pointer_at(table + kInTable).value) return start;
  for (const ElfFile::Section& section : file.sections()) {
    if (section.name != ".go.module") continue;
    const uint64_t module = section.header.sh_addr;
    if (file.pointer_at(module).value == table) return file.pointer_at(module + kInModule).value;
  }
  return 0;
}

}  // namespace

// An external linker merges the table of a position-independent program into .data.rel.ro.
GoTable::GoTable(const ElfFile& file) {
  for (const std::string_view name : {".gopclntab", ".data.rel.ro"}) {
    for (const ElfFile::Section& section : file.sections()) {
      if (!section.name.ends_with(name)) continue;
      const std::string_view bytes = file.bytes(section);
      for (size_t at = 0; at < bytes.size(); at += 8) {
        const auto word = value_at<uint64_t>(bytes, at);
        if (word != kGo2 && word != kGo16 && word != kGo18 && word != kGo20) continue;
        table_ = bytes.substr(at);
        read(file, section.header.sh_addr + at);
        return;
      }
    }
  }
}

void GoTable::read(const ElfFile& file, uint64_t address) {
  const auto header = [&](size_t index) { return value_at<uint64_t>(table_, 8 * index); };
  const bool is_relative = header(0) == kGo18 || header(0) == kGo20;
  const uint64_t count = header(1), width = is_relative ? 4 : 8;
  const uint64_t start = is_relative ? start_of_go_code(file, address) : 0;
  if (count > table_.size() / 32 || (is_relative && start == 0)) return;
  uint64_t names = 0, records = 0, index = 16;
  if (header(0) == kGo2) {
    files_ = value_at<uint32_t>(table_, index + (2 * count + 1) * width);
  } else {
    const size_t first = is_relative ? 4 : 3;
    names = header(first);
    units_ = header(first + 1);
    files_ = header(first + 2);
    runs_ = header(first + 3);
    records = index = header(first + 4);
  }
  const auto entry = [&](uint64_t number) -> uint64_t {
    const uint64_t at = index + number * width;
    return is_relative ? value_at<uint32_t>(table_, at) : file.pointer_at(address + at).value;
  };
  for (uint64_t i = 0; i < count; ++i) {
    Function function{start + entry(2 * i), start + entry(2 * i + 2)};
    function.go_record = records + entry(2 * i + 1) + width;
    function.name = string_at(table_, names + field(function, kNameField));
    if (field(function, kLinesField) != 0) functions_.push_back(function);  // C code has none
  }
  sort_by_address(functions_);
}

uint32_t GoTable::field(const Function& function, size_t index) const {
  return value_at<uint32_t>(table_, function.go_record + 4 * index);
}

// Each run is a zigzag-encoded change of the value, and a length.
std::vector<GoTable::Run> GoTable::runs_until(const Function& function, size_t index,
                                              uint64_t address) const {
  std::string_view bytes = bytes_from(table_, runs_ + field(function, index));
  std::vector<Run> runs;
  for (Run run{function.begin, ~0U}; run.begin <= address; run.begin += take_varint(bytes)) {
    const uint32_t change = take_varint(bytes);
    if (change == 0 && !runs.empty()) break;
    run.value += (change >> 1) ^ -(change & 1);
    runs.push_back(run);
  }
  return runs;
}

SourceLine GoTable::line_at(const Function& function, uint64_t address) const {
  std::vector<Run> files = runs_until(function, kFilesField, address);
  const uint64_t own = files.front().value;
  for (; files.back().value != own; files.pop_back()) {
    address = std::max(files.back().begin - 1, function.begin);
  }
  const uint64_t path =
      units_ == 0
          ? value_at<uint32_t>(table_, files_ + 4 * own)
          : files_ + value_at<uint32_t>(table_, units_ + 4 * (field(function, kUnitField) + own));
  return {string_at(table_, path), int(runs_until(function, kLinesField, address).back().value)};
}

}  // namespace ordain::runner::code
