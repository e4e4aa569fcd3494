#include <gtest/gtest.h>

#include "sim/explore/counterexample/step_fields.h"
#include "sim/run/export/brief.h"
#include "sim/run/export/event_text.h"
#include "sim/run/export/value_text.h"

// A user's protocol, outside Ordain's namespace.
namespace ticketing {

using Ticket = ordain::Id<struct TicketTag, uint64_t>;
inline std::string display_name(Ticket ticket) {
  return "ticket" + std::to_string(ticket.value >> 16);
}

struct Seat {
  uint64_t epoch = 0, department = 0, position = 0;
  BOOST_DESCRIBE_CLASS(Seat, (), (epoch, department, position), (), ())
};
struct Booking {
  Seat seat;
  BOOST_DESCRIBE_CLASS(Booking, (), (seat), (), ())
};
struct Offer {
  Ticket ticket;
  Booking value;
  std::vector<uint64_t> epoch;
  BOOST_DESCRIBE_CLASS(Offer, (), (ticket, value, epoch), (), ())
};
inline std::string display_number(const Offer* /*owner*/, std::string_view field, uint64_t number) {
  return field == "epoch" ? "e" + std::to_string(number) : "";
}

struct Sold {
  Ticket ticket;
  BOOST_DESCRIBE_CLASS(Sold, (), (ticket), (), ())
};
inline std::string display_summary(const Sold& sold) {
  return "sells \"" + display_name(sold.ticket) + "\" to n3";
}

struct Taken {
  uint64_t department = 0;
  BOOST_DESCRIBE_CLASS(Taken, (), (department), (), ())
};
struct Waitlist {
  std::vector<Booking> bookings;
  BOOST_DESCRIBE_CLASS(Waitlist, (), (bookings), (), ())
};
struct Claimed {
  uint64_t key = 0, price = 0;
  BOOST_DESCRIBE_CLASS(Claimed, (), (key, price), (), ())
};
struct Fate {
  Seat call;
  Claimed what;
  bool is_sold = false;
  BOOST_DESCRIBE_CLASS(Fate, (), (call, what, is_sold), (), ())
};

}  // namespace ticketing

namespace ordain::test {
namespace {

Names ticket_office() { return {2, {}}; }

TraceEvent offer_of_position(uint64_t position) {
  TraceEvent event;
  event.kind = EventKind::deliver;
  event.payload =
      Payload::make(ticketing::Offer{ticketing::Ticket(65536), {{7, 8, position}}, {9}});
  return event;
}

TEST(DisplayNames, ApplyToTextButNotToJson) {
  const Names names = ticket_office();
  const TraceEvent offer = offer_of_position(0);
  EXPECT_EQ(payload_text(offer, names),
            "ticket=ticket1 value={seat={epoch=7 department=8}} epoch=[e9]");
  const GroupNames inside = names.inside(0);
  EXPECT_EQ(to_json(offer.payload, &inside),
            R"({"ticket":65536,"value":{"seat":{"epoch":7,"department":8,"position":0}},)"
            R"("epoch":[9]})");
}

TEST(DisplayNames, ASummaryAppliesOnlyToTheShortForm) {
  const Names names = ticket_office();
  TraceEvent sold;
  sold.kind = EventKind::fact;
  sold.fact = Fact::of(ticketing::Sold{ticketing::Ticket(131072)});
  EXPECT_EQ(event_text(sold, names), "sold ticket=ticket2");
  EXPECT_EQ(KeyFields(names, false).summary_of(sold), "sells \"ticket2\" to c1");
}

TEST(DisplayNames, ALongRecordKeepsTheMemberThatDiffers) {
  const Names names = ticket_office();
  KeyFields fields(names, false);
  for (const uint64_t position : {0, 5}) fields.learn(offer_of_position(position));
  for (const uint64_t position : {0, 5}) {
    const std::string text = fields.of(offer_of_position(position), 48);
    EXPECT_NE(text.find("position=" + std::to_string(position)), text.npos) << text;
  }
}

TEST(KeyFields, KeepTheNestedFieldOfTheEvidence) {
  const Names names = ticket_office();
  KeyFields fields(names, false);
  for (const uint64_t position : {0, 5}) fields.learn(offer_of_position(position));
  TraceEvent evidence, list = offer_of_position(0);
  evidence.kind = EventKind::fact;
  evidence.fact = Fact::of(ticketing::Taken{44});
  fields.learn_evidence(evidence);
  EXPECT_EQ(fields.of(offer_of_position(0), 20),
            "ticket=ticket1 value={epoch=7 position=0 ...} epoch=[e9]");
  EXPECT_EQ(fields.with_evidence(offer_of_position(0), 20),
            "ticket=ticket1 value={department=8 ...} epoch=[e9]");
  list.payload = Payload::make(ticketing::Waitlist{{{{1, 33, 1}}, {{2, 44, 2}}, {{3, 55, 3}}}});
  EXPECT_EQ(fields.of(list, 20), "bookings=[3 items]");
  EXPECT_EQ(fields.with_evidence(list, 20), "bookings=[{department=44 ...} and 2 more]");
}

TEST(KeyFields, KeepTheOutcomeAndAKeyOfZero) {
  const Names names = ticket_office();
  KeyFields fields(names, false);
  TraceEvent fate = offer_of_position(0);
  for (const uint64_t turn : {1, 2}) {
    fate.payload = Payload::make(ticketing::Fate{{0, 0, turn}, {0, 7}, turn == 1});
    fields.learn(fate);
  }
  EXPECT_EQ(fields.of(fate, 80), "call={position=2} what={key=0 price=7} is_sold=false");
  EXPECT_EQ(fields.within(fate, 20), "is_sold=false");
}

TEST(ShortenedValues, CloseTheirBrackets) {
  const std::string text = R"(vote={round=2 by=[n1 n2] note="a {b" value=7})";
  EXPECT_EQ(shortened_values(text, text.size()), text);
  EXPECT_EQ(shortened_values(text, 18), "vote={round=2 ...}");
  EXPECT_EQ(shortened_values(text, 24), "vote={round=2 by=[n1 ...]}");
  EXPECT_EQ(shortened_values(text, 40), R"(vote={round=2 by=[n1 n2] note="a {b" ...})");
  EXPECT_EQ(shortened_values(text, 3), "vot...");
}

TEST(DisplayNames, BlanksInAProgramsJsonGarbleNothing) {
  const std::string json = R"({"output": [["a", 5], ["b c", 8]], "by": {"k": "[\"q\"]"}})";
  EXPECT_EQ(brief(json, 200), R"(output=[[a 5] ["b c" 8]] by={k="[\"q\"]"})");
  EXPECT_EQ(json_fields(json).at(1).key, "by");
}

}  // namespace
}  // namespace ordain::test
