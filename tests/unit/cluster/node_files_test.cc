// What a kill and a power loss leave of a program's files.
#include "sim/program/node_files.h"

#include <gtest/gtest.h>

#include <bit>
#include <set>

#include "sim/core/output.h"
#include "sim/program/host_resources.h"

namespace ordain::hosting {
namespace {

using Kind = FileChangeKind;
using Changes = std::vector<FileChange>;
using Outcomes = std::set<std::string>;

FileChange create(const std::string& path, uint64_t inode) {
  return {.kind = Kind::create, .mode = 0100644, .inode = inode, .path = path};
}
FileChange write(uint64_t inode, uint64_t offset, std::string data) {
  return {.inode = inode, .offset = offset, .data = std::move(data)};
}
FileChange resize(uint64_t inode, uint64_t size) {
  return {.kind = Kind::resize, .inode = inode, .size = size};
}
FileChange rename(const std::string& from, uint64_t inode, const std::string& to) {
  return {.kind = Kind::rename, .inode = inode, .path = from, .data = to};
}
FileChange sync(uint64_t inode) { return {.kind = Kind::sync, .inode = inode}; }

// Lists each file with every `stride`-th byte, and "." for zero: "a=xy. b=".
std::string listing(const FileImage& image, uint64_t stride = 1) {
  std::string text;
  for (const auto& [path, inode] : image.names) {
    text += (text.empty() ? "" : " ") + path + "=";
    const FileContents& file = image.inodes.at(inode).contents;
    for (uint64_t at = 0; at < file.size; at += stride) {
      const std::string_view page = file.page(at / 4096);
      text += at % 4096 < page.size() && page[at % 4096] != 0 ? page[at % 4096] : '.';
    }
  }
  return text;
}

const HostSettings kExt4{.file_system = FileSystem::ext4}, kXfs{.file_system = FileSystem::xfs};

Outcomes after_power_loss(const Changes& changes, uint64_t stride = 1,
                          const HostSettings& settings = kXfs) {
  PageCache cache(settings);
  cache.apply({0, changes});
  Outcomes outcomes;
  for (uint64_t seed = 0; seed < 1000; ++seed) {
    PageCache torn = cache;
    torn.tear_unsynced(seed);
    outcomes.insert(listing(torn.visible(), stride));
  }
  return outcomes;
}

TEST(PowerLoss, LeavesZerosAfterAnAppendOnlyOnExt4) {
  const Changes small{create("f", 2), write(2, 0, "a"), sync(2), write(2, 1, "bc"),
                      write(2, 3, "d")};
  EXPECT_EQ(after_power_loss(small), (Outcomes{"f=a", "f=abc", "f=abcd"}));
  EXPECT_EQ(after_power_loss(small, 1, kExt4),
            (Outcomes{"f=a", "f=a..", "f=a...", "f=abc", "f=abc.", "f=abcd"}));
  const Changes large{create("f", 2), sync(2), write(2, 0, std::string(8192, 'x'))};
  EXPECT_EQ(after_power_loss(large, 2048), (Outcomes{"f=", "f=xx", "f=..xx", "f=xxxx"}));
}

TEST(PowerLoss, MilderUnitsKeepWholePagesOrWrites) {
  const std::string a(5120, 'a'), b(5120, 'b');
  const Changes changes{create("f", 2), write(2, 0, a), sync(2), write(2, 0, b)};
  EXPECT_EQ(after_power_loss(changes, 2048,
                             {.file_system = FileSystem::ext4, .tear_unit = TearUnit::page}),
            (Outcomes{"f=aaa", "f=aab", "f=bba", "f=bbb"}));
  EXPECT_EQ(after_power_loss(
                {create("f", 2), write(2, 0, "a"), sync(2), write(2, 1, b), write(2, 5121, a)},
                2048, {.file_system = FileSystem::ext4, .tear_unit = TearUnit::write}),
            (Outcomes{"f=a", "f=abb", "f=abbaaa"}));
}

TEST(PowerLoss, KeepsNoNewBlockWithoutTheEarlierChangesOfNames) {
  const Changes start{create("f", 2), write(2, 0, "a"), create("g", 3),
                      sync(2),        sync(3),          rename("g", 3, "h")};
  const auto after = [&](const Changes& more) {
    Changes changes = start;
    changes.insert(changes.end(), more.begin(), more.end());
    return after_power_loss(changes);
  };
  EXPECT_EQ(after({write(2, 0, "b")}), (Outcomes{"f=a g=", "f=a h=", "f=b g=", "f=b h="}));
  EXPECT_EQ(after({write(2, 1, "b")}), (Outcomes{"f=a g=", "f=a h=", "f=ab h="}));
  EXPECT_EQ(after({write(2, 0, "b"), sync(2)}), Outcomes{"f=b h="});
  EXPECT_EQ(after({write(2, 0, "b"), {Kind::sync, FileChange::kDataOnly, 2}}),
            (Outcomes{"f=b g=", "f=b h="}));
}

TEST(PowerLoss, OftenKeepsOnlyTheStartOfAWrite) {
  PageCache cache(kXfs);
  cache.apply({0, {create("f", 2), sync(2), write(2, 0, std::string(8192, 'x'))}});
  int halves = 0;
  for (uint64_t seed = 0; seed < 2000; ++seed) {
    PageCache torn = cache;
    torn.tear_unsynced(seed);
    halves += listing(torn.visible(), 4096) == "f=x" ? 1 : 0;
  }
  EXPECT_GT(halves, 500);
}

TEST(PowerLoss, OftenTearsALargeBlockInWhichFewSectorsChange) {
  const std::string block(65536, 'a');
  std::string changed = block;
  changed[0] = changed[1024] = 'b';
  const auto count_torn = [&](std::string_view engine) {
    PageCache cache({.file_system = FileSystem::ext4, .rules = EngineRules::of_engine(engine)});
    cache.apply({0, {create("f", 2), write(2, 0, block), sync(2), write(2, 0, changed)}});
    int count = 0;
    for (uint64_t seed = 0; seed < 100; ++seed) {
      PageCache torn = cache;
      torn.tear_unsynced(seed);
      const std::string_view page = torn.on_disk().inodes.at(2).contents.page(0);
      count += page[0] != page[1024] ? 1 : 0;
    }
    return count;
  };
  EXPECT_GT(count_torn("0.11"), 45);
  EXPECT_GT(count_torn("0.10"), 45);
  EXPECT_LT(count_torn("0.8"), 15);
}

TEST(PowerLoss, TearsOverwritesBySectorsEachAsOfSomeMoment) {
  const Changes changes{create("f", 2), write(2, 0, std::string(1024, 'a')), sync(2),
                        write(2, 0, std::string(1024, 'b')), write(2, 0, "c")};
  EXPECT_EQ(after_power_loss(changes, 256),
            (Outcomes{"f=aaaa", "f=aabb", "f=bbaa", "f=bbbb", "f=cbaa", "f=cbbb"}));
}

TEST(PowerLoss, TearsPreallocatedSpaceByPages) {
  const Changes changes{create("f", 2), resize(2, 8192), sync(2),
                        write(2, 0, std::string(8192, 'x'))};
  EXPECT_EQ(after_power_loss(changes, 2048), (Outcomes{"f=....", "f=..xx", "f=xx..", "f=xxxx"}));
}

TEST(PowerLoss, KeepsAPrefixOfTheChangesOfNames) {
  EXPECT_EQ(after_power_loss({create("a", 2), create("b", 3), rename("a", 2, "c")}),
            (Outcomes{"", "a=", "a= b=", "b= c="}));
}

TEST(PowerLoss, ASyncCommitsTheEarlierNamesButOnlyItsOwnData) {
  EXPECT_EQ(after_power_loss({create("a", 2), write(2, 0, "x"), create("b", 3), rename("a", 2, "c"),
                              write(3, 0, "y"), sync(3)}),
            (Outcomes{"b=y c=", "b=y c=x"}));
}

TEST(PowerLoss, AFileThatReplacesAnotherUsuallyHasItsDataOnlyOnExt4) {
  const Changes changes{create("f", 2),        write(2, 0, "old"), sync(2),
                        create("t", 3),        write(3, 0, "new"), rename("t", 3, "f"),
                        sync(FileImage::kRoot)};
  EXPECT_EQ(after_power_loss(changes), (Outcomes{"f=", "f=new"}));
  EXPECT_EQ(after_power_loss(changes, 1, kExt4), (Outcomes{"f=...", "f=new"}));
  for (const HostSettings& settings : {kExt4, kXfs, HostSettings{FileSystem::noauto_da_alloc}}) {
    PageCache cache(settings);
    cache.apply({0, changes});
    cache.drop_unsynced();
    EXPECT_EQ(listing(cache.on_disk()), settings.file_system == FileSystem::ext4 ? "f=new" : "f=");
  }
}

TEST(PowerLoss, ARewrittenFileMayBeEmptyButNeverMixed) {
  Changes changes{create("f", 2), write(2, 0, "older"), sync(2), resize(2, 0), write(2, 0, "new")};
  EXPECT_EQ(after_power_loss(changes), (Outcomes{"f=older", "f=", "f=new"}));
  changes.push_back(sync(2));
  EXPECT_EQ(after_power_loss(changes), Outcomes{"f=new"});
}

// NodeFiles on a disk whose writes complete at once.
struct Host {
  explicit Host(uint64_t seed = 1) : choices(seed) {}

