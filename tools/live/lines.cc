#include "tools/live/lines.h"

#include <unistd.h>

#include <boost/asio/read_until.hpp>

namespace ordain::live {
namespace {

constexpr size_t kLongestLine = 65'536;

}  // namespace

Lines::Lines(boost::asio::io_context& io, int descriptor, Hears hears)
    : stream_(io, ::dup(descriptor)), hears_(std::move(hears)) {
  read();
}

void Lines::read() {
  const auto room = boost::asio::dynamic_buffer(waiting_, kLongestLine);
  async_read_until(stream_, room, '\n', [this](boost::system::error_code gone, size_t size) {
    if (gone == boost::asio::error::eof && !waiting_.empty()) hears_.line(waiting_);
    if (gone) return hears_.end();
    const std::string line = waiting_.substr(0, size - 1);
    waiting_.erase(0, size);
    if (!line.empty()) hears_.line(line);
    read();
  });
}

}  // namespace ordain::live
