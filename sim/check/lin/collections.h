// Queues, stacks and sets without search, where every element is added at most once.
//
// Queue: Henzinger, Sezgin and Vafeiadis, "Aspect-oriented linearizability proofs" (CONCUR 2013). A
// history of unique elements is linearizable iff no element is taken that was not put, or twice, or
// before its enqueue was invoked; no element is overtaken by one whose enqueue began after its own
// had returned; and every dequeue that found the queue empty has a moment at which no element was
// certainly in it. Indeterminate enqueues count only when their element was taken; indeterminate
// dequeues take the elements that no other one returned, the oldest dequeue the oldest element.
//
// Stack: Abdulla et al., "Efficient linearizability monitoring" (PLDI 2025). An element is
// certainly there from the end of its push to the begin of its pop. Where such intervals overlap
// into one span, some element must be able to lie at the bottom throughout; without it, the same
// holds for the rest. This costs the number of elements times the depth. Indeterminate pops take
// the elements that must leave soonest; if that fails but no choice is ruled out, the search
// decides.
//
// Set that only grows, with reads of the whole: the reads must be ordered by inclusion, which
// places every add between two of them; what is left is whether that order agrees with real time.
//
// The others take O(n log n). nullopt when the special case does not apply.
#pragma once

#include <optional>
#include <vector>

#include "sim/check/lin/compile.h"

namespace ordain::check::lin {

std::optional<bool> check_unique_queue(const History& history, const Object& object);
// Returns a linearization, as indices into the history; nullopt also when there is none.
std::optional<std::vector<uint32_t>> order_unique_queue(const History& history,
                                                        const Object& object);
std::optional<bool> check_unique_stack(const History& history, const Object& object);
std::optional<std::vector<uint32_t>> order_unique_stack(const History& history,
                                                        const Object& object);
std::optional<bool> check_growing_set(const History& history, const Object& object);
std::optional<std::vector<uint32_t>> order_growing_set(const History& history,
                                                       const Object& object);

}  // namespace ordain::check::lin
