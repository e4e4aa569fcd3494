#include "sim/core/fact_meaning.h"

#include <gtest/gtest.h>

#include "sim/core/fact.h"

namespace ordain::meaning_test {

struct Epoch {
  static constexpr std::array<std::string_view, 2> kFactParts{"round", "owner"};
  uint64_t round = 0;
  NodeId owner;
};
BOOST_DESCRIBE_STRUCT(Epoch, (), (round, owner))

struct Sealed {
  NodeId witness;
  Epoch epoch;
  uint64_t segment = 0;
  NodeId successor;
  static constexpr FactMeaning kMeaning{
      .kind = FactKind::progress, .subject = "epoch segment", .peer = "successor"};
};
BOOST_DESCRIBE_STRUCT(Sealed, (), (witness, epoch, segment, successor))

struct Decided {  // the defaults would make it progress
  uint64_t last = 0;
  uint64_t from = 0;
  static constexpr FactMeaning kMeaning{.subject = "from", .subject_name = "index"};
};
BOOST_DESCRIBE_STRUCT(Decided, (), (last, from))

// These declare nothing.
struct Applied {
  uint64_t index = 0;
  NodeId from;
  bool kMeaning = false;  // NOLINT(readability-identifier-naming): a user's unrelated member
};
BOOST_DESCRIBE_STRUCT(Applied, (), (index, from, kMeaning))
struct Voted {
  uint64_t term = 0;
  NodeId candidate;
  NodeId rival;
};
BOOST_DESCRIBE_STRUCT(Voted, (), (term, candidate, rival))
struct Appended {
  uint64_t index = 0;
  uint64_t term = 0;
  uint64_t entry_hash = 0;
};
BOOST_DESCRIBE_STRUCT(Appended, (), (index, term, entry_hash))
struct BecamePrimary {};
BOOST_DESCRIBE_STRUCT(BecamePrimary, (), ())

TEST(FactMeaning, ASubjectHasAllWordsOfItsMembersAndNoOthers) {
  const Sealed sealed{NodeId(0), {3, NodeId(1)}, 7, NodeId(2)};
  const auto is_same_subject = [&](const Sealed& other) {
    return Fact::of(other).subject() == Fact::of(sealed).subject();
  };
  EXPECT_TRUE(is_same_subject({NodeId(4), {3, NodeId(1)}, 7, NodeId(5)}));
  EXPECT_FALSE(is_same_subject({NodeId(0), {4, NodeId(1)}, 7, NodeId(2)}));
  EXPECT_FALSE(is_same_subject({NodeId(0), {3, NodeId(7)}, 1, NodeId(2)}));
  EXPECT_FALSE(is_same_subject({NodeId(0), {3, NodeId(1)}, 8, NodeId(2)}));
  EXPECT_EQ(Fact::of(sealed).peer(), NodeId(2));
  EXPECT_TRUE(Fact::of(sealed).is_progress());
}

TEST(FactMeaning, ADeclarationReplacesTheDefaults) {
  const Fact decided = Fact::of(Decided{9, 4});
  EXPECT_FALSE(decided.is_progress());
  EXPECT_FALSE(decided.peer().valid());
  EXPECT_EQ(decided.subject(), Fact::of(Appended{4, 1, 0}).subject());
}

TEST(FactMeaning, AnUndeclaredFactHasTheDefaults) {
  const Fact applied = Fact::of(Applied{4, NodeId(2)});
  EXPECT_TRUE(applied.is_progress());
  EXPECT_EQ(applied.subject(), (FactSubject{"index", 4}));
  EXPECT_EQ(applied.peer(), NodeId(2));
  EXPECT_FALSE(Fact::of(Voted{1, NodeId(0), NodeId(1)}).peer().valid());
  EXPECT_EQ(kFactType<BecamePrimary>.meaning.role, "primary");
  EXPECT_FALSE(Fact::of(BecamePrimary{}).subject().has_value());
}

TEST(FactMeaning, ADefaultSentenceRequiresExactlyItsFields) {
  EXPECT_EQ(kFactType<Appended>.meaning.sentence, "appends entry {index} of term {term}");
  EXPECT_EQ(kFactType<Voted>.meaning.sentence, "");
}

}  // namespace ordain::meaning_test
