# The builders are compiled again, because the simulator needs them optimized and without Qt.
add_executable(seglens_simulator simulator_main.cpp audit.cpp cluster.cpp faults.cpp files.cpp log.cpp log_files.cpp
  metadata.cpp operator.cpp script.cpp start.cpp ../support/batch_builder.cpp ../support/segment_builder.cpp)
seglens_unity(seglens_simulator)
set_target_properties(seglens_simulator PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/tests)
target_link_libraries(seglens_simulator PRIVATE seglens_cli fmt::fmt nlohmann_json::nlohmann_json)
target_compile_options(seglens_simulator PRIVATE $<$<CONFIG:Release>:-O1>)

file(GLOB scripts CONFIGURE_DEPENDS cases/*.txt)
set(open --open ${CMAKE_CURRENT_SOURCE_DIR}/open-seeds.txt)
add_test(NAME simulator.cases COMMAND seglens_simulator script ${scripts})
# Two halves, so that CTest can give the seeds to two cores.
add_test(NAME simulator.seeds.1 COMMAND seglens_simulator seeds 1 750 ${open})
add_test(NAME simulator.seeds.2 COMMAND seglens_simulator seeds 751 750 ${open})
add_test(NAME simulator.program
  COMMAND seglens_simulator seeds 1 100 ${open} --program $<TARGET_FILE:seglens> --dir ${CMAKE_CURRENT_BINARY_DIR}/disk)
add_test(NAME simulator.real_starts
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/real_starts $<TARGET_FILE:seglens_simulator> ${PROJECT_SOURCE_DIR}/tests/data)
foreach(name cases seeds.1 seeds.2 program real_starts)
  seglens_test_environment(simulator.${name})
endforeach()
set_tests_properties(simulator.seeds.1 simulator.seeds.2 PROPERTIES COST 100)
