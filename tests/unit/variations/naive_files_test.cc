// Compares the search of a story with a naive enumeration of scenario files. That one writes JSON,
// reads traces, and keeps each candidate fault that takes effect.
#include <gtest/gtest.h>

#include <algorithm>
#include <csignal>
#include <set>

#include "sim/base/text.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/variations/story_search.h"
#include "sim/scenario/add_nodes.h"

namespace ordain::variations {
namespace {

BOOST_DEFINE_ENUM_CLASS(TraderTimer, begin)
BOOST_DEFINE_ENUM_CLASS(TraderArea, first, second)

struct Offer {};
struct Receipt {};
struct Reminder {};
BOOST_DESCRIBE_STRUCT(Offer, (), ())
BOOST_DESCRIBE_STRUCT(Receipt, (), ())
BOOST_DESCRIBE_STRUCT(Reminder, (), ())

struct TraderConfig {
  bool exits = false, shares = false, counts = false;
};

struct SharedCount {
  std::shared_ptr<int> value = std::make_shared<int>();
  void encode(Encoder& /*out*/) const {}
  void write_json(JsonWriter& out) const { out.null(); }
};

// n1 sends one offer. n2 fails at a copy that arrives after a restart, which needs two faults.
struct Trader {
  using Config = TraderConfig;
  using Messages = std::variant<Offer, Receipt, Reminder>;
  using Timer = TraderTimer;
  using Area = TraderArea;
  using Records = std::variant<Offer>;
  using Ctx = Context<Trader>;

  bool has_restarted = false, had_offer = false, has_offer = false;
  SharedCount timeouts;

  Trader(const Config&, NodeId) {}
  static Trader recover(const Config& config, NodeId self, const Durable& disk) {
    Trader out(config, self);
    out.has_restarted = true;
    out.had_offer = disk.find<Offer>(Area::first) != nullptr;
    return out;
  }
  void on_start(Ctx& ctx) const {
    if (ctx.self() == NodeId(0) && !has_restarted) ctx.set_timer(Timer::begin, milliseconds(1));
  }
  void on_timer(Timer, Ctx& ctx) {
    ctx.put(Area::first, Offer{});
    ctx.put(Area::second, Offer{});
    ctx.send(NodeId(1), Offer{});
    ctx.send(NodeId(0), Reminder{});
    if (ctx.config().shares && ++*timeouts.value > 1) ctx.send(NodeId(1), Reminder{});
    if (ctx.config().counts && ++*timeouts.value > 1) throw std::runtime_error("a second timeout");
  }
  void on(const Offer&, NodeId from, Ctx& ctx) {
    if (had_offer && ctx.config().exits) std::raise(SIGXCPU);  // no child stands in for this
    if (had_offer) throw std::runtime_error("the offer is accepted twice");
    if (std::exchange(has_offer, true)) return;
    ctx.put(Area::first, Offer{});
    ctx.send(from, Receipt{});
  }
  void on(const Receipt&, NodeId, Ctx&) {}
  void on(const Reminder&, NodeId, Ctx&) {}
};
BOOST_DESCRIBE_STRUCT(Trader, (), (has_restarted, had_offer, has_offer, timeouts))

const Registry& traders() {
  static const Registry registry = [] {
    Protocol protocol;
    protocol.name = "trade";
    protocol.about = "Sends one offer.";
    protocol.tolerates.max_down = 1;
    protocol.config = Table<TraderConfig>("trade")
                          .field("exits", &TraderConfig::exits, "how it fails")
                          .field("shares", &TraderConfig::shares, "whether its copies interfere")
                          .field("counts", &TraderConfig::counts, "whether its copies fail")
                          .share();
    protocol.build = [](const ClusterPlan& plan) {
      std::vector<std::unique_ptr<NodeTable>> out;
      add_nodes<Trader>(std::static_pointer_cast<const TraderConfig>(plan.config), plan.servers,
                        out);
      return out;
    };
    Registry out;
    out.add(std::move(protocol));
    return out;
  }();
  return registry;
}

constexpr Time kStoryEnd{milliseconds(40).ns};
constexpr const char* kSlowDisk = R"("disk": {"latency": "100us"}, "seed": 5,)";

Scenario trade_story(const std::string& keys) {
  return load_scenario(
      R"({"protocol": "trade", "nodes": 2, )" + keys +
          R"("events": [{"never": {"sent": "Offer", "to": "n1"}, "for": "40ms"}]})",
      "trade.json", traders());
}

struct NaiveFile {
  std::vector<std::string> faults{}, overrides{};
  std::pair<int64_t, uint64_t> position{-1, 0};  // of its last fault: a time and an event
  RunResult result{};
};

class NaiveEnumeration {
 public:
  NaiveEnumeration(std::string keys, Duration length)
      : keys_(std::move(keys)), length_('"' + format_duration(length) + '"') {
    run(files_.emplace_back());
  }

