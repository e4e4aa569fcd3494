// Each command that a document shows is run, in a copy of the scenarios, and each link is followed.
// A few runs stand for thousands, and seconds for minutes. A command must exit with 0, unless the
// comment beside it says "exits with N".
#include <gtest/gtest.h>

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <fstream>
#include <regex>
#include <sstream>

#include "sim/base/strings.h"
#include "tests/support/paths.h"
#include "tests/support/process.h"

namespace ordain::test {
namespace {

namespace fs = std::filesystem;

std::vector<std::string> documents() {
  std::vector<std::string> out;
  for (fs::recursive_directory_iterator at(source_dir()), end; at != end; ++at) {
    const std::string name = at->path().filename().string();
    // Other tests create and remove output folders at the top level.
    const bool is_source =
        at.depth() > 0 || is_listed(name, {"sim", "protocols", "scenarios", "tools", "tests"});
    if (at->is_directory() && (!is_source || name == "build" || name == "node_modules" ||
                               name == "released" || name[0] == '.')) {
      at.disable_recursion_pending();
    } else if (name.ends_with(".md")) {
      out.push_back(fs::relative(at->path(), source_dir()).string());
    }
  }
  std::sort(out.begin(), out.end());
  return out;
}

struct Command {
  std::string text;
  int status = 0;
};

int stated_status(const std::string& line) {
  const std::string words = "exits with ";
  const size_t at = line.find(words);
  return at == line.npos ? 0 : std::stoi(line.substr(at + words.size()));
}

// What stands in blocks of shell, or is indented by four; without what is said beside it.
std::vector<Command> commands_of(const std::string& document) {
  std::istringstream text(read_text(source_dir() + "/" + document));
  std::vector<Command> out;
  std::string fence, begun;
  for (std::string line; std::getline(text, line);) {
    if (line.starts_with("   ```")) line.erase(0, 3);  // in a numbered list
    if (line.starts_with("```")) {
      fence = fence.empty() ? line : "";
      continue;
    }
    if (fence.empty() && !line.starts_with("    ")) continue;
    if (!fence.empty() && fence != "```sh") continue;
    line.erase(0, line.find_first_not_of(' '));
    const bool is_command =
        line.starts_with("./dev ") || line.starts_with("ordain ") || line.starts_with("mkdir ");
    if (begun.empty() && !is_command) continue;
    begun += line.substr(0, std::min(line.find("  "), line.find(" # ")));
    if (begun.ends_with('\\')) {
      begun.pop_back();
      continue;
    }
    out.push_back({std::move(begun), stated_status(line)});
    begun.clear();
  }
  return out;
}

// Verbs of ./dev alone, which stand in its help; and what is tried elsewhere.
bool is_for_others(const std::string& command) {
  static const std::regex others(
      R"(^\./dev (test|accept|build|setup|page|format|lint|bench|package|help)\b|^\S+ serve)"
      R"(|\b(FILE|NAME|SCENARIO|VERB|ARGS|PART|N)\b)"
      R"(|anagrams|\btickets\b)");  // these in tests/guide
  return std::regex_search(command, others);
}

std::string made_short(std::string command) {
  const auto replace = [&](const char* what, const char* by) {
    command = std::regex_replace(command, std::regex(what), by);
  };
  const auto has = [&](const char* what) { return command.find(what) != command.npos; };
  replace(R"(\./dev (ordain )?)", "ordain ");
  replace(R"(--runs \d+)", "--runs 20");
  replace(R"(--time \w+)", "--runs 5");
  replace(R"(--seeds (\d+)\.\.\d+)", "--seeds $1..9");
  if (has("ordain fuzz") && !has("--report")) {
    command += has("--runs") ? " --shrink-replays 20" : " --runs 20";
  }
  if (has("ordain shrink")) command += " --replays 50";
  if (has("--compare") && !has("--runs") && !has("--seeds")) command += " --runs 3";
  return command;
}

// A folder in which the documents' commands find what they name.
void furnish(const std::string& folder) {
  fs::copy(source_dir() + "/scenarios", folder + "/scenarios", fs::copy_options::recursive);
  fs::create_directory(folder + "/tests");
  fs::copy(source_dir() + "/tests/histories", folder + "/tests/histories");
  fs::create_directory_symlink(source_dir() + "/tests/released", folder + "/tests/released");
  fs::create_directory(folder + "/tools");
  fs::create_directory_symlink(source_dir() + "/tools/examples", folder + "/tools/examples");
  fs::copy(folder + "/scenarios/raft/leader_crash.json", folder + "/my_scenario.json");
  fs::copy(folder + "/my_scenario.json", folder + "/secret.txt");  // any text is a secret
  fs::create_directory(folder + "/bin");
  fs::create_symlink(ordain_program(), folder + "/bin/ordain");
}

std::vector<std::string> documents_with_commands() {
  std::vector<std::string> out = documents();
  std::erase_if(out, [](const std::string& document) {
    // tests/guide/tutorials_test.py runs these at full length.
    static const std::regex tutorial(
        R"((README|tools/docs/(getting-started|testing-\w+|cpp-api|teaching|writing-labs))"
        R"(|tools/docs/(stories|faults|comparing|checking-histories|cluster-files|workloads))"
        R"(|tools/docs/systems/\w+)\.md)");
    if (std::regex_match(document, tutorial)) return true;
    // Their only command starts a program, and is left to `./dev accept tutorials`.
    if (document.ends_with("/runner.md") || document.ends_with("/troubleshooting.md")) return true;
    const std::vector<Command> commands = commands_of(document);
    return std::all_of(commands.begin(), commands.end(),
                       [](const Command& command) { return is_for_others(command.text); });
  });
  return out;
}

class Documents : public testing::TestWithParam<std::string> {};

TEST_P(Documents, HaveCommandsThatWork) {
  TemporaryFolder folder;
  furnish(folder.path(""));
  ProcessOptions options;
  options.folder = folder.path("");
  options.environment = {"PATH=" + folder.path("bin") + ":/usr/bin:/bin"};
  const bool page = fs::exists(source_dir() + "/build/page/site/run.html");
  std::string without_page;
  for (const auto& [shown, status] : commands_of(GetParam())) {
    if (is_for_others(shown)) continue;
    if (!page && shown.find("run.html") != shown.npos) {
      without_page = shown;
      continue;
    }
    const Finished run = run_process({"/bin/bash", "-c", made_short(shown)}, options);
    if (run.err.find("programs cannot run here") != run.err.npos) GTEST_SKIP() << run.err;
    EXPECT_EQ(run.status, status) << shown << "\n" << run.err;
  }
  if (!without_page.empty()) GTEST_SKIP() << "needs ./dev page: " << without_page;
}

// A heading as a link names it: "## Two commands" is #two-commands.
std::string anchor_of(const std::string& heading) {
  std::string out;
  for (const char c : heading.substr(heading.find_first_not_of("# "))) {
    if (std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' || c == '_') {
      out += static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    } else if (c == ' ') {
      out += '-';
    }
  }
  return out;
}

bool has_anchor(const std::string& path, const std::string& anchor) {
  std::ifstream text(path);
  for (std::string line; std::getline(text, line);) {
    if (line.starts_with('#') && anchor_of(line) == anchor) return true;
  }
  return false;
}

void expect_working_links(const fs::path& document) {
  SCOPED_TRACE(document.string());
  const std::string text = read_text(document.string());
  static const std::regex link(R"(\]\(([^)#\s]*)(?:#([^)\s]+))?\))");
  for (std::sregex_iterator at(text.begin(), text.end(), link), end; at != end; ++at) {
    const std::string target = (*at)[1], anchor = (*at)[2];
    if (target.find(':') != target.npos) continue;  // elsewhere in the world
    const fs::path to = target.empty() ? document : document.parent_path() / target;
    EXPECT_TRUE(fs::exists(to)) << target;
    if (!anchor.empty() && to.extension() == ".md") {
      EXPECT_TRUE(has_anchor(to.string(), anchor)) << target << "#" << anchor;
    }
  }
}

TEST(AllDocuments, HaveLinksThatLeadSomewhere) {
  for (const std::string& document : documents()) {
    expect_working_links(fs::path(source_dir()) / document);
  }
}

std::string test_name(const testing::TestParamInfo<std::string>& document) {
  std::string out = document.param.substr(0, document.param.size() - 3);
  std::replace_if(
      out.begin(), out.end(), [](unsigned char c) { return std::isalnum(c) == 0; }, '_');
  return out;
}

INSTANTIATE_TEST_SUITE_P(Each, Documents, testing::ValuesIn(documents_with_commands()), test_name);

}  // namespace
}  // namespace ordain::test
