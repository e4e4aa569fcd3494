# The toolchain of the preset `wasm`: the core alone, for a page, by Debian's own Clang.
set(CMAKE_SYSTEM_NAME Generic)
set(CMAKE_SYSTEM_PROCESSOR wasm32)
set(ORDAIN_WASM ON)
set(CMAKE_CXX_COMPILER clang++)
set(CMAKE_CXX_COMPILER_TARGET wasm32-wasi)
set(CMAKE_AR llvm-ar)  # binutils' makes no index of WebAssembly objects
set(CMAKE_RANLIB llvm-ranlib)
set(CMAKE_CXX_FLAGS_INIT "-fwasm-exceptions")
# -O0: or Clang would run wasm-opt where that is installed, and the module depend on it.
set(CMAKE_EXE_LINKER_FLAGS_INIT "-O0 -mexec-model=reactor -Wl,-s -Wl,--compress-relocations -Wl,-z,stack-size=1048576")
set(CMAKE_TRY_COMPILE_TARGET_TYPE STATIC_LIBRARY)
set(CMAKE_EXECUTABLE_SUFFIX_CXX .wasm)
set(Boost_NO_BOOST_CMAKE ON)  # headers alone, wherever the compiler finds them
set(Boost_INCLUDE_DIR /usr/include CACHE PATH "")
set(CMAKE_HAVE_LIBC_PTHREAD ON CACHE INTERNAL "")  # nothing to link: there are no threads
