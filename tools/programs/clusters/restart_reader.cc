#include "tools/programs/clusters/restart_reader.h"

#include <csignal>

#include "tools/programs/clusters/codecs.h"

namespace ordain::clusters {
namespace {

struct RestartFields {
  Raw statuses, signals;
  Duration delay = hosting::RestartPolicy{}.delay;
  uint32_t limit = hosting::RestartPolicy{}.limit;
};

}  // namespace

hosting::RestartPolicy read_restart_policy(const Raw& field, Reading& reading) {
  if (field.value == nullptr) return {};
  if (!field.value->is(Value::Kind::object)) {
    if (write_value_inline(*field.value) != "false") {
      reading.expected(field.at(), R"(false, or an object such as {"statuses": [1]})");
    }
    return {.enabled = false};
  }
  RestartFields fields;
  Table<RestartFields>("restart")
      .field("statuses", &RestartFields::statuses, "the exit statuses that are allowed")
      .field("signals", &RestartFields::signals, "the signals that may end the server")
      .field("delay", &RestartFields::delay, "the time until the restart")
      .at_least(milliseconds(10))
      .field("limit", &RestartFields::limit, "how often a node may end without a disk fault")
      .at_most(1000)
      .read(field.at(), &fields, reading);
  hosting::RestartPolicy out{.delay = fields.delay, .limit = fields.limit};
  out.statuses = read_exit_statuses(fields.statuses, reading);
  const std::vector<int> fatal{SIGABRT, SIGALRM, SIGBUS,  SIGFPE,  SIGHUP,  SIGILL, SIGINT,
                               SIGKILL, SIGPIPE, SIGQUIT, SIGSEGV, SIGTERM, SIGTRAP};
  for_each_element(fields.signals, reading, [&](const At& name) {
    out.signals.push_back(read_signal(raw(name), fatal, reading));
  });
  if (field.value->find("limit") != nullptr && out.statuses.empty() && out.signals.empty()) {
    reading.problem(field.at(), R"("limit" requires "statuses" or "signals")");
  }
  return out;
}

}  // namespace ordain::clusters
