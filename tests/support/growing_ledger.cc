#include "tests/support/growing_ledger.h"

#include <map>
#include <set>
#include <variant>

#include "sim/check/hears.h"
#include "sim/core/context.h"
#include "sim/scenario/add_nodes.h"

namespace ordain::test {
namespace growing_ledger {
namespace {

struct Entry {
  uint64_t number = 0;
};
struct Booked {
  uint64_t id = 0;
};
struct Ledger {
  std::map<uint64_t, int64_t> times;  // by id
};
BOOST_DESCRIBE_STRUCT(Entry, (), (number))
BOOST_DESCRIBE_STRUCT(Booked, (), (id))
BOOST_DESCRIBE_STRUCT(Ledger, (), (times))
BOOST_DEFINE_ENUM_CLASS(LedgerArea, state)
BOOST_DEFINE_ENUM_CLASS(LedgerTimer, think, retry)

struct LedgerConfig {
  Duration retention = seconds(120);
  bool forgets = false;
};

struct Server {
  using Ctx = Context<Server>;
  using Config = LedgerConfig;
  using Messages = std::variant<Entry>;
  using Area = LedgerArea;
  using Records = std::variant<Ledger>;

  Ledger ledger;

  Server(const Config& /*config*/, NodeId /*self*/) {}
  static Server recover(const Config& config, NodeId self, const Durable& disk) {
    Server out(config, self);
    if (const auto* saved = disk.find<Ledger>(Area::state)) out.ledger = *saved;
    return out;
  }
  void on(const Entry& entry, NodeId from, Ctx& ctx) {
    const uint64_t id = entry.number << 8 | from.value;
    const auto [known, is_new] = ledger.times.emplace(id, ctx.now().ns);
    const bool is_archived = ctx.now().ns - known->second > ctx.config().retention.ns;
    if (is_new || (is_archived && ctx.config().forgets)) {
      ctx.put(Area::state, ledger);
      ctx.fact(Booked{id});
    }
    ctx.send(from, entry);
  }
  BOOST_DESCRIBE_CLASS(Server, (), (ledger), (), ())
};

struct Client {
  using Ctx = Context<Client>;
  using Config = LedgerConfig;
  using Messages = std::variant<Entry>;
  using Timer = LedgerTimer;
  using Area = LedgerArea;
  using Records = std::variant<Entry>;

  Entry last;
  bool waits = false;

  Client(const Config& /*config*/, NodeId /*self*/) {}
  static Client recover(const Config& config, NodeId self, const Durable& disk) {
    Client out(config, self);
    if (const auto* saved = disk.find<Entry>(Area::state)) out.last = *saved;
    return out;
  }
  void report(OpPhase phase, Ctx& ctx) {
    waits = phase == OpPhase::invoke;
    ctx.operation(own_operation(phase, last.number, last));
  }
  static void on_start(Ctx& ctx) { ctx.set_timer(Timer::think, milliseconds(200)); }
  void on_timer(Timer timer, Ctx& ctx) {
    if (timer == Timer::think) {
      ++last.number;
      ctx.put(Area::state, last);
      report(OpPhase::invoke, ctx);
    }
    ctx.send(NodeId(0), last);
    ctx.set_timer(Timer::retry, milliseconds(300));
  }
  void on(const Entry& entry, NodeId /*from*/, Ctx& ctx) {
    if (!waits || entry.number != last.number) return;
    report(OpPhase::ok, ctx);
    ctx.cancel_timer(Timer::retry);
    on_start(ctx);
  }
  BOOST_DESCRIBE_CLASS(Client, (), (last, waits), (), ())
};

struct BookedOnce : Hears<BookedOnce, Booked> {
  static constexpr PropertyText kText{"booked_once", "no entry is booked twice"};
  void on(const Booked& fact, const FactEvent& at, Report& report) {
    if (!ids.insert(fact.id).second) report.violated(name(), "an entry is booked twice", at);
  }
  std::set<uint64_t> ids;
};

Registry make_registry() {
  Protocol protocol;
  protocol.name = "ledger";
  protocol.config = Table<LedgerConfig>("ledger")
                        .field("retention", &LedgerConfig::retention, "when an entry is archived")
                        .field("forgets", &LedgerConfig::forgets, "enables the bug")
                        .share();
  protocol.workloads = {{"book", "each client books one entry after another", nullptr}};
  protocol.facts = fact_types<Booked>();
  protocol.properties = {{"booked_once", "", PropertyKind::always,
                          [](const ClusterPlan&) { return std::make_unique<BookedOnce>(); }}};
  protocol.tolerates.max_down = MaxDown::kUnlimited;
  protocol.build = [](const ClusterPlan& plan) {
    std::vector<std::unique_ptr<NodeTable>> tables;
    add_nodes<Server>(plan.config_as<LedgerConfig>(), plan.servers, tables);
    add_nodes<Client>(plan.config_as<LedgerConfig>(), plan.clients, tables);
    return tables;
  };
  Registry out;
  out.add(protocol);
  return out;
}

}  // namespace
}  // namespace growing_ledger

const Registry& ledger_registry() {
  static const Registry registry = growing_ledger::make_registry();
  return registry;
}

Scenario ledger_scenario(const std::string& retention, std::vector<std::string> settings) {
  settings.push_back("/config/retention=" + retention);
  return load_scenario(
      R"({"name": "ledger", "protocol": "ledger", "nodes": 1, "swarm": "default"})", "ledger.json",
      ledger_registry(), settings);
}

}  // namespace ordain::test
