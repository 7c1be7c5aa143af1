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
# `packaging/dev slow` tries the first fifth of the seeds, and with --full all.
seglens_add_test(simulator.seeds.1 ${simulator} seeds 1 300 ${open})
seglens_add_test(simulator.seeds.2 ${simulator} seeds 301 1200 ${open})
set_property(TEST ${SEGLENS_TEST_PREFIX}simulator.seeds.2 PROPERTY LABELS full)
seglens_add_test(simulator.program ${simulator} seeds 1 100 ${open} --program $<TARGET_FILE:seglens> --dir disk)
seglens_add_test(simulator.real_starts
  ${CMAKE_CURRENT_SOURCE_DIR}/real_starts ${simulator} ${PROJECT_SOURCE_DIR}/tests/data)
