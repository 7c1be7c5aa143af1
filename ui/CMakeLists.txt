file(GLOB_RECURSE SEGLENS_UI_SOURCES CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp ${CMAKE_CURRENT_SOURCE_DIR}/*.h)
qt_add_library(seglens_ui STATIC ${SEGLENS_UI_SOURCES} ${PROJECT_SOURCE_DIR}/resources/resources.qrc)
set_target_properties(seglens_ui PROPERTIES AUTOMOC ON AUTORCC ON)
target_link_libraries(seglens_ui PUBLIC seglens_core Qt6::Widgets Qt6::Concurrent Qt6::Charts Qt6::Svg Qt6::PrintSupport)
# Where the demo partition is when the program runs from its build tree.
set_source_files_properties(document/demo.cpp PROPERTIES COMPILE_DEFINITIONS
  SEGLENS_DEMO_SOURCE="${PROJECT_SOURCE_DIR}/resources/demo")
# Qt's keyword "slots" would clash with the slots of an index in core's headers. The compiler alone is told: moc loses
# all signals when it is.
target_compile_options(seglens_ui PUBLIC "SHELL:-include ${CMAKE_CURRENT_SOURCE_DIR}/keywords.h")

# The catalogues. `cmake --build --preset dev --target translations` brings them up to date with the sources: all
# sentences for Chinese; for English those of the window that have a count (core has its own forms for one and many).
# Sentences of core are marked with CORE_TEXT and CORE_TEXT_N (core/base/text.h).
set(SEGLENS_CHINESE ${PROJECT_SOURCE_DIR}/resources/i18n/app_zh_CN.ts)
set(SEGLENS_ENGLISH ${PROJECT_SOURCE_DIR}/resources/i18n/app_en.ts)
set(SEGLENS_LUPDATE Qt6::lupdate -silent -no-obsolete -I ${PROJECT_SOURCE_DIR} -extensions h,cpp
  -locations none -no-ui-lines
  -tr-function-alias QT_TRANSLATE_NOOP+=CORE_TEXT -tr-function-alias QT_TRANSLATE_N_NOOP+=CORE_TEXT_N)
add_custom_target(translations
  COMMAND ${SEGLENS_LUPDATE} ${PROJECT_SOURCE_DIR}/core ${PROJECT_SOURCE_DIR}/ui -ts ${SEGLENS_CHINESE}
  COMMAND ${SEGLENS_LUPDATE} -pluralonly ${PROJECT_SOURCE_DIR}/ui -ts ${SEGLENS_ENGLISH}
  VERBATIM)
qt_add_lrelease(seglens_ui TS_FILES ${SEGLENS_CHINESE} ${SEGLENS_ENGLISH} QM_FILES_OUTPUT_VARIABLE SEGLENS_QM_FILES)
qt_add_resources(seglens_ui "translations" PREFIX "/i18n" BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${SEGLENS_QM_FILES})
