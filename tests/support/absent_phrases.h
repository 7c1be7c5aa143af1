#pragma once
// A test that says "the answer does not contain this phrase" can no longer fail once the phrase has been reworded.
// This finds such checks in the sources, so that they are reworded together with the message.

#include <string>
#include <string_view>
#include <vector>

#include "tests/support/source_rules.h"

namespace test {

/// One sentence for each assertion that a phrase is absent although nothing could produce it. A phrase can be produced
/// if it occurs in a string of the product, in `resources` (translations and lessons), or in a string that a test
/// feeds in or expects. Numbers in it are ignored, because the product fills them in.
std::vector<std::string> absenceChecksThatCannotFail(const std::vector<SourceFile>& files, std::string_view resources);

} // namespace test
