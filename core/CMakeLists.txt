find_package(PkgConfig REQUIRED)
find_package(Threads REQUIRED)
find_package(ZLIB REQUIRED)
find_package(fmt REQUIRED)
find_package(nlohmann_json REQUIRED)
pkg_check_modules(LZ4 REQUIRED IMPORTED_TARGET liblz4)
pkg_check_modules(ZSTD REQUIRED IMPORTED_TARGET libzstd)
pkg_check_modules(ISAL REQUIRED IMPORTED_TARGET libisal)
pkg_check_modules(ARCHIVE REQUIRED IMPORTED_TARGET libarchive)
pkg_check_modules(PROTOBUF REQUIRED IMPORTED_TARGET protobuf)
find_library(SNAPPY_LIBRARY snappy REQUIRED)
find_library(RE2_LIBRARY re2 REQUIRED)
# Newer versions of RE2 need Abseil. pkg_check_modules() would take minutes for its many static dependencies.
execute_process(COMMAND ${PKG_CONFIG_EXECUTABLE} --libs-only-l re2 OUTPUT_VARIABLE re2_flags ERROR_QUIET)
string(REGEX MATCHALL "-labsl_[a-z0-9_]+" ABSEIL_LIBRARIES "${re2_flags}")
find_library(SIMDJSON_LIBRARY simdjson REQUIRED)
find_library(NETTLE_LIBRARY nettle REQUIRED)

# seglens_module(NAME [LIBRARY...]) makes the library seglens_NAME of the folder NAME. It uses the modules before it,
# and the given libraries of others.
set(module_below seglens_options)
function(seglens_module name)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${name}/*.cpp ${name}/*.h)
  add_library(seglens_${name} STATIC ${sources})
  seglens_units(${name} <fmt/format.h>)
  target_link_libraries(seglens_${name} PUBLIC ${module_below} PRIVATE fmt::fmt ${ARGN})
  set(module_below seglens_${name} PARENT_SCOPE)
endfunction()

set(json nlohmann_json::nlohmann_json)
set(re2 ${RE2_LIBRARY} ${ABSEIL_LIBRARIES})
seglens_module(base PkgConfig::ISAL Threads::Threads)
seglens_module(io PkgConfig::ARCHIVE PkgConfig::ISAL PkgConfig::ZSTD)
seglens_module(format PkgConfig::ISAL PkgConfig::LZ4 PkgConfig::PROTOBUF PkgConfig::ZSTD ZLIB::ZLIB
  ${NETTLE_LIBRARY} ${SIMDJSON_LIBRARY} ${SNAPPY_LIBRARY} ${json} ${re2})
seglens_module(storage ${re2})
seglens_module(broker)
seglens_module(records PkgConfig::LZ4 ${SIMDJSON_LIBRARY} ${json} ${re2})
seglens_module(change ${json})
seglens_module(case ${re2})
seglens_module(diagnosis ${json})
seglens_module(remedy ${SIMDJSON_LIBRARY} ${json})
seglens_module(report ${NETTLE_LIBRARY} ${re2})
seglens_module(cluster ${SIMDJSON_LIBRARY})
seglens_module(lab)

# The engine reads and writes Kafka's files. It knows nothing of checks, advice or reports.
add_library(seglens_engine ALIAS seglens_change)
add_library(seglens_core ALIAS seglens_lab)

# A library of its own, so that a new commit recompiles nothing else.
set(version ${CMAKE_CURRENT_BINARY_DIR}/version.cpp)
add_custom_target(seglens_write_version
  COMMAND ${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR} -DVERSION=${PROJECT_VERSION} -DOUTPUT=${version}
    -P ${CMAKE_CURRENT_SOURCE_DIR}/base/write_version.cmake
  BYPRODUCTS ${version} COMMENT "Looking up the commit" VERBATIM)
add_library(seglens_version STATIC ${version})
target_link_libraries(seglens_base PRIVATE seglens_version)

add_library(seglens_manual_pages STATIC)
function(seglens_embed_pages folder function)
  set(docs ${PROJECT_SOURCE_DIR}/resources/${folder})
  set(embedded ${CMAKE_CURRENT_BINARY_DIR}/${folder}_pages.cpp)
  file(GLOB pages CONFIGURE_DEPENDS ${docs}/*.md)
  add_custom_command(OUTPUT ${embedded}
    COMMAND ${CMAKE_COMMAND} -DDOCS=${docs} -DFUNCTION=${function} -DOUTPUT=${embedded}
      -P ${CMAKE_CURRENT_SOURCE_DIR}/report/manual/embed_pages.cmake
    DEPENDS ${pages} report/manual/embed_pages.cmake VERBATIM)
  target_sources(seglens_manual_pages PRIVATE ${embedded})
endfunction()
seglens_embed_pages(docs manualPages)
seglens_embed_pages(lessons lessonPages)
target_link_libraries(seglens_manual_pages PRIVATE seglens_options)
target_link_libraries(seglens_report PRIVATE seglens_manual_pages)

set(catalogue ${PROJECT_SOURCE_DIR}/resources/i18n/app_zh_CN.ts)
set(embedded ${CMAKE_CURRENT_BINARY_DIR}/chinese_catalogue.cpp)
set(script ${CMAKE_CURRENT_SOURCE_DIR}/report/text/embed_catalogue.cmake)
add_custom_command(OUTPUT ${embedded}
  COMMAND ${CMAKE_COMMAND} -DCATALOGUE=${catalogue} -DOUTPUT=${embedded} -P ${script}
  DEPENDS ${catalogue} ${script} VERBATIM)
add_library(seglens_catalogue STATIC ${embedded})
target_link_libraries(seglens_catalogue PRIVATE seglens_options)
target_link_libraries(seglens_report PRIVATE seglens_catalogue)
