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

// Returns the length of the part at the start of `text` that must stay on one line.
size_t unbreakable_length(std::string_view text) {
  const size_t word = std::min(text.find(' '), text.size());
  if (const size_t open = text.find_first_not_of("(["); open < word) {
    const bool quoted = text[open] == '"' || text[open] == '`' || text[open] == '\'';
    const size_t close = quoted ? text.find(text[open], open + 1) : text.npos;
    if (close != text.npos) return std::min(text.find(' ', close), text.size());
  }
  if (text.starts_with("ordain ") || text.starts_with("./dev ")) {
    return std::min({text.find("; "), text.find(", "), text.size() - 1}) + 1;
  }
  const bool has_value = text.starts_with("--") && word + 1 < text.size() &&
                         std::string_view(":;,.").find(text[word - 1]) == text.npos &&
                         !text.substr(word + 1).starts_with("--");
  return has_value ? word + 1 + unbreakable_length(text.substr(word + 1)) : word;
}

// Stands for a space at which no line may end. harmless() text does not contain it.
constexpr char kUnbreakableSpace = '\x01';

std::string with_unbreakable_spaces(std::string line) {
  const size_t colon = line.find(": ");
  const bool has_path = colon != line.npos && line.find_first_of("/.") < colon &&
                        line.find_first_of(",;\"") > colon && line.find(". ") > colon;
  for (size_t at = 0; at < line.size();) {
    const size_t end = at == 0 && has_path
                           ? colon + 1
                           : at + unbreakable_length(std::string_view(line).substr(at));
    for (; at < end; ++at) {
      if (line[at] == ' ') line[at] = kUnbreakableSpace;
    }
    ++at;
  }
  return line;
}

}  // namespace

std::string wrapped(const Palette& palette, std::string_view text, std::string_view indent) {
  if (size_t end = text.find('\n'); end != text.npos) {
    std::string lines = wrapped(palette, text.substr(0, end), indent);
    while (end != text.npos) {
      text.remove_prefix(end + 1);
      end = text.find('\n');
      const std::string_view line = text.substr(0, end);
      // An indented line is quoted output, such as a stack trace.
      lines += line.starts_with(' ') ? std::string(indent) + std::string(line) + "\n"
                                     : wrapped(palette, line, indent);
    }
    return lines;
  }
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

size_t line_count(std::string_view text) {
  return static_cast<size_t>(std::count(text.begin(), text.end(), '\n'));
}

std::string labelled(const Palette& palette, std::string label, std::string_view text) {
  label.resize(std::max(kLabel, label.size() + 1), ' ');
  return hanging(palette, palette.paint(Colour::dim, label), text, label.size());
}

std::string labelled_command(const Palette& palette, std::string label,
                             const std::string& command) {
  label.resize(std::max(kLabel, label.size() + 1), ' ');
  return palette.paint(Colour::dim, label) + command + "\n";
}

std::string hanging_list(const Palette& palette, const std::string& head, std::string_view text,
                         size_t column) {
  std::string joined = harmless(text);
  for (size_t at = 0, end = 0; at < joined.size(); at = end + 1) {
    end = std::min({joined.find(", ", at), joined.find("; ", at), joined.size() - 1}) + 1;
    end = std::min(end, joined.find(" (", at));
    if (2 * columns_of(joined.substr(at, end - at)) + column <= palette.width())
      std::replace(joined.data() + at, joined.data() + end, ' ', kUnbreakableSpace);
  }
  std::string out = hanging(palette, head, joined, column);
  std::replace(out.begin(), out.end(), kUnbreakableSpace, ' ');
  return out;
}

std::string labelled_list(const Palette& palette, std::string label, std::string_view text) {
  label.resize(kLabel, ' ');
  return hanging_list(palette, palette.paint(Colour::dim, label), text, kLabel);
}

std::string message_lines(std::FILE* stream, const std::string& head, std::string_view text) {
  const bool wraps = wraps_messages(stream);
  const Palette palette(ColourMode::never, stream);
  std::string out;
  for (size_t at = 0; at <= text.size();) {
    const size_t end = std::min(text.find('\n', at), text.size());
    const std::string line = harmless(text.substr(at, end - at));
    at = end + 1;
    if (!wraps || head.size() + columns_of(line) <= palette.width()) {
      out.append(head).append(line) += '\n';
      continue;
    }
    std::string lines =
        hanging(palette, head, with_unbreakable_spaces(line), std::max<size_t>(head.size(), 2));
    std::replace(lines.begin(), lines.end(), kUnbreakableSpace, ' ');
    out += lines;
  }
  return out;
}

}  // namespace ordain::cli
