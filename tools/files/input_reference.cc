#include "tools/files/input_reference.h"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <sstream>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/base/utf8.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/saved_inputs.h"
#include "tools/files/input_files.h"
#include "tools/files/input_origins.h"
#include "tools/files/output_file.h"

namespace ordain {
namespace {

namespace fs = std::filesystem;

constexpr const char* kCopiesFolder = "ordain-inputs";
constexpr size_t kMostListedBytes = 50'000;  // of a list of files within the scenario

fs::path folder_of_saved(const std::string& file) {
  std::error_code none;
  if (is_transient_path(file)) return fs::current_path(none);
  return fs::weakly_canonical(fs::absolute(file, none), none).parent_path();
}

std::string member_text(const Value& object, std::string_view key) {
  const Value* member = object.find(key);
  return member == nullptr ? "" : member->text;
}

uint64_t bytes_in_entry(const Value& entry) {
  return parse_u64(member_text(entry, "bytes")).value_or(0);
}

std::string shown_path(const fs::path& path) {
  std::error_code none;
  const fs::path normal = path.lexically_normal();
  const fs::path near = normal.lexically_relative(fs::current_path(none));
  return write_value_inline(Value::string((is_path_inside(near) ? near : normal).string()));
}

// Returns the file's contents if they are those of `entry`, either raw or decoded.
std::optional<Bytes> read_if_same(const fs::path& path, const Value& entry) {
  const uint64_t bytes = bytes_in_entry(entry);
  std::error_code error;
  const uint64_t size = fs::file_size(path, error);  // fails unless the file is regular
  if (error || size == 0 || bytes > kMostInputBytes) return std::nullopt;
  for (const Decoding decoding : {Decoding::none, Decoding::text}) {
    if (decoding == Decoding::none && size != bytes) continue;
    try {
      // CRLF in UTF-16 takes four bytes for one; the rest is for a gzip header.
      Bytes contents(read_input_file(path.string(), 4 * bytes + 4096, decoding));
      if (contents.size() == bytes && hex64(contents.hash()) == member_text(entry, "hash")) {
        return contents;
      }
    } catch (const InputError&) {
      return std::nullopt;  // the message could quote the file
    }
  }
  return std::nullopt;
}

Value file_entry(Value entry, const fs::path& path, const Bytes& contents) {
  return std::move(entry)
      .with("path", Value::string(path.generic_string()))
      .with("bytes", Value::number(std::to_string(contents.size())))
      .with("hash", Value::string(hex64(contents.hash())));
}

// Returns the path from `folder` of a copy that is named by its hash.
fs::path copy_beside(const fs::path& folder, const Bytes& contents) {
  const fs::path path = fs::path(kCopiesFolder) / (hex64(contents.hash()) + ".txt");
  if (read_if_same(folder / path, file_entry(Value::object(), path, contents))) return path;
  std::error_code none;
  fs::create_directory(folder / kCopiesFolder, none);
  OutputFile copy("the copy of an input", (folder / path).string());
  copy.write(contents.view());
  copy.close();
  return path;
}

class ReferencedFiles {
 public:
  ReferencedFiles(const Value& reference, const std::string& saved_file)
      : reference_(reference), saved_file_(saved_file), folder_(folder_of_saved(saved_file)) {}

  // Returns nothing if the reference has no list, or the file with the list is lost.
  std::optional<std::vector<Value>> entries() const {
    if (const Value* files = reference_.find("files")) return files->items;
    const Value* list = reference_.find("list");
    const std::optional<Bytes> text = list == nullptr ? std::nullopt : find(*list);
    if (!text) return std::nullopt;
    std::vector<Value> out;
    std::istringstream lines{std::string(text->view())};
    for (std::string line; out.size() < kMaxValues && std::getline(lines, line);) {
      out.push_back(read_json(line, saved_file_));
    }
    return out;
  }

  std::optional<Bytes> find(const Value& entry) const {
    if (bytes_in_entry(entry) == 0) return Bytes();
    for (const fs::path& place : places(entry)) {
      std::optional<Bytes> contents = read_if_same(place, entry);
      if (!contents) continue;
      note_origin(*contents, place.string());
      return contents;
    }
    return std::nullopt;
  }

