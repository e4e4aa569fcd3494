#include "tools/programs/runner/code/sites.h"

#include <fcntl.h>
#include <sys/stat.h>

#include <array>

#include "tools/programs/runner/code/site_search.h"
#include "tools/programs/runner/code/source_map.h"
#include "tools/programs/runner/os.h"

namespace ordain::runner {
namespace {

struct KnownCode {
  std::shared_ptr<const CodeSites> sites, sites_without_sanitizer;
  std::optional<std::shared_ptr<const code::SanitizerRuntime>> sanitizer;
  std::optional<std::optional<PythonRuntime>> python;
  std::unique_ptr<code::SourceMap> source;
};

Descriptor open_code(const std::string& path) {
  return Descriptor(open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY));
}

// Returns null if the file cannot be examined. A program that unpacks its libraries has new files
// in every run, so the cache is emptied when its files have become too large.
KnownCode* known_code(const Descriptor& file) {
  constexpr uint64_t kMostCachedBytes = 1 << 30;
  thread_local std::map<std::array<uint64_t, 5>, KnownCode> cache;
  thread_local uint64_t cached_bytes = 0;
  struct stat status {};
  if (fstat(file.get(), &status) != 0 || !S_ISREG(status.st_mode)) {
    return nullptr;
  }
  const uint64_t size = status.st_size;
  const std::array<uint64_t, 5> identity{status.st_dev, status.st_ino, size,
                                         uint64_t(status.st_ctim.tv_sec),
                                         uint64_t(status.st_ctim.tv_nsec)};
  if (!cache.contains(identity)) {
    if (cached_bytes > kMostCachedBytes) {
      cache.clear();
      cached_bytes = 0;
    }
    cached_bytes += std::min(size, kMostCachedBytes / 4);  // one huge file must not empty it
  }
  return &cache[identity];
}

code::SourceMap* source_map_of(const std::string& path) {
  const Descriptor file = open_code(path);
  KnownCode* known = known_code(file);
  if (known == nullptr) return nullptr;
  if (!known->source) known->source = std::make_unique<code::SourceMap>(file.get());
  return known->source.get();
}

std::optional<PythonRuntime> find_python_runtime(const code::ElfFile& file) {
  const Elf64_Sym function = file.exported("PyEval_SaveThread"), data = file.exported("_PyRuntime");
  const std::optional<uint64_t> offset = file.offset_at(function.st_value);
  if (!offset || function.st_size == 0 || data.st_size == 0) return std::nullopt;
  return PythonRuntime{*offset, data.st_value - function.st_value, data.st_size};
}

}  // namespace

std::shared_ptr<const CodeSites> code_sites(const std::string& path, bool omits_sanitizer) {
  const Descriptor file = open_code(path);
  KnownCode* known = known_code(file);
  if (known == nullptr) return std::make_shared<CodeSites>();
  auto& sites = omits_sanitizer ? known->sites_without_sanitizer : known->sites;
  if (!sites) {
    sites =
        std::make_shared<CodeSites>(code::find_sites(code::ElfFile(file.get()), omits_sanitizer));
  }
  return sites;
}

std::shared_ptr<const code::SanitizerRuntime> sanitizer_runtime(const std::string& path) {
  const Descriptor file = open_code(path);
  KnownCode* known = known_code(file);
  if (known == nullptr) return nullptr;
  if (!known->sanitizer) known->sanitizer = code::SanitizerRuntime::find(file.get());
  return *known->sanitizer;
}

std::optional<PythonRuntime> python_runtime(const std::string& path) {
  const Descriptor file = open_code(path);
  KnownCode* known = known_code(file);
  if (known == nullptr) return std::nullopt;
  if (!known->python) known->python.emplace(find_python_runtime(code::ElfFile(file.get())));
  return *known->python;
}

CodePlace code_place(const std::string& path, uint64_t offset) {
  code::SourceMap* source = source_map_of(path);
  return source != nullptr ? source->place_at(offset) : CodePlace{};
}

std::optional<uint64_t> code_symbol(const std::string& path, const std::string& symbol) {
  code::SourceMap* source = source_map_of(path);
  return source != nullptr ? source->offset_of(symbol) : std::nullopt;
}

}  // namespace ordain::runner
