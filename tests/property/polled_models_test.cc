// The workloads eventual-kv and jobs, and the sign of a dirty write, against their definitions on
// small random histories. The definitions try all tuples of operations.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <random>

#include "sim/check/verdict/check_judgement.h"
#include "tests/support/samples.h"

namespace ordain::check::polled {
namespace {

struct Call {
  int client = 0;
  std::string f{}, argument = "nil", result = "nil", type = "ok";
  int key = 0;            // 0: none
  bool is_final = false;  // and a probe
  int begin = 0, end = 0;
};
using Calls = std::vector<Call>;

class Dice {
 public:
  explicit Dice(unsigned seed) : engine_(seed) {}
  int below(int n) { return static_cast<int>(engine_() % static_cast<unsigned>(n)); }
  std::string of(const std::vector<std::string>& all) { return all[engine_() % all.size()]; }

 private:
  std::minstd_rand engine_;
};

// Gives the calls their times, so that some neighbours of different clients overlap.
std::string schedule(Calls& calls, Dice& dice) {
  std::map<int, std::string> lines;
  for (size_t i = 0; i < calls.size(); ++i) {
    Call& c = calls[i];
    const bool overlaps =
        i + 1 < calls.size() && calls[i + 1].client != c.client && dice.below(2) == 0;
    c.begin = 10 * static_cast<int>(i);
    c.end = c.begin + (overlaps ? 15 : 1);
    const std::string head = "{:process " + std::to_string(c.client) + " :f :" + c.f +
                             (c.key == 0 ? "" : " :key " + std::to_string(c.key)) +
                             (c.is_final ? " :final? true :probe true" : "");
    lines[c.begin] = head + " :type :invoke :value " + c.argument + "}\n";
    lines[c.end] =
        head + " :type :" + c.type + " :value " + (c.type == "ok" ? c.result : c.argument) + "}\n";
  }
  std::string text;
  for (const auto& [time, line] : lines) text += line;
  return text;
}

template <class Generate, class Define>
void compare(const char* model, const char* property, Generate generate, Define define,
             size_t verdicts) {
  std::map<std::string, int> seen;
  Dice dice(1);
  const int histories = test::sample(500, 2000);
  for (int i = 0; i < histories; ++i) {
    Calls calls = generate(dice);
    verdict::CheckRequest request;
    request.text = schedule(calls, dice);
    request.model = model;
    request.property = property;
    request.reading.nil = Reading::Nil::Observed;
    const verdict::Judgement judged = verdict::judge(request);
    const std::string found = judged.answer == verdict::Answer::Violated
                                  ? judged.anomalies.at(0).name
                                  : name_of(judged.answer);
    ASSERT_EQ(found, define(calls)) << request.text;
    ++seen[found];
  }
  EXPECT_EQ(seen.size(), verdicts);
  for (const auto& [name, times] : seen) EXPECT_GE(times, histories / 100) << name;
}

template <class Fits>
bool some(const Calls& calls, Fits fits) {
  return std::any_of(calls.begin(), calls.end(), fits);
}

Calls store_calls(Dice& dice) {
  Calls out;
  const int keys = 1 + dice.below(2);
  for (int i = 0, n = 6 + dice.below(8); i < n; ++i) {
    Call& c = out.emplace_back(Call{.client = dice.below(2), .key = 1 + dice.below(keys)});
    c.type = dice.of({"ok", "ok", "ok", "ok", "ok", "ok", "fail", "info"});
    if (i < 4 || dice.below(12) == 0) {
      c.f = "write";
      c.argument = c.result = dice.of({"1", "2"});
      c.is_final = dice.below(8) == 0;
    } else {
      c.f = dice.of({"read", "read", "final-read"});
      c.argument = dice.of({":a", ":b"});
      c.result = dice.of({"1", "1", "1", "1", "2", "nil"});
    }
  }
  return out;
}

std::string store_verdict(const Calls& all) {
  const auto is_read = [](const Call& c) { return c.f != "write" && c.type == "ok"; };
  const auto is_promise = [](const Call& c) {
    return c.f == "write" && c.type == "ok" && !c.is_final;
  };
  const auto is_late = [&](const Call& r) {
    return is_read(r) && some(all, [&](auto& w) { return is_promise(w) && w.key == r.key; }) &&
           !some(all, [&](auto& w) { return is_promise(w) && w.key == r.key && w.end > r.begin; });
  };
  const auto decides = [&](const Call& r) { return is_late(r) && r.f == "final-read"; };
  for (const Call& r : all) {
    const auto explains = [&](const Call& w) {
      return w.f == "write" && w.type != "fail" && w.key == r.key && w.argument == r.result &&
             w.begin < r.end;
    };
    if (is_read(r) && r.result != "nil" && !some(all, explains)) return "unexpected";
  }
  if (some(all, [&](auto& r) { return decides(r) && r.result == "nil"; })) return "lost";
  for (const Call& a : all) {
    for (const Call& b : all) {
      if (decides(a) && decides(b) && a.key == b.key && a.result != b.result) return "diverged";
    }
  }
  const auto is_seen_everywhere = [&](const Call& r) {
    return is_late(r) && r.result != "nil" && !some(all, [&](const Call& asked) {
             std::string latest;
             for (const Call& c : all) {
               if (is_late(c) && c.client == r.client && c.key == r.key &&
                   c.argument == asked.argument)
                 latest = c.result;
             }
             return asked.f != "write" && asked.client == r.client && latest != r.result;
           });
  };
  for (const Call& w : all) {
    if (is_promise(w) &&
        !some(all, [&](auto& r) { return r.key == w.key && is_seen_everywhere(r); }))
      return "unknown";
  }
  return some(all, is_promise) ? "holds" : "unknown";
}

TEST(PolledModels, AConvergingStoreHasTheVerdictOfItsDefinition) {
  compare("eventual-kv", "", store_calls, store_verdict, 5);
}

Calls job_calls(Dice& dice) {
  Calls out;
  for (int i = 0, n = 2 + dice.below(10); i < n; ++i) {
    Call& c = out.emplace_back(
        Call{dice.below(2), dice.of({"submit", "check-job", "check-job", "final-check"})});
    c.type = dice.of({"ok", "ok", "ok", "ok", "fail", "info"});
    c.is_final = dice.below(10) == 0;
    c.result = dice.of({":done", ":done", ":running"});
    (c.f == "submit" ? c.result : c.argument) = dice.of({"1", "2"});
  }
  return out;
}

std::string job_verdict(Calls all) {
  std::erase_if(all, [](const Call& c) { return c.is_final; });
  const auto is_open = [&](const Call& job, int at) {
    return job.f == "submit" && job.type == "ok" && job.begin < at &&
           !some(all, [&](const Call& c) {
             return c.client == job.client && c.type == "ok" && c.argument == job.result &&
                    c.result == ":done" && c.begin > job.begin && c.begin <= at;
           });
  };
  bool is_lost = false;
  for (const Call& job : all) {
    for (const Call& c : all) {
      if (c.type != "ok" || c.client != job.client || !is_open(job, c.begin)) continue;
      if (c.f == "submit" && c.result == job.result) return "duplicate";
      is_lost |= c.f == "final-check" && c.argument == job.result;
    }
  }
  if (is_lost) return "lost";
  if (some(all, [&](auto& job) { return is_open(job, all.back().end); })) return "unknown";
  return some(all, [&](auto& job) { return job.f == "submit" && job.type == "ok"; }) ? "holds"
                                                                                     : "unknown";
}

TEST(PolledModels, JobsHaveTheVerdictOfTheirDefinition) {
  compare("jobs", "", job_calls, job_verdict, 4);
}

// Each transaction writes one key, and then reads the value of some transaction.
TEST(DirtyWrites, ReadingAConcurrentValueAfterOnesOwnWriteIsUndecided) {
  std::vector<size_t> keys, sources;
  const auto generate = [&](Dice& dice) {
    Calls out;
    keys = {0, 0, 0, static_cast<size_t>(dice.below(2))};
    sources.clear();
    for (size_t t = 0; t < keys.size(); ++t) {
      sources.push_back(static_cast<size_t>(dice.below(4)));
      const std::string steps = "[[:w " + std::to_string(keys[t]) + " " + std::to_string(t + 1) +
                                "] [:r " + std::to_string(keys[sources[t]]) + " ";
      out.push_back(
          {dice.below(3), "txn", steps + "nil]]", steps + std::to_string(sources[t] + 1) + "]]"});
    }
    return out;
  };
  const auto define = [&](const Calls& all) -> std::string {
    for (size_t t = 0; t < all.size(); ++t) {
      const size_t u = sources[t];
      if (u != t && keys[u] == keys[t] && all[u].begin < all[t].end && all[t].begin < all[u].end)
        return "unknown";
    }
    return "holds";
  };
  compare("", "read-uncommitted", generate, define, 2);
}

}  // namespace
}  // namespace ordain::check::polled
