// A file that a command will write. The constructor claims the path (path_claims.h) and tries it,
// so that a conflict, a missing folder or a read-only file is an error before the work starts.
//
// The text goes to a temporary file beside it, which is renamed when it is complete: a full disk or
// a crash leaves the old contents. Devices, pipes and descriptors are written directly.
#pragma once

#include <cerrno>
#include <cstdio>
#include <memory>
#include <string>
#include <string_view>

namespace ordain {

class OutputFile {
 public:
  // Throws InputError, with `option` as its source. Changes nothing yet. `replaceable` is the one
  // input that the file may replace.
  OutputFile(std::string option, std::string path, std::string replaceable = "");
  ~OutputFile();  // discards a file that was not closed
  OutputFile(const OutputFile&) = delete;
  OutputFile& operator=(const OutputFile&) = delete;

  const std::string& path() const { return path_; }
  // Empties the file now and writes to it directly, for a reader that follows it as it grows.
  void write_in_place();
  // These throw InputError when the disk is full. A pipe without a reader is not an error.
  void write(std::string_view text);
  // Returns the temporary file that holds the text until close(); empty if there is none.
  const std::string& flush();
  void close();

  struct Close {
    void operator()(std::FILE* file) const { std::fclose(file); }
  };
  using Handle = std::unique_ptr<std::FILE, Close>;
  // Returns a file without a name, for writing and reading. It lies on the same disk, because the
  // temporary folder may be in memory; only that of a device or a pipe lies there.
  Handle open_scratch() const;
  // Throws the InputError for a write that has failed with this errno.
  [[noreturn]] void fail(int error = errno) const;

 private:
  void open(const std::string& path, const char* mode);
  void check_write(bool succeeded);

  std::string option_;
  std::string path_;
  std::string replaceable_;
  std::string target_;     // the file itself, if the path is a link
  std::string temporary_;  // empty if the file is written directly
  Handle file_;
  bool reader_left_ = false;
};

// Writes the file's whole text, and closes it.
inline void save_text(OutputFile& file, std::string_view text) {
  file.write(text);
  file.close();
}

}  // namespace ordain
