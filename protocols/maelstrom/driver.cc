#include "protocols/maelstrom/driver.h"

#include "protocols/maelstrom/driver_rules.h"
#include "protocols/maelstrom/requests.h"
#include "sim/base/text.h"
#include "sim/core/harness_failure.h"
#include "sim/core/node_undecided.h"

namespace ordain::maelstrom {

Driver::Driver(const Config& config, NodeId self) {
  auto own = std::make_shared<hosting::Declarations>(*config.declarations);
  std::erase_if(own->facts, [&](const auto* fact) { return !own->is_from_driver(fact->own_name); });
  const DriverSignals signals(own->driver.value_or(hosting::DeclaredDriver{}));
  own->facts.insert(own->facts.end(), {signals.rejects, signals.waits, signals.heals,
                                       signals.finished, signals.subject});
  facts_ = {config.roster, self, false, std::move(own)};
}

// Every run starts the program with the same random bytes, and so can copy a started process. The
// run's own seed follows in `init`.
void Driver::on_start(Ctx& ctx) {
  constexpr uint64_t kDriverMegabytes = 200, kSeedAspect = name_tag("seed");
  constexpr int kInexactBits = 11;  // of a JSON number
  const Config& config = ctx.config();
  if (!config.launcher) throw RunAborted("no program was named for the driver; use --driver");
  ProgramStart how = host_.prepare({std::string(kDriverName), config.launcher, 1, false,
                                    config.cold_start, kDriverMegabytes, 0, "standard error"},
                                   ctx);
  how.limits = config.limits;
  run([&] { return host_.start(how, ctx); }, ctx);
  const uint64_t seed = ctx.source().choices->bits(Stream::node, 0, 0, kSeedAspect) >> kInexactBits;
  notify(typed_body("init")
             .with("msg_id", Value::number(1))
             .with("node_id", Value::string(std::string(kDriverName)))
             .with("node_ids", Value::strings(config.roster.server_names()))
             .with("seed", Value::number(static_cast<int64_t>(seed)))
             .with("parameters", config.parameters),
         ctx);
}

void Driver::on(const Message& message, NodeId /*from*/, Ctx& ctx) {
  run([&] { return host_.step({.text = message.input_line(host_.program().steps())}, ctx); }, ctx);
}

void Driver::on(const ServerCrashed& crash, NodeId /*from*/, Ctx& ctx) {
  const std::string server = ctx.config().roster.name(crash.server);
  notify(typed_body("crashed").with("server", Value::string(server)), ctx);
}

void Driver::on_liveness_phase(Ctx& ctx) { notify(typed_body("healed"), ctx); }

void Driver::on_timer(Timer timer, uint64_t key, Ctx& ctx) {
  if (timer == Timer::give_up) throw HarnessFailure(error_);
  run([&] { return host_.on_timer(key, ctx); }, ctx);
}

void Driver::notify(Value body, Ctx& ctx) {
  on({kIntroducer, kDriverName, std::move(body)}, ctx.self(), ctx);
}

// An exception would discard the step's facts, so a timer ends the run instead.
void Driver::run(const std::function<ProgramOutput()>& step, Ctx& ctx) {
  if (!error_.empty()) return;
  try {
    return carry_out(step(), ctx);
  } catch (const NodeError& error) {
    error_ = std::string("the lab's driver ") + error.what();
  } catch (const NodeUndecided& error) {
    error_ = std::string("the lab's ") + error.what();
  }
  ctx.fact(DriverBroken{});
  ctx.set_timer(Timer::give_up, {});
}

void Driver::carry_out(const ProgramOutput& output, Ctx& ctx) {
  for (std::string& line : host_.tail().take(output.log, !host_.is_running())) {
    line.starts_with(kFactPrefix) ? facts_.read(line) : ctx.log(std::move(line));
  }
  facts_.release(ctx, false);
  if (!host_.is_running()) throw malformed(output.why_ended + host_.evidence(), "exit");
  const Roster& roster = ctx.config().roster;
  for (const ProgramOutput::Piece& piece : output.pieces) {
    for (std::string& line : hosting::complete_lines(partial_line_, piece.text)) {
      Message message = Message::parse(std::move(line));
      if (message.dest() == kIntroducer) continue;
      const std::optional<NodeId> to = roster.find(message.dest());
      if (!to || (to->value >= roster.servers && !roster.is_client(*to))) {
        throw malformed("sent a message to " + to_json(shortened(message.dest(), 40)) +
                            ", but the servers are " + roster.server_range(),
                        "unknown_dest");
      }
      host_.send(*to, std::move(message), ctx);
    }
  }
}

void Driver::write_json(JsonWriter& out) const {
  out.begin_object();
  out.field("last_log_lines", host_.tail().lines());
  out.end_object();
}

}  // namespace ordain::maelstrom
