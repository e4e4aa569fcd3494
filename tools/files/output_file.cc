#include "tools/files/output_file.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <random>

#include "sim/base/error.h"
#include "sim/platform/handler_output.h"
#include "tools/files/file_kinds.h"
#include "tools/files/path_claims.h"

namespace ordain {
namespace {

namespace fs = std::filesystem;

}  // namespace

OutputFile::OutputFile(std::string option, std::string path, std::string replaceable)
    : option_(std::move(option)), path_(std::move(path)), replaceable_(std::move(replaceable)) {
  claim_output(option_, path_, replaceable_);
  if (int descriptor = named_descriptor(path_); descriptor >= 0) {
    if (descriptor == STDOUT_FILENO) descriptor = ::fileno(platform::own_stream(stdout));
    if (descriptor == STDERR_FILENO) descriptor = ::fileno(platform::own_stream(stderr));
    // A duplicate shares the offset, so the text and this program's stdout follow each other.
    file_.reset(::fdopen(::fcntl(descriptor, F_DUPFD_CLOEXEC, 0), "wb"));
    if (!file_) fail();
    return;
  }
  std::error_code none;
  // Another command may move the file at any time, so its kind is read only once.
  const fs::file_status status = fs::status(path_, none);
  const bool exists = fs::exists(status);
  if ((exists && !fs::is_regular_file(status)) || path_.ends_with('/')) {
    open(path_, "ab");
    return;
  }
  // A read-only file is not replaced.
  if (exists && ::access(path_.c_str(), W_OK) != 0 && errno != ENOENT) fail();
  if (exists && !fs::equivalent(path_, replaceable_, none)) require_kind_of_option(option_, path_);
  if (option_ == "--report" && !names_html_file(path_))
    throw InputError(option_, not_html_problem(path_));
  target_ = resolved_path(path_).string();
  // Commands in several containers may share both a folder and a process id.
  constexpr unsigned kNames = 10'000'000;
  temporary_ = target_ + "." + std::to_string(std::random_device()() % kNames) + ".part";
  open(temporary_, "wb");
  file_.reset();
  std::remove(temporary_.c_str());
}

OutputFile::~OutputFile() {
  if (file_ && !temporary_.empty()) std::remove(temporary_.c_str());
}

void OutputFile::open(const std::string& path, const char* mode) {
  file_.reset(std::fopen(path.c_str(), mode));
  if (!file_) fail();
}

void OutputFile::fail(int error) const {
  throw InputError(option_,
                   {"", "\"" + path_ + "\" cannot be written: " + std::strerror(error), "", ""});
}

OutputFile::Handle OutputFile::open_scratch() const {
  std::error_code none;
  std::string path =
      target_.empty() ? (fs::temp_directory_path(none) / "ordain").string() : target_;
  path += ".XXXXXX";
  const int descriptor = ::mkostemp(path.data(), O_CLOEXEC);
  if (descriptor < 0) fail();
  ::unlink(path.c_str());
  Handle out(::fdopen(descriptor, "w+b"));
  if (!out) fail();
  return out;
}

void OutputFile::check_write(bool succeeded) {
  if (!succeeded && errno != EPIPE) fail();
  reader_left_ = !succeeded;
}

void OutputFile::write_in_place() {
  if (temporary_.empty()) return;
  temporary_.clear();
  open(target_, "wb");
}

void OutputFile::write(std::string_view text) {
  if (!file_) open(temporary_, "wb");
  if (reader_left_) return;
  if (target_.empty()) std::fflush(stdout);  // both may lead to the same place
  check_write(std::fwrite(text.data(), 1, text.size(), file_.get()) == text.size());
}

const std::string& OutputFile::flush() {
  write("");
  if (!reader_left_) check_write(std::fflush(file_.get()) == 0);
  return temporary_;
}

void OutputFile::close() {
  flush();
  if (!temporary_.empty()) {
    claim_output(option_, path_, replaceable_);  // it may have been read in the meantime
    std::error_code none;
    if (fs::exists(target_, none)) {
      fs::permissions(temporary_, fs::status(target_, none).permissions(), none);
    }
    if (::fsync(::fileno(file_.get())) != 0) fail();
    if (std::rename(temporary_.c_str(), target_.c_str()) != 0) fail();
  }
  file_.reset();
}

}  // namespace ordain
