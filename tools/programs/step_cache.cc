#include "tools/programs/step_cache.h"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <list>
#include <utility>

#include "sim/base/hash.h"
#include "sim/core/node_error.h"
#include "sim/core/scratch_copy.h"
#include "sim/explore/repeated_runs.h"
#include "sim/program/boot_sharing.h"
#include "sim/program/program_driver.h"
#include "tools/programs/reuse.h"

namespace ordain::programs {
namespace {

using hosting::ProgramDriver;

// These two functions name every field, so that a new field cannot be forgotten.
bool is_same_input(const ProgramInput& a, const ProgramInput& b) {
  const auto& [now, wall_offset, text, schedule, packets, kill, syncs_done, passes_crash_point,
               disk_errors, signal, stalls, stale_pages, loopback_ports, guest_order] = a;
  return now == b.now && wall_offset == b.wall_offset && text == b.text && schedule == b.schedule &&
         packets == b.packets && kill == b.kill && syncs_done == b.syncs_done &&
         passes_crash_point == b.passes_crash_point && disk_errors == b.disk_errors &&
         signal == b.signal && stale_pages == b.stale_pages && stalls == b.stalls &&
         loopback_ports == b.loopback_ports && guest_order == b.guest_order;
}

bool is_same_start(const ProgramStart& a, const ProgramStart& b) {
  const auto& [seed, wall_offset, files, cold, network, disk, node, environment, rules, sync_blocks,
               crash_points, uptime, kernel, disk_errors, has_unwritten_pages, variant, stalls,
               stale_pages, limits, delays, sorts_folders, is_unprivileged] = a;
  const auto hosts = [](const std::shared_ptr<const ProgramNetwork>& place) {
    std::vector<std::pair<std::string, uint32_t>> out;
    if (!place) return out;
    out.emplace_back(place->self.name, place->self.address);
    for (const HostEntry& host : place->hosts) out.emplace_back(host.name, host.address);
    return out;
  };
  return seed == b.seed && wall_offset == b.wall_offset && cold == b.cold && node == b.node &&
         rules == b.rules && sync_blocks == b.sync_blocks && crash_points == b.crash_points &&
         uptime == b.uptime && environment == b.environment && files == b.files &&
         variant == b.variant && stale_pages == b.stale_pages && stalls == b.stalls &&
         disk_errors == b.disk_errors && has_unwritten_pages == b.has_unwritten_pages &&
         limits == b.limits && delays == b.delays && sorts_folders == b.sorts_folders &&
         is_unprivileged == b.is_unprivileged && hosts(network) == hosts(b.network) &&
         (!network || network->loopback_ports == b.network->loopback_ports) &&
         (kernel && b.kernel ? hash_of(*kernel) == hash_of(*b.kernel) : kernel == b.kernel) &&
         (disk && b.disk ? *disk == *b.disk : disk == b.disk);
}

// Real time decides where a program reaches a limit of the runner, so no such output is stored.
bool reaches_limit(const ProgramOutput& output) { return output.end > ProgramEnd::killed; }

struct StoredStep {
  ProgramInput input;
  ProgramOutput output;
  StoredStep *parent = nullptr, *sibling = nullptr, *first_child = nullptr;
  uint64_t number = 0;      // 0 is the start
  CopyPool::Handle copy{};  // of the process after this step
};

uint64_t bytes_of_step(const ProgramInput& input, const ProgramOutput& output) {
  uint64_t bytes =
      sizeof(StoredStep) + input.text.size() + output.log.size() + output.assertions.size();
  for (const GuestReport& report : output.guests) bytes += sizeof report + report.log.size();
  for (const Packet& packet : input.packets) bytes += sizeof packet + packet.data.size();
  for (const ProgramOutput::Piece& piece : output.pieces) {
    bytes += sizeof piece + piece.text.size();
    for (const Packet& packet : piece.packets) bytes += sizeof packet + packet.data.size();
    for (const FileChange& change : piece.changes) bytes += sizeof change + change.data.size();
  }
  return bytes;
}

uint64_t bytes_of_start(const ProgramStart& how) {
  uint64_t bytes = sizeof how;
  for (const auto& [path, contents] : how.files) bytes += contents.size();
  if (!how.disk) return bytes;
  for (const auto& [number, inode] : how.disk->inodes) {
    bytes += sizeof inode + inode.contents.pages.size() * FileContents::kPage;
  }
  return bytes;
}

struct StepTree {
  ProgramDriver driver;
  std::list<StoredStep> steps{};  // the first one is the start
  uint64_t bytes = 0;
  uint64_t copy_cost = 0;  // of the latest copy, in steps
  bool lacks_copies = DeferredCopies::is_on;
};

class StepCache final : public RepeatedRuns::Cache {
 public:
  explicit StepCache(const StepCacheLimits& limits) : pool_(limits.copies), room_(limits.bytes) {}

