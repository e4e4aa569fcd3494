#include "tools/live/stage.h"

#include <algorithm>
#include <random>

#include "sim/base/error.h"
#include "sim/base/hash.h"
#include "sim/scenario/payloads.h"
#include "sim/scenario/prepared_run.h"
#include "tools/live/turn.h"

namespace ordain::live {
namespace {

constexpr int64_t kMostBounds = 6;  // for progress, with a machine that has other things to do

Secret draw_secret() {
  std::random_device device;
  const auto word = [&] { return uint64_t{device()} << 32 | device(); };
  return {word(), word()};
}

size_t nodes_in(const Cast& cast) {
  size_t out = 0;
  for (const auto& table : cast.tables) out += table->size();
  return out;
}

// Only faults are of interest there, and they go on after a violation.
RunOptions director_options() {
  RunOptions out;
  out.record_trace = true;
  out.stop_at_violation = false;
  return out;
}

}  // namespace

Stage::Stage(const Scenario& scenario, const Registry& registry, uint64_t seed,
             const LiveOptions& options)
    : scenario_(scenario),
      options_(options),
      seed_(seed),
      cast_(make_cast(make_run_spec(scenario, registry))),
      catalogue_(payloads_of(cast_)),
      disk_config_(prepare_run(scenario, registry).spec.disk),
      mailboxes_(std::make_shared<Mailboxes>(nodes_in(cast_))),
      director_(with_shadows(prepare_run(scenario, registry).spec, mailboxes_), seed,
                director_options()),
      judge_(prepare_run(scenario, registry).spec, director_.world(), options.judge),
      secret_(draw_secret()),
      next_tick_(io_),
      striker_(director_.world()) {
  for (const ScenarioGroup& group : scenario.groups) {
    auto& facts = facts_.emplace_back();
    for (const FactType* type : registry.find(group.protocol)->facts) facts[type->tag] = type;
  }
  actors_.resize(director_.world().size());
  ports_.of.resize(actors_.size());
  for (NodeId node(0); node.value < actors_.size(); ++node.value) set_disk(node, disk_config_);
}

Time Stage::now() const { return {origin_ ? steady_now() - *origin_ : 0}; }

LiveResult Stage::play() {
  for (NodeId node(0); node.value < actors_.size(); ++node.value) launch(node);
  while (!over()) {
    if (options_.hand.lines >= 0 && !hand_ && judge_.settled() > Time{}) read_typed_lines();
    io_.run_one();
  }
  RunResult out = judge_.finish();
  for (const Actor& actor : actors_) count(actor.last);
  out.seed = seed_;
  out.messages = messages_;
  out.faults = director_.world().fault_counts();
  out.faults.merge(disk_fault_counts_);
  out.struck = director_.world().struck();
  return {std::move(out), writes_, writing_};
}

// Safety is judged until the end of the scenario, and then, if it asks for that, progress.
bool Stage::over() {
  if (judge_.found_violation()) return true;
  const bool is_interrupted = options_.stopped && options_.stopped();
  if (input_end_ || is_interrupted) {
    if (!is_interrupted && !has_shown_typed_faults()) return false;
    judge_.give_up("the run was stopped early, with no violation so far");
    return true;
  }
  const Time end{scenario_.duration.ns};
  if (!scenario_.liveness.on) return judge_.settled() >= end;
  if (!judge_.healed()) return false;
  if (judge_.goals_reached()) return true;
  if (!director_.why_no_progress().empty()) {
    judge_.give_up(director_.why_no_progress());
    return true;
  }
  const Duration bound = scenario_.liveness.bound, waited = judge_.settled() - end;
  if (waited < bound || (machine_is_busy(waited) && waited < bound * kMostBounds)) return false;
  if (machine_is_busy(waited)) {
    judge_.give_up("liveness could not be checked: this machine is too busy");
  } else {
    judge_.miss_goals();
  }
  return true;
}

// While progress is asked for, the nodes wait for a processor for more than a quarter of the time.
bool Stage::machine_is_busy(Duration time) const {
  const auto up = static_cast<int64_t>(actors_.size()) -
                  std::count(ports_.of.begin(), ports_.of.end(), uint16_t{0});
  return late_.ns * 4 > time.ns * up;
}

void Stage::launch(NodeId node) {
  Actor& actor = actors_[node.value];
  const Begin begin{node,
                    actor.lives++,
                    actor.disk,
                    actor.disk_faults,
                    hash_of(write_scenario(scenario_.tree)),
                    seed_,
                    secret_,
                    options_.folder,
                    options_.records,
                    options_.tells_all,
                    options_.audience.state != nullptr};
  judge_.reached(node, now());
  actor.process = Process::start(io_, catalogue_, options_.command(cast_.groups.name(node)),
                                 {[this, node](const News& report) { hear(node, report); },
                                  [this, node](const std::string& error) { ended(node, error); }});
  actor.process->order(begin);
}

void Stage::hear(NodeId node, const News& report) {
  std::visit([&](const auto& one) { on(node, one); }, report);
}

void Stage::on(NodeId node, const Listens& listens) {
  Actor& actor = actors_[node.value];
  actor.disk = DiskState::kept;
  ports_.of[node.value] = listens.port;
  if (origin_) {
    order_all(ports_);
    actor.process->order(link_faults(director_.world().network(), director_.world().size()));
    actor.process->order(actor.disk_faults);
    if (actor.clock) actor.process->order(*actor.clock);
    if (actor.slowness) actor.process->order(*actor.slowness);
    actor.process->order(Go{*origin_});
  } else if (std::find(ports_.of.begin(), ports_.of.end(), 0) == ports_.of.end()) {
    begin();
  }
}

// Everybody listens: time begins.
void Stage::begin() {
  order_all(ports_);
  change_links();
  origin_ = steady_now();
  order_all(Go{*origin_});
  tick();
}

// Every node has reported, so it can be hit. Earlier lines have waited in the descriptor.
void Stage::read_typed_lines() {
  if (options_.hand.ready) options_.hand.ready();
  hand_.emplace(io_, options_.hand.lines,
                Lines::Hears{[this](const std::string& line) { strike(line); },
                             [this] { input_end_ = now(); }});
}

void Stage::strike(const std::string& line) {
  const Hand& hand = options_.hand;
  const auto changed_nothing = [&](std::string_view why) {
    if (hand.changed_nothing) hand.changed_nothing(line, std::string(why));
  };
  const Time at = now();
  direct(at);
  if (healing_) return changed_nothing("the scenario's duration is over; raise --duration");
  const std::optional<FaultRule> fault = hand.fault(line, at);
  if (!fault) return;
  const World& world = director_.world();
  const size_t index = world.struck().size();
  striker_.strike(*fault, at);  // the next tick applies its events
  if (world.struck().size() == index) return changed_nothing("it matched no node or link");
  if (!world.struck()[index].changed) changed_nothing(fault->action.text().in_vain);
  if (striker_.exceeded_max_down() && hand.exceeded_max_down) hand.exceeded_max_down(line);
}

// A crash or restart is shown once its process has ended or begun, and all nodes have reported up
// to that time. A node that hangs must not keep the run from ending.
bool Stage::has_shown_typed_faults() {
  constexpr Duration kLongestWait = seconds(10);
  if (input_end_ && now() - *input_end_ > kLongestWait) return true;
  for (NodeId node(0); node.value < actors_.size(); ++node.value) {
    const Actor& actor = actors_[node.value];
    const bool is_starting = actor.process && !actor.began && !director_.world().is_paused(node);
    if (!is_starting && !actor.killed) continue;
    steady_since_.reset();
    return false;
  }
  if (!steady_since_) steady_since_ = now();
  return judge_.settled() > *steady_since_;
}

void Stage::change_links() {
  const Network& links = director_.world().network();
  LinkFaults faults = link_faults(links, director_.world().size());
  faults.healed = healing_;
  order_all(faults);
  if (options_.audience.links) options_.audience.links(links, director_.world().size());
}

void Stage::on(NodeId node, const Told& told) {
  const auto& known = facts_[told.channel];
  const auto type = known.find(told.type);
  if (type == known.end()) {
    throw InternalError(cast_.groups.name(node) +
                        " reports a fact that is not listed in its protocol's `facts`");
  }
  TraceEvent event;
  event.time = told.time;
  event.kind = EventKind::fact;
  event.channel = told.channel;
  event.node = node;
  event.fact = {type->second, told.words};
  (*mailboxes_)[node.value].push_back({told.channel, event.fact});
  judge_.hear(std::move(event));
}

void Stage::on(NodeId node, const Did& did) {
  TraceEvent event;
  event.time = did.time;
  event.kind = EventKind::operation;
  event.channel = did.channel;
  event.node = node;
  event.op = did.op;
  judge_.hear(std::move(event));
}

void Stage::on(NodeId node, const Happened& happened) {
  TraceEvent event;
  event.time = happened.time;
  event.kind = happened.kind;
  event.detail = happened.detail;
  event.channel = happened.channel;
  event.node = node;
  event.peer = happened.peer;
  event.a = happened.a;
  event.b = happened.b;
  event.payload = happened.payload;
  if (event.kind == EventKind::start) actors_[node.value].began = true;
  if (event.kind == EventKind::disk_fault)
    ++disk_fault_counts_[std::string(enum_name(static_cast<DiskFault>(event.detail)))];
  // What a sender lost is missed where it would have arrived.
  if (event.kind == EventKind::drop) std::swap(event.node, event.peer);
  judge_.hear(std::move(event));
}

void Stage::on(NodeId node, const Reached& reached) {
  judge_.reached(node, reached.time);
  actors_[node.value].last = reached;
  if (judge_.healed()) late_ += Duration{reached.late};
}

void Stage::on(NodeId node, const Looks& looks) {
  options_.audience.state(node, looks.time, looks.state);
}

void Stage::on(NodeId node, const Broke& broke) {
  if (broke.environment && origin_) {
    throw InputError(scenario_.source,
                     Problem{"", cast_.groups.name(node) + " cannot continue: " + broke.what, "",
                             "the protocol is not at fault; check disk space and files, and run "
                             "it again"});
  }
  trouble_ = broke.what;
  judge_.broken(node, broke.what, now());
}

void Stage::count(const Reached& last) {
  messages_.sent += last.sent;
  messages_.delivered += last.delivered;
  messages_.dropped += last.dropped;
  messages_.duplicated += last.duplicated;
  messages_.lost += last.lost;
  writes_ += last.syncs;
  writing_ += Duration{last.syncing};
}

// Killed as the scenario says, by hand, or by an error of its own.
void Stage::ended(NodeId node, const std::string& error) {
  Actor& actor = actors_[node.value];
  // Until it listens, a process only reads its scenario and opens its files.
  if (!error.empty() && !actor.killed) on(node, Broke{error, ports_.of[node.value] == 0});
  actor.process.reset();
  count(std::exchange(actor.last, {}));
  ports_.of[node.value] = 0;
  order_all(ports_);
  if (std::exchange(actor.began, false)) {  // else it was killed while it started
    TraceEvent event;
    event.time = now();
    event.kind = EventKind::crash;
    event.note = std::exchange(actor.stop_note, nullptr);
    event.node = node;
    judge_.hear(std::move(event));
  }
  judge_.reached(node, Time::max());
  if (!origin_) {
    throw InputError(
        scenario_.source,
        Problem{"", cast_.groups.name(node) + " could not start: " + trouble_, "", ""});
  }
  if (!std::exchange(actor.killed, false)) {
    director_.world().crash(node);
  } else if (actor.wanted) {
    launch(node);
  }
}

void Stage::order(NodeId node, const Order& order) {
  Actor& actor = actors_[node.value];
  if (ports_.of[node.value] != 0 && actor.process) actor.process->order(order);
}

void Stage::order_all(const Order& order) {
  for (NodeId node(0); node.value < actors_.size(); ++node.value) this->order(node, order);
}

}  // namespace ordain::live
