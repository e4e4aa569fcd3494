// Paxos, as in "Paxos Made Simple". README.md describes the parts and the facts.
#pragma once

#include <string>
#include <vector>

#include "ordain_lab.h"

namespace lab {

// The content of a slot: a list of commands. Read one with message["value"].get<Value>().
using Value = std::vector<std::string>;

constexpr milliseconds kMinRetryTimeout{100};  // draw each timeout with random_duration()
constexpr milliseconds kMaxRetryTimeout{300};

class Paxos : public Node {
 public:
  Paxos() {
    on("prepare", &Paxos::on_prepare);
    on("promise", &Paxos::on_promise);
    on("accept", &Paxos::on_accept);
    on("accepted", &Paxos::on_accepted);
    on("chosen", &Paxos::on_chosen);
  }

  void start() override {
    // Part 2: load the saved state. Part 3: set a timer to catch up with the others.
  }

  void propose(int slot, const Value& value) {
    // Part 1: try ballot after ballot, until this server has called decide() for the slot.
  }

  void submit(const std::string& command) {
    // Part 3: get the command chosen in some slot.
  }

  // Ordain's pages show these. List your own, as in {{"promised", promised_}, {"next", next_}}.
  Json variables() const override { return {}; }

 private:
  // main.cc implements these two methods, and your code calls them.

  // Takes the chosen value of a slot. Slots may come in any order, and more than once.
  virtual void decide(int slot, const Value& value) = 0;
  // Executes the commands of a decided slot. Takes slots 1, 2, 3, ... after every start.
  virtual void apply(int slot, const Value& value) = 0;

  void on_prepare(const Message& message) {
    // Part 1, phase 1b: promise the ballot and name the last accepted proposal, or refuse.
  }

  void on_promise(const Message& message) {
    // Part 1, phase 2a: with the promises of a majority, select the value and propose it.
  }

  void on_accept(const Message& message) {
    // Part 1, phase 2b: accept the proposal, or refuse.
  }

  void on_accepted(const Message& message) {
    // Part 1: if a majority has accepted the proposal, notify every server of its value.
  }

  void on_chosen(const Message& message) {
    // Part 1: call decide(). Part 3: also call apply(), in the order of the slots.
  }

  // Add the state of the proposer, the acceptor and the learner, for each slot.
};

}  // namespace lab
