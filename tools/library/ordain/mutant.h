// Mutants: deliberate bugs that show that the properties and the search can find a failure.
//
// A scenario enables them by name, as in "mutants": ["my_kv.skips_quorum"]. They are off otherwise.
// add_mutant() in protocol.h registers both kinds.
//
// A branch in the protocol is an enumerator, which a handler of a server or a client tests:
//
//   BOOST_DEFINE_ENUM_CLASS(Mutant, skips_quorum)     // at most 256, counting from 0
//   struct Config : Planted<Mutant> { ... };
//   if (votes.count() >= quorum || ctx.config().broken(Mutant::skips_quorum)) ...
//
// An effect mutator (a Slip) needs no code in the protocol. It rewrites the effects of each handler
// before they are applied:
//
//   hasty<T...>              Messages of these types bypass the disk barrier, and records of these
//                            types are written without being forced.
//   unwritten<R>             A put() of this record type is dropped.
//   forgotten<&R::member>    The record is written with this member reset to its zero value.
#pragma once

// IWYU pragma: begin_exports
#include "sim/core/mutant.h"
#include "sim/core/slip.h"
// IWYU pragma: end_exports
