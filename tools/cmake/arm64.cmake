# Cross-compiles for arm64 Linux with Debian's toolchain (g++-aarch64-linux-gnu). The headers of
# the building machine serve; tests/acceptance/arm64/debian.py unpacks the libraries.
set(CMAKE_SYSTEM_NAME Linux)
set(CMAKE_SYSTEM_PROCESSOR aarch64)
set(CMAKE_CXX_COMPILER aarch64-linux-gnu-g++)
set(ORDAIN_LINKER ld.gold)  # the toolchain does not find lld
