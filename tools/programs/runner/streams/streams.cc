#include "tools/programs/runner/streams/streams.h"

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <utility>

namespace ordain::runner {
namespace {

// Linux shrinks new pipes to this size once a user has many. Larger blocks would then be read in
// other portions.
constexpr size_t kInputBlock = 8192;

bool ends_with_sync(const ProgramOutput::Piece& piece) {
  return !piece.changes.empty() && piece.changes.back().is_sync();
}

// A single read empties a pipe atomically, so a writer that it wakes cannot race with it. The text
// is valid until the next call.
std::string_view read_whole_pipe(int reader) {
  thread_local std::vector<char> block(16 * page_size());  // the capacity of a pipe
  const ssize_t size = read(reader, block.data(), block.size());
  return {block.data(), static_cast<size_t>(std::max<ssize_t>(size, 0))};
}

}  // namespace

std::array<Pipe, 3> Streams::connect() {
  std::array<Pipe, 3> pipes{Pipe::open(), Pipe::open(), Pipe::open()};
  ends_ = {pipes[0].writer, pipes[1].reader, pipes[2].reader};
  input_reader_ = pipes[0].reader;
  fcntl(input_reader_.get(), F_SETPIPE_SZ, kInputBlock);
  for (const Descriptor& own : ends_) fcntl(own.get(), F_SETFL, O_NONBLOCK);
  return pipes;
}

std::array<Pipe, 3> Streams::connect_guest(const std::string& name) {
  const Pipe input = Pipe::open(), output = Pipe::open();
  fcntl(output.reader.get(), F_SETFL, O_NONBLOCK);
  guests_[name] = {input.writer, output.reader, ""};
  return {input, output, output};
}

std::string Streams::take_guest_log(const std::string& name) {
  const auto found = guests_.find(name);
  return found == guests_.end() ? "" : std::exchange(found->second.log, {});
}

size_t Streams::drain_guests() {
  size_t total = 0;
  for (auto& [name, guest] : guests_) {
    const std::string_view text = read_whole_pipe(guest.output.get());
    guest.log += text;
    total += text.size();
  }
  drained_ += total;
  return total;
}

bool Streams::is_output(const Descriptor& file) const {
  for (const auto& [name, guest] : guests_) {
    if (file.identity() == guest.output.identity()) return true;
  }
  return file.identity() == ends_[1].identity() || file.identity() == ends_[2].identity();
}

bool Streams::feed() {
  if (backlog_.empty() || input_reader_.is_ready(POLLIN)) return false;
  const size_t size = std::min(unread_input(), kInputBlock);
  fed_ += std::max<ssize_t>(write(ends_[0].get(), &backlog_[fed_], size), 0);
  if (2 * fed_ >= backlog_.size()) backlog_.erase(0, std::exchange(fed_, 0));
  return true;
}

size_t Streams::drain() {
  size_t total = drain_guests();
  pollfd pipes[] = {{ends_[1].get(), POLLIN, 0}, {ends_[2].get(), POLLIN, 0}};
  if (TEMP_FAILURE_RETRY(poll(pipes, 2, 0)) <= 0) return total;
  for (const pollfd& entry : pipes) {
    if ((entry.revents & POLLIN) == 0) continue;
    const std::string_view text = read_whole_pipe(entry.fd);
    if (!text.empty()) (&entry == pipes ? open_piece() : log_) += text;
    total += text.size();
    drained_ += text.size();
  }
  return total;
}

size_t Streams::ended_pieces() const {
  return pieces_.size() - (pieces_.empty() || ends_with_sync(pieces_.back()) ? 0 : 1);
}

void Streams::add_packets(size_t piece, std::vector<Packet> packets) {
  if (!packets.empty() && piece == pieces_.size()) open_piece();
  for (Packet& packet : packets) {
    packet_bytes_ += sizeof packet + packet.data.size();
    pieces_[piece].packets.push_back(std::move(packet));
  }
}

void Streams::note_send() {
  drain();
  open_piece();
  pieces_.back().log_end = log_.size();
  last_sending_piece_ = pieces_.size();
}

void Streams::end_log_of_piece() {
  if (last_sending_piece_ != pieces_.size()) pieces_.back().log_end = log_.size();
}

void Streams::add_changes(std::vector<FileChange> changes) {
  if (changes.empty()) return;
  if (changes.back().is_sync()) drain();
  open_piece();
  std::vector<FileChange>& all = pieces_.back().changes;
  std::move(changes.begin(), changes.end(), std::back_inserter(all));
  end_log_of_piece();
}

void Streams::take_output(ProgramOutput& output) {
  if (!pieces_.empty() && !ends_with_sync(pieces_.back())) end_log_of_piece();
  output.pieces = std::exchange(pieces_, {});
  output.log = std::exchange(log_, {});
  output.assertions = std::exchange(assertions_, {});
  drained_ = packet_bytes_ = last_sending_piece_ = 0;
}

std::string& Streams::open_piece() {
  if (pieces_.empty() || ends_with_sync(pieces_.back())) pieces_.emplace_back();
  return pieces_.back().text;
}

}  // namespace ordain::runner
