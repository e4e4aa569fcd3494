#include "tools/cli/terminal.h"

#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstdlib>
#include <cstring>

#include "sim/base/text.h"
#include "sim/base/utf8.h"
#include "sim/platform/handler_output.h"
#include "sim/platform/supervisor.h"

namespace ordain::cli {
namespace {

int output_error = 0;  // the first of stdout

bool declined() {
  const char* no_color = std::getenv("NO_COLOR");
  const char* term = std::getenv("TERM");
  return (no_color != nullptr && *no_color != '\0') ||
         (term != nullptr && std::string_view(term) == "dumb");
}

std::string_view code(Colour colour) {
  switch (colour) {
    case Colour::plain:
      return "";
    case Colour::dim:
      return "\x1b[2m";
    case Colour::bold:
      return "\x1b[1m";
    case Colour::red:
      return "\x1b[31m";
    case Colour::green:
      return "\x1b[32m";
    case Colour::yellow:
      return "\x1b[33m";
    case Colour::blue:
      return "\x1b[34m";
    case Colour::cyan:
      return "\x1b[36m";
  }
  return "";
}

constexpr size_t kNarrowest = 40;
constexpr size_t kWidest = 100;

uint64_t columns_variable() {
  const char* told = std::getenv("COLUMNS");
  return parse_u64(told != nullptr ? told : "").value_or(0);
}

size_t columns_of(std::FILE* stream) {
  uint64_t columns = columns_variable();
  winsize size{};
  if (columns == 0 && ::ioctl(::fileno(platform::own_stream(stream)), TIOCGWINSZ, &size) == 0)
    columns = size.ws_col;
  return columns == 0 ? 80 : std::clamp<size_t>(columns, kNarrowest, kWidest);
}

constexpr std::string_view kReset = "\x1b[0m";

// Starts the program's own colour codes until they are written. Text from a file cannot imitate
// it, because its number differs in each process.
const std::string& own_code_start() {
  static const std::string start =
      "\x1b[" + std::to_string(std::chrono::steady_clock::now().time_since_epoch().count()) + ";";
  return start;
}

std::string own_code(std::string_view plain) {
  return own_code_start() + std::string(plain.substr(2));
}

std::string with_plain_codes(std::string_view text) {
  const std::string& start = own_code_start();
  std::string out;
  for (size_t at = 0; (at = text.find(start)) != text.npos; text.remove_prefix(at + start.size())) {
    out.append(text.substr(0, at)).append("\x1b[");
  }
  return out.append(text);
}

// The length of the start of a colour code, one of ours, that `text` begins with, or 0.
size_t colour_length(std::string_view text) {
  return text.front() == '\x1b' && text.starts_with(own_code_start()) ? own_code_start().size() : 0;
}

// Whether `text` begins with a control character. Those from U+0080 on, two bytes in UTF-8, some
// terminals obey like an ESC with a letter.
bool begins_with_control(std::string_view text) {
  const auto first = static_cast<unsigned char>(text[0]);
  const auto second = text.size() > 1 ? static_cast<unsigned char>(text[1]) : 0U;
  if (first == 0xC2) return second >= 0x80 && second < 0xA0;
  return (first < 0x20 && first != '\n' && first != '\t') || first == 0x7F;
}

}  // namespace

bool is_terminal(std::FILE* stream) {
  return ::isatty(::fileno(platform::own_stream(stream))) == 1;
}

bool wraps_messages(std::FILE* stream) { return is_terminal(stream) || columns_variable() != 0; }

Palette::Palette(ColourMode mode, std::FILE* stream)
    : on_(mode == ColourMode::always ||
          (mode == ColourMode::automatic && is_terminal(stream) && !declined())),
      width_(columns_of(stream)) {}

std::string Palette::paint(Colour colour, std::string_view text) const {
  const std::string_view start = on_ ? code(colour) : std::string_view();
  if (start.empty()) return std::string(text);
  return own_code(start) + std::string(text) + own_code(kReset);
}

std::string harmless(std::string_view text) {
  std::string out;
  out.reserve(text.size());
  while (!text.empty()) {
    size_t taken = std::max<size_t>(colour_length(text), 1);
    if (taken == 1 && begins_with_control(text)) {
      taken = text[0] == '\xC2' ? 2 : 1;
      out += "\\u" + hex64(static_cast<unsigned char>(text[taken - 1])).substr(12);
    } else if (static_cast<unsigned char>(text[0]) >= 0x80) {
      const Utf8Character next = first_character(text);
      if (next.valid) taken = next.size;
      out += next.valid ? std::string(text.substr(0, taken))
                        : "\\u" + hex64(static_cast<unsigned char>(text[0])).substr(12);
    } else {
      out += text.substr(0, taken);
    }
    text.remove_prefix(taken);
  }
  return out;
}

std::string terminal_bytes(std::string_view text) { return with_plain_codes(harmless(text)); }

void write_to(std::FILE* stream, std::string_view text) {
  std::FILE* const own = platform::own_stream(stream);
  errno = 0;
  const std::string shown = terminal_bytes(text);
  const bool whole =
      std::fwrite(shown.data(), 1, shown.size(), own) == shown.size() && std::fflush(own) == 0;
  if (!whole && stream == stdout && output_error == 0) output_error = errno != 0 ? errno : EIO;
}

void write_once(std::FILE* stream, std::string_view text) {
  if (!text.empty() && platform::is_new_write()) write_to(stream, text);
}

std::string lost_output() {
  write_to(stdout, "");
  if (output_error == 0 && std::ferror(stdout) != 0) output_error = EIO;
  return output_error == 0 || output_error == EPIPE ? "" : std::strerror(output_error);
}

}  // namespace ordain::cli
