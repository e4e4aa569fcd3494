#include <algorithm>

#include "sim/base/error.h"
#include "tools/explorer/lesson/lesson.h"
#include "tools/explorer/lesson/lesson_tables.h"
#include "tools/explorer/lesson/lesson_text.h"

namespace ordain::explorer {
namespace {

constexpr std::string_view kAnswers = "Answers";
constexpr size_t kMostPictures = 2;
constexpr size_t kMostLines = 30, kLongestLine = 200;  // of a rule; more would fill the window

// Returns the pictures of a run's parts before their first `show` block.
std::vector<LessonView> first_pictures(const LessonRun& run) {
  const bool names_cluster = run.view == LessonView::cluster || run.view == LessonView::diagram;
  return {LessonView::cluster, names_cluster ? LessonView::state : run.view};
}

// Returns the number of parts if none has this title.
size_t index_of(const Lesson& lesson, const std::string& title) {
  const auto found = std::find_if(lesson.parts.begin(), lesson.parts.end(),
                                  [&](const LessonPart& part) { return part.title == title; });
  return static_cast<size_t>(found - lesson.parts.begin());
}

class Reader {
 public:
  explicit Reader(Lesson& out) : out_(out) {}

  void read(const std::vector<LessonSection>& sections) {
    if (sections.empty() || sections.front().level != 1) {
      reading_.problem({1, 1}, "title", "a lesson must begin with its title", "# Title");
    }
    for (const LessonSection& section : sections) {
      if (section.level == 1 && section.title == kAnswers) {
        answers_ = true;
      } else if (section.level == 1) {
        read_head(section);
      } else if (section.level == 2) {
        answers_ ? read_answer(section) : read_part(section);
      } else {
        reading_.problem(section.place, "## " + section.title,
                         "a lesson may have only two levels of headings", "# or ##");
      }
    }
    check_whole();
    if (!reading_.clean()) throw InputError(out_.source, reading_.problems());
  }

 private:
  void unknown(const LiveBlock& block, const std::vector<std::string>& known) {
    reading_.problem(block.place, "json " + block.word, "unknown block \"" + block.word + "\"",
                     "one of: " + join(known, ", "), reading_.suggest(block.word, known));
  }

  void read_head(const LessonSection& section) {
    if (!out_.title.empty()) {
      return reading_.problem(section.place, "## " + section.title,
                              "a lesson may have only one title", "## for its parts");
    }
    out_.title = section.title;
    out_.idea = section.text;
    if (out_.idea.empty())
      reading_.problem(section.place, "## " + section.title,
                       "the sentence that states the lesson's idea is missing");
    for (const LiveBlock& block : section.blocks) {
      if (block.word != "lesson") {
        unknown(block, {"lesson"});
      } else {
        head_ = block.place;
        lesson_table()->read({block.value}, &out_, reading_);
      }
    }
    if (section.blocks.empty()) {
      reading_.problem(section.place, "## " + section.title, "\"aim\" and \"minutes\" are missing",
                       "a block ```json lesson");
    }
  }

  void read_part(const LessonSection& section) {
    LessonPart& part = out_.parts.emplace_back();
    part.place = section.place;
    part.title = section.title;
    part.text = section.text;
    for (const LiveBlock& block : section.blocks) read_block(block, part);
    part.run = out_.runs.empty() ? 0 : out_.runs.size() - 1;
    if (out_.runs.empty()) {
      reading_.problem(section.place, "## " + section.title, "the first part needs a run",
                       "a block ```json run");
    } else if (part.show.empty()) {
      const LessonPart* previous = out_.parts.size() > 1 ? &part - 1 : nullptr;
      const bool has_same_run = previous != nullptr && previous->run == part.run;
      part.show = has_same_run ? previous->show : first_pictures(out_.runs.back());
    }
  }

