#include "tools/explorer/session.h"

#include <algorithm>
#include <map>

#include "sim/base/text.h"
#include "sim/explore/campaign/seed_token.h"
#include "sim/scenario/documents.h"
#include "sim/scenario/prepared_run.h"
#include "tools/explorer/answer_play.h"
#include "tools/explorer/answers.h"
#include "tools/explorer/catalogue.h"
#include "tools/explorer/exact_numbers.h"
#include "tools/explorer/failure.h"
#include "tools/explorer/lesson/lesson_json.h"

namespace ordain::explorer {
namespace {

constexpr const char* kScenario = "scenario.json";

std::string seed_token_in(const Question& question) {
  const std::string seed = question.spelling("seed");
  return is_seed_token(seed) ? without_token_blanks(seed) : "";
}

// The first settings may be the campaign's. The others are the user's changes to the token's run.
Scenario load_token_run(const Question& question, const Registry& registry) {
  const SeedToken token = read_seed_token(seed_token_in(question));
  if (token.limits) {
    throw InputError("question", Problem{"/seed", "this token's run crashed or hung its process",
                                         "", "give the token to `ordain run --seed`"});
  }
  std::vector<std::string> settings = question.texts("settings"), changes;
  const auto load = [&] {
    return load_scenario(question.text("scenario"), kScenario, registry, settings);
  };
  for (; !settings.empty(); settings.pop_back()) {
    try {
      if (belongs_to(token, load())) break;
    } catch (const InputError&) {  // a change may name a node that only this run has
    }
    changes.insert(changes.begin(), settings.back());
  }
  const Scenario found = TokenRun(load(), registry, token).scenario();
  Value tree = found.tree;
  tree.set("seed", Value::string("0x" + hex64(found.seed)));
  return read_scenario(std::move(tree), kScenario, registry, changes);
}

Scenario load_run(const Question& question, const Registry& registry) {
  if (!seed_token_in(question).empty()) return load_token_run(question, registry);
  Scenario out =
      load_scenario(question.text("scenario"), kScenario, registry, question.texts("settings"));
  if (question.has("seed")) out.seed = question.number("seed");
  return out;
}

Time time_in(const Question& question, const char* member) {
  return Time{static_cast<int64_t>(question.number(member, kForever.ns))};
}

std::unique_ptr<Play> start_play(const Question& question, const Registry& registry) {
  Scenario scenario = load_run(question, registry);
  if (question.has("entries")) {
    const Value& entries = question.need("entries");
    if (!entries.is(Value::Kind::array))
      throw InputError("question", Problem{"/entries", "expected a list", "", ""});
    scenario = with_entries(scenario, entries.items, registry);
  }
  std::optional<Time> until;
  if (question.has("until_ns")) until = time_in(question, "until_ns");
  return std::make_unique<Play>(scenario, registry, question.yes("challenge"), until);
}

}  // namespace

std::string Session::answer(std::string_view question) {
  std::string out;
  try {
    reply(Question(question), out);
    spell_out_big_numbers(out);
  } catch (const InputError& error) {
    out = failure(error.problems().front());
  } catch (const std::exception& error) {
    out = failure({"", error.what(), "", ""});
  }
  return out;
}

// Each question by its name; those about a run need an open one.
void Session::reply(const Question& question, std::string& out) {
  using Reply = void (*)(Session&, const Question&, std::string&);
  static const std::map<std::string, Reply> replies = {
      {"open",
       [](Session& s, const Question& q, std::string& o) {
         s.open(q);
         write_opened(s.run(), seed_token_in(q), o);
       }},
      {"play", play},
      {"advance", play},
      {"act", play},
      {"undo", play},
      {"next_event", play},
      {"look", play},
      {"saved", play},
      {"playground",
       [](Session& s, const Question& q, std::string& o) {
         o = "{\"scenario\":" +
             to_json(write_scenario(default_playground(q.text("protocol"), s.registry_))) + "}";
       }},
      {"story", [](Session& s, const Question&, std::string& o) { write_story(s.run(), o); }},
      {"events",
       [](Session& s, const Question& q, std::string& o) {
         write_events(s.run(), q.number("first"), q.number("last"), q.texts("kinds"), o);
       }},
      {"at",
       [](Session& s, const Question& q, std::string& o) {
         write_at(s.run(), s.step(q, "step"), o,
                  q.yes("as_text") ? JsonUse::long_text : JsonUse::data);
       }},
      {"changes",
       [](Session& s, const Question& q, std::string& o) {
         const uint32_t last = s.step(q, "last");
         write_changes(s.run(), std::min(s.step(q, "first"), last), last, q.texts("fields"), o);
       }},
      {"why",
       [](Session& s, const Question& q, std::string& o) { write_why(s.run(), s.why(q), o); }},
      {"history", [](Session& s, const Question&, std::string& o) { write_history(s.run(), o); }},
      {"catalogue",
       [](Session& s, const Question&, std::string& o) { write_catalogue(s.registry_, o); }},
      {"validate", [](Session& s, const Question& q,
                      std::string& o) { write_validated(q.text("scenario"), s.registry_, o); }},
      {"schema", [](Session& s, const Question&,
                    std::string& o) { o = write_value_inline(scenario_schema(s.registry_)); }},
      {"search",
       [](Session& s, const Question& q, std::string& o) { write_searched(q, s.registry_, o); }},
      {"outline",
       [](Session&, const Question& q, std::string& o) { write_outline(q.text("lesson"), o); }},
      {"lesson",
       [](Session& s, const Question& q, std::string& o) { write_lesson(q, s.registry_, o); }},
      {"grade",
       [](Session& s, const Question& q, std::string& o) { write_grade(q, s.registry_, o); }},
  };
  const std::string what = question.text("do");
  if (const auto found = replies.find(what); found != replies.end()) {
    return found->second(*this, question, out);
  }
  std::vector<std::string> known;
  for (const auto& [name, reply] : replies) known.push_back(name);
  throw InputError("question", Problem{"/do", "unknown request \"" + what + "\"",
                                       "one of: " + join(known, ", "), did_you_mean(what, known)});
}

uint32_t Session::step(const Question& question, std::string_view member) {
  return static_cast<uint32_t>(question.number(member, run().timeline().steps()));
}

void Session::open(const Question& question) {
  why_.reset();
  play_.reset();
  run_.reset();  // first: there may not be room for both
  const Scenario scenario = load_run(question, registry_);
  run_ = std::make_unique<OpenedRun>(prepare_run(scenario, registry_).scenario, scenario.seed,
                                     registry_);
}

void Session::play(Session& session, const Question& question, std::string& out) {
  const std::string what = question.text("do");
  std::unique_ptr<Play>& current = session.play_;
  if (what == "play") {
    current = start_play(question, session.registry_);
    session.run_.reset();
  } else if (!current) {
    throw InputError("question",
                     Problem{"/do", "no run is being played", R"(first {"do": "play", ...})", ""});
  }
  if (what == "saved") return write_saved(*current, out);
  if (what == "look") return write_situation(*current, time_in(question, "time_ns"), out);
  session.why_.reset();
  PlayedParts parts{.has_offer = what == "play", .seed_token = seed_token_in(question)};
  if (what == "undo") {
    current = current->undone();
  } else if (what == "advance") {
    current->advance(std::min(time_in(question, "until_ns"),
                              question.yes("one_step") ? current->next_step() : Time::max()));
  } else if (what == "next_event") {
    const std::optional<Time> next = current->next_moment();
    if (next) current->advance(*next);
    parts.is_idle = !next;
  } else if (what == "act") {
    const Time at = question.has("at_ns") ? time_in(question, "at_ns") : current->now();
    if (auto other = current->act_at(at, question.need("entry"))) current = std::move(other);
  }
  write_played(*current, parts, out);
}

WhySearch& Session::why(const Question& question) {
  OpenedRun& about = run();
  if (about.result().violations.empty()) {
    throw InputError("question", Problem{"/do", "this run has no violation", "", ""});
  }
  if (!why_ || !question.yes("more")) {
    why_ = std::make_unique<WhySearch>(about.spec(), about.seed(), about.timeline());
  }
  return *why_;
}

OpenedRun& Session::run() {
  if (play_) return play_->run();
  if (run_) return *run_;
  throw InputError("question",
                   Problem{"/do", "no run is open", "first {\"do\": \"open\", ...}", ""});
}

}  // namespace ordain::explorer
