// A program that has just started with an empty folder, and whose copies stand for later starts.
#pragma once

#include <memory>
#include <optional>

#include "sim/core/program.h"

namespace ordain::runner {

class RestartModel {
 public:
  // A model starts with this offset, so that no other value in its memory resembles its dates.
  static constexpr int64_t kWallOffset = -3'456'788'876'543'211;

  virtual ~RestartModel() = default;

  // Returns whether the start-up has changed no file, and would have seen none of these.
  virtual bool ignores_files(const FileImage& files) = 0;
  // Returns a copy with the files and the date of `how`, or null. Only the stored dates of
  // stored_dates.h change, so a comparison with a cold start must show that the program has no
  // other values that depend on the date.
  virtual std::unique_ptr<Program> copy_for(const ProgramStart& how) = 0;
  // Returns a wall offset near `wanted` that suits such a comparison, if there is one.
  virtual std::optional<int64_t> offset_for_comparison(int64_t wanted) = 0;
  // Returns a hash of the memory and the registers, if they can be read.
  virtual std::optional<uint64_t> state_hash() = 0;
  // Returns how often the program has read the date.
  virtual uint64_t date_readings() = 0;
};

}  // namespace ordain::runner