  template <class Action>
  void act(Action action) {
    EffectList effects;
    Ctx ctx({&effects, &choices, picks.data(), &groups, now, NodeId(0), 0, 0});
    action(ctx);
    forced = 0;
    for (const Effect& effect : effects.effects) {
      if (effect.payload.is<LogLine>()) log = effect.payload.as<LogLine>().text;
      if (effect.payload.is<PowerLoss>()) loss = effect.payload.as<PowerLoss>();
      if (!is_write(effect.kind)) continue;
      disk.apply(effect.kind, effect.name, effect.number, effect.payload);
      forced += effect.urgent ? 0 : 1;
    }
  }
  void record(const Changes& changes) {
    act([&](Ctx& ctx) {
      files.record(changes, ctx);
      while (files.is_syncing()) files.complete_syncs(files.syncs_done() + 1, ctx);
    });
  }
  FileImage restart(bool after_kill) {
    disk.set_after_kill(after_kill);
    files = NodeFiles::recover(disk, settings);
    FileImage image;
    act([&](Ctx& ctx) { image = *files.start(ctx); });
    return image;
  }
  void pick_zero() {
    const Site site{Stream::node, uint8_t(HostPick::unsynced_write), 0, 0, 0};
    choices.set_overrides(std::make_shared<const Overrides>(Overrides{{site, 0}}));
  }
  std::vector<Record>& records() { return disk.mutable_area(uint8_t(HostArea::files)).log; }

