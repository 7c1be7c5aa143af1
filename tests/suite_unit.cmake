# Writes the translation unit UNIT for the suites SOURCES (see suites.cmake).
# QCOMPARE on a JSON value tries a conversion to qfloat16, which <QTest> only declares.
set(includes "#include <QFloat16>" "#include <QTest>" "#include <memory>" "#include \"tests/suites.h\"")
set(suites "")
get_filename_component(folder ${UNIT} DIRECTORY)
foreach(source IN LISTS SOURCES)
  get_filename_component(stem ${source} NAME_WE)
  file(READ ${source} text)
  set(moc "") # its headers depend on the version of Qt; the linter has none
  if(EXISTS ${folder}/${stem}.moc)
    file(READ ${folder}/${stem}.moc moc)
  endif()
  string(REGEX MATCHALL "\n#include (<[^>]+>|\"[^\"]+\\.h\")" own "\n${text}\n${moc}")
  list(APPEND includes ${own})
  string(REGEX REPLACE "^tst_" "" name ${stem})
  file(RELATIVE_PATH path ${ROOT} ${source})
  string(APPEND suites
    "namespace ${stem} {\n#include \"${path}\"\nconst test::Suite kThisSuite(\"${name}\", main);\n}\n")
endforeach()
list(REMOVE_DUPLICATES includes)
list(JOIN includes "\n" includes)
file(WRITE ${UNIT} "${includes}\n\n${suites}")
