find_package(Qt6 6.4 REQUIRED COMPONENTS Core Test)
find_package(fmt REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(ARCHIVE REQUIRED IMPORTED_TARGET libarchive)
# Qt adds the paths of the source and build trees for QFINDTESTDATA, which would defeat the compiler cache.
set_property(TARGET Qt6::Test PROPERTY INTERFACE_COMPILE_DEFINITIONS QT_TESTLIB_LIB)

add_library(seglens_test_paths STATIC support/paths.cpp)
target_link_libraries(seglens_test_paths PRIVATE seglens_options)
target_compile_definitions(seglens_test_paths PRIVATE
  SEGLENS_SOURCE_DIR="${PROJECT_SOURCE_DIR}" SEGLENS_BUILD_DIR="${PROJECT_BINARY_DIR}")

file(GLOB_RECURSE SUPPORT_SOURCES CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/support/*.cpp)
list(FILTER SUPPORT_SOURCES EXCLUDE REGEX "/paths\\.cpp$")
add_library(seglens_test_support STATIC ${SUPPORT_SOURCES})
set_target_properties(seglens_test_support PROPERTIES
  SEGLENS_TEST_CODE ON UNITY_BUILD ${SEGLENS_UNITY} UNITY_BUILD_BATCH_SIZE 0)
target_link_libraries(seglens_test_support
  PUBLIC seglens_core seglens_test_paths Qt6::Core Qt6::Test fmt::fmt nlohmann_json::nlohmann_json
  PRIVATE PkgConfig::ARCHIVE)
target_compile_options(seglens_test_support PUBLIC ${SEGLENS_QT_KEYWORDS} PRIVATE $<$<CONFIG:Release>:-O1>)

include(test_kinds.cmake)

# seglens_test_program(TARGET [LIBRARY...]): optimizing a test takes longer than it saves.
function(seglens_test_program target)
  target_link_libraries(${target} PRIVATE seglens_test_support ${ARGN})
  target_compile_options(${target} PRIVATE -O0 -g0)
  set_target_properties(${target} PROPERTIES SEGLENS_TEST_CODE ON)

  if(CMAKE_BUILD_TYPE STREQUAL Release AND NOT SEGLENS_SANITIZE) # see seglens_units() for the order
    target_link_options(${target} PRIVATE $<TARGET_OBJECTS:seglens_test_support>)
  endif()

  # A large unit gains nothing from a precompiled header. Clang's also contains the path of the build tree, so the
  # sanitized build could not take the suites from the compiler cache.
  if(SEGLENS_LARGE_UNITS)
    return()
  endif()

  set(headers ${SEGLENS_STANDARD_HEADERS} <fstream> <fmt/format.h> <nlohmann/json.hpp> <QtTest>)
  if(seglens_ui IN_LIST ARGN)
    target_precompile_headers(${target} PRIVATE ${headers} <QtConcurrent> <QtWidgets>)
  elseif(target STREQUAL seglens_suites_main)
    target_precompile_headers(${target} PRIVATE ${headers})
  else()
    target_precompile_headers(${target} REUSE_FROM seglens_suites_main)
  endif()
endfunction()
add_library(seglens_suites_main OBJECT suites_main.cpp)
seglens_test_program(seglens_suites_main)

# The example gets every object of the engine, so the build fails if one of them needs a module above.
add_executable(list_batches example/list_batches_main.cpp)
target_link_libraries(list_batches PRIVATE seglens_engine)
foreach(module base io format storage broker records change)
  target_link_options(list_batches PRIVATE $<FILTER:$<TARGET_OBJECTS:seglens_${module}>,INCLUDE,[.]o$>)
endforeach()
set_target_properties(list_batches PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/tests)
seglens_add_test(example.list_batches ${CMAKE_CURRENT_SOURCE_DIR}/example/compare_with_dump
  $<TARGET_FILE:list_batches> ${CMAKE_CURRENT_SOURCE_DIR}/data/partitions/transactions.tar.zst txn-0)

add_custom_target(suites) # all that the quick tests need
add_dependencies(suites list_batches)
include(suites.cmake)
seglens_suites(core)
seglens_suites(cli seglens_cli)
add_dependencies(cli_tests seglens)
if(NOT SEGLENS_SANITIZE)
  seglens_add_test(replay.offline ${CMAKE_CURRENT_SOURCE_DIR}/system/replay_offline.py $<TARGET_FILE:seglens>)
endif()
# The usual seeds take a minute, and would take several times as long under sanitizers.
if(SEGLENS_SANITIZE AND TEST ${SEGLENS_TEST_PREFIX}cli.random_repairs)
  set_property(TEST ${SEGLENS_TEST_PREFIX}cli.random_repairs APPEND PROPERTY ENVIRONMENT
    SEGLENS_SEED=101 SEGLENS_ROUNDS=15)
  seglens_is_sanitized_test(cli.random_repairs is_sanitized)
  if(is_sanitized)
    set_property(TEST ${SEGLENS_TEST_PREFIX}cli.random_repairs PROPERTY LABELS ${SEGLENS_TEST_PREFIX}sanitized)
  endif()
endif()
if(NOT SEGLENS_SANITIZE)
  add_library(io_faults MODULE cli/faults/io_faults.cpp)
  target_compile_features(io_faults PRIVATE cxx_std_20)
  target_compile_options(io_faults PRIVATE -U_FORTIFY_SOURCE)
  add_dependencies(cli_tests io_faults)
endif()
if(SEGLENS_GUI)
  seglens_suites(ui seglens_ui seglens_cli)
  add_dependencies(ui_tests seglens-gui)
  if(SEGLENS_SANITIZE STREQUAL thread)
    add_library(qt_handoffs OBJECT qt_handoffs.cpp)
    seglens_test_program(qt_handoffs)
    target_link_libraries(ui_tests PRIVATE qt_handoffs)
    target_link_libraries(seglens-gui PRIVATE $<TARGET_OBJECTS:qt_handoffs>)
    add_dependencies(seglens-gui qt_handoffs)
  endif()
endif()
add_subdirectory(bench)
if("fuzz" MATCHES "${SEGLENS_SUITES}")
  add_subdirectory(fuzz)
endif()
if("simulator" MATCHES "${SEGLENS_SUITES}" AND NOT SEGLENS_SANITIZE)
  add_subdirectory(simulator)
endif()
add_subdirectory(living)
