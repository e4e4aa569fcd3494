// Replaces operator new and delete in the optimised programs, but not in the library.
//
// Each run frees thousands of small blocks, and the next one allocates the same sizes. glibc caches
// only seven of each size, so the main thread keeps more in free lists. All blocks come from
// malloc. Allocators such as mimalloc reserve address space, which --run-memory limits.
#include <array>
#include <cstdlib>
#include <new>

namespace {

// The classes are glibc's, so rounding up wastes no memory.
constexpr size_t class_of(size_t bytes) { return (bytes + 7) / 16; }
constexpr size_t bytes_of(size_t size_class) { return size_class * 16 + 8; }

constexpr size_t kClasses = 64;
constexpr size_t kLargestBlock = bytes_of(kClasses - 1);
constexpr size_t kCacheBytes = size_t{2} << 20;

struct FreeBlock {
  FreeBlock* next;
};

struct BlockCache {
  std::array<FreeBlock*, kClasses> lists{};
  size_t room = 0;  // other threads have none, because their blocks would leak when they end
};

constinit thread_local BlockCache cache;

[[gnu::constructor]] void enable_cache() { cache.room = kCacheBytes; }

[[gnu::noinline]] void* allocate(size_t bytes) {
  while (true) {
    if (void* block = std::malloc(bytes)) return block;
    const std::new_handler handler = std::get_new_handler();
    if (handler == nullptr) throw std::bad_alloc();
    handler();
  }
}

}  // namespace

void* operator new(size_t bytes) {
  if (bytes > kLargestBlock) return allocate(bytes);
  const size_t size_class = class_of(bytes);
  FreeBlock* block = cache.lists[size_class];
  if (block == nullptr) return allocate(bytes_of(size_class));
  cache.lists[size_class] = block->next;
  __builtin_prefetch(block->next);
  cache.room += bytes_of(size_class);
  return block;
}

void operator delete(void* block) noexcept { std::free(block); }

void operator delete(void* block, size_t bytes) noexcept {
  if (block == nullptr || bytes > kLargestBlock || cache.room < kLargestBlock)
    return std::free(block);
  const size_t size_class = class_of(bytes);
  cache.lists[size_class] = new (block) FreeBlock{cache.lists[size_class]};
  cache.room -= bytes_of(size_class);
}
