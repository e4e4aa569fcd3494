// Formats the results of `ordain check` as text and as JSON.
#pragma once

#include <ordain/check.h>

#include <string>

#include "tools/cli/options.h"

namespace ordain::cli {

using api::Answer, api::CheckRequest, api::Judgement;

struct CheckResult {
  Judgement judgement;
  double wall_ms = 0;
};

CheckResult timed_check(const CheckRequest& request);
int check_status(Answer answer);  // 0, 1 or 4

// The report on a single file.
std::string check_text(const CheckRequest& request, const Judgement& judgement,
                       const Palette& palette, bool is_quiet = false);
std::string check_json(const CheckRequest& request, const CheckResult& result);

// The line for one of many files. Each JSON object has the file's own exit status as "status".
std::string check_text_line(const CheckRequest& request, const Judgement& judgement);
std::string check_json_line(const CheckRequest& request, const CheckResult& result);
std::string check_error_json_line(const std::string& path, const std::string& error, int status);

}  // namespace ordain::cli
