# Prints ratios; decides nothing. The test only shows that it still runs.
find_package(CLI11 REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(BENCH_CODECS REQUIRED IMPORTED_TARGET liblz4 libzstd libisal zlib)
find_library(SNAPPY_LIBRARY snappy REQUIRED)
find_library(SIMDJSON_LIBRARY simdjson REQUIRED)

file(GLOB BENCH_SOURCES CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp ${CMAKE_CURRENT_SOURCE_DIR}/*.h)
set(BENCH_BUILDERS batch_builder.cpp bytes.cpp partition_builder.cpp segment_builder.cpp)
list(TRANSFORM BENCH_BUILDERS PREPEND ${PROJECT_SOURCE_DIR}/tests/support/)
add_executable(seglens_bench ${BENCH_SOURCES} ${BENCH_BUILDERS} ${PROJECT_SOURCE_DIR}/tests/living/living_broker.cpp)
seglens_unit_per_folder(seglens_bench)
target_link_libraries(seglens_bench PRIVATE
  seglens_core seglens_test_paths CLI11::CLI11 fmt::fmt PkgConfig::BENCH_CODECS ${SNAPPY_LIBRARY} ${SIMDJSON_LIBRARY})
if(TARGET io_faults)
  add_dependencies(seglens_bench io_faults)
endif()

if("bench" MATCHES "${SEGLENS_SUITES}" AND NOT SEGLENS_SANITIZE)
  seglens_add_test(bench.runs $<TARGET_FILE:seglens_bench> --size 4 --repeats 1
    --seglens $<TARGET_FILE:seglens> --against $<TARGET_FILE:seglens>)
else()
  set_target_properties(seglens_bench PROPERTIES EXCLUDE_FROM_ALL ON)
endif()

# A program of its own, because Qt would count towards the peak memory of seglens_bench's children.
if(SEGLENS_GUI)
  add_executable(seglens_window_bench window/window_bench.cpp window/fault_pages.cpp window/difference.cpp
    measure.cpp reading.cpp workload.cpp)
  seglens_unit_per_folder(seglens_window_bench)
  target_link_libraries(seglens_window_bench PRIVATE seglens_ui seglens_test_support CLI11::CLI11)
  if(TEST ${SEGLENS_TEST_PREFIX}bench.runs)
    seglens_add_test(bench.window_runs $<TARGET_FILE:seglens_window_bench> --size 4 --repeats 1)
  else()
    set_target_properties(seglens_window_bench PROPERTIES EXCLUDE_FROM_ALL ON)
  endif()
endif()
