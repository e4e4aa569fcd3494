// Explains why a stall with a site did not occur.
#pragma once

#include <string>

#include "sim/core/stall.h"

namespace ordain {

inline std::string unreached_stall_text(const StallSite& site) {
  if (!site.offset) return "no thread made the system call " + site.call;
  return "no thread reached offset " + std::to_string(*site.offset) + " of " +
         (site.function.empty() ? "" : site.function + " in ") +
         (site.library.empty() ? "the executable" : site.library) +
         ". A rebuilt program may lack that site; search again with --nemesis stall";
}

}  // namespace ordain
