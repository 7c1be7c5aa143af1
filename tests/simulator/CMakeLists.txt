# The builders are compiled again, because the simulator needs them optimized and without Qt.
add_executable(seglens_simulator simulator_main.cpp audit.cpp cluster.cpp faults.cpp files.cpp log.cpp log_files.cpp
  listed_records.cpp metadata.cpp operator.cpp script.cpp start.cpp ../support/batch_builder.cpp
  ../support/segment_builder.cpp)
seglens_unit_per_folder(seglens_simulator)
set_target_properties(seglens_simulator PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/tests)
target_link_libraries(seglens_simulator PRIVATE seglens_cli fmt::fmt nlohmann_json::nlohmann_json)
target_compile_options(seglens_simulator PRIVATE $<$<CONFIG:Release>:-O1>)

file(GLOB scripts CONFIGURE_DEPENDS cases/*.txt)
set(open --open ${CMAKE_CURRENT_SOURCE_DIR}/open-seeds.txt)
set(simulator $<TARGET_FILE:seglens_simulator>)
seglens_add_test(simulator.cases ${simulator} script ${scripts})

# A sample has one fifth of the seeds 1 to 1,500, and the real program gets the first 100 of that fifth.
set(first 1)
set(count 1500)
if(NOT SEGLENS_SAMPLE STREQUAL "")
  set(count 300)
  math(EXPR first "1 + ${SEGLENS_SAMPLE} % 5 * ${count}")
endif()
seglens_add_test(simulator.seeds ${simulator} seeds ${first} ${count} ${open})
set_property(TEST ${SEGLENS_TEST_PREFIX}simulator.seeds PROPERTY TIMEOUT 3600)
seglens_add_test(simulator.program
  ${simulator} seeds ${first} 100 ${open} --program $<TARGET_FILE:seglens> --dir disk)

seglens_add_test(root.simulator.refuses ${simulator} seeds 1 0)
set_property(TEST ${SEGLENS_TEST_PREFIX}root.simulator.refuses PROPERTY PASS_REGULAR_EXPRESSION "not do that as root")
seglens_add_test(simulator.real_starts
  ${CMAKE_CURRENT_SOURCE_DIR}/real_starts ${simulator} ${PROJECT_SOURCE_DIR}/tests/data)
