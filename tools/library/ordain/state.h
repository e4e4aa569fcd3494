// The values of which nodes, messages, disk records and facts are made.
//
// DESCRIPTIONS
//
// Ordain hashes, compares and prints a type by its Boost.Describe description:
//
//   struct Vote { uint64_t term = 0; bool granted = false; };
//   BOOST_DESCRIBE_STRUCT(Vote, (), (term, granted))        // after the type, or
//   BOOST_DESCRIBE_CLASS(Server, (), (term, log), (), ())   // inside it
//   BOOST_DEFINE_ENUM_CLASS(Role, follower, leader)
//
// A description lists every data member in the order of declaration, and the members are public.
// Use members in place of base classes. An omitted member is a compiler error, because the model
// checker treats states with equal descriptions as one. If the member fits into padding, the error
// is about the number of names in a structured binding.
//
// An enumerator that BOOST_DESCRIBE_ENUM omits is a compiler error if the enum is scoped, and
// counts from 0 or 1. Otherwise it prints as "?".
//
// A member may be a bool, an integer, a described enum or struct, a std::string, one of the types
// below, or a std::optional, pair, variant, array, vector, deque, set or map of these. Floating
// point, pointers and unordered containers are refused, because runs would differ between machines.
//
// TYPES
//
//   NodeId      A node's number in its group, in `value`: servers from 0, then clients. Output
//               calls server 0 "n1". The default is kNoNode, for which valid() is false.
//   NodeBits    A set of the first 64 nodes, with add(), remove(), has(), count() and for_each().
//               It ignores higher nodes, so set Protocol::max_servers.
//   Duration    Signed nanoseconds, in `ns`: microseconds(), milliseconds(), seconds().
//   LocalTime   A reading of one node's clock. Subtracting two gives a Duration.
//   Time        The simulator's true time since the start of the run. Only properties see it.
//   Payload     An immutable described value of any type, which is cheap to copy:
//               Payload::make(value), is<T>(), and as<T>(), which requires is<T>().
//   Signed<T>   A value with a signature, from ctx.sign(value). `->` and value() give the value,
//               and signer() the node that it names. A Byzantine server can change both, so check
//               is_valid() or is_signed_by(node). As a message, it has the name of T.
//
// hash_of(value) returns a 64-bit hash of any such value, in place of a cryptographic one.
//
// SIM_ASSERT(condition) is active in every build. In a handler, a failed assertion or any other
// exception ends the run with a violation.
#pragma once

// IWYU pragma: begin_exports
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "sim/base/assert.h"
#include "sim/base/describe.h"
#include "sim/base/id.h"
#include "sim/base/node_bits.h"
#include "sim/base/time.h"
#include "sim/core/payload.h"
#include "sim/core/signed.h"
// IWYU pragma: end_exports
