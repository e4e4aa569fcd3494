#include "tools/programs/nemesis.h"

#include <algorithm>

#include "protocols/cluster/recovery/recovery_property.h"
#include "sim/base/error.h"
#include "sim/base/quirks/runner.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/fault_rule_label.h"
#include "sim/fault/maintenance.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/settings.h"
#include "tools/programs/job_span.h"
#include "tools/programs/prepared_cluster.h"
#include "tools/programs/runner/code/sites.h"

namespace ordain::programs {
namespace {

bool is_for_job(const Nemesis& nemesis) {
  return nemesis.cluster != nullptr && nemesis.cluster->job != ClusterDefaults::Job::none;
}

// Builds the rules. Its times are in tenths of the interval.
class NemesisRules {
 public:
  explicit NemesisRules(const Nemesis& nemesis)
      : tenth_(std::min(nemesis.interval, nemesis.time_limit / 2) / 10),
        time_limit_(nemesis.time_limit),
        start_(nemesis.start),
        counts_bytes_(nemesis.rules.has(quirk::disk_counts_bytes)),
        is_for_job_(is_for_job(nemesis)),
        named_(nemesis.faults) {}

  Value tenths(int64_t lowest, int64_t highest) const {
    return range_value(tenth_ * lowest, tenth_ * highest);
  }

  // Injects the action at about `first`, and then about once in each `period`.
  void add(const Value& action, int64_t first, int64_t period) {
    add_once(action, first - 4, first + 4);
    if (tenth_ * (first + period * 3 / 4) >= time_limit_) return;
    add_rule(Value::object()
                 .with("from", duration_value(start_ + tenth_ * first))
                 .with("every", tenths(period * 3 / 4, period * 5 / 4)),
             action);
  }

  // Restricts the rules of this kind that are added from now on to these servers.
  void restrict_to(const std::string& kind, const std::vector<std::string>& servers) {
    restrictions_[kind] = servers;
  }

  // Stops one node at a time, and less often the nodes of `many`. `extra` has further keys.
  void add_stops(const char* kind, const char* many, const Value& extra = Value::object()) {
    add(joined(stop(kind, "any", tenths(1, 5)), extra), 5, 16);
    add(joined(stop(kind, many, tenths(1, 3)), extra), 12, 32);
  }

  // Aims kills or crashes at system calls. The first fault of add_stops() still comes before the
  // time limit. The other two rules inject a fault only in a recovery, and after a rare call.
  void add_crashes(const char* kind) {
    add_stops(kind, "all", Value::object().with("crash_point", within(3)));
    const Value recovery = within(16).with("after_restart", Value::boolean(true));
    for (const Value& point : {recovery, within(16)}) {
      add(stop(kind, "reporter", range_value(tenth_ / 4, tenth_)).with("crash_point", point), 4,
          16);
    }
  }

  // Few small appends cross a page boundary, and a kill or crash can tear only those.
  void add_torn_writes(const char* kind) {
    add(stop(kind, "reporter", range_value(tenth_ / 4, tenth_))
            .with("crash_point", within(16).with("tearable", Value::boolean(true))),
        4, 16);
  }

  // The delays reach beyond the usual timeouts of 1 and 2 seconds. Maelstrom's network duplicates
  // no message, so its nodes need not survive that.
  void add_delays(bool has_datagrams) {
    const Duration longest =
        std::min(milliseconds(3200), (is_for_job_ ? kLongestJobFault : time_limit_) / 3);
    for (const char* end : {"from", "to"}) {
      const Value late = Value::object()
                             .with(end, Value::string("all"))
                             .with("single", Value::boolean(true))
                             .with("by", range_value(longest / 128, longest));
      add_message_faults("delay", late);
      if (!has_datagrams) continue;
      const Value datagram = Value(late).with("message", Value::string("datagram"));
      add_message_faults("delay", datagram);
      if (may_add(NemesisKind::duplicate)) add_message_faults("duplicate", datagram);
    }
  }

