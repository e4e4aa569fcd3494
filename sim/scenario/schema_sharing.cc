#include "sim/scenario/schema_sharing.h"

#include <functional>
#include <map>

#include "sim/base/strings.h"
#include "sim/scenario/codec.h"

namespace ordain {
namespace {

// Calls `visit` for the outermost schemas of keys and list elements within `schema`.
void visit_schema_parts(Value& schema, const std::string& name,
                        const std::function<void(Value&, const std::string&)>& visit) {
  for (size_t i = 0; i < schema.keys.size(); ++i) {
    const std::string& keyword = schema.keys[i].name;
    Value& inner = schema.items[i];
    if (keyword == "properties") {
      for (size_t k = 0; k < inner.keys.size(); ++k) visit(inner.items[k], inner.keys[k].name);
    } else if (keyword == "items" && inner.is(Value::Kind::object)) {
      visit(inner, name + "_element");
    } else if (is_listed(keyword, {"anyOf", "allOf"})) {
      for (Value& each : inner.items) visit_schema_parts(each, name, visit);
    } else if (is_listed(keyword, {"then", "additionalProperties"})) {
      visit_schema_parts(inner, name, visit);
    }
  }
}

class SchemaSharing {
 public:
  explicit SchemaSharing(Value& definitions) : definitions_(definitions) {}

  void count_parts(Value& schema) {
    visit_schema_parts(schema, "", [&](Value& part, const std::string&) {
      if (++parts_[write_value_inline(part)].uses == 1) count_parts(part);
    });
  }

  void share_parts(Value& schema, const std::string& name) {
    visit_schema_parts(schema, name, [&](Value& part, const std::string& key) {
      constexpr size_t kShortest = 64;  // a reference would be about as long
      const std::string text = write_value_inline(part);
      Part& known = parts_[text];
      if (known.name.empty()) {
        share_parts(part, key);
        if (known.uses < 2 || text.size() < kShortest) return;
        known.name = key;
        for (int64_t n = 2; definitions_.find(known.name) != nullptr; ++n)
          known.name = key + "_" + std::to_string(n);
        definitions_.set(known.name, part);
      }
      part = codec::reference(known.name.c_str());
    });
  }

 private:
  struct Part {
    size_t uses = 0;
    std::string name;  // of its definition, once it has one
  };

  Value& definitions_;
  std::map<std::string, Part> parts_;  // by their text
};

}  // namespace

Value with_shared_parts(Value schema) {
  SchemaSharing sharing(*schema.find("definitions"));
  sharing.count_parts(schema);
  sharing.share_parts(schema, "");
  return schema;
}

}  // namespace ordain
