// The reference stores, from the text of their histories to the verdict of `ordain check`: none is
// accused, and each with a defect is.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>

#include "sim/base/text.h"
#include "sim/check/verdict/check_judgement.h"
#include "sim/check/workload/workload.h"
#include "tests/property/reference_stores.h"

namespace ordain::check::testing {
namespace {

using verdict::Answer;

uint64_t histories_per_store() {
  const char* wanted = std::getenv("ORDAIN_GENERATED_HISTORIES");
  return std::max<uint64_t>(parse_u64(wanted == nullptr ? "" : wanted).value_or(0), 12);
}

verdict::CheckRequest request_for(const ReferenceStore& store, StoreDefect defect, uint64_t seed) {
  Draws draws(seed);
  StoreRecord record = record_history(store, defect, draws);
  verdict::CheckRequest request;
  request.path = std::string(store.property) + " " + store.model + ", seed " + std::to_string(seed);
  request.format = detect_format("", record.text);
  request.text = std::move(record.text);
  request.property = store.property;
  request.model = store.model;
  request.initial = record.initial;
  return request;
}

std::string account_of(const verdict::CheckRequest& request, const verdict::Judgement& judgement) {
  std::string out = request.path + ", --initial " + request.initial.value_or(Value()).edn() + "\n";
  for (const verdict::Anomaly& anomaly : judgement.anomalies) out += anomaly.explanation + "\n";
  return out + request.text;
}

TEST(ReferenceStoresTest, EveryModelAndWorkloadHasAStore) {
  const auto has_store = [](std::string_view property, std::string_view model) {
    return std::any_of(
        reference_stores().begin(), reference_stores().end(),
        [&](const auto& store) { return store.property == property && store.model == model; });
  };
  for (const std::string& name : model_names())
    EXPECT_TRUE(has_store("linearizable", name_of(parse_model(name)))) << name;
  for (const std::string& name : workload::workload_names()) {
    // tests/unit/maelstrom has the correct and faulty nodes for these two.
    if (name == "echo" || name == "kafka") continue;
    if (name == "eventual-kv" || name == "jobs") continue;  // see polled_models_test.cc
    EXPECT_TRUE(has_store("workload", workload::name_of(workload::parse_workload(name)))) << name;
  }
}

TEST(ReferenceStoresTest, ACorrectStoreIsNeverAccused) {
  for (const ReferenceStore& store : reference_stores()) {
    uint64_t passed = 0;
    for (uint64_t seed = 1; seed <= histories_per_store(); ++seed) {
      const verdict::CheckRequest request = request_for(store, StoreDefect::None, seed);
      const verdict::Judgement judgement = verdict::judge(request);
      passed += judgement.answer == Answer::Holds ? 1 : 0;
      // Only an indeterminate dequeue, which may have taken a missing element, leaves a doubt.
      const bool doubt = judgement.answer == Answer::Unknown &&
                         judgement.anomalies.at(0).explanation.ends_with("may have taken them");
      if (judgement.answer == Answer::Holds || doubt) continue;
      ADD_FAILURE() << account_of(request, judgement);
      break;
    }
    EXPECT_GT(passed, 0U) << store.property << " " << store.model;
  }
}

TEST(ReferenceStoresTest, ARegisterOrBankIsNotAccusedWhenItsInitialStateIsNotGiven) {
  uint64_t undecided = 0;
  for (const ReferenceStore& store : reference_stores()) {
    const std::string_view model = store.model;
    const bool linearizable = std::string_view(store.property) == "linearizable";
    if (model != "bank" && !(linearizable && model.ends_with("register"))) continue;
    for (uint64_t seed = 1; seed <= 2 * histories_per_store(); ++seed) {
      verdict::CheckRequest request = request_for(store, StoreDefect::None, seed);
      if (!request.initial) continue;
      request.initial.reset();
      const verdict::Judgement judgement = verdict::judge(request);
      ASSERT_NE(judgement.answer, Answer::Violated) << account_of(request, judgement);
      if (judgement.answer == Answer::Holds) continue;
      ++undecided;
      ASSERT_NE(judgement.anomalies.at(0).explanation.find("--initial"), std::string::npos)
          << account_of(request, judgement);
    }
  }
  EXPECT_GT(undecided, 0U);
}

TEST(ReferenceStoresTest, EveryDefectIsFound) {
  for (const ReferenceStore& store : reference_stores()) {
    for (uint64_t seed = 1; seed <= histories_per_store(); ++seed) {
      const StoreDefect defect = store.defects[seed % store.defects.size()];
      const verdict::CheckRequest request = request_for(store, defect, seed);
      const verdict::Judgement judgement = verdict::judge(request);
      if (judgement.answer == Answer::Violated) continue;
      ADD_FAILURE() << "defect " << static_cast<int>(defect) << ": "
                    << account_of(request, judgement);
      break;
    }
  }
}

}  // namespace
}  // namespace ordain::check::testing
