// A saved run on its way to its file: written, read back from there and replayed strictly before
// the file takes its name. So what a verb reports as saved does replay.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

#include "sim/scenario/scenario.h"
#include "tools/files/output_file.h"
#include "tools/files/warnings.h"

namespace ordain {

// Up to engine 0.14, the run as it was found lay beside the shrunk NAME.json.
inline constexpr std::string_view kOriginalEnding = ".original.json";
inline std::string original_of(const std::string& repro) {
  return std::filesystem::path(repro).replace_extension(kOriginalEnding).string();
}

// A story that is shrunk by steps keeps its shrunk entries beside NAME.json, as NAME.story.json.
inline constexpr std::string_view kShrunkStoryEnding = ".story.json";
inline std::string shrunk_story_of(const std::string& repro) {
  return std::filesystem::path(repro).replace_extension(kShrunkStoryEnding).string();
}

// Whether the file is one of those two, and its repro is still there.
bool accompanies_repro(const std::string& path);

// Returns the repro that `tree`, which was read from `path`, was shrunk from: the one that it
// holds, or else an older NAME.original.json. Throws InputError if that file is damaged.
std::optional<Value> find_unshrunk(const Value& tree, const std::string& path);

// Turns a name into part of a file name: at most 64 ASCII letters, digits, "_" and inner "-". A
// name that is longer or not ASCII ends in its hash, so that it stays distinct.
std::string safe_file_name(const std::string& name);

// Why the run that was written ends otherwise than it says; empty where it does not. Whether the
// file is closed, and so kept, is left to the caller. `source`: the file that the tree came from.
std::string write_repro(OutputFile& file, Value tree, const std::string& source,
                        const Registry& registry);

// The same for who has nothing else to keep: throws std::runtime_error where it does not replay.
void save_repro(OutputFile& file, Value tree, const std::string& source, const Registry& registry,
                const Warn& warn);

// Saves ShrinkOutcome::shrunk_story beside the repro's file, and returns its path. Returns "" if
// the repro is no regular file, and after a warning if the story cannot be saved.
std::string save_shrunk_story(const std::string& repro, Value story, const std::string& source,
                              const Registry& registry, const Warn& warn);

// Saves the run without replaying it, so that it is safe before a slow replay. Closes the file.
void save_repro_as_found(OutputFile& file, Value tree, const std::string& source,
                         const Registry& registry, const Warn& warn);

// Whether the file is a repro of the same run as `tree`, and of the same program.
bool holds_same_run(const std::string& path, const Value& tree);
// Whether the file was shrunk from that run.
bool holds_shrunk_run(const std::string& path, const Value& tree);

// If the file is a repro of another run, copies it to PATH.~N~ and warns. Throws InputError.
void back_up_other_repro(const std::string& path, const Value& tree, const Warn& warn);

}  // namespace ordain
