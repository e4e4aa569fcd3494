#include "sim/core/fact.h"

#include <gtest/gtest.h>

#include "sim/base/json_writer.h"
#include "sim/core/operation.h"

namespace ordain {
namespace {

BOOST_DEFINE_ENUM_CLASS(Side, left, right)

struct TermAdvanced {
  uint64_t term = 0;
  NodeId by;
  Side side = Side::left;
  int64_t change = 0;
  Duration after;
  bool sure = false;
};
BOOST_DESCRIBE_STRUCT(TermAdvanced, (), (term, by, side, change, after, sure))

struct Other {
  uint64_t term = 0;
};
BOOST_DESCRIBE_STRUCT(Other, (), (term))

struct Won {
  NodeId leader;
  NodeBits voters;
};
BOOST_DESCRIBE_STRUCT(Won, (), (leader, voters))

struct Stamp {
  uint64_t count = 0;
  NodeId node;
  BOOST_DESCRIBE_CLASS(Stamp, (), (count, node), (), ())
  static constexpr std::string_view kFactParts[] = {"count", "writer"};
};
struct Overwritten {
  Stamp stamp;
  bool lost = false;
  Stamp older;
  BOOST_DESCRIBE_CLASS(Overwritten, (), (stamp, lost, older), (), ())
};

TEST(Fact, AFieldWithPartsIsSoManyFields) {
  const Fact fact = Fact::of(Overwritten{{7, NodeId(1)}, true, {5, NodeId(2)}});
  EXPECT_EQ(to_json(fact),
            R"({"count":7,"writer":1,"lost":true,"older_count":5,"older_writer":2})");
  EXPECT_EQ(fact.type->fields, 5u);
  EXPECT_TRUE(fact.type->counts);
  EXPECT_EQ(fact.as<Overwritten>().older.node, NodeId(2));
}

struct Accepted {
  uint64_t ballot = 0;
  int64_t value = 0;
  BOOST_DESCRIBE_CLASS(Accepted, (), (ballot, value), (), ())
};
struct Lease {
  Accepted grant;
  uint32_t ns = 0;
  Stamp stamp;
  BOOST_DESCRIBE_CLASS(Lease, (), (grant, ns, stamp), (), ())
};
struct Leased {
  Lease lease;
  int64_t value = 0;
  BOOST_DESCRIBE_CLASS(Leased, (), (lease, value), (), ())
};

TEST(Fact, KeepsEveryMemberOfANestedStruct) {
  const Fact fact = Fact::of(Leased{{{3, -7}, 9, {5, NodeId(2)}}, 1});
  EXPECT_EQ(to_json(fact), R"({"lease_grant_ballot":3,"lease_grant_value":-7,"lease_ns":9,)"
                           R"("lease_stamp_count":5,"lease_stamp_writer":2,"value":1})");
  EXPECT_EQ(fact.as<Leased>().lease.grant.ballot, 3U);
  EXPECT_EQ(fact.type->formats[4]->kind, FieldKind::server);
}

struct Slot {
  int32_t value = 0;
  BOOST_DESCRIBE_CLASS(Slot, (), (value), (), ())
};
struct Filled {
  bool is_new = false;
  Slot slot;
  bool is_last = false;
  BOOST_DESCRIBE_CLASS(Filled, (), (slot, is_new, is_last), (), ())  // in another order
};

TEST(Fact, AWrappedNumberIsOneField) {
  const Fact fact = Fact::of(Filled{true, {-2}, false});
  EXPECT_EQ(to_json(fact), R"({"slot":{"value":-2},"is_new":true,"is_last":false})");
  EXPECT_EQ(fact.words[0], ~uint64_t{1});
}

struct alignas(8) Aligned {
  uint32_t value = 0;
  void write_json(JsonWriter& out) const { out.null(); }
};
struct Constructed {
  Constructed() = default;
  explicit Constructed(uint32_t number) : aligned{number} {}
  Aligned aligned;
  BOOST_DESCRIBE_CLASS(Constructed, (), (aligned), (), ())
};
struct Derived : Other {
  uint64_t index = 0;
};
BOOST_DESCRIBE_STRUCT(Derived, (), (term, index))

TEST(Fact, AcceptsUnusualTypesThatLoseNothing) {
  EXPECT_EQ(Fact::of(Constructed(4)).as<Constructed>().aligned.value, 4U);
  EXPECT_EQ(to_json(Fact::of(Derived{{1}, 2})), R"({"term":1,"index":2})");
}

struct Weight {
  double value = 0;
  void write_json(JsonWriter& out) const { out.null(); }
};
struct Weighed {
  Weight weight;
  BOOST_DESCRIBE_CLASS(Weighed, (), (weight), (), ())
};

TEST(Fact, RefusesOnlyTheValuesThatAWordWouldChange) {
  EXPECT_EQ(Fact::of(Weighed{{-2}}).as<Weighed>().weight.value, -2);
  EXPECT_THROW(Fact::of(Weighed{{0.5}}), std::out_of_range);
}

TEST(Fact, ComesBackAsItWentIn) {
  const TermAdvanced in{9, NodeId(3), Side::right, -5, milliseconds(-7), true};
  const Fact fact = Fact::of(in);
  ASSERT_TRUE(fact.is<TermAdvanced>());
  const auto out = fact.as<TermAdvanced>();
  EXPECT_EQ(out.term, 9u);
  EXPECT_EQ(out.by, NodeId(3));
  EXPECT_EQ(out.side, Side::right);
  EXPECT_EQ(out.change, -5);
  EXPECT_EQ(out.after, milliseconds(-7));
  EXPECT_TRUE(out.sure);
}

TEST(Fact, KeepsAnInvalidNode) {
  const Fact fact = Fact::of(TermAdvanced{});
  EXPECT_FALSE(fact.as<TermAdvanced>().by.valid());
}

TEST(Fact, IsOfOneTypeOnly) {
  const Fact fact = Fact::of(Other{1});
  EXPECT_FALSE(fact.is<TermAdvanced>());
  EXPECT_THROW(fact.as<TermAdvanced>(), InternalError);
  EXPECT_FALSE(Fact{}.is<Other>());
}

TEST(Fact, IsNamedInSnakeCaseWithItsFields) {
  const FactType& type = kFactType<TermAdvanced>;
  EXPECT_EQ(type.name, "term_advanced");
  EXPECT_EQ(type.tag, name_tag("term_advanced"));
  ASSERT_EQ(type.fields, 6u);
  EXPECT_EQ(type.field_names[0], "term");
  EXPECT_EQ(type.field_names[5], "sure");
  EXPECT_EQ(kFactType<Other>.fields, 1u);
}

TEST(Fact, KeepsASetOfNodesInOneWord) {
  const Fact fact = Fact::of(Won{NodeId(2), {0b101}});
  EXPECT_EQ(fact.words[1], 0b101u);
  EXPECT_EQ(fact.as<Won>().voters, NodeBits{0b101});
}

TEST(Fact, IsWrittenAsItsStruct) {
  EXPECT_EQ(to_json(Fact::of(TermAdvanced{9, kNoNode, Side::right, -5, nanoseconds(7), true})),
            R"({"term":9,"by":null,"side":"right","change":-5,"after":7,"sure":true})");
  EXPECT_EQ(to_json(Fact::of(Won{NodeId(2), {0b101}})), R"({"leader":2,"voters":[0,2]})");
}

TEST(Fact, CountsWhatItsFirstFieldNumbers) {
  EXPECT_TRUE(kFactType<Other>.counts);
  EXPECT_FALSE(kFactType<Won>.counts) << "a node is no number";
}

TEST(Operation, JsonNamesPhaseAndFunction) {
  const OpEvent op{OpPhase::ok, Function::read, 3, 7, -2, 0, true, {}};
  EXPECT_EQ(to_json(op),
            R"({"phase":"ok","function":"read","number":3,"key":7,"value":-2,"new_value":0,)"
            R"("has_value":true,"body":null,"asked":true,"fresh":false,"server":null,)"
            R"("display":{"is_proposal":false,"siblings":[]}})");
}

}  // namespace
}  // namespace ordain
