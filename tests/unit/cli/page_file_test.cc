#include "tools/cli/page_file.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "protocols/builtin.h"

namespace ordain::cli {
namespace {

constexpr const char* kPingForPage =
    R"({"name": "p", "about": "</script><!--", "protocol": "ping", "nodes": 2, "duration": "1s"})";
constexpr const char* kEmptyPage =
    R"(<head><script type="application/octet-stream" id="ordain-core">CORE</script></head>)";

TEST(PageFile, RecordsACustomProtocolThatHasABundledName) {
  Registry custom;
  custom.add(*builtin_registry().find("ping"));
  const Scenario scenario = load_scenario(kPingForPage, "p.json", custom);
  EXPECT_EQ(page_content(scenario, builtin_registry()), PageContent::simulator);
  EXPECT_EQ(page_content(scenario, custom), PageContent::recording);
  const std::string page = page_of_run(kEmptyPage, scenario, 1, custom, PageContent::recording);
  EXPECT_NE(page.find(R"(id="ordain-recording">{"custom":true,)"), page.npos);
}

TEST(PageFile, AForcedRecordingReplacesTheSimulatorAndStaysInItsElement) {
  const Scenario scenario = load_scenario(kPingForPage, "p.json", builtin_registry());
  const std::string page =
      page_of_run(kEmptyPage, scenario, 1, builtin_registry(), PageContent::recording);
  EXPECT_NE(page.find(R"(id="ordain-recording">{"first_step":0,)"), page.npos);
  EXPECT_EQ(page.find("CORE"), page.npos);
  EXPECT_EQ(std::count(page.begin(), page.end(), '<'), 6);  // the head and two elements
  EXPECT_NE(page_of_run(kEmptyPage, scenario, 1, builtin_registry(),
                        page_content(scenario, builtin_registry()))
                .find("CORE"),
            page.npos);
}

}  // namespace
}  // namespace ordain::cli
