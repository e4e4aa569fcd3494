#pragma once

namespace ordain {

// Thrown when work that has no partial result is asked to stop.
struct Interrupted {};

}  // namespace ordain
