// A report for people, as data. One function makes it from an outcome, and the renderers of text,
// HTML and JUnit only lay it out, so that they cannot disagree.
#pragma once

#include <concepts>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/check/conclusion/conclusion.h"
#include "sim/explore/counterexample/numbered_steps.h"
#include "tools/report/format.h"

namespace ordain::report {

// A text beside its label. Without a label, it continues the row above.
struct Row {
  enum class Kind : uint8_t {
    prose,
    list,     // its short items are not broken
    literal,  // a command or a path, which is never wrapped, so that it can be copied
  };
  std::string label{}, text{};
  Kind kind = Kind::prose;
  std::string subject{};    // is emphasized, and precedes the text
  bool reproduces = false;  // a failure, so that --quiet prints it too
};

struct Paragraph {
  std::string text{};
  bool is_heading = false;
};

// Lines of a program or a file, such as a stack. A terminal indents them by so many columns.
struct Quote {
  std::vector<std::string> lines{};
  size_t indent = 2;
};

struct StepList {
  NumberedSteps steps{};
  std::string remark{};  // follows their number: "shrunk"
  bool has_all_details = false;
  size_t scenario = 0;  // of a campaign, whose scenarios may share a fingerprint
};

using Cells = std::vector<std::vector<std::string>>;
struct Table {
  Cells cells{};
  size_t heading_rows = 1;
};

// Lines that are laid out for a terminal, such as a lane chart. A page has its own pictures.
struct Drawing {
  std::string lines{};
};

struct Gap {};  // a blank line

// Begins a card of a page. The title may link a file. A terminal shows neither.
struct Section {
  std::string title{}, link{};
};

// Where a terminal shows the verdict. Without this block, the verdict comes first.
struct VerdictLine {};

// Saved files have no wall-clock figures, so that equal commands write equal files. A terminal
// omits what only a few readers need.
enum class Medium : uint8_t { any, terminal, file };

struct Block {
  using Content =
      std::variant<Row, Paragraph, Quote, StepList, Table, Drawing, Gap, Section, VerdictLine>;
  Content content;
  Medium medium = Medium::any;
};

// A sequence of blocks. One that has nothing to show, such as a row without a text, is dropped.
class Blocks {
 public:
  Blocks() = default;
  template <std::convertible_to<Block::Content> Content>
  Blocks(Content content) {  // NOLINT(google-explicit-constructor): one block is a sequence too
    add(std::move(content));
  }

  Blocks& operator+=(Blocks more);
  Blocks only_in(Medium medium) &&;

  bool empty() const { return all_.empty(); }
  auto begin() const { return all_.begin(); }
  auto end() const { return all_.end(); }

 private:
  void add(Block::Content content);

  std::vector<Block> all_;
};

Blocks operator+(Blocks first, Blocks second);

Blocks row(std::string label, std::string text);
template <class First, class... More>
Blocks row(std::string label, fmt::format_string<const First&, const More&...> sentence,
           const First& first, const More&... more) {
  return row(std::move(label), fmt::format(sentence, first, more...));
}
Blocks list_row(std::string label, std::string text);
Blocks command_row(std::string label, std::string command);
Blocks reproduce_row(std::string command, std::string label = "reproduce");
// Only the first of the rows shows the label.
Blocks rows_under(std::string label, const std::vector<std::string>& texts,
                  Row::Kind kind = Row::Kind::prose);
// Returns the blocks as a part of their own, between gaps, unless there are none.
Blocks set_apart(Blocks part);

struct Document {
  Conclusion conclusion{};  // the exit status, the summary that follows the verdict, the reasons
  Blocks blocks{};
  std::string brief{};        // replaces the summary where no block follows, as with --quiet
  bool is_of_replay = false;  // its status is 0 if a failure recurs, which is no pass
  std::vector<std::string> warnings{};  // all of the command's; the printer fills them in

  api::Status status() const { return conclusion.status(); }
  bool is_reproduced() const { return is_of_replay && conclusion.passed(); }
  std::string_view verdict() const {
    return is_reproduced() ? "REPRODUCED" : api::name_of(status());
  }
};

// Returns the conclusion of work that has no reasons of its own, such as the marks of a lab.
Conclusion concluded(api::Status status, std::string summary);
Conclusion with_summary(Conclusion conclusion, std::string summary);

}  // namespace ordain::report
