// The helper library of Ordain's labs: a Maelstrom node with a single-threaded event loop.
//
// Derive a class from Node, register a handler for each message type with on(), and call run().
// Handlers and timers run one at a time, so you need no locks. They must not sleep or wait. log()
// and std::cout write lines that Ordain shows in traces. Do not use printf: its output would be
// taken for a message.
//
// Json is nlohmann::json. {{"term", 3}} is an object, and Json::array({1, 2}) is a list. Copy a
// value with `Json copy = value`, since `Json copy{value}` may wrap it in a list.
#pragma once

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <functional>
#include <iostream>
#include <map>
#include <nlohmann/json.hpp>
#include <random>
#include <stdexcept>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace lab {

using Json = nlohmann::json;
using Duration = std::chrono::microseconds;
using std::chrono::milliseconds;

// Error codes. After kTimeout the request may or may not take effect; after the others it does not.
constexpr int kTimeout = 0;
constexpr int kNotSupported = 10;
constexpr int kUnavailable = 11;
constexpr int kAborted = 14;
constexpr int kNoSuchKey = 20;
constexpr int kPreconditionFailed = 22;
constexpr int kConflict = 30;

// A received message. Read a field with `int term = message["term"]`, which throws if it is absent.
struct Message {
  std::string src;
  std::string type;
  Json body;

  const Json& operator[](const std::string& field) const { return body.at(field); }
};

// One server. A crash loses all of its state except what it has passed to save().
class Node {
 public:
  using Handler = std::function<void(const Message&)>;

  Node() : generator_(run_seed()) {
    std::cout.rdbuf(std::cerr.rdbuf());
    std::srand(static_cast<unsigned>(generator_()));
    // A random first id keeps a reply to a request from before a crash from matching a new one.
    last_msg_id_ = random_number(1, 1 << 30);
  }
  Node(const Node&) = delete;
  Node& operator=(const Node&) = delete;
  virtual ~Node() = default;

  // Runs at every start and restart, before any handler. Override it.
  virtual void start() {}

  // Override it to see variables on Ordain's pages: `return {{"term", term_}, {"log", log_}};`
  // Ordain calls it only in a copy of the process, which it then discards.
  virtual Json variables() const { return nullptr; }

  // These three are set before start() is called.
  const std::string& id() const { return id_; }                           // such as "n0"
  const std::vector<std::string>& node_ids() const { return node_ids_; }  // the same on each server
  const std::vector<std::string>& peers() const { return peers_; }        // the other servers

  // Sets the handler for messages of type `kind`: a function, or a method such as &Raft::on_vote.
  void on(const std::string& kind, Handler handler) { handlers_[kind] = std::move(handler); }
  template <class Derived>
  void on(const std::string& kind, void (Derived::*method)(const Message&)) {
    on(kind, [this, method](const Message& m) { (static_cast<Derived*>(this)->*method)(m); });
  }

  // Sends a message of type `kind`. The network may lose, delay or duplicate it.
  void send(const std::string& dest, const std::string& kind, Json body = nullptr) const {
    body["type"] = kind;
    const Json envelope = {{"src", id_}, {"dest", dest}, {"body", std::move(body)}};
    write_all(STDOUT_FILENO, envelope.dump() + '\n');
  }

  // Answers a request, now or later. The answer to an rpc() goes to its callback, and the answer
  // to a send() goes to the handler for `kind`.
  void reply(const Message& request, const std::string& kind, Json body = nullptr) const {
    if (request.body.contains("msg_id")) body["in_reply_to"] = request["msg_id"];
    send(request.src, kind, std::move(body));
  }

  void reply_error(const Message& request, int code, const std::string& text) const {
    reply(request, "error", {{"code", code}, {"text", text}});
  }

  // Sends a request once, and calls `callback` once: with the first reply, or after the timeout
  // with a message of type "error" whose "code" is kTimeout.
  void rpc(const std::string& dest, const std::string& kind, Json body, Handler callback,
           Duration timeout = milliseconds(1000)) {
    const int64_t msg_id = ++last_msg_id_;
    callbacks_[msg_id] = std::move(callback);
    set_timer("rpc " + std::to_string(msg_id), timeout, [this, dest, msg_id] {
      const Json expired = {{"type", "error"}, {"code", kTimeout}, {"text", "no reply"}};
      finish_rpc(msg_id, {dest, "error", expired});
    });
    body["msg_id"] = msg_id;
    send(dest, kind, std::move(body));
  }

