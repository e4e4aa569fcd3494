#include "protocols/maelstrom/fact_reader.h"

#include "protocols/maelstrom/datum.h"
#include "sim/base/error.h"
#include "sim/base/hash.h"
#include "sim/base/text.h"
#include "sim/program/declared_fact.h"
#include "sim/scenario/json_reader.h"

namespace ordain::maelstrom {

// The JSON object of one line. Each accessor throws NodeError if its field is unusable.
class FactReader::Fields {
 public:
  Fields(const std::string& line, const Roster& roster) : line_(line), roster_(roster) {
    try {
      tree_ = read_json(line.substr(kFactPrefix.size()), "fact");
    } catch (const InputError& error) {
      refuse("it is not JSON (" + error.problems().front().message + ')');
    }
  }

  [[noreturn]] void refuse(const std::string& why) const {
    constexpr size_t kQuotedBytes = 160;
    std::string line = shortened(line_, kQuotedBytes);
    std::replace_if(
        line.begin(), line.end(), [](char c) { return c >= 0 && c < ' '; }, '?');
    throw malformed("reported a fact that cannot be used: " + why + '\n' + line, "fact");
  }

  const Value& operator[](std::string_view key) const { return member(tree_, key); }
  const std::string& name() const { return (*this)["fact"].text; }

  uint64_t number(const std::string& key, int64_t least = 0) const {
    const std::optional<int64_t> found = integer_of((*this)[key]);
    if (!found || *found < least)
      refuse(to_json(key) + " must be an integer of at least " + std::to_string(least));
    return static_cast<uint64_t>(*found);
  }

  NodeId server(const std::string& key, const Value& name) const {
    const std::optional<NodeId> found = roster_.find(name.text);
    if (!found || found->value >= roster_.servers)
      refuse(to_json(key) + " must name a server, " + roster_.server_range());
    return *found;
  }

  bool is_first(const std::string& key, const std::string& first, const std::string& second) const {
    const std::string& text = (*this)[key].text;
    if (text != first && text != second)
      refuse(to_json(key) + " must be " + to_json(first) + " or " + to_json(second));
    return text == first;
  }

  Txn transaction() const {
    const Value& id = (*this)["txn"];
    if (id.text.empty()) refuse("\"txn\" must be a string or a number");
    return Txn::named(id.text);
  }

  uint64_t entry_hash() const {
    constexpr size_t kShownBytes = 200;
    const Value* entry = tree_.find("entry");
    if (entry == nullptr) return 0;
    const uint64_t hash = hash_of(datum_of(*entry)) | 1;
    hosting::keep_text_of_word(hash, shortened(write_value_inline(*entry), kShownBytes));
    return hash;
  }

  uint64_t word(const hosting::DeclaredField& field) const {
    using Type = hosting::DeclaredField::Type;
    const std::string& key = field.name;
    const Value* value = tree_.find(key);
    if (value == nullptr) refuse("it lacks the field " + to_json(key));
    if (field.type == Type::integer) return number(key);
    if (field.type == Type::server) return server(key, *value).value;
    if (field.type == Type::json)
      return hosting::json_word(json_of(datum_of(*value)), field.shown_bytes);
    if (field.type == Type::boolean) {
      if (!value->is(Value::Kind::boolean)) refuse(to_json(key) + " must be true or false");
      return value->flag ? 1 : 0;
    }
    const auto choice = std::find(field.choices.begin(), field.choices.end(), value->text);
    if (choice == field.choices.end() || !value->is(Value::Kind::string))
      refuse(to_json(key) + " must be one of " + join(field.choices, ", "));
    return static_cast<uint64_t>(choice - field.choices.begin());
  }

