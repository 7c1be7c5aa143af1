# Each fuzz_NAME.cpp feeds arbitrary bytes to one part of core. The fuzz preset makes a libFuzzer program of it:
#     build/fuzz/fuzz/fuzz_log -max_len=65536 /tmp/found tests/fuzz/corpus/log
# The other presets link a main that replays the corpus, with cuts and flips, as the test fuzz.NAME.
file(GLOB FUZZ_SOURCES CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/fuzz_*.cpp)
add_custom_target(fuzzers)
# The loops are in core. Linked after seglens_options, this level wins both in the programs and in their precompiled
# header, which clang rejects if the two differ.
add_library(seglens_unoptimized INTERFACE)
target_compile_options(seglens_unoptimized INTERFACE -O0)
add_library(seglens_fuzz_replay OBJECT EXCLUDE_FROM_ALL replay_main.cpp)
target_link_libraries(seglens_fuzz_replay PRIVATE seglens_options fmt::fmt PUBLIC seglens_unoptimized)
target_precompile_headers(seglens_fuzz_replay PRIVATE ${SEGLENS_STANDARD_HEADERS} <fmt/format.h>)
foreach(source IN LISTS FUZZ_SOURCES)
  get_filename_component(target ${source} NAME_WE)
  string(REGEX REPLACE "^fuzz_" "" name ${target})
  add_executable(${target} ${source})
  target_link_libraries(${target} PRIVATE seglens_core)
  set_target_properties(${target} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/fuzz)
  add_dependencies(fuzzers ${target})
  if(SEGLENS_FUZZ)
    target_link_options(${target} PRIVATE -fsanitize=fuzzer)
  else()
    target_link_libraries(${target} PRIVATE seglens_fuzz_replay fmt::fmt)
    target_precompile_headers(${target} REUSE_FROM seglens_fuzz_replay)
    seglens_add_test(fuzz.${name} $<TARGET_FILE:${target}> ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${name})
  endif()
endforeach()
target_link_libraries(fuzz_directory PRIVATE seglens_cli)
target_link_libraries(fuzz_journal PRIVATE fmt::fmt nlohmann_json::nlohmann_json)