  // Says why find() found nothing.
  std::string trouble(const Value& entry) const {
    const std::vector<fs::path> tried = places(entry);
    for (const fs::path& place : {tried[0], tried[1]}) {
      std::error_code none;
      if (!fs::exists(place, none)) continue;
      return "the input file " + shown_path(place) + " has changed since the run was saved";
    }
    std::vector<std::string> others;
    for (const fs::path& place : tried) {
      std::error_code none;
      const std::string shown = shown_path(fs::absolute(place, none));
      if (shown != shown_path(tried[1]) && std::count(others.begin(), others.end(), shown) == 0)
        others.push_back(shown);
    }
    return "the input file " + write_value_inline(Value::string(tried[1].filename().string())) +
           " is missing: it was saved as " + write_value_inline(Value::string(tried[1].string())) +
           (others.empty() ? "" : "; also tried " + join(others, ", "));
  }

 private:
  // The file moved with the saved one, stayed, was sent along with it, or is in a new checkout.
  std::vector<fs::path> places(const Value& entry) const {
    const fs::path path = member_text(entry, "path");
    const fs::path then =
        reference_.find("folder") ? member_text(reference_, "folder") : folder_.string();
    fs::path down;
    for (const fs::path& part : path.relative_path()) {
      if (part != "..") down /= part;
    }
    return {folder_ / path, (then / path).lexically_normal(), folder_ / path.filename(),
            folder_ / down, down};
  }

  const Value& reference_;
  const std::string& saved_file_;
  fs::path folder_;
};

}  // namespace

Value make_reference(const Input& input, const std::string& saved_file) {
  const fs::path folder = folder_of_saved(saved_file);
  Value files = Value::array();
  std::string lines;
  for (const InputFile& file : input) {
    const fs::path origin = origin_of(file.contents);
    const fs::path path =
        origin.empty() ? copy_beside(folder, file.contents) : origin.lexically_relative(folder);
    Value entry =
        file_entry(Value::object().with("name", Value::string(file.name)), path, file.contents);
    lines += write_value_inline(entry) + "\n";
    if (lines.size() <= kMostListedBytes) files.items.push_back(std::move(entry));
  }
  Value out = hashed_form(input).with("folder", Value::string(to_valid_utf8(folder.string())));
  if (files.items.size() == input.size()) return std::move(out).with("files", std::move(files));
  const Bytes list(std::move(lines));
  return std::move(out).with("list", file_entry(Value::object(), copy_beside(folder, list), list));
}

Input follow_reference(const Value& reference, const std::string& name,
                       const std::string& saved_file) {
  const auto refusal = [&](const std::string& message) {
    return InputError(saved_file, Problem{"/inputs" + pointer_step(name), message, "",
                                          "give the original with --input " + name + "=PATH"});
  };
  const ReferencedFiles files(reference, saved_file);
  const std::optional<std::vector<Value>> entries = files.entries();
  if (!entries) {
    const Value* list = reference.find("list");
    throw refusal(list != nullptr ? files.trouble(*list)
                                  : "the saved run has only the hash of this input");
  }
  Input out;
  uint64_t room = kMostInputBytes;
  for (const Value& entry : *entries) {
    if (bytes_in_entry(entry) > room) throw refusal("the input is too large");
    room -= bytes_in_entry(entry);
    std::optional<Bytes> contents = files.find(entry);
    if (!contents) throw refusal(files.trouble(entry));
    out.push_back({member_text(entry, "name"), std::move(*contents)});
  }
  return out;
}

std::vector<std::string> names_in_reference(const Value& reference, const std::string& saved_file) {
  std::vector<std::string> out;
  if (const auto entries = ReferencedFiles(reference, saved_file).entries()) {
    for (const Value& entry : *entries) out.push_back(member_text(entry, "name"));
  }
  return out;
}

std::string path_in_reference(const Value& reference, const std::string& saved_file) {
  const Value* path = reference.at_pointer("/files/0/path");
  return path == nullptr ? "" : shown_path(folder_of_saved(saved_file) / path->text);
}

}  // namespace ordain
