#include "protocols/libraft/server.h"

#ifdef ORDAIN_HAS_LIBRAFT
#include <deque>

#include "protocols/libraft/c_api.h"
#include "protocols/libraft/config.h"
#include "protocols/libraft/messages.h"

namespace ordain::libraft {
namespace {

constexpr int64_t kMillisecond = milliseconds(1).ns;
constexpr uint64_t kTick = 0;  // the key of the only timer
// A lost snapshot is sent again after so many election timeouts, as with libraft's defaults.
constexpr int64_t kSnapshotPatience = 30;

unsigned in_milliseconds(Duration time) { return static_cast<unsigned>(time.ns / kMillisecond); }

// Implements raft_io as libraft's own backend does: saving the term or the vote blocks, and
// appending entries or saving a snapshot does not.
class Server final : public adapter::RaftInstance {
 public:
  explicit Server(adapter::Env& environment) : RaftInstance(environment) {
    connect_network();
    connect_storage();
    connect_snapshots();
    connect_state_machine();
    start();
  }
  ~Server() override {
    if (initialized_) lib().close(&raft_, nullptr);
  }

  void on_timer(uint64_t /*key*/) override {
    env().set_timer(kTick, env().config<Config>().heartbeat);
    tick_(&io_);
    after("at a tick");
  }

  void on_message(NodeId from, const Payload& message) override {
    const std::string address = address_of(from);
    raft_message rpc = new_rpc(message, from);
    rpc.server_id = id_of(from);
    rpc.server_address = address.c_str();
    receive_(&io_, &rpc);
    after("when it received " + std::string(message.name()));
  }

  void propose(const std::string& command) override {
    const raft_buffer buffer = new_buffer(command);
    check(lib().apply(&raft_, &applies_.emplace_back(), &buffer, 1, nullptr), "raft_apply");
  }

  adapter::RaftStatus status() override {
    using adapter::RaftRole;
    adapter::RaftStatus out{RaftRole::follower, raft_.current_term, kNoNode, raft_.commit_index,
                            raft_.last_applied};
    raft_id leader = 0;
    const char* address = nullptr;
    lib().leader(&raft_, &leader, &address);
    out.leader = node_of(leader);
    if (raft_.state == RAFT_CANDIDATE)
      out.role = raft_.candidate_state.in_pre_vote ? RaftRole::pre_candidate : RaftRole::candidate;
    if (raft_.state != RAFT_LEADER) return out;
    out.role = RaftRole::leader;
    for (uint32_t i = 0; i < raft_.configuration.n; ++i) {
      const raft_progress& progress = raft_.leader_state.progress[i];
      out.progress[NodeId(i)] = {progress.next_index, progress.match_index};
    }
    return out;
  }

 private:
  static Server& of(raft_io* io) { return *static_cast<Server*>(io->impl); }
  static Server& of(raft_fsm* fsm) { return *static_cast<Server*>(fsm->data); }

  bool check(int status, const std::string& function) {
    if (status != 0) env().fail("got an error from " + function + ": " + lib().strerror(status));
    return status == 0;
  }

  void start() {
    const NodeId self = env().self();
    initialized_ =
        check(lib().init(&raft_, &io_, &fsm_, id_of(self), address_of(self).c_str()), "raft_init");
    if (!initialized_) return;
    const auto& config = env().config<Config>();
    lib().set_election_timeout(&raft_, in_milliseconds(config.election_timeout));
    lib().set_heartbeat_timeout(&raft_, in_milliseconds(config.heartbeat));
    lib().set_install_snapshot_timeout(
        &raft_, in_milliseconds(config.election_timeout * kSnapshotPatience));
    lib().set_pre_vote(&raft_, config.pre_vote);
    lib().set_snapshot_threshold(&raft_, config.snapshot_threshold);
    lib().set_snapshot_trailing(&raft_, config.snapshot_trailing);
    if (storage().last_index() == 0) {
      raft_configuration voters = new_configuration(env().servers());
      check(lib().bootstrap(&raft_, &voters), "raft_bootstrap");
      lib().configuration_close(&voters);
    }
    check(lib().start(&raft_), "raft_start");
  }

  void after(const std::string& event) {
    if (raft_.state == RAFT_UNAVAILABLE) return env().fail("shut itself down " + event);
    // A new leader commits earlier entries only with one of its own term, and libraft 0.15 leaves
    // that entry to the application.
    if (raft_.state == RAFT_LEADER && std::exchange(led_, raft_.current_term) != raft_.current_term)
      check(lib().barrier(&raft_, &barriers_.emplace_back(), nullptr), "raft_barrier");
  }

