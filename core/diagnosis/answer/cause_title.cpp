#include "core/diagnosis/answer/cause_title.h"

#include "core/case/log_messages/log_messages.h"
#include "core/diagnosis/affected/harmed_offsets.h"
#include "core/diagnosis/catalogue/check_row.h"
#include "core/format/batch_layout.h"
#include "core/format/file_name.h"

namespace core {

namespace {

TextArg segmentNameOf(const Finding& finding)
{
    return arg::number(finding.segment.value_or(Offset{}).value);
}

Text flippedBitTitle(const Finding& finding, const Mark& mark)
{
    switch (parseFileName(finding.file).kind) {
    case FileKind::OffsetIndex:
        return sentence(TR("One bit is flipped in the offset index"));
    case FileKind::TimeIndex:
        return sentence(TR("One bit is flipped in the time index"));
    case FileKind::TxnIndex:
        return sentence(TR("One bit is flipped in the transaction index"));
    case FileKind::Log:
    case FileKind::KraftSnapshot:
        break;
    default:
        return findingTitle(finding);
    }

    if (mark.field == nullptr) {
        return sentence(TR("One bit is flipped in a batch"));
    }
    if (mark.field == &specOf(kBatchV2, "batchLength")) {
        return sentence(TR("One bit is flipped in a batch length"));
    }
    if (mark.field == &specOf(kBatchV2, "baseOffset")) {
        return sentence(TR("One bit is flipped in a base offset"));
    }
    return sentence(TR("One bit is flipped in a batch header"));
}

} // namespace

Text titleOfDestroyedEnd()
{
    return sentence(TR("A crash destroyed the end of the log"));
}

Text titleOfCause(const Finding& cause, const Account* account)
{
    if (Text own = shortTitleOf(cause); own != findingTitle(cause)) {
        return own;
    }
    return titleOfPlace(cause, cause.places.empty() ? Mark() : markOf(cause, 0), harmedRange(cause, 0, account));
}

Text titleOfPlace(const Finding& finding, const Mark& mark, const AccountRange* range)
{
    // One bit explains an index only if no other entry is wrong.
    const bool hasOtherEntries = finding.count > 1 && finding.file.ends_with("index");
    if (mark.isOneBit() && !hasOtherEntries) {
        return flippedBitTitle(finding, mark);
    }

    // The size is that of the first run of zeros, so it is named only if there is no other.
    const TextArg segment = segmentNameOf(finding);
    if (const auto zeros = finding.evidence.find("zeroBytes"); zeros && finding.count == 1) {
        return sentence(TR("%1 of zeros in segment %2"), {arg::size(zeros->number), segment});
    }
    if (const auto foreign = finding.evidence.find("foreignBytes"); foreign && finding.count == 1) {
        const std::string content = finding.evidence.find("foreignContent").value_or(TextArg()).text;
        if (content == "copy") {
            return misplacedDataTitle(static_cast<std::uint64_t>(foreign->number), finding);
        }
        return sentence(content == "text" ? TR("%1 of foreign text in segment %2")
                                          : TR("%1 of one repeated byte in segment %2"),
                        {arg::size(foreign->number), segment});
    }

    // The traces are index or snapshot files that are left of a segment without its .log file.
    if (range != nullptr && finding.evidence.find("traces") && finding.segment) {
        return sentence(TR("Segment %1 is missing"), {segment});
    }
    // A write that never finished is repaired by a startup. A segment that was closed has been whole.
    const bool endsInsideBatch = finding.has(Trait::CorruptTail) && finding.evidence.find("announcedBytes");
    if (endsInsideBatch && finding.evidence.find("lostOffsets") && !finding.repair.automatic) {
        return sentence(TR("Segment %1 is cut short"), {segment});
    }
    return findingTitle(finding);
}

Text shortTitleOf(const Finding& cause)
{
    // The title of a finding about a wrong setting does not name the setting, so this says what the topic needs. If the
    // setting has already cost records, the title stays.
    const std::optional<TextArg> required = cause.evidence.find("required");
    const bool hasLostRecords = cause.sentence.args.find("lastDeleted").has_value();
    if (required && cause.has(Trait::DependsOnSettings) && !hasLostRecords) {
        return sentence(TR("Needs %1"), {*required});
    }

    // All findings that quote a server log share a few titles, but each known message has its own.
    const std::optional<TextArg> quoted = cause.evidence.find("message");
    const LogMessage* const message = quoted && cause.has(Trait::Logged) ? findLogMessage(quoted->text) : nullptr;
    return message != nullptr ? sentence(message->title) : findingTitle(cause);
}

Text misplacedDataTitle(std::uint64_t bytes, const Finding& finding)
{
    return sentence(TR("%1 of misplaced data in segment %2"), {arg::fileSize(bytes), segmentNameOf(finding)});
}

} // namespace core
