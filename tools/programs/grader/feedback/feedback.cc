#include "tools/programs/grader/feedback/feedback.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <sstream>

#include "sim/base/utf8.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/additions.h"
#include "tools/files/typed_command.h"
#include "tools/programs/clusters/fixed_paths.h"
#include "tools/programs/grader/submission/submission.h"

namespace ordain::grader {
namespace {

using Lines = std::vector<std::string>;

constexpr size_t kFeedbackLines = 22, kFeedbackWidth = 78, kLabelWidth = 8;
constexpr size_t kTextWidth = kFeedbackWidth - kLabelWidth;
constexpr size_t kLeastReasonLines = 3, kReasonLinesBesideTrace = 6;
constexpr size_t kLeastTraceLines = 6;

// Returns the bytes in the first `columns` characters.
size_t bytes_of_columns(std::string_view text, size_t columns) {
  size_t bytes = 0;
  for (; columns > 0 && bytes < text.size(); --columns) {
    bytes += first_character(text.substr(bytes)).size;
  }
  return bytes;
}

std::string clipped(const std::string& text, size_t columns) {
  if (bytes_of_columns(text, columns) == text.size()) return text;
  return text.substr(0, bytes_of_columns(text, columns - 3)) + "...";
}

// Breaks the text at blanks. The last of the `most` lines ends with "..." if there is more.
Lines broken_into_lines(const std::string& text, size_t most) {
  Lines out;
  for (std::string rest = single_line(text); !rest.empty();) {
    const size_t fits = bytes_of_columns(rest, kTextWidth);
    if (fits == rest.size() || out.size() + 1 >= most) {
      out.push_back(clipped(rest, kTextWidth));
      break;
    }
    const size_t blank = rest.rfind(' ', fits);
    const size_t end = blank == std::string::npos || blank < fits / 3 ? fits : blank;
    out.push_back(rest.substr(0, end));
    rest.erase(0, rest.find_first_not_of(' ', end));
  }
  return out;
}

// Keeps the first paragraph, and each later one that fits entirely.
Lines prose_lines(const std::string& text, size_t most) {
  Lines out;
  std::istringstream paragraphs(text);
  for (std::string paragraph; std::getline(paragraphs, paragraph);) {
    const Lines lines = broken_into_lines(paragraph, most);
    if (out.size() + lines.size() <= most) out.insert(out.end(), lines.begin(), lines.end());
  }
  return out;
}

// Of quoted output after the first paragraph, such as a stack trace, it keeps the last lines.
Lines reason_lines(const std::string& reason, size_t most) {
  constexpr size_t kLeastQuoted = 3;
  Lines rest;
  size_t quoted_end = 0;  // the program's own lines are indented, and advice may follow them
  for (size_t at = reason.find('\n'); at != std::string::npos;) {
    const size_t end = reason.find('\n', at + 1);
    const std::string line = single_line(reason.substr(at + 1, end - at - 1));
    const bool has_words = line.find_first_not_of(" ^~") != std::string::npos;
    if (has_words && !line.starts_with(' ')) {
      for (std::string& part : broken_into_lines(line, 2)) rest.push_back(std::move(part));
    } else if (has_words) {
      rest.push_back(clipped("  " + line.substr(line.find_first_not_of(' ')), kTextWidth));
      quoted_end = rest.size();
    }
    at = end;
  }
  if (quoted_end == 0) return prose_lines(reason, most);
  Lines out = broken_into_lines(reason.substr(0, reason.find('\n')), std::max<size_t>(most / 2, 1));
  const size_t room = most - out.size(), advice = rest.size() - quoted_end;
  if (advice + std::min(quoted_end, kLeastQuoted) > room) rest.resize(quoted_end);
  const size_t kept = std::min(rest.size(), room);
  out.insert(out.end(), rest.end() - static_cast<ptrdiff_t>(kept), rest.end());
  return out;
}

void append_labelled(Lines& out, std::string label, const Lines& lines) {
  for (const std::string& line : lines) {
    label.resize(kLabelWidth, ' ');
    out.push_back(std::exchange(label, "") + line);
  }
}

size_t screen_lines(const Lines& lines) {
  constexpr size_t kScreen = 80;
  size_t out = 0;
  for (const std::string& line : lines) {
    const bool fits = bytes_of_columns(line, kFeedbackWidth) == line.size();
    out += fits ? 1 : (line.size() + 2 + kScreen - 1) / kScreen;
  }
  return out;
}

std::string seeds_text(const Finding& finding, bool is_shown) {
  Lines parts;
  uint64_t skipped = 0;
  for (const auto& [tally, kind] : {std::pair(finding.visible, is_shown ? "visible" : "fixed"),
                                    std::pair(finding.hidden, "hidden")}) {
    skipped += tally.planned - tally.run;
    if (tally.run == 0) continue;
    parts.push_back(std::to_string(tally.failed) + " of " + std::to_string(tally.run) + " " + kind);
  }
  if (parts.empty()) return "";
  return join(parts, " and ") + " seeds fail" +
         (skipped == 0 ? "" : "; " + std::to_string(skipped) + " more not run");
}

std::string concealed_reason(const Grading& grading, const FeedbackContext& context,
                             const LabTest& test, const Finding& finding) {
  if (finding.status == TestStatus::not_graded) return "a hidden run is undecided";
  if (!grading.shows(test)) return "this test is hidden, so its details are not shown";
  return std::string("only hidden seeds fail, so the run is not shown. ") +
         (context.has_course_secret ? "More seeds in your lab.json may find the same failure."
                                    : "These are practice seeds: add --reveal to see it.");
}

// The first command fails until the submission is fixed. A replay cannot promise that, because a
// changed program may take another course in the saved run.
Lines command_lines(const Grading& grading, const FeedbackContext& context, const LabTest& test,
                    const Finding& finding, const Example& example) {
  // A teacher's copy of the lab may have more tests than a student's, and so other numbers.
  const std::string which =
      context.for_student ? "lab.json --test " + shell_quoted(test.name)
                          : shell_word(grading.lab.path) + " --test " + std::to_string(test.number);
  Lines out;
  append_labelled(out, "regrade", {command_of("grade") + which + context.grade_words});
  if (finding.status == TestStatus::failed && example.lines.empty() && grading.control.stopped()) {
    append_labelled(out, "note",
                    {"no trace or page: grading reached --time-limit or was interrupted"});
  }
  if (example.repro.empty()) return out;
  const std::string repro = shell_word(context.shown_path(example.repro));
  if (test.runs_program() && !context.build_command.empty()) {
    append_labelled(out, "build", {context.build_command});
  }
  // The digest of a program's run depends on its path.
  const char* mode = !test.runs_program()           ? ""
                     : finding.only_grader_checks() ? " --lenient"
                                                    : " --expect-pass";
  append_labelled(out, "replay",
                  {command_of("replay") + repro + mode + context.replay_words(test)});
  if (finding.only_grader_checks()) {
    append_labelled(out, "note", {"only `grade` checks this rule; a replay just shows the run"});
  } else if (test.runs_program() && example.may_shrink_further) {
    append_labelled(out, "shorten", {command_of("shrink") + repro + context.replay_words(test)});
  }
  if (!example.page.empty()) {
    append_labelled(out, "page", {shell_word(context.shown_path(example.page))});
  }
  append_labelled(out, "open", {command_of("serve") + repro + context.serve_words(test)});
  return out;
}

Lines trace_heading(const Example& example, const std::vector<ExcerptLine>& lines) {
  std::string source = "seed " + std::to_string(example.seed);
  const char* shrunk = example.may_shrink_further ? ", partly shrunk to " : ", shrunk to ";
  if (!example.size.empty()) source += shrunk + example.size;
  if (!example.subject.empty()) source += ", events of " + example.subject;
  std::set<uint64_t> shown;
  for (const ExcerptLine& line : lines) shown.insert(line.step);
  shown.erase(0);
  const uint64_t omitted =
      example.steps.value_or(0) - std::min<uint64_t>(example.steps.value_or(0), shown.size());
  if (!example.subject.empty()) {
    source += "; others omitted";
  } else if (omitted > 0) {
    source += "; " + count(omitted, "step") + " omitted";
  }
  return broken_into_lines(source + ":", 2);
}

Lines trace_lines(const Example& example, std::vector<ExcerptLine> lines) {
  constexpr size_t kTimeWidth = 10;
  Lines out;
  append_labelled(out, "trace", trace_heading(example, lines));
  std::stable_sort(lines.begin(), lines.end(), [](auto& a, auto& b) { return a.event < b.event; });
  for (const ExcerptLine& line : lines) {
    std::string text = single_line(line.text);
    const size_t fits = bytes_of_columns(text, kFeedbackWidth), blank = text.rfind(' ', fits);
    if (line.is_evidence && fits < text.size() && blank > kTimeWidth) {
      out.push_back(text.substr(0, blank));
      text.replace(0, blank + 1, kTimeWidth, ' ');
    }
    out.push_back(clipped(text, kFeedbackWidth));
  }
  return out;
}

void append_trace(Lines& out, const Example& example, size_t room) {
  if (example.lines.empty()) return;
  std::vector<ExcerptLine> lines = example.lines;
  while (trace_lines(example, lines).size() > room && !lines.back().is_key) lines.pop_back();
  for (std::string& line : trace_lines(example, lines)) out.push_back(std::move(line));
}

std::string without_folder(std::string text, const std::string& folder) {
  for (size_t at = 0; folder.size() > 1 && (at = text.find(folder, at)) != std::string::npos;) {
    text.erase(at, folder.size());
  }
  return text;
}

}  // namespace

std::string FeedbackContext::shown_path(const std::string& saved) const {
  return for_student ? (kFeedbackFolder / std::filesystem::path(saved).filename()).string() : saved;
}

std::string FeedbackContext::replay_words(const LabTest& test) const {
  if (!test.cluster.empty()) return " --cluster " + shell_word(replay_folder + test.cluster);
  return test.runs_program() ? program_words : "";
}

std::string FeedbackContext::serve_words(const LabTest& test) const {
  return lab_words && test.runs_program() && test.cluster.empty() ? *lab_words : replay_words(test);
}

RuleText text_of_rule(const Grading& grading, const LabTest& test, const Rule& rule) {
  RuleText out, fallback;
  if (grading.lab.rules.contains(rule.name)) out = grading.lab.rules.at(rule.name);
  for (const GraderRule& each : grader_rules()) {
    if (each.rule == rule) fallback = each.text;
  }
  if (const Protocol* protocol = grading.registry_of(test).find(test.scenario.protocol)) {
    for (const PropertyEntry& property : all_properties(*protocol, test.scenario.group().plan)) {
      if (rule.kind == RuleKind::property && property.name == rule.name)
        fallback.title = property.about;
    }
  }
  if (out.title.empty()) out.title = fallback.title;
  if (out.hint.empty()) out.hint = fallback.hint;
  if (test.hints.contains(rule.name)) out.hint = test.hints.at(rule.name);
  return out;
}

std::string feedback_text(const Grading& grading, const FeedbackContext& context,
                          const LabTest& test, const Finding& finding, const Example* example) {
  RuleText rule = text_of_rule(grading, test, finding.rule);
  // The test's own hint is about its crashes, so it would mislead.
  if (example != nullptr && example->lacks_crash && grading.lab.rules.contains(finding.rule.name)) {
    rule.hint = grading.lab.rules.at(finding.rule.name).hint;
  }
  Lines out, seeds, end;
  if (finding.status == TestStatus::not_graded) {
    append_labelled(out, "result", {"not graded; this is not a score of 0"});
  } else {
    const std::string title = rule.title.empty() ? "" : ": " + rule.title;
    const std::string source = rule.source.empty() ? "" : " (" + rule.source + ")";
    append_labelled(out, "rule", broken_into_lines(finding.rule.name + title + source, 2));
    append_labelled(seeds, "seeds", broken_into_lines(seeds_text(finding, grading.shows(test)), 1));
    append_labelled(end, "hint", broken_into_lines(rule.hint, 4));
  }
  std::string reason = finding.reason;
  if (example != nullptr) {
    for (std::string& line : command_lines(grading, context, test, finding, *example)) {
      end.push_back(std::move(line));
    }
    if (!example->reason.empty()) reason = example->reason;
  }
  if (reason.empty()) reason = concealed_reason(grading, context, test, finding);
  const std::string folder =
      test.cluster.empty() ? context.program_folder : std::string(clusters::kProjectInNode) + "/";
  const auto room = [&] {
    return kFeedbackLines - std::min(kFeedbackLines, out.size() + seeds.size() + screen_lines(end));
  };
  const size_t for_trace = example == nullptr || example->lines.empty() ? 0 : kLeastTraceLines;
  const size_t for_reason = std::max(room(), for_trace + kLeastReasonLines) - for_trace;
  append_labelled(
      out, "what",
      reason_lines(without_folder(reason, folder),
                   for_trace == 0 ? for_reason : std::min(for_reason, kReasonLinesBesideTrace)));
  const size_t left = std::max(room(), kLeastTraceLines);
  out.insert(out.end(), seeds.begin(), seeds.end());
  if (example != nullptr) {
    Example shown = *example;
    for (ExcerptLine& line : shown.lines) {
      line.text = without_folder(line.text, folder);
    }
    append_trace(out, shown, left);
  }
  out.insert(out.end(), end.begin(), end.end());
  return join(out, "\n") + "\n";
}

}  // namespace ordain::grader
