#include "tools/files/report_folder.h"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/record_file.h"
#include "sim/explore/campaign/shard_report.h"
#include "tools/files/path_claims.h"

namespace ordain {
namespace {

namespace fs = std::filesystem;

std::vector<std::string> names_in_report_folder(const fs::path& folder) {
  std::vector<std::string> out;
  std::error_code error;
  fs::directory_iterator entry(folder, error);
  for (; !error && entry != fs::directory_iterator(); entry.increment(error)) {
    out.push_back(entry->path().filename().string());
  }
  std::sort(out.begin(), out.end());
  return out;
}

// Returns A and B of a name PREFIX A INFIX B.
std::optional<std::pair<uint64_t, uint64_t>> numbers_in_name(std::string_view name,
                                                             std::string_view prefix,
                                                             std::string_view infix) {
  if (!name.starts_with(prefix)) return std::nullopt;
  name.remove_prefix(prefix.size());
  const size_t at = name.find(infix);
  if (at == std::string_view::npos) return std::nullopt;
  const auto first = parse_u64(name.substr(0, at));
  const auto second = parse_u64(name.substr(at + infix.size()));
  if (!first || !second || *second == 0) return std::nullopt;
  return std::pair(*first, *second);
}

std::string numbering_prefix(uint64_t shards) {
  return ".array-of-" + std::to_string(shards) + "-first-";
}

// Whether the file is an archive or is compressed: tar, gzip, zip, zstd, xz or bzip2.
bool is_packed_file(const fs::path& path) {
  std::error_code none;
  if (!fs::is_regular_file(path, none)) return false;
  std::string start(4, '\0');
  std::ifstream(path, std::ios::binary)
      .read(start.data(), static_cast<std::streamsize>(start.size()));
  for (const char* mark : {"\x1f\x8b", "PK\x03\x04", "\x28\xb5\x2f\xfd", "\xfd\x37zX", "BZh"}) {
    if (start.starts_with(mark)) return true;
  }
  return path.extension() == ".tar";
}

class ReportSearch {
 public:
  void add(const fs::path& path) {
    std::error_code none;
    if (fs::is_directory(path, none)) return add_folder(path);
    if (!begins_like_shard_report(path.string())) {
      if (is_packed_file(path)) unread_.push_back(path.string() + " must be unpacked");
      return;
    }
    note_input(path.string());
    const std::string head = read_head_record(path.string());
    const std::optional<ShardHeader> header = read_shard_header(path.string(), head);
    if (!header) return unread_.push_back(path.string() + " is truncated or damaged");
    reports_.push_back(path.string());
    shards_.insert(header->shard.number);
    expected_ = std::max(expected_, header->shard.of);
  }

  // Names the files in which a missing report may be.
  void refuse_unread_reports() const {
    if (shards_.size() >= expected_ || unread_.empty()) return;
    throw InputError("merge", Problem{"", "a shard's report is missing", join(unread_, "; "),
                                      "restore the report, or run that shard again"});
  }

  const std::vector<std::string>& reports() const { return reports_; }

 private:
  // Hidden folders hold other things, such as a file server's snapshots of older reports.
  void add_folder(const fs::path& folder) {
    if (!visited_.insert(resolved_path(folder)).second) return;
    for (const std::string& name : names_in_report_folder(folder)) {
      if (!name.starts_with('.')) add(folder / name);
    }
  }

  std::set<fs::path> visited_;
  std::vector<std::string> reports_, unread_;
  std::set<uint32_t> shards_;
  uint32_t expected_ = 1;
};

}  // namespace

std::string report_in_folder(const std::string& folder, const Shard& shard) {
  std::error_code error, none;
  fs::create_directories(folder, error);
  if (!fs::is_directory(folder, none)) {
    throw InputError(
        "--report",
        Problem{"", "cannot create the folder \"" + folder + "\": " + error.message(), "", ""});
  }
  const std::string name =
      "shard-" + std::to_string(shard.number) + "-of-" + std::to_string(shard.of);
  return (fs::path(folder) / name).string();
}

std::string peer_report_of(const std::string& report) {
  const fs::path path(report);
  const auto own = numbers_in_name(path.filename().string(), "shard-", "-of-");
  std::error_code none;
  if (!own || fs::exists(path, none)) return "";
  const fs::path folder = fs::absolute(path).parent_path();
  for (const std::string& name : names_in_report_folder(folder)) {
    const auto other = numbers_in_name(name, "shard-", "-of-");
    if (other && other->second == own->second && fs::is_regular_file(folder / name, none)) {
      return (folder / name).string();
    }
  }
  return "";
}

std::string shard_group_of(const std::string& report) {
  const fs::path path = resolved_path(report);
  const auto own = numbers_in_name(path.filename().string(), "shard-", "-of-");
  return own ? (path.parent_path() / std::to_string(own->second)).string() : "";
}

std::set<uint64_t> shard_counts_in(const std::string& folder) {
  std::set<uint64_t> out;
  for (const std::string& name : names_in_report_folder(folder)) {
    if (const auto numbers = numbers_in_name(name, "shard-", "-of-")) out.insert(numbers->second);
  }
  return out;
}

void save_numbering(const std::string& folder, uint64_t shards,
                    const std::optional<Numbering>& numbering) {
  const std::string prefix = numbering_prefix(shards);
  std::string own;
  if (numbering) {
    own = prefix + std::to_string(numbering->first) + "-step-" + std::to_string(numbering->step);
    const std::ofstream created(fs::path(folder) / own, std::ios::app);
  }
  for (const std::string& name : names_in_report_folder(folder)) {
    std::error_code ignored;
    if (name != own && numbers_in_name(name, prefix, "-step-")) {
      fs::remove(fs::path(folder) / name, ignored);
    }
  }
}

std::optional<Numbering> saved_numbering(const std::string& folder, uint64_t shards) {
  for (const std::string& name : names_in_report_folder(folder)) {
    if (const auto numbers = numbers_in_name(name, numbering_prefix(shards), "-step-")) {
      return Numbering{numbers->first, numbers->second};
    }
  }
  return std::nullopt;
}

std::vector<std::string> find_shard_reports(const std::vector<std::string>& paths) {
  ReportSearch search;
  for (const std::string& path : paths) {
    std::error_code none;
    if (!fs::exists(path, none)) {
      throw InputError(path, Problem{"", "there is no such file or folder", "", ""});
    }
    search.add(path);
  }
  search.refuse_unread_reports();
  if (search.reports().empty()) {
    throw InputError(join(paths, ", "),
                     Problem{"", "no shard report was found",
                             "merge reads the files that fuzz --report writes", ""});
  }
  return search.reports();
}

}  // namespace ordain