 private:
  const std::string& line_;
  const Roster& roster_;
  Value tree_;
};

void FactReader::read(const std::string& line) {
  const Fields fields(line, roster_);
  if (fields.name() != "appended") truncate();
  if (read_declared(fields) || read_commit(fields)) return;
  if (!read_raft(fields)) {
    if (declarations_ && !declarations_->facts.empty())
      fields.refuse("\"fact\" must be one of " + join(declarations_->fact_names(), ", "));
    fields.refuse(
        "\"fact\" must be term, voted, elected, appended, truncated, committed, applied, "
        "snapshot, began, prepared or decided");
  }
  reports_raft_ = true;
}

bool FactReader::read_declared(const Fields& fields) {
  const hosting::DeclaredFact* type = declarations_ ? declarations_->find(fields.name()) : nullptr;
  if (self_.valid() && self_ == roster_.driver()) {
    if (type == nullptr) fields.refuse("/driver/facts does not list it");
  } else if (type == nullptr) {
    return false;
  } else if (declarations_->is_from_driver(type->own_name)) {
    fields.refuse("only the lab's driver may report it");
  }
  Fact fact{type};
  for (uint32_t i = 0; i < type->fields; ++i) fact.words[i] = fields.word(type->declared[i]);
  held_.push_back(fact);
  return true;
}

bool FactReader::read_commit(const Fields& fields) {
  if (fields.name() == "began") {
    NodeBits participants;
    for (const Value& name : fields["participants"].items) {
      const NodeId server = fields.server("participants", name);
      if (server.value >= NodeBits::kMost) fields.refuse("only n0 to n63 can be participants");
      participants.add(server);
    }
    if (!fields["participants"].is(Value::Kind::array))
      fields.refuse("\"participants\" must be a list of servers");
    add(Began{participants, fields.transaction()});
  } else if (fields.name() == "prepared") {
    add(Prepared{fields.is_first("vote", "yes", "no") ? Vote::yes : Vote::no,
                 fields.transaction()});
  } else if (fields.name() == "decided") {
    const bool commits = fields.is_first("outcome", "commit", "abort");
    add(Decided{commits ? Outcome::commit : Outcome::abort, fields.transaction()});
  } else {
    return false;
  }
  return true;
}

bool FactReader::read_raft(const Fields& fields) {
  const std::string& name = fields.name();
  if (name == "term") {
    enter_term(fields.number("term"));
    role_ = "follower";
  } else if (name == "voted") {
    const uint64_t term = fields.number("term");
    vote(term, fields.server("for", fields["for"]));
  } else if (name == "elected") {
    const uint64_t term = fields.number("term");
    if (term != term_ || role_ != "leader") add(Elected{term});
    term_ = term;
    role_ = "leader";
  } else if (name == "appended") {
    append(fields);
  } else if (name == "truncated") {
    removed_from_ = std::max(fields.number("from", 1), log_.base + 1);
    is_removal_reported_ = true;
  } else if (name == "committed") {
    const uint64_t index = fields.number("index");
    if (index != commit_index_) add(Committed{index, role_ == "leader"});
    commit_index_ = index;
  } else if (name == "applied") {
    last_applied_ = fields.number("index", 1);
    add(Applied{last_applied_, fields.entry_hash()});
  } else if (name == "snapshot") {
    const uint64_t index = fields.number("index");
    compact(index, fields.number("term"));
  } else {
    return false;
  }
  return true;
}

void FactReader::enter_term(uint64_t term) {
  // After a restart even term 0 is news: the server may have forgotten a higher one.
  if (term == term_ && (reports_raft_ || !recovering_)) return;
  add(TermAdvanced{term});
  term_ = term;
  role_ = "follower";
  voted_for_.reset();
}

void FactReader::vote(uint64_t term, NodeId candidate) {
  if (term > term_) enter_term(term);
  if (term == term_ && voted_for_ == candidate) return;
  voted_for_ = candidate;
  add(Voted{term, candidate});
  if (candidate != self_) return;
  role_ = "candidate";
  add(BecameCandidate{term});
}

void FactReader::append(const Fields& fields) {
  const uint64_t index = fields.number("index", 1);
  Entry entry{fields.number("term"), fields.entry_hash(), {}};
  if (index <= log_.base) return;  // a log file may begin before its snapshot ends
  if (index > removed_from_.value_or(index)) truncate();
  const Entry* old = log_.find(index);
  if (old != nullptr && old->term == entry.term && old->hash == entry.hash) {
    removed_from_ = index + 1;
    return;
  }
  removed_from_ = index;
  truncate();
  add(Appended{index, entry.term, entry.hash});
  if (entry.term > term_) {  // the program need not report its terms
    term_ = entry.term;
    role_ = "follower";
  }
  if (entry.hash != 0) entry.text = hosting::text_of_word(entry.hash);
  if (index == log_.last_index() + 1) log_.entries.push_back(std::move(entry));
}

void FactReader::compact(uint64_t index, uint64_t term) {
  if (index == log_.base) return;
  if (recovering_) {
    add(SnapshotLoaded{index, term});
  } else if (index > log_.base && index <= last_applied_) {
    add(SnapshotTaken{index, term});
  } else {
    add(SnapshotInstalled{index, term});
  }
  log_.compact(index, term);
  last_applied_ = std::max(last_applied_, index);
}

void FactReader::truncate() {
  const uint64_t from = std::exchange(removed_from_, std::nullopt).value_or(UINT64_MAX);
  const bool reported = std::exchange(is_removal_reported_, false);
  if (from > log_.last_index()) return;
  add(Truncated{from, reported});
  log_.truncate_from(from);
}

void FactReader::release(Ctx& ctx, bool behind_writes) {
  truncate();
  hosting::report_facts(std::exchange(held_, {}), ctx, behind_writes);
}

void FactReader::write_state(JsonWriter& out) const {
  if (!reports_raft_) return;
  out.field("role", std::string(role_));
  out.field("current_term", term_);
  out.field("voted_for", voted_for_);
  out.field("commit_index", std::max(commit_index_, log_.base));
  out.field("last_applied", last_applied_);
  out.key("log");
  out.begin_object();
  out.field("base", log_.base);
  out.key("entries");
  for (size_t i = out.begin_list(log_.entries.size()); i < log_.entries.size(); ++i) {
    out.begin_object();
    out.field("term", log_.entries[i].term);
    out.field("entry", log_.entries[i].text);
    out.end_object();
  }
  out.end_array();
  out.end_object();
}

}  // namespace ordain::maelstrom
