// The ways to write a history. tools/docs/histories.md describes them.
#pragma once

#include <cstdint>

namespace ordain {

enum class HistoryFormat : uint8_t { ndjson, edn, json };  // json: one array
enum class HistoryDialect : uint8_t { ordain, jepsen };

}  // namespace ordain
