// From the bytes of a file to its text, or to an error that names the line.
#include "sim/base/text_encoding.h"

#include <gtest/gtest.h>

#include "sim/base/error.h"

namespace ordain {
namespace {

using namespace std::string_literals;

std::string text_or_error(const std::string& bytes, StrayBytes stray = StrayBytes::refuse) {
  try {
    return decode_text(bytes, "f", stray);
  } catch (const InputError& error) {
    return error.what();
  }
}

std::string little_endian(std::u16string_view text) {
  std::string out;
  for (const char16_t unit : text) out += {static_cast<char>(unit), static_cast<char>(unit >> 8U)};
  return out;
}

TEST(TextEncoding, CleanTextKeepsItsBuffer) {
  std::string text = "longer than a short string, with caf\u00e9\n";
  const void* const buffer = text.data();
  const std::string decoded = decode_text(std::move(text), "f");
  EXPECT_EQ(static_cast<const void*>(decoded.data()), buffer);
}

TEST(TextEncoding, LineEndsAndMarksOfConcatenatedFilesAreNormalized) {
  EXPECT_EQ(text_or_error("\ufeffa\r\nb\r\rc\r\r\n\ufeffd\ufeff\r\x1a"), "a\nb\n\nc\nd\ufeff\n");
}

TEST(TextEncoding, AByteOrderMarkNamesTheEncoding) {
  EXPECT_EQ(text_or_error(little_endian(u"\ufeff\u732b\U0001F600\r\n")), "\u732b\U0001F600\n");
  EXPECT_EQ(text_or_error("\xFE\xFF\x73\x2B\0a"s), "\u732ba");
  EXPECT_EQ(text_or_error("\xFF\xFE\0\0\0\xF6\x01\0"s), "\U0001F600");
  EXPECT_EQ(text_or_error("\0\0\xFE\xFF\0\x01\xF6\0"s), "\U0001F600");
}

TEST(TextEncoding, AnythingElseIsRefusedWithItsLine) {
  const std::pair<std::string, const char*> table[] = {
      {little_endian(u"no mark"), "line 1: this is not UTF-8 text"},
      {"a line of text\nand one\0 more\n"s, "line 2: this is not UTF-8 text"},
      {"a\r\nb\rcaf\xE9", "line 3: this is not UTF-8 text"},
      {little_endian(u"\ufeffa\n") + "b", "line 2: this is not UTF-16 text"},
      {little_endian(u"\ufeffa\r\xd800z"), "line 2: this is not UTF-16 text"},
      {"\0\0\xFE\xFF\0\x11\0\0"s, "line 1: this is not UTF-32 text"}};
  for (const auto& [bytes, words] : table) {
    EXPECT_NE(text_or_error(bytes).find(words), std::string::npos) << text_or_error(bytes);
  }
}

TEST(TextEncoding, AHistoryKeepsStrayBytesAndQuotedColours) {
  const std::string event = "{:type :info :error \"\xE9\0\"}\n"s;
  EXPECT_EQ(text_or_error(event, StrayBytes::keep), event);
  const std::string log = "caf\xE9\n\0\0\0\xFF\n"s;
  EXPECT_EQ(text_or_error(log, StrayBytes::keep), log);
  for (const std::string& packed : {"\x04\x22\x4D\x18\n"s, "history.edn\0\0\n"s})
    EXPECT_NE(text_or_error(packed, StrayBytes::keep).find("not UTF-8"), std::string::npos);
  std::string line = "\x1b[1;34m1\x1b[0m \"\\\"\x1b[31m\" \x1b[K2";
  remove_colours(line);
  EXPECT_EQ(line, "1 \"\\\"\x1b[31m\" 2");
}

}  // namespace
}  // namespace ordain
