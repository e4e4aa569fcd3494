#include "tools/cli/whole/harness/software.h"

#include "sim/base/text.h"
#include "tools/cli/reports/json_report.h"

namespace ordain::cli {

using Software = programs::ClusterDefaults::Software;

namespace {

std::string with_version(const std::string& name, const Software& software) {
  return software.version.empty() ? name : name + " " + software.version;
}

std::string machines_of_job(const programs::ClusterDefaults& cluster) {
  if (!cluster.shares_machine) return "one for each line, because " + cluster.machine_reason;
  return "one for all lines, because " + cluster.machine_reason +
         "; only kills and pauses of workers are tested, and no network or disk faults "
         R"((see "shared_machine"))";
}

}  // namespace

std::string software_summary(const std::optional<programs::ClusterDefaults>& cluster) {
  if (!cluster) return "";
  std::vector<std::string> parts;
  for (const Software& each : cluster->server_programs) {
    parts.push_back(with_version(each.path.substr(each.path.rfind('/') + 1), each) + " (" +
                    each.name + ")");
  }
  for (const Software& each : cluster->fetched_packages) {
    parts.push_back("package " + with_version(each.name, each));
  }
  return join(parts, ", ");
}

Blocks software_lines(const std::optional<programs::ClusterDefaults>& cluster) {
  if (!cluster) return {};
  Blocks out;
  for (const Software& each : cluster->server_programs) {
    out += command_row(out.empty() ? "programs" : "",
                       with_version(each.name, each) + ": " + each.path);
  }
  if (!cluster->machine_reason.empty()) out += row("machines", machines_of_job(*cluster));
  std::string packages;
  for (const Software& each : cluster->fetched_packages) {
    packages += (packages.empty() ? "" : ", ") + with_version(each.name, each);
  }
  return out + row("packages", packages);
}

void write_software_members(JsonWriter& out,
                            const std::optional<programs::ClusterDefaults>& cluster) {
  if (!cluster) return;
  const auto write = [&](const char* key, const std::vector<Software>& list) {
    write_objects(out, key, list, [&](const Software& each) {
      out.field("name", each.name);
      out.field("path", each.path);
      write_text_or_null(out, "version", each.version);
    });
  };
  write("server_programs", cluster->server_programs);
  write("packages", cluster->fetched_packages);
  if (cluster->job != programs::ClusterDefaults::Job::none)
    out.field("shared_machine", cluster->shares_machine);
}

}  // namespace ordain::cli
