#include "tools/programs/runner/code/decoding.h"

namespace ordain::runner::code {
namespace {

using Kind = Instruction::Kind;

Kind kind_of(const ZydisDecodedInstruction& decoded) {
  constexpr uint8_t kLockPrefix = 0xF0, kRegisterMode = 3;
  switch (decoded.mnemonic) {
    case ZYDIS_MNEMONIC_CALL:
      return Kind::call;
    case ZYDIS_MNEMONIC_JMP:
      return Kind::jump;
    case ZYDIS_MNEMONIC_LEA:
      return Kind::load_address;
    case ZYDIS_MNEMONIC_NOP:
    case ZYDIS_MNEMONIC_ENDBR64:
      return Kind::padding;
    case ZYDIS_MNEMONIC_RET:
    case ZYDIS_MNEMONIC_HLT:
    case ZYDIS_MNEMONIC_INT3:
    case ZYDIS_MNEMONIC_UD1:
    case ZYDIS_MNEMONIC_UD2:
      return Kind::end;
    case ZYDIS_MNEMONIC_XCHG:
      return decoded.raw.modrm.offset != 0 && decoded.raw.modrm.mod != kRegisterMode ? Kind::atomic
                                                                                     : Kind::plain;
    default:
      for (size_t i = 0; i < decoded.raw.prefix_count; ++i) {
        if (decoded.raw.prefixes[i].value == kLockPrefix) return Kind::atomic;
      }
      return decoded.raw.imm[0].is_relative ? Kind::branch : Kind::plain;
  }
}

class ControlFlow {
 public:
  ControlFlow(const ElfFile& file, const Function& function, std::vector<Instruction>& code)
      : file_(file), function_(function), code_(code), entries_left_(8 * code.size() + 1024) {}

  // A call of a label in the function is a way to get the address of the data that follows it.
  bool is_regular() const {
    return std::none_of(code_.begin(), code_.end(), [&](const Instruction& each) {
      const bool is_inner = function_.contains(each.target) && each.target != function_.begin;
      return each.length == 0 ||
             (is_inner && (each.kind == Kind::call || index_of(each.target) == code_.size()));
    });
  }

  void mark_reached() {
    const bool has_tables = std::any_of(code_.begin(), code_.end(), [](const Instruction& each) {
      return each.kind == Kind::jump && each.target == 0;
    });
    while (!pending_.empty()) {
      size_t at = pending_.back();
      for (pending_.pop_back(); at < code_.size() && !code_[at].is_reached; ++at) {
        Instruction& next = code_[at];
        next.is_reached = true;
        if (function_.contains(next.target)) pending_.push_back(index_of(next.target));
        if (has_tables && next.operand != 0) {
          follow_table(next.operand, sizeof(int32_t));
          follow_table(next.operand, sizeof(uint64_t));
        }
        if (next.kind == Kind::jump || next.kind == Kind::end) break;
      }
    }
  }

 private:
  size_t index_of(uint64_t address) const {  // the size if no instruction starts there
    const auto found = std::partition_point(
        code_.begin(), code_.end(), [&](const Instruction& i) { return i.address < address; });
    return found != code_.end() && found->address == address ? found - code_.begin() : code_.size();
  }

  // Narrow entries count from the table. An entry may also lead to the function's cold part.
  void follow_table(uint64_t table, size_t width) {
    const std::string_view bytes = file_.bytes_at(table);
    for (size_t at = 0; at < bytes.size() && entries_left_ > 0; at += width, --entries_left_) {
      const uint64_t target = width == sizeof(int32_t) ? table + value_at<int32_t>(bytes, at)
                                                       : file_.pointer_at(table + at).value;
      if (const size_t index = index_of(target); index < code_.size()) {
        pending_.push_back(index);
      } else if (function_.contains(target) || !file_.offset_at(target)) {
        return;
      }
    }
  }

  const ElfFile& file_;
  const Function& function_;
  std::vector<Instruction>& code_;
  std::vector<size_t> pending_{0};
  size_t entries_left_;  // keeps the work linear
};

}  // namespace

Instruction decode_instruction(const ElfFile& file, std::string_view bytes, uint64_t address) {
  const Libraries& zydis = libraries();
  ZydisDecodedInstruction decoded;
  if (!ZYAN_SUCCESS(zydis.decode(&zydis.decoder, nullptr, bytes.data(), bytes.size(), &decoded))) {
    return {.address = address};
  }
  Instruction out{.address = address, .kind = kind_of(decoded), .length = decoded.length};
  const auto& raw = decoded.raw;
  const uint64_t next = address + decoded.length;
  if (raw.imm[0].is_relative) {
    out.target = next + raw.imm[0].value.u;
  } else if (raw.imm[0].size >= 32 && file.has_fixed_addresses()) {
    out.constant = raw.imm[0].value.u;
  }
  const bool is_relative = raw.modrm.mod == 0 && raw.modrm.rm == 5;
  if (raw.disp.size >= 32 && (is_relative || file.has_fixed_addresses())) {
    out.operand = (is_relative ? next : 0) + raw.disp.value;
  }
  return out;
}

std::vector<Instruction> decode_function(const ElfFile& file, const Function& function) {
  const std::string_view bytes =
      file.bytes_at(function.begin).substr(0, function.end - function.begin);
  std::vector<Instruction> code;
  code.reserve(bytes.size() / 3);
  for (size_t at = 0; at < bytes.size(); at += std::max<size_t>(code.back().length, 1)) {
    code.push_back(decode_instruction(file, bytes.substr(at), function.begin + at));
  }
  ControlFlow flow(file, function, code);
  if (flow.is_regular()) flow.mark_reached();
  return code;
}

}  // namespace ordain::runner::code
