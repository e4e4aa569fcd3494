# Compiles several layers as one translation unit. Each unit instantiates the standard library's
# templates again, and that is most of Clang's work. GCC gains too little from it.
#
# A merged layer stays a target: an empty library that links the library with its code. The layers
# of one such library are linked together, so these libraries may depend on each other.

# ordain_unit(NAME LAYER...): these layers may be merged, so their private names must differ.
macro(ordain_unit name)
  foreach(layer ${ARGN})
    set(${layer}_unit ${name})
  endforeach()
endmacro()

# Sets `out` to the number of merged units that may compile at once, or to 0 for a unit per layer.
# A build folder keeps its first answer, because another one would compile everything again.
function(ordain_merged_jobs out)
  if(NOT (PROJECT_IS_TOP_LEVEL AND CMAKE_UNITY_BUILD AND CMAKE_CXX_COMPILER_ID STREQUAL Clang))
    set(${out} 0 PARENT_SCOPE)
    return()
  endif()
  if(NOT DEFINED ordain_cached_merged_jobs)
    execute_process(COMMAND ${PROJECT_SOURCE_DIR}/tools/setup/jobs --merged
      OUTPUT_VARIABLE jobs OUTPUT_STRIP_TRAILING_WHITESPACE)
    set(ordain_cached_merged_jobs "${jobs}" CACHE INTERNAL "")
  endif()
  set(${out} "${ordain_cached_merged_jobs}" PARENT_SCOPE)
endfunction()

# ordain_merge_layers(LAYER...): creates the libraries of the merged units, and sets LAYER_library
# for each layer in them. A unit is divided where its layers have different options.
function(ordain_merge_layers)
  ordain_merged_jobs(jobs)
  if(NOT jobs)
    return()
  endif()
  set_property(GLOBAL APPEND PROPERTY JOB_POOLS merged_units=${jobs})

  set(groups "")
  foreach(layer ${ordain_layers})
    if(${layer}_unit AND layer IN_LIST ARGN)
      get_target_property(options ${layer} COMPILE_OPTIONS)
      string(MD5 group "${${layer}_unit} ${options}")
      list(APPEND groups ${group})
      list(APPEND layers_${group} ${layer})
    endif()
  endforeach()

  list(REMOVE_DUPLICATES groups)
  foreach(group ${groups})
    list(GET layers_${group} 0 lowest)
    if(layers_${group} STREQUAL lowest)
      continue()
    endif()
    set(unit unit_${${lowest}_unit})
    if(TARGET ${unit})
      set(unit ${unit}_from_${lowest})
    endif()
    add_library(${unit} STATIC EXCLUDE_FROM_ALL)
    get_target_property(options ${lowest} COMPILE_OPTIONS)
    set_target_properties(${unit} PROPERTIES
      COMPILE_OPTIONS "${options}" UNITY_BUILD_MODE GROUP JOB_POOL_COMPILE merged_units)
    target_link_libraries(${unit} INTERFACE ${layers_${group}})
    foreach(layer ${layers_${group}})
      ordain_move_sources(${layer} ${unit})
      set(${layer}_library ${unit} PARENT_SCOPE)
    endforeach()
  endforeach()
endfunction()

# A layer with an edited file becomes a unit of its own, so that an edit of its next file does not
# compile the other layers again.
function(ordain_move_sources layer unit)
  get_target_property(sources ${layer} SOURCES)
  set(group merged)
  if(${layer}_is_edited)
    set(group ${layer})
  endif()
  set_property(SOURCE ${sources} PROPERTY UNITY_GROUP ${group})
  target_sources(${unit} PRIVATE ${sources})
  get_property(definitions TARGET ${layer} PROPERTY COMPILE_DEFINITIONS)
  target_compile_definitions(${unit} PRIVATE ${definitions})

  # CMake requires a source file, but it need not be one that compiles.
  set_target_properties(${layer} PROPERTIES SOURCES CMakeLists.txt LINKER_LANGUAGE CXX)
  target_link_libraries(${layer} INTERFACE ${unit})
endfunction()