  // A forked worker cannot use the processes of its parent.
  bool is_inherited() const { return owner_ != getpid(); }
  CopyPool& pool() { return pool_; }

  std::shared_ptr<StepTree> find(const ProgramLauncher& launcher, const ProgramStart& how) {
    const auto found = std::find_if(trees_.begin(), trees_.end(), [&](const auto& tree) {
      return tree->driver.launcher.get() == &launcher && is_same_start(tree->driver.how, how);
    });
    if (found == trees_.end()) return nullptr;
    trees_.splice(trees_.begin(), trees_, found);
    return *found;
  }

  // These two return null if the output is not stored.
  std::shared_ptr<StepTree> add_start(ProgramDriver driver, const ProgramOutput& output) {
    const uint64_t bytes = bytes_of_start(driver.how) + bytes_of_step({}, output);
    if (reaches_limit(output) || !reserve(bytes)) return nullptr;
    return trees_.emplace_front(
        std::make_shared<StepTree>(StepTree{std::move(driver), {StoredStep{{}, output}}, bytes}));
  }

  StoredStep* add_step(StepTree& tree, StoredStep& parent, const ProgramInput& input,
                       const ProgramOutput& output) {
    const uint64_t bytes = bytes_of_step(input, output);
    if (reaches_limit(output) || !reserve(bytes)) return nullptr;
    tree.bytes += bytes;
    tree.steps.push_back({input, output, &parent, parent.first_child, nullptr, parent.number + 1});
    return parent.first_child = &tree.steps.back();
  }

 private:
  // Discards trees that no program uses, if necessary.
  bool reserve(uint64_t bytes) {
    for (auto tree = trees_.end(); room_ < bytes && tree != trees_.begin();) {
      if ((--tree)->use_count() > 1) continue;
      room_ += (*tree)->bytes;
      tree = trees_.erase(tree);
    }
    if (room_ < bytes) return false;
    room_ -= bytes;
    return true;
  }

  CopyPool pool_;
  std::list<std::shared_ptr<StepTree>> trees_;  // the most recently used first
  uint64_t room_;
  pid_t owner_ = getpid();
};

class CachedProgram final : public Program, public hosting::BootingProgram, public HasScratchCopy {
 public:
  CachedProgram(std::shared_ptr<StepCache> cache, std::shared_ptr<StepTree> tree, StoredStep& at,
                std::unique_ptr<Program> process = nullptr)
      : cache_(std::move(cache)), tree_(std::move(tree)), at_(&at), process_(std::move(process)) {}

