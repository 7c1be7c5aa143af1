# Writes OUTPUT, a source file with the context "core" of the Qt Linguist file CATALOGUE. Needs no Qt.
file(READ ${CATALOGUE} text)
string(FIND "${text}" "<name>core</name>" start)
string(SUBSTRING "${text}" ${start} -1 text)
string(FIND "${text}" "</context>" length)
string(SUBSTRING "${text}" 0 ${length} text)
string(REPLACE "\n        <" "<" text "${text}")
file(WRITE ${OUTPUT} "namespace core { const char* chineseCatalogue() { return R\"ts(${text})ts\"; } }\n")
