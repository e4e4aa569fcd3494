#include "tools/explorer/server/result_pages.h"

#include "tools/explorer/server/site.h"

namespace ordain::explorer {

std::optional<Reply> ResultPages::answer(const Request& request) const {
  const std::optional<std::string> path = path_of(request.target);
  if (!path || !path->starts_with(path_)) return std::nullopt;
  if (std::optional<Reply> refusal = guard_.intercept(request)) return refusal;
  if (request.method != "GET" && request.method != "HEAD") return failed(405, "method not allowed");
  const std::string file = path->substr(path_.size());
  std::optional<std::string> text = folder_.read(file);
  if (!text) return failed(404, "not found: " + file);
  Reply out{200, type_of(file), std::move(*text), ""};
  out.is_sandboxed = true;
  return out;
}

}  // namespace ordain::explorer
