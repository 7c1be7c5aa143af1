cmake_minimum_required(VERSION 3.25)
# A default in the cache must come before project(), which would fill in CMake's own (-O3). These flags follow a
# packager's on the command line, so they have a level only if the packager names none.
set(default_level "-O2 ")
if("$ENV{CXXFLAGS} ${CMAKE_CXX_FLAGS}" MATCHES "(^| )-O")
  set(default_level "")
endif()
set(CMAKE_CXX_FLAGS_RELEASE "${default_level}-DNDEBUG" CACHE STRING "Flags of the Release build")
project(seglens VERSION 0.10.0 LANGUAGES CXX)

# Without a build type, CMake would not optimize at all.
if(PROJECT_IS_TOP_LEVEL AND NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Debug or Release" FORCE)
endif()

# The defaults are those of a packager. The presets choose what makes a developer's build quick.
option(SEGLENS_GUI "Build the desktop program (needs Qt 6)" ON)
option(SEGLENS_TESTS "Build the tests (need Qt 6 Test)" OFF)
option(SEGLENS_FUZZ "Build the libFuzzer targets (needs clang)" OFF)
option(SEGLENS_UNITY "Compile several sources as one translation unit" ON)
option(SEGLENS_OPTIMIZE_ALL "Optimize all code of a Release build, not only its hot parts" ON)
option(SEGLENS_QUICK_TOOLS "Use ccache and mold if they are installed" OFF)
option(SEGLENS_WERROR "Treat warnings as errors" OFF)
set(SEGLENS_SANITIZE "" CACHE STRING "Sanitizers, as for -fsanitize=")
set(SEGLENS_SAMPLE "" CACHE STRING "A number that selects a sample of the slow checks; empty selects all")
set(SEGLENS_TEST_PREFIX "" CACHE STRING "What the names of all tests begin with")

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)

find_program(SEGLENS_CCACHE ccache)
if(SEGLENS_QUICK_TOOLS AND SEGLENS_CCACHE)
  # With paths relative to the checkout, all checkouts share the cache.
  set(CMAKE_CXX_COMPILER_LAUNCHER env CCACHE_BASEDIR=${PROJECT_SOURCE_DIR} CCACHE_NOHASHDIR=1
    CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_ctime,include_file_mtime ${SEGLENS_CCACHE})
endif()

include(packaging/units.cmake)

set(SEGLENS_STANDARD_HEADERS
  <algorithm> <array> <charconv> <chrono> <cmath> <deque> <filesystem> <functional> <map> <memory> <mutex> <numeric>
  <optional> <set> <span> <stop_token> <string> <unordered_map> <variant> <vector>)
# Qt's keyword "slots" would clash with the slots of an index in core's headers. These are options, not definitions,
# so that only the compiler sees them: moc would lose all signals.
set(SEGLENS_QT_KEYWORDS -DQT_NO_KEYWORDS -Dsignals=Q_SIGNALS -Demit=Q_EMIT)

# What every target of the project is compiled with.
add_library(seglens_options INTERFACE)
target_include_directories(seglens_options INTERFACE ${PROJECT_SOURCE_DIR})
target_compile_options(seglens_options INTERFACE
  -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wsign-conversion -Wnon-virtual-dtor -Wold-style-cast
  $<$<BOOL:${SEGLENS_WERROR}>:-Werror>
  -ffile-prefix-map=${PROJECT_SOURCE_DIR}/=
  # GCC's garbage collection frees little in a large unit, so it begins later.
  $<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=524288>
  # The manual and the translations are embedded as long strings.
  $<$<CXX_COMPILER_ID:Clang>:-Wno-overlength-strings>
  # Clang would blame us for the deprecated function that std::stable_sort of libstdc++ 12 calls.
  $<$<CXX_COMPILER_ID:Clang>:-U__DEPRECATED>
  # Otherwise a precompiled header from the compiler cache is rejected for the times of its files.
  "$<$<CXX_COMPILER_ID:Clang>:SHELL:-Xclang -fno-pch-timestamp>"
  # In a unity build GCC takes every source file for a header.
  $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
target_compile_definitions(seglens_options INTERFACE QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII QT_NO_FOREACH)
if(SEGLENS_SANITIZE)
  set(sanitizer_options -fsanitize=${SEGLENS_SANITIZE} -fno-sanitize-recover=all -fno-omit-frame-pointer)
  # These checks take a quarter of the compile time. The code makes no aligned access through a cast pointer, and
  # the address sanitizer notices most of the rest.
  if(NOT SEGLENS_FUZZ)
    list(APPEND sanitizer_options -fno-sanitize=alignment,null,object-size,vptr)
  endif()
  set(in_tests $<STREQUAL:$<TARGET_PROPERTY:SOURCE_DIR>,${PROJECT_SOURCE_DIR}/tests>)
  list(APPEND sanitizer_options $<${in_tests}:-fno-sanitize=pointer-overflow>)
  # GCC 12 sees uninitialized values in sanitized moves of std::variant and std::optional where there are none.
  list(APPEND sanitizer_options $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)

  # In a release build only the product gets sanitizers, assertions and line numbers. The suites are compiled as they
  # are without sanitizers, and so come from the compiler cache. So do the units outside a sample, of which
  # packaging/units.cmake takes care.
  if(CMAKE_BUILD_TYPE STREQUAL Release)
    set(SEGLENS_SANITIZER_OPTIONS -Og -g1 -UNDEBUG ${sanitizer_options})
    set(is_suite $<BOOL:$<TARGET_PROPERTY:SEGLENS_TEST_CODE>>)
    set(is_sampled $<BOOL:$<TARGET_PROPERTY:SEGLENS_SAMPLES_UNITS>>)
    set(sanitizer_options "$<$<NOT:$<OR:${is_suite},${is_sampled}>>:${SEGLENS_SANITIZER_OPTIONS}>")
  endif()
  target_compile_options(seglens_options INTERFACE "${sanitizer_options}")
  target_link_options(seglens_options INTERFACE -fsanitize=${SEGLENS_SANITIZE})
endif()
find_program(SEGLENS_MOLD mold)
if(SEGLENS_QUICK_TOOLS AND SEGLENS_MOLD)
  target_link_options(seglens_options INTERFACE -fuse-ld=mold)
endif()

add_subdirectory(core)
if(SEGLENS_GUI)
  find_package(Qt6 6.4 REQUIRED COMPONENTS Core Gui Widgets Concurrent Charts Svg LinguistTools)
  add_subdirectory(ui)
endif()
add_subdirectory(app)
if(SEGLENS_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
if(PROJECT_IS_TOP_LEVEL)
  add_subdirectory(packaging)
endif()
