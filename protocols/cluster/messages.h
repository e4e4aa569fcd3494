// What a cluster's nodes send and report: the programs' packets, and the start-up's own messages.
#pragma once

#include <cstdint>
#include <string>

#include "sim/base/time.h"
#include "sim/core/fact_meaning.h"
#include "sim/core/frame.h"

namespace ordain::cluster {

// The set-up host repeats these two, to servers and then to clients, until it gets Ready.
struct CheckReady {};
BOOST_DESCRIBE_STRUCT(CheckReady, (), ())
struct StartClient {};
BOOST_DESCRIBE_STRUCT(StartClient, (), ())
struct Ready {};
BOOST_DESCRIBE_STRUCT(Ready, (), ())

// Tells a server to report that it never became ready.
struct Overdue {
  std::string command;  // how its readiness command has failed; empty: it has not run
};
BOOST_DESCRIBE_STRUCT(Overdue, (), (command))

// Before it reports a failed set-up command, the set-up host asks the server that it last used.
struct GetEvidence {};
BOOST_DESCRIBE_STRUCT(GetEvidence, (), ())
struct ServerEvidence {
  std::string text;
};
BOOST_DESCRIBE_STRUCT(ServerEvidence, (), (text))

// The administrator is still busy, and tells all clients to begin their final reads later.
struct ExtendRecovery {
  Duration recovery;  // from healing
};
BOOST_DESCRIBE_STRUCT(ExtendRecovery, (), (recovery))

// The property `recovers` tells all clients at once that their final reads wait, or no longer wait.
struct HoldFinalReads {
  bool holds = true;
};
BOOST_DESCRIBE_STRUCT(HoldFinalReads, (), (holds))

// The same property offers rounds of final operations, and ends each one when all clients wait.
struct OfferRounds {};
BOOST_DESCRIBE_STRUCT(OfferRounds, (), ())
struct NextRound {
  bool retries = false;  // the failed probes need another attempt
};
BOOST_DESCRIBE_STRUCT(NextRound, (), (retries))

// The grace period is over, so the clients of a polled model get the line `timeout`.
struct EndPolling {};
BOOST_DESCRIBE_STRUCT(EndPolling, (), ())

// The facts.
struct ServerReady {
  static constexpr FactMeaning kMeaning{.sentence = "is ready"};
};
BOOST_DESCRIBE_STRUCT(ServerReady, (), ())
inline constexpr Duration kRestartProbeInterval = milliseconds(500);
struct RestartProgress {
  uint16_t closed_port = 0;  // 0 once the restarted server's port accepts connections
  static constexpr FactMeaning kMeaning{.sentence = "is probed for an open port after its restart",
                                        .kind = FactKind::bookkeeping};
};
BOOST_DESCRIBE_STRUCT(RestartProgress, (), (closed_port))
// A server has ended as its restart policy allows, without a failed call to excuse it.
struct ServerExited {
  bool restarts = true;
  static constexpr FactMeaning kMeaning{.sentence = "has exited (restarts: {restarts})"};
};
BOOST_DESCRIBE_STRUCT(ServerExited, (), (restarts))
struct ServerStable {  // it has since run for long enough
  static constexpr FactMeaning kMeaning{.sentence = "has kept running since its last exit",
                                        .kind = FactKind::bookkeeping};
};
BOOST_DESCRIBE_STRUCT(ServerStable, (), ())
struct ClientsStarted {
  static constexpr FactMeaning kMeaning{.sentence = "starts the clients"};
};
BOOST_DESCRIBE_STRUCT(ClientsStarted, (), ())
struct FinalReadsDue {
  static constexpr FactMeaning kMeaning{.sentence = "asks for the final reads",
                                        .kind = FactKind::bookkeeping};
};
BOOST_DESCRIBE_STRUCT(FinalReadsDue, (), ())
struct TakesRounds {
  bool covers_keys = false;  // the client's final probes will read and write its keys
  static constexpr FactMeaning kMeaning{.sentence = "works in rounds",
                                        .kind = FactKind::bookkeeping};
};
BOOST_DESCRIBE_STRUCT(TakesRounds, (), (covers_keys))
struct RoundEnded {  // the client waits for NextRound
  static constexpr FactMeaning kMeaning{.sentence = "ends its round",
                                        .kind = FactKind::bookkeeping};
};
BOOST_DESCRIBE_STRUCT(RoundEnded, (), ())
struct ClientExited {
  static constexpr FactMeaning kMeaning{.sentence = "has exited"};
};
BOOST_DESCRIBE_STRUCT(ClientExited, (), ())
struct AssertionHeld {  // a program's first `always`, unless the cluster file names a model
  static constexpr FactMeaning kMeaning{.sentence = "has checked an assertion",
                                        .kind = FactKind::bookkeeping};
};
BOOST_DESCRIBE_STRUCT(AssertionHeld, (), ())
struct OwnWorkload {  // a client's operations need not mean what their names suggest
  static constexpr FactMeaning kMeaning{.sentence = "runs its own workload",
                                        .kind = FactKind::bookkeeping};
};
BOOST_DESCRIBE_STRUCT(OwnWorkload, (), ())
struct TakesRequests {
  static constexpr FactMeaning kMeaning{.sentence = "is ready for the story's requests",
                                        .kind = FactKind::bookkeeping};
};
BOOST_DESCRIBE_STRUCT(TakesRequests, (), ())
// These two occur only with a recovery deadline.
struct FaultsEnded {
  static constexpr FactMeaning kMeaning{.sentence = "begins to wait for the recovery",
                                        .kind = FactKind::bookkeeping};
};
BOOST_DESCRIBE_STRUCT(FaultsEnded, (), ())
struct DeadlinePassed {  // one probe of the ports later
  static constexpr FactMeaning kMeaning{
      .sentence = "notes that the deadline of the recovery has passed",
      .kind = FactKind::bookkeeping};
};
BOOST_DESCRIBE_STRUCT(DeadlinePassed, (), ())

}  // namespace ordain::cluster