  const std::vector<NaiveFile>& add_fault() {
    for (const NaiveFile& parent : std::exchange(files_, {})) {
      std::set<std::pair<int64_t, uint32_t>> instants;
      for (const TraceEvent& event : parent.result.trace) {
        if (event.time > kStoryEnd) break;
        if (event.kind == EventKind::send && event.node != event.peer) vary_message(parent, event);
        using enum EventKind;
        if (std::set{start, deliver, timer, durable}.contains(event.kind))
          instants.emplace(event.time.ns, event.node.value);
      }
      for (const auto& [time, node] : instants) vary_instant(parent, time, node);
      crash(parent, 0, R"("when": {"step": "begin"})");  // it sends the reminder
      if (keys_ == kSlowDisk) continue;
      crash(parent, 0, R"("when": {"step": "begin", "after_writes": 0})");
      for (const std::string nth : {"1", "2"})
        crash(parent, 1, R"("when": {"step": "Offer", "after_writes": 0, "nth": )" + nth + "}");
    }
    return files_;
  }

 private:
  static std::string name(uint32_t node) { return node == 0 ? "n1" : "n2"; }

  void run(NaiveFile& file) const {
    const Scenario scenario = trade_story(
        keys_ + R"("disturbed": true, "liveness": true, "max_down": 1, "duration": "540ms",)" +
        R"("faults": [)" + join(file.faults, ",") + R"(], "overrides": {)" +
        join(file.overrides, ",") + "},");
    file.result = prepare_run(scenario, traders()).run({.record_trace = true});
  }

  void vary_message(const NaiveFile& parent, const TraceEvent& send) {
    const std::pair position(send.time.ns, send.number);
    if (position <= parent.position || send.b == 0) return;  // a lost message has no delay
    const std::string site = '"' + name(send.node.value) + ">" + name(send.peer.value) + "#" +
                             std::to_string(send.a) + " ";
    const std::string copy = "duplicate\": 1";
    for (const std::string& text : {std::string("drop\": 1"), "delay\": " + length_, copy,
                                    copy + "," + site + "duplicate_delay\": " + length_}) {
      NaiveFile& file = files_.emplace_back(NaiveFile{parent.faults, parent.overrides, position});
      file.overrides.push_back(site + text);
      run(file);
    }
  }

  void vary_instant(const NaiveFile& parent, int64_t time, uint32_t node) {
    const std::pair<int64_t, uint64_t> position(time, 1'000'000 + node);
    bool is_up = false;
    for (const TraceEvent& event : parent.result.trace) {
      if (event.time.ns > time || event.node.value != node) continue;
      is_up = event.kind == EventKind::start || (is_up && event.kind != EventKind::crash);
    }
    if (position <= parent.position || !is_up) return;
    const std::string at = R"("at": ")" + std::to_string(time + 1) + "ns\"";
    const std::string begin = "{" + at + ", \"for\": " + length_;
    for (const std::string& end : {R"(, "pause": ")" + name(node) + "\"}",
                                   R"(, "partition": {"isolate": ")" + name(node) + "\"}}"}) {
      NaiveFile& file = files_.emplace_back(NaiveFile{parent.faults, parent.overrides, position});
      file.faults.push_back(begin + end);
      run(file);
    }
    crash(parent, node, at, position);
  }

  // Raises the number of lost writes until the run stays the same.
  void crash(const NaiveFile& parent, uint32_t node, const std::string& trigger,
             std::optional<std::pair<int64_t, uint64_t>> position = {}) {
    const std::string action = R"(, "crash": ")" + name(node) + R"(", "for": )";
    const size_t nth = 1 + crashes_in(parent, node).size();
    const std::string site = "\"disk " + name(node) + "#" + std::to_string(nth) + " lost\": ";
    for (const std::string& length : {length_, std::string("\"1ns\"")}) {
      for (int lost = 0;; ++lost) {
        NaiveFile file{parent.faults, parent.overrides};
        file.faults.push_back(join({"{", trigger, action, length, "}"}, ""));
        file.overrides.push_back(site + std::to_string(lost));
        run(file);
        const std::vector<StruckFault>& struck = file.result.struck;
        if (struck.size() < file.faults.size() || crashes_in(file, node).size() < nth ||
            struck.back().id.rule != parent.faults.size() || struck.back().time > kStoryEnd)
          return;
        file.position = position ? *position : crashes_in(file, node).at(nth - 1);
        if (file.position <= parent.position) return;
        if (lost > 0 && file.result.digest == files_.back().result.digest) break;
        files_.push_back(std::move(file));
      }
    }
  }

  // Returns the position of the last handler before each crash.
  static std::vector<std::pair<int64_t, uint64_t>> crashes_in(const NaiveFile& file,
                                                              uint32_t node) {
    std::vector<std::pair<int64_t, uint64_t>> out;
    std::pair<int64_t, uint64_t> handler;
    for (const TraceEvent& event : file.result.trace) {
      if (event.node.value != node || event.time > kStoryEnd) continue;
      if (event.kind == EventKind::deliver || event.kind == EventKind::timer)
        handler = {event.time.ns, event.number};
      if (event.kind == EventKind::crash) out.push_back(handler);
    }
    return out;
  }

  std::string keys_, length_;
  std::vector<NaiveFile> files_;
};

