#include "sim/explore/cause/told_why.h"
#include "tools/explorer/answers.h"

namespace ordain::explorer {
namespace {

constexpr uint64_t kEvents = 300'000;  // between two answers: a tenth of a second

}  // namespace

void write_why(const OpenedRun& run, WhySearch& search, std::string& text) {
  const uint64_t before = search.events();
  bool more = true;
  while (more && search.events() - before < kEvents) more = search.advance();
  const ToldWhy told = tell(search, run.spec());
  JsonWriter out(text);
  out.begin_object();
  out.field("done", !more);
  out.field("progress", search.percent());
  told.write_curve(out, "time_ns");
  if (!more) {
    out.field("text", told.text());
    out.field("unavoidable_step", told.why->unavoidable);
  }
  if (!more && told.passes) {
    out.key("cause");
    out.begin_object();
    out.field("text", told.thing);
    out.field("event", told.event);
    out.field("step", told.step);
    out.field("setting", told.setting);
    out.end_object();
  }
  out.end_object();
}

}  // namespace ordain::explorer
