#include "tools/cli/harness_software.h"

#include "sim/base/text.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/result_line.h"

namespace ordain::cli {

using Software = programs::ClusterDefaults::Software;

std::string software_lines(const std::optional<programs::ClusterDefaults>& cluster,
                           const Palette& palette) {
  if (!cluster) return "";
  const auto title = [](const Software& each) {
    return each.name + (each.version.empty() ? "" : " " + each.version);
  };
  std::string out;
  for (const Software& each : cluster->server_programs) {
    out += labelled_command(palette, out.empty() ? "programs" : "", title(each) + ": " + each.path);
  }
  std::string packages;
  for (const Software& each : cluster->fetched_packages) {
    packages += (packages.empty() ? "" : ", ") + title(each);
  }
  return packages.empty() ? out : out + labelled(palette, "packages", packages);
}

void write_software_members(JsonWriter& out,
                            const std::optional<programs::ClusterDefaults>& cluster) {
  if (!cluster) return;
  const auto write = [&](const char* key, const std::vector<Software>& list) {
    out.key(key);
    out.begin_array();
    for (const Software& each : list) {
      out.begin_object();
      out.field("name", each.name);
      out.field("path", each.path);
      out.key("version");
      each.version.empty() ? out.null() : out.string(each.version);
      out.end_object();
    }
    out.end_array();
  };
  write("server_programs", cluster->server_programs);
  write("packages", cluster->fetched_packages);
}

}  // namespace ordain::cli