  raft_message new_rpc(const Payload& message, NodeId from) const {
    raft_message out{};
    if (message.is<RequestVote>()) {
      const auto& [term, last_index, last_term, pre_vote] = message.as<RequestVote>();
      out.type = RAFT_IO_REQUEST_VOTE;
      out.request_vote = {term, id_of(from), last_index, last_term, false, pre_vote};
    } else if (message.is<RequestVoteReply>()) {
      const auto& [term, granted, pre_vote] = message.as<RequestVoteReply>();
      out.type = RAFT_IO_REQUEST_VOTE_RESULT;
      out.request_vote_result = {term, granted, TO_RAFT_TRIBOOL(pre_vote)};
    } else if (message.is<AppendEntries>()) {
      const auto& [term, prev_index, prev_term, commit, entries] = message.as<AppendEntries>();
      const auto count = static_cast<unsigned>(entries.size());
      out.type = RAFT_IO_APPEND_ENTRIES;
      out.append_entries = {term, prev_index, prev_term, commit, new_entries(entries), count};
    } else if (message.is<AppendEntriesReply>()) {
      const auto& [term, rejected, last_index] = message.as<AppendEntriesReply>();
      out.type = RAFT_IO_APPEND_ENTRIES_RESULT;
      out.append_entries_result = {term, rejected, last_index};
    } else {
      const auto& [term, saved] = message.as<InstallSnapshot>();
      out.type = RAFT_IO_INSTALL_SNAPSHOT;
      out.install_snapshot = {term,
                              saved.index,
                              saved.term,
                              new_configuration(env().servers()),
                              kConfigurationIndex,
                              new_buffer(saved.data)};
    }
    return out;
  }

  void send(const raft_message& rpc) {
    // The number is left out of the report, because it may be an address that libraft has misread.
    if (rpc.server_id == 0 || rpc.server_id > env().servers())
      return env().fail("sent a message to a server that is not in its configuration");
    const NodeId to = node_of(rpc.server_id);
    if (rpc.type == RAFT_IO_REQUEST_VOTE) {
      const raft_request_vote& in = rpc.request_vote;
      env().send(to, RequestVote{in.term, in.last_log_index, in.last_log_term, in.pre_vote});
    } else if (rpc.type == RAFT_IO_REQUEST_VOTE_RESULT) {
      const raft_request_vote_result& in = rpc.request_vote_result;
      env().send(to, RequestVoteReply{in.term, in.vote_granted, in.pre_vote == raft_tribool_true});
    } else if (rpc.type == RAFT_IO_APPEND_ENTRIES) {
      const raft_append_entries& in = rpc.append_entries;
      AppendEntries out{in.term, in.prev_log_index, in.prev_log_term, in.leader_commit, {}};
      for (unsigned i = 0; i < in.n_entries; ++i) out.entries.push_back(entry_of(in.entries[i]));
      env().send(to, std::move(out));
    } else if (rpc.type == RAFT_IO_APPEND_ENTRIES_RESULT) {
      const raft_append_entries_result& in = rpc.append_entries_result;
      env().send(to, AppendEntriesReply{in.term, in.rejected, in.last_log_index});
    } else if (rpc.type == RAFT_IO_INSTALL_SNAPSHOT) {
      const raft_install_snapshot& in = rpc.install_snapshot;
      env().send(to, InstallSnapshot{in.term, {in.last_index, in.last_term, bytes_of(in.data)}});
    }
  }

  void connect_network() {
    io_.version = 1;
    io_.impl = this;
    io_.init = [](raft_io*, raft_id, const char*) { return 0; };
    io_.start = [](raft_io* io, unsigned period, raft_io_tick_cb tick, raft_io_recv_cb receive) {
      Server& server = of(io);
      server.tick_ = tick;
      server.receive_ = receive;
      const auto phase = static_cast<int64_t>(server.env().random(period));
      server.env().set_timer(kTick, milliseconds(period - phase));
      return 0;
    };
    io_.close = [](raft_io* io, raft_io_close_cb closed) {
      while (!of(io).writes_.empty()) of(io).finish_write();  // libraft frees their memory
      closed(io);
    };
    io_.send = [](raft_io* io, raft_io_send* request, const raft_message* rpc,
                  raft_io_send_cb sent) {
      of(io).send(*rpc);
      if (sent != nullptr) of(io).env().defer([=] { sent(request, 0); });
      return 0;
    };
    io_.time = [](raft_io* io) {
      return static_cast<raft_time>(of(io).env().monotonic().ns / kMillisecond);
    };
    io_.random = [](raft_io* io, int low, int high) {
      return low + static_cast<int>(of(io).env().random(static_cast<uint64_t>(high - low)));
    };
  }

  int save_vote_now(uint64_t term, raft_id voted_for) {
    save_vote(term, node_of(voted_for));
    env().sync();
    return 0;
  }
  int begin_write(std::function<void()> done) {
    writes_.push_back(std::move(done));
    env().sync([this] { finish_write(); });
    return 0;
  }
  void finish_write() {
    const std::function<void()> done = std::move(writes_.front());
    writes_.pop_front();
    done();
  }

