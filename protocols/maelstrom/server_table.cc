#include "protocols/maelstrom/server_table.h"

#include <algorithm>
#include <map>
#include <set>

#include "protocols/maelstrom/inspection.h"
#include "protocols/maelstrom/server.h"
#include "sim/base/over_budget.h"
#include "sim/base/text.h"
#include "sim/core/forwarding_table.h"

namespace ordain::maelstrom {
namespace {

// Saves inspections, each of which copies a process. The copies of a run share one.
class Inspector {
 public:
  // The result depends only on the server's state, so a run may act on it.
  const Inspection& ask(const Server& server, Question question) {
    const hosting::SteppedProgram& program = server.host().program();
    Latest& latest = latest_[{server.host().name(), question}];
    if (latest.step != program.last_step())
      latest = {program.last_step(), inspect_program(program, server.host().name(), question)};
    return latest.inspection;
  }

  // Gives up on a program that knows no inspections, and on variables that take too long.
  Inspection show(const Server& server) try {
    // A program that is about to exit is silent too, so a few silent steps prove nothing.
    constexpr size_t kMostSilentSteps = 4;
    std::set<uint64_t>& silent = silent_steps_[server.host().name()];
    if (!has_answered_ && silent.size() >= kMostSilentSteps) return {};
    std::string failure = lasting_failure_;
    if (failure.empty()) {
      const Inspection& whole = ask(server, Question::timers_and_variables);
      has_answered_ |= whole.timers.has_value();
      if (whole.failure.empty()) return whole;
      failure = whole.failure;
      if (whole.reached_limit) lasting_failure_ = failure;
    }
    Inspection out = ask(server, Question::timers);
    has_answered_ |= out.timers.has_value();
    if (!has_answered_ && server.is_initialized()) silent.insert(server.host().program().steps());
    if (has_answered_) out.variables = Value::string("not shown: the program " + failure);
    return out;
  } catch (const NondeterminismError&) {  // while the program's steps were replayed
    return {};
  } catch (const OverBudget&) {
    return {};
  }

 private:
  struct Latest {
    std::shared_ptr<const void> step;
    Inspection inspection;
  };

  std::map<std::pair<std::string, Question>, Latest> latest_;
  std::map<std::string, std::set<uint64_t>> silent_steps_;  // by server
  std::string lasting_failure_;
  bool has_answered_ = false;
};

class ServerTable final : public ForwardingTable, public ProgramTimers {
 public:
  ServerTable(const ServerConfig& config, uint32_t count)
      : ForwardingTable(std::make_unique<TypedNodes<Server>>(
            std::make_shared<const ServerConfig>(config), count)) {}

  void boot(uint32_t slot, NodeId self, const Durable* disk) override {
    if (disk == nullptr || !disk->after_kill()) return inner().boot(slot, self, disk);
    const Server killed = server_at(slot);
    inner().boot(slot, self, disk);
    dynamic_cast<TypedNodes<Server>&>(inner()).node(slot).succeed(killed);
  }

  void write_json(uint32_t slot, JsonWriter& out) const override {
    const Server& server = server_at(slot);
    server.write_json(out, inspector_->show(server));
  }
  void write_fields(uint32_t slot, const std::vector<std::string>& names,
                    JsonWriter& out) const override {
    const bool inspects = std::any_of(names.begin(), names.end(), [](const std::string& name) {
      return name == "variables" || name == "timers";
    });
    inspects ? write_json(slot, out) : inner().write_json(slot, out);
  }

  std::optional<std::vector<ProgramTimer>> program_timers(uint32_t slot) const override {
    return inspector_->show(server_at(slot)).timers;
  }
  std::string why_cannot_fire(uint32_t slot, const std::string& timer) const override {
    const Server& server = server_at(slot);
    if (!server.is_initialized()) return " has not initialized";
    const Inspection& found = inspector_->ask(server, Question::timers);
    if (found.is_busy) return " is in the middle of a handler";
    if (!found.timers) return "'s program does not list its timers";
    const std::vector<std::string> names = found.timer_names();
    if (std::find(names.begin(), names.end(), timer) != names.end()) return "";
    const std::string others = shortened(write_value_inline(Value::strings(names)), 200);
    return "'s " + timer + " timer is not set" + (names.empty() ? "" : "; it has " + others);
  }
  bool is_in_handler(uint32_t slot) const override { return server_at(slot).is_busy(); }

  std::unique_ptr<NodeTable> clone() const override { return std::make_unique<ServerTable>(*this); }

 private:
  const Server& server_at(uint32_t slot) const {
    return dynamic_cast<const TypedNodes<Server>&>(inner()).node(slot);
  }

  std::shared_ptr<Inspector> inspector_ = std::make_shared<Inspector>();
};

}  // namespace

std::unique_ptr<NodeTable> make_server_table(const ServerConfig& config, uint32_t servers) {
  return std::make_unique<ServerTable>(config, servers);
}

}  // namespace ordain::maelstrom
