# What every target is compiled with.
set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
if(PROJECT_IS_TOP_LEVEL)
  set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
endif()

# A unity build is several times cheaper, and it is the one that CI tests.
if(NOT DEFINED CMAKE_UNITY_BUILD)
  set(CMAKE_UNITY_BUILD ON)
  set(CMAKE_UNITY_BUILD_BATCH_SIZE 72)
endif()

# An enclosing project that names no build type gets an optimised library, too.
set(ordain_release OFF)
if(CMAKE_BUILD_TYPE STREQUAL Release)
  set(ordain_release ON)
elseif(NOT PROJECT_IS_TOP_LEVEL AND NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  set(ordain_release ON)
  add_compile_options(-O3)
endif()

# No build type defines NDEBUG: assertions cost little here and stay on in every build.
set(CMAKE_CXX_FLAGS_RELEASE "-O3")
if(CMAKE_CXX_COMPILER_ID MATCHES Clang)  # its -O3 takes longer, and fuzzes no faster
  set(CMAKE_CXX_FLAGS_RELEASE "-O2")
endif()
set(CMAKE_CXX_FLAGS_RELWITHDEBINFO "-O2 -g")
if(PROJECT_IS_TOP_LEVEL)  # an enclosing project keeps its debug information
  set(CMAKE_CXX_FLAGS_DEBUG "-O0")
endif()
set(ordain_quick -O0)  # the level that compiles fastest
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  set(ordain_quick -Og)
endif()
set(CMAKE_CXX_FLAGS_QUICK ${ordain_quick})
set(CMAKE_CXX_FLAGS_FIRST ${ordain_quick})  # another name for Quick
set(CMAKE_CXX_FLAGS_PAGE "-Os")
set(CMAKE_CXX_FLAGS_SANITIZE "-O0 -fno-omit-frame-pointer")

# "auto": the level v3 of x86-64 (AVX2, BMI2, popcnt), if this machine has it: a twentieth fewer
# instructions a run. What runs do is the same: the sanitizer build keeps to the base level, and the
# tests hold it to the same digests.
set(cpu none)  # an enclosing project decides which machines it runs on
if(PROJECT_IS_TOP_LEVEL)
  set(cpu auto)
endif()
set(ORDAIN_CPU ${cpu} CACHE STRING "the value of -march=; auto: the best for this machine; none: portable")
if(ORDAIN_CPU STREQUAL auto AND ordain_release AND NOT CMAKE_CROSSCOMPILING)
  include(CheckCXXSourceRuns)
  check_cxx_source_runs(
    "int main() { return __builtin_cpu_supports(\"x86-64-v3\") ? 0 : 1; }" ordain_has_x86_64_v3)
  if(ordain_has_x86_64_v3)
    add_compile_options(-march=x86-64-v3)
  endif()
elseif(NOT ORDAIN_CPU MATCHES "^(auto|none)$")
  add_compile_options(-march=${ORDAIN_CPU})
endif()
add_compile_options(-ffp-contract=off)  # or a report's fractions would depend on it
if(CMAKE_SYSTEM_PROCESSOR STREQUAL aarch64)
  # char is signed on x86-64 and in WebAssembly, and runs must be the same everywhere.
  add_compile_options(-fsigned-char -Wno-psabi)
endif()

include_directories(${PROJECT_SOURCE_DIR} ${PROJECT_SOURCE_DIR}/tools/library)
if(ORDAIN_WASM)  # the other builds judge the code; this one alone has 32 bits to a size
  add_compile_options(-w -Wno-c++11-narrowing)
else()
  add_compile_options(-Wall -Wextra -Wpedantic -Wshadow -Wnon-virtual-dtor)
  # A newer compiler than CI's may have new warnings, which must not stop a user's build.
  set(tested OFF)
  if(PROJECT_IS_TOP_LEVEL AND CMAKE_HOST_SYSTEM_PROCESSOR STREQUAL x86_64
      AND "${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}" MATCHES "^(GNU 12|Clang 14)\\.")
    set(tested ON)
  endif()
  option(ORDAIN_WERROR "warnings are errors; default: with the compilers that CI uses" ${tested})
  if(ORDAIN_WERROR)
    add_compile_options(-Werror)
  elseif(NOT PROJECT_IS_TOP_LEVEL)  # the enclosing project's warnings and -Werror are for its own code
    add_compile_options(-w)
  endif()
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  # Guesses of GCC 12's optimiser that are wrong about std::optional, std::variant and std::string
  # (its bugs 105562, 105651, 105329); the sanitizer build looks for the same mistakes in earnest.
  add_compile_options(
    -Wno-maybe-uninitialized -Wno-restrict -Wno-array-bounds -Wno-stringop-overflow
    -Wno-stringop-overread)
  add_compile_options(--param=ggc-min-heapsize=524288)  # kB: a fifth of its time was garbage collection
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  add_compile_options("SHELL:-Xclang -fno-pch-timestamp")  # or ccache would miss
endif()
# Messages must not depend on where the clone lies (ccache may make the paths relative).
cmake_path(RELATIVE_PATH PROJECT_SOURCE_DIR BASE_DIRECTORY ${PROJECT_BINARY_DIR} OUTPUT_VARIABLE up)
add_compile_options(-ffile-prefix-map=${PROJECT_SOURCE_DIR}/= -ffile-prefix-map=${up}/=)

if(ORDAIN_SANITIZE)
  add_compile_options(-fsanitize=${ORDAIN_SANITIZE} -fno-sanitize-recover=all)
  if(ORDAIN_SANITIZE MATCHES address)  # it sees the access itself: without a check before each, a third is compiled faster
    add_compile_options(-fno-sanitize=null,alignment,object-size,pointer-overflow,vptr)
    # A call for each check compiles faster still.
    add_compile_options("$<$<CXX_COMPILER_ID:Clang>:-fsanitize-address-outline-instrumentation>")
  endif()
  add_link_options(-fsanitize=${ORDAIN_SANITIZE})
endif()

if(NOT PROJECT_IS_TOP_LEVEL)  # the enclosing project chooses the linker and the compiler's launcher
  return()
endif()

find_program(ORDAIN_LINKER NAMES ld.lld ld.gold)
if(ORDAIN_LINKER MATCHES "(lld|gold)$" AND (ORDAIN_TESTS OR CMAKE_BUILD_TYPE STREQUAL Quick))
  add_link_options(-fuse-ld=${CMAKE_MATCH_1})
endif()

# Only a new build folder looks for ccache: adding it later would compile everything again.
if(NOT DEFINED CCACHE)
  find_program(CCACHE ccache)
endif()
# ordain_launcher(OUT COMPILER_ID): the words that go before this compiler's command.
function(ordain_launcher out compiler)
  set(words "")
  if(CCACHE)
    # Precompiled headers need the sloppiness. They also need the depend mode: GCC's #pragma once knows
    # a header by its bytes, so ccache must notice a changed comment. That mode skips the preprocessor.
    set(words CCACHE_NOHASHDIR=1 CCACHE_DEPEND=1 CCACHE_NAMESPACE=depend
      CCACHE_SLOPPINESS=pch_defines,time_macros ${CCACHE})
    # Clones share only GCC's results. Clang's precompiled headers name their sources by absolute paths.
    if(compiler STREQUAL GNU)
      list(PREPEND words CCACHE_BASEDIR=${PROJECT_SOURCE_DIR})
    endif()
    list(PREPEND words ${CMAKE_COMMAND} -E env)
  endif()
  set(${out} ${words} PARENT_SCOPE)
endfunction()
if(CCACHE)
  ordain_launcher(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_CXX_COMPILER_ID})
endif()