  ProgramOutput step(const ProgramInput& input) override {
    if (at_ == nullptr) return process_->step(input);
    if (leaves_tree_) return leave_tree(input);
    if (only_supplies_copies_) {
      if (is_copy_due()) keep_copy(*at_);
      at_ = stored_step(input);
      return process_->step(input);
    }
    cache_->pool().mark_used(at_->copy);
    if (StoredStep* next = stored_step(input)) {
      process_.reset();
      at_ = next;
      return next->output;
    }
    if (!process_) {
      if (std::optional<ProgramOutput> limit = catch_up()) return *limit;
    } else if (!holds_only_boot() && !DeferredCopies::is_on && is_copy_due()) {
      keep_copy(*at_);
    }
    ProgramOutput output = process_->step(input);
    at_ = cache_->add_step(*tree_, *at_, input, output);
    if (at_ == nullptr) tree_.reset();
    return output;
  }

  std::unique_ptr<Program> copy() override {
    if (only_supplies_copies_) return process_->copy();
    return at_ != nullptr ? std::make_unique<CachedProgram>(cache_, tree_, *at_) : nullptr;
  }

  std::unique_ptr<Program> scratch_copy() override {
    if (!process_ && catch_up()) process_.reset();  // it has reached a limit
    return process_ ? scratch_copy_of(*process_) : nullptr;
  }

  void end_boot() override { leaves_tree_ = at_ != nullptr && holds_only_boot(); }
  // Makes the process take every step itself, as a cold start requires.
  void only_supply_copies() { only_supplies_copies_ = true; }

 private:
  static constexpr uint64_t kLeastCopyCost = 16;

  bool holds_only_boot() const { return tree_->driver.boot != 0; }

  StoredStep* stored_step(const ProgramInput& input) const {
    StoredStep* next = at_->first_child;
    while (next != nullptr && !is_same_input(next->input, input)) next = next->sibling;
    return next;
  }

  ProgramOutput leave_tree(const ProgramInput& input) {
    if (!process_) {
      if (std::optional<ProgramOutput> limit = catch_up()) return *limit;
    }
    if (at_->copy.expired()) keep_copy(*at_);
    at_ = nullptr;
    return process_->step(input);
  }

  uint64_t copy_cost() const { return std::max(tree_->copy_cost, kLeastCopyCost); }

  // Copies add about a tenth to the cost of new steps. A server's first steps cost far more than
  // its later ones, so the intervals of a server start short.
  bool is_copy_due() const {
    constexpr uint64_t kStepsPerCost = 12;
    uint64_t interval = kStepsPerCost * copy_cost();
    if (tree_->driver.how.network) interval = std::min(interval, 4 * (copied_at_ + kLeastCopyCost));
    return at_->number >= copied_at_ + interval;
  }

  void keep_copy(StoredStep& step) {
    const runner::Footprint size = runner::footprint_of(*process_);
    tree_->copy_cost = kLeastCopyCost + 4 * size.threads + 2 * ((size.memory + size.files) >> 20);
    copied_at_ = step.number;
    step.copy = cache_->pool().keep_copy(*process_, size);
  }

  // Brings a process to `at_`. Returns its output if it reaches a limit of the runner on the way.
  std::optional<ProgramOutput> catch_up() {
    std::vector<StoredStep*> path;
    StoredStep* from = at_;
    for (; from != nullptr; from = from->parent) {
      process_ = cache_->pool().resume(from->copy);
      if (process_) break;
      path.push_back(from);
    }
    cache_->has_used_copies = cache_->has_used_copies || from != nullptr;
    copied_at_ = from != nullptr ? from->number : 0;
    for (; !path.empty(); path.pop_back()) {
      StoredStep& step = *path.back();
      ProgramOutput output = step.number == 0 ? start_process() : process_->step(step.input);
      const std::string stored = ProgramDriver::describe(step.output);
      if (const std::string again = ProgramDriver::describe(output); again != stored) {
        if (from != nullptr) {  // the copy may be inexact, so a new process decides
          cache_->pool().close();
          return catch_up();
        }
        if (reaches_limit(output)) return output;
        tree_->driver.diverged(step.number, stored, again);
      }
      if (step.number == 0) keep_copy(step);
    }
    if (at_->number >= copied_at_ + copy_cost()) keep_copy(*at_);  // later runs may branch here too
    return std::nullopt;
  }

