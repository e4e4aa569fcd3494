// Formats the results of `ordain check` as text and as JSON.
#pragma once

#include <ordain/check.h>

#include <string>

#include "sim/base/json_writer.h"
#include "tools/cli/document_text.h"
#include "tools/cli/options.h"

namespace ordain::cli {

using api::Answer, api::CheckRequest, api::Judgement;

struct CheckResult {
  Judgement judgement;
  double wall_ms = 0;
};

CheckResult timed_check(const CheckRequest& request);

Document check_document(const CheckRequest& request, const Judgement& judgement,
                        const Palette& palette);
void write_members(JsonWriter& out, const CheckRequest& request, const CheckResult& result);
// Returns the line for one of many files.
std::string check_text_line(const CheckRequest& request, const Judgement& judgement);

}  // namespace ordain::cli
