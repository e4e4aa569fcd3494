#include "tools/programs/runner/time/stored_dates.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <bit>
#include <functional>
#include <span>

#include "sim/base/hash.h"
#include "tools/programs/runner/copies/restart_model.h"
#include "tools/programs/runner/processes/layout.h"

namespace ordain::runner {
namespace {

using PageWords = std::vector<uint64_t>;
using PageVisitor = std::function<void(uint64_t address, const PageWords& words)>;

uint64_t as_nanoseconds(int64_t reading) { return reading; }
uint64_t as_seconds(int64_t reading) { return reading / kSecond; }
uint64_t as_double(int64_t reading) {
  return std::bit_cast<uint64_t>(static_cast<double>(reading) / kSecond);
}
// Returns the lower two of three digits. The third one changes only after decades.
uint64_t as_python_int(int64_t reading) {
  constexpr uint64_t kDigit = (1U << 30) - 1;
  return (reading & kDigit) | ((reading >> 30) & kDigit) << 32;
}
uint64_t as_timespec_fraction(int64_t reading) { return reading % kSecond; }
uint64_t as_timeval_fraction(int64_t reading) { return reading % kSecond / 1000; }

// The sum is unsigned, because a program can overwrite its log.
int64_t seen_reading(const vdso::DateLog& log, uint64_t number) {
  return static_cast<int64_t>(log.readings[number] + number * log.spread);
}

const Tracee& main_tracee(const Machine& machine) {
  return machine.threads.at(machine.first_id).tracee;
}

// Leaves out the runner's memory and the unused part of the main stack. Returns false if it fails.
bool visit_written_pages(const Tracee& tracee, const PageVisitor& visit) {
  constexpr uint64_t kMostMapped = 4096 * kMebibyte, kMostWritten = 256 * kMebibyte;
  constexpr uint64_t kPresentOrSwapped = uint64_t{3} << 62, kOfFile = uint64_t{1} << 61;
  const Descriptor map(open(proc_entry(tracee.id(), "pagemap").c_str(), O_RDONLY | O_CLOEXEC));
  const PageWords zeros(page_size() / sizeof(uint64_t));
  PageWords words = zeros;
  uint64_t mapped = 0, written = 0;
  for (const MemoryRegion& region : memory_regions(tracee)) {
    if (region.begin == vdso::kBase || region.name.starts_with("[v")) continue;
    if ((region.protection & PROT_READ) == 0) continue;
    mapped += region.end - region.begin;
    if (mapped > kMostMapped || (region.is_shared && (region.protection & PROT_WRITE) != 0)) {
      return false;
    }
    std::vector<uint64_t> entries((region.end - region.begin) / page_size());
    const auto size = static_cast<ssize_t>(entries.size() * sizeof(uint64_t));
    const auto offset = static_cast<off_t>(region.begin / page_size() * sizeof(uint64_t));
    if (pread(map.get(), entries.data(), size, offset) != size) return false;
    const uint64_t in_use = tracee.lowest_stack_address();
    const bool is_stack = region.name == "[stack]" && in_use < region.end;
    for (size_t i = 0; i < entries.size(); ++i) {
      if ((entries[i] & kPresentOrSwapped) == 0 || (entries[i] & kOfFile) != 0) continue;
      const uint64_t address = region.begin + i * page_size();
      written += page_size();
      if (written > kMostWritten || !tracee.read(address, words.data(), page_size())) return false;
      if (is_stack && address < in_use) {
        std::fill_n(words.begin(), std::min(words.size(), (in_use - address) / sizeof words[0]), 0);
      }
      if (words != zeros) visit(address, words);
    }
  }
  return written > 0;
}

// Returns whether a pipe or an eventfd of the program holds data, which may be a date.
bool has_buffered_data(const Machine& machine) {
  const Process& process = machine.processes.at(machine.first_id);
  const std::vector<std::string> names = names_in(proc_entry(process.real, "fd"));
  return std::any_of(names.begin(), names.end(), [&](const std::string& name) {
    const std::string target = link_target(proc_entry(process.real, "fd/" + name));
    const bool is_buffer = target.starts_with("pipe:") || target == "anon_inode:[eventfd]";
    return is_buffer && process.file(std::stoi(name)).is_ready(POLLIN);
  });
}

}  // namespace

std::optional<StoredDates> StoredDates::find(const Machine& machine) {
  const vdso::DateLog log = date_log(machine);
  if (log.count >= log.readings.size()) return std::nullopt;
  StoredDates out;
  if (log.count == 0) return out;
  if (has_buffered_data(machine)) return std::nullopt;
  std::vector<std::pair<uint64_t, Source>> wanted;
  std::array<bool, 1021> is_candidate{};  // by remainder; it rejects most words at once
  for (size_t i = 0; i < log.count; ++i) {
    const int64_t seen = seen_reading(log, i);
    for (const auto encode : {as_nanoseconds, as_seconds, as_double, as_python_int}) {
      wanted.push_back({encode(seen), {encode, log.readings[i], seen}});
      is_candidate[wanted.back().first % is_candidate.size()] = true;
    }
  }
  const Tracee& tracee = main_tracee(machine);
  const auto add = [&](uint64_t address, const Source& source) {
    out.words_[address].push_back(source);
    if (source.encode != as_seconds) return;
    const uint64_t next = address + sizeof(uint64_t);
    for (const auto encode : {as_timespec_fraction, as_timeval_fraction}) {
      if (tracee.get<uint64_t>(next) != encode(source.seen)) continue;
      out.words_[next].push_back({encode, source.reading, source.seen});
    }
  };
  const auto search = [&](uint64_t address, const PageWords& words) {
    for (size_t i = 0; i < words.size(); ++i) {
      if (!is_candidate[words[i] % is_candidate.size()]) continue;
      for (const auto& [word, source] : wanted) {
        if (word == words[i]) add(address + i * sizeof word, source);
      }
    }
  };
  if (!visit_written_pages(tracee, search)) return std::nullopt;
  return out;
}

bool StoredDates::shift(const Tracee& copy, int64_t by) const {
  for (const auto& [address, sources] : words_) {
    const uint64_t word = sources.front().encode(sources.front().reading + by);
    for (const Source& source : sources) {
      if (source.encode(source.reading + by) != word) return false;
    }
    if (!copy.put(address, word)) return false;
  }
  return copy.put(vdso::kDateLog, vdso::DateLog{});
}

bool StoredDates::distinguishes_conversions(int64_t by) const {
  for (const auto& [address, sources] : words_) {
    if (sources.front().encode != as_double) continue;
    const int64_t reading = sources.front().reading + by;
    const auto whole = static_cast<double>(as_seconds(reading));
    const auto nanoseconds = static_cast<double>(as_timespec_fraction(reading));
    const auto microseconds = static_cast<double>(as_timeval_fraction(reading));
    for (const double other : {whole + nanoseconds / 1e9, whole + microseconds / 1e6,
                               static_cast<double>(reading) * 1e-9}) {
      if (std::bit_cast<uint64_t>(other) == as_double(reading)) return false;
    }
  }
  return true;
}

vdso::DateLog date_log(const Machine& machine) {
  return main_tracee(machine).get<vdso::DateLog>(vdso::kDateLog);
}

int64_t log_date(const Tracee& tracee, int64_t reading) {
  auto log = tracee.get<vdso::DateLog>(vdso::kDateLog);
  if (log.count >= log.readings.size()) return reading;
  log.readings[log.count++] = reading;
  tracee.put(vdso::kDateLog, log);
  return seen_reading(log, log.count - 1);
}

void spread_dates_of_model(const Machine& machine, const Tracee& tracee) {
  if (machine.clock.wall_offset != RestartModel::kWallOffset) return;
  tracee.put(vdso::kDateLog, vdso::DateLog{.spread = 1000, .count = 0, .readings = {}});
}

std::optional<uint64_t> hash_of_state(const Machine& machine) {
  uint64_t hash = 0;
  const auto add = [&](uint64_t place, std::span<const uint64_t> words) {
    hash = SplitMix(hash ^ place).next() ^
           hash_bytes(reinterpret_cast<const char*>(words.data()), words.size_bytes());
  };
  for (const auto& [id, thread] : machine.threads) {
    if (thread.gone) continue;
    const Registers& registers = thread.tracee.registers();
    add(id, registers.visible_state());
    add(registers.call(), processor::preserved_float_registers(thread.tracee));
  }
  if (!visit_written_pages(main_tracee(machine), add)) return std::nullopt;
  return hash;
}

}  // namespace ordain::runner
