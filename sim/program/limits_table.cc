#include "sim/program/limits_table.h"

namespace ordain::hosting {
namespace {

Field field_of_limit(const ProgramLimitKey& key) {
  using Number = Codec<uint64_t>;
  Field out;
  out.key = key.name;
  out.about = key.about;
  out.words = Number::words();
  out.fallback = Number::write(key.value_in({}));
  out.limits = {1, static_cast<int64_t>(key.most())};
  out.schema = Number::schema;
  out.read = [key](const At& at, void* object, const Limits& range, Reading& reading) {
    uint64_t value = 1;
    Number::read(at, value, range, reading);
    static_cast<ProgramLimits*>(object)->*key.limit = value * key.unit;
  };
  out.write = [key](const void* object) {
    return Number::write(key.value_in(*static_cast<const ProgramLimits*>(object)));
  };
  return out;
}

}  // namespace

std::shared_ptr<const Table<ProgramLimits>> program_limits_table() {
  static const auto table = [] {
    Table<ProgramLimits> out("program limits");
    for (const ProgramLimitKey& key : program_limit_keys()) out.field(field_of_limit(key));
    return out.share();
  }();
  return table;
}

}  // namespace ordain::hosting
