# Each tst_NAME.cpp below an area's folder is a Qt Test suite. An area's suites are linked into one program,
# tests/AREA_tests, and CTest runs `AREA_tests NAME` as the test AREA.NAME.
#
# Several suites are compiled as one translation unit: first their headers, then each file in a namespace of its own,
# which keeps their helpers and their main() functions apart.
set(SEGLENS_SUITES "." CACHE STRING "Build only the suites whose AREA.NAME matches this regular expression")
# Each unit instantiates much the same templates, so few large ones build fastest. Memory sets the limit.
set(SEGLENS_SUITES_PER_UNIT 36)
if(SEGLENS_LARGE_UNITS AND CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  set(SEGLENS_SUITES_PER_UNIT 120)
endif()

function(seglens_suite_name source result)
  string(REGEX REPLACE "^.*/tst_(.*)\\.cpp$" "\\1" name ${source})
  set(${result} ${name} PARENT_SCOPE)
endfunction()

# Adds one translation unit with the suites ARGN to a target.
function(seglens_suite_unit target unit)
  get_filename_component(folder ${unit} DIRECTORY)
  set(mocs)
  foreach(source IN LISTS ARGN)
    seglens_suite_name(${source} name)
    set(moc ${folder}/tst_${name}.moc)
    add_custom_command(OUTPUT ${moc} COMMAND Qt6::moc -i ${source} -o ${moc} DEPENDS ${source} VERBATIM)
    list(APPEND mocs ${moc})
  endforeach()
  set(script ${CMAKE_CURRENT_SOURCE_DIR}/suite_unit.cmake)
  add_custom_command(OUTPUT ${unit}
    COMMAND ${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR} -DUNIT=${unit} "-DSOURCES=${ARGN}" -P ${script}
    DEPENDS ${ARGN} ${mocs} ${script}
    VERBATIM)
  target_sources(${target} PRIVATE ${unit})

  # Without a target of their own, these commands, and with them the compiler, would wait for all libraries.
  cmake_path(GET unit STEM stem)
  add_custom_target(${target}_${stem} DEPENDS ${unit})
  add_dependencies(${target} ${target}_${stem})
endfunction()

function(seglens_suite_tests area name)
  set(command $<TARGET_FILE:${area}_tests> ${name})
  seglens_add_test(${area}.${name} ${command})
  if(";${SEGLENS_ROOT_TESTS}" MATCHES ";${area}[.]${name} ([^;]+)")
    separate_arguments(functions UNIX_COMMAND "${CMAKE_MATCH_1}")
    seglens_add_test(root.${area}.${name} ${command} ${functions})
  endif()
endfunction()

# seglens_suites(AREA [LIBRARY...])
function(seglens_suites area)
  set(target ${area}_tests)
  set(generated ${CMAKE_CURRENT_BINARY_DIR}/${area})
  file(MAKE_DIRECTORY ${generated})
  add_executable(${target} $<TARGET_OBJECTS:seglens_suites_main>)
  set_target_properties(${target} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/tests)
  target_include_directories(${target} PRIVATE ${generated})
  seglens_test_program(${target} ${ARGN})
  add_dependencies(suites ${target})

  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${area}/tst_*.cpp)
  set(units)
  set(count 0)
  foreach(source IN LISTS sources)
    seglens_suite_name(${source} name)
    if("${area}.${name}" MATCHES "${SEGLENS_SUITES}")
      math(EXPR unit "${count} / ${SEGLENS_SUITES_PER_UNIT}")
      math(EXPR count "${count} + 1")
      list(APPEND units ${unit})
      list(APPEND sources_${unit} ${source})
      seglens_suite_tests(${area} ${name})
    endif()
  endforeach()
  list(REMOVE_DUPLICATES units)
  foreach(unit IN LISTS units)
    seglens_suite_unit(${target} ${generated}/suites_${unit}.cpp ${sources_${unit}})
  endforeach()
endfunction()
