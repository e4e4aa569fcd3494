#include "tools/process/gunzip.h"

#define ZLIB_CONST
#include <zlib.h>

#include <algorithm>
#include <memory>
#include <new>

#include "sim/base/error.h"
#include "tools/process/bounded_bytes.h"

namespace ordain {

std::string gunzip(std::string_view bytes, const std::string& source, uint64_t limit) {
  constexpr int kGzipWrapper = 16;
  const auto refuse = [&](const std::string& what) {
    throw InputError(source, Problem{"", "the gzip file " + what, "", "copy or compress it again"});
  };
  z_stream stream{};
  if (inflateInit2(&stream, kGzipWrapper + MAX_WBITS) != Z_OK) throw std::bad_alloc();
  const std::unique_ptr<z_stream, decltype(&inflateEnd)> owner(&stream, inflateEnd);
  BoundedBytes out(source, "the decompressed file", limit);
  std::string buffer(size_t{1} << 18U, '\0');
  while (true) {
    const auto offered = static_cast<uInt>(std::min(bytes.size(), buffer.size()));
    stream.next_in = reinterpret_cast<const Bytef*>(bytes.data());
    stream.avail_in = offered;
    stream.next_out = reinterpret_cast<Bytef*>(buffer.data());
    stream.avail_out = static_cast<uInt>(buffer.size());
    const int status = inflate(&stream, Z_NO_FLUSH);
    bytes.remove_prefix(offered - stream.avail_in);
    out.append({buffer.data(), buffer.size() - stream.avail_out});
    if (status == Z_OK) continue;
    if (status == Z_BUF_ERROR) refuse("is truncated");
    if (status == Z_MEM_ERROR) throw std::bad_alloc();
    if (status != Z_STREAM_END) refuse("is damaged");
    if (bytes.find_first_not_of('\0') == bytes.npos) return out.take();  // tapes pad with zeros
    if (!is_gzip(bytes)) refuse("is followed by other data");
    inflateReset(&stream);
  }
}

}  // namespace ordain
