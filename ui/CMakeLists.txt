file(GLOB_RECURSE SEGLENS_UI_SOURCES CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp ${CMAKE_CURRENT_SOURCE_DIR}/*.h)
list(FILTER SEGLENS_UI_SOURCES EXCLUDE REGEX "/document/demo\\.cpp$")
qt_add_library(seglens_ui STATIC ${SEGLENS_UI_SOURCES})
# AUTOMOC would have moc parse Qt's headers once for each of ours, which takes half a minute and adds nothing.
file(GLOB_RECURSE headers CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.h)
foreach(header IN LISTS headers)
  set(moc ${CMAKE_CURRENT_BINARY_DIR}/${header}.moc.cpp)
  cmake_path(GET moc PARENT_PATH folder)
  file(MAKE_DIRECTORY ${folder})
  add_custom_command(OUTPUT ${moc}
    COMMAND Qt6::moc --no-notes -f ui/${header} ${CMAKE_CURRENT_SOURCE_DIR}/${header} -o ${moc}
    DEPENDS ${header} VERBATIM)
  list(APPEND mocs ${moc})
endforeach()
target_sources(seglens_ui PRIVATE ${mocs})
add_custom_target(seglens_ui_mocs DEPENDS ${mocs}) # so that moc, and with it the compiler, need not wait for core
add_dependencies(seglens_ui seglens_ui_mocs)
target_link_libraries(seglens_ui PUBLIC seglens_core Qt6::Widgets Qt6::Concurrent Qt6::Charts Qt6::Svg)
target_compile_options(seglens_ui PUBLIC ${SEGLENS_QT_KEYWORDS})
# None of our own headers may be precompiled. The compiler cache can return the result of another checkout, and GCC then
# takes that checkout's header and ours for two files.
seglens_units(ui
  <QAccessible> <QApplication> <QBoxLayout> <QClipboard> <QFileDialog> <QHeaderView> <QKeyEvent> <QLabel> <QLineEdit>
  <QMenu> <QPainter> <QPushButton> <QScrollBar> <QStackedWidget> <QStyledItemDelegate> <QTableView> <QtConcurrent>)

# Where the demo partition is when the program runs from its build tree. The file is compiled alone, because this path
# would keep a whole unit out of the compiler cache of other checkouts.
target_sources(seglens_ui PRIVATE document/demo.cpp)
set_source_files_properties(document/demo.cpp PROPERTIES COMPILE_DEFINITIONS
  SEGLENS_DEMO_SOURCE="${PROJECT_SOURCE_DIR}/resources/demo")
file(GLOB icons CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/icons/*.svg)
qt_add_resources(seglens_ui "icons" PREFIX "/" BASE ${PROJECT_SOURCE_DIR}/resources FILES ${icons})

# The catalogues. `cmake --build --preset dev --target translations` brings them up to date with the sources: all
# sentences for Chinese; for English those of the window that have a count (core has its own forms for one and many).
set(SEGLENS_CHINESE ${PROJECT_SOURCE_DIR}/resources/i18n/app_zh_CN.ts)
set(SEGLENS_ENGLISH ${PROJECT_SOURCE_DIR}/resources/i18n/app_en.ts)
add_custom_target(translations
  COMMAND ${PROJECT_SOURCE_DIR}/packaging/collect-sentences $<TARGET_FILE:Qt6::lupdate> ${SEGLENS_CHINESE}
  COMMAND Qt6::lupdate -silent -no-obsolete -I ${PROJECT_SOURCE_DIR} -extensions h,cpp -locations none -no-ui-lines
    -pluralonly ${PROJECT_SOURCE_DIR}/ui -ts ${SEGLENS_ENGLISH}
  VERBATIM)
qt_add_lrelease(seglens_ui TS_FILES ${SEGLENS_CHINESE} ${SEGLENS_ENGLISH} QM_FILES_OUTPUT_VARIABLE SEGLENS_QM_FILES)
qt_add_resources(seglens_ui "translations" PREFIX "/i18n" BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${SEGLENS_QM_FILES})
