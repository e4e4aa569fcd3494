#include "tools/explorer/lesson/lesson_text.h"

#include "sim/base/error.h"
#include "sim/base/text_encoding.h"
#include "sim/scenario/json_reader.h"

namespace ordain::explorer {
namespace {

constexpr std::string_view kFence = "```";
constexpr std::string_view kLive = "```json ";

std::string_view trimmed(std::string_view text) {
  while (!text.empty() && (text.back() == ' ' || text.back() == '\n' || text.back() == '\t')) {
    text.remove_suffix(1);
  }
  while (!text.empty() && (text.front() == ' ' || text.front() == '\n')) text.remove_prefix(1);
  return text;
}

class Cutter {
 public:
  Cutter(std::string_view text, const std::string& source) : rest_(text), source_(source) {}

  std::vector<LessonSection> cut() {
    skip_preamble();
    while (!rest_.empty()) {
      const std::string_view line = next_line();
      if (trimmed(line).starts_with(kLive) && line.starts_with(kFence)) {
        live_block(line.substr(kLive.size()));
      } else if (line.starts_with(kFence)) {
        in_code_ = !in_code_;
        keep(line);
      } else if (!in_code_ && line.starts_with('#')) {
        heading(line);
      } else {
        keep(line);
      }
    }
    for (LessonSection& section : out_) section.text = trimmed(section.text);
    return std::move(out_);
  }

 private:
  std::string_view next_line() {
    ++line_;
    const size_t end = std::min(rest_.find('\n'), rest_.size());
    const std::string_view line = rest_.substr(0, end);
    rest_.remove_prefix(std::min(end + 1, rest_.size()));
    return line;
  }

  // Skips blank lines, front matter and HTML comments in front of the title.
  void skip_preamble() {
    while (!rest_.empty()) {
      const std::string_view line = trim_white_space(rest_.substr(0, rest_.find('\n')));
      size_t end = line.empty() ? 0 : rest_.npos;
      if (line == "---" || line == "+++") end = rest_.find("\n" + std::string(line));
      if (line.starts_with("<!--")) end = rest_.find("-->");
      if (end == rest_.npos) return;
      const size_t left = rest_.size() - (line.empty() ? 0 : end + 1);
      while (rest_.size() >= left && !rest_.empty()) next_line();
    }
  }

  LessonSection& section() {
    if (out_.empty()) out_.emplace_back().place = {line_, 1};
    return out_.back();
  }
  void keep(std::string_view line) { section().text.append(line) += '\n'; }

  void heading(std::string_view line) {
    const size_t level = std::min(line.find_first_not_of('#'), line.size());
    LessonSection& fresh = out_.emplace_back();
    fresh.level = static_cast<int>(level);
    fresh.title = trimmed(line.substr(level));
    fresh.place = {line_, 1};
  }

  // Lines before it stand for themselves, so that its values know where they are in the file.
  void live_block(std::string_view word) {
    const Place place{line_, 1};
    std::string json(line_, '\n');
    for (;;) {
      if (rest_.empty()) {
        throw InputError(source_, Problem{std::to_string(place.line) + ":1",
                                          "this block is not closed", "a line with ```", ""});
      }
      const std::string_view line = next_line();
      if (line.starts_with(kFence)) break;
      json.append(line) += '\n';
    }
    section().blocks.push_back({std::string(trimmed(word)), place, read_json(json, source_)});
  }

  std::string_view rest_;
  const std::string& source_;
  uint32_t line_ = 0;
  bool in_code_ = false;
  std::vector<LessonSection> out_;
};

}  // namespace

std::vector<LessonSection> cut_lesson(std::string_view text, const std::string& source) {
  if (text.size() > kMostLessonBytes) {
    throw InputError(source, Problem{"", "the lesson is too long",
                                     std::to_string(kMostLessonBytes) + " bytes at most", ""});
  }
  std::string clean(text);
  normalize_lines(clean);
  return Cutter(clean, source).cut();
}

}  // namespace ordain::explorer
