#include "protocols/mapreduce/display.h"

#include <algorithm>

#include "protocols/mapreduce/facts.h"
#include "sim/base/text.h"
#include "sim/check/by_node.h"

namespace ordain::mapreduce {
namespace {

constexpr std::string_view kOptionalPattern = "#|0|none";
constexpr std::string_view kVersionPattern = "v#|v#@#|v0|v0@#|#|0";
constexpr std::string_view kAttemptPattern = "a#|a#@#|a0|a0@#|0";
constexpr std::string_view kAttemptOrNumberPattern = "a#|a#@#|#|0";

std::string issued_name(const char* prefix, uint64_t number) {
  const uint64_t incarnation = number >> 32;
  return prefix + std::to_string(number & 0xFFFF'FFFF) +
         (incarnation > 1 ? "@" + std::to_string(incarnation) : "");
}

std::string attempt_at(Kind kind, uint32_t task, uint64_t attempt) {
  return std::string(enum_name(kind)) + " " + std::to_string(task) + " (" + attempt_name(attempt) +
         ")";
}

}  // namespace

std::string attempt_name(uint64_t attempt) { return issued_name("a", attempt); }

std::string task_name(Kind kind, uint32_t task) {
  return std::string(enum_name(kind)) + " task " + std::to_string(task);
}

std::string_view display_pattern(const void* /*owner*/, std::string_view field) {
  const auto is_among = [&](std::initializer_list<std::string_view> names) {
    return std::find(names.begin(), names.end(), field) != names.end();
  };
  if (is_among({"parent", "other", "reader", "action"})) return kOptionalPattern;
  if (is_among({"number", "orders", "located", "version", "directory"})) return kVersionPattern;
  if (is_among({"attempt", "done_by", "since", "valid_from"})) return kAttemptPattern;
  return is_among({"attempts", "maps", "reduces", "results", "file", "piece", "open"})
             ? kAttemptOrNumberPattern
             : "";
}

std::string display_number(const void* owner, std::string_view field, uint64_t number) {
  const std::string_view pattern = display_pattern(owner, field);
  if (pattern == kOptionalPattern) return number == ~uint32_t{0} ? "none" : "";
  if (pattern.empty() || number >> 32 == 0) return "";
  return pattern == kVersionPattern ? issued_name("v", number) : attempt_name(number);
}

std::string_view display_pattern(const BlockId* /*type*/) {
  return "a#/#|a#/0|a#@#/#|a#@#/0|input/#|input/0";
}

std::string display_name(const BlockId& id) {
  return (id.attempt == 0 ? "input" : attempt_name(id.attempt)) + "/" + std::to_string(id.number);
}

std::string display_summary(const Assignment& order) {
  return attempt_at(order.kind, order.task, order.attempt);
}

std::string display_summary(const Orders& orders) {
  std::string out;
  for (const Assignment& order : orders.attempts)
    out += (out.empty() ? "run " : ", ") + display_summary(order);
  return out.empty() ? "no tasks" : out;
}

std::string display_summary(const Result& result) {
  if (result.attempt == 0) return "none";
  return attempt_at(result.kind, result.task, result.attempt) +
         (result.failed ? " failed" : " done");
}

std::string display_summary(const WorkerReport& report) {
  std::string out;
  for (const Result& result : report.results)
    out += (out.empty() ? "" : ", ") + display_summary(result);
  if (!out.empty()) return out;
  return report.life > 1 ? "incarnation " + std::to_string(report.life) : "no results";
}

std::string display_summary(const Pieces& pieces) {
  std::string maps;
  for (const Piece& piece : pieces.pieces)
    maps += (maps.empty() ? "map " : ", ") + std::to_string(piece.map);
  return (maps.empty() ? "nothing" : maps) + " for reduce " + std::to_string(pieces.reduce);
}

std::string display_summary(const TaskStarted& started) {
  return "starts " + task_name(started.kind, started.task) + " on " + name_of(started.worker);
}

std::string display_summary(const AttemptGivenUp& given_up) {
  return "abandons " + task_name(given_up.kind, given_up.task) + " on " + name_of(given_up.worker);
}

std::string display_summary(const MapCompleted& completed) {
  return "records the output of " + task_name(Kind::map, completed.task) + " on " +
         name_of(completed.worker);
}

std::string display_summary(const BlockKept& kept) {
  return "stores block " + display_name(BlockId{kept.attempt, kept.number});
}

std::string display_summary(const Shuffled& shuffled) {
  return "has all input of " + task_name(Kind::reduce, shuffled.task) + ": " +
         std::to_string(shuffled.bytes) + " bytes";
}

}  // namespace ordain::mapreduce
