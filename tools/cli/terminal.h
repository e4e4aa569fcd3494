// What is written for people: colours only where a terminal shows them and nobody has declined them
// (https://no-color.org), lines as wide as the terminal, and nothing that a terminal would obey.
#pragma once

#include <cstdio>
#include <string>
#include <string_view>

namespace ordain::cli {

enum class Colour : unsigned char { plain, dim, bold, red, green, yellow, blue, cyan };
enum class ColourMode : unsigned char { automatic, always, never };

// How text looks on the stream that it goes to.
class Palette {
 public:
  Palette() = default;  // no colours, 80 columns
  Palette(ColourMode mode, std::FILE* stream);

  bool on() const { return on_; }
  // COLUMNS where it is set, else the terminal's width, 80 where there is none. Prose reads badly
  // in lines beyond 100.
  size_t width() const { return width_; }
  std::string paint(Colour colour, std::string_view text) const;

 private:
  bool on_ = false;
  size_t width_ = 80;
};

bool is_terminal(std::FILE* stream);

// Returns whether the stream is a terminal, or COLUMNS is set. Otherwise a message stays on one
// line, for grep and for logs.
bool wraps_messages(std::FILE* stream);

// The text with its control characters spelt out, as \u001b: names and values come from files, and
// a terminal would obey them. Line ends, tabs and the colours above stay. JSON stays the same JSON.
std::string harmless(std::string_view text);

// The bytes to write for the text: harmless(), with the colours of Palette in their standard form.
std::string terminal_bytes(std::string_view text);

// Writes what is harmless of it, and flushes. What stdout does not take is remembered for the end.
void write_to(std::FILE* stream, std::string_view text);

// The same, unless an earlier execution of the command has written it before it crashed.
void write_once(std::FILE* stream, std::string_view text);

// Why not all that was written to stdout has arrived; empty if it has. That nobody reads a pipe to
// its end is not an error of ours.
std::string lost_output();

}  // namespace ordain::cli
