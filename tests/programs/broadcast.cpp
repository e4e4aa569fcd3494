// The examples' broadcast node in C++, for the benchmark: it forwards each new message to its
// neighbours, and repeats it every second until they acknowledge it.
#include <poll.h>
#include <unistd.h>

#include <array>
#include <chrono>
#include <iostream>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <string>

namespace {

using Json = nlohmann::json;

class Broadcast {
 public:
  void receive(const Json& message) {
    const Json& body = message["body"];
    const std::string type = body["type"];
    if (type == "broadcast_ok") {
      unacknowledged_.erase(body["in_reply_to"].get<int>());
      return;
    }
    if (type == "init") id_ = body["node_id"];
    if (type == "topology") neighbours_ = body["topology"][id_];
    if (type == "broadcast" && messages_.insert(body["message"].get<int>()).second) {
      forward(message["src"], body["message"]);
    }
    Json reply = {{"type", type + "_ok"}, {"in_reply_to", body["msg_id"]}};
    if (type == "read") reply["messages"] = messages_;
    std::cout << envelope(message["src"], reply);
  }

  void retry() const {
    for (const auto& [msg_id, line] : unacknowledged_) std::cout << line;
  }

 private:
  std::string envelope(const Json& dest, const Json& body) const {
    return Json{{"src", id_}, {"dest", dest}, {"body", body}}.dump() + "\n";
  }

  void forward(const Json& src, const Json& message) {
    for (const Json& peer : neighbours_) {
      if (peer == src) continue;
      const Json body = {{"type", "broadcast"}, {"message", message}, {"msg_id", ++last_msg_id_}};
      std::cout << (unacknowledged_[last_msg_id_] = envelope(peer, body));
    }
  }

  std::string id_;
  Json neighbours_;
  std::set<int> messages_;
  std::map<int, std::string> unacknowledged_;
  int last_msg_id_ = 0;
};

}  // namespace

int main() {
  using Clock = std::chrono::steady_clock;
  Broadcast node;
  std::string input;
  for (Clock::time_point next_retry = Clock::now();; std::cout.flush()) {
    if (Clock::now() >= next_retry) {
      node.retry();
      next_retry = Clock::now() + std::chrono::seconds(1);
    }
    pollfd readable{STDIN_FILENO, POLLIN, 0};
    if (poll(&readable, 1, 1000) <= 0) continue;
    std::array<char, 4096> buffer{};
    const ssize_t size = read(STDIN_FILENO, buffer.data(), buffer.size());
    if (size <= 0) return 0;
    input.append(buffer.data(), static_cast<size_t>(size));
    for (size_t end = 0; (end = input.find('\n')) != std::string::npos; input.erase(0, end + 1)) {
      node.receive(Json::parse(input.substr(0, end)));
    }
  }
}
