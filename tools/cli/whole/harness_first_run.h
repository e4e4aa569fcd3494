// Lets a worker store a campaign's first run, so that a campaign that passes need not repeat it.
#pragma once

#include <cstdio>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/json_writer.h"
#include "tools/programs/results_folder.h"

namespace ordain::cli {

// The part of a campaign's report that describes one of its seeds.
struct SeedReport {
  void write_members(JsonWriter& out) const;  // those of `json`, into an open object

  std::string text{};
  std::string json{};  // an object with further members of the report, or ""
  std::vector<std::string> warnings{};
};

// Create it before the workers are forked.
class FirstRun {
 public:
  explicit FirstRun(programs::ResultsFolder& results);
  ~FirstRun();  // removes the files that were not adopted
  FirstRun(const FirstRun&) = delete;
  FirstRun& operator=(const FirstRun&) = delete;

  // The worker writes into this folder, and then sends its report.
  programs::ResultsFolder& folder() { return staging_; }
  void clear();
  void send(const SeedReport& report);

  // Moves the files into the results folder. Returns nothing unless the worker has written all.
  std::optional<SeedReport> adopt();

 private:
  programs::ResultsFolder& results_;
  programs::ResultsFolder staging_;
  std::unique_ptr<std::FILE, int (*)(std::FILE*)> channel_{std::tmpfile(), std::fclose};
};

}  // namespace ordain::cli
