#include "sim/program/program_driver.h"

#include <algorithm>

#include "sim/base/hash.h"
#include "sim/base/text.h"
#include "sim/core/node_error.h"
#include "sim/program/boot_sharing.h"
#include "sim/program/runner_limit.h"

namespace ordain::hosting {
namespace {

void check_runner_limits(const ProgramOutput& output, const std::string& node) {
  if (output.end > ProgramEnd::killed) throw RunnerLimit(node, output);
}

// Returns the start of the UTF-8 character at the offset.
size_t character_start(std::string_view text, size_t offset) {
  while (offset > 0 && (text[offset] & 0xC0) == 0x80) --offset;
  return offset;
}

// A run keeps every description, so a long line keeps only its two ends and its hash.
std::string abridged_line(std::string_view line) {
  constexpr size_t kLongestLine = 1000, kEnd = 300;
  if (line.size() <= kLongestLine) return std::string(line);
  std::string out(line.substr(0, character_start(line, kEnd)));
  out.append(" ... ").append(line.substr(character_start(line, line.size() - kEnd)));
  return out + " (" + std::to_string(line.size()) + " bytes with the hash " +
         hex64(hash_of(std::string(line))) + ')';
}

void describe_lines(std::string_view verb, std::string_view text, std::string& out) {
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    out.append(verb).append(abridged_line(line));
    out += line.size() < text.size() ? "\n" : " (no newline)\n";
    text.remove_prefix(std::min(line.size() + 1, text.size()));
  }
}

// Returns the line of `text` that contains the offset, without distant parts.
std::string line_around(const std::string& text, size_t offset) {
  constexpr size_t kContext = 100;
  const size_t begin = offset == 0 ? 0 : text.rfind('\n', offset - 1) + 1;
  std::string line = text.substr(begin, text.find('\n', offset) - begin);
  if (const size_t cut = offset - begin; cut > 2 * kContext) {
    line = line.substr(0, line.find(' ')) + " ..." +
           line.substr(character_start(line, cut - kContext));
  }
  return shortened(line, 3 * kContext);
}

}  // namespace

std::unique_ptr<Program> ProgramDriver::start(ProgramOutput& output) const {
  auto* sharing = boot != 0 ? dynamic_cast<BootLauncher*>(launcher.get()) : nullptr;
  ProgramLauncher::Started started =
      sharing != nullptr ? sharing->start_in_boot(how, boot) : launcher->start(how);
  output = std::move(started.output);
  check_runner_limits(output, node);
  return std::move(started.program);
}

ProgramOutput ProgramDriver::step(Program& program, const Input& input) const {
  auto* booting = input.ends_boot ? dynamic_cast<BootingProgram*>(&program) : nullptr;
  if (booting != nullptr) booting->end_boot();
  ProgramOutput output = program.step(input);
  check_runner_limits(output, node);
  return output;
}

std::string ProgramDriver::describe(const ProgramOutput& output) {
  std::string out;
  for (const ProgramOutput::Piece& piece : output.pieces) {
    describe_lines("wrote ", piece.text, out);
    if (!piece.packets.empty()) {
      out += "sent packets with the hash " + hex64(hash_of(piece.packets)) + '\n';
    }
    if (!piece.changes.empty()) {
      out += "made changes to files with the hash " + hex64(hash_of(piece.changes)) + '\n';
    }
  }
  for (const std::string& call : output.failed_calls) out += "saw that " + call + '\n';
  for (const ThreadStall& stall : output.stalls) out += "stalled " + stall.place + '\n';
  if (output.switches.count > 0)
    out += "switched threads " + std::to_string(output.switches.count) + " times\n";
  describe_lines("logged ", output.log, out);
  for (const GuestReport& report : output.guests)
    describe_lines("logged for " + report.guest + ' ', report.log + report.why_ended, out);
  for (const SanitizerReport& report : output.sanitizer_reports)
    out += "got a report from " + report.summary + '\n';
  describe_lines("asserted ", output.assertions, out);
  if (output.end != ProgramEnd::running) return out + output.why_ended;
  out += output.wake_at == ProgramOutput::kNever
             ? "waited for input"
             : "waited until " + format_duration(Duration{output.wake_at});
  out += " (system calls " + hex64(output.calls) + ')';
  return {out.data(), out.size()};  // without spare capacity, since the run keeps every description
}

void ProgramDriver::diverged(uint64_t step, const std::string& first,
                             const std::string& second) const {
  const auto differs = std::mismatch(first.begin(), first.end(), second.begin(), second.end());
  const auto offset = static_cast<size_t>(differs.first - first.begin());
  throw NondeterminismError(
      "the program is not deterministic: with the same inputs, " + node + " gave two outputs " +
      (step == 0 ? "while it started" : "in its step " + std::to_string(step)) + "\n  once it " +
      line_around(first, offset) + "\n  then it " + line_around(second, offset) +
      "\nLikely cause: " + launcher->likely_nondeterminism());
}

}  // namespace ordain::hosting
