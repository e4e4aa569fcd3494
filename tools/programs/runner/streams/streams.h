// The runner's ends of a program's standard input, output and error.
#pragma once

#include <array>
#include <map>
#include <string>
#include <vector>

#include "sim/core/program.h"
#include "tools/programs/runner/os.h"

namespace ordain::runner {

class Streams {
 public:
  // Creates new pipes, and returns the three of them. Input that has not been fed is kept.
  std::array<Pipe, 3> connect();
  // Does the same for a guest, which gets no input, and has one pipe for both outputs.
  std::array<Pipe, 3> connect_guest(const std::string& name);
  std::string take_guest_log(const std::string& name);
  // Returns the runner's end of the pipe for descriptor 0, 1 or 2.
  const Descriptor& end(int number) const { return ends_[number]; }

  const Descriptor& standard_output(const std::string& guest) const {
    return guest.empty() ? ends_[1] : guests_.at(guest).output;
  }
  bool is_output(const Descriptor& file) const;

  void add_input(const std::string& text) { backlog_ += text; }
  size_t unread_input() const { return backlog_.size() - fed_; }
  // Passes on the next block of input, if the program has read the last one. Returns whether
  // it did.
  bool feed();

  // Empties all output pipes, and returns the number of bytes that they held.
  size_t drain();
  size_t drained_in_step() const { return drained_; }
  size_t ended_pieces() const;  // in this step, each by a sync
  // Requires that the piece is an ended one, or the next.
  void add_packets(size_t piece, std::vector<Packet> packets);
  size_t packet_bytes_in_step() const { return packet_bytes_; }
  // Notes that a write to standard output begins, so that later log lines follow the piece's text.
  void note_send();
  // Adds changes to the current piece. A sync at their end also ends the piece.
  void add_changes(std::vector<FileChange> changes);
  // Returns the size of this step's assertions.
  size_t add_assertions(const std::string& text) { return assertions_.append(text).size(); }
  // Moves this step's output to `output`.
  void take_output(ProgramOutput& output);

 private:
  struct GuestStreams {
    Descriptor input, output;
    std::string log;
  };

  size_t drain_guests();
  std::string& open_piece();
  void end_log_of_piece();

  std::array<Descriptor, 3> ends_;
  Descriptor input_reader_;  // keeps SIGPIPE from Ordain if the program closes its input
  std::map<std::string, GuestStreams> guests_;
  std::string backlog_;
  size_t fed_ = 0;
  std::vector<ProgramOutput::Piece> pieces_;
  std::string log_, assertions_;
  size_t drained_ = 0, packet_bytes_ = 0;
  size_t last_sending_piece_ = 0;  // from 1
};

}  // namespace ordain::runner