  // Responses to clients have their own rule, because heartbeats may far outnumber them.
  void add_resets() {
    const Value sent = Value::object().with("from", Value::string("all"));
    if (!is_for_job_)
      add_message_faults("reset", Value(sent).with("to", Value::string("any_client")));
    add_message_faults("reset", sent);
    add_message_faults("reset", Value::object().with("to", Value::string("all")));
  }

  // Each of the two partitions covers its end of the workload in about half of the runs.
  void add_partitions_at_ends() {
    const Value action = stop("partition", "random", tenths(1, 4));
    add_rule(Value::object().with("when", Value::object().with("fact", Value::string("fault_cue"))),
             action);
    const Value late = duration_value(start_ + time_limit_ - tenth_ * 5);
    add_rule(Value::object().with("at", late).with("after", tenths(0, 4)), action);
  }

  // Few random partitions depose a leader. These do so more often, and sometimes twice in a row.
  void add_isolations() {
    const Value minority = Value::object().with("isolate", Value::string("minority"));
    add_rule(Value::object().with("from", duration_value(start_)).with("every", tenths(3, 19)),
             Value::object().with("partition", minority).with("for", tenths(2, 6)));
  }

  // Only a power loss shows what a failed sync has lost, and only before the page is written again.
  void add_disk_errors() {
    add(disk("any", "sync_error", Value::string("100%"), tenths(1, 3)), 5, 16);
    add(disk("any", "write_error", Value::string("30%"), tenths(1, 3)), 8, 16);
    add_once(disk("all", "sync_error", Value::string("100%"), tenths(4, 4)), 13, 14);
    if (may_add(NemesisKind::power_loss)) add_once(stop("crash", "all", tenths(1, 2)), 15, 17);
  }

  // Most programs read only in a recovery. The later power loss restarts a server that has given
  // up.
  void add_read_errors() {
    add_once(disk("all", "read_error", Value::string("30%"), tenths(4, 4)), 8, 9);
    if (may_add(NemesisKind::process_kill)) add_once(stop("kill", "any", tenths(1, 1)), 9, 10);
    add_once(disk("any", "evicts", Value::boolean(true), tenths(1, 4)), 2, 10);
  }

  // Few small appends need a new block, so a disk without one stays full until a call has failed.
  // A disk with one free block cuts a new file. Only a restart reads a cut record. The disks have
  // room from then on, because a server may stay read-only until it is restarted.
  void add_full_disks() {
    const int64_t end = time_limit_.ns / tenth_.ns;
    const auto with_room = [&](const char* target, int64_t bytes) {
      Value fault = disk(target, "free_bytes", Value::number(bytes), tenths(2, 5));
      if (bytes == 0) fault.set("await_error_until", duration_value(start_ + tenth_ * (end - 7)));
      return fault;
    };
    add_until(with_room("any", counts_bytes_ ? 5 : 0), 5, 16, end - 7);
    add_until(with_room("all", counts_bytes_ ? 1001 : 0), 9, 32, end - 7);
    add_once(stop("kill", "all", tenths(1, 1)), end - 3, end - 2);
    if (counts_bytes_) return;
    rules_.items.back().set("name", Value::string(kRestartWithSpace));
    add_until(with_room("all", 4096).with("share_of_runs", Value::string("50%")), 5, 32, end - 7);
  }

  void add_disk_fault(const SelectedFault& fault) {
    const NemesisKind kind = fault.row->kind;
    if (kind == NemesisKind::disk_error) add_disk_errors();
    if (kind == NemesisKind::disk_full) add_full_disks();
    if (kind == NemesisKind::disk_stuck)
      add(disk("any", "stuck", Value::boolean(true), tenths(3, 10)), 5, 16);
    if (kind != NemesisKind::bitflip && kind != NemesisKind::truncate) return;
    Value damage = Value::object().with(
        "kind", Value::string(kind == NemesisKind::bitflip ? "flip" : "truncate"));
    if (fault.argument) damage.set("file", Value::string(*fault.argument));
    add(stop("kill", "any", tenths(1, 3)).with("damage", damage), 8, 16);
  }

