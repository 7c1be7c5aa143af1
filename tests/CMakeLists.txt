# Each tst_NAME.cpp under core/, cli/ and ui/ is one Qt Test program, registered as AREA.NAME.
find_package(Qt6 6.4 REQUIRED COMPONENTS Core Test)
find_package(fmt REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(ARCHIVE REQUIRED IMPORTED_TARGET libarchive)

file(GLOB_RECURSE SUPPORT_SOURCES CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/support/*.cpp ${CMAKE_CURRENT_SOURCE_DIR}/support/*.h)
add_library(seglens_test_support STATIC ${SUPPORT_SOURCES})
target_link_libraries(seglens_test_support PUBLIC seglens_core Qt6::Core Qt6::Test fmt::fmt nlohmann_json::nlohmann_json PRIVATE PkgConfig::ARCHIVE)
target_compile_definitions(seglens_test_support PUBLIC SEGLENS_TEST_DATA="${CMAKE_CURRENT_SOURCE_DIR}/data" SEGLENS_SOURCE_DIR="${PROJECT_SOURCE_DIR}"
  SEGLENS_FIXTURE_DIR="${PROJECT_BINARY_DIR}/tests/fixtures")

function(seglens_tests area)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${area}/tst_*.cpp)
  foreach(source IN LISTS sources)
    get_filename_component(name ${source} NAME_WE)
    string(REGEX REPLACE "^tst_" "" name ${name})
    set(target ${area}_${name}_test)
    add_executable(${target} ${source})
    set_target_properties(${target} PROPERTIES AUTOMOC ON RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/tests)
    target_link_libraries(${target} PRIVATE seglens_test_support ${ARGN})
    add_test(NAME ${SEGLENS_TEST_PREFIX}${area}.${name} COMMAND ${target})
    seglens_test_environment(${area}.${name})
  endforeach()
endfunction()

# Each test program has a home of its own: no test sees or changes settings, journals and caches of whoever runs it.
function(seglens_test_environment name)
  set(home ${PROJECT_BINARY_DIR}/tests/homes/${name})
  file(MAKE_DIRECTORY ${home}/run)
  file(CHMOD ${home}/run PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE)
  set_tests_properties(${SEGLENS_TEST_PREFIX}${name} PROPERTIES
    TIMEOUT 600
    ENVIRONMENT "HOME=${home};XDG_RUNTIME_DIR=${home}/run;QT_QPA_PLATFORM=offscreen;LC_ALL=C.UTF-8;TZ=UTC;UBSAN_OPTIONS=print_stacktrace=1"
    ENVIRONMENT_MODIFICATION "XDG_CONFIG_HOME=unset:;XDG_CACHE_HOME=unset:;XDG_DATA_HOME=unset:;XDG_STATE_HOME=unset:;NO_COLOR=unset:")
endfunction()

seglens_tests(core)
seglens_tests(cli seglens_cli)
# One of them runs the program itself.
add_dependencies(cli_process_test seglens)
target_compile_definitions(cli_process_test PRIVATE SEGLENS_PROGRAM="$<TARGET_FILE:seglens>")
if(SEGLENS_GUI)
  seglens_tests(ui seglens_ui)
endif()
if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/bench/CMakeLists.txt)
  add_subdirectory(bench)
endif()
if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/fuzz/CMakeLists.txt)
  add_subdirectory(fuzz)
endif()
add_subdirectory(living)
