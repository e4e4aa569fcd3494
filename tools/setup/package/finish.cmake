# Runs in cpack between installing and packing: adds what only the .deb or only the tarball has.
cmake_policy(VERSION 3.25)
set(prefix "${CPACK_TEMPORARY_DIRECTORY}${CPACK_PACKAGING_INSTALL_PREFIX}")
set(documents "${prefix}/share/doc/ordain")
set(here "${CMAKE_CURRENT_LIST_DIR}")

foreach(file index.html run.html ordain_core.bin notices.txt)
  if(NOT EXISTS "${prefix}/share/ordain/page/${file}")
    message(FATAL_ERROR "The explorer's page has no ${file}. ./dev page builds it.")
  endif()
endforeach()
if(NOT EXISTS "${prefix}/share/ordain/chart.min.js")
  message(FATAL_ERROR "Chart.js is missing. Install libjs-chart.js, or use ./dev package.")
endif()

function(finish_deb)
  string(TIMESTAMP date "%a, %d %b %Y %H:%M:%S +0000" UTC)
  file(WRITE "${documents}/changelog.Debian"
    "ordain (${CPACK_PACKAGE_VERSION}-${CPACK_DEBIAN_PACKAGE_RELEASE}) unstable; urgency=medium\n\n"
    "  * Ordain ${CPACK_PACKAGE_VERSION}. changelog.gz lists the changes.\n\n"
    " -- ${CPACK_PACKAGE_CONTACT}  ${date}\n")
  file(COPY_FILE "${documents}/CHANGELOG.md" "${documents}/changelog")
  execute_process(COMMAND gzip -9n changelog changelog.Debian
    WORKING_DIRECTORY "${documents}" COMMAND_ERROR_IS_FATAL ANY)

  # CPACK_DEBIAN_PACKAGE_SHLIBDEPS would start a process for each of thousands of files.
  file(WRITE "${CPACK_TOPLEVEL_DIRECTORY}/debian/control" "")
  execute_process(COMMAND dpkg-shlibdeps -O --ignore-missing-info "${prefix}/bin/ordain"
    WORKING_DIRECTORY "${CPACK_TOPLEVEL_DIRECTORY}" OUTPUT_VARIABLE depends
    OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  string(REPLACE "shlibs:Depends=" "" depends "${depends}")
  set(CPACK_DEBIAN_PACKAGE_DEPENDS "${depends}" PARENT_SCOPE)
endfunction()

function(require_glibc_at_most newest program)
  if(CPACK_ORDAIN_STATIC_GLIBC)
    return()
  endif()
  execute_process(COMMAND objdump -p "${program}" OUTPUT_VARIABLE headers COMMAND_ERROR_IS_FATAL ANY)
  string(REGEX MATCHALL "GLIBC_[A-Z0-9_.]+" needed "${headers}")
  foreach(version IN LISTS needed)
    if(NOT version MATCHES "^GLIBC_([0-9.]+)$" OR CMAKE_MATCH_1 VERSION_GREATER newest)
      message(FATAL_ERROR "The tarball's program needs ${version}, but must run on glibc ${newest}. "
        "Configure with -DORDAIN_STATIC_GLIBC=ON.")
    endif()
  endforeach()
endfunction()

# The tarball has no library, which would work only with this system's compiler and glibc.
function(finish_tarball)
  if(NOT CPACK_ORDAIN_STATIC_LIBARCHIVE)
    message(FATAL_ERROR "The tarball's program needs the static libarchive, Nettle and zlib of Debian.")
  endif()
  require_glibc_at_most(2.35 "${CPACK_ORDAIN_PORTABLE}")
  file(REMOVE_RECURSE "${prefix}/include" "${prefix}/lib" "${prefix}/lib64")
  file(COPY_FILE "${CPACK_ORDAIN_PORTABLE}" "${prefix}/bin/ordain")
  file(COPY_FILE "${here}/tarball.txt" "${prefix}/README.txt")
  file(COPY /usr/share/common-licenses/LGPL-3 /usr/share/common-licenses/GPL-3 DESTINATION "${documents}")
  set(runtimes gcc-runtime)
  if(CPACK_ORDAIN_STATIC_GLIBC)
    list(APPEND runtimes glibc)
    if(EXISTS /usr/share/common-licenses/LGPL-2.1)
      file(COPY_FILE /usr/share/common-licenses/LGPL-2.1 "${documents}/LGPL-2.1")
    endif()
  endif()
  string(REPEAT "=" 78 rule)
  foreach(runtime IN LISTS runtimes)
    file(READ "${here}/notices/${runtime}.txt" notice)
    file(APPEND "${documents}/copyright" "\n${rule}\n${notice}")
  endforeach()
endfunction()

if(CPACK_GENERATOR STREQUAL DEB)
  finish_deb()
else()
  finish_tarball()
endif()
# The packager's umask must not decide who can read the files.
execute_process(COMMAND chmod -R u+w,go=u-w "${CPACK_TEMPORARY_DIRECTORY}" COMMAND_ERROR_IS_FATAL ANY)
