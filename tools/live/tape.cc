#include "tools/live/tape.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <fstream>
#include <iterator>
#include <system_error>

#include "sim/base/error.h"
#include "sim/scenario/payloads.h"
#include "tools/live/frame.h"
#include "tools/live/messages.h"

namespace ordain::live {

Tape::Tape(const std::string& path)
    : file_(::open(path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600)) {
  if (file_ < 0) throw std::system_error(errno, std::generic_category(), path);
}
Tape::~Tape() { ::close(file_); }

// In one piece, so that a killed process leaves whole inputs.
void Tape::record(const TapedInput& input, const Catalogue& catalogue) {
  std::string frame;
  std::string bytes = bytes_of(input, catalogue);
  if (input.input.clock_offset.ns != 0) bytes += bytes_of(input.input.clock_offset, catalogue);
  append_frame(frame, bytes, kMostFileFrameBytes);
  const ssize_t written = ::write(file_, frame.data(), frame.size());
  if (written != static_cast<ssize_t>(frame.size()))
    throw std::system_error(written < 0 ? errno : ENOSPC, std::generic_category(), "the recording");
}

namespace {

// The clock's offset follows the described fields, unless it is 0 or the tape predates it.
std::optional<TapedInput> read_taped_input(std::string_view frame, const Catalogue& catalogue) {
  ByteReader in(catalogue, frame);
  TapedInput out;
  in.get(out);
  if (in.ok() && !in.at_end()) in.get(out.input.clock_offset);
  return in.ok() && in.at_end() ? std::optional(std::move(out)) : std::nullopt;
}

// Reads the fields of a TapedInput that precede its message, whose layout may have changed.
Input input_without_message(std::string_view frame, const Catalogue& catalogue) {
  ByteReader in(catalogue, frame);
  uint64_t state = 0, seed = 0;
  Input out;
  const auto get = [&](auto&... fields) { (in.get(fields), ...); };
  get(state, seed, out.kind, out.timer, out.channel, out.from, out.now, out.key);
  return out;
}

}  // namespace

uint64_t play_tape(const std::string& path, const RunSpec& spec, NodeId node,
                   const TapeViewer& viewer) {
  const Catalogue catalogue = payloads_of(make_cast(spec));
  std::ifstream file(path, std::ios::binary);
  const std::string text{std::istreambuf_iterator<char>(file), {}};
  const auto fail = [&](uint64_t number, const std::string& what) {
    return InputError(path, Problem{"", "input " + std::to_string(number) + " " + what, "", ""});
  };
  std::optional<Machine> machine(std::in_place, spec, node, 0);
  std::string_view rest = text, frame;
  uint64_t number = 0;
  Framing found = Framing::whole;
  for (; (found = take_frame(rest, frame, kMostFileFrameBytes)) == Framing::whole; ++number) {
    const std::optional<TapedInput> taped = read_taped_input(frame, catalogue);
    if (!taped) {
      if (!viewer.unreadable)
        throw fail(number, "cannot be read: it was recorded by a different version");
      viewer.unreadable(number, input_without_message(frame, catalogue), *machine);
      continue;
    }
    if (taped->input.kind == InputKind::start) {
      machine.emplace(spec, node, taped->seed);
    } else if (taped->state != machine->state_hash()) {
      if (!viewer.differs) throw fail(number, "led to a different state than in the live run");
      viewer.differs(number);
    }
    if (viewer.before) viewer.before(number, taped->input, *machine);
    try {
      machine->take(taped->input, taped->disk ? &*taped->disk : nullptr);
    } catch (const std::exception&) {  // a changed protocol may reject what the old one was given
      if (!viewer.differs) throw;
      viewer.differs(number);
    }
    if (viewer.after) viewer.after(number, taped->input, *machine);
  }
  if (found == Framing::broken) throw fail(number, "is damaged");
  return number;
}

}  // namespace ordain::live
