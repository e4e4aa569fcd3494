// A corrupted machine aborts the run, and does not appear as an end of its program.
#include <poll.h>

#include "sim/core/machine_assert.h"
#include "tests/fuzz/fake_node.h"
#include "tests/unit/runner/driver.h"
#include "tests/unit/runner/wired.h"
#include "tools/programs/runner/traced_program.h"

namespace ordain::runner {
namespace {

using Invariants = RunnerTest;

Thread& main_thread(Machine& machine) { return machine.threads.at(machine.first_id); }

void corrupt_socket_timer(Machine& machine) {
  transport::Stack& stack = machine.network->stack;
  const_cast<transport::Socket&>(stack.socket(stack.open(transport::Protocol::tcp))).timer = 1;
}

TEST_F(Invariants, EachCorruptionAbortsTheNextStep) {
  const std::vector<std::pair<const char*, void (*)(Machine&)>> corruptions{
      {"thread", [](Machine& m) { ++main_thread(m).id; }},
      {"parent", [](Machine& m) { m.processes.at(m.first_id).parent = 7; }},
      {"lost wake-up", [](Machine& m) { main_thread(m).wait.woken = true; }},
      {"descriptor", [](Machine& m) { m.processes.at(m.first_id).emulated[9] = 99; }},
      {"socket", [](Machine& m) { m.network->sockets[99] = {}; }},
      {"awaited socket",
       [](Machine& m) {
         main_thread(m).wait.sockets = {{99, POLLIN}};
       }},
      {"TCP timer", corrupt_socket_timer}};
  for (const auto& [name, corrupt] : corruptions) {
    Driver node = start({find_program("sleep"), "9"}, Wired(1).start_of(0));
    ASSERT_EQ(node.send("").end, ProgramEnd::running);
    corrupt(dynamic_cast<TracedProgram&>(*node.program).machine_for_tests());
    EXPECT_THROW(node.send(""), BrokenMachine) << name;
  }
}

TEST_F(Invariants, AFailedLookupAbortsToo) {
  Driver node = start({find_program("sleep"), "9"});
  Machine& machine = dynamic_cast<TracedProgram&>(*node.program).machine_for_tests();
  ++main_thread(machine).process;
  EXPECT_THROW(node.send("x"), BrokenMachine);
  --main_thread(machine).process;  // so that the process is reaped
}

// The command line turns a RunAborted into status 3.
TEST(BrokenMachines, LeaveTheRunInsteadOfViolatingAProperty) {
  const auto drop_from_empty_queue = [](const maelstrom::Message&, ProgramOutput&) {
    transport::ByteQueue().drop(1);
  };
  EXPECT_THROW(test::run_fake_nodes(R"({"name": "x", "protocol": "maelstrom", "nodes": 1})",
                                    drop_from_empty_queue),
               RunAborted);
}

}  // namespace
}  // namespace ordain::runner
