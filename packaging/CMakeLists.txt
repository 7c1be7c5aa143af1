# What `cmake --install` puts where, and two Debian packages of it: seglens runs on a broker's host, without Qt.
include(GNUInstallDirs)

install(TARGETS seglens RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT cli)
foreach(file
    "man/seglens.1;${CMAKE_INSTALL_MANDIR}/man1;seglens.1"
    "completions/seglens.bash;${CMAKE_INSTALL_DATADIR}/bash-completion/completions;seglens"
    "completions/seglens.zsh;${CMAKE_INSTALL_DATADIR}/zsh/vendor-completions;_seglens"
    "completions/seglens.fish;${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d;seglens.fish")
  list(GET file 0 source)
  list(GET file 1 directory)
  list(GET file 2 name)
  install(FILES ${PROJECT_BINARY_DIR}/share/${source} DESTINATION ${directory} RENAME ${name} COMPONENT cli)
endforeach()
install(FILES copyright ${PROJECT_SOURCE_DIR}/LICENSE ${PROJECT_SOURCE_DIR}/CHANGELOG.md
  DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/seglens COMPONENT cli)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/resources/demo ${PROJECT_SOURCE_DIR}/resources/cases
  DESTINATION ${CMAKE_INSTALL_DATADIR}/seglens COMPONENT cli)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/resources/demo-cluster DESTINATION ${CMAKE_INSTALL_DATADIR}/seglens COMPONENT gui)
install(FILES ${PROJECT_SOURCE_DIR}/resources/output.schema.json check-cluster.yml
  DESTINATION ${CMAKE_INSTALL_DATADIR}/seglens COMPONENT cli)
install(PROGRAMS seglens-collect seglens-replay DESTINATION ${CMAKE_INSTALL_DATADIR}/seglens COMPONENT cli)
install(PROGRAMS seglens-replay DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT cli) # the steps print it by its name

if(TARGET seglens-gui)
  install(TARGETS seglens-gui RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT gui)
  install(FILES copyright DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/seglens-gui COMPONENT gui)
  install(FILES seglens-gui.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1 COMPONENT gui)
  install(FILES seglens.desktop DESTINATION ${CMAKE_INSTALL_DATADIR}/applications COMPONENT gui)
  install(FILES seglens.metainfo.xml DESTINATION ${CMAKE_INSTALL_DATADIR}/metainfo COMPONENT gui)
  install(FILES seglens-mime.xml DESTINATION ${CMAKE_INSTALL_DATADIR}/mime/packages RENAME seglens.xml COMPONENT gui)
  install(FILES ${PROJECT_SOURCE_DIR}/resources/icons/seglens.svg
    DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps COMPONENT gui)
endif()

# The number of commits makes a later build an upgrade. Both are those of the last run of cmake.
execute_process(COMMAND git -C ${PROJECT_SOURCE_DIR} rev-list --count HEAD
  OUTPUT_VARIABLE commits OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
execute_process(COMMAND git -C ${PROJECT_SOURCE_DIR} rev-parse --short HEAD
  OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
set(CPACK_DEBIAN_PACKAGE_VERSION ${PROJECT_VERSION})
if(commit AND EXISTS ${PROJECT_SOURCE_DIR}/.git)
  string(APPEND CPACK_DEBIAN_PACKAGE_VERSION +${commits}.g${commit})
endif()

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME seglens)
set(CPACK_PACKAGE_VENDOR "The Seglens contributors")
set(CPACK_PACKAGE_CONTACT "The Seglens contributors <seglens@localhost>")
set(CPACK_PACKAGE_FILE_NAME seglens-${PROJECT_VERSION})
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_COMPONENTS_ALL cli)
if(TARGET seglens-gui)
  list(APPEND CPACK_COMPONENTS_ALL gui)
endif()
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION utils)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_CLI_PACKAGE_NAME seglens)
set(CPACK_DEBIAN_CLI_PACKAGE_SUGGESTS python3-confluent-kafka) # for seglens-replay
set(CPACK_COMPONENT_CLI_DESCRIPTION "Inspect, check and repair Apache Kafka partition files
 Reads the files directly, without a broker or JVM. Supports Kafka 0.8 to 4.x.")
set(CPACK_DEBIAN_GUI_PACKAGE_NAME seglens-gui)
set(CPACK_DEBIAN_GUI_PACKAGE_DEPENDS "seglens (= ${CPACK_DEBIAN_PACKAGE_VERSION}), qt6-qpa-plugins, qt6-svg-plugins | libqt6svg6 (<< 6.6), qt6-translations-l10n, fonts-dejavu-core")
set(CPACK_DEBIAN_GUI_PACKAGE_RECOMMENDS "qt6-wayland, fonts-noto-cjk")
set(CPACK_COMPONENT_GUI_DESCRIPTION "Desktop explorer for the files of Apache Kafka partitions
 Shows batches, records, indexes and bytes, what is wrong with them and what the broker will do about it.")
include(CPack)
