file(GLOB_RECURSE SEGLENS_CLI_SOURCES CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/cli*.cpp)
list(FILTER SEGLENS_CLI_SOURCES EXCLUDE REGEX "cli_main\\.cpp$")
find_package(CLI11 REQUIRED)
find_package(fmt REQUIRED)
find_package(nlohmann_json REQUIRED)
add_library(seglens_cli STATIC ${SEGLENS_CLI_SOURCES})
target_link_libraries(seglens_cli PUBLIC seglens_core PRIVATE CLI11::CLI11 fmt::fmt nlohmann_json::nlohmann_json)
add_executable(seglens cli/cli_main.cpp)
target_link_libraries(seglens PRIVATE seglens_cli)

# Writes shell completions and the man page anew from the tables of commands and options.
add_executable(seglens_docs EXCLUDE_FROM_ALL cli/docs_main.cpp)
target_link_libraries(seglens_docs PRIVATE seglens_cli)
add_custom_target(docs COMMAND seglens_docs ${PROJECT_SOURCE_DIR}/packaging VERBATIM)

if(SEGLENS_GUI)
  add_executable(seglens-gui gui/gui_main.cpp)
  target_link_libraries(seglens-gui PRIVATE seglens_ui)
endif()
