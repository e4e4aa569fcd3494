#include "sim/core/message_parts.h"

#include <gtest/gtest.h>

#include "sim/base/per_server.h"
#include "sim/core/context.h"
#include "sim/core/signed.h"
#include "sim/core/state_shape.h"
#include "sim/core/wire.h"

namespace ordain::message_parts_test {
namespace {

BOOST_DEFINE_ENUM_CLASS(Colour, red, green)
enum class Undescribed : uint8_t { only };

struct Constant {
  const NodeId fixed;
  uint64_t free;
};
BOOST_DESCRIBE_STRUCT(Constant, (), (fixed, free))

struct NoDefault {
  explicit NoDefault(int8_t given) : number(given) {}
  auto operator<=>(const NoDefault&) const = default;
  int8_t number;
};
BOOST_DESCRIBE_STRUCT(NoDefault, (), (number))

class Closed {
 public:
  explicit Closed(uint64_t secret = 0) : secret_(secret) {}
  void encode(Encoder& out) const { out.word(secret_); }
  void write_json(JsonWriter& out) const { out.unsigned_integer(secret_); }

 private:
  const uint64_t secret_;
};

struct Tree {
  std::vector<Tree> below;
};
BOOST_DESCRIBE_STRUCT(Tree, (), (below))

struct Odd {
  std::vector<Constant> constants{{NodeId(1), 2}};
  std::set<NoDefault> sorted{NoDefault(-3)};
  std::variant<NoDefault, std::monostate, Colour> either{NoDefault(4)};
  std::optional<std::string> text{};
  std::vector<Closed> closed{Closed(5), Closed(6)};
  std::map<NodeId, Payload> nested{{NodeId(1), Payload::make(Constant{NodeId(7), 8})}};
  std::vector<bool> flags{true};
  std::deque<Undescribed> unknown{Undescribed::only};
  std::array<Duration, 1> times{};
  std::optional<Constant> absent{};
  SmallMap<uint64_t, NodeBits> small{};
  PerServer<Tree> trees{};
};
BOOST_DESCRIBE_STRUCT(Odd, (),
                      (constants, sorted, either, text, closed, nested, flags, unknown, times,
                       absent, small, trees))

struct Vote {
  uint64_t view = 0;
};
BOOST_DESCRIBE_STRUCT(Vote, (), (view))

template <class T>
Signed<T> signed_by(uint32_t node, T value) {
  const Groups groups(4);
  return Ctx({.groups = &groups, .now = {}, .node = NodeId(node)}).sign(std::move(value));
}

TEST(MessageParts, AnUneditedTreeGivesTheSameMessage) {
  const Payload message = Payload::make(Odd{});
  EXPECT_EQ(to_json(assemble(parts_of(message), {})), to_json(message));
}

TEST(MessageParts, EditsReachEveryKindOfField) {
  MessagePart tree = parts_of(Payload::make(Odd{}));
  std::vector<MessagePart>& fields = tree.parts[0].parts;
  for (MessagePart& field : fields[0].parts[0].parts) field.number = 9;
  fields[2].number = 2;
  fields[3].parts.emplace_back();
  fields[4].parts.erase(fields[4].parts.begin());
  fields[5].parts[0].parts[1].parts[0].parts[1].number = 10;
  fields[6].parts[0].number = 0;
  fields[10].parts.emplace_back();
  EXPECT_EQ(to_json(assemble(tree, {})),
            R"({"constants":[{"fixed":1,"free":9}],"sorted":[{"number":-3}],"either":"red",)"
            R"("text":"","closed":[6],"nested":[[1,{"fixed":7,"free":10}]],"flags":[false],)"
            R"("unknown":[0],"times":[0],"absent":null,"small":[[0,[]]],"trees":[]})");
}

TEST(Signed, OnlyItsSignerCanChangeIt) {
  const Payload vote = Payload::make(signed_by(1, Vote{3}));
  EXPECT_EQ(vote.name(), "Vote");
  MessagePart tree = parts_of(vote);
  EXPECT_EQ(assemble(tree, {NodeId(2)}), vote);
  tree.parts[0].parts[0].parts[0].number = 4;
  EXPECT_EQ(to_json(assemble(tree, {NodeId(1)})), R"({"view":4,"signed_by":1})");
  EXPECT_EQ(to_json(assemble(tree, {NodeId(2)})), R"({"view":4,"signed_by":1,"forged":true})");
  EXPECT_EQ(assemble(tree, {NodeId(1), 1}).as<Signed<Vote>>().signer_group(), 1);
  EXPECT_FALSE(Signed<Vote>().is_signed_by(kNoNode));
}

struct LateVote {
  uint64_t view = 0;
};
struct LateProof {
  Signed<LateVote> vote;
};
BOOST_DESCRIBE_STRUCT(LateVote, (), (view))
BOOST_DESCRIBE_STRUCT(LateProof, (), (vote))

TEST(Signed, MayPrecedeTheDescriptionOfItsValue) {
  EXPECT_EQ(to_json(Payload::make(LateProof{signed_by(1, LateVote{4})})),
            R"({"vote":{"view":4,"signed_by":1}})");
  EXPECT_EQ(state_shape<Signed<LateVote>>().kind, state_shape<LateVote>().kind);
  EXPECT_EQ(state_shape<Signed<uint64_t>>().kind, StateShape::Kind::opaque);
}

struct Lookup {
  uint64_t ns = 0;  // a namespace
  uint64_t key = 0;
};
BOOST_DESCRIBE_STRUCT(Lookup, (), (ns, key))

TEST(Wire, AStructWithAMemberNsIsNoDuration) {
  Catalogue wire;
  wire.add<Lookup>();
  const Payload sent = Payload::make(Lookup{3, 7});
  EXPECT_EQ(wire.read(wire.write(sent).value_or("")).value_or(Payload()), sent);
}

TEST(Signed, SurvivesCorruptionTheWireAndRenaming) {
  using Chain = Signed<Signed<std::string>>;
  const Payload chain = Payload::make(signed_by(0, signed_by(1, std::string("attack"))));
  EXPECT_EQ(chain.corrupted(12345), chain);

  Catalogue wire;
  wire.add<Chain>();
  const Payload read = wire.read(wire.write(chain).value_or("")).value_or(Payload());
  EXPECT_TRUE(read.as<Chain>() == chain.as<Chain>());
  EXPECT_TRUE(read.as<Chain>()->is_signed_by(NodeId(1)));

  const Renaming swapped{1, 0};
  Encoder renamed;
  renamed.rename_nodes(&swapped);
  encode(renamed, chain.as<Chain>());
  EXPECT_EQ(hash_bytes(renamed.data(), renamed.size()),
            hash_of(signed_by(1, signed_by(0, std::string("attack")))));
}

}  // namespace
}  // namespace ordain::message_parts_test
