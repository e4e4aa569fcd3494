#include "sim/core/frame.h"

#include <utility>

#include "sim/base/encode.h"
#include "sim/base/hash.h"

namespace ordain::cluster {
namespace {

// Shows line ends as spaces, and each run of other unprintable bytes as one dot.
std::string printable_preview(std::string_view data) {
  constexpr size_t kLongest = 80;
  std::string out;
  for (const char c : data) {
    if (out.size() == kLongest) return out + "...";
    const bool printable = c >= ' ' && c <= '~';
    const char shown = printable ? c : c == '\n' || c == '\r' ? ' ' : '.';
    if (printable || !out.ends_with(shown)) out += shown;
  }
  return out;
}

}  // namespace

Frame Frame::of(Packet packet) {
  const uint64_t sum = hash_of(packet);
  return {std::move(packet), sum};
}

bool Frame::is_intact() const { return checksum == hash_of(packet); }

void Frame::write_json(JsonWriter& out) const {
  out.begin_object();
  out.field("from_port", packet.from_port);
  out.field("to_port", packet.to_port);
  if (!packet.data.empty()) {
    out.field("bytes", uint64_t{packet.data.size()});
    out.field("text", printable_preview(packet.data));
  }
  out.end_object();
}

}  // namespace ordain::cluster
