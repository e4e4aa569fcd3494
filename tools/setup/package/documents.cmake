# Install script: the documents with the source that they link to, the licence notices, and the man
# pages. tools/cmake/package.cmake sets source, scratch, program, data, documents and manuals.
cmake_policy(VERSION 3.25)
foreach(folder data documents manuals)
  cmake_path(ABSOLUTE_PATH ${folder} BASE_DIRECTORY "${CMAKE_INSTALL_PREFIX}/" NORMALIZE)
endforeach()
file(REMOVE_RECURSE "${scratch}")
set(tool_output "/(node_modules|__pycache__|\\.mypy_cache|tests/consumer/build|tests/fuzz/corpus)$")

# Installs a file or folder of the source tree below `home`, and a symbolic link to it below `other`.
# Both then have the layout of the source tree, so relative links work from either.
function(install_entry entry home other)
  cmake_path(GET entry PARENT_PATH parent)
  file(INSTALL "${source}/${entry}" DESTINATION "${home}/${parent}" MESSAGE_NEVER
    USE_SOURCE_PERMISSIONS REGEX "${tool_output}" EXCLUDE)
  set(target "${home}/${entry}")
  cmake_path(RELATIVE_PATH target BASE_DIRECTORY "${other}/${parent}")
  file(MAKE_DIRECTORY "${scratch}/links/${parent}")
  file(CREATE_LINK "${target}" "${scratch}/links/${entry}" SYMBOLIC)
  file(INSTALL "${scratch}/links/${entry}" DESTINATION "${other}/${parent}" MESSAGE_NEVER)
  set(CMAKE_INSTALL_MANIFEST_FILES "${CMAKE_INSTALL_MANIFEST_FILES}" PARENT_SCOPE)
endfunction()

# The examples' inputs are data, because minimal systems do not install share/doc.
set(inputs scenarios tests/histories tests/released tests/cases tools/examples)
file(GLOB entries RELATIVE "${source}" "${source}/*.md" "${source}/tests/*" "${source}/tools/*")
list(APPEND entries sim protocols LICENSE CMakeLists.txt CMakePresets.json dev .ci .clang-tidy)
list(REMOVE_ITEM entries ${inputs} tests/labs)  # the solutions of the labs
list(FILTER entries EXCLUDE REGEX "__pycache__")
foreach(entry IN LISTS inputs)
  install_entry(${entry} "${data}" "${documents}")
endforeach()
foreach(entry IN LISTS entries)
  install_entry(${entry} "${documents}" "${data}")
endforeach()

# Examples say `ordain` instead of `./dev`, except where they are about building the source.
execute_process(COMMAND "${program}" complete -- "" OUTPUT_VARIABLE verbs COMMAND_ERROR_IS_FATAL ANY)
string(REGEX REPLACE "\t[^\n]*" "" verbs "${verbs}")
string(REGEX MATCHALL "[a-z]+" verbs "${verbs}")
list(JOIN verbs "|" any_verb)
string(REPLACE "|test|" "|" any_verb "${any_verb}")  # `./dev test` runs Ordain's own tests
foreach(path IN LISTS CMAKE_INSTALL_MANIFEST_FILES)
  if(path MATCHES "\\.md$" AND NOT path MATCHES "/(CONTRIBUTING|CHANGELOG|installing)\\.md$"
      AND NOT IS_SYMLINK "$ENV{DESTDIR}${path}")
    file(READ "$ENV{DESTDIR}${path}" text)
    string(REGEX REPLACE "(\n|^)\\./dev ordain " "\\1ordain " text "${text}")
    string(REGEX REPLACE "\\./dev (${any_verb})([ `\n])" "ordain \\1\\2" text "${text}")
    string(REGEX REPLACE "ordain ([a-z]+ protocols/)" "./dev \\1" text "${text}")
    file(WRITE "$ENV{DESTDIR}${path}" "${text}")
  endif()
endforeach()

# One file has Ordain's licence and the notices of all that the program and the page contain.
file(READ "${source}/LICENSE" copyright)
string(PREPEND copyright "Ordain\n\n")
string(REPEAT "=" 78 rule)
foreach(library boost nlohmann-json cli11 xxhash fmt utfcpp zlib libarchive nettle chart-js)
  file(READ "${source}/tools/setup/package/notices/${library}.txt" notice)
  string(APPEND copyright "\n${rule}\n${notice}")
endforeach()
if(EXISTS "${source}/build/page/site/notices.txt")
  file(READ "${source}/build/page/site/notices.txt" notice)
  string(APPEND copyright "\n${rule}\n${notice}")
endif()
file(WRITE "${scratch}/copyright" "${copyright}")
file(INSTALL "${scratch}/copyright" DESTINATION "${documents}")

# The playgrounds and lessons as one file, which a teacher hands out.
if(EXISTS "${source}/build/page/site/run.html")
  execute_process(COMMAND "${CMAKE_COMMAND}" -E env "ORDAIN_PAGE=${source}/build/page/site"
    "${program}" serve "${source}/scenarios" --write "${scratch}/course.html"
    OUTPUT_QUIET COMMAND_ERROR_IS_FATAL ANY)
  file(INSTALL "${scratch}/course.html" DESTINATION "${data}")
endif()

# In the source tree the program names its documents by relative paths, as the man pages must.
foreach(verb "" ${verbs})
  string(JOIN "-" page ordain ${verb})
  execute_process(COMMAND "${program}" manual --of "${verb}" COMMAND gzip -9n
    WORKING_DIRECTORY "${source}" OUTPUT_FILE "${scratch}/${page}.1.gz" COMMAND_ERROR_IS_FATAL ANY)
  file(INSTALL "${scratch}/${page}.1.gz" DESTINATION "${manuals}")
endforeach()
