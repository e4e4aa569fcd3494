// The words of --faults and --nemesis, for C++ protocols, programs and servers.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sim/base/error.h"
#include "sim/core/group.h"
#include "sim/fault/action.h"

namespace ordain {

// --faults has a story's words, and gives each run exactly those faults. `test` translates
// --nemesis into it, so only the tokens, resume files and labs of earlier releases have other runs.
enum class FaultOption : uint8_t { faults, nemesis };

inline std::string flag_of(FaultOption option) {
  return option == FaultOption::faults ? "--faults" : "--nemesis";
}

enum class NemesisKind : uint8_t {
  automatic,
  none,
  partition,
  delay,
  process_kill,
  power_loss,
  pause,
  clock,
  disk_error,
  disk_full,
  disk_stuck,
  bitflip,
  truncate,
  stall,
  reset,
  terminate,
  rolling_restart,
  upgrade,
  admin,
  loss,
  duplicate,
  corrupt,
  slow,
  byzantine,
  hold,
  link,
  disk,
  wipe,
  thread_switch
};

// A word has one row for each of its meanings.
struct NamedFault {
  // The kinds of the default swarm that generate the fault for a C++ protocol.
  struct SwarmKinds {
    std::string_view required{};  // the protocol must tolerate it; also accepted as the word
    std::string_view companion{};
  };

  std::string_view name;
  NemesisKind kind;
  uint8_t subjects;           // a bit for each TestSubject
  std::string_view action{};  // that it injects; for a rate, the one with the same effect
  SwarmKinds swarm{};
  std::string_view setting{};                // for --set: this fault or a similar one
  std::string_view argument{};               // may follow an equals sign: "GLOB"
  bool (*matches)(const Action&) = nullptr;  // where the action's name does not suffice

  bool applies_to(TestSubject subject) const;
  bool is_injected_by(const Action& injected) const;
};

std::span<const NamedFault> named_faults();  // the words of --nemesis

// Returns the word with which reports name a kind. It is one of --faults.
std::string word_for_kind(NemesisKind kind);
// Returns the stop without which a kind can have no effect, or `none`.
NemesisKind needed_stop(NemesisKind kind, TestSubject subject);

// Returns the subject's words for --faults. Help shows their arguments: "bitflip[=GLOB]".
std::vector<std::string> fault_words(TestSubject subject, bool with_arguments = false);

// Returns why the subject cannot have this word, if it cannot. `defined` has the words for a
// cluster file's versions and tasks, such as "admin=compact".
std::optional<Problem> fault_word_problem(const std::string& word, TestSubject subject,
                                          const std::vector<std::string>& defined,
                                          FaultOption option = FaultOption::nemesis);

// Returns the words that apply to a test of programs, and that none of the actions stands for.
std::vector<std::string> faults_not_among(const std::vector<Action>& injected, const Groups& nodes);

struct SelectedFault {
  const NamedFault* row;
  std::string word;  // as typed
  std::optional<std::string> argument;
};

// The value of either option, with each word's meaning for one subject.
class FaultSelection {
 public:
  // Throws InputError with the first fault_word_problem().
  FaultSelection(const std::vector<std::string>& words, TestSubject subject,
                 const std::vector<std::string>& defined = {},
                 FaultOption option = FaultOption::nemesis);

  bool is_exact() const { return option_ == FaultOption::faults; }
  std::string flag() const { return flag_of(option_); }
  std::vector<std::string> exact_words() const;  // the same kinds, for --faults
  const std::vector<SelectedFault>& all() const { return faults_; }
  bool has(NemesisKind kind) const { return has_any({kind}); }
  bool has_any(std::initializer_list<NemesisKind> kinds) const;
  bool has_only(std::initializer_list<NemesisKind> kinds) const;
  bool has_word(std::string_view word) const;

 private:
  std::vector<SelectedFault> faults_;
  FaultOption option_;
};

}  // namespace ordain
