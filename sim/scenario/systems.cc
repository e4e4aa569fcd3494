#include "sim/scenario/systems.h"

#include <algorithm>

#include "sim/base/text.h"

namespace ordain {
namespace {

std::string folded_name(std::string name) {
  for (char& letter : name) {
    if (letter >= 'A' && letter <= 'Z') letter = static_cast<char>(letter - 'A' + 'a');
    if (letter == '-' || letter == ' ') letter = '_';
  }
  return name;
}

}  // namespace

std::vector<std::string> listed_words(const char* list) {
  std::vector<std::string> out;
  for (const char* at = list; *at != '\0'; ++at) {
    if (at == list || *at == ' ') out.emplace_back();
    if (*at != ' ') out.back() += *at;
  }
  return out;
}

std::vector<std::string> declared_swarms(const BundledSystem& system) {
  std::vector<std::string> out = listed_words(system.swarm);
  for (const std::string& word : listed_words(system.further_swarms))
    out.push_back(out.front() + "_" + word);
  return out;
}

const BundledSystem* bundled_system(const std::string& protocol) {
  for (const BundledSystem& system : kBundledSystems) {
    if (protocol == system.protocol) return &system;
  }
  return nullptr;
}

const BundledSystem* system_called(const Registry& registry, const std::string& word) {
  return bundled_system(protocol_called(registry, word));
}

std::string protocol_called(const Registry& registry, const std::string& word) {
  if (registry.find(word) != nullptr) return word;
  const std::string wanted = folded_name(word);
  for (const Protocol& protocol : registry.protocols()) {
    if (folded_name(protocol.name) == wanted) return protocol.name;
  }
  for (const BundledSystem& system : kBundledSystems) {
    for (const std::string& name : listed_words(system.names)) {
      if (wanted == name || wanted == system.protocol) return system.protocol;
    }
  }
  return "";
}

std::vector<std::string> system_names(const Registry& registry) {
  std::vector<std::string> out;
  for (const Protocol& protocol : registry.protocols()) {
    if (!protocol.role_only && !protocol.runs_programs) out.push_back(protocol.name);
  }
  for (const BundledSystem& system : kBundledSystems) {
    for (const std::string& name : listed_words(system.names)) {
      if (registry.find(name) == nullptr) out.push_back(name);
    }
  }
  return out;
}

std::string usual_name(const Protocol& protocol) {
  const BundledSystem* system = bundled_system(protocol.name);
  return system != nullptr ? listed_words(system->names).front() : protocol.name;
}

std::string allowed_protocols(const Registry& registry) {
  std::vector<std::string> names;
  for (const std::string& name : registry.names()) {
    const Protocol& protocol = *registry.find(name);
    if (!protocol.role_only) names.push_back(usual_name(protocol));
  }
  std::sort(names.begin(), names.end());
  return "one of: " + join(names, ", ");
}

std::string main_system_names() {
  std::vector<std::string> names;
  for (const BundledSystem& system : kBundledSystems) {
    if (*system.title != '\0') names.push_back(listed_words(system.names).front());
  }
  return join(names, ", ");
}

}  // namespace ordain
