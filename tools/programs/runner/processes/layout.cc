#include "tools/programs/runner/processes/layout.h"

#include <elf.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>

#include <algorithm>
#include <bit>
#include <cerrno>

#include "sim/base/quirks/runner.h"
#include "sim/core/node_error.h"
#include "tools/programs/runner/supervision/probe.h"

namespace ordain::runner {
namespace {

// The kernel has put Ordain's own stack at the end of the address space.
const int kAddressBits = static_cast<int>(std::bit_width(getauxval(AT_RANDOM)));

// Takes an address for 47 bits or more. Some arm64 kernels have only 39 or 42.
uint64_t scaled(uint64_t address) { return address >> std::max(47 - kAddressBits, 0); }

// The kernel places nothing between kImageAt and kStackTop, and the sanitizers allow that range.
// Mappings descend from kLoaderAt, and start again there when they reach kTurningPoint.
const uint64_t kImageAt = scaled(0x5500'0000'0000), kHeapAt = scaled(0x5510'0000'0000);
const uint64_t kTurningPoint = scaled(0x5540'0000'0000), kStackTop = scaled(0x5555'0000'0000);
const uint64_t kLoaderAt = kStackTop - 256 * kMebibyte, kLargestLoader = 64 * kMebibyte;
const uint64_t kKernelVdsoAt = kLoaderAt + kLargestLoader;
const uint64_t kLowestRandom = scaled(0x0100'0000'0000);
const uint64_t kEndOfSpace = (uint64_t{1} << kAddressBits) - processor::kReservedTop;
constexpr uint64_t kLowestHint = 0x1'0000, kTopOf32Bit = 0x8000'0000;

uint64_t rounded_up(uint64_t size, uint64_t unit) { return (size + unit - 1) / unit * unit; }

// The arguments, the environment and the auxiliary vector. Each part gets a fixed amount of room,
// so that neither the host's paths nor a newer kernel's entries move the stack pointer.
struct StartStack {
  StartStack(const Tracee& tracee, uint64_t old_end) {
    constexpr uint64_t kTextRoom = 0x1'0000, kWordRoom = 0x2000, kRandomBytes = 16;
    const uint64_t old = tracee.registers().stack_pointer();
    words.resize((old_end - old) / sizeof(uint64_t));
    tracee.read(old, words.data(), old_end - old);
    auxiliary = words.at(0) + 2;
    while (words.at(auxiliary) != 0) ++auxiliary;
    ++auxiliary;
    const uint64_t first = words[1] != 0 ? words[1] : words[2] != 0 ? words[2] : entry(AT_EXECFN);
    texts = std::string(kRandomBytes, '\0') + processor::kHost.kernel_name + '\0';
    const uint64_t texts_at = kStackTop - rounded_up(texts.size() + old_end - first, kTextRoom);
    const uint64_t shift = texts_at + texts.size() - first;
    texts += bytes().substr(first - old);
    words.resize(&entry(AT_NULL) + 1 - words.data());
    for (size_t i = 1; i < auxiliary; ++i) words[i] += words[i] != 0 ? shift : 0;
    entry(AT_EXECFN) += shift;
    entry(AT_RANDOM) = texts_at;
    entry(AT_PLATFORM) = texts_at + kRandomBytes;
    pointer = texts_at - rounded_up(bytes().size(), kWordRoom);
  }

  std::string_view bytes() const {
    return {reinterpret_cast<const char*>(words.data()), words.size() * sizeof(uint64_t)};
  }

  uint64_t& entry(uint64_t type) {
    size_t at = auxiliary;
    while (words.at(at) != type) at += 2;
    return words[at + 1];
  }

  // Returns the addresses that brk() and /proc use. Setting them needs no privilege.
  prctl_mm_map describe() {
    const uint64_t first_variable = words[words[0] + 2];
    prctl_mm_map map{};
    map.start_code = map.start_data = kImageAt;
    map.end_code = map.end_data = kImageAt + 1;
    map.start_brk = map.brk = kHeapAt;
    map.start_stack = pointer;
    map.env_end = entry(AT_EXECFN);
    map.arg_end = map.env_start = first_variable != 0 ? first_variable : map.env_end;
    map.arg_start = words[1] != 0 ? words[1] : map.arg_end;
    // A debugger finds the moved image through this copy.
    map.auxv = reinterpret_cast<decltype(map.auxv)>(pointer + auxiliary * sizeof(uint64_t));
    map.auxv_size = (words.size() - auxiliary) * sizeof(uint64_t);
    map.exe_fd = ~0U;
    return map;
  }