  void connect_storage() {
    io_.bootstrap = [](raft_io* io, const raft_configuration* voters) {
      raft_buffer buffer{};
      if (const int status = lib().configuration_encode(voters, &buffer)) return status;
      of(io).save_vote(1, kNoNode);
      of(io).append({1, RAFT_CHANGE, configuration_bytes(*voters, buffer)});
      of(io).env().sync();
      lib().free(buffer.base);
      return 0;
    };
    io_.load = [](raft_io* io, raft_term* term, raft_id* voted_for, raft_snapshot** last_snapshot,
                  raft_index* first_index, raft_entry** entries, size_t* count) {
      const adapter::RaftStorage& saved = of(io).storage();
      *term = saved.term;
      *voted_for = id_of(saved.voted_for);
      *last_snapshot =
          saved.snapshot ? new_snapshot(*saved.snapshot, of(io).env().servers()) : nullptr;
      *first_index = saved.first_index;
      *entries = new_entries(saved.entries);
      *count = saved.entries.size();
      return 0;
    };
    io_.set_term = [](raft_io* io, raft_term term) { return of(io).save_vote_now(term, 0); };
    io_.set_vote = [](raft_io* io, raft_id id) {
      return of(io).save_vote_now(of(io).storage().term, id);
    };
    io_.truncate = [](raft_io* io, raft_index from) {
      of(io).truncate(from);  // an append always follows, and syncs it
      return 0;
    };
    io_.append = [](raft_io* io, raft_io_append* request, const raft_entry* entries, unsigned count,
                    raft_io_append_cb done) {
      for (unsigned i = 0; i < count; ++i) of(io).append(entry_of(entries[i]));
      return of(io).begin_write([=] { done(request, 0); });
    };
  }

  void connect_snapshots() {
    io_.snapshot_put = [](raft_io* io, unsigned trailing, raft_io_snapshot_put* request,
                          const raft_snapshot* taken, raft_io_snapshot_put_cb done) {
      const uint64_t dropped = taken->index - std::min<uint64_t>(taken->index, trailing);
      of(io).save_snapshot({taken->index, taken->term, bytes_of(taken->bufs[0])}, dropped + 1);
      return of(io).begin_write([=] { done(request, 0); });
    };
    io_.snapshot_get = [](raft_io* io, raft_io_snapshot_get* request,
                          raft_io_snapshot_get_cb done) {
      const std::optional<adapter::RaftSnapshot>& saved = of(io).storage().snapshot;
      if (!saved) return RAFT_NOTFOUND;
      raft_snapshot* loaded = new_snapshot(*saved, of(io).env().servers());
      of(io).env().defer([=] { done(request, loaded, 0); });
      return 0;
    };
  }

  void connect_state_machine() {
    fsm_.version = 1;
    fsm_.data = this;
    fsm_.apply = [](raft_fsm* fsm, const raft_buffer* command, void** result) {
      of(fsm).apply(of(fsm).raft_.last_applied + 1, bytes_of(*command));
      *result = nullptr;
      return 0;
    };
    fsm_.snapshot = [](raft_fsm* fsm, raft_buffer** buffers, unsigned* count) {
      *buffers = allocate<raft_buffer>();
      **buffers = new_buffer(of(fsm).snapshot(of(fsm).raft_.last_applied));
      *count = 1;
      return 0;
    };
    fsm_.restore = [](raft_fsm* fsm, raft_buffer* data) {
      of(fsm).restore(bytes_of(*data));
      lib().free(data->base);
      return 0;
    };
  }

  struct ::raft raft_ {};
  raft_io io_{};
  raft_fsm fsm_{};
  bool initialized_ = false;
  raft_io_tick_cb tick_ = nullptr;
  raft_io_recv_cb receive_ = nullptr;
  raft_term led_ = 0;                         // the last term in which this server was the leader
  std::deque<std::function<void()>> writes_;  // the completions of the writes in flight
  std::deque<struct raft_apply> applies_;     // libraft keeps pointers to these requests
  std::deque<struct raft_barrier> barriers_;
};

}  // namespace

std::optional<Problem> missing() {
  if (lib().library.error().empty()) return std::nullopt;
  return Problem{"", "libraft 0.15 cannot be loaded: " + lib().library.error(), "",
                 "install Debian 12's package libraft2, or libraft-dev"};
}

std::unique_ptr<adapter::Instance> make_server(adapter::Env& env) {
  if (std::optional<Problem> problem = missing()) throw InputError("", std::move(*problem));
  return std::make_unique<Server>(env);
}

}  // namespace ordain::libraft
#endif
