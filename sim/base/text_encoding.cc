#include "sim/base/text_encoding.h"

#include <algorithm>
#include <optional>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/base/utf8.h"

namespace ordain {
namespace {

using namespace std::string_view_literals;

constexpr size_t kSampleBytes = 4096;  // the start of a file, from which its format is recognised
constexpr const char* kSaveAsUtf8 = "save it as UTF-8";
constexpr const char* kExportAsText = "export it as CSV or plain text";

struct BinaryFormat {
  std::string_view signature;
  const char* name;
  const char* remedy;
  size_t offset = 0;
};

constexpr BinaryFormat kBinaryFormats[] = {
    {"\x1F\x8B", "compressed twice with gzip", "unpack it: gunzip -c FILE"},
    {"\x28\xB5\x2F\xFD", "compressed with zstd", "unpack it: zstd -dc FILE"},
    {"\xFD\x37zXZ", "compressed with xz", "unpack it: xz -dc FILE"},
    {"BZh", "compressed with bzip2", "unpack it: bunzip2 -c FILE"},
    {"\x04\x22\x4D\x18", "compressed with lz4", "unpack it: lz4 -dc FILE"},
    {"PK\x03\x04", "a zip archive", "unpack it: unzip FILE"},
    {"7z\xBC\xAF", "a 7z archive", "unpack it: 7z x FILE"},
    {"ustar", "a tar archive", "unpack it: tar -xf FILE", 257},
    {"\xD0\xCF\x11\xE0", "an Office document (xls, doc)", kExportAsText},
    {"PAR1", "a Parquet table", kExportAsText},
    {"SQLite format 3", "an SQLite database", kExportAsText},
    {"JEPSEN", "Jepsen's binary record of a test", "check the history.edn beside it"},
    {"\xFF\xFE\0\0"sv, "UTF-32", kSaveAsUtf8},
    {"\0\0\xFE\xFF"sv, "UTF-32", kSaveAsUtf8},
};

bool is_binary_code(char32_t code) {
  return code < 0x20 && code != '\x1b' && !is_white_space(code);
}

// Whether the bytes other than NUL could be UTF-8 text. The sample may end within a character.
bool resembles_utf8(std::string_view sample) {
  const size_t invalid = find_invalid_utf8(sample);
  return (invalid == sample.npos || invalid + 4 > kSampleBytes) &&
         std::none_of(sample.begin(), sample.end(), [](char c) {
           return c != '\0' && is_binary_code(static_cast<unsigned char>(c));
         });
}

bool starts_like_utf32(std::string_view sample) {
  if (sample.size() < 8) return false;
  const auto holds_ascii = [&](size_t position) {
    for (size_t i = 0; i < 8; ++i) {
      if ((sample[i] != '\0') != (i % 4 == position)) return false;
    }
    return true;
  };
  return holds_ascii(0) || holds_ascii(3);
}

void refuse_known_format(std::string_view bytes, const std::string& source) {
  const auto refuse = [&](const std::string& name, const char* remedy) {
    throw InputError(source, Problem{"", "this file is " + name, "", remedy});
  };
  const std::string_view sample = bytes.substr(0, kSampleBytes);
  if (sample.starts_with("%PDF-")) refuse("a PDF document", kExportAsText);
  if (sample.starts_with("{\\rtf")) refuse("rich text (RTF)", kExportAsText);
  if (sample.find('\0') == sample.npos && resembles_utf8(sample)) return;  // "PAR1" is a word, too
  if (sample.starts_with("PK\x03\x04")) {
    for (const char* part : {"[Content_Types].xml", "xl/workbook", "opendocument"}) {
      if (bytes.find(part) != bytes.npos) {
        refuse("an Office document (xlsx, docx, ods)", kExportAsText);
      }
    }
  }
  for (const BinaryFormat& format : kBinaryFormats) {
    if (sample.substr(std::min(format.offset, sample.size())).starts_with(format.signature)) {
      refuse(format.name, format.remedy);
    }
  }
  if (starts_like_utf32(sample)) refuse("UTF-32", kSaveAsUtf8);
}

enum class ByteOrder : uint8_t { little, big };

char32_t utf16_unit(std::string_view bytes, size_t at, ByteOrder order) {
  const char32_t first = static_cast<unsigned char>(bytes[at]);
  const char32_t second = static_cast<unsigned char>(bytes[at + 1]);
  return order == ByteOrder::little ? second << 8U | first : first << 8U | second;
}

// Counts the ASCII characters of a sample read as UTF-16; returns 0 if it is implausible as that.
// Almost any bytes decode to some CJK text, so other scripts must show spaces or line ends.
size_t utf16_evidence(std::string_view sample, ByteOrder order) {
  size_t ascii = 0;
  bool spaced = false;
  for (size_t at = 0; at + 1 < sample.size(); at += 2) {
    const char32_t unit = utf16_unit(sample, at, order);
    if (is_binary_code(unit)) return 0;
    if (unit < 0x80) ++ascii;
    spaced = spaced || unit == ' ' || unit == '\n' || unit == '\r';
  }
  return ascii * 4 > sample.size() || (spaced && !resembles_utf8(sample)) ? ascii : 0;
}

std::optional<ByteOrder> detect_utf16(std::string_view sample) {
  if (sample.starts_with("\xFF\xFE")) return ByteOrder::little;
  if (sample.starts_with("\xFE\xFF")) return ByteOrder::big;
  if (sample.find('\0') == sample.npos) return std::nullopt;
  const size_t little = utf16_evidence(sample, ByteOrder::little);
  const size_t big = utf16_evidence(sample, ByteOrder::big);
  if (little == big) return std::nullopt;
  return little > big ? ByteOrder::little : ByteOrder::big;
}

std::string line_after(std::string_view text) {
  return "line " + std::to_string(std::count(text.begin(), text.end(), '\n') + 1);
}

std::string from_utf16(std::string_view bytes, ByteOrder order, const std::string& source) {
  std::string out;
  out.reserve(bytes.size() / 2 + 1);
  const auto refuse = [&] {
    normalize_lines(out);
    throw InputError(source, Problem{line_after(out), "the UTF-16 text has an incomplete character",
                                     "", "the file may be truncated or mix encodings"});
  };
  size_t at = 0;
  for (; at + 1 < bytes.size(); at += 2) {
    char32_t code = utf16_unit(bytes, at, order);
    if (code >= 0xd800 && code <= 0xdfff) {
      at += 2;
      const char32_t low = at + 1 < bytes.size() ? utf16_unit(bytes, at, order) : 0;
      if (code >= 0xdc00 || low < 0xdc00 || low > 0xdfff) refuse();
      code = 0x10000 + ((code - 0xd800) << 10U) + (low - 0xdc00);
    }
    append_utf8(out, code);
  }
  if (at != bytes.size()) refuse();
  return out;
}

// Finds a NUL that marks binary data, or UTF-16 that was appended to other text.
size_t find_binary_nul(std::string_view text, StrayBytes stray) {
  const size_t first = text.find('\0');
  if (first == text.npos || first == 0 || stray == StrayBytes::refuse) return first;
  if (first < kSampleBytes && find_invalid_utf8(text.substr(0, 16)) < 12) return first;
  return text.find("\0\n\0"sv);
}

void refuse_stray_bytes(std::string_view text, const std::string& source, StrayBytes stray) {
  if (const size_t at = find_binary_nul(text, stray); at != text.npos) {
    throw InputError(source, Problem{line_after(text.substr(0, at)),
                                     "a NUL byte: the file is binary, or mixes UTF-16 with UTF-8",
                                     "it must be UTF-8 or UTF-16 text", ""});
  }
  if (stray == StrayBytes::keep) return;
  if (const size_t at = find_invalid_utf8(text); at != text.npos) {
    const std::string byte = hex64(static_cast<unsigned char>(text[at])).substr(14);
    throw InputError(source,
                     Problem{line_after(text.substr(0, at)), "the byte 0x" + byte + " is not UTF-8",
                             "the encoding may be Latin-1 or Windows-1252",
                             "convert it: iconv -f WINDOWS-1252 -t UTF-8 FILE"});
  }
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
  refuse_known_format(bytes, source);
  if (const auto order = detect_utf16(std::string_view(bytes).substr(0, kSampleBytes))) {
    bytes = from_utf16(bytes, *order, source);
  }
  normalize_lines(bytes);
  if (bytes.ends_with('\x1a')) bytes.pop_back();  // the end-of-file mark of DOS
  refuse_stray_bytes(bytes, source, stray);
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
