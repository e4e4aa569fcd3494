// The exception for work that is stopped before it has any result.
#pragma once

namespace ordain {

struct Interrupted {};

}  // namespace ordain
