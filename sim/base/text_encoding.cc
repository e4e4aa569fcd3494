#include "sim/base/text_encoding.h"

#include <utf8.h>

#include <algorithm>
#include <iterator>

#include "sim/base/error.h"
#include "sim/base/utf8.h"

namespace ordain {
namespace {

using namespace std::string_view_literals;

// `before` is the text up to the place.
[[noreturn]] void refuse_encoding(const std::string& source, std::string_view before,
                                  const std::string& encoding) {
  const auto line = std::count(before.begin(), before.end(), '\n') + 1;
  throw InputError(source,
                   Problem{"line " + std::to_string(line), "this is not " + encoding + " text",
                           "UTF-16 and UTF-32 need a byte order mark",
                           "unpack or export the file, and save it as UTF-8"});
}

// Converts UTF-16 or UTF-32, whose byte order mark `bytes` starts with.
template <class Unit>
std::string from_wide_text(std::string_view bytes, const std::string& source) {
  const bool is_little_endian = bytes.front() == '\xFF';
  std::basic_string<Unit> units(bytes.size() / sizeof(Unit), 0);
  for (size_t at = 0; at < units.size() * sizeof(Unit); ++at) {
    const char byte = bytes[is_little_endian ? at ^ (sizeof(Unit) - 1) : at];
    Unit& unit = units[at / sizeof(Unit)];
    unit = static_cast<Unit>(unit << 8U | static_cast<unsigned char>(byte));
  }
  std::string out;
  bool is_whole = bytes.size() % sizeof(Unit) == 0;
  try {
    if constexpr (sizeof(Unit) == 2) {
      utf8::utf16to8(units.begin(), units.end(), std::back_inserter(out));
    } else {
      utf8::utf32to8(units.begin(), units.end(), std::back_inserter(out));
    }
  } catch (const utf8::exception&) {
    is_whole = false;
  }
  if (is_whole) return out;
  normalize_lines(out);
  refuse_encoding(source, out, "UTF-" + std::to_string(8 * sizeof(Unit)));
}

// A log may have any bytes. But a reader of logs skips the lines that it does not know, so it must
// not get an archive, which has a binary header before any string, or lines in UTF-16.
size_t find_foreign_byte(std::string_view text, StrayBytes stray) {
  if (stray == StrayBytes::refuse) return std::min(text.find('\0'), find_invalid_utf8(text));
  const std::string_view start = text.substr(0, text.find_first_of("\"\n"));
  return std::min(start.find_first_of("\0\1\2\3\4\5\6"sv), text.find("\0\n\0"sv));
}

// Returns the length of the terminal control sequence at the start of `text`, or 0.
size_t control_sequence_length(std::string_view text) {
  if (text.starts_with("\x1b(B")) return 3;  // part of `tput sgr0`
  if (!text.starts_with("\x1b[")) return 0;
  const size_t last = text.find_first_not_of("0123456789;:?", 2);
  return last != text.npos && text[last] >= '@' && text[last] <= '~' ? last + 1 : 0;
}

}  // namespace

std::string decode_text(std::string bytes, const std::string& source, StrayBytes stray) {
  if (bytes.starts_with("\xFF\xFE\0\0"sv) || bytes.starts_with("\0\0\xFE\xFF"sv)) {
    bytes = from_wide_text<char32_t>(bytes, source);
  } else if (bytes.starts_with("\xFF\xFE") || bytes.starts_with("\xFE\xFF")) {
    bytes = from_wide_text<char16_t>(bytes, source);
  }
  normalize_lines(bytes);
  if (bytes.ends_with('\x1a')) bytes.pop_back();  // the end-of-file mark of DOS
  if (const size_t at = find_foreign_byte(bytes, stray); at != bytes.npos)
    refuse_encoding(source, std::string_view(bytes).substr(0, at), "UTF-8");
  return bytes;
}

void normalize_lines(std::string& text) {
  constexpr std::string_view kMark = "\xEF\xBB\xBF";
  const std::string_view in = text;  // read ahead of the position that is written
  size_t size = std::min(in.find('\r'), in.find(kMark));
  if (size == in.npos) return;
  for (size_t at = size; at < in.size();) {
    if (in[at] == '\r') {
      // CR CR LF, of text that was converted twice, is one line end.
      const size_t end = std::min(in.find_first_not_of('\r', at), in.size());
      if (end < in.size() && in[end] == '\n') at = end;
      for (; at < end; ++at) text[size++] = '\n';
    } else if (in[at] == kMark[0] && (size == 0 || text[size - 1] == '\n') &&
               in.substr(at).starts_with(kMark)) {
      at += kMark.size();
    } else {
      text[size++] = in[at++];
    }
  }
  text.resize(size);
}

void remove_colours(std::string& text) {
  if (text.find('\x1b') == text.npos) return;
  const std::string_view in = text;  // read ahead of the position that is written
  size_t size = 0;
  bool quoted = false;
  bool escaped = false;
  for (size_t at = 0; at < in.size();) {
    const char c = in[at];
    const size_t skipped = c == '\x1b' && !quoted ? control_sequence_length(in.substr(at)) : 0;
    at += std::max<size_t>(skipped, 1);
    if (skipped > 0) continue;
    if (c == '"' && !escaped) quoted = !quoted;
    if (c == '\n') quoted = false;
    escaped = c == '\\' && !escaped;
    text[size++] = c;
  }
  text.resize(size);
}

std::string without_colours(std::string_view text) {
  std::string out;
  for (size_t at = 0; (at = text.find('\x1b')) != text.npos;) {
    const size_t length = control_sequence_length(text.substr(at));
    out += text.substr(0, length == 0 ? at + 1 : at);
    text.remove_prefix(at + std::max<size_t>(length, 1));
  }
  return out.append(text);
}

std::string_view trim_white_space(std::string_view text) {
  size_t begin = text.size();
  size_t end = text.size();
  for (size_t at = 0; at < text.size();) {
    const Utf8Character next = first_character(text.substr(at));
    if (!is_white_space(next.code)) {
      begin = std::min(begin, at);
      end = at + next.size;
    }
    at += next.size;
  }
  return text.substr(begin, end - begin);
}

}  // namespace ordain
