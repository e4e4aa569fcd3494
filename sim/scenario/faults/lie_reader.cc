#include "sim/scenario/faults/lie_reader.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/core/story_words.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/scenario.h"
#include "sim/scenario/story/server_words.h"

namespace ordain {
namespace lie_reader {
namespace {

using Path = std::vector<std::string>;

std::optional<MessagePart::Kind> single_value_kind(FieldKind kind) {
  constexpr std::pair<FieldKind, MessagePart::Kind> kKinds[] = {
      {FieldKind::number, MessagePart::Kind::number},
      {FieldKind::signed_number, MessagePart::Kind::signed_number},
      {FieldKind::boolean, MessagePart::Kind::boolean},
      {FieldKind::choice, MessagePart::Kind::enumeration},
      {FieldKind::server, MessagePart::Kind::node},
      {FieldKind::time, MessagePart::Kind::time},
      {FieldKind::text, MessagePart::Kind::text}};
  for (const auto& [field, part] : kKinds) {
    if (field == kind) return part;
  }
  return std::nullopt;
}

// A null shape stands for a field whose type only the run reveals.
class EditReader {
 public:
  EditReader(const Protocol* protocol, Reading& reading) : protocol_(protocol), reading_(reading) {}

  std::vector<FieldEdit> read_all(const At& set, const MessageShape* type) {
    read(set, {}, type);
    return std::move(edits_);
  }

 private:
  void read(const At& at, const Path& path, const MessageShape* shape) {
    const Value& given = at.value;
    if (given.is(Value::Kind::object)) {
      for (size_t i = 0; i < given.keys.size(); ++i)
        read_member(at.key(i), given.keys[i].name, path, shape);
      return;
    }
    FieldEdit edit{path, FieldEdit::Kind::assign, given.text, given.items.size()};
    if (given.is(Value::Kind::boolean)) edit.text = write_value_inline(given);
    if (given.is(Value::Kind::null)) edit.kind = FieldEdit::Kind::remove;
    if (given.is(Value::Kind::array)) edit.kind = FieldEdit::Kind::resize;
    if (shape != nullptr) check(at, edit, *shape);
    edits_.push_back(std::move(edit));
    for (size_t i = 0; i < given.items.size(); ++i)
      read_member(at.element(i), std::to_string(i), path, nullptr);
  }

  // The key may be a path, as reports print it: "entries.0.term".
  void read_member(const At& at, const std::string& key, Path path, const MessageShape* shape) {
    constexpr size_t kLongestPath = 32;
    for (size_t begin = 0; begin <= key.size(); begin += path.back().size() + 1) {
      if (path.size() == kLongestPath) return reading_.problem(at, "this path is too long");
      path.push_back(key.substr(begin, key.find('.', begin) - begin));
      if (shape != nullptr) shape = member_shape(at, *shape, path.back());
    }
    read(at, path, shape);
  }

  const MessageShape* member_shape(const At& at, const MessageShape& shape,
                                   const std::string& name) {
    if (shape.kind == MessageShape::Kind::opaque) return nullptr;
    for (uint32_t i = 0; i < shape.count; ++i) {
      if (shape.fields[i].name == name) return &shape.fields[i];
    }
    // A signed value has the shape of its contents.
    static constexpr MessageShape kSigner{
        .name = "signed_by", .kind = MessageShape::Kind::node, .format = &kFieldFormat<NodeId>};
    if (name == kSigner.name && shape.kind == MessageShape::Kind::object) return &kSigner;
    const std::vector<std::string> fields = field_names(shape);
    reading_.problem(at, std::string(shape.name) + " has no field " + describe(Value::string(name)),
                     fields.empty() ? "it has no fields" : "fields: " + join(fields, ", "),
                     reading_.suggest(name, fields));
    return nullptr;
  }

  // As in "where", any number may be a value unless the protocol declares which ones are.
  bool may_hold_value(std::string_view field) const {
    for (const auto& [name, meaning] : protocol_->field_meanings) {
      if (name == field) return meaning == FieldMeaning::value;
    }
    return protocol_->field_meanings.empty();
  }