  void read_pictures(const LiveBlock& block, LessonPart& part) {
    if (!part.show.empty()) {
      return reading_.problem(block.place, "json show", "a part may have only one `show` block");
    }
    const size_t problems = reading_.problems().size();
    Codec<std::vector<LessonView>>::read({block.value}, part.show, {}, reading_);
    if (reading_.problems().size() > problems) return;
    std::replace(part.show.begin(), part.show.end(), LessonView::diagram, LessonView::cluster);
    const auto is_diagram = [](LessonView view) {
      return view == LessonView::messages || view == LessonView::lamport ||
             view == LessonView::vector;
    };
    if (part.show.empty() || part.show.size() > kMostPictures) {
      reading_.problem(block.place, "json show", "a part shows one or two pictures",
                       R"(a list such as ["cluster", "state"])");
    } else if (part.show.size() == kMostPictures &&
               (part.show[0] == part.show[1] ||
                (is_diagram(part.show[0]) && is_diagram(part.show[1])))) {
      reading_.problem(block.place, "json show", "both words name the same picture",
                       R"(a list such as ["cluster", "messages"])");
    }
  }

  void read_block(const LiveBlock& block, LessonPart& part) {
    const At at{block.value};
    if (block.word == "run") {
      read_run(block);
    } else if (block.word == "at") {
      if (!part.at.is(Value::Kind::null)) {
        reading_.problem(block.place, "json " + block.word, "a part may have only one moment");
      }
      part.at = block.value;
    } else if (block.word == "show") {
      read_pictures(block, part);
    } else if (block.word == "holds") {
      if (!codec::is_list(at, reading_)) return;
      for (size_t i = 0; i < block.value.items.size(); ++i) {
        read_condition(at.element(i), part.holds.emplace_back());
      }
    } else if (block.word == "rules") {
      read_rules(block, part);
    } else if (const auto table = question_table(block.word)) {
      if (part.question)
        reading_.problem(block.place, "json " + block.word, "a part may have only one question");
      part.question = *std::static_pointer_cast<const LessonQuestion>(table->parse(at, reading_));
      part.question->place = block.place;
      check_question(block, *part.question);
    } else {
      unknown(block, part_words());
    }
  }

  void read_rules(const LiveBlock& block, LessonPart& part) {
    const At at{block.value};
    if (!codec::is_list(at, reading_)) return;
    if (block.value.items.empty()) {
      reading_.problem(block.place, "json rules", "the list of rules is empty",
                       "add a rule, or remove the block");
    }
    for (size_t i = 0; i < block.value.items.size(); ++i) {
      read_rule(at.element(i), part.rules.emplace_back());
    }
  }

  void read_rule(const At& at, LessonRule& out) {
    const size_t problems = reading_.problems().size();
    rule_table()->read(at, &out, reading_);
    out.place = at.value.place;
    if (reading_.problems().size() > problems) return;
    const auto is_line = [](const std::string& line) {
      return line.find('\n') == line.npos && line.size() <= kLongestLine;
    };
    const auto is_blank = [](const std::string& line) {
      return line.find_first_not_of(' ') == line.npos;
    };
    if (std::all_of(out.code.begin(), out.code.end(), is_blank) || out.code.size() > kMostLines ||
        !std::all_of(out.code.begin(), out.code.end(), is_line)) {
      reading_.problem(out.place, "json rules", "this code cannot stand beside the run",
                       "write 1 to " + std::to_string(kMostLines) +
                           " strings, not all blank, each with one line of at most " +
                           std::to_string(kLongestLine) + " bytes");
    }
    if (out.when.find("nth") != nullptr || out.when.find("after") != nullptr) {
      reading_.problem(out.place, "json rules", "a rule fires at each match of its moment",
                       R"(remove "nth" and "after")");
    }
  }

  void read_condition(const At& at, Condition& out) {
    condition_table()->read(at, &out, reading_);
    check_condition(at.value.place, out);
  }
  void check_condition(Place place, Condition& condition) {
    condition.place = place;
    if (condition.when.is(Value::Kind::null) && condition.unless.is(Value::Kind::null)) {
      reading_.problem(place, "condition", "the condition is empty",
                       "\"when\", \"unless\", or both");
    }
  }

