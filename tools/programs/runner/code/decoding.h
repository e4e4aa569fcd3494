// Decodes a function, and tells its instructions from any data among them.
#pragma once

#include "tools/programs/runner/code/elf_file.h"

namespace ordain::runner::code {

struct Instruction {
  enum class Kind : uint8_t { plain, padding, load_address, atomic, call, branch, jump, end };

  uint64_t address = 0;
  uint64_t target = 0;    // of a direct call, branch or jump
  uint64_t operand = 0;   // the fixed part of a memory operand's address
  uint64_t constant = 0;  // an immediate operand that may be an address
  Kind kind = Kind::plain;
  uint8_t length = 0;  // 0 if the bytes are no instruction
  bool is_reached = false;
};

// `bytes` are the file's from this address on.
Instruction decode_instruction(const ElfFile& file, std::string_view bytes, uint64_t address);

// Decodes from the first byte to the last, and marks the instructions to which branches and jump
// tables lead. Marks none if the function does not look like a compiler's work.
std::vector<Instruction> decode_function(const ElfFile& file, const Function& function);

}  // namespace ordain::runner::code
