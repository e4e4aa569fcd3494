#include "tools/explorer/server/publish.h"

#include <fstream>

#include "sim/base/error.h"
#include "tools/explorer/server/shelf.h"

namespace ordain::explorer {
namespace {

namespace fs = std::filesystem;

constexpr const char* kModule = "ordain_core.bin";

void write(const fs::path& path, const std::string& text) {
  fs::create_directories(path.parent_path());
  std::ofstream file(path, std::ios::binary);
  file << text;
  file.close();
  if (!file) throw InputError("--write", Problem{"", path.string() + " cannot be written", "", ""});
}

// Leaves the permissions behind, because the installed page may be read-only.
void copy_contents(const fs::path& from, const fs::path& to) {
  for (const fs::directory_entry& entry : fs::recursive_directory_iterator(from)) {
    if (!entry.is_regular_file()) continue;
    std::ifstream file(entry.path(), std::ios::binary);
    if (!file)
      throw InputError(entry.path().string(), Problem{"", "the file cannot be read", "", ""});
    write(to / entry.path().lexically_relative(from), {std::istreambuf_iterator<char>(file), {}});
  }
}

// A file that is not text is copied as it is: the index does not list it.
std::string published_text(const Folder& folder, const std::string& file) {
  try {
    return folder.read_text(file).value_or("");
  } catch (const InputError&) {
    return folder.read(file).value_or("");
  }
}

}  // namespace

size_t publish(const fs::path& page, const fs::path& scenarios, const fs::path& target) {
  std::error_code error;
  if (fs::exists(target, error) && !fs::is_empty(target, error) && !fs::exists(target / kModule)) {
    throw InputError("--write", Problem{"", target.string() + " contains other files",
                                        "a new or empty folder", ""});
  }
  Shelf shelf(scenarios);
  const std::string index = shelf.index();
  const std::vector<std::string> files = shelf.files();  // before there are more, if it lies inside
  try {
    copy_contents(page, target);
    for (const std::string& file : files) {
      write(target / "scenarios" / file, published_text(shelf.folder(), file));
    }
    write(target / "scenarios" / "index.json", index);
  } catch (const fs::filesystem_error& trouble) {
    throw InputError("--write", Problem{"", trouble.what(), "", ""});
  }
  return files.size();
}

}  // namespace ordain::explorer
