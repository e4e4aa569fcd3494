// The isolation checkers against a reference database: a correct one is never accused at its own
// level or a weaker one, and one with a defect is accused.

#include <gtest/gtest.h>

#include <cstdlib>
#include <string>

#include "sim/base/text.h"
#include "sim/check/isolation/check.h"
#include "sim/check/isolation/import.h"
#include "tests/property/reference_database.h"
#include "tests/support/samples.h"

namespace ordain::check::isolation {
namespace {

constexpr DataType kTypes[] = {DataType::ListAppend, DataType::Register};

// For each level and data type.
uint64_t histories() {
  const char* wanted = std::getenv("ORDAIN_GENERATED_HISTORIES");
  return parse_u64(wanted == nullptr ? "" : wanted).value_or(test::sample(10, 40));
}

Result checked(const Mechanisms& mechanisms, DataType type, uint32_t transactions, uint64_t seed) {
  return check_isolation(
      import_transactions(database_history(mechanisms, type, transactions, seed)));
}

std::string anomalies_of(const Result& result) {
  std::string text;
  for (const Finding& found : result.anomalies)
    text += found.name() + ": " + found.explanation + "\n";
  return text;
}

const char* type_name(DataType type) {
  return type == DataType::ListAppend ? "list-append" : "rw-register";
}

void expect_never_accused(Level level) {
  constexpr uint32_t kLengths[] = {20, 50, 100, 200, 400};
  for (const DataType type : kTypes) {
    for (uint64_t seed = 0; seed < histories(); ++seed) {
      const Result result = checked(mechanisms_for(level, seed), type, kLengths[seed % 5], seed);
      for (size_t i = 0; i < kLevels; ++i) {
        const auto weaker = static_cast<Level>(i);
        if (!implies(level, weaker)) continue;
        ASSERT_EQ(result[weaker], Verdict::Holds)
            << level_name(weaker) << ", " << type_name(type) << ", seed " << seed << "\n"
            << anomalies_of(result);
      }
    }
  }
}

// A defect need not leave a trace in every history, so three quarters of them must be refuted.
template <class Defective>
void expect_accused(Level level, DataType type, const Defective& defective) {
  const uint64_t runs = std::max<uint64_t>(8, histories() / 5);
  uint64_t accused = 0;
  for (uint64_t seed = 0; seed < runs; ++seed) {
    accused += checked(defective(seed), type, 400, seed)[level] == Verdict::Violated ? 1 : 0;
  }
  EXPECT_GE(4 * accused, 3 * runs)
      << level_name(level) << ", " << type_name(type) << ": " << accused << " of " << runs;
}

// The database claims `level`, but only has the mechanisms of `provided`.
void expect_too_weak(Level level, Level provided) {
  for (const DataType type : kTypes) {
    expect_accused(level, type, [&](uint64_t seed) { return mechanisms_for(provided, seed); });
  }
}

void expect_accused_with(Level level, bool Mechanisms::*defect) {
  for (const DataType type : kTypes) {
    expect_accused(level, type, [&](uint64_t seed) {
      Mechanisms mechanisms = mechanisms_for(level, seed);
      mechanisms.*defect = true;
      return mechanisms;
    });
  }
}

TEST(ReferenceDatabase, ReadUncommittedHolds) { expect_never_accused(Level::ReadUncommitted); }
TEST(ReferenceDatabase, ReadCommittedHolds) { expect_never_accused(Level::ReadCommitted); }
TEST(ReferenceDatabase, SnapshotIsolationHolds) { expect_never_accused(Level::SnapshotIsolation); }
TEST(ReferenceDatabase, StrongSnapshotIsolationHolds) {
  expect_never_accused(Level::StrongSnapshotIsolation);
}
TEST(ReferenceDatabase, RepeatableReadHolds) { expect_never_accused(Level::RepeatableRead); }
TEST(ReferenceDatabase, SerializableHolds) { expect_never_accused(Level::Serializable); }
TEST(ReferenceDatabase, StrongSessionSnapshotIsolationHolds) {
  expect_never_accused(Level::StrongSessionSnapshotIsolation);
}
TEST(ReferenceDatabase, StrongSessionSerializableHolds) {
  expect_never_accused(Level::StrongSessionSerializable);
}
TEST(ReferenceDatabase, StrictSerializableHolds) {
  expect_never_accused(Level::StrictSerializable);
}

// Registers do not show the order of their versions, so only lists can show a write cycle.
TEST(DefectiveDatabase, DirtyWritesRefuteReadUncommitted) {
  expect_accused(Level::ReadUncommitted, DataType::ListAppend, [](uint64_t) {
    return Mechanisms{.reads = Mechanisms::Reads::Committed, .writes = Mechanisms::Writes::InPlace};
  });
}

TEST(DefectiveDatabase, CorruptReadsRefuteReadUncommitted) {
  expect_accused_with(Level::ReadUncommitted, &Mechanisms::corrupts_reads);
}

TEST(DefectiveDatabase, DirtyReadsRefuteReadCommitted) {
  expect_too_weak(Level::ReadCommitted, Level::ReadUncommitted);
}

TEST(DefectiveDatabase, ReadsWithoutASnapshotOrLocksRefuteSnapshotIsolationAndRepeatableRead) {
  expect_too_weak(Level::SnapshotIsolation, Level::ReadCommitted);
  expect_too_weak(Level::RepeatableRead, Level::ReadCommitted);
}

TEST(DefectiveDatabase, WriteSkewRefutesSerializability) {
  expect_too_weak(Level::Serializable, Level::SnapshotIsolation);
}

TEST(DefectiveDatabase, StaleReadsRefuteTheSessionLevelsAndStrictSerializability) {
  expect_too_weak(Level::StrongSessionSnapshotIsolation, Level::SnapshotIsolation);
  expect_too_weak(Level::StrongSessionSerializable, Level::Serializable);
  expect_too_weak(Level::StrictSerializable, Level::StrongSessionSerializable);
  expect_too_weak(Level::StrongSnapshotIsolation, Level::StrongSessionSnapshotIsolation);
}

TEST(DefectiveDatabase, LostWritesRefuteSessionSnapshotsAndStrictSerializability) {
  expect_accused_with(Level::StrongSessionSnapshotIsolation, &Mechanisms::loses_writes);
  expect_accused_with(Level::StrictSerializable, &Mechanisms::loses_writes);
}

}  // namespace
}  // namespace ordain::check::isolation
