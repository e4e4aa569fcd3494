#include "tools/cli/figures.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/run/export/event_text.h"
#include "tools/report/metrics.h"

namespace ordain::cli {
namespace {

using ContenderRef = const Contender&;

// Where nobody elects a leader or is ever in doubt there is nothing to tell of it.
bool tells(const std::vector<Contender>& contenders, uint64_t RunMeasures::*count) {
  return std::any_of(contenders.begin(), contenders.end(),
                     [&](ContenderRef c) { return c.measures.*count > 0; });
}

// a / b in tenths, as a sweep rounds it.
std::optional<int64_t> per(uint64_t a, uint64_t b) {
  if (b == 0) return std::nullopt;
  return report::quotient("", "", a, b).tenths;
}

Figure number(std::string name, uint64_t RunMeasures::*count) {
  return {std::move(name), Unit::number,
          [count](ContenderRef c) { return static_cast<int64_t>(c.measures.*count); }};
}
Figure time(std::string name, Duration RunMeasures::*span) {
  return {std::move(name), Unit::ns, [span](ContenderRef c) { return (c.measures.*span).ns; }};
}
Figure of_list(std::string name, std::vector<int64_t> RunMeasures::*list, uint32_t percent) {
  return {std::move(name), Unit::ns, [=](ContenderRef c) {
            const std::vector<int64_t>& sorted = c.measures.*list;
            return sorted.empty() ? std::nullopt : std::optional(percentile(sorted, percent));
          }};
}

// Of programs that make files.
std::vector<Figure> of_jobs() {
  return {of_list("last output p50", &RunMeasures::finished_ns, 50),
          of_list("last output max", &RunMeasures::finished_ns, 100),
          {"bytes a run", Unit::tenths,
           [](ContenderRef c) { return per(c.measures.bytes_sent, c.runs); }}};
}

// Of runs whose messages nobody saw, only their number is known.
bool saw_messages(ContenderRef c) { return c.measures.bytes_sent > 0; }

std::vector<Figure> of_operations(Duration outage) {
  const auto trips = [](std::string name, uint32_t percent) {
    return Figure{std::move(name), Unit::halves, [percent](ContenderRef c) {
                    return saw_messages(c) && !c.measures.message_delays.empty()
                               ? std::optional(percentile(c.measures.message_delays, percent))
                               : std::nullopt;
                  }};
  };
  Figure failed{"of these failed", Unit::number,
                [](ContenderRef c) { return static_cast<int64_t>(c.failed); }};
  failed.counts_failures = true;
  return {
      {"operations answered", Unit::number,
       [](ContenderRef c) { return static_cast<int64_t>(c.answered()); },
       [](ContenderRef c) { return " of " + std::to_string(c.invoked); }},
      failed,
      {"messages an operation", Unit::tenths,
       [](ContenderRef c) { return per(c.sent, c.answered()); }},
      {"bytes an operation", Unit::tenths,
       [](ContenderRef c) {
         return saw_messages(c) ? per(c.measures.bytes_sent, c.answered()) : std::nullopt;
       }},
      trips("round trips p50", 50),
      trips("round trips p99", 99),
      of_list("latency p50", &RunMeasures::latencies_ns, 50),
      of_list("latency p90", &RunMeasures::latencies_ns, 90),
      of_list("latency p99", &RunMeasures::latencies_ns, 99),
      of_list("latency max", &RunMeasures::latencies_ns, 100),
      time("longest silence", &RunMeasures::longest_silence),
      time("silent > " + format_duration(outage), &RunMeasures::unavailable),
  };
}

// Returns the name for people of the figure with this JSON key.
std::string figure_label(const std::string& key) {
  constexpr const char* kLabels[][2] = {{"last output p50", "job time p50"},
                                        {"last output max", "job time max"},
                                        {"bytes a run", "bytes per run"},
                                        {"operations answered", "completed operations"},
                                        {"of these failed", "failed operations"},
                                        {"messages an operation", "messages per operation"},
                                        {"bytes an operation", "bytes per operation"},
                                        {"longest silence", "longest outage"},
                                        {"silent > ", "outage time in total"},
                                        {"sites in doubt", "times in doubt"},
                                        {"longest doubt", "longest time in doubt"},
                                        {"doubt in all", "time in doubt in total"}};
  for (const auto& [known, label] : kLabels) {
    if (key.starts_with(known)) return label;
  }
  return key;
}

}  // namespace

std::string text_of(Unit unit, int64_t value) {
  switch (unit) {
    case Unit::number:
      return std::to_string(value);
    case Unit::tenths:
      return std::to_string(value / 10) + "." + std::to_string(value % 10);
    case Unit::halves:  // two message delays are one round trip
      return std::to_string(value / 2) + (value % 2 == 0 ? "" : ".5");
    case Unit::ns:
      return approximate_duration({value});
  }
  return "";
}

std::string Figure::cell(const Contender& contender) const {
  const std::optional<int64_t> value = of(contender);
  return (value ? text_of(unit, *value) : "-") + (beside ? beside(contender) : "");
}

std::vector<Figure> figures_of(const std::vector<Contender>& contenders, Duration outage) {
  std::vector<Figure> out;
  const auto add = [&](const std::vector<Figure>& more) {
    out.insert(out.end(), more.begin(), more.end());
  };
  const auto any = [&](const auto& has) {
    return std::any_of(contenders.begin(), contenders.end(), has);
  };
  const bool makes_files = any([](ContenderRef c) { return !c.measures.finished_ns.empty(); });
  if (makes_files) add(of_jobs());
  if (!makes_files || any([](ContenderRef c) { return c.invoked > 0; })) add(of_operations(outage));
  if (tells(contenders, &RunMeasures::elections)) {
    add({number("elections", &RunMeasures::elections),
         number("leader changes", &RunMeasures::leader_changes)});
  }
  if (tells(contenders, &RunMeasures::doubts)) {
    add({number("sites in doubt", &RunMeasures::doubts),
         time("longest doubt", &RunMeasures::longest_doubt),
         time("doubt in all", &RunMeasures::in_doubt)});
  }
  for (Figure& figure : out) figure.name = figure_label(figure.key);
  return out;
}

}  // namespace ordain::cli
