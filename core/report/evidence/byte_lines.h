#pragma once
// Lines of bytes beside what they are. The figures of logs, snapshots and checkpoint files are made of these.

#include "core/report/evidence/figure.h"
#include "core/report/text/payload_text.h"

namespace core {

inline constexpr std::size_t kBytesPerLine = 21; // a batch header up to the end of its CRC

/// The bytes of one field, or the word that masks them.
struct ByteCell {
    Text shown = {};
    std::size_t width = 0; // in bytes
    std::optional<ThemedColour> fill = {};
    bool isMask = false;
    bool isWrong = false;
};

struct ByteLine {
    enum class Kind : std::uint8_t { Plain, BatchHeader, Overwritten };
    Kind kind = Kind::Plain;
    Text position = {};
    std::vector<ByteCell> cells = {};
    Text skipped = {}; // instead of cells: "2,134 bytes"
    Text title = {};
    Text state = {};
    ThemedColour stateColour = kWrongBytes.foreground;
};

/// "00 37 9B"
Text spacedHex(Bytes bytes);

/// Whether payloads are hidden and this number is too large to be believed. A stray write can put a part of a record
/// into a field that no checksum covers, while a true offset, length or epoch begins with 00, or with FF if it is -1.
bool hidesAsStrayBytes(Bytes number, PayloadForm payload);

/// Decides what a reader may see of `bytes`, which belong to `field`. Unless payloads are wanted, only the numbers of
/// Kafka's own format are shown. Anything else can be a part of a record, and is masked.
ByteCell byteCellOf(const Field& field, Bytes bytes, PayloadForm payload);
/// The same for bytes that no format explains.
ByteCell unexplainedCell(Bytes bytes, PayloadForm payload);

Figure byteLinesFigure(const std::vector<ByteLine>& lines);

} // namespace core
