// The scenario's settings for the machines that run programs.
#pragma once

#include <memory>

#include "sim/base/describe.h"
#include "sim/base/rule_versions.h"
#include "sim/disk/power_loss.h"

namespace ordain {
template <class C>
class Table;
}  // namespace ordain

namespace ordain::hosting {

using ordain::FileSystem;

struct Bounds;  // bounds.h

struct HostSettings {
  FileSystem file_system = FileSystem::ext4_or_xfs;
  bool crash_points = false;
  EngineRules rules{};            // ClusterPlan's
  bool offsets_clocks = false;    // so that two programs differ even at one instant
  bool checks_assertions = true;  // ClusterPlan's
  bool stalls = false;
  TearUnit tear_unit = TearUnit::sector;
  std::shared_ptr<const Bounds> bounds{};  // may be null
};

// Returns the keys, for a protocol's "config".
const Table<HostSettings>& host_settings_table();

}  // namespace ordain::hosting
