# Writes OUTPUT, a source file with the Markdown pages of DOCS. It includes only one small header, so a change to the
# manual compiles in a moment.
file(GLOB pages ${DOCS}/*.md)
set(rows "")
foreach(page IN LISTS pages)
  cmake_path(GET page STEM LAST_ONLY name)
  file(READ ${page} text)
  string(APPEND rows "{\"${name}\", R\"markdown(${text})markdown\"},\n")
endforeach()
file(WRITE ${OUTPUT} "#include \"core/report/manual/pages.h\"
static const core::ManualPage kPages[] = {\n${rows}};
std::span<const core::ManualPage> core::${FUNCTION}() { return kPages; }\n")
