# Builds the program and its tests without root: see tools/docs/installing.md.
name: ordain
channels:
  - conda-forge
  - nodefaults
dependencies:
  - cxx-compiler
  - cmake >=3.25
  - ninja
  - libboost-headers >=1.81
  - nlohmann_json
  - cli11
  - xxhash
  - fmt
  - utfcpp
  - zlib
  - libarchive
  - gtest
  - benchmark
  - jsonschema
  - make
  - xz
