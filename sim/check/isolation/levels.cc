#include "sim/check/isolation/levels.h"

namespace ordain::check::isolation {
namespace {

constexpr std::array<std::string_view, kLevels> kLevelNames = {
    "read-uncommitted",
    "read-committed",
    "snapshot-isolation",
    "repeatable-read",
    "serializable",
    "strong-session-snapshot-isolation",
    "strong-session-serializable",
    "strong-snapshot-isolation",
    "strict-serializable",
};

constexpr std::array<std::string_view, kAnomalies> kAnomalyNames = {
    "garbage",
    "duplicate-elements",
    "cyclic-versions",
    "G0",
    "G1a",
    "G1b",
    "dirty-update",
    "incompatible-order",
    "intra-transaction-order",
    "internal",
    "future-read",
    "G1c",
    "internal",
    "lost-update",
    "G-single",
    "G-nonadjacent",
    "no-snapshot-order",
    "G2-item",
    "no-serial-order",
};

constexpr std::array<std::string_view, kAnomalies> kAbout = {
    "A transaction read a value that no transaction wrote.",
    "An element appears twice in one list.",
    "The version order of one key has a cycle.",
    "Write cycle: writes to two or more keys took effect in conflicting orders.",
    "Aborted read: a transaction read a value that a failed transaction wrote.",
    "Intermediate read: a transaction read a value that its writer overwrote before committing.",
    "A committed version is built on a failed transaction's write.",
    "Two reads of one key show conflicting version orders.",
    "The appends of one transaction appear out of order or with a gap.",
    "A read contradicts an earlier write or read in the same transaction.",
    "A transaction read a value that it wrote only later.",
    "Circular information flow: a cycle of write-write and write-read dependencies.",
    "Two reads of one key in one transaction differ.",
    "Two transactions read the same version, and both wrote the key: one write is lost.",
    "A cycle with exactly one read-write anti-dependency.",
    "A cycle with several read-write anti-dependencies, none of them adjacent.",
    "No order of the writes satisfies snapshot isolation.",
    "A cycle with two adjacent read-write anti-dependencies.",
    "No order of the writes is serializable.",
};

// How strong the data part of a level is, apart from session and real-time order.
enum class Strength : uint8_t { Uncommitted, Committed, Snapshot, Serial };

Strength strength(Level level) {
  switch (level) {
    case Level::ReadUncommitted:
      return Strength::Uncommitted;
    case Level::ReadCommitted:
      return Strength::Committed;
    case Level::SnapshotIsolation:
    case Level::StrongSessionSnapshotIsolation:
    case Level::StrongSnapshotIsolation:
      return Strength::Snapshot;
    default:
      return Strength::Serial;
  }
}

Strength least_refuted(Anomaly anomaly) {
  if (anomaly <= Anomaly::G0) return Strength::Uncommitted;
  if (anomaly <= Anomaly::G1c) return Strength::Committed;
  if (anomaly <= Anomaly::NoSnapshotOrder) return Strength::Snapshot;
  return Strength::Serial;
}

}  // namespace

Order order_of(Level level) {
  switch (level) {
    case Level::StrongSessionSnapshotIsolation:
    case Level::StrongSessionSerializable:
      return Order::Process;
    case Level::StrongSnapshotIsolation:
    case Level::StrictSerializable:
      return Order::RealTime;
    default:
      return Order::Data;
  }
}

bool is_snapshot(Level level) { return strength(level) == Strength::Snapshot; }

std::string_view level_name(Level level) { return kLevelNames[index_of(level)]; }

std::optional<Level> level_named(std::string_view name) {
  for (size_t i = 0; i < kLevels; ++i) {
    if (kLevelNames[i] == name) return static_cast<Level>(i);
  }
  return std::nullopt;
}

bool implies(Level strong, Level weak) {
  return strength(strong) >= strength(weak) && order_of(strong) >= order_of(weak);
}

std::string_view anomaly_name(Anomaly anomaly) {
  return kAnomalyNames[static_cast<size_t>(anomaly)];
}

std::string_view anomaly_about(Anomaly anomaly) { return kAbout[static_cast<size_t>(anomaly)]; }

std::string_view order_suffix(Order order) {
  switch (order) {
    case Order::Data:
      return "";
    case Order::Process:
      return "-process";
    case Order::RealTime:
      break;
  }
  return "-realtime";
}

bool refutes(Anomaly anomaly, Order needed, Level level) {
  return strength(level) >= least_refuted(anomaly) && order_of(level) >= needed;
}

}  // namespace ordain::check::isolation
