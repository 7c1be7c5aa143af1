#include "core/format/values/binary_reader.h"

#include <algorithm>
#include <utility>

#include "core/base/escape.h"
#include "core/format/values/json_value.h"

namespace core {

namespace {

constexpr std::size_t kFewestTellingLetters = 3; // of names; random bytes have them in about 1 of 100,000 values

bool isLetterOfName(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
}

} // namespace

std::optional<std::uint64_t> readUnsignedOfSize(ByteCursor& cursor, std::size_t size)
{
    const std::optional<Bytes> bytes = cursor.read(size);
    if (!bytes) {
        return std::nullopt;
    }
    std::uint64_t number = 0;
    for (const std::byte byte : *bytes) {
        number = number << 8U | std::to_integer<std::uint64_t>(byte);
    }
    return number;
}

bool BinaryReader::stop(std::size_t start, Obstacle obstacle)
{
    stoppedAt_ = start;
    obstacle_ = obstacle;
    return false;
}

bool BinaryReader::writeString(std::size_t start, Bytes text)
{
    return writer_->string(textOf(text)) || stop(start, Obstacle::NotUtf8);
}

bool BinaryReader::beginContainer(std::size_t start, char bracket)
{
    // Keys within keys would double their backslashes at each level.
    if (isInKey_) {
        return stop(start, Obstacle::TypeWithoutJson);
    }
    writer_->put(bracket);
    return true;
}

bool BinaryReader::openMember(std::size_t start, Bytes name)
{
    const std::string_view text = textOf(name);
    if (!isUtf8(text)) {
        return stop(start, Obstacle::NotUtf8);
    }
    // Bytes that begin like an object by chance often have a control code in their first name.
    if (!hasReadValue_ && std::ranges::any_of(text, [](unsigned char c) { return c < ' '; })) {
        return stop(start);
    }

    const auto isLetterOrJoint = [](char c) { return isLetterOfName(c) || c == '-' || c == '.'; };
    if (!text.empty() && std::ranges::all_of(text, isLetterOrJoint)) {
        lettersOfNames_ += static_cast<std::size_t>(std::ranges::count_if(text, isLetterOfName));
        ++tellingNames_;
    }
    return writer_->openNamed(start, text);
}

bool BinaryReader::openMemberByKey(std::size_t start, const std::function<bool()>& readKey)
{
    std::string json;
    ValueWriter key(json, /*withNodes=*/true);
    ValueWriter* const outer = std::exchange(writer_, &key);
    isInKey_ = true;
    const bool wasRead = key.begin(0) && key.open(start) && readKey();
    isInKey_ = false;
    writer_ = outer;
    return wasRead && writer_->openNamed(start, JsonValue(key.json(), key.nodes()).text());
}

bool BinaryReader::close()
{
    writer_->close(pos(), "");
    hasReadValue_ = true;
    return true;
}

BinaryJsonOutcome BinaryReader::outcome(bool wasRootRead) const
{
    return {.isWhole = wasRootRead && cursor_.atEnd(),
            .obstacle = obstacle_,
            .stoppedAt = wasRootRead ? pos() : stoppedAt_,
            .hasNames = lettersOfNames_ >= kFewestTellingLetters};
}

} // namespace core
