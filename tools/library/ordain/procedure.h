// Procedures: coroutines that take a node through several messages in straight-line code.
//
//   struct Prepare { using Reply = Vote; uint64_t txn; };     // or a std::variant of messages
//   Vote Shard::on(const Prepare&, NodeId from, Ctx&);        // or a std::optional<Vote>
//
//   Procedure<> commit(Flow<Coordinator>& flow, uint64_t txn) {
//     const auto votes = co_await flow.all(flow.servers<Shard>(), Prepare{txn}, Retry{seconds(1)});
//     flow.call(&Coordinator::decide, txn, votes);
//   }
//
// STARTING
//
// A node has a described member `Procedures procedures;`, with these functions:
//
//   start<commit>(arguments...)    Copies the arguments. The procedure begins when the handler
//                                  returns, and its result is dropped.
//   is_running<commit>()
//   stop<commit>(), stop(number)   Ends all of them, or the one whose number start() has returned.
//
// A handler is a procedure if it is declared as
//
//   static Procedure<Reply> on(const Request&, NodeId from, Flow<Node>&);
//
// A retry of the request starts it again only after it has ended. A crash ends all procedures, and
// no reply to their requests reaches a later one.
//
// WAITS
//
// Await each of these at once. A procedure has one wait at a time.
//
//   ask(node, request, policy)               The Reply.
//   quorum(nodes, request, policy, needed)   A std::map<NodeId, Reply> of the first `needed`
//                                              replies, by default of a majority of `nodes`.
//   all(nodes, request, policy)              A std::vector<Reply>, in the order of the nodes
//   all(pairs, policy)                       or of a container's pairs of a node and a request.
//   sleep(duration)
//   inner(flow, ...)                           The result of another procedure.
//
// The policy Retry{every} repeats the unanswered requests for ever. Timeout{after} sends them
// once, and Timeout{after, every} repeats them. With a Timeout, the result is a std::optional.
// The timers are named procedure-retry, procedure-timeout and procedure-sleep.
//
// OTHER STEPS
//
//   call(&Node::method, arguments...)   Runs the method, which may take a Ctx& last, and returns a
//                                       const reference to a copy of its result. It also takes a
//                                       data member, or a captureless lambda (Node&, ...).
//   start<F>(arguments...), send(to, message), put(area, record), append(area, index, record),
//   fact(fact), log(line), now(), monotonic(), pick(bound), pick(low, high)
//                                       As in node.h.
//
// self(), config(), servers() and servers<Kind>() are constant, and no steps.
//
// REPETITION
//
// A node keeps only a procedure's arguments and the results of its steps, which are therefore
// described values (state.h). When a wait ends, the procedure runs again from its start, and its
// earlier steps return their results without any effect. So it must not use globals; a step that
// differs violates `no_exception`. Write one step in a statement, because compilers evaluate
// arguments in different orders. The cost grows with the square of the waits, and a run is
// undecided after 5,000 steps of one procedure. An endless loop ends its round with
// flow.start<itself>().
//
// GCC 12 destroys the members of a temporary aggregate twice in a statement with co_await. The
// waits refuse such a request; do not pass one to an inner procedure either.
#pragma once

// IWYU pragma: begin_exports
#include <ordain/node.h>

#include "tools/library/procedure_steps.h"
// IWYU pragma: end_exports
