// The adapter API with a small callback library, which issues tickets that must never repeat.
#include <gtest/gtest.h>
#include <ordain/adapter.h>
#include <ordain/property.h>

#include <csignal>

#include "sim/core/node_error.h"
#include "sim/run/verify.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/scenario.h"

#undef NDEBUG
#include <cassert>

namespace ordain {
namespace {

BOOST_DEFINE_ENUM_CLASS(Variant, correct, blocking, early_announcement, no_sync, global, assertion,
                        segfault, error, exception, stray_message, random_gaps, thrown_number)

// The library.
struct Issuer {
  Variant variant;
  uint64_t last;
  void* user;
  void (*store)(void* user, uint64_t ticket);  // calls issuer_stored() when it is durable
  void (*announce)(void* user, uint64_t ticket);
};

void issuer_stored(Issuer* issuer, uint64_t ticket) {
  if (issuer->variant != Variant::early_announcement) issuer->announce(issuer->user, ticket);
}

int issuer_tick(Issuer* issuer) {
  static uint64_t shared = 0;
  if (issuer->variant == Variant::random_gaps)
    issuer->last += ordain_rand() % 2 + ordain_random() % 2;
  const uint64_t ticket = issuer->variant == Variant::global ? ++shared : ++issuer->last;
  assert(issuer->variant != Variant::assertion || ticket < 3);
  if (issuer->variant == Variant::segfault && ticket == 3) std::raise(SIGSEGV);
  if (issuer->variant == Variant::exception) throw std::runtime_error("out of paper");
  if (issuer->variant == Variant::thrown_number) throw 1;
  if (issuer->variant == Variant::error && ticket == 3) return 28;
  issuer->store(issuer->user, ticket);
  if (issuer->variant == Variant::early_announcement) issuer->announce(issuer->user, ticket);
  return 0;
}

// Its adapter.
struct TicketConfig {
  Variant variant = Variant::correct;
};
struct Issued {
  uint64_t ticket = 0;
  BOOST_DESCRIBE_CLASS(Issued, (), (ticket), (), ())
};

class Tickets : public adapter::Instance {
 public:
  explicit Tickets(adapter::Env& env)
      : env_(env), issuer_{env.config<TicketConfig>().variant, 0, this, store, announce} {
    if (env.disk().contains("last")) issuer_.last = std::stoull(env.disk().at("last"));
    wait();
  }
  void on_timer(uint64_t /*key*/) override {
    wait();
    if (const int error = issuer_tick(&issuer_)) env_.fail("got error " + std::to_string(error));
  }
  void on_message(NodeId /*from*/, const Payload& message) override {
    heard_ = message.as<adapter::Datagram>().bytes;
  }
  void write_state(JsonWriter& out) const override { out.field("heard", heard_); }

 private:
  void wait() { env_.set_timer(0, milliseconds(5 + static_cast<int64_t>(env_.random(20)))); }
  static void store(void* user, uint64_t ticket) {
    Tickets& self = *static_cast<Tickets*>(user);
    const auto done = [&self, ticket] { issuer_stored(&self.issuer_, ticket); };
    self.env_.write("last", std::to_string(ticket));
    if (self.issuer_.variant == Variant::blocking) {
      self.env_.sync();
      done();
    } else if (self.issuer_.variant == Variant::no_sync) {
      self.env_.defer(done);
    } else {
      self.env_.sync(done);
    }
  }
  static void announce(void* user, uint64_t ticket) {
    Tickets& self = *static_cast<Tickets*>(user);
    const uint32_t peer = self.issuer_.variant == Variant::stray_message ? 7 : 0;
    self.env_.fact(Issued{ticket});
    self.env_.send(NodeId(peer), adapter::Datagram{"Ticket", std::to_string(ticket)});
  }

