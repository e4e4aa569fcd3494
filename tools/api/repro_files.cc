#include "tools/api/repro_files.h"

#include <filesystem>

#include "sim/base/error.h"
#include "sim/scenario/repro_origin.h"
#include "tools/files/command_line.h"
#include "tools/files/file_kinds.h"
#include "tools/files/folder_lock.h"
#include "tools/files/own_files.h"
#include "tools/files/path_claims.h"
#include "tools/files/write_repro.h"

namespace ordain::api {

bool path_exists(const std::string& path) {
  std::error_code none;
  return std::filesystem::exists(std::filesystem::symlink_status(path, none));
}

ReproFiles::ReproFiles(const Registry& registry, ReproPlace place, Value found, SavedFailure& saved,
                       Warn warn)
    : registry_(registry),
      place_(std::move(place)),
      found_(std::move(found)),
      saved_(saved),
      warn_(std::move(warn)),
      folder_(resolved_path(place_.path).parent_path()) {
  std::error_code missing;
  is_stream_ =
      named_descriptor(place_.path) >= 0 || std::filesystem::is_other(place_.path, missing);
}

void ReproFiles::save_found() {
  if (is_stream_ || !saved_.repro.empty()) return;
  const FolderLock lock(folder_);
  const std::string& path = place_.path;
  try {
    if (!holds_same_run(path, found_) && !is_shrunk_already()) {
      if (place_.is_in_folder && peek_json(path).keys.empty()) vacate_path(path, warn_);
      write_unchecked(path, found_);
    }
    std::error_code ignored;  // the new time tells the file's writer that it is cited here too
    std::filesystem::last_write_time(path, std::filesystem::file_time_type::clock::now(), ignored);
    set_repro(path);
  } catch (const InputError& error) {
    saved_.trouble = error.problems().front().text();
  }
}

std::string ReproFiles::replay_found() {
  if (saved_.repro.empty()) return "";
  try {
    OutputFile file = open(saved_.repro);
    std::string why = write_repro(file, found_, place_.source, registry_);
    const FolderLock lock(folder_);
    // Another command may have found the same run, and shrunk it meanwhile.
    if (!is_shrunk_already()) close(file);
    if (!why.empty()) saved_.trouble = "the repro does not replay: " + why;
    return why;
  } catch (const InputError& error) {
    saved_.trouble = error.problems().front().text();
    return "";
  }
}

bool ReproFiles::save_shrunk(const ShrinkOutcome& outcome, const Scenario& /*run*/) {
  Value shrunk = outcome.scenario;
  keep_unshrunk(shrunk, found_);  // exactly this tree, so that a later command recognises its run
  if (is_stream_) write_stream(shrunk);
  if (is_stream_ || saved_.repro.empty()) return true;
  try {
    OutputFile file = open(place_.path);
    const std::string why = write_repro(file, shrunk, place_.source, registry_);
    if (why.empty()) {
      replace_found(file, shrunk);
      if (const auto& story = outcome.shrunk_story)
        saved_.shrunk_story =
            save_shrunk_story(place_.path, *story, place_.source, registry_, warn_);
      return true;
    }
    saved_.trouble = "saved without shrinking, because the shrunk run does not replay: " + why;
  } catch (const InputError& error) {
    saved_.trouble = "saved without shrinking: " + error.problems().front().text();
  }
  return false;
}

void ReproFiles::keep_found() {
  if (is_stream_) write_stream(found_);
}

void ReproFiles::replace_found(OutputFile& file, const Value& shrunk) {
  const FolderLock lock(folder_);
  if (!holds_same_run(place_.path, found_)) back_up_other_repro(place_.path, shrunk, warn_);
  close(file);
}

bool ReproFiles::is_shrunk_already() const {
  return place_.keeps_shrunk && holds_shrunk_run(place_.path, found_);
}

OutputFile ReproFiles::open(const std::string& path) const {
  return {option(), path, path == place_.path ? place_.source : ""};
}

void ReproFiles::close(OutputFile& file) const {
  place_.is_in_folder ? close_own_file(file, warn_) : file.close();
}

void ReproFiles::write_unchecked(const std::string& path, const Value& tree) const {
  OutputFile file = open(path);
  save_repro_as_found(file, tree, place_.source, registry_, warn_);
  if (place_.is_in_folder) stamp_as_own(path);
}

void ReproFiles::write_stream(const Value& tree) {
  try {
    write_unchecked(place_.path, tree);
    set_repro(place_.path);
  } catch (const InputError& error) {
    saved_.trouble = error.problems().front().text();
  }
}

void ReproFiles::set_repro(const std::string& path) {
  saved_.repro = path;
  saved_.failure.again = suggested_command(registry_, "replay", path).text();
}

}  // namespace ordain::api
