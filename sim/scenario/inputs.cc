#include "sim/scenario/inputs.h"

#include "sim/scenario/examples.h"
#include "sim/scenario/saved_inputs.h"

namespace ordain {
namespace {

constexpr const char* kSpelling = "a file name, a pattern, {\"text\": \"...\"}, or a list of these";

void read_text(const At& at, Input& out, Reading& reading) {
  const Value* text = at.value.find("text");
  const Value* name = at.value.find("name");
  const bool sound = text != nullptr && text->is(Value::Kind::string) &&
                     (name == nullptr || name->is(Value::Kind::string)) &&
                     at.value.items.size() == (name == nullptr ? 1u : 2u);
  if (!sound) return reading.expected(at, "an object with `text` and an optional `name`");
  out.push_back({name == nullptr ? "text" : name->text, Bytes(text->text)});
}

void read_part(const At& at, InputSource* source, Input& out, Reading& reading) {
  if (at.value.find("hash") != nullptr) {
    return reading.problem(at, "the saved run needs input files that it does not contain",
                           "name them: --input NAME=PATH", "");
  }
  if (at.value.is(Value::Kind::object)) return read_text(at, out, reading);
  if (!at.value.is(Value::Kind::string)) return reading.expected(at, kSpelling);
  Problem problem{"", "files cannot be read here", kSpelling,
                  "`ordain run SCENARIO --trace run.html` writes an HTML file that contains them"};
  Input found;
  if (source != nullptr) found = source->find(at.value.text, problem);
  if (found.empty()) {
    return reading.problem(at, problem.message, problem.allowed, problem.suggestion);
  }
  out.insert(out.end(), found.begin(), found.end());
}

Input read_input(const At& at, InputSource* source, Reading& reading) {
  Input out;
  if (!at.value.is(Value::Kind::array)) {
    read_part(at, source, out, reading);
    return out;
  }
  for (size_t i = 0; i < at.value.items.size(); ++i) {
    read_part(at.element(i), source, out, reading);
  }
  return out;
}

}  // namespace

std::shared_ptr<const Input> KnownInputs::given(const std::string& name) {
  const Value* inputs = tree_.find("inputs");
  const Value* known = inputs == nullptr ? nullptr : inputs->find(name);
  return known == nullptr ? nullptr : known->files;
}

Input KnownInputs::find(const std::string&, Problem&) { return {}; }

Inputs read_inputs(Value& inputs, InputSource* source, Reading& reading) {
  Inputs out;
  const At all{inputs, nullptr, "/inputs"};
  if (!inputs.is(Value::Kind::object)) {
    reading.problem(all, "expected an object with a name for each input, got " + describe(inputs),
                    with_example("inputs", inputs, R"(or with a path: {"data": "data.txt"})"));
    return out;
  }
  for (size_t i = 0; i < inputs.items.size(); ++i) {
    const std::string& name = inputs.keys[i].name;
    std::shared_ptr<const Input>& files = inputs.items[i].files;
    if (files == nullptr && source != nullptr) files = source->given(name);
    if (files == nullptr) {
      files = std::make_shared<const Input>(read_input(all.key(i), source, reading));
    } else if (const Value* hash = inputs.items[i].find("hash");
               hash != nullptr && hash->text != hashed_form(*files).find("hash")->text) {
      reading.problem(all.key(i), "these files differ from those that the saved run read",
                      "the same contents in the same order", "");
    }
    out.emplace(name, files);
  }
  return out;
}

Value with_known_inputs(Value tree) {
  const Value* inputs = tree.find("inputs");
  if (inputs == nullptr) return tree;
  Value known = *inputs;
  for (Value& input : known.items) {
    if (input.files == nullptr) continue;
    Value carried =
        is_short_text(*input.files) ? carried_form(*input.files) : hashed_form(*input.files);
    carried.files = input.files;
    input = std::move(carried);
  }
  tree.set("inputs", std::move(known));
  return tree;
}

}  // namespace ordain