  void check_question(const LiveBlock& block, LessonQuestion& question) {
    if (question.kind == QuestionKind::breaks) check_condition(block.value.place, question.goal);
    if (question.kind == QuestionKind::challenge) {
      question.goal.when = Value::object().with("violated", question.violates);
    }
    if (question.kind != QuestionKind::predict) return;
    const Value* options = block.value.find("options");
    for (size_t i = 0; i < question.options.size(); ++i) {
      check_condition(options->items[i].place, question.options[i].right);
    }
    if (question.options.size() < 2) {
      reading_.problem(block.place, "json " + block.word,
                       "a prediction needs at least two options");
    }
  }

  void read_run(const LiveBlock& block) {
    LessonRun& run = out_.runs.emplace_back();
    run.place = block.place;
    lesson_run_table()->read({block.value}, &run, reading_);
    if (run.scenario.is(Value::Kind::string)) {
      run.path = run.scenario.text;
      run.scenario = {};
    }
  }

  void read_solution(const LiveBlock& block, LessonAnswer& answer) {
    const At at{block.value};
    answer_table()->read(at, &answer, reading_);
    if (answer.events.is(Value::Kind::null)) return;
    if (!codec::is_list({answer.events, &at, "/events"}, reading_)) return;
    for (const Value& event : answer.events.items) {
      answer.settings.push_back("/events/-=" + write_value_inline(event));
    }
  }

  void read_answer(const LessonSection& section) {
    for (LessonPart& part : out_.parts) {
      if (part.title != section.title) continue;
      LessonAnswer& answer = part.answer.emplace();
      answer.place = section.place;
      answer.text = section.text;
      for (const LiveBlock& block : section.blocks) {
        if (block.word != "answer") {
          unknown(block, {"answer"});
        } else {
          read_solution(block, answer);
        }
      }
      return;
    }
    unknown_part(section.place, "## " + section.title, section.title);
  }

  void unknown_part(Place place, const std::string& where, const std::string& title) {
    std::vector<std::string> titles;
    for (const LessonPart& part : out_.parts) titles.push_back(part.title);
    reading_.problem(place, where, "no part is called \"" + title + "\"", "",
                     reading_.suggest(title, titles));
  }

  void check_whole() {
    for (const std::string& title : out_.link_order) {
      if (index_of(out_, title) == out_.parts.size()) unknown_part(head_, "/link_order", title);
      const auto has_title = [&](const LessonPart& part) { return part.title == title; };
      if (std::count_if(out_.parts.begin(), out_.parts.end(), has_title) > 1) {
        reading_.problem(head_, "/link_order", "several parts are called \"" + title + "\"",
                         "rename one of them");
      }
    }
    if (out_.parts.empty())
      reading_.problem({1, 1}, "parts", "a lesson needs at least one part", "## Title");
    for (const LessonPart& part : out_.parts) {
      if (part.question && part.question->kind == QuestionKind::challenge &&
          &part != &out_.parts.back()) {
        reading_.problem(part.question->place, "## " + part.title,
                         "only the last part may have a challenge");
      }
      if (part.question && !part.answer) {
        reading_.problem(part.question->place, "## " + part.title, "this question has no answer",
                         "after \"# Answers\", under \"## " + part.title + "\"");
      }
    }
  }

  Lesson& out_;
  Reading reading_;
  Place head_;  // of the block under the title
  bool answers_ = false;
};

}  // namespace

std::vector<size_t> linked_parts(const Lesson& lesson) {
  std::vector<size_t> out;
  for (const std::string& title : lesson.link_order) out.push_back(index_of(lesson, title));
  for (size_t i = 0; i < lesson.parts.size(); ++i) {
    if (std::find(out.begin(), out.end(), i) == out.end()) out.push_back(i);
  }
  return out;
}

Lesson read_lesson(std::string_view text, const std::string& source) {
  Lesson out;
  out.source = source;
  Reader(out).read(cut_lesson(text, source));
  return out;
}

}  // namespace ordain::explorer
