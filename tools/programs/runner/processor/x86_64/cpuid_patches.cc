// Hides RDRAND and RDSEED on a processor that cannot trap CPUID.
//
// In a file that uses either instruction, each CPUID that asks for them is replaced by a trap.
// Instructions are recognised by sequences of bytes, so no symbols are needed.
#include <algorithm>

#include "tools/programs/runner/files/sparse_files.h"
#include "tools/programs/runner/processor/processor.h"

namespace ordain::runner::processor {
namespace {

using namespace std::string_view_literals;

bool has_any(std::string_view code, std::initializer_list<std::string_view> sequences) {
  return std::any_of(sequences.begin(), sequences.end(),
                     [&](std::string_view bytes) { return code.find(bytes) != code.npos; });
}

int code_byte(std::string_view code, size_t at) { return at < code.size() ? uint8_t(code[at]) : 0; }

size_t prefix_length(std::string_view code, size_t at) {
  return (code_byte(code, at) & 0xF0) == 0x40 ? 1 : 0;  // REX
}

// Returns the length of the instruction at `start` if it is a MOV, LEA or PUSH, and otherwise 0.
size_t move_length(std::string_view code, size_t start) {
  const size_t prefix = prefix_length(code, start);
  const int opcode = code_byte(code, start + prefix), operand = code_byte(code, start + prefix + 1);
  if ((opcode & 0xF8) == 0x50) return prefix + 1;
  if ((opcode & 0xF8) == 0xB8) return (code_byte(code, start) & 0xF8) == 0x48 ? 10 : prefix + 5;
  if (opcode != 0x89 && opcode != 0x8B && opcode != 0x8D) return 0;
  const int mode = operand >> 6;
  const size_t index = mode != 3 && (operand & 7) == 4 ? 1 : 0;
  return prefix + 2 + index + (mode == 2 || (operand & 0xC7) == 5 ? 4 : mode == 1 ? 1 : 0);
}

// Does the same for XOR, TEST, XCHG, SETcc, shifts and small constants, on registers alone.
size_t arithmetic_length(std::string_view code, size_t start) {
  const size_t prefix = prefix_length(code, start), at = start + prefix;
  const int opcode = code_byte(code, at), next = code_byte(code, at + 1);
  if (opcode == 0x0F) return next >> 4 == 9 && code_byte(code, at + 2) >= 0xC0 ? prefix + 3 : 0;
  if (next < 0xC0) return 0;
  if (opcode == 0x31 || opcode == 0x85 || opcode == 0x87) return prefix + 2;
  return opcode == 0x83 || opcode == 0xC1 ? prefix + 3 : 0;
}

// Takes the bytes after 0F C7. Real uses test the carry flag next, perhaps after moves.
bool is_random_instruction(std::string_view after) {
  if (code_byte(after, 0) < 0xF0) return false;
  size_t at = 1;
  while (const size_t length = move_length(after, at)) at += length;
  at += prefix_length(after, at);
  const int opcode = code_byte(after, at), next = code_byte(after, at + 1) | 1;
  return (opcode | 1) == 0x73 || (opcode == 0x0F && (next == 0x43 || next == 0x83 || next == 0x93));
}

// Takes the bytes around 0F A2. A query loads leaf 1 or 7 into EAX. Either only simple instructions
// lie in between, or a test of RDRAND's or RDSEED's bit follows.
bool is_feature_query(std::string_view before, std::string_view after) {
  const bool tests_bit = has_any(after, {"\x81\xE1\0\0\0\x40"sv, "\xF7\xC1\0\0\0\x40"sv,
                                         "\x81\xE3\0\0\4\0"sv, "\xF7\xC3\0\0\4\0"sv});
  for (const std::string_view load : {"\xB8\1\0\0\0"sv, "\xB8\7\0\0\0"sv}) {
    size_t at = before.rfind(load);
    if (at == before.npos) continue;
    while (const size_t length = move_length(before, at) + arithmetic_length(before, at)) {
      at += length;
    }
    if (at == before.size() || tests_bit) return true;
  }
  return false;
}

}  // namespace

CodePatches find_patches(const Descriptor& file, uint64_t begin, uint64_t end) {
  constexpr size_t kBlock = 0x1'0000, kContext = 24;
  CodePatches found;
  bool uses_instructions = false;
  for (uint64_t start = begin; start < end; start += kBlock) {
    const std::string block = read_at(file, start, std::min(kBlock + 2 * kContext, end - start));
    const std::string_view code = block;
    for (const char opcode : {'\xA2', '\xC7'}) {
      for (size_t at = kContext; (at = code.find(opcode, at)) < kContext + kBlock; ++at) {
        if (code[at - 1] != '\x0F') continue;
        const std::string_view after = code.substr(at + 1, kContext);
        if (opcode == '\xC7') {
          uses_instructions |= is_random_instruction(after);
        } else if (is_feature_query(code.substr(at - kContext, kContext - 1), after)) {
          found.patches.push_back({start + at - 1, kReplacedCpuid});
        }
      }
    }
  }
  if (!uses_instructions) return {};
  found.is_incomplete = found.patches.empty();
  return found;
}

}  // namespace ordain::runner::processor