  // Each version has an equal share of the time. One server has it long before the others.
  void add_upgrades(const std::vector<std::string>& versions) {
    Duration from = start_;
    for (const std::string& version : versions) {
      const Duration share = time_limit_ / static_cast<int64_t>(versions.size());
      for (const auto& [target, delay] : {std::pair{"any", share / 10}, {"all", share * 4 / 10}}) {
        add_rule(Value::object()
                     .with("at", duration_value(from))
                     .with("after", range_value(delay, delay + share / 5)),
                 maintenance("upgrade", target, "version", version));
      }
      from = from + share;
    }
  }

  // Stalls slow a program down, so some runs have none.
  void add_stalls() {
    add_rule(Value::object().with("at", duration_value(start_)),
             Value::object()
                 .with("stall", Value::string("all"))
                 .with("share_of_runs", Value::string(is_exact()    ? "100%"
                                                      : is_sampled_ ? "70%"
                                                                    : "90%")));
  }

  void add_switches() {
    if (const std::string why = runner::why_no_code_sites(); !why.empty()) {
      throw InputError(named_.flag() + " switch",
                       Problem{"", "no thread can be switched, because " + why, "", "use stall"});
    }
    add_rule(Value::object().with("at", duration_value(start_)),
             Value::object().with("switch", Value::string("all")));
  }

  // A job may take milliseconds, but its coordinator waits for seconds before it repeats a task.
  void add_long_fault(const char* kind, Value target) {
    add_once(Value::object()
                 .with(kind, std::move(target))
                 .with("for", range_value(seconds(1), kLongestJobFault)),
             0, time_limit_.ns / tenth_.ns);
  }

  void add_task(const ClusterDefaults::AdminTask& task) {
    add(maintenance("admin", task.target, "task", task.name), 5, 12);
  }

  // Adds the kinds that only --faults has. A rate alone may spare all messages of a short run.
  void add_story_faults() {
    constexpr std::pair<NemesisKind, const char*> kLasting[] = {
        {NemesisKind::hold, R"({"hold": {"from": "any", "to": "all"}})"},
        {NemesisKind::link, R"({"link": {"from": "any", "to": "all", "delay": "200ms"}})"},
        {NemesisKind::slow, R"({"slow": {"target": "any", "service_time": "10ms"}})"},
        {NemesisKind::disk, R"({"disk": {"target": "any", "latency": "100ms"}})"}};
    for (const auto& [kind, action] : kLasting) {
      if (named_.has(kind)) add(read_json(action, "").with("for", tenths(3, 8)), 5, 16);
    }
    const Value next = read_json(R"({"from": "all", "to": "all", "first": 1})", "");
    if (named_.has(NemesisKind::loss)) add_once(Value::object().with("drop", next), 0, 5);
    if (named_.has(NemesisKind::duplicate)) add_once(Value::object().with("duplicate", next), 0, 5);
    if (!named_.has(NemesisKind::wipe)) return;
    add_once(stop("kill", "any", tenths(4, 5)), 6, 8);
    add_once(Value::object().with("wipe", Value::string("crashed")), 9, 9);
  }

  // The rules that are added from now on apply to only some runs.
  void begin_sampled_rules() { is_sampled_ = true; }
  Value take() { return std::move(rules_); }