  ProgramOutput start_process() {
    ProgramLauncher::Started started = tree_->driver.launcher->start(tree_->driver.how);
    process_ = std::move(started.program);
    return std::move(started.output);
  }

  std::shared_ptr<StepCache> cache_;
  std::shared_ptr<StepTree> tree_;
  StoredStep* at_;                    // null once a step was not stored
  std::unique_ptr<Program> process_;  // null while the outputs come from the tree
  uint64_t copied_at_ = 0;            // the number of the step with the latest copy
  bool leaves_tree_ = false, only_supplies_copies_ = false;
};

class CachingLauncher final : public ProgramLauncher, public hosting::BootLauncher {
 public:
  CachingLauncher(std::shared_ptr<ProgramLauncher> launcher, const StepCacheLimits& limits)
      : launcher_(std::move(launcher)), limits_(limits) {}

  Started start(const ProgramStart& how) override {
    std::shared_ptr<RepeatedRuns::Cache>* slot = RepeatedRuns::cache();
    if (slot == nullptr || (how.cold && !*slot)) return launcher_->start(how);
    if (!*slot) *slot = std::make_shared<StepCache>(limits_);
    const auto cache = std::static_pointer_cast<StepCache>(*slot);
    if (cache->is_inherited()) return launcher_->start(how);
    return how.cold ? start_cold_in(cache, how) : start_in(cache, how, 0);
  }
  Started start_in_boot(const ProgramStart& how, uint64_t boot) override {
    ReadyClusters* ready = ReadyClusters::current;
    if (ready == nullptr || how.cold || RepeatedRuns::cache() != nullptr) return start(how);
    auto cache = std::static_pointer_cast<StepCache>(ready->cache);
    if (std::exchange(ready->boot, boot) != boot || cache->is_inherited()) {
      ready->cache = cache = std::make_shared<StepCache>(limits_);
    }
    return start_in(cache, how, boot);
  }
  std::string likely_nondeterminism() override { return launcher_->likely_nondeterminism(); }
  std::map<std::string, std::string> files_read() override { return launcher_->files_read(); }
  ProgramSelection selection() override { return launcher_->selection(); }
  void hide_files(const std::vector<std::string>& paths) override { launcher_->hide_files(paths); }

 private:
  Started start_cold_in(const std::shared_ptr<StepCache>& cache, ProgramStart how) {
    Started out = launcher_->start(how);
    how.cold = false;
    const std::shared_ptr<StepTree> tree = cache->find(*launcher_, how);
    if (!tree || !std::exchange(tree->lacks_copies, false)) return out;
    auto program =
        std::make_unique<CachedProgram>(cache, tree, tree->steps.front(), std::move(out.program));
    program->only_supply_copies();
    return {std::move(program), std::move(out.output)};
  }

  Started start_in(const std::shared_ptr<StepCache>& cache, const ProgramStart& how,
                   uint64_t boot) {
    std::shared_ptr<StepTree> tree = cache->find(*launcher_, how);
    Started out = tree ? Started{nullptr, tree->steps.front().output} : launcher_->start(how);
    if (!tree) tree = cache->add_start({launcher_, how, how.node, boot}, out.output);
    if (!tree) return out;
    out.program =
        std::make_unique<CachedProgram>(cache, tree, tree->steps.front(), std::move(out.program));
    return out;
  }

  std::shared_ptr<ProgramLauncher> launcher_;
  StepCacheLimits limits_;
};

}  // namespace

std::shared_ptr<ProgramLauncher> with_step_cache(std::shared_ptr<ProgramLauncher> launcher,
                                                 const StepCacheLimits& limits) {
  if (is_switched_on("ORDAIN_NO_STEP_CACHE")) return launcher;
  return std::make_shared<CachingLauncher>(std::move(launcher), limits);
}

}  // namespace ordain::programs
