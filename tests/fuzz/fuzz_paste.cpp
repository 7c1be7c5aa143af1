// What is sent in place of a binary file: pasted hex and base64, and files that were converted like text.

#include "core/storage/input/pasted_bytes.h"
#include "core/storage/input/text_conversion.h"
#include "tests/fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const core::Bytes bytes(reinterpret_cast<const std::byte*>(data), size);
    const std::vector<std::byte> pasted = core::pastedBytes(core::textOf(bytes));
    fuzz::require(pasted.size() <= core::kMaxPastedBytes, "a paste is bounded");
    core::beginsLikeBatch(pasted);
    core::isDumpText(core::textOf(bytes));

    core::mayBeConverted(bytes);
    core::conversionOfLog(bytes);
    core::conversionOfArchive(bytes);
    fuzz::require(core::bannerBytes(bytes) <= size, "a banner lies inside its file");
    return 0;
}
