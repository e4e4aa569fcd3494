#include "tools/programs/stored_state.h"

#include <sys/stat.h>

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/interrupted.h"
#include "sim/core/file_report.h"
#include "tools/programs/runner/files/file_call_watch.h"

namespace ordain::programs {
namespace {

// What one server has done with its files, by inode.
class ServerFileUse {
 public:
  // A server may hold its writes in a buffer, so a file that is still empty can be its state too.
  void take(const FileChange& change, bool is_serving, bool is_restarted) {
    if (change.kind == FileChangeKind::sync) synced_.insert(change.inode);
    syncs_all_ = syncs_all_ || change.kind == FileChangeKind::sync_all;
    const bool is_write = change.kind == FileChangeKind::write;
    if (change.kind == FileChangeKind::resize && is_restarted && appended_.contains(change.inode)) {
      candidates_.erase(change.inode);
      state_.erase(change.inode);
    }
    if (is_restarted) return;
    if (is_write && is_serving) appended_.erase(change.inode);
    if (is_write && !is_serving && !appended_.contains(change.inode)) {
      candidates_.erase(change.inode);
    } else if (is_write || (change.kind == FileChangeKind::create && S_ISREG(change.mode))) {
      candidates_.insert(change.inode);
    }
  }

  // A journal may get only its header before the first kill. A pid file may be appended to as
  // well, but each start truncates it.
  void note_append(uint64_t inode) {
    appended_.insert(inode);
    candidates_.insert(inode);
  }

  // A scratch file is written again before it is read.
  void take_after_restart(const runner::FileCall& call) {
    if (candidates_.contains(call.read_inode)) state_.insert(call.read_inode);
    candidates_.erase(call.written_inode);
  }

  bool may_store_state() const { return !candidates_.empty() || stores_state(); }
  bool stores_state() const { return !state_.empty(); }
  bool syncs_state() const {
    return std::ranges::any_of(
        state_, [&](uint64_t inode) { return syncs_all_ || synced_.contains(inode); });
  }

 private:
  std::set<uint64_t> candidates_, state_, synced_;
  std::set<uint64_t> appended_;  // before the work, and not written during it
  bool syncs_all_ = false;
};

}  // namespace

StoredState observe_stored_state(const Registry& registry, const Scenario& scenario,
                                 Duration killed, Duration startup, const api::Control& control) {
  PreparedRun prepared = api::prepare(registry, scenario, 1);
  prepared.spec.swarm = {};
  std::map<std::string, ServerFileUse> servers;
  bool is_serving = false, is_restarted = false, is_done = false;
  const runner::FileCallWatch watch([&](const runner::FileCall& call) {
    if (!is_serving && call.is_append) servers[call.node].note_append(call.written_inode);
    const auto server = servers.find(call.node);
    if (is_restarted && server != servers.end()) server->second.take_after_restart(call);
  });
  api::RunOptions options;
  options.control = control;
  options.control.stop = [&] { return is_done || control.stopped(); };
  options.on_event = [&](const TraceEvent& event) {
    is_serving = is_serving || event.kind == EventKind::operation;
    if (!is_restarted && event.note != nullptr && event.time.ns >= killed.ns) {
      is_restarted = true;
      is_done = std::ranges::none_of(
          servers, [](const auto& each) { return each.second.may_store_state(); });
    }
    is_done = is_done || event.time.ns > (killed + startup).ns;
    if (!event.files) return;
    for (const FileReport& report : *event.files) {
      if (!scenario.nodes.is_server(report.node)) continue;
      for (const FileChange& change : report.calls)
        servers[scenario.nodes.name(report.node)].take(change, is_serving, is_restarted);
    }
  };
  try {
    api::run(registry, prepared, options);
  } catch (const Interrupted&) {
    if (!is_done || control.stopped()) throw;
  }
  StoredState out;
  for (const auto& [name, use] : servers) {
    if (const auto node = scenario.nodes.find(name); !node || !scenario.nodes.is_server(*node))
      continue;
    if (use.stores_state()) out.stored.push_back(name);
    if (use.syncs_state()) out.synced.push_back(name);
  }
  return out;
}

}  // namespace ordain::programs
