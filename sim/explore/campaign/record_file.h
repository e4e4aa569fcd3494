// A file of records that outlives whoever writes it, even a power cut: each with its length and its
// hash, behind a head that says whose they are. What a campaign remembers, to go on from there
// (--resume), and what a shard has found (--report).
#pragma once

#include <cstdio>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace ordain {

// The head and the records of a file; one that was cut off, and all behind it, is left out.
struct Records {
  std::string head;  // empty: there is no such file, or it is no file of records
  std::vector<std::string> items;
  size_t bytes = 0;               // that are sound
  bool is_half_replaced = false;  // RecordFile::replace() was interrupted; `items` has its record
};
Records read_records(const std::string& path);
std::string read_head_record(const std::string& path);  // reads no more than that

class RecordFile {
 public:
  // Opens the file for whoever `head` describes, or makes it; calls `take` with the records it has.
  // `option` is what the user named it with. `accepts` is asked first whether the file's own head
  // will do; without it, that must equal `head`. The file stays locked while it is open.
  // Throws InputError.
  RecordFile(const std::string& option, const std::string& path, const std::string& head,
             const std::function<void(const std::string& record)>& take,
             const std::function<bool(const std::string& found)>& accepts = {});

  // These throw InputError, too, when the disk is full.
  void add(const std::string& record);
  // Makes this the only record. After a kill or a power cut, the file has it or the earlier ones.
  void replace(const std::string& record);

 private:
  struct Close {
    void operator()(std::FILE* file) const { std::fclose(file); }
  };
  void append(const std::string& bytes);
  void write_durably(uint64_t offset, const std::string& bytes);
  void move_to_front(const std::string& frame);
  [[noreturn]] void fail() const;

  std::string option_;
  std::string path_;
  uint64_t head_end_ = 0;
  std::unique_ptr<std::FILE, Close> file_;
};

}  // namespace ordain
