// Everybody who takes part in a run for real, from its first moment to its verdict.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "tools/live/lines.h"
#include "tools/live/live.h"
#include "tools/live/process.h"
#include "tools/live/shadow.h"
#include "tools/live/striker.h"

namespace ordain::live {

class Stage {
 public:
  Stage(const Scenario& scenario, const Registry& registry, uint64_t seed,
        const LiveOptions& options);

  LiveResult play();

 private:
  struct Actor {
    std::shared_ptr<Process> process;            // null: there is none
    bool wanted = true;                          // up
    bool killed = false;                         // its process is about to end
    std::shared_ptr<const FaultNote> stop_note;  // of the crash that is ending its process
    bool began = false;                          // and has said so
    uint32_t lives = 0;                          // that began
    DiskState disk = DiskState::none;
    Reached last{};  // of this life
    // What faults have made of its machine, for every life.
    DiskConfig disk_faults;
    bool forgets = false;  // its disk may lose what it acknowledged
    std::optional<ClockFault> clock;
    std::optional<Slowness> slowness;
  };

  void launch(NodeId node);
  void hear(NodeId node, const News& report);
  void on(NodeId node, const Listens& listens);
  void on(NodeId node, const Told& told);
  void on(NodeId node, const Did& did);
  void on(NodeId node, const Happened& happened);
  void on(NodeId node, const Reached& reached);
  void on(NodeId node, const Looks& looks);
  void on(NodeId node, const Broke& broke);
  void ended(NodeId node, const std::string& error);
  void begin();
  void read_typed_lines();
  void strike(const std::string& line);
  bool has_shown_typed_faults();
  void change_links();

  void tick();
  void advance_paused_nodes(Time until);
  void act(const TraceEvent& event);
  void direct(Time until);
  void kill(NodeId node);
  void restart(NodeId node);
  void set_disk(NodeId node, DiskConfig faults);
  bool may_forget(NodeId node);
  void repair_machines(Time at);
  std::vector<NodeId> core() const;
  bool over();
  bool machine_is_busy(Duration time) const;
  Time now() const;
  // Whoever does not listen yet is told when it does.
  void order(NodeId node, const Order& order);
  void order_all(const Order& order);
  void count(const Reached& last);

  const Scenario& scenario_;
  const LiveOptions& options_;
  uint64_t seed_;
  Cast cast_;
  Catalogue catalogue_;
  std::vector<std::map<uint64_t, const FactType*>> facts_;  // by group and tag
  DiskConfig disk_config_;
  std::shared_ptr<Mailboxes> mailboxes_;
  Run director_;
  Judge judge_;
  Secret secret_;

  boost::asio::io_context io_;
  boost::asio::steady_timer next_tick_;
  std::vector<Actor> actors_;  // by node
  Ports ports_;
  std::optional<int64_t> origin_;
  Striker striker_;
  std::optional<Lines> hand_;
  std::optional<Time> input_end_;
  std::optional<Time> steady_since_;  // after the input's end: no process is starting or dying
  bool healing_ = false;
  MessageCounts messages_;
  std::map<std::string, uint64_t> disk_fault_counts_;
  Duration late_;  // that nodes were since the healing
  uint64_t writes_ = 0;
  Duration writing_;
  std::string trouble_;  // of a node that could not even begin
};

}  // namespace ordain::live
