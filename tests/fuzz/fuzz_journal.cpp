// The journal of a repair, which another program may have written over.

#include <algorithm>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "core/base/checksum.h"
#include "core/change/journal.h"
#include "tests/fuzz/fuzz.h"

namespace {

std::optional<core::Journal> parsed(const std::string& text)
{
    return core::parseJournal(std::as_bytes(std::span(text)));
}

void requireRoundTrip(const std::optional<core::Journal>& journal)
{
    fuzz::require(!journal || journal == parsed(core::journalText(*journal)),
                  "a journal that is written reads the same");
}

} // namespace

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const std::string text(data, data + size);
    const auto direct = parsed(text);
    requireRoundTrip(direct);
    nlohmann::json whole = nlohmann::json::parse(text, nullptr, false);
    fuzz::require(!direct || whole.is_object(), "a journal is a JSON object");
    const bool mayBeDeep = std::ranges::count(text, '[') + std::ranges::count(text, '{') > 500; // dump() is recursive
    if (!whole.is_object() || mayBeDeep) {
        return 0;
    }
    // Hardly any mutation would get past the checksum.
    const std::string change = whole["change"].dump();
    whole["crc32c"] = fmt::format("{:08x}", core::crc32c(std::as_bytes(std::span(change))));
    const auto journal = parsed(whole.dump());
    fuzz::require(journal == parsed(whole.dump(1)), "indentation does not matter");
    fuzz::require(!direct || direct == journal, "the scanner agrees with the library");
    requireRoundTrip(journal);
    if (journal) {
        core::recordOf("journal.json", *journal);
    }
    return 0;
}
