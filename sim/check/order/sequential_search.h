// A depth-first search for a sequentially consistent order, for any model. A configuration is the
// position of each client and the state of each object.
//
// - An operation that changes nothing is placed as soon as it is possible, so it never branches.
// - A register keeps a value while an unplaced operation needs it and none can write it again.
// - A first pass keeps the updates in their real-time order, as a store with lagging replicas does.
//   It sees a wrong choice soon after making it, but only the second pass can refute a history.
//
// Configurations are remembered by 128 bits of hash, because their size grows with the objects. A
// collision could lose an order, with a chance below 2^-64 in 2^32 of them, but cannot invent one.
#pragma once

#include "sim/check/order/sequential.h"

namespace ordain::check::order {

SequentialVerdict search_sequential_order(const History& history, const lin::Options& options);

}  // namespace ordain::check::order
