#pragma once
// The Chinese sentences of core, as a table that the build makes from the Qt Linguist file (embed_catalogue.cmake).

#include <span>

namespace core {

struct CatalogueEntry {
    const char* english; // of a sentence with a count, the plural
    const char* chinese; // empty if it is not translated yet
};

std::span<const CatalogueEntry> chineseCatalogue();

} // namespace core
