// Files named on the command line, read whole: the one place where scenarios, repros, lessons,
// histories, inputs and key files are read. A path may name a pipe, or standard input as "-".
#pragma once

#include <cstdint>
#include <string>

namespace ordain {

// Returns the raw bytes. A pipe gives the same bytes each time that it is named. Throws InputError
// for a file that is missing (suggesting the nearest existing path), larger than `limit` bytes or
// than the memory allows, a directory or a device.
std::string read_file(const std::string& path, uint64_t limit);

// Returns UTF-8 with LF line ends, from UTF-8 or UTF-16, plain or in gzip. `limit` also applies to
// the decompressed text. Throws InputError for other formats and encodings, too.
std::string read_text_file(const std::string& path, uint64_t limit);

// The same for a history, whose values may hold any bytes and whose lines may be coloured.
std::string read_history_file(const std::string& path, uint64_t limit);

// Whether the path names a pipe or a descriptor of this process, which no other process can read.
bool is_stream(const std::string& path);

// After an allocation has failed: returns a message that names the largest file read, if that is
// large enough to be the cause, and otherwise "".
std::string blame_large_file();

}  // namespace ordain
