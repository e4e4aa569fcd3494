// Everybody who looks on while a run for real goes on: its story, the meter of a comparison, and
// the explorer's page.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "tools/cli/job.h"
#include "tools/cli/options.h"
#include "tools/cli/prediction.h"
#include "tools/cli/whole/live_story.h"
#include "tools/explorer/feed.h"
#include "tools/files/output_file.h"
#include "tools/live/live.h"

namespace ordain::cli {

struct LiveWatchOptions {
  bool verbose = false;
  bool compare = false;
  std::string feed;  // the file for a page; "": none
};

class LiveWatch {
 public:
  // All must live as long. Throws InputError.
  LiveWatch(const Scenario& scenario, const Names& names, const LiveWatchOptions& options,
            const Job& job);

  void attach(live::LiveOptions& options);
  void finish(Time end);
  // Measured, for a comparison; nothing where none was asked for.
  std::optional<Reality> reality(const live::LiveResult& result);

 private:
  void see(const TraceEvent& event);

  const Scenario& scenario_;
  const Names& names_;
  const LiveWatchOptions& options_;
  const Job& job_;
  Story::Tell tell_;
  LiveStory story_;
  std::optional<Meter> meter_;
  std::optional<OutputFile> file_;
  std::optional<explorer::Feed> feed_;
};

}  // namespace ordain::cli
