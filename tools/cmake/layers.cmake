# Makes targets from folders.
if(PROJECT_SOURCE_DIR MATCHES "[[]")  # file(GLOB) would take it for a pattern
  message(FATAL_ERROR "Ordain cannot be built in a folder with \"[\" in its path. Move the source.")
endif()
include(${CMAKE_CURRENT_LIST_DIR}/precompiled.cmake)
include(${CMAKE_CURRENT_LIST_DIR}/units.cmake)

set(ordain_layers "")
set(ordain_families "")
set(ordain_set_apart "")  # folders and files that the layer around them does not compile

# ordain_layer(TARGET FOLDER LAYERS_BELOW...): a library of the folder's sources, with those of each
# subfolder that is not a layer itself. It is built only if a program needs it.
macro(ordain_layer target folder)
  add_library(${target} STATIC EXCLUDE_FROM_ALL)
  target_link_libraries(${target} PUBLIC ${ARGN})
  set(${target}_paths ${folder})
  set(${target}_library ${target})  # the library with its code; see units.cmake
  list(APPEND ordain_layers ${target})
  list(APPEND ordain_set_apart ${folder})
endmacro()

# ordain_family(NAME LAYERS_BELOW...): the layer of a folder of protocols/.
macro(ordain_family name)
  ordain_layer(protocols_${name} protocols/${name} ${ARGN})
  set(protocols_${name}_headers protocol)  # see precompiled.cmake
  list(APPEND ordain_families ${name})
endmacro()

# ordain_layer_part(TARGET LAYER FOLDERS...): compiles these folders of a layer as another library,
# which can have other options. Each of the two may call the other.
macro(ordain_layer_part target layer)
  ordain_layer(${target} "${ARGN}" ${layer})
  target_link_libraries(${layer} INTERFACE ${target})
  set(${layer}_part ${target})
endmacro()

# ordain_layers_below(OUT TARGET...): these targets, and all layers that they link.
function(ordain_layers_below out)
  set(pending ${ARGN})
  set(found "")
  while(pending)
    list(POP_FRONT pending target)
    if(NOT target IN_LIST found AND (target IN_LIST ordain_layers OR target IN_LIST ARGN))
      list(APPEND found ${target})
      get_property(below TARGET ${target} PROPERTY LINK_LIBRARIES)
      list(APPEND below ${${target}_part})
      list(APPEND pending ${below})
    endif()
  endwhile()
  set(${out} ${found} PARENT_SCOPE)
endfunction()

# ordain_registry(TARGET FAMILY...): builtin_registry() with these families. It also has those that
# they build on, which they may look up.
function(ordain_registry target)
  list(TRANSFORM ARGN PREPEND protocols_ OUTPUT_VARIABLE families)
  add_library(${target} STATIC EXCLUDE_FROM_ALL protocols/builtin.cc)
  target_link_libraries(${target} PUBLIC ${families} protocols_kv)
  ordain_layers_below(families ${families})
  list(FILTER families INCLUDE REGEX "^protocols_")
  list(TRANSFORM families REPLACE "^protocols_" "")
  list(JOIN families , families)
  target_compile_definitions(${target} PRIVATE ORDAIN_PROTOCOLS="${families}")
  set(${target}_library ${target} PARENT_SCOPE)
  set(ordain_layers ${ordain_layers} ${target} PARENT_SCOPE)
endfunction()

# ordain_own_options(OPTIONS LAYER...)
function(ordain_own_options options)
  foreach(layer ${ARGN})
    target_compile_options(${layer} PRIVATE ${options})
  endforeach()
endfunction()

