#include "sim/scenario/field_table.h"

#include <algorithm>
#include <utility>

#include "sim/base/text.h"
#include "sim/scenario/examples.h"
#include "sim/scenario/key_advice.h"

namespace ordain {
namespace {

bool holds(const std::vector<std::string>& names, const std::string& name) {
  return std::find(names.begin(), names.end(), name) != names.end();
}

}  // namespace

Field nested_field(std::string_view key, NestedAs as, std::shared_ptr<const AnyTable> table,
                   std::string_view about) {
  Field out;
  out.key = key;
  out.about = about;
  out.words = as == NestedAs::list ? "list of objects" : "object";
  out.nested_as = as;
  out.nested = std::move(table);
  return out;
}

AnyTable::AnyTable(std::string_view name, Type type, const void* defaults)
    : defaults_(type.copy(defaults), type.destroy), name_(name), type_(type) {}
AnyTable::AnyTable(const AnyTable&) = default;
AnyTable::~AnyTable() = default;

std::shared_ptr<void> AnyTable::fresh() const {
  return {type_.copy(defaults_.get()), type_.destroy};
}

void AnyTable::add(std::string_view key, const AnyCodec& codec, Offsets where,
                   std::string_view about) {
  Field& added = fields_.emplace_back();
  added.key = key;
  added.about = about;
  added.words = codec.words();
  added.fallback = codec.write(defaults_.get(), where);
  added.schema = codec.schema;
  added.read = [codec, where](const At& at, void* object, const Limits& limits, Reading& reading) {
    codec.read(at, object, where, limits, reading);
  };
  added.write = [codec, where](const void* object) { return codec.write(object, where); };
}

void AnyTable::add_inlined(size_t offset, const AnyTable& table) {
  for (const Field& inner : table.fields()) {
    Field& added = fields_.emplace_back(inner);
    added.read = [offset, read = inner.read](const At& at, void* object, const Limits& limits,
                                             Reading& reading) {
      read(at, &member_at<char>(object, offset), limits, reading);
    };
    if (!inner.write) continue;
    added.write = [offset, write = inner.write](const void* object) {
      return write(&member_at<char>(object, offset));
    };
  }
}

void AnyTable::add_later(std::string_view key, size_t offset, NestedAs as, const Nested& table,
                         std::string_view about) {
  Field& added = fields_.emplace_back(nested_field(key, as, table, about));
  added.read = [offset](const At& at, void* object, const Limits&, Reading& reading) {
    Codec<Raw>::read(at, member_at<Raw>(object, offset), {}, reading);
  };
}

void AnyTable::add_nested(std::string_view key, size_t offset, Enter enter, NestedAs as,
                          const Nested& table, std::string_view about) {
  Field& added = fields_.emplace_back(nested_field(key, as, table, about));
  added.read = [=](const At& at, void* object, const Limits&, Reading& reading) {
    void* member = &member_at<char>(object, offset);
    if (as == NestedAs::object) return table->read(at, enter ? enter(member) : member, reading);
    if (!codec::is_list(at, reading)) return;
    for (size_t i = 0; i < at.value.items.size(); ++i) {
      table->read(at.element(i), enter(member), reading);
    }
  };
  if (enter != nullptr) return;
  added.write = [=](const void* object) {
    return table->write(&member_at<char>(object, offset), table->defaults_.get());
  };
}

void AnyTable::set_schema(const Value& schema, std::string_view words) {
  fields_.back().schema = [schema](const Limits&) { return schema; };
  fields_.back().words = words;
}

std::vector<std::string> AnyTable::keys() const {
  std::vector<std::string> out;
  for (const Field& field : fields_) out.push_back(field.key);
  return out;
}

const Field* AnyTable::find(std::string_view key) const {
  for (const Field& field : fields_) {
    if (field.key == key) return &field;
  }
  return nullptr;
}

void AnyTable::read(const At& at, void* object, Reading& reading) const {
  if (!at.value.is(Value::Kind::object)) {
    return reading.problem(at, "expected an object, got " + describe(at.value),
                           with_example(*this, at.value));
  }
  check_keys(at, {}, reading);
  read_known(at, object, reading);
}

void AnyTable::check_keys(const At& at, const std::vector<std::string>& others,
                          Reading& reading) const {
  const auto is_known = [&](const Key& key) {
    return find(key.name) != nullptr || holds(others, key.name);
  };
  if (std::all_of(at.value.keys.begin(), at.value.keys.end(), is_known)) return;
  std::vector<std::string> known = keys();
  known.insert(known.end(), others.begin(), others.end());
  std::string allowed =  // it is shown once for each object
      known.empty() ? "it has no keys"
                    : with_example(*this, at.value, "keys: " + join(known, ", "));
  for (const Key& key : at.value.keys) {
    if (is_known(key)) continue;
    if (refuse_key(at, key, known, "unknown key " + describe(Value::string(key.name)), allowed,
                   reading))
      allowed.clear();
  }
}

void AnyTable::read_known(const At& at, void* object, Reading& reading) const {
  for (size_t i = 0; i < at.value.keys.size(); ++i) {
    const Field* field = find(at.value.keys[i].name);
    if (field != nullptr) field->read(at.key(i), object, field->limits, reading);
  }
  for (const Field& field : fields_) {
    if (field.required && at.value.find(field.key) == nullptr) {
      reading.problem(at, "the key \"" + field.key + "\" is missing", field.about,
                      with_example(*this, at.value));
    }
  }
}

Value AnyTable::write(const void* object, const void* base) const {
  Value out = Value::object();
  for (const Field& field : fields_) {
    if (!field.write) continue;
    Value value = field.write(object);
    if (field.required || write_value_inline(value) != write_value_inline(field.write(base))) {
      out.set(field.key, std::move(value));
    }
  }
  return out;
}

std::shared_ptr<const void> AnyTable::parse(const At& at, Reading& reading) const {
  std::shared_ptr<void> object = fresh();
  read(at, object.get(), reading);
  return object;
}

Value AnyTable::schema_properties() const {
  Value out = Value::object();
  for (const Field& field : fields_) {
    if (field.is_retired) continue;
    Value schema = field.schema ? field.schema(field.limits) : field.nested->schema();
    if (field.nested && field.nested_as == NestedAs::list) {
      schema =
          Value::object().with("type", Value::string("array")).with("items", std::move(schema));
    }
    Value described = Value::object().with("description", Value::string(field.about));
    if (!field.fallback.is(Value::Kind::null)) described.set("default", field.fallback);
    // Draft 7 ignores whatever stands beside a $ref.
    if (schema.find("$ref") != nullptr) {
      described.set("allOf", Value::array({std::move(schema)}));
    } else {
      for (size_t i = 0; i < schema.items.size(); ++i) {
        described.set(schema.keys[i].name, std::move(schema.items[i]));
      }
    }
    out.set(field.key, std::move(described));
  }
  return out;
}

Value AnyTable::schema() const {
  Value out = Value::object()
                  .with("type", Value::string("object"))
                  .with("properties", schema_properties())
                  .with("additionalProperties", Value::boolean(false));
  std::vector<std::string> required;
  for (const Field& field : fields_) {
    if (field.required) required.push_back(field.key);
  }
  if (!required.empty()) out.set("required", Value::strings(required));
  return out;
}

}  // namespace ordain