  std::vector<uint64_t> words;
  std::string texts;
  size_t auxiliary = 0;  // an index in `words`
  uint64_t pointer = 0;
};

BatchedCall stack_mapping(uint64_t pointer, bool is_executable) {
  constexpr uint64_t kFirstSize = 0x2'0000;  // as in Linux
  constexpr uint64_t kFlags = MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED | MAP_GROWSDOWN;
  const uint64_t begin = pointer / page_size() * page_size() - kFirstSize;
  const uint64_t protection = PROT_READ | PROT_WRITE | (is_executable ? PROT_EXEC : 0);
  return {SYS_mmap, {begin, kStackTop - begin, protection, kFlags}, {~0UL, 0}};
}

BatchedCall region_move(const MemoryRegion& region, uint64_t to) {
  const uint64_t size = region.end - region.begin;
  return {SYS_mremap, {region.begin, size, size, MREMAP_MAYMOVE | MREMAP_FIXED}, {to}};
}

// Returns the highest address below `top` with `size` free bytes, or 0.
uint64_t highest_free_address(const Tracee& tracee, uint64_t size, uint64_t top) {
  const std::vector<MemoryRegion> regions = memory_regions(tracee);
  for (auto region = regions.rbegin(); region != regions.rend(); ++region) {
    if (region->end <= top && top - region->end >= size) break;
    top = std::min(top, region->begin);
  }
  return top >= kLowestHint + size ? top - size : 0;
}

}  // namespace

std::vector<MemoryRegion> memory_regions(const Tracee& tracee) {
  const std::string text = contents_of(proc_entry(tracee.id(), "maps"));
  std::vector<MemoryRegion> regions;
  for (size_t at = 0, end = 0; (end = text.find('\n', at)) != text.npos; at = end + 1) {
    const std::string_view line = std::string_view(text).substr(at, end - at);
    const std::string_view rest = line.substr(line.find(' ') + 1);
    regions.push_back({number_after(line, "", 16), number_after(line, "-", 16),
                       number_after(rest, " ", 16), rest[2] == 'x',
                       std::string(rest.substr(std::min(rest.find_first_of("/["), rest.size())))});
    regions.back().protection = (rest[0] == 'r' ? PROT_READ : 0) |
                                (rest[1] == 'w' ? PROT_WRITE : 0) |
                                (rest[2] == 'x' ? PROT_EXEC : 0);
    regions.back().is_shared = rest[3] == 's';
  }
  return regions;
}

bool keeps_kernel_layout(EngineRules rules) {
  return !can_move_heap() ||
         (rules.has(quirk::kernel_memory_layout) && can_disable_randomisation());
}

void move_image(Process& process, Tracee& tracee) {
  std::vector<MemoryRegion> regions = memory_regions(tracee);
  const auto old_stack = std::find_if(regions.begin(), regions.end(),
                                      [](const auto& region) { return region.name == "[stack]"; });
  if (old_stack == regions.end()) throw RunAborted("the runner cannot read a program's memory map");
  StartStack stack(tracee, old_stack->end);
  std::vector<BatchedCall> calls{stack_mapping(stack.pointer, old_stack->is_executable)};
  for (const MemoryRegion& region : regions) {
    if (!processor::kNeedsKernelVdso || region.name != "[vdso]") continue;
    calls.push_back(region_move(region, kKernelVdsoAt));
  }
  std::erase_if(regions, [](const MemoryRegion& region) {
    return region.begin < kLowestRandom || region.name == "[stack]" ||
           region.name.starts_with("[v");
  });
  const uint64_t loader = stack.entry(AT_BASE);
  uint64_t image = kEndOfSpace;
  for (const MemoryRegion& region : regions) {
    if (region.begin - loader >= kLargestLoader) image = std::min(image, region.begin);
  }
  const auto moved = [&](uint64_t at) {
    if (at < kLowestRandom) return at;
    return at - loader < kLargestLoader ? at - loader + kLoaderAt : at - image + kImageAt;
  };
  for (const MemoryRegion& region : regions) {
    calls.push_back(region_move(region, moved(region.begin)));
  }
  calls.push_back({SYS_munmap, {kLowestRandom, kImageAt - kLowestRandom}});
  calls.push_back({SYS_munmap, {kStackTop, kEndOfSpace - kStackTop}});
  for (const uint64_t type : {AT_PHDR, AT_ENTRY, AT_BASE}) {
    stack.entry(type) = moved(stack.entry(type));
  }
  for (size_t at = stack.auxiliary; at < stack.words.size(); at += 2) {
    if (stack.words[at] == AT_SYSINFO_EHDR) stack.words[at + 1] = vdso::kBase;
  }
  if (!tracee.call_all(std::move(calls)) || !tracee.write(stack.pointer, stack.bytes()) ||
      !tracee.put(vdso::kScratch, stack.describe()) ||
      tracee.call(SYS_prctl, {PR_SET_MM, PR_SET_MM_MAP, vdso::kScratch, sizeof(prctl_mm_map)}) <
          0) {
    throw RunAborted("the runner cannot move a program's memory; check `ulimit -v`");
  }
  tracee.write(stack.entry(AT_RANDOM), stack.texts);
  Registers& registers = tracee.edit_registers();
  registers.set_instruction_pointer(moved(registers.instruction_pointer()));
  registers.set_stack_pointer(stack.pointer);
  process.last_mapping = kLoaderAt;
}

// The space below the last mapping is nearly always free, so the memory map is rarely read.
long map_memory(Process& process, Tracee& tracee, Tracee::Arguments request) {
  if (process.last_mapping == 0 || (request[3] & (MAP_FIXED | MAP_FIXED_NOREPLACE)) != 0) {
    return tracee.call(SYS_mmap, request);
  }
  if (request[1] > kTurningPoint) return -ENOMEM;
  const uint64_t hint = request[0] / page_size() * page_size();
  const uint64_t size = rounded_up(request[1], page_size());
  request[3] |= MAP_FIXED_NOREPLACE;
  const auto map_at = [&](uint64_t address) {
    request[0] = address;
    return address == 0 ? -ENOMEM : tracee.call(SYS_mmap, request);
  };
  const bool blocks_stack = hint < kStackTop && hint + size > kLoaderAt;
  if (hint >= kLowestHint && !blocks_stack) {
    if (const long result = map_at(hint); result >= 0) return result;
  }
  if ((request[3] & processor::kMapLowFlag) != 0)
    return map_at(highest_free_address(tracee, size, kTopOf32Bit));
  long result = map_at(process.last_mapping - size);
  if (result == -EEXIST) result = map_at(highest_free_address(tracee, size, process.last_mapping));
  if (result >= 0) process.last_mapping = uint64_t(result) > kTurningPoint ? result : kLoaderAt;
  return result;
}

long remap_memory(const Process& process, Tracee& tracee, const Tracee::Arguments& request) {
  const auto [address, old_size, size, flags, target, unused] = request;
  if (process.last_mapping == 0 || (flags & (MREMAP_MAYMOVE | MREMAP_FIXED)) != MREMAP_MAYMOVE) {
    return tracee.call(SYS_mremap, request);
  }
  if (size > kTurningPoint) return -ENOMEM;
  if (flags == MREMAP_MAYMOVE) {
    const long in_place = tracee.call(SYS_mremap, {address, old_size, size});
    if (in_place != -ENOMEM) return in_place;
  }
  const uint64_t to = highest_free_address(tracee, rounded_up(size, page_size()), kLoaderAt);
  if (to == 0) return -ENOMEM;
  return tracee.call(SYS_mremap, {address, old_size, size, flags | MREMAP_FIXED, to});
}

}  // namespace ordain::runner
