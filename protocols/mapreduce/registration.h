// Tells the scenario layer about MapReduce.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "protocols/mapreduce/job/made_up.h"
#include "protocols/mapreduce/job/plan.h"
#include "protocols/mapreduce/job/table.h"
#include "protocols/mapreduce/jobs/all.h"
#include "sim/scenario/codec_model.h"
#include "sim/scenario/protocol.h"

namespace ordain::mapreduce {

// The protocol with these jobs: for those of your own, under a name of your own.
Protocol protocol(std::string name, std::vector<JobEntry> jobs);

void register_protocol(Registry& registry);

// For any protocol that works on files: the setting of a text that is made up, and the files of the
// scenario's inputs, each input a number of its own.
std::shared_ptr<const Table<MadeUp>> made_up_table();
std::vector<InputFile> files_of(const Inputs& inputs);

// The keys that say how tables are read: for all inputs, and for one as an element of "tables".
Table<TableFormat> table_format_keys();
std::shared_ptr<const Table<TableFormat>> input_table_keys();
inline constexpr const char* kAboutTables = "table settings for individual inputs";

// Limits on the size of a job, which are checked without generating or evaluating its input.
inline constexpr uint64_t kMostInputBlocks = 1'000'000;
inline constexpr uint64_t kMostBlockCopies = 10'000'000;
inline constexpr uint64_t kMostGeneratedLines = 10'000'000;
inline constexpr uint64_t kMostMapOutputPieces = 10'000'000;

// The blocks of the inputs. Without inputs, an estimate for the generated text.
uint64_t count_blocks(const Inputs& inputs, const MadeUp& text, uint64_t block);

// For any protocol whose configuration has the keys "text", "block" and "replicas".
std::vector<Demand> input_demands(const ClusterPlan& plan, const MadeUp& text, uint64_t block,
                                  uint32_t replicas);

}  // namespace ordain::mapreduce
