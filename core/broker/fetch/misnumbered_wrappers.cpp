#include "core/broker/fetch/misnumbered_wrappers.h"

#include <algorithm>

#include "core/broker/fetch/intact_headers.h"
#include "core/format/inner_message.h"
#include "core/storage/segment/batch_finder.h"
#include "core/storage/segment/decode.h"

namespace core {

namespace {

/// Whether the wrapper has a message for each offset from `expected` to its successor, but ends elsewhere.
bool fitsWithOtherOffset(Bytes log, const BatchHeader& wrapper, Offset expected, Offset segmentEnd)
{
    BatchDecoder decoder;
    const auto decoded = [&](const BatchHeader& header) {
        return decoder.decode(log, header, [](const Record&) { return true; });
    };
    const std::optional<BatchHeader> next = wholeEntryAt(log, wrapper.end());
    const Offset successor = next ? decoded(*next).baseOffset : segmentEnd;
    const DecodeOutcome own = decoded(wrapper);
    return own.state == DecodeOutcome::State::Whole && expected + own.records == successor &&
           wrapper.nextOffset() != successor;
}

} // namespace

std::set<std::uint64_t> misnumberedWrappers(ServedLog& log, const Segment& segment,
                                            const std::set<std::uint64_t>& suspects)
{
    const FileContent file = log.open(segment).log;
    const auto isOld = [&file](std::uint64_t position) {
        const std::optional<BatchHeader> header = readBatchHeader(file.bytes(), position);
        return header && header->isLegacy();
    };
    if (std::ranges::none_of(suspects, isOld)) {
        return {};
    }

    std::set<std::uint64_t> found;
    Offset expected = segment.base;
    forEachIntactHeader(file, {}, [&](const BatchHeader& each) {
        const auto position = static_cast<std::uint64_t>(each.pos.value);
        const bool isSuspect = suspects.contains(position) || suspects.contains(each.end());
        if (isSuspect && isWrapper(each) &&
            fitsWithOtherOffset(file.bytes(), each, expected, segment.nextBase.value_or(log.bounds().end))) {
            found.insert(position);
        }
        expected = each.nextOffset();
        return position < *suspects.rbegin() && log.isReliable();
    });
    return found;
}

} // namespace core
