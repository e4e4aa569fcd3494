#include "tools/cli/paragraph.h"

#include <algorithm>

namespace ordain::cli {
namespace {

// How many columns a terminal needs: colours take none, and a character of several bytes one.
size_t columns_of(std::string_view text) {
  size_t columns = 0;
  for (size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '\x1b') {
      i = std::min(text.find('m', i), text.size());
    } else if ((static_cast<unsigned char>(text[i]) & 0xC0) != 0x80) {
      ++columns;
    }
  }
  return columns;
}

}  // namespace

std::string wrapped(const Palette& palette, std::string_view text, std::string_view indent) {
  const size_t room = palette.width() - std::min(palette.width() - 20, indent.size());
  std::string out;
  size_t used = 0;
  while (!text.empty()) {
    const std::string_view word = text.substr(0, text.find(' '));
    const size_t columns = columns_of(word);
    if (out.empty() || used + 1 + columns > room) {
      out += (out.empty() ? "" : "\n") + std::string(indent);
      used = columns;
    } else {
      out += ' ';
      used += 1 + columns;
    }
    out += word;
    text.remove_prefix(std::min(word.size() + 1, text.size()));
  }
  return out.empty() ? out : out + "\n";
}

std::string hanging(const Palette& palette, const std::string& head, std::string_view text,
                    size_t column) {
  const std::string lines = wrapped(palette, text, std::string(column, ' '));
  return head + (lines.empty() ? "\n" : lines.substr(column));
}

std::string labelled(const Palette& palette, std::string label, std::string_view text) {
  label.resize(std::max(kLabel, label.size() + 1), ' ');
  return hanging(palette, palette.paint(Colour::dim, label), text, label.size());
}

std::string retold(const Palette& palette, std::string_view story) {
  constexpr size_t kTime = 10, kColumn = kTime + 2;  // as in cli::Story
  std::string out;
  while (!story.empty()) {
    const std::string_view line = story.substr(0, story.find('\n'));
    story.remove_prefix(std::min(story.size(), line.size() + 1));
    const size_t blank = std::min(line.find("  "), line.size());
    std::string time(line.substr(0, blank));
    time.insert(0, kTime - std::min(kTime, time.size()), ' ');
    out += hanging(palette, palette.paint(Colour::dim, time) + "  ",
                   line.substr(std::min(line.size(), blank + 2)), kColumn);
  }
  return out;
}

std::string shortened(std::string_view text, size_t columns) {
  if (columns_of(text) <= columns) return std::string(text);
  size_t end = 0;
  for (size_t used = 0; used + 3 < columns && end < text.size();) {
    ++end;
    if (end == text.size() || (static_cast<unsigned char>(text[end]) & 0xC0) != 0x80) ++used;
  }
  const size_t blank = text.rfind(' ', end);
  if (blank != text.npos && blank > end / 2) end = blank;
  return std::string(text.substr(0, end)) + "...";
}

}  // namespace ordain::cli