  void check(const At& at, FieldEdit& edit, const MessageShape& shape) {
    const std::string name(shape.name);
    if (shape.kind == MessageShape::Kind::object) {
      return reading_.problem(at, name + " needs values for its own fields",
                              "an object with some of: " + join(field_names(shape), ", "));
    }
    const FieldFormat& format = *shape.format;
    const std::optional<MessagePart::Kind> kind = single_value_kind(format.kind);
    const bool may_be_null = format.is_optional || format.kind == FieldKind::server;
    if (!kind || (edit.kind == FieldEdit::Kind::remove && may_be_null)) return;
    if (edit.kind != FieldEdit::Kind::assign) return reading_.expected(at, "a value for " + name);

    std::vector<field_walk::Enumerator> enumerators;
    if (format.choices != nullptr) {
      for (const auto& [word, value] : format.choices()) enumerators.push_back({word, value});
    }
    const field_walk::Type type{*kind, format.most, enumerators};
    MessagePart example{*kind, &type};
    if (may_hold_value(name)) example.number = StoryWords::kFirstValue;
    const FieldText text(reading_.nodes(), 0);
    const std::string holds = text.read({name, &example}, edit.text);
    if (holds.empty()) return;
    const auto takes = [&](NodeId node) {
      MessagePart changed = example;
      return text.read({name, &changed}, reading_.nodes().name(node)).empty();
    };
    if (read_late(at, name + " is " + holds, takes, edit)) return;
    reading_.problem(at, wrong_value_text(name, holds, edit.text), "",
                     reading_.suggest(edit.text, text.choices(example)));
  }

  // Accepts a name or role if the field takes the name of some node.
  bool read_late(const At& at, const std::string& rule, const std::function<bool(NodeId)>& takes,
                 FieldEdit& edit) {
    std::vector<NodeId> fitting = reading_.nodes().servers();
    for (const NodeId client : reading_.nodes().clients()) fitting.push_back(client);
    std::erase_if(fitting, std::not_fn(takes));
    if (!fitting.empty()) edit.late = read_server_ref(at, reading_).value_or(kNoNode);
    if (!edit.late.valid()) return false;
    check_servers(at, {edit.late}, reading_,
                  [fitting, rule](const std::vector<NodeId>& nodes, Binding& binding) {
                    if (nodes.size() > 1 || !is_listed(nodes.front(), fitting))
                      binding.refuse(rule + ", not " + short_node_list(nodes, binding.nodes()));
                  });
    return true;
  }

  const Protocol* protocol_;  // null only without a shape
  Reading& reading_;
  std::vector<FieldEdit> edits_;
};

// Several types may have the name, or be meant by "*". The fields must suit one of them, and one
// that takes the words as they are has precedence. Returns the first type if none suits.
const MessageShape* type_for(const At& set, const MessagePattern& pattern, MessageCatalog& catalog,
                             const Protocol* protocol, const Reading& reading) {
  const MessageShape *first = nullptr, *with_refs = nullptr;
  for (const MessageShape& type : catalog.types()) {
    if (pattern.type != kAnyMessage && pattern.type != type.name) continue;
    if (first == nullptr) first = &type;
    Reading trial = trial_reading(reading);
    const std::vector<FieldEdit> edits = EditReader(protocol, trial).read_all(set, &type);
    if (!trial.clean()) continue;
    const auto is_late = [](const FieldEdit& edit) { return edit.late.valid(); };
    if (std::none_of(edits.begin(), edits.end(), is_late)) return &type;
    if (with_refs == nullptr) with_refs = &type;
  }
  return with_refs != nullptr ? with_refs : first;
}

}  // namespace
}  // namespace lie_reader

std::shared_ptr<const ChosenLie> read_lie(const At& set, const MessagePattern& pattern,
                                          MessageCatalog* catalog, Reading& reading) {
  using lie_reader::EditReader;
  if (set.value.keys.empty()) {
    reading.expected(set, R"(fields with their new values, such as {"term": 2})");
    return nullptr;
  }
  const Protocol* protocol = nullptr;
  const MessageShape* shape = nullptr;
  if (catalog != nullptr) {
    protocol = catalog->registry().find(catalog->scenario().groups.back().protocol);
    if (protocol != nullptr && protocol->runs_programs)
      reading.problem(set, "only the servers of a C++ protocol can lie");
    shape = lie_reader::type_for(set, pattern, *catalog, protocol, reading);
  }
  return std::make_shared<const ChosenLie>(EditReader(protocol, reading).read_all(set, shape),
                                           write_value_inline(set.value));
}

std::shared_ptr<const ChosenLie> bound_lie(const ChosenLie& lie, std::string written,
                                           Binding& binding) {
  std::vector<FieldEdit> edits = lie.edits();
  for (FieldEdit& edit : edits) {
    if (edit.late.valid())
      edit.text = binding.nodes().name(binding.one(std::exchange(edit.late, kNoNode)));
  }
  return std::make_shared<const ChosenLie>(std::move(edits), std::move(written));
}

std::vector<std::string> value_words_in(const Value& set) {
  constexpr size_t kLongestWord = 40;
  if (set.keys.empty()) return {};
  Reading unused;
  std::vector<std::string> out;
  for (const FieldEdit& edit : lie_reader::EditReader(nullptr, unused).read_all({set}, nullptr)) {
    const std::string& word = edit.text;
    const bool is_word = !word.empty() && word.size() <= kLongestWord &&
                         word.find_first_of("0123456789-") != 0 && single_line(word) == word;
    if (is_word && word != "true" && word != "false" && edit.path.back() != "key")
      out.push_back(word);
  }
  return out;
}

}  // namespace ordain