 private:
  bool is_exact() const { return named_.is_exact() && !is_sampled_; }
  bool may_add(NemesisKind kind) const { return !is_exact() || named_.has(kind); }
  static Value stop(const char* kind, const char* target, Value lasts) {
    return Value::object().with(kind, Value::string(target)).with("for", std::move(lasts));
  }
  static Value disk(const char* target, const char* key, Value value, Value lasts) {
    const Value change =
        Value::object().with("target", Value::string(target)).with(key, std::move(value));
    return Value::object().with("disk", change).with("for", std::move(lasts));
  }
  // The chance lets a fault also reach the later messages of an exchange.
  void add_message_faults(const char* kind, Value selection) {
    const Value every =
        range_value(std::max(tenth_, milliseconds(1)), std::max(tenth_ * 12, milliseconds(1)));
    selection.set("chance", Value::string("40%"));
    add_rule(Value::object().with("from", duration_value(start_)).with("every", every),
             Value::object().with(kind, std::move(selection)));
  }
  void add_once(const Value& action, int64_t earliest, int64_t latest) {
    add_rule(
        Value::object().with("at", duration_value(start_)).with("after", tenths(earliest, latest)),
        action);
  }
  // Works like add(), but no repetition begins after `last`.
  void add_until(const Value& action, int64_t first, int64_t period, int64_t last) {
    const int64_t times = (last - first) / (period * 5 / 4);
    if (times <= 0) return add_once(action, first - 4, first + 4);
    add(action, first, period);
    rules_.items.back().set("times", Value::number(times));
  }
  static Value maintenance(const char* kind, const std::string& target, const char* key,
                           const std::string& name) {
    return Value::object().with(
        kind, Value::object().with("target", Value::string(target)).with(key, Value::string(name)));
  }
  static Value joined(Value first, const Value& second) {
    for (size_t i = 0; i < second.keys.size(); ++i) first.set(second.keys[i].name, second.items[i]);
    return first;
  }
  Value within(int64_t count) const {
    return Value::object().with("within", duration_value(tenth_ * count));
  }
  void add_rule(Value trigger, Value action) {
    for (const auto& [kind, servers] : restrictions_) {
      Value* target = action.find(kind);
      if (target == nullptr) continue;
      *target = target->text == "all" ? Value::strings(servers)
                                      : Value::string(servers[next_server_++ % servers.size()]);
    }
    if (is_sampled_ || (is_for_job_ && !is_exact()))
      trigger.set("share_of_runs", Value::string("60%"));
    // A job's run lasts much longer than its time limit.
    if (is_for_job_ && trigger.find("every") != nullptr) trigger.set("times", Value::number(2));
    rules_.items.push_back(joined(std::move(trigger), action));
  }

