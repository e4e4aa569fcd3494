// Like node.py. Its variables() has a side effect, and the argument "loop" or "abort" breaks it.
#include "ordain_lab.h"

namespace {

class Subject final : public lab::Node {
 public:
  explicit Subject(std::string flaw) : flaw_(std::move(flaw)) {
    on("poke", [this](const lab::Message& /*message*/) { change(); });
  }
  void start() override { work(""); }

  lab::Json variables() const override {
    if (flaw_ == "abort") std::abort();
    for (volatile uint64_t turns = 0; flaw_ == "loop";) turns = turns + 1;
    return {{"count", count_++},
            {"items", items_},
            {"armed", armed_},
            {"huge", std::vector<int>(1000)},
            {"odd", "\xff"}};
  }

 private:
  void change() {
    ++count_;
    items_ = {random_number(0, 99), count_};
    const std::string name(1, static_cast<char>(random_number('a', 'c')));
    armed_[name] = random_number(20, 199);
    set_timer(name, lab::milliseconds(armed_[name]), [this, name] { work(name); });
    log(lab::Json{{"count", count_}, {"items", items_}, {"armed", armed_}}.dump());
  }

  void work(const std::string& timer) {
    log("timer " + timer);
    armed_.erase(timer);
    change();
    save("count", count_);
    change();
    send(peers()[0], "poke");
  }

  std::string flaw_;
  mutable int count_ = 0;
  std::vector<int64_t> items_;
  std::map<std::string, int64_t> armed_;
};

}  // namespace

int main(int count, char** arguments) { Subject(count > 1 ? arguments[1] : "").run(); }
