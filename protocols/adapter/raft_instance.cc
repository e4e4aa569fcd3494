#include "protocols/adapter/raft_instance.h"

#include "protocols/adapter/raft_bytes.h"
#include "protocols/raft/facts.h"

namespace ordain::adapter {

// Raft's properties expect a fact about the disk only once its write is durable. All other facts
// describe the moment of the step.

RaftInstance::RaftInstance(Env& environment) : env_(environment) {
  for (const Payload& record : env_.boot_->journal) storage_.apply(record);
  env_.fact(RaftLibraryStarted{env_.restarted()});
  if (env_.restarted()) report_recovery();
}

void RaftInstance::report_recovery() {
  const uint64_t last = storage_.last_index();
  env_.fact(
      raft::Recovered{storage_.term, last, storage_.prefix_hash(last), 0, storage_.term_at(last)});
}

template <class Record>
void RaftInstance::store(Record record) {
  const Payload payload = Payload::make(std::move(record));
  storage_.apply(payload);
  env_.record(payload);
}

void RaftInstance::save_vote(uint64_t term, NodeId voted_for) {
  const bool new_term = term != storage_.term;
  if (!new_term && voted_for == storage_.voted_for) return;
  store(detail::VoteSaved{term, voted_for});
  if (new_term) env_.fact_after_writes(Fact::of(raft::TermAdvanced{term}));
  if (voted_for.valid()) env_.fact_after_writes(Fact::of(raft::Voted{term, voted_for}));
}

void RaftInstance::append(RaftEntry entry) {
  const uint64_t term = entry.term, index = storage_.last_index() + 1;
  store(std::move(entry));
  env_.fact_after_writes(Fact::of(raft::Appended{index, term, storage_.prefix_hash(index)}));
}

void RaftInstance::truncate(uint64_t from) {
  if (from > storage_.last_index()) return;
  if (from == 0 || (storage_.snapshot && from <= storage_.snapshot->index)) {
    return env_.violate("committed_kept", "truncated its log from index " + std::to_string(from) +
                                              ", which its snapshot covers");
  }
  store(detail::LogTruncated{from});
  // A leader that steps down and truncates in one step has a new status by now.
  const bool leading = seen_.role == RaftRole::leader && status().role == RaftRole::leader;
  env_.fact_after_writes(Fact::of(raft::Truncated{from, seen_.commit_index, leading}));
}

void RaftInstance::save_snapshot(RaftSnapshot taken, uint64_t keep_from) {
  const uint64_t index = taken.index, term = taken.term;
  const auto image = detail::read_image(taken.data);
  if (!image || image->index != index) {
    return env_.fail("saved a snapshot at index " + std::to_string(index) +
                     " that no server took at that index");
  }
  const bool own = storage_.term_at(index) == term;
  store(detail::SnapshotSaved{std::move(taken), image->prefix_hash, keep_from});
  const uint64_t prefix = image->prefix_hash, state = image->machine.hash;
  env_.fact_after_writes(
      own ? Fact::of(raft::SnapshotTaken{index, prefix, state, 0})
          : Fact::of(raft::SnapshotInstalled{index, term, prefix, state, storage_.last_index()}));
}

void RaftInstance::apply(uint64_t index, std::string_view command) {
  const auto entry = [&] { return "applied entry " + std::to_string(index); };
  if (index <= applied_) return env_.fail(entry() + " after entry " + std::to_string(applied_));
  const std::optional<kv::Command> read = detail::read_command(command);
  if (!read) return env_.fail(entry() + " with bytes that no client proposed");
  skip_to(index - 1);
  execute(index, *read);
}

// Passes the entries that the library does not hand to the state machine.
void RaftInstance::skip_to(uint64_t index) {
  while (applied_ < index && !env_.output_.failure) execute(applied_ + 1, kv::Command{});
}

void RaftInstance::execute(uint64_t index, const kv::Command& command) {
  if (!storage_.has(index))
    return env_.fail("applied entry " + std::to_string(index) + ", which is not in its log");
  const auto [result, executed] = machine_.apply(command);
  applied_ = index;
  applied_facts_.push_back(
      Fact::of(raft::Applied{index, storage_.prefix_hash(index), machine_.hash, command.client,
                             executed ? command.sequence : 0}));
  if (waiting_.erase({command.client, command.sequence}) > 0)
    env_.send(command.client, kv::Reply{command.sequence, result, kNoNode});
}

std::string RaftInstance::snapshot(uint64_t index) {
  if (index < applied_) {
    env_.fail("took a snapshot at index " + std::to_string(index) + " after it had applied entry " +
              std::to_string(applied_));
  }
  skip_to(index);
  return detail::image_bytes({index, storage_.prefix_hash(index), machine_});
}

void RaftInstance::restore(std::string_view data) {
  std::optional<detail::MachineImage> image = detail::read_image(data);
  if (!image) return env_.fail("restored a snapshot that no server took");
  machine_ = std::move(image->machine);
  applied_ = image->index;
  applied_facts_.push_back(
      Fact::of(raft::SnapshotLoaded{applied_, image->prefix_hash, machine_.hash}));
}

void RaftInstance::route(NodeId from, const Payload& message) {
  if (!message.is<kv::Request>()) return on_message(from, message);
  const kv::Command& command = message.as<kv::Request>().command;
  if (const kv::Result* known = machine_.answered(command.client, command.sequence))
    return env_.send(command.client, kv::Reply{command.sequence, *known, kNoNode});
  if (seen_.role != RaftRole::leader) {
    return env_.send(command.client,
                     kv::Reply{command.sequence, {kv::Status::redirect}, seen_.leader});
  }
  waiting_.insert({command.client, command.sequence});
  propose(detail::command_bytes(command));
}

void RaftInstance::end_step() {
  RaftStatus now = status();
  if (now.role != RaftRole::leader) now.progress.clear();
  std::erase_if(now.progress, [&](const auto& entry) {
    return entry.first == env_.self() || entry.first.value >= env_.servers();
  });
  report_role(now);
  report_progress(now);
  report_commit(now);
  skip_to(now.last_applied);
  for (const Fact& fact : std::exchange(applied_facts_, {}))
    env_.output_.actions.push_back({.kind = Env::Kind::fact, .fact = fact});
  seen_ = std::move(now);
}

void RaftInstance::report_role(const RaftStatus& now) {
  if (now.role == seen_.role && now.term == seen_.term) return;
  const bool led = seen_.role == RaftRole::leader;
  const bool follows = now.role == RaftRole::follower;
  if (led || (follows && seen_.role == RaftRole::candidate)) {
    const auto in_own_term = led ? raft::StepDown::quorum_lost : raft::StepDown::leader_found;
    env_.fact(raft::SteppedDown{seen_.term, led,
                                now.term > seen_.term ? raft::StepDown::higher_term : in_own_term});
  }
  if (now.role == RaftRole::pre_candidate) env_.fact(raft::AskedForPreVotes{now.term + 1});
  if (now.role == RaftRole::candidate) env_.fact(raft::BecameCandidate{now.term, false});
  if (now.role == RaftRole::leader) env_.fact(raft::Elected{now.term, storage_.last_index(), {}});
}

void RaftInstance::report_progress(const RaftStatus& now) {
  for (const auto& [follower, progress] : now.progress) {
    const auto known = seen_.progress.find(follower);
    const bool same_term = known != seen_.progress.end() && seen_.term == now.term;
    const RaftProgress before = same_term ? known->second : RaftProgress{};
    const auto [next, match] = progress;
    if (next < before.next_index) env_.fact(raft::BackedOff{follower, next});
    const bool has_next = next != 0 || before.next_index != 0;  // an adapter may leave it at 0
    const bool next_fell = next != before.next_index && next <= match;
    if (match == before.match_index && !next_fell) continue;
    const uint64_t prefix =
        match > storage_.last_index() ? raft::kNoPrefix : storage_.prefix_hash(match);
    env_.fact(raft::Matched{follower, match, has_next ? next : match + 1, now.term, prefix});
  }
}

void RaftInstance::report_commit(const RaftStatus& now) {
  const uint64_t index = now.commit_index;
  if (index == seen_.commit_index) return;
  if (index > storage_.last_index()) {
    return env_.violate("commit_truth", "committed index " + std::to_string(index) +
                                            ", but its log ends at index " +
                                            std::to_string(storage_.last_index()));
  }
  if (index > seen_.commit_index && storage_.term_at(index) == 0) return;  // compacted
  const bool leading = now.role == RaftRole::leader;
  const raft::Committed commit{index, storage_.term_at(index), storage_.prefix_hash(index),
                               now.term, leading};
  // A follower may commit entries before they have replaced others on its disk.
  leading ? env_.fact(commit) : env_.fact_after_writes(Fact::of(commit));
}

// The explorer's view of Raft reads these names.
void RaftInstance::write_fields(JsonWriter& out) const {
  out.field("role", seen_.role);
  out.field("current_term", seen_.term);
  out.field("voted_for", storage_.voted_for);
  out.field("leader", seen_.leader);
  out.field("commit_index", seen_.commit_index);
  out.field("last_applied", applied_);
  out.key("log");
  out.begin_object();
  out.field("base", storage_.first_index - 1);
  out.field("entries", storage_.entries);
  out.end_object();
  if (!seen_.progress.empty()) out.field("progress", seen_.progress);
  out.field("values", machine_.values);
  write_state(out);
}

}  // namespace ordain::adapter
