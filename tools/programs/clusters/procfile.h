// Translates a Procfile into the cluster file for which it is short (tools/docs/cluster-files.md).
#pragma once

#include <string>
#include <vector>

#include "tools/programs/clusters/cluster_file.h"

namespace ordain::clusters {

// All add the other files that they read to `file.hashes`, and throw InputError.

// `text` is that of `file`. The values have the places of their lines.
Value translate_procfile(const std::string& text, ClusterFile& file);
// Returns the tree of `job: WORDS`, without a shell, .env or PORT. Each of `variables` is
// NAME=VALUE, and so may the first words be.
Value translate_command(const std::vector<std::string>& words,
                        const std::vector<std::string>& variables, ClusterFile& file);
// Returns the tree with the Procfile that its key "procfile" names. The tree's own values win.
Value with_named_procfile(Value tree, ClusterFile& file);

}  // namespace ordain::clusters
