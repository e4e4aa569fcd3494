// Each block of code in these pages is a verbatim part of a file that is compiled or run.
#include <gtest/gtest.h>

#include <filesystem>
#include <sstream>
#include <string>

#include "tests/support/paths.h"
#include "tests/support/process.h"

namespace ordain {
namespace {

TEST(GuideDocument, QuotesWorkingFiles) {
  const std::string root = test::source_dir() + "/";
  std::string files = test::read_text(root + "tests/guide/invariants_test.cc") +
                      test::read_text(root + "tests/guide/convergence_test.cc") +
                      test::read_text(root + "tests/guide/driven_client_test.cc") +
                      test::read_text(root + "tests/guide/own_client_test.cc") +
                      test::read_text(root + "tests/guide/empty_pass_test.cc") +
                      test::read_text(root + "tests/guide/kinds_test.cc") +
                      test::read_text(root + "tests/guide/script_test.cc");
  for (const char* folder :
       {"tools/library/new/template/src", "tools/library/new/template/scenarios",
        "tests/guide/tickets", "tests/guide/bank"}) {
    for (const auto& entry : std::filesystem::directory_iterator(root + folder)) {
      files += test::read_text(entry.path().string());
    }
  }
  for (const char* name : {"writing-a-protocol.md", "procedures.md", "protocols.md"}) {
    SCOPED_TRACE(name);
    const std::string page = test::read_text(root + "tools/docs/" + name);
    int quotes = 0;
    for (const std::string fence : {"```cpp\n", "```json\n"}) {
      for (size_t at = page.find(fence); at != std::string::npos; at = page.find(fence, at)) {
        at += fence.size();
        const std::string quote = page.substr(at, page.find("```", at) - at);
        EXPECT_NE(files.find(quote), std::string::npos) << quote;
        ++quotes;
      }
    }
    EXPECT_GE(quotes, 4);
  }
}

// `tutorials_test.py ORDAIN faulty_handler` checks the failure that the README shows below it.
TEST(Readme, QuotesAHandlerOfTheNewProject) {
  const std::string root = test::source_dir() + "/";
  const std::string readme = test::read_text(root + "README.md");
  const size_t fence = readme.find("```diff\n");
  ASSERT_NE(fence, std::string::npos);
  std::istringstream diff(readme.substr(fence + 8));
  std::string handler;
  for (std::string line; std::getline(diff, line) && line != "```";)
    handler += line.substr(1) + "\n";
  const std::string source = test::read_text(root + "tools/library/new/template/src/server.cc");
  EXPECT_NE(source.find(handler), std::string::npos) << handler;
}

TEST(ServerTutorial, QuotesTheWholeExampleClient) {
  const std::string root = test::source_dir() + "/";
  const std::string client = test::read_text(root + "tools/library/new/cluster_template/client.py");
  const std::string quote = "```python" + client.substr(client.find("\nimport ")) + "```";
  const std::string tutorial = test::read_text(root + "tools/docs/testing-servers.md");
  EXPECT_NE(tutorial.find(quote), std::string::npos) << quote;
}

}  // namespace
}  // namespace ordain