# Sets `out` to the sources of a folder or to a file, without what is set apart inside it.
function(ordain_sources_of path out)
  set(sources ${path})
  if(IS_DIRECTORY ${PROJECT_SOURCE_DIR}/${path})
    file(GLOB_RECURSE sources RELATIVE ${PROJECT_SOURCE_DIR} CONFIGURE_DEPENDS ${path}/*.cc)
  endif()
  foreach(inner ${ordain_set_apart})
    if(inner MATCHES "^${path}/")
      list(FILTER sources EXCLUDE REGEX "^${inner}(/|$)")
    endif()
  endforeach()
  set(${out} ${sources} PARENT_SCOPE)
endfunction()

# Sets `out` to the source files that compile alone: those of ORDAIN_EDITING, and those that ./dev
# has listed in the build folder because they were edited.
function(ordain_edited_files out)
  set(list ${PROJECT_BINARY_DIR}/edited.txt)
  if(NOT EXISTS ${list})
    file(TOUCH ${list})
  endif()
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${list})
  file(STRINGS ${list} files ENCODING UTF-8)
  foreach(path ${ORDAIN_EDITING})
    if(NOT EXISTS ${PROJECT_SOURCE_DIR}/${path})
      message(FATAL_ERROR "ORDAIN_EDITING: there is no ${path}. Name a path such as protocols/raft.")
    endif()
    ordain_sources_of(${path} sources)
    list(APPEND files ${sources})
  endforeach()
  set(${out} ${files} PARENT_SCOPE)
endfunction()

# Sets `out` to the object files of these layers, as generator expressions.
function(ordain_objects_of out)
  set(objects "")
  foreach(layer ${ARGN})
    list(APPEND objects "$<TARGET_OBJECTS:${${layer}_library}>")
  endforeach()
  list(REMOVE_DUPLICATES objects)
  set(${out} ${objects} PARENT_SCOPE)
endfunction()

# ordain_optimised_copies(OUT LAYER...): sets OUT to the objects of optimised copies of these layers,
# which are compiled only if something needs them.
function(ordain_optimised_copies out)
  set(objects "")
  foreach(layer ${ARGN})
    ordain_sources_of(${${layer}_paths} sources)
    add_library(optimised_${layer} OBJECT EXCLUDE_FROM_ALL ${sources})
    target_compile_options(optimised_${layer} PRIVATE -O1)
    target_compile_definitions(optimised_${layer} PRIVATE $<TARGET_PROPERTY:${layer},COMPILE_DEFINITIONS>)
    list(APPEND objects $<TARGET_OBJECTS:optimised_${layer}>)
  endforeach()
  set(${out} ${objects} PARENT_SCOPE)
endfunction()

function(ordain_finish_layers)
  ordain_edited_files(edited)
  foreach(layer ${ordain_layers})
    foreach(path ${${layer}_paths})
      ordain_sources_of(${path} sources)
      target_sources(${layer} PRIVATE ${sources})
      foreach(file ${edited})
        if(file IN_LIST sources)
          set_property(SOURCE ${file} PROPERTY SKIP_UNITY_BUILD_INCLUSION ON)
          set(${layer}_is_edited ON)
        endif()
      endforeach()
    endforeach()
  endforeach()

  ordain_layers_below(linked ${ordain_top_layers})
  ordain_merge_layers(${linked})
  ordain_precompile_layers()

  foreach(layer ${ordain_linked_first})
    ordain_objects_of(objects ${layer})
    target_link_options(${layer} INTERFACE "$<FILTER:${objects},EXCLUDE,ch$>")
  endforeach()
  if(TARGET ordain_archive)
    # The order is that of ordain_linked_first, and has the same reason.
    ordain_objects_of(first ${ordain_linked_first})
    ordain_optimised_copies(copies ${ordain_optimised_in_archive})
    list(REMOVE_ITEM linked ${ordain_optimised_in_archive})
    ordain_objects_of(others ${linked})
    set(objects ${first} ${copies} ${others})
    list(REMOVE_DUPLICATES objects)
    target_sources(ordain_archive PRIVATE ${objects})
  endif()
endfunction()
cmake_language(DEFER CALL ordain_finish_layers)  # until all layers and their options are known
