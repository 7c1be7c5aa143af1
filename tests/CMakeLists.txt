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
seglens_unity(seglens_test_support)
set_target_properties(seglens_test_support PROPERTIES SEGLENS_TEST_CODE ON)
target_link_libraries(seglens_test_support
  PUBLIC seglens_core seglens_test_paths Qt6::Core Qt6::Test fmt::fmt nlohmann_json::nlohmann_json
  PRIVATE PkgConfig::ARCHIVE)
target_compile_options(seglens_test_support PUBLIC ${SEGLENS_QT_KEYWORDS} PRIVATE $<$<CONFIG:Release>:-O1>)

# Each test has a home of its own: no test sees or changes settings, journals and caches of whoever runs it.
function(seglens_test_environment name)
  set(home ${PROJECT_BINARY_DIR}/tests/homes/${name})
  file(MAKE_DIRECTORY ${home}/run)
  file(CHMOD ${home}/run PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE)
  set_tests_properties(${SEGLENS_TEST_PREFIX}${name} PROPERTIES
    TIMEOUT 1800 SKIP_RETURN_CODE 77
    ENVIRONMENT "HOME=${home};XDG_RUNTIME_DIR=${home}/run;QT_QPA_PLATFORM=offscreen;FONTCONFIG_FILE=${PROJECT_SOURCE_DIR}/tests/ui/fonts.conf;LC_ALL=C.UTF-8;TZ=UTC;QTEST_FUNCTION_TIMEOUT=1800000;UBSAN_OPTIONS=print_stacktrace=1;TSAN_OPTIONS=ignore_noninstrumented_modules=1"
    ENVIRONMENT_MODIFICATION "XDG_CONFIG_HOME=unset:;XDG_CACHE_HOME=unset:;XDG_DATA_HOME=unset:;XDG_STATE_HOME=unset:;NO_COLOR=unset:")
endfunction()

# seglens_test_program(TARGET [LIBRARY...]): optimizing a test takes longer than it saves. All tests without a window
# share one precompiled header.
function(seglens_test_program target)
  target_link_libraries(${target} PRIVATE seglens_test_support ${ARGN})
  target_compile_options(${target} PRIVATE -O0 -g0)
  set_target_properties(${target} PROPERTIES SEGLENS_TEST_CODE ON)

  # Of several copies of an inline function the linker keeps the first. That must be the product's, which is optimized
  # and, in the asan build, sanitized.
  if(CMAKE_BUILD_TYPE STREQUAL Release)
    foreach(library IN ITEMS seglens_core ${ARGN} seglens_test_support)
      target_link_options(${target} PRIVATE "SHELL:-Wl,--whole-archive \"$<TARGET_FILE:${library}>\" -Wl,--no-whole-archive")
    endforeach()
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

include(suites.cmake)
seglens_suites(core)
seglens_suites(cli seglens_cli)
add_dependencies(cli_tests seglens)
# The usual 100 seeds take two minutes, and several times as long under sanitizers.
if(SEGLENS_SANITIZE AND TEST ${SEGLENS_TEST_PREFIX}cli.random_repairs)
  set_property(TEST ${SEGLENS_TEST_PREFIX}cli.random_repairs APPEND PROPERTY ENVIRONMENT SEGLENS_ROUNDS=15)
endif()
if(NOT SEGLENS_SANITIZE)
  add_library(io_faults MODULE cli/faults/io_faults.cpp)
  target_compile_features(io_faults PRIVATE cxx_std_20)
  target_compile_options(io_faults PRIVATE -U_FORTIFY_SOURCE)
  add_dependencies(cli_tests io_faults)
endif()
if(SEGLENS_GUI)
  seglens_suites(ui seglens_ui seglens_cli)
  if(SEGLENS_SANITIZE STREQUAL thread)
    target_sources(ui_tests PRIVATE qt_handoffs.cpp)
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
