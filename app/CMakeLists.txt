file(GLOB_RECURSE SEGLENS_CLI_SOURCES CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/cli/*.cpp)
list(FILTER SEGLENS_CLI_SOURCES EXCLUDE REGEX "_main\\.cpp$")
find_package(CLI11 REQUIRED)
find_package(fmt REQUIRED)
add_library(seglens_cli STATIC ${SEGLENS_CLI_SOURCES})
seglens_units(cli <fmt/format.h>)
# CLI11 is slow to compile, and the one file that includes it rarely changes.
set_source_files_properties(cli/session/cli_arguments.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_link_libraries(seglens_cli PUBLIC seglens_core PRIVATE CLI11::CLI11 fmt::fmt)
add_executable(seglens cli/cli_main.cpp)
target_link_libraries(seglens PRIVATE seglens_cli)

# The man page and the shell completions are generated from the tables of commands and options.
add_executable(seglens_docs cli/docs_main.cpp)
target_link_libraries(seglens_docs PRIVATE seglens_cli)
set(share ${PROJECT_BINARY_DIR}/share)
add_custom_command(TARGET seglens_docs POST_BUILD
  COMMAND ${CMAKE_COMMAND} -E make_directory ${share}/man ${share}/completions
  COMMAND seglens_docs ${share}
  VERBATIM)
if(NOT CMAKE_CROSSCOMPILING)
  add_dependencies(seglens seglens_docs)
endif()

if(SEGLENS_GUI)
  add_executable(seglens-gui gui/gui_main.cpp)
  target_link_libraries(seglens-gui PRIVATE seglens_ui)
endif()
