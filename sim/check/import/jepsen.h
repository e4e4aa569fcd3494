// Jepsen's event maps, in EDN (Knossos, Elle) or JSON: {:process 0, :type :invoke, :f :read, ...}.
//
//   :type     :invoke | :ok | :fail | :info
//   :process  a client's number or name; :nemesis is no client and its events are skipped;
//             absent from every event: one process for each :f
//   :f        the operation's name; absent: a transaction
//   :value    argument on :invoke, result on :ok; :key the object, when the record has one
//   :index, :time   see event_order.h
//   :exact    Ordain's own addition, true where something was observed that Knossos passes over:
//             by an ok read of nil, and by a :fail whose cause was the state (a cas that found
//             another value)
//   :final?   true for a read that was made after the system had time to converge
//   :group    part of the key: the stores of different groups are separate objects
//   :initial  the initial state of the event's object
//   :ordain/check   in the first event: how `ordain test` checked the history
//
// Other fields are ignored, unless they may hold the value or the key (fields.h). Everything else
// that is malformed is an InputError with its line.
#pragma once

#include <string>
#include <string_view>

#include "sim/check/import/edn.h"
#include "sim/check/import/record.h"

namespace ordain::check {

Record read_jepsen(std::string_view text, const std::string& source, FormReader::Dialect dialect,
                   const Reading& reading = {});

// Throws InputError unless the history is what Porcupine's key-value text holds: get, put and
// append of string keys and values, every operation complete. Each key begins as "".
void expect_porcupine_kv(History& history);

}  // namespace ordain::check