  // Calls `callback` once, after the delay. Replaces the timer of the same name. The callback runs
  // after your function has returned, so it must capture local variables by value.
  void set_timer(const std::string& name, Duration delay, std::function<void()> callback) {
    alarms_[name] = {std::chrono::steady_clock::now() + delay, std::move(callback), delay};
  }

  void cancel_timer(const std::string& name) { alarms_.erase(name); }

  // These two include both bounds. Unlike the distributions of <random>, they give the same
  // numbers for a seed with every compiler, and thus at home and in the grader.
  int64_t random_number(int64_t low, int64_t high) {
    return low + static_cast<int64_t>(generator_() % (static_cast<uint64_t>(high - low) + 1));
  }
  Duration random_duration(Duration low, Duration high) {
    return Duration(random_number(low.count(), high.count()));
  }

  // Replaces the file `name` with `value`, atomically, and returns when it is durable.
  void save(const std::string& name, const Json& value) {
    if (folder_ < 0) folder_ = checked(::open(".", O_RDONLY), "open");
    const std::string temporary = name + ".new";
    const int file = checked(::open(temporary.c_str(), O_WRONLY | O_CREAT | O_TRUNC, 0644), "open");
    write_all(file, value.dump());
    checked(::fsync(file), "fsync");
    checked(::close(file), "close");
    checked(std::rename(temporary.c_str(), name.c_str()), "rename");
    checked(::fsync(folder_), "fsync");
  }

  // Returns the value that was last saved as `name`, or null.
  static Json load(const std::string& name) {
    std::ifstream file(name);
    std::string text;
    return std::getline(file, text) ? Json::parse(text) : Json();
  }

  // Writes a line that Ordain shows in traces.
  static void log(const std::string& text) { write_all(STDERR_FILENO, text + '\n'); }

  // Reports a fact to Ordain's checkers, as in report("elected", {{"term", 3}}).
  static void report(const std::string& fact, Json fields) {
    fields["fact"] = fact;
    log("ordain-fact " + fields.dump());
  }

  // Handles messages and timers until standard input ends.
  void run() {
    // Ordain sends this signal only while a handler waits in a system call.
    static const Node* const running = this;
    std::signal(SIGURG, [](int) { running->answer_ordain(true); });
    std::string unread;
    std::array<char, 1 << 14> block{};
    while (true) {
      if (!await_input()) continue;
      const int size = checked(::read(STDIN_FILENO, block.data(), block.size()), "read");
      if (size == 0) return;
      unread.append(block.data(), static_cast<size_t>(size));
      for (size_t end = unread.find('\n'); end != std::string::npos; end = unread.find('\n')) {
        const Json envelope = Json::parse(unread.substr(0, end));
        unread.erase(0, end + 1);
        const Json& body = envelope.at("body");
        dispatch({envelope.at("src").get<std::string>(), body.at("type").get<std::string>(), body});
      }
    }
  }

 private:
  struct Alarm {
    std::chrono::steady_clock::time_point deadline;
    std::function<void()> callback;
    Duration delay{};
  };

  static uint64_t run_seed() {
    const char* seed = std::getenv("ORDAIN_RANDOM_SEED");
    return seed != nullptr ? std::stoull(seed) : std::random_device()();
  }

  static int checked(ssize_t result, const char* call) {
    if (result < 0) throw std::system_error(errno, std::generic_category(), call);
    return static_cast<int>(result);
  }

  static void write_all(int descriptor, std::string_view text) {
    while (!text.empty()) {
      const int written = checked(::write(descriptor, text.data(), text.size()), "write");
      text.remove_prefix(static_cast<size_t>(written));
    }
  }

