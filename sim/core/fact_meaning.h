// What a fact means to reports, as its struct declares it. No verdict or digest depends on it,
// except that a story takes a fact with the role "follower" as a leader's stepping down.
//
//   struct Voted {
//     uint64_t term = 0;
//     NodeId candidate;
//     static constexpr FactMeaning kMeaning{.sentence = "votes for {candidate} in term {term}",
//                                           .subject = "term", .peer = "candidate"};
//   };
#pragma once

#include <cstdint>
#include <string_view>

namespace ordain {

enum class FactKind : uint8_t {
  ordinary,
  progress,     // a lasting result, such as a commit; a run that reports one is not in a livelock
  bookkeeping,  // frequent, and reported for checkers or views; it explains little to a reader
};

struct FactMeaning {
  // The words after the reporter's name, with fields in braces. They must be true for all values.
  // A timeline shows a fact only if the protocol has a phrase for it, which takes precedence.
  std::string_view sentence{};
  FactKind kind = FactKind::ordinary;
  // The members that say what the fact is about, separated by spaces: "txn", "stage partition".
  std::string_view subject{};
  // The name under which other facts have that subject, if it differs: "index" for "from".
  std::string_view subject_name{};
  std::string_view peer{};  // the NodeId member with the other server that the fact concerns
  std::string_view role{};  // the reporter's role from now on, unless its state has one
  std::string_view key{};   // the member with a client's key, which reads "k3" or a story's word
};

// The roles that faults can target, and that a declared leader fact begins and ends.
inline constexpr std::string_view kLeaderRole = "leader", kFollowerRole = "follower";

// The defaults for whatever declares nothing, by name. Such a fact's subject is its first field,
// and its peer is its only NodeId field.
namespace undeclared {

struct NamedMeaning {
  std::string_view fact;
  FactMeaning meaning;  // the sentence applies only if the fact has exactly its fields, and hashes
};

inline constexpr NamedMeaning kFacts[] = {
    {"committed", {.kind = FactKind::progress}},
    {"applied", {.kind = FactKind::progress}},
    {"executed", {.kind = FactKind::progress}},
    {"decided", {.kind = FactKind::progress}},
    {"chosen", {.kind = FactKind::progress}},
    {"learned", {.kind = FactKind::progress}},
    {"stepped_down", {.role = kFollowerRole}},
    {"voted", {.sentence = "votes for {candidate} in term {term}"}},
    {"appended", {.sentence = "appends entry {index} of term {term}"}},
    {"read_served",
     {.sentence = "serves {client}'s read {sequence} from its state after entry {index}"}},
    {"term_advanced", {.sentence = "enters term {term}", .kind = FactKind::bookkeeping}},
    {"matched",
     {.sentence = "learns in term {term} that {follower}'s log matches up to entry {index}, and "
                  "will send entry {next_index} next",
      .kind = FactKind::bookkeeping}}};

inline constexpr std::string_view kKeyField = "key";  // if it is the first field

inline constexpr std::string_view kRoleFactPrefix = "became_";  // followed by the role

inline constexpr std::string_view kLeadingRoles[] = {
    kLeaderRole, "primary", "proposer", "coordinator", "master", "driver", "controller"};

}  // namespace undeclared
}  // namespace ordain
