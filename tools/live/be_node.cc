#include "tools/live/be_node.h"

#include <signal.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <system_error>

#include "sim/base/error.h"
#include "sim/base/hash.h"
#include "sim/platform/platform.h"
#include "sim/scenario/payloads.h"
#include "sim/scenario/prepared_run.h"
#include "tools/live/node.h"
#include "tools/live/process.h"

namespace ordain::live {
namespace {

// It stands alone: nothing else is said before the node listens.
std::optional<Begin> read_begin() {
  FrameReader frames;
  std::array<char, 4096> piece;
  std::string_view frame;
  while (frames.next(frame) == Framing::unfinished) {
    const ssize_t size = ::recv(kOrders, piece.data(), piece.size(), 0);
    if (size <= 0) return std::nullopt;
    frames.take({piece.data(), static_cast<size_t>(size)});
  }
  const std::optional<Order> order = read_as<Order>(frame);
  const Begin* begin = order ? std::get_if<Begin>(&*order) : nullptr;
  return begin == nullptr ? std::nullopt : std::optional(*begin);
}

}  // namespace

int be_node(const Scenario& scenario, const Registry& registry) {
  platform::exit_with_parent();
  const std::optional<Begin> begin = read_begin();
  if (!begin) {
    throw InputError("--as", Problem{"", "only `ordain live SCENARIO` can start a node", "", ""});
  }
  const Catalogue none;
  Reporter trouble(kOrders, none);
  const auto stop = [&](const Broke& broke) {
    trouble.tell(broke);
    trouble.flush();
    _exit(0);
  };
  if (begin->scenario != hash_of(write_scenario(scenario.tree))) {
    stop({scenario.source + " has changed since the run began", true});
  }
  ::signal(SIGXFSZ, SIG_IGN);  // a limit on the size of files is reported as a full disk is
  try {
    boost::asio::io_context io;
    // A descriptor of its own: this one is still there when the node is gone, to say why.
    const RunSpec spec = prepare_run(scenario, registry).spec;
    const Catalogue catalogue = payloads_of(make_cast(spec));
    Node node(io, spec, catalogue, *begin, ::dup(kOrders));
    io.run();
  } catch (const DiskFailed&) {               // a fault, and none of the node's
  } catch (const std::system_error& error) {  // a handler's exceptions are wrapped (step.cc)
    stop({error.what(), true});
  } catch (const std::exception& error) {
    stop({error.what()});
  }
  _exit(0);  // whatever is still going on, such as a write, ends here
}

}  // namespace ordain::live
