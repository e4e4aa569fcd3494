// The input is a job's data. Its first byte selects a MapReduce job or an RDD program.
#include "protocols/mapreduce/jobs/all.h"
#include "tests/fuzz/small_job.h"

namespace {

constexpr size_t kMostInputBytes = 1000;  // a join writes the square of its input

const std::vector<std::vector<std::string>>& rdd_programs() {
  static const std::vector<std::vector<std::string>> all = {
      {"text(a).map(pair).reduce_by_key(sum).collect()"},
      {"text(a).reduce(sum)"},
      {"left = text(a).map(pair)", "text(b).map(pair).join(left).save(joined)"},
      {"text(a).flat_map(words).map(one).sort_by_key(numbers).take(3)"},
      {"points = text(a)", "centers = points.take(2)",
       "points.map(nearest centers).reduce_by_key(add).map(mean).collect()"},
  };
  return all;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace ordain;
  if (size == 0 || size > kMostInputBytes) return 0;
  const std::string text(reinterpret_cast<const char*>(data) + 1, size - 1);
  const std::vector<mapreduce::JobEntry>& jobs = mapreduce::shipped_jobs();
  const size_t choice = static_cast<uint8_t>(data[0] - 'a') % (jobs.size() + rdd_programs().size());
  Value config = Value::object().with("block", Value::number(64));
  if (choice < jobs.size()) {
    config.set("job", Value::string(jobs[choice].name));
    fuzz::run_small_job("mapreduce", std::move(config), text);
  } else {
    config.set("program", Value::strings(rdd_programs()[choice - jobs.size()]));
    fuzz::run_small_job("rdd", std::move(config), text);
  }
  return 0;
}
