#pragma once
// A stored result does not name the variant that made a finding, so a merge recognises it by its English words. These
// are the words that Seglens has ever stored. They are kept apart from the catalogue, so that rewording a row does not
// change how earlier results merge. A new wording is added here, and none is ever changed or removed.

#include <string>
#include <string_view>

#include "core/diagnosis/catalogue/check_row.h"

namespace core {

/// Returns the traits that the variant with this title adds to its row. Findings are grouped by them.
Traits traitsOfStoredTitle(std::string_view id, std::string_view title);

/// Whether this fix of replica-absent is the one that leaves the replica to be fetched again.
bool isStoredFixByFetching(std::string_view how);

/// Results up to 0.9.0 quote a malformed file after certain words, and a record may have overwritten that file.
std::string withoutQuoteOfFile(std::string sentence);

} // namespace core
