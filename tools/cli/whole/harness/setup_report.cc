#include "tools/cli/whole/harness/setup_report.h"

#include <algorithm>
#include <utility>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "tools/cli/run_report.h"

namespace ordain::cli {
namespace {

using programs::NodeSetup;

// The rows under one label. Nodes with the same text share a row.
class SetupRows {
 public:
  void add(const std::string& node, const std::string& text) {
    auto row = std::find_if(rows_.begin(), rows_.end(), [&](auto& r) { return r.first == text; });
    if (row == rows_.end()) row = rows_.insert(row, {text, {}});
    row->second.push_back(node);
  }

  Blocks text(std::string label) const {
    constexpr size_t kMostRows = 6;
    Blocks out;
    for (size_t i = 0; i < std::min(rows_.size(), kMostRows); ++i) {
      out += row(std::exchange(label, ""), some_of(rows_[i].second) + rows_[i].first);
    }
    if (rows_.size() <= kMostRows) return out;
    return out + row("", "and {} more (--format json lists all)", rows_.size() - kMostRows);
  }

 private:
  std::vector<std::pair<std::string, std::vector<std::string>>> rows_;
};

std::string listening_ports_text(const NodeSetup& node) {
  std::vector<std::string> ports;
  ports.reserve(node.listening.size());
  for (const programs::ListeningPort& each : node.listening) {
    ports.push_back(std::to_string(each.port) + (each.protocol == "tcp" ? "" : "/udp") +
                    (each.loopback_only ? " (only on localhost)" : ""));
  }
  return ports.empty() ? "no port" : (ports.size() == 1 ? "port " : "ports ") + some_of(ports);
}

std::vector<std::string> owners_of_port(uint16_t port, const programs::SetupFindings& setup) {
  std::vector<std::string> out;
  for (const NodeSetup& node : setup.nodes) {
    for (const programs::ListeningPort& each : node.listening) {
      if (each.port == port && each.protocol == "tcp") out.push_back(node.node);
    }
  }
  return out;
}

// The row of listening ports already says if the port is open only on localhost.
std::string refused_destination_text(const programs::RefusedDestination& to,
                                     const programs::SetupFindings& setup) {
  const std::string text = ": every connection to " + to.host + ":" + std::to_string(to.port);
  const std::vector<std::string> owners = owners_of_port(to.port, setup);
  if (owners.empty()) return text + "; no node listens on that port";
  const bool is_right =
      is_listed(to.host, owners) || (to.host == "localhost" && setup.has_procfile_rules);
  return is_right ? text : text + "; that port is open on " + some_of(owners);
}

std::string setup_hint(const programs::SetupFindings& setup) {
  if (setup.has_procfile_rules) return "";
  for (const NodeSetup& node : setup.nodes) {
    for (const programs::RefusedDestination& to : node.refused) {
      if (to.host != "localhost" || owners_of_port(to.port, setup).empty()) continue;
      return "Each node has its own localhost. Connect to a node's name, or add "
             R"("procfile": true to the cluster file to share localhost.)";
    }
  }
  if (!setup.has_early_exit) return "";
  return "If a file or module is missing, name the project's folder with {{dir}}, or add "
         R"("procfile": true to the cluster file to start there.)";
}

}  // namespace

Blocks setup_section(const programs::SetupFindings& setup) {
  SetupRows listening, refused, unresolved, isolated, errors, exceptions;
  for (const NodeSetup& node : setup.nodes) {
    if (node.is_server || !node.listening.empty())
      listening.add(node.node, ": " + listening_ports_text(node));
    for (const programs::RefusedDestination& to : node.refused)
      refused.add(node.node, refused_destination_text(to, setup));
    for (const std::string& name : node.unresolved)
      unresolved.add(node.node, ": no host has the name " + to_json(shortened(name, 60)));
    if (node.isolated) isolated.add(node.node, ": no data to or from another server");
    for (const std::string& text : node.client_errors) errors.add(node.node, ": " + text);
    if (!node.first_exception.empty()) exceptions.add(node.node, ": " + node.first_exception);
    for (const std::string& text : node.other_exceptions) exceptions.add(node.node, ": " + text);
  }
  std::string hint = setup_hint(setup);
  if (!setup.failed_client.empty()) {
    hint = "The servers have started, but the client " + setup.failed_client +
           " has failed. Check its command and its code first." + (hint.empty() ? "" : " " + hint);
  }
  return Paragraph{"Check the set-up:", true} + listening.text("listening") +
         refused.text("refused") + unresolved.text("unresolved") + isolated.text("isolated") +
         errors.text("errors") + exceptions.text("exception") + row("hint", hint);
}

}  // namespace ordain::cli
