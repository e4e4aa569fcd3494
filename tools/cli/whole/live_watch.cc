#include "tools/cli/whole/live_watch.h"

#include "protocols/builtin.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/teller.h"
#include "tools/process/interrupt.h"

namespace ordain::cli {

LiveWatch::LiveWatch(const Scenario& scenario, const Names& names, const LiveWatchOptions& options,
                     const Job& job)
    : scenario_(scenario),
      names_(names),
      options_(options),
      job_(job),
      tell_(teller(scenario, builtin_registry())),
      story_(names, tell_, job_.palette,
             [this](const std::string& text) { job_.printer.stream(text); }) {
  if (options.compare) {
    require_one_group(scenario, "a comparison");
    const Protocol& protocol = *builtin_registry().find(scenario.group().protocol);
    meter_.emplace(
        MeasureOptions{scenario.group().plan.servers, kOutage, protocol.leader, protocol.blocked});
  }
  if (options.feed.empty()) return;
  file_.emplace("--feed", options.feed).write_in_place();
  feed_.emplace(scenario, builtin_registry(), names, [this](const std::string& line) {
    file_->write(line);
    file_->flush();
  });
}

void LiveWatch::attach(live::LiveOptions& options) {
  options.tells_all = options.tells_all || options_.verbose;
  options.judge.see = [this](const TraceEvent& event) { see(event); };
  if (!feed_) return;
  options.audience = {
      [this](NodeId node, Time time, const std::string& state) { feed_->state(node, time, state); },
      [this](const Network& links, uint32_t nodes) { feed_->links(links, nodes); },
      [this](Time time) { feed_->now(time); }};
}

void LiveWatch::see(const TraceEvent& event) {
  if (meter_) meter_->take(event);
  if (feed_) feed_->take(event);
  if (options_.verbose) {
    if (interrupted()) return;  // a reader that has stalled must not delay the clean-up
    job_.printer.stream(verbose_line(event, names_, tell_, job_.palette));
  } else if (!job_.output.quiet) {
    story_.take(event);
  }
}

void LiveWatch::finish(Time end) {
  if (!job_.output.quiet) story_.finish();
  if (feed_) feed_->finish(end);
}

std::optional<Reality> LiveWatch::reality(const live::LiveResult& result) {
  if (!meter_) return std::nullopt;
  Reality out{{}, result.writes, result.writing};
  out.run.add(result.run, scenario_.expect, meter_->finish());
  out.run.sort();
  return out;
}

}  // namespace ordain::cli
