// What people read: nothing that a terminal would obey, in lines that fit.
#include "tools/cli/terminal.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <nlohmann/json.hpp>

#include "tools/cli/paragraph.h"

namespace ordain::cli {
namespace {

TEST(Harmless, SpellsOutWhatATerminalWouldObey) {
  EXPECT_EQ(harmless("a\x1b]0;title\x07z"), "a\\u001b]0;title\\u0007z");
  EXPECT_EQ(harmless("a\r\x1b[2Kz"), "a\\u000d\\u001b[2Kz");
  EXPECT_EQ(harmless(std::string_view("a\0z", 3)), "a\\u0000z");
  EXPECT_EQ(harmless("a\x7fz\xc2\x9b"
                     "31m"),
            "a\\u007fz\\u009b31m")
      << "CSI as one character of UTF-8";
  EXPECT_EQ(harmless("\x1b[8mhidden"), "\\u001b[8mhidden");
}

TEST(Harmless, LeavesTextAndTheProgramsOwnColours) {
  const Palette colours(ColourMode::always, stdout);
  const std::string text = colours.paint(Colour::red, "n\xc3\xa4h \xe2\x86\x92\t1") + "\n";
  EXPECT_NE(text, "n\xc3\xa4h \xe2\x86\x92\t1\n");
  EXPECT_EQ(harmless(text), text);
}

TEST(Harmless, OnlyThePaletteMakesColours) {
  const Palette colours(ColourMode::always, stdout);
  EXPECT_EQ(terminal_bytes(colours.paint(Colour::red, "a\x1b[32mb")),
            "\x1b[31ma\\u001b[32mb\x1b[0m");
}

TEST(Harmless, JsonStaysTheSameJson) {
  const std::string text = "{\"a\":\"\x7f\xc2\x9b\"}";
  EXPECT_NE(harmless(text), text);
  EXPECT_EQ(nlohmann::json::parse(harmless(text)), nlohmann::json::parse(text));
}

TEST(PaletteWidth, IsWhatColumnsSaysWithinReason) {
  const auto width = [](const char* columns) {
    setenv("COLUMNS", columns, 1);
    const size_t out = Palette(ColourMode::never, stdout).width();
    unsetenv("COLUMNS");
    return out;
  };
  EXPECT_EQ(width("60"), 60u);
  EXPECT_EQ(width("7"), 40u);
  EXPECT_EQ(width("400"), 100u);
  EXPECT_EQ(Palette().width(), 80u);
}

TEST(Paragraph, BreaksAtBlanksAndLeavesLongWordsWhole) {
  const std::string word(90, 'x');
  EXPECT_EQ(wrapped(Palette(), "a " + word + " b", "  "), "  a\n  " + word + "\n  b\n");
  std::string text;
  for (int i = 0; i < 40; ++i) text += "four ";
  const std::string lines = wrapped(Palette(), text + "end");
  EXPECT_EQ(lines.find('\n'), 79u) << "sixteen words and the blanks between them";
}

TEST(Paragraph, CountsWhatIsSeen) {
  const Palette colours(ColourMode::always, stdout);
  std::string plain, painted;
  for (int i = 0; i < 30; ++i) {
    plain += "word ";
    painted += colours.paint(Colour::red, "w\xc3\xb6rd") + " ";
  }
  const auto lines = [](const std::string& text) {
    return std::count(text.begin(), text.end(), '\n');
  };
  EXPECT_EQ(lines(wrapped(colours, plain)), lines(wrapped(colours, painted)));
}

}  // namespace
}  // namespace ordain::cli
