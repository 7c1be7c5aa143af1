// Settings files, and the numbers, times, versions and hex that people type.

#include "core/base/typed_value.h"
#include "core/format/java_text.h"
#include "core/records/query/pattern.h"
#include "core/storage/settings/settings.h"
#include "tests/fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const std::string_view text = core::textOf(fuzz::bytesOf(data, size));
    if (const auto number = core::parseTypedNumber(text)) {
        fuzz::require(core::parseTypedNumber(std::to_string(*number)) == number, "a number reads the same again");
    }
    core::parseTypedTime(text);
    core::parseTypedRelease(text);
    core::parseHexBytes(text);
    core::Settings settings;
    static_cast<void>(core::readConfigFile(settings, text));
    return 0;
}