  // Fires the timers that are due, and waits until the next one. Returns whether input came first.
  bool await_input() {
    pollfd input{STDIN_FILENO, POLLIN, 0};
    const auto now = std::chrono::steady_clock::now();
    while (!alarms_.empty()) {
      const auto next = std::min_element(alarms_.begin(), alarms_.end(), [](auto& a, auto& b) {
        return a.second.deadline < b.second.deadline;
      });
      if (next->second.deadline > now) {
        const std::chrono::nanoseconds left =
            next->second.deadline - std::chrono::steady_clock::now();
        const int64_t ns = std::max<int64_t>(left.count(), 0);
        const timespec wait{ns / 1'000'000'000, ns % 1'000'000'000};
        return ::ppoll(&input, 1, &wait, nullptr) > 0;
      }
      alarms_.extract(next).mapped().callback();
    }
    return ::poll(&input, 1, -1) > 0;
  }

  void dispatch(const Message& message) {
    if (message.body.contains("in_reply_to")) {
      finish_rpc(message["in_reply_to"].get<int64_t>(), message);
    } else if (message.type == "init") {
      message["node_id"].get_to(id_);
      message["node_ids"].get_to(node_ids_);
      for (const std::string& node : node_ids_) {
        if (node != id_) peers_.push_back(node);
      }
      start();
      reply(message, "init_ok");
    } else if (message.src == "c0" && message.type == "ordain_inspect") {
      answer_ordain(message["variables"].get<bool>());
    } else if (message.src == "c0" && message.type == "ordain_fire") {
      const auto alarm = alarms_.extract(message["name"].get<std::string>());
      if (alarm) alarm.mapped().callback();
    } else if (const auto found = handlers_.find(message.type); found != handlers_.end()) {
      found->second(message);
    } else if (message.body.contains("msg_id")) {
      reply_error(message, kNotSupported, "no handler for " + message.type);
    } else {
      throw std::runtime_error(message.src + " sent " + message.type + ", which has no handler");
    }
  }

  void finish_rpc(int64_t msg_id, const Message& response) {
    if (const auto callback = callbacks_.extract(msg_id)) {
      cancel_timer("rpc " + std::to_string(msg_id));
      callback.mapped()(response);
    }
  }

  void answer_ordain(bool with_variables) const {
    using std::chrono::nanoseconds;
    const auto now = std::chrono::steady_clock::now();
    Json state = Json::object();
    for (const auto& [name, alarm] : alarms_) {
      Json& timer = state["timers"].emplace_back();
      timer["name"] = name;
      timer["left_ns"] = nanoseconds(alarm.deadline - now).count();
      timer["length_ns"] = nanoseconds(alarm.delay).count();
    }
    try {
      const Json whole = with_variables ? variables() : Json();
      for (const auto& variable : whole.items()) {
        int room = 10'000;
        state["variables"][variable.key()] = outline_for_ordain(variable.value(), 1, room);
      }
    } catch (const std::exception& error) {
      state["variables"] = std::string("not shown: variables() threw ") + error.what();
    }
    log("ordain-state " + state.dump(-1, ' ', false, Json::error_handler_t::replace));
  }

  // Cuts a value to about `room` characters. A collection keeps its last items.
  static Json outline_for_ordain(const Json& value, int level, int& room) {
    constexpr size_t kMostItems = 100, kLongestText = 200;
    constexpr int kMostLevels = 8;
    const auto text = [&](const std::string& whole) {
      room -= static_cast<int>(std::min(whole.size(), kLongestText));
      return whole.size() > kLongestText ? whole.substr(0, kLongestText) + "..." : whole;
    };
    room -= 4;
    if (value.is_string()) return text(value.get<std::string>());
    if (!value.is_structured()) return value;
    if (level > kMostLevels) return "...";
    Json items = Json::object();
    size_t left = value.size();
    for (auto item = value.end(); left > 0 && items.size() < kMostItems && room > 0; --left) {
      --item;
      const std::string label = text(value.is_array() ? std::to_string(left - 1) : item.key());
      items[label] = outline_for_ordain(*item, level + 1, room);
    }
    if (left > 0) items["..."] = std::to_string(left) + " more";
    if (left > 0 || value.is_object()) return items;
    Json list = Json::array();
    for (size_t i = 0; i < value.size(); ++i) list.push_back(items[std::to_string(i)]);
    return list;
  }

  std::string id_;
  std::vector<std::string> node_ids_, peers_;
  std::map<std::string, Handler> handlers_;
  std::map<int64_t, Handler> callbacks_;
  std::map<std::string, Alarm> alarms_;
  std::mt19937_64 generator_;
  int64_t last_msg_id_ = 0;
  int folder_ = -1;
};

}  // namespace lab