  Duration tenth_;
  Duration time_limit_;
  Duration start_;
  bool counts_bytes_, is_for_job_;
  const FaultSelection& named_;
  bool is_sampled_ = false;
  std::map<std::string, std::vector<std::string>> restrictions_;
  size_t next_server_ = 0;
  Value rules_ = Value::array();
};

void add_maintenance(const FaultSelection& selection, const ClusterDefaults& file,
                     NemesisRules& rules) {
  const auto require = [&](const std::string& word, bool is_defined, const std::string& key,
                           const char* example) {
    if (is_defined || !selection.has_word(word)) return;
    throw InputError(selection.flag() + " " + word,
                     Problem{"", "the cluster file has no " + to_json(key), "", example});
  };
  require("upgrade", !file.versions.empty(), "versions",
          R"(give a role "versions": {"new": "PROGRAM"})");
  require("admin", !file.admin_tasks.empty(), "admin",
          R"(add "admin": {"compact": ["PROGRAM", "{{name}}"]})");
  if (selection.has(NemesisKind::terminate)) rules.add_stops("terminate", "all");
  if (selection.has(NemesisKind::rolling_restart))
    rules.add(Value::object().with("rolling_restart", Value::string("all")), 5, 20);
  std::vector<std::string> versions;
  for (const SelectedFault& fault : selection.all()) {
    if (fault.row->kind != NemesisKind::upgrade) continue;
    const auto named = fault.argument ? std::vector{*fault.argument} : file.versions;
    versions.insert(versions.end(), named.begin(), named.end());
  }
  rules.add_upgrades(versions);
  for (const ClusterDefaults::AdminTask& task : file.admin_tasks) {
    if (selection.has_word("admin") || selection.has_word("admin=" + task.name))
      rules.add_task(task);
  }
}

void add_long_faults(const Nemesis& nemesis, NemesisRules& rules) {
  const Value any = Value::string("any");
  if (nemesis.faults.has(NemesisKind::partition) && nemesis.nodes > 1)
    rules.add_long_fault("partition", Value::object().with("isolate", any));
  if (nemesis.faults.has(NemesisKind::pause)) rules.add_long_fault("pause", any);
  if (nemesis.faults.has(NemesisKind::process_kill)) rules.add_long_fault("kill", any);
  if (nemesis.faults.has(NemesisKind::power_loss)) rules.add_long_fault("crash", any);
}

// A rule's position names its random choices, so new rules belong at the end.
void add_named_faults(Value& scenario, const Nemesis& nemesis, NemesisRules& rules) {
  const FaultSelection& selection = nemesis.faults;
  if (selection.has(NemesisKind::partition) && nemesis.nodes < 2) {
    if (!nemesis.rules.are_old()) {  // an older lab still opens
      throw InputError("", Problem{"", "a partition has no effect on a single node", "",
                                   "add nodes, or name only other faults with --faults"});
    }
  } else if (selection.has(NemesisKind::partition)) {
    rules.add(
        Value::object().with("partition", Value::string("random")).with("for", rules.tenths(5, 15)),
        5, 20);
    if (nemesis.adds_short_partitions) rules.add_partitions_at_ends();
    if (nemesis.adds_short_partitions && nemesis.nodes > 2 &&
        nemesis.time_limit >= nemesis.interval * 3)
      rules.add_isolations();
  }
  const bool kills = selection.has(NemesisKind::process_kill);
  const bool cuts_power = selection.has(NemesisKind::power_loss);
  if (kills) rules.add_crashes("kill");
  if (cuts_power) rules.add_crashes("crash");
  std::map<std::string, SelectedFault> sorted;
  for (const SelectedFault& fault : selection.all()) sorted.emplace(fault.word, fault);
  for (const auto& [word, fault] : sorted) rules.add_disk_fault(fault);
  if (kills || cuts_power || selection.has(NemesisKind::disk_error)) {
    // Other threads can overtake an fsync only if that takes time.
    const Value latency = range_value(milliseconds(1), milliseconds(10));
    scenario.set("disk", Value::object().with("latency", Value::object().with("uniform", latency)));
  }
  if (selection.has(NemesisKind::pause)) rules.add_stops("pause", "majority");
  if (selection.has(NemesisKind::clock)) {
    const Value jump =
        Value::object().with("target", Value::string("any")).with("jump", rules.tenths(-10, 10));
    rules.add(Value::object().with("clock", jump), 5, 8);
    scenario.set("clocks",
                 Value::object().with("skew", range_value(milliseconds(-500), milliseconds(500))));
  }
  if (nemesis.cluster != nullptr) add_maintenance(nemesis.faults, *nemesis.cluster, rules);
  if (cuts_power) rules.add_torn_writes("crash");
  if (selection.has(NemesisKind::delay)) rules.add_delays(nemesis.cluster != nullptr);
  if (selection.has(NemesisKind::reset)) rules.add_resets();
  if (selection.has(NemesisKind::stall)) rules.add_stalls();
  if (kills && !nemesis.rules.has(quirk::kills_cut_no_write)) rules.add_torn_writes("kill");
  if (selection.has(NemesisKind::disk_error) && !nemesis.rules.has(quirk::reads_never_fail))
    rules.add_read_errors();
  if (is_for_job(nemesis)) add_long_faults(nemesis, rules);
  if (selection.is_exact()) rules.add_story_faults();
  if (selection.has(NemesisKind::thread_switch)) rules.add_switches();
  for (const SelectedFault& fault : selection.all()) {
    const NemesisKind kind = fault.row->kind;
    if (kind == NemesisKind::loss || kind == NemesisKind::duplicate)
      apply_settings(scenario, {"/network/" + word_for_kind(kind) + "=5%"});
  }
}

bool file_lists(const Nemesis& nemesis, NemesisKind kind) {
  return nemesis.cluster != nullptr &&
         FaultSelection(nemesis.cluster->nemesis, TestSubject::cluster,
                        defined_fault_words(*nemesis.cluster))
             .has(kind);
}

// Most of these faults only delay a program or lose its messages. A correct server may keep its
// data in memory, so it is restarted only if it stores its state, or its cluster file asks for
// that.
std::vector<std::string> faults_of_auto(const Nemesis& nemesis, NemesisRules& rules) {
  std::vector<std::string> out;
  if (nemesis.nodes > 1) out.emplace_back("partition");
  if (nemesis.requires_availability) return out;
  out.insert(out.end(), {"pause", "delay", "stall"});
  if (nemesis.cluster != nullptr) out.emplace_back("reset");
  const auto add = [&](NemesisKind kind, const char* action,
                       const std::vector<std::string>& names) {
    const bool is_for_all = file_lists(nemesis, kind) || names.size() == nemesis.nodes;
    if (nemesis.faults.has(kind) || (!is_for_all && names.empty())) return;
    out.emplace_back(kind == NemesisKind::power_loss ? "power-loss" : "process-kill");
    if (!is_for_all) rules.restrict_to(action, names);
  };
  add(NemesisKind::process_kill, "kill", nemesis.state.stored);
  add(NemesisKind::power_loss, "crash", nemesis.state.synced);
  return out;
}

}  // namespace

std::vector<std::string> defined_fault_words(const ClusterDefaults& file) {
  std::vector<std::string> out;
  out.reserve(file.versions.size() + 1 + file.admin_tasks.size());
  for (const std::string& version : file.versions) out.push_back("upgrade=" + version);
  if (!file.versions.empty()) out.push_back("upgrade=" + std::string(kInitialVersion));
  for (const auto& task : file.admin_tasks) out.push_back("admin=" + task.name);
  return out;
}

std::vector<std::string> untried_faults(const Scenario& scenario,
                                        const std::map<std::string, uint64_t>& injected) {
  std::vector<Action> actions;
  for (const bool of_swarm : {false, true}) {
    const std::vector<FaultRule>& rules = of_swarm ? scenario.swarm.rules : scenario.faults;
    for (size_t place = 0; place < rules.size(); ++place) {
      const auto runs = injected.find(fault_rule_label(of_swarm, place, rules[place]));
      if (runs != injected.end() && runs->second > 0) actions.push_back(rules[place].action);
    }
  }
  return faults_not_among(actions, scenario.nodes);
}

Value duration_value(Duration duration) { return Value::string(format_duration(duration)); }

Value range_value(Duration lowest, Duration highest) {
  return Value::array({duration_value(lowest), duration_value(highest)});
}

bool needs_stored_state(const Nemesis& nemesis) {
  const auto is_open = [&](NemesisKind kind) {
    return !nemesis.faults.has(kind) && !file_lists(nemesis, kind);
  };
  return nemesis.faults.has(NemesisKind::automatic) && !nemesis.requires_availability &&
         (is_open(NemesisKind::process_kill) || is_open(NemesisKind::power_loss));
}

void add_nemesis(Value& scenario, const Nemesis& nemesis) {
  NemesisRules rules(nemesis);
  add_named_faults(scenario, nemesis, rules);
  if (nemesis.faults.has(NemesisKind::automatic)) {
    std::vector<std::string> words = faults_of_auto(nemesis, rules);
    std::erase_if(words, [&](const std::string& word) { return nemesis.faults.has_word(word); });
    Nemesis sampled = nemesis;
    sampled.faults = {words,
                      nemesis.cluster != nullptr ? TestSubject::cluster : TestSubject::workload};
    rules.begin_sampled_rules();
    add_named_faults(scenario, sampled, rules);
  }
  scenario.set("faults", rules.take());
}

}  // namespace ordain::programs
