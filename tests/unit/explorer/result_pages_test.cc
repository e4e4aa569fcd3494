#include "tools/explorer/server/result_pages.h"

#include <gtest/gtest.h>

#include "tests/support/paths.h"
#include "tests/support/process.h"

namespace ordain::explorer {
namespace {

TEST(ResultPages, OnlyTheKeyOpensTheFolderAndItsPagesAreSandboxed) {
  test::TemporaryFolder folder;
  std::filesystem::create_directory(folder.path("results"));
  folder.file("results/index.html", "the index");
  std::filesystem::create_symlink(folder.file("outside.log", "x"), folder.path("results/link.log"));
  const ResultPages pages(folder.path("results"), {}, "key");
  const auto get = [&](const char* target, const char* host = "localhost") {
    return pages.answer({"GET", target, host, "", "", "", ""}).value_or(failed(404, ""));
  };
  EXPECT_EQ(get("/results/key/").body, "the index");
  EXPECT_TRUE(get("/results/key/").is_sandboxed);
  EXPECT_EQ(get("/results/key/", "example.org").status, 421);
  for (const char* target :
       {"/results/", "/results/other/", "/results/key/link.log", "/results/key/../outside.log"}) {
    EXPECT_EQ(get(target).status, 404) << target;
  }
}

}  // namespace
}  // namespace ordain::explorer
