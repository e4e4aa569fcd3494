// Replaces the `go test` of a lone command with the test binaries that the build compiles. Each run
// would otherwise run the compiler.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/programs/clusters/cluster_file.h"

namespace ordain::clusters {

class GoTest {
 public:
  // Runs the file's job once, as output_of_node() does.
  using JobRunner =
      std::function<std::optional<std::string>(const ClusterFile&, std::string_view until)>;

  // Returns nothing for any other command. Throws InputError for a flag that cannot work here.
  static std::optional<GoTest> of(const ClusterFile& file);

  // Appends the compilation to the file's build. Throws InputError if Go is missing.
  void add_build(ClusterFile& file) const;
  // After the build, adds and returns the test flags of GOFLAGS. The command's own take precedence.
  std::string read_goflags(const ClusterFile& file);
  // After the build, raises the default time limit so that Go's own timeout expires first. Returns
  // that limit if this is impossible.
  std::optional<Duration> fit_time_limit(ClusterFile& file) const;
  // Runs no package after one that fails, even without -failfast.
  void stop_at_failure() { stops_at_failure_ = true; }
  // After the build, makes the job run the test binaries. Throws InputError if it is certain
  // that they would run no test.
  void replace_command(ClusterFile& file, const JobRunner& run) const;

 private:
  using Words = std::vector<std::string>;
  struct Binary {
    std::string path, folder;  // both are relative to the project; the folder is its package's
  };

  size_t read_flag(const Words& words, size_t at, const ClusterFile& file);
  void require_packages_in_copy(const ClusterFile& file) const;
  std::string build_script(const ClusterFile& file) const;
  static std::vector<Binary> built_binaries(const ClusterFile& file);
  void set_command(ClusterFile& file, const std::vector<Binary>& binaries,
                   const Words& arguments) const;
  bool may_select_test(const Binary& binary, ClusterFile file, const JobRunner& run,
                       Words& all_tests) const;
  Words arguments_that_show_skips(const std::vector<Binary>& binaries, ClusterFile file,
                                  const JobRunner& run) const;

  std::string go_;
  Words packages_, build_flags_;
  Words list_flags_;  // the build flags that decide which packages and files there are
  Words arguments_;   // of each binary
  std::string pattern_;
  bool needs_tests_ = true;  // it has no flag such as -bench
  bool has_ended_packages_ = false, stops_at_failure_ = false;
};

}  // namespace ordain::clusters
