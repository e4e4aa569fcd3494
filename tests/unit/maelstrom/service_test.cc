#include "protocols/maelstrom/service.h"

#include <gtest/gtest.h>

#include <set>

#include "sim/scenario/json_reader.h"
#include "tests/support/node_harness.h"

namespace ordain::maelstrom {
namespace {

const Roster kTwoServers{2, 1};

class ServiceUnderTest {
 public:
  explicit ServiceUnderTest(std::string name, uint64_t seed = 1)
      : name_(std::move(name)),
        harness_(Settings{{}, Workload::lin_kv, kTwoServers}, kTwoServers.find(name_).value(), 2,
                 seed) {}

  // Returns the reply's value, timestamp, error code and text, or type.
  std::string ask(const std::string& fields, const char* caller = "n0") {
    const NodeId from = kTwoServers.find(caller).value();
    harness_.deliver(Message(caller, name_, read_json("{\"msg_id\": 7, " + fields + "}", "test")),
                     from);
    const std::optional<Message> reply = harness_.last_sent<Message>(from);
    if (!reply) return "no reply";
    const Value& body = reply->body();
    EXPECT_EQ(integer_of(member(body, "in_reply_to")), 7);
    if (reply->type() == "error")
      return member(body, "code").text + " " + member(body, "text").text;
    const Value* result = body.find(name_ == "lin-tso" ? "ts" : "value");
    return result != nullptr ? write_value_inline(*result) : reply->type();
  }
  std::string read(const char* caller = "n0") {
    return ask(R"("type": "read", "key": "k")", caller);
  }
  void write(int value, const char* caller = "n0") {
    EXPECT_EQ(ask(R"("type": "write", "key": "k", "value": )" + std::to_string(value), caller),
              "write_ok");
  }

 private:
  std::string name_;
  NodeHarness<Service> harness_;
};

TEST(MaelstromServices, LinKvIsARegister) {
  ServiceUnderTest kv("lin-kv");
  const std::string cas = R"("type": "cas", "key": "k", "from": {"b": 2, "a": 1}, )";
  EXPECT_EQ(kv.read(), "20 key does not exist");
  EXPECT_EQ(kv.ask(cas + R"("to": 1)"), "20 key does not exist");
  EXPECT_EQ(kv.ask(cas + R"("to": {"a": 1, "b": 2}, "create_if_not_exists": true)"), "cas_ok");
  EXPECT_EQ(kv.ask(cas + R"("to": 1.50)"), "cas_ok");
  EXPECT_TRUE(kv.ask(cas + R"("to": 3)").starts_with("22 current value 1.50 is not"));
  EXPECT_EQ(kv.read("n1"), "1.50");
}

TEST(MaelstromServices, MalformedRequestsGetAnError) {
  ServiceUnderTest kv("seq-kv");
  EXPECT_EQ(kv.ask(R"("type": "read")"), R"(12 read needs the field "key")");
  EXPECT_EQ(kv.ask(R"("type": "write", "key": 1)"), R"(12 write needs the field "value")");
  EXPECT_EQ(kv.ask(R"("type": "cas", "key": 1, "to": 2)"), R"(12 cas needs the field "from")");
  EXPECT_TRUE(kv.ask(R"("type": "ts")").starts_with("10 seq-kv takes requests of the type read,"));
  EXPECT_EQ(kv.ask(R"("type": "error")"), "no reply");
}

TEST(MaelstromServices, SeqKvIsStaleButNeverGoesBack) {
  std::set<int> first_reads;
  for (uint64_t seed = 1; seed <= 10; ++seed) {
    ServiceUnderTest kv("seq-kv", seed);
    for (int value = 1; value <= 40; ++value) kv.write(value);
    EXPECT_EQ(kv.read(), "40");
    int last = std::stoi(kv.read("n1"));
    first_reads.insert(last);
    for (int i = 0; i < 3; ++i) {
      const int previous = std::exchange(last, std::stoi(kv.read("n1")));
      EXPECT_GE(last, previous);
    }
    EXPECT_EQ(kv.ask(R"("type": "write", "key": "other", "value": 0)", "n1"), "write_ok");
    EXPECT_EQ(kv.read("n1"), "40");
  }
  EXPECT_GT(first_reads.size(), 3u);
  EXPECT_GE(*first_reads.begin(), 9);
}

TEST(MaelstromServices, LwwKvDivergesAndConverges) {
  int missed_own_write = 0;
  for (uint64_t seed = 1; seed <= 20; ++seed) {
    ServiceUnderTest kv("lww-kv", seed);
    kv.write(1);
    kv.write(2);
    missed_own_write += kv.read() != "2" ? 1 : 0;
    for (int i = 0; i < 80; ++i) kv.read();
    std::set<std::string> values;
    for (int i = 0; i < 10; ++i) values.insert(kv.read());
    EXPECT_EQ(values.size(), 1u);
  }
  EXPECT_GT(missed_own_write, 0);
}

TEST(MaelstromServices, LinTsoCounts) {
  ServiceUnderTest oracle("lin-tso");
  EXPECT_EQ(oracle.ask(R"("type": "ts")"), "0");
  EXPECT_EQ(oracle.ask(R"("type": "ts")", "n1"), "1");
}

}  // namespace
}  // namespace ordain::maelstrom