void expect_naive_placements(const std::string& keys) {
  const VariedStory story(trade_story(keys), traders());
  const StorySearchResult found = search_story(story, {});
  ASSERT_EQ(found.coverage.levels.size(), 2U);
  NaiveEnumeration naive(keys, story.length());
  for (const size_t faults : {1, 2}) {
    std::multimap<std::pair<std::string, Verdict>, std::string> files;
    size_t violations = 0;
    for (const NaiveFile& file : naive.add_fault()) {
      files.emplace(std::pair(file.result.digest.hex(), file.result.verdict),
                    join(file.faults, " ") + join(file.overrides, " "));
      violations += file.result.violations.size();
    }
    EXPECT_EQ(violations > 0, faults == 2);
    EXPECT_EQ(found.coverage.levels[faults - 1].placements, files.size());
    testing::Test::RecordProperty("placements_" + std::to_string(faults),
                                  std::to_string(files.size()));
    VariationCursor cursor(story, faults);
    VariationRunner runner(story);
    while (const std::optional<Variation> variation = cursor.next()) {
      const RunSummary summary = runner.run(*variation).summary;
      const Groups& nodes = story.workload().scenario.nodes;
      EXPECT_FALSE(files.extract({summary.digest.hex(), summary.verdict}).empty())
          << "no file has: " << placement_text(variation->front(), story.length(), nodes) << "; "
          << placement_text(variation->back(), story.length(), nodes);
    }
    for (const auto& [outcome, text] : files) ADD_FAILURE() << "the search misses " << text;
  }
}

TEST(StorySearch, VisitsThePlacementsOfNaiveFiles) { expect_naive_placements(""); }
TEST(StorySearch, DoesSoWithDiskLatency) { expect_naive_placements(kSlowDisk); }

TEST(StorySearch, NoticesStateThatCopiesShare) {
  for (const std::string config : {"{}", R"({"shares": true})", R"({"counts": true})"}) {
    const VariedStory story(trade_story(R"("config": )" + config + ","), traders());
    const StorySearchResult found = search_story(story, {.budget = {.faults = 1}});
    EXPECT_EQ(found.outcome.nondeterministic.empty(), config == "{}") << config;
  }
}

TEST(StorySearch, EachVariationHasARepro) {
  const VariedStory story(trade_story(""), traders());
  VariationCursor cursor(story, 1);
  while (const std::optional<Variation> variation = cursor.next()) {
    std::vector<Placement> further;
    RunSummary summary = story.run(*variation, &further).summary;
    story.add_choices(*variation, {}, {}, summary);
    const Value tree = make_campaign_repro(story.workload().scenario, traders(), summary);
    const Scenario repro = load_scenario(write_scenario(tree), "repro.json", traders());
    EXPECT_EQ(prepare_run(repro, traders()).run().digest.hex(), summary.digest.hex());
  }
}

TEST(StorySearch, SurvivesARunThatEndsItsProcess) {
  const VariedStory throws(trade_story(""), traders());
  const VariedStory exits(trade_story(R"("config": {"exits": true},)"), traders());
  const StorySearchResult found = search_story(exits, {.workers = {3}});
  EXPECT_EQ(found.coverage.runs(), search_story(throws, {}).coverage.runs());
  auto [variation, summary] = found.failure.value();
  ASSERT_TRUE(is_lost(summary));
  exits.add_choices(variation.value(), {}, {}, summary);
  const Scenario repro = read_scenario(
      make_campaign_repro(exits.workload().scenario, traders(), summary), "repro.json", traders());
  EXPECT_TRUE(replay_lost(repro, traders(), read_repro(repro)));
}

}  // namespace
}  // namespace ordain::variations