  adapter::Env& env_;
  Issuer issuer_;
  std::string heard_;
};

struct TicketsDiffer : Hears<TicketsDiffer, Issued> {
  static constexpr PropertyText kText{"tickets_differ", "no server issues a ticket twice"};
  void on(const Issued& issued, const FactEvent& at, Report& report) {
    if (!seen.emplace(at.node, issued.ticket).second) report.violated(name(), "a repeat", at);
  }
  std::set<std::pair<NodeId, uint64_t>> seen;
};

PreparedRun tickets(const std::string& variant, uint64_t seed = 1) {
  Registry registry;
  Protocol protocol = adapter::make_protocol<Tickets>(
      {.name = "tickets",
       .about = "Issues tickets.",
       .settings =
           Table<TicketConfig>("tickets").field("variant", &TicketConfig::variant, "").share()});
  add_property<TicketsDiffer>(protocol);
  registry.add(std::move(protocol));
  const std::string text = R"({"name": "tickets", "protocol": "tickets", "nodes": 2,
    "duration": "1s", "liveness": false, "disk": {"latency": "10ms", "torn": "50%"},
    "faults": [{"every": ["50ms", "200ms"], "crash": "any", "for": "20ms"}]})";
  return prepare_run(load_scenario(text, "tickets", registry, {"/config/variant=" + variant}),
                     registry, seed);
}

std::string first_violation(const std::string& variant) {
  const RunResult result = tickets(variant).run();
  if (result.violations.empty()) return "none";
  return result.violations[0].property + ": " + result.violations[0].reason;
}

TEST(Adapter, TheReplacementsOfRandSampleFromTheRun) {
  const RunResult result = tickets("random_gaps").run();
  EXPECT_EQ(result.verdict, Verdict::pass);
  EXPECT_EQ(result.digest, tickets("random_gaps").run().digest);
  EXPECT_NE(result.digest, tickets("correct").run().digest);
  EXPECT_EQ(adapter::current_env(), nullptr);
}

TEST(Adapter, CorrectLibraryPassesWithCrashes) {
  for (const char* variant : {"correct", "blocking"}) {
    for (uint64_t seed = 1; seed <= 10; ++seed) {
      const RunResult result = tickets(variant, seed).run();
      EXPECT_EQ(result.verdict, Verdict::pass) << variant << ' ' << seed;
      EXPECT_GT(result.faults.at("crash"), 2U);
      EXPECT_GT(result.messages.sent, 50U);
    }
    EXPECT_FALSE(verify(tickets(variant).spec, 1).has_value());
  }
}

TEST(Adapter, MessagesAndFactsDoNotWaitForAsynchronousWrites) {
  EXPECT_EQ(first_violation("early_announcement"), "tickets_differ: a repeat");
}

TEST(Adapter, CrashLosesUnsyncedWrites) {
  EXPECT_EQ(first_violation("no_sync"), "tickets_differ: a repeat");
}

TEST(Adapter, ReportsAGlobal) {
  try {
    tickets("global").run();
    ADD_FAILURE() << "the run has ended";
  } catch (const NondeterminismError& error) {
    EXPECT_NE(std::string(error.what()).find("the first wrote a record"), std::string::npos);
  }
}

TEST(Adapter, TurnsFailuresIntoViolations) {
  const auto expect = [](const char* variant, const char* property, const char* words) {
    const std::string found = first_violation(variant);
    EXPECT_TRUE(found.starts_with(property) && found.find(words) != found.npos) << found;
  };
  for (int repeat = 0; repeat < 2; ++repeat) {
    expect("segfault", "no_crash", "crashed with SIGSEGV");
    expect("assertion", "no_crash", "");
  }
#ifdef __GLIBC__
  expect("assertion", "no_crash", "ticket < 3` at adapter_test.cc:");
#endif
  expect("error", "no_library_error", "got error 28");
  expect("exception", "no_exception", "out of paper");
  expect("thrown_number", "no_exception", "not a std::exception");
  expect("stray_message", "no_library_error", "sent Ticket to a node that does not exist");
}

TEST(Adapter, CopiesOfARunEndAlike) {
  const PreparedRun prepared = tickets("blocking");
  ordain::Run original(prepared.spec, 1);
  std::vector<ordain::Run> copies;
  for (int step = 0; original.step(); ++step) {
    if (step % 50 == 7) copies.push_back(original);
  }
  const RunResult result = original.finish();
  ASSERT_GT(copies.size(), 3U);
  for (ordain::Run& copy : copies) {
    while (copy.step()) {
    }
    EXPECT_EQ(copy.finish().digest, result.digest);
  }
}

}  // namespace
}  // namespace ordain
