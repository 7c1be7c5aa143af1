# Writes OUTPUT, the source of chineseCatalogue(), from the context "core" of the Qt Linguist file CATALOGUE. It needs
# no Qt, and relies on lupdate, which begins each element on a line of its own.
file(READ ${CATALOGUE} text)
string(FIND "${text}" "<name>core</name>" start)
string(SUBSTRING "${text}" ${start} -1 text)
string(FIND "${text}" "</context>" length)
string(SUBSTRING "${text}" 0 ${length} text)

# Each message becomes a row of two raw strings. Chinese has one form for all counts.
string(REGEX REPLACE "<name>core</name>|\n *(</?message[^>]*>|<[a-z]*comment>[^<]*</[a-z]*comment>)" ""
  text "${text}")
string(REGEX REPLACE "\n *<numerusform>([^<]*)</numerusform>\n *" "\\1" text "${text}")
string(REGEX REPLACE "<translation type=\"unfinished\">[^<]*" "<translation>" text "${text}")
string(REGEX REPLACE "<source>([^<]*)</source>\n *<translation>([^<]*)</translation>"
  "{R\"ts(\\1)ts\", R\"ts(\\2)ts\"}," rows "${text}")

string(REPLACE "&lt;" "<" rows "${rows}")
string(REPLACE "&gt;" ">" rows "${rows}")
string(REPLACE "&quot;" "\"" rows "${rows}")
string(REPLACE "&apos;" "'" rows "${rows}")
string(REPLACE "&amp;" "&" rows "${rows}")

file(WRITE ${OUTPUT} "#include \"core/report/text/chinese_catalogue.h\"
std::span<const core::CatalogueEntry> core::chineseCatalogue()
{
    static constexpr CatalogueEntry kEntries[] = {${rows}};
    return kEntries;
}
")
