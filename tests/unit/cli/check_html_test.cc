// The page of `ordain check --report`: what it must say, and that nothing of a history is markup.
#include "tools/report/check_html.h"

#include <gtest/gtest.h>

#include "sim/check/import/format.h"
#include "tools/cli/reports/check_report.h"

namespace ordain::report {
namespace {

std::string page_of(const std::string& edn) {
  check::verdict::CheckRequest request;
  request.path = "h.edn";
  request.text = edn;
  request.format = check::Format::Edn;
  const Judgement judgement = judge(request);
  return check_page(cli::check_document(request, judgement, {}), judgement);
}

bool has(const std::string& page, const std::string& part) {
  return page.find(part) != std::string::npos;
}

std::string event(int process, const char* type, const std::string& f, const std::string& value) {
  return "{:process " + std::to_string(process) + " :type :" + type + " :f :" + f + " :value " +
         value + "}\n";
}

std::string done(int process, const std::string& f, const std::string& value) {
  return event(process, "invoke", f, f == "read" ? "nil" : value) + event(process, "ok", f, value);
}

size_t count_of(const std::string& page, const std::string& part) {
  size_t count = 0;
  for (size_t at = page.find(part); at != std::string::npos; at = page.find(part, at + 1)) ++count;
  return count;
}

TEST(CheckHtml, ShowsTheReadThatFitsNowhereAndWhatProvesIt) {
  const std::string page =
      page_of(done(0, "write", "1") + done(0, "write", "2") + done(1, "read", "1"));
  EXPECT_TRUE(has(page, "FAILED: not linearizable"));
  EXPECT_TRUE(has(page, "<h1>client 1 read 1 after the write of 2 had completed</h1>"));
  EXPECT_EQ(count_of(page, "class=\"box fails\""), 1u);
  EXPECT_EQ(count_of(page, "class=\"box\""), 2u);
  EXPECT_FALSE(has(page, "src="));  // nothing from elsewhere
}

// The read stands at the end of a long history, the write that it saw at the begin.
TEST(CheckHtml, DrawsWhatIsNearTheFailureAndWhatProvesIt) {
  std::string edn = done(0, "write", "7777");
  for (int i = 0; i < 2000; ++i) edn += done(0, "write", std::to_string(i));
  const std::string page = page_of(edn + done(1, "read", "7777"));
  EXPECT_TRUE(has(page, ">write 7777<"));
  EXPECT_TRUE(has(page, ">write 1999<"));
  EXPECT_FALSE(has(page, ">write 500<"));
}

TEST(CheckHtml, ShowsTheLevelsAndTheCycleOfTransactions) {
  const std::string page = page_of(
      "{:process 0 :type :invoke :f :txn :value [[:r :x nil] [:append :y 1]]}\n"
      "{:process 1 :type :invoke :f :txn :value [[:r :y nil] [:append :x 1]]}\n"
      "{:process 0 :type :ok :f :txn :value [[:r :x []] [:append :y 1]]}\n"
      "{:process 1 :type :ok :f :txn :value [[:r :y []] [:append :x 1]]}\n"
      "{:process 2 :type :invoke :f :txn :value [[:r :x nil] [:r :y nil]]}\n"
      "{:process 2 :type :ok :f :txn :value [[:r :x [1]] [:r :y [1]]]}\n");
  EXPECT_TRUE(has(page, "✕ serializable"));
  EXPECT_TRUE(has(page, "✓ read-committed"));
  EXPECT_TRUE(has(page, "G2-item"));
  EXPECT_TRUE(has(page, ">append :y 1<"));
  EXPECT_EQ(count_of(page, "<b>rw</b>"), 2u);
}

TEST(CheckHtml, TextOfAHistoryIsNeverMarkup) {
  const std::string page = page_of(done(0, "write", "\"<script>alert(1)</script>\"") +
                                   done(1, "read", "\"</title><b>&\""));
  EXPECT_FALSE(has(page, "<script>alert"));
  EXPECT_FALSE(has(page, "</title><b>"));
  EXPECT_TRUE(has(page, "&lt;/title&gt;&lt;b&gt;&amp;"));
}

}  // namespace
}  // namespace ordain::report
