// The files of one failure: NAME.json and NAME.story.json.
//
// A shrunk repro holds the run as it was found, and replaces its file only if it replays, so an
// interrupt or a full disk loses nothing. A pipe or a device gets only the final repro.
#pragma once

#include <string>

#include "tools/api/failure_path.h"
#include "tools/files/output_file.h"

namespace ordain::api {

struct ReproPlace {
  std::string path{};    // NAME.json
  std::string source{};  // the scenario's file
  // The files of a campaign's folder are stamped (own_files.h), unlike that of --save-repro.
  bool is_in_folder = false;
  bool keeps_shrunk = true;  // if an earlier command has shrunk this run there
};

class ReproFiles final : public FailureStore {
 public:
  // Records the paths, the replay command and any trouble in `saved`, which may have them from an
  // earlier save_found().
  ReproFiles(const Registry& registry, ReproPlace place, Value found, SavedFailure& saved,
             Warn warn);

  void save_found() override;
  std::string replay_found() override;  // the file then lists all files that its program reads
  std::string found_path() const override { return saved_.repro; }
  bool save_shrunk(const ShrinkOutcome& outcome, const Scenario& run) override;
  void keep_found() override;

 private:
  const char* option() const { return place_.is_in_folder ? "--out" : "--save-repro"; }
  OutputFile open(const std::string& path) const;
  void close(OutputFile& file) const;
  void write_unchecked(const std::string& path, const Value& tree) const;
  void write_stream(const Value& tree);
  void replace_found(OutputFile& file, const Value& shrunk);
  bool is_shrunk_already() const;
  void set_repro(const std::string& path);

  const Registry& registry_;
  const ReproPlace place_;
  const Value found_;
  SavedFailure& saved_;
  const Warn warn_;
  const std::string folder_;
  bool is_stream_ = false;
};

// Whether the name is taken, even by a link that leads nowhere.
bool path_exists(const std::string& path);

}  // namespace ordain::api
