#include "sim/explore/campaign/worker_death.h"

#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>

#include "sim/platform/sanitizer_error.h"

namespace ordain {
namespace {

std::string tail_of_file(int file, off_t most) {
  const off_t from = std::max<off_t>(0, ::lseek(file, 0, SEEK_END) - most);
  std::string out(static_cast<size_t>(most), '\0');
  out.resize(
      static_cast<size_t>(std::max<ssize_t>(::pread(file, out.data(), out.size(), from), 0)));
  return out;
}

}  // namespace

WorkResult crashed_work(int status, int errors) {
  constexpr off_t kLongestReport = 256 << 10, kLongestQuote = 400;
  WorkResult out{WorkResult::End::crashed, ""};
  out.answer = out.signature = platform::sanitizer_error(tail_of_file(errors, kLongestReport));
  if (!out.signature.empty()) return out;
  out.signature = WIFSIGNALED(status) ? std::string("signal ") + ::strsignal(WTERMSIG(status))
                                      : "exit " + std::to_string(WEXITSTATUS(status));
  std::string quote = tail_of_file(errors, kLongestQuote);
  std::replace(quote.begin(), quote.end(), '\n', ' ');
  quote.erase(quote.find_last_not_of(' ') + 1);
  out.answer = out.signature + (quote.empty() ? "" : ": " + quote);
  return out;
}

void add_place(WorkResult& death, const platform::HandlerRecord& record,
               const RunPosition& position) {
  if (record.handler.empty() || death.was_advancing) return;
  const bool is_handler = !record.node.empty();  // otherwise it is a property or the like
  const std::string call = record.handler.str() + (is_handler ? " of " + record.node.str() : "");
  death.answer +=
      " (at event " + std::to_string(position.events) +
      (record.is_running || !is_handler ? ", in " : ", outside a handler; the last was ") + call +
      ")";
}

}  // namespace ordain
