#include "tools/explorer/lesson/lesson_text.h"

#include <algorithm>
#include <optional>

#include "sim/base/error.h"
#include "sim/base/text_encoding.h"
#include "sim/scenario/json_reader.h"

namespace ordain::explorer {
namespace {

constexpr std::string_view kFenceMargin = " \t>";  // indentation, and the marks of a quotation

std::string_view trimmed(std::string_view text) {
  while (!text.empty() && (text.back() == ' ' || text.back() == '\n' || text.back() == '\t')) {
    text.remove_suffix(1);
  }
  while (!text.empty() && (text.front() == ' ' || text.front() == '\n')) text.remove_prefix(1);
  return text;
}

// A line that opens or closes a fenced block.
struct CodeFence {
  std::string_view marks;  // three or more backticks or tildes
  std::string_view info;   // the rest of the line

  // Whether a block that `open` began can end with these marks.
  bool matches(const CodeFence& open) const { return marks.starts_with(open.marks); }
  bool closes(const CodeFence& open) const { return matches(open) && info.empty(); }
};

size_t margin_of(std::string_view line) {
  return std::min(line.find_first_not_of(kFenceMargin), line.size());
}

std::optional<CodeFence> code_fence_of(std::string_view line) {
  line.remove_prefix(margin_of(line));
  if (!line.starts_with("```") && !line.starts_with("~~~")) return std::nullopt;
  const size_t length = std::min(line.find_first_not_of(line.front()), line.size());
  const std::string_view info = trim_white_space(line.substr(length));
  if (info.find('`') != std::string_view::npos) return std::nullopt;  // inline code
  return CodeFence{line.substr(0, length), info};
}

// Returns "holds" for "json holds", and an empty word for any other kind of block.
std::string_view live_word_of(const CodeFence& fence) {
  const size_t end = std::min(fence.info.find_first_of(" \t"), fence.info.size());
  const std::string_view language = fence.info.substr(0, end);
  if (language != "json" && language != "JSON" && language != "Json") return {};
  return trim_white_space(fence.info.substr(end));
}

class Cutter {
 public:
  Cutter(std::string_view text, const std::string& source) : rest_(text), source_(source) {}

  std::vector<LessonSection> cut() {
    skip_preamble();
    while (!rest_.empty()) {
      const std::string_view line = next_line();
      if (const std::optional<CodeFence> fence = code_fence_of(line)) {
        read_fence(*fence, line);
      } else if (!code_ && line.starts_with('#')) {
        heading(line);
      } else {
        keep(line);
      }
    }
    if (code_ && quotes_live_block_) refuse_unclosed(code_line_, *code_);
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

  // A live block is text only inside a fence that its own marks cannot close.
  void read_fence(const CodeFence& fence, std::string_view line) {
    if (!live_word_of(fence).empty()) {
      if (!code_ || fence.matches(*code_)) return live_block(fence);
      quotes_live_block_ = true;
    } else if (!code_) {
      code_ = fence;
      code_line_ = line_;
      quotes_live_block_ = false;
    } else if (fence.closes(*code_)) {
      code_.reset();
    }
    keep(line);
  }

  [[noreturn]] void refuse_unclosed(uint32_t line, const CodeFence& open) const {
    throw InputError(source_, Problem{std::to_string(line) + ":1", "this block is not closed",
                                      "a line with " + std::string(open.marks), ""});
  }

  // Lines before it stand for themselves, so that its values know where they are in the file.
  void live_block(const CodeFence& open) {
    const Place place{line_, 1};
    std::string json(line_, '\n');
    for (;;) {
      if (rest_.empty()) refuse_unclosed(place.line, open);
      const std::string_view line = next_line();
      if (const auto fence = code_fence_of(line); fence && fence->matches(open)) break;
      const size_t margin = margin_of(line);
      json.append(margin, ' ').append(line.substr(margin)) += '\n';
    }
    section().blocks.push_back({std::string(live_word_of(open)), place, read_json(json, source_)});
  }

  std::string_view rest_;
  const std::string& source_;
  uint32_t line_ = 0;
  std::optional<CodeFence> code_;  // the open block of plain code
  uint32_t code_line_ = 0;
  bool quotes_live_block_ = false;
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