  Choices choices;
  std::array<uint32_t, 32> picks{};
  Groups groups{1};
  LocalTime now;
  Durable disk;
  HostSettings settings = kXfs;
  NodeFiles files{settings};
  std::string log;
  PowerLoss loss;
  int forced = 0;  // writes of the last action
};

TEST(NodeFiles, OnlyASyncIsAForcedWrite) {
  Host host;
  host.record({create("f", 2), write(2, 0, "a")});
  EXPECT_EQ(host.forced, 0);
  EXPECT_TRUE(host.files.is_blank());
  host.record({write(2, 1, "b"), sync(2)});
  EXPECT_EQ(host.forced, 1);
  EXPECT_FALSE(host.files.is_blank());
}

TEST(NodeFiles, AKillKeepsWhatALaterPowerLossDrops) {
  Host host;
  host.pick_zero();
  host.record({create("f", 2), write(2, 0, "a"), sync(2), write(2, 1, "bc"), create("g", 3)});
  EXPECT_EQ(listing(host.restart(true)), "f=abc g=");
  EXPECT_EQ(listing(host.restart(true)), "f=abc g=");
  EXPECT_EQ(listing(host.restart(false)), "f=a");
  EXPECT_EQ(host.log,
            "ordain: the power loss dropped unsynced data: 2 bytes of f, 1 change of names, modes "
            "or sizes (g is gone, f has 1 byte)");
}

TEST(NodeFiles, SharedMemoryIsNoLostData) {
  Host host;
  host.pick_zero();
  host.record({{.kind = Kind::create, .mode = 040755, .inode = 2, .path = ".ordain-shm"},
               create("f", 3),
               sync(3),
               write(3, 0, "a"),
               sync(3),
               write(3, 0, "b"),
               create(".ordain-unnamed-1", 5),
               create(".ordain-shm/g", 4),
               write(4, 0, "cd")});
  host.restart(false);
  EXPECT_EQ(host.log, "ordain: the power loss dropped unsynced data: 1 byte of f");
}

TEST(NodeFiles, TheSeedChoosesOneFileSystemForAllRestarts) {
  std::set<FileSystem> chosen;
  for (uint64_t seed = 1; seed <= 10; ++seed) {
    Host host(seed);
    host.files = NodeFiles(host.settings = {});
    host.act([&](Ctx& ctx) { host.files.start(ctx); });
    host.disk.set_loss_seed(1);
    host.record(
        {create("f", 2), write(2, 0, "a"), sync(2), write(2, 1, "b"), create("g", 3), sync(3)});
    const std::string files = listing(host.restart(false));
    const FileSystem first = host.loss.file_system;
    EXPECT_EQ(files, first == FileSystem::ext4 ? "f=a. g=" : "f=a g=");
    host.restart(false);
    EXPECT_EQ(host.loss.file_system, first);
    chosen.insert(first);
  }
  EXPECT_EQ(chosen, (std::set{FileSystem::ext4, FileSystem::xfs}));
}

TEST(NodeFiles, APowerLossListsWhatItDropped) {
  Host host;
  host.files = NodeFiles(host.settings = kExt4);
  host.disk.set_loss_seed(1);
  host.record({create("f", 2), write(2, 0, std::string(1000, 'a')), create("g", 3), sync(2),
               write(2, 5, "bb"), write(2, 1000, std::string(4000, 'c')), sync(FileImage::kRoot),
               rename("g", 3, "h")});
  host.restart(false);
  const std::vector<LostRange> ranges{
      {5, 7, LostBytes::earlier}, {1000, 4096, LostBytes::zeros}, {4096, 5000, LostBytes::missing}};
  EXPECT_EQ(host.loss.files, (std::vector<FileLoss>{{"f", LostName::kept, 5000, 4096, ranges},
                                                    {"g", LostName::back},
                                                    {"h", LostName::gone}}));
  EXPECT_EQ(host.log, "ordain: lost data now reads as zeros in f");
}

TEST(NodeFiles, TheOutcomeOfAPowerLossIsFinal) {
  Outcomes outcomes;
  for (uint64_t seed = 0; seed < 100; ++seed) {
    Host host(seed);
    host.record({create("f", 2), sync(2), write(2, 0, "a"), write(2, 1, "b")});
    const FileImage first = host.restart(false);
    EXPECT_GT(host.forced, 0);
    EXPECT_EQ(host.restart(false), first);
    outcomes.insert(listing(first));
  }
  EXPECT_EQ(outcomes, (Outcomes{"f=", "f=a", "f=ab"}));
}

TEST(NodeFiles, ASyncCountsWhenItIsCompleteAndCoversOnlyEarlierWrites) {
  for (const uint64_t completed : {0, 1}) {
    Host host;
    host.disk.set_loss_seed(1);
    host.act([&](Ctx& ctx) {
      host.files.record({create("f", 2), write(2, 0, "a"), sync(2), write(2, 1, "b")}, ctx);
      host.files.complete_syncs(completed, ctx);
    });
    EXPECT_EQ(listing(host.restart(false)), completed == 0 ? "" : "f=a");
  }
}

TEST(NodeFiles, OldChangesAreWrittenBack) {
  Host host;
  host.pick_zero();
  host.record({create("f", 2), write(2, 0, "a")});
  host.now = {seconds(29).ns};
  host.record({write(2, 1, "b")});
  host.now = {seconds(31).ns};
  host.record({});
  EXPECT_EQ(listing(host.restart(false)), "f=a");
}

TEST(NodeFiles, TheLogStaysShort) {
  Host host;
  host.record({create("f", 2)});
  for (int i = 0; i < 40; ++i) {
    host.record({write(2, 0, std::string(1 << 20, char('A' + i))), sync(2)});
    host.now = {host.now.ns + 1};  // until then, a kill can cut the write
    host.record({});
    ASSERT_LE(host.records().size(), 26U);
  }
  EXPECT_EQ(listing(host.restart(false), 1 << 19), "f=hh");
  EXPECT_EQ(host.records().size(), 2U);
}

TEST(NodeFiles, SurvivesTornRottenAndWipedRecords) {
  Host host;
  host.record({create("f", 2), write(2, 0, "a"), sync(2)});
  host.record({write(2, 1, "b")});
  host.records().back().torn = host.records().back().rotten = true;
  EXPECT_EQ(listing(host.restart(false)), "f=a");
  host.records().back().rotten = true;
  const std::string rotten = listing(host.restart(false));
  EXPECT_EQ(std::popcount(uint8_t(rotten.at(2) ^ 'a')), 1);
  EXPECT_EQ(listing(host.restart(false)), rotten);
  host.disk = {};
  EXPECT_EQ(host.restart(false), FileImage{});
  EXPECT_TRUE(host.files.is_blank());
}

TEST(PageCacheInvariants, DamageBelowUnsyncedWritesAbortsTheRun) {
  PageCache cache;
  cache.apply({0, {create("a", 1), write(1, 0, "x")}});
  EXPECT_THROW(cache.overwrite(write(1, 0, "y")), BrokenMachine);
}

}  // namespace
}  // namespace ordain::hosting
