// The text of a trace while its run goes on, in a scratch file.
//
// Each event is formatted when it happens, so that nobody keeps it. But the formats also hold what
// only the end of the run shows: where a violation belongs, whether a message arrives, and which
// nodes appear. So a writer labels each piece of text, and completes the pieces as it copies them.
#pragma once

#include <cstdint>
#include <cstdio>
#include <functional>
#include <string>
#include <string_view>

namespace ordain {

class TraceDraft {
 public:
  struct Label {
    uint64_t event = 0;  // its number
    uint32_t owner = 0;  // the meaning of these two is up to the writer
    uint32_t kind = 0;
  };
  using Visit = std::function<void(const Label&, std::string_view text)>;

  // Borrows an empty file that is open for writing and reading.
  explicit TraceDraft(std::FILE* file);

  // Does not throw: a full disk must not cost the run its verdict.
  void add(const Label& label, std::string_view text);
  // Visits the pieces in their order. Requires that none is added afterwards. Throws
  // std::system_error if a piece could not be written or read.
  void for_each(const Visit& visit);

 private:
  void write_block();
  void read(void* into, size_t bytes);

  std::FILE* file_;
  std::string block_;  // whole pieces, each after its label and its size
  uint64_t blocks_ = 0;
  int error_ = 0;  // errno of the first write that failed
};

}  // namespace ordain
