// From the bytes of a file to its text, or to an error that names the format.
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
  std::string text = "PAR1 and BZh are words, and so is caf\u00e9\n";
  const void* const buffer = text.data();
  const std::string decoded = decode_text(std::move(text), "f");
  EXPECT_EQ(static_cast<const void*>(decoded.data()), buffer);
}

TEST(TextEncoding, LineEndsAndMarksOfConcatenatedFilesAreNormalized) {
  EXPECT_EQ(text_or_error("\ufeffa\r\nb\r\rc\r\r\n\ufeffd\ufeff\r\x1a"), "a\nb\n\nc\nd\ufeff\n");
}

TEST(TextEncoding, Utf16WithoutAMarkIsRecognisedInAnyScript) {
  EXPECT_EQ(text_or_error(little_endian(u"a")), "a");
  EXPECT_EQ(text_or_error(little_endian(u"\u043a\u043e\u0442\n")), "\u043a\u043e\u0442\n");
  EXPECT_EQ(text_or_error(little_endian(u"\u4e00\u732b\U0001F600\n")), "\u4e00\u732b\U0001F600\n");
}

TEST(TextEncoding, AnythingElseIsNamed) {
  const std::pair<std::string, const char*> table[] = {
      {"one\0two\0"s, "line 1: a NUL byte"},
      {"a line of text\nand one\0 more\n"s, "line 2: a NUL byte"},
      {"\x89PNG\r\n\x1a\n\0\0\0\rIHDR"s, "binary"},
      {"a\nb\ncaf\xE9", "line 3: the byte 0xe9"},
      {little_endian(u"\ufeffa\n") + "b", "line 2: the UTF-16 text has an incomplete character"},
      {little_endian(u"\ufeff\xd800z"), "an incomplete character"},
      {"a\0\0\0b\0\0\0"s, "UTF-32"},
      {"PK\x03\x04....xl/workbook.xml", "xlsx"},
      {"PK\x03\x04....a.txt", "unzip"},
      {"\xFD\x37zXZ\0"s, "xz -dc"},
      {"{\\rtf1 a}", "RTF"}};
  for (const auto& [bytes, words] : table) {
    EXPECT_NE(text_or_error(bytes).find(words), std::string::npos) << text_or_error(bytes);
  }
}

TEST(TextEncoding, AHistoryKeepsStrayBytesAndQuotedColours) {
  const std::string event = "{:type :info :error \"\xE9\0\"}\n"s;
  EXPECT_EQ(text_or_error(event, StrayBytes::keep), event);
  std::string line = "\x1b[1;34m1\x1b[0m \"\\\"\x1b[31m\" \x1b[K2";
  remove_colours(line);
  EXPECT_EQ(line, "1 \"\\\"\x1b[31m\" 2");
}

}  // namespace
}  // namespace ordain
