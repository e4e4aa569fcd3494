// The time in which the explorer's session answers an action in Raft's playground, and the request
// for its events: at the start, and after ten virtual minutes with an action every five seconds.
#include "protocols/builtin.h"
#include "tests/bench/figures.h"
#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tools/explorer/session.h"

namespace ordain::bench {
namespace {

std::string raft_playground() {
  return test::read_text(test::source_dir() + "/scenarios/playgrounds/raft.json");
}

double seconds_for_put(explorer::Session& session, int64_t second) {
  session.answer(R"({"do": "advance", "until_ns": )" + std::to_string(seconds(second).ns) + "}");
  const size_t first = session.columns()->size();
  const double start = cpu_seconds();
  session.answer(R"({"do": "act", "entry": {"put": {"x": )" + std::to_string(second) + "}}}");
  session.answer(R"({"do": "events", "first": )" + std::to_string(first) + R"(, "last": )" +
                 std::to_string(session.columns()->size()) + "}");
  const double used = cpu_seconds() - start;
  SIM_ASSERT(session.columns()->size() > first);
  return used;
}

void play_actions(Figures& figures) {
  const std::string text = raft_playground();
  std::vector<double> first, late;
  for (int round = 0; round < 7; ++round) {
    explorer::Session session(builtin_registry());
    session.answer(R"({"do": "play", "scenario": )" + to_json(text) + "}");
    first.push_back(seconds_for_put(session, 1));
    for (int64_t second = 5; second < 600; second += 5) seconds_for_put(session, second);
    late.push_back(seconds_for_put(session, 600));
  }
  figures.add("play_first_action_ms", 1e3 * median(first), "ms");
  figures.add("play_late_action_ms", 1e3 * median(late), "ms", "after ten minutes and 120 actions");
  figures.add("play_action_ratio", median_ratio(late, first), "times", "of the two", 3);
}

// Returns the time for a request after two virtual seconds, when a leader has been elected.
double seconds_when_idle(const std::string& request, const char* expected) {
  explorer::Session session(builtin_registry());
  session.answer(R"({"do": "play", "until_ns": 2000000000, "scenario": )" +
                 to_json(raft_playground()) + "}");
  const double start = cpu_seconds();
  const std::string response = session.answer(request);
  const double used = cpu_seconds() - start;
  SIM_ASSERT(response.find(expected) != response.npos);
  return used;
}

void play_next_event(Figures& figures) {
  std::vector<double> searches, advances;
  for (int round = 0; round < 21; ++round) {
    searches.push_back(seconds_when_idle(R"({"do": "next_event"})", R"("idle_ns": 5000000000)"));
    advances.push_back(seconds_when_idle(R"({"do": "advance", "until_ns": 7000000000})",
                                         R"("end_ns":7000000000)"));
  }
  figures.add("play_next_event_ratio", median_ratio(searches, advances), "times",
              "of searching five idle seconds to advancing by them", 2);
}

}  // namespace

std::vector<Bench> play_benches() {
  return {{"play_first_action_ms play_late_action_ms play_action_ratio", play_actions},
          {"play_next_event_ratio", play_next_event}};
}

}  // namespace ordain::bench
