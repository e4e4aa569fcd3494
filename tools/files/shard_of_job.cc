#include "tools/files/shard_of_job.h"

#include <algorithm>
#include <filesystem>
#include <optional>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "tools/files/launchers.h"
#include "tools/files/report_folder.h"

namespace ordain {
namespace {

constexpr uint64_t kMostShards = 1'000'000;
constexpr const char* kNameTheShard = "name the shard with --shard K/N, K from 0 to N-1";

[[noreturn]] void refuse_shard(const std::string& what, const std::string& advice = kNameTheShard) {
  throw InputError("--shard", Problem{"", what, "", advice});
}

bool is_array(const Launcher& launcher) { return launcher.kind == Launcher::Kind::array; }

// Returns how many processes the launchers start together; `except` is left out.
uint64_t process_count(const std::vector<Launcher>& launchers, const Launcher* except = nullptr) {
  uint64_t out = 1;
  for (const Launcher& launcher : launchers) {
    if (&launcher == except) continue;
    if (launcher.is_list && except == nullptr) {
      refuse_shard(launcher.text() + " is in a list of tasks, whose order Slurm does not provide",
                   "submit a range, or add --shard /N to run some of N shards again");
    }
    if (launcher.numbering.count == 0) {
      refuse_shard(launcher.text() + " does not say how many processes there are",
                   except == nullptr ? "give the total with --shard /N" : kNameTheShard);
    }
    out *= launcher.numbering.count;
    if (out > kMostShards) refuse_shard("there are more than 1000000 processes");
  }
  return out;
}

// Returns the numbering of the whole array of `count` tasks, of which only some were submitted.
Numbering whole_array(const Launcher& array, uint64_t count, uint64_t shards,
                      const std::string& report) {
  if (!array.usual_first) return {array.index - array.index % count, 1, count};
  Numbering out = saved_numbering(report, shards).value_or(Numbering{*array.usual_first});
  out.count = count;
  return out;
}

// Tasks that are submitted again look like a smaller array, but must not start a smaller campaign.
void require_whole_array(const Launcher& array, uint64_t shards, const std::string& report) {
  const uint64_t each = shards / array.numbering.count;
  for (const uint64_t earlier : shard_counts_in(report)) {
    if (earlier <= shards || earlier % each != 0) continue;
    if (!whole_array(array, earlier / each, earlier, report).position(array.last)) continue;
    const std::string count = std::to_string(earlier);
    refuse_shard(
        array.text() + " is in a smaller array than the " + count + " shards in \"" + report + "\"",
        "add --shard /" + count + " to run them again, or use another folder");
  }
  if (array.numbering.count == 1 && array.index > 1) {
    refuse_shard(array.text() + " is the only task of its array",
                 "add --shard /N to run one of N shards again, or --shard 0/1 for all runs");
  }
}

// Makes the launchers' sizes multiply to `shards`, by changing the one whose size is least certain.
void fit_launchers(std::vector<Launcher>& launchers, uint64_t shards, const std::string& report) {
  const std::string total = std::to_string(shards);
  if (launchers.empty())
    refuse_shard("no environment variable says which of " + total + " shards this is");
  auto open = std::find_if(launchers.begin(), launchers.end(),
                           [](const Launcher& launcher) { return launcher.numbering.count == 0; });
  if (open == launchers.end()) open = std::find_if(launchers.begin(), launchers.end(), is_array);
  if (open == launchers.end()) open = launchers.begin();
  const uint64_t each = process_count(launchers, &*open), count = shards / each;
  if (shards % each != 0) {
    refuse_shard(total + " shards cannot be divided into groups of " + std::to_string(each) +
                     ", one for each " + open->variable,
                 "N in --shard /N counts the processes of all launchers together");
  }
  if (is_array(*open) && open->numbering.count != count) {
    open->numbering = whole_array(*open, count, shards, report);
  }
  open->numbering.count = count;
}

// Numbers nested launchers like the digits of a number, the outermost first.
Shard combined_shard(const std::vector<Launcher>& launchers) {
  Shard out;
  for (const Launcher& launcher : launchers) {
    const Numbering& numbering = launcher.numbering;
    const std::optional<uint64_t> position = numbering.position(launcher.index);
    if (!position || !numbering.position(launcher.last)) {
      const std::string step =
          numbering.step == 1 ? "" : " in steps of " + std::to_string(numbering.step);
      refuse_shard(launcher.text() + (position ? " is in an array that does" : " does") +
                   " not fit " + std::to_string(numbering.count) + " tasks numbered from " +
                   std::to_string(numbering.first) + step);
    }
    out.number = static_cast<uint32_t>(out.number * numbering.count + *position);
    out.of = static_cast<uint32_t>(out.of * numbering.count);
  }
  return out;
}

// Whether a name looks like that of one process's own file: "a.report", or "report-3".
bool names_own_file(const std::filesystem::path& path, const std::vector<Launcher>& launchers,
                    const Shard& shard) {
  constexpr const char* kDigits = "0123456789";
  const std::string name = path.filename().string();
  for (size_t at = name.find_first_of(kDigits); at != std::string::npos;) {
    const size_t end = name.find_first_not_of(kDigits, at);
    const uint64_t number = parse_u64(name.substr(at, end - at)).value_or(UINT64_MAX);
    const auto is_index = [&](const Launcher& launcher) { return launcher.index == number; };
    if (number <= shard.of || std::any_of(launchers.begin(), launchers.end(), is_index))
      return true;
    at = name.find_first_of(kDigits, end);
  }
  return path.has_extension();
}

// Processes that a launcher starts share one command line, so a new plain name is their folder.
bool is_report_folder(const std::string& path, const std::vector<Launcher>& launchers,
                      const Shard& shard) {
  std::error_code none;
  const std::filesystem::file_status status = std::filesystem::status(path, none);
  if (path.ends_with('/') || std::filesystem::is_directory(status)) return true;
  return !launchers.empty() && shard.of > 1 && !std::filesystem::exists(status) &&
         !names_own_file(path, launchers, shard);
}

JobShard place_report(const Shard& shard, const std::vector<Launcher>& launchers,
                      const std::string& report) {
  const bool is_folder = is_report_folder(report, launchers, shard);
  JobShard out{shard, {}, is_folder ? report_in_folder(report, shard) : report};
  for (const Launcher& launcher : launchers) {
    const Numbering& numbering = launcher.numbering;
    if (numbering.count == 1) continue;
    out.variables.push_back(launcher.text());
    if (!is_folder || !is_array(launcher) || !launcher.usual_first) continue;
    const bool usual = numbering.first == launcher.usual_first && numbering.step == 1;
    save_numbering(report, shard.of, usual ? std::nullopt : std::optional(numbering));
  }
  return out;
}

// `shards` is 0 if the launchers are to say how many there are.
JobShard ask_launchers(uint64_t shards, const std::string& report) {
  std::vector<Launcher> launchers = find_launchers();
  if (shards != 0) {
    fit_launchers(launchers, shards, report);
  } else {
    const uint64_t processes = process_count(launchers);
    for (const Launcher& launcher : launchers) {
      if (is_array(launcher)) require_whole_array(launcher, processes, report);
    }
  }
  return place_report(combined_shard(launchers), launchers, report);
}

}  // namespace

JobShard shard_of_job(const std::string& text, const std::string& report) {
  if (text.empty()) return ask_launchers(0, report);
  const size_t slash = text.find('/');
  const uint64_t of = slash == text.npos ? 0 : parse_u64(text.substr(slash + 1)).value_or(0);
  const uint64_t number = slash == 0 ? 0 : parse_u64(text.substr(0, slash)).value_or(of);
  if (of > kMostShards || number >= of) {
    refuse_shard("\"" + text + "\" is not a shard", "write K/N with K from 0 to N-1, such as 3/8");
  }
  if (slash == 0) return ask_launchers(of, report);
  return place_report({static_cast<uint32_t>(number), static_cast<uint32_t>(of)}, {}, report);
}

void warn_if_launched_in_parallel(const Warn& warn) {
  std::vector<std::string> variables;
  try {
    for (const Launcher& launcher : find_launchers()) {
      if (launcher.numbering.count != 1) variables.push_back(launcher.text());
    }
  } catch (const InputError& error) {
    variables = {error.problems().front().message};
  }
  if (variables.empty()) return;
  warn({"this is one of several tasks (" + join(variables, ", ") +
        ")\ntasks with the same command run the same seeds\nadd --report FOLDER/ to "
        "divide the seeds, or --shard 0/1 to run them all"});
}

}  // namespace ordain
