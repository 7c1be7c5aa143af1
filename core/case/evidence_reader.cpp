// A text may come from a pipe and have gigabytes, so it is read once, block by block:
//   1. Leading zeros are skipped, which log rotation leaves.
//   2. The first 64 KiB are held, and decide what the text is (evidence_kind.h).
//   3. A log or a file list is then passed on to its reader in constant memory. Settings are held whole, up to a limit.
//      For anything else, reading stops.
//   4. At the end the result is added to the evidence. Whatever was left out is listed in CaseEvidence::unread.
//
// The origin of a text says how much it must prove. A text that was Found in a folder or an archive is usually no
// evidence. One that the user has Named as a path gets the benefit of the doubt. One that is GivenAsLog is a log.

#include "core/case/evidence_reader.h"

#include <algorithm>

#include "core/base/plain_text.h"
#include "core/case/log_lines/log_lines.h"
#include "core/case/server_log/line_order.h"
#include "core/case/settings/deployment_file.h"
#include "core/case/settings/describe_output.h"
#include "core/case/settings/properties_file.h"
#include "core/io/atomic_file.h"

namespace core {

namespace {

constexpr std::size_t kMaxSettingsBytes = std::size_t{64} << 20; // of all files together

/// A log that was rotated by truncation starts with as many zeros as it had bytes. A segment starts with a few, which
/// must stay so that it is recognised. `afterZeros` says that all earlier blocks were zeros.
std::string_view withoutLeadingZeros(std::string_view block, bool afterZeros)
{
    constexpr std::size_t kMoreZerosThanSegmentStartsWith = 32;
    const std::size_t zeros = std::min(block.find_first_not_of('\0'), block.size());
    const std::string_view rest = block.substr(zeros);
    // A few zeros are from rotation too if the timestamp of a log line follows them, which headOf() looks for.
    const bool areFromRotation = afterZeros || zeros >= kMoreZerosThanSegmentStartsWith || headOf(rest).time != 0;
    return areFromRotation ? rest : block;
}

/// A broker creates these logs whether or not it writes to them.
bool isNameOfOftenEmptyLog(const std::string& source)
{
    constexpr std::string_view kNames[] = {"kafka-request.log", "kafka-authorizer.log", "log-cleaner.log",
                                           "state-change.log", "controller.log"};
    return std::ranges::any_of(kNames, [&source](std::string_view name) { return source.ends_with(name); });
}

std::size_t roomForSettings(const CaseEvidence& evidence)
{
    std::size_t room = kMaxSettingsBytes;
    for (const SettingsFile& file : evidence.settings) {
        room -= std::min(room, file.text.size());
    }
    return room;
}

} // namespace

EvidenceReader::EvidenceReader(CaseEvidence& evidence, std::string source, EvidenceOrigin origin)
    : evidence_(evidence)
    , source_(std::move(source))
    , origin_(origin)
    , scanner_(source_)
{
}

TextSink EvidenceReader::sink()
{
    return [this](std::string_view block) { return take(block); };
}

/// Tells whether more blocks are wanted.
bool EvidenceReader::take(std::string_view block)
{
    const bool isFirstBlock = bytes_ == 0;
    bytes_ += block.size();

    if (isScannedAsLog()) {
        scanner_.feed(block);
        return true;
    }
    if (kind_ == EvidenceKind::FileList) {
        listReader_.feed(block);
        return true;
    }

    if (heldText_.empty()) {
        block = withoutLeadingZeros(block, /*afterZeros=*/!isFirstBlock);
        if (block.empty()) {
            return readsOnAfterZeros();
        }
    }
    heldText_ += block;
    if (!kind_ && heldText_.size() >= kEvidenceSampleBytes) {
        decideKind();
    }
    return kind_ != EvidenceKind::None && heldText_.size() <= kMaxSettingsBytes;
}

/// Disk images and preallocated files that lie in a folder are not read to their end in search of a log.
/// The test of the name is wider than isNamedLikeEvidence(), so that a rotated log with any usual name is still read.
bool EvidenceReader::readsOnAfterZeros() const
{
    return origin_ != EvidenceOrigin::Found || containsAnyOf(lastName(source_), {"log", ".out", ".txt"});
}

void EvidenceReader::decideKind()
{
    const bool hasOnlyZeros = bytes_ > 0 && heldText_.empty();
    isText_ = startsAsText(heldText_) && !hasOnlyZeros;
    if (origin_ != EvidenceOrigin::GivenAsLog && startsAsOwnResult(heldText_)) {
        kind_ = EvidenceKind::None;
        return;
    }

    // Someone who names all files of Kafka's logs folder must not get an error for the empty ones. The origin
    // GivenAsLog needs neither this rule nor the next, since any text is then a log.
    const bool isNamed = origin_ == EvidenceOrigin::Named;
    if (heldText_.empty() && isNamed && isNameOfOftenEmptyLog(source_)) {
        kind_ = EvidenceKind::Log;
    } else {
        kind_ = kindOfEvidence(std::string_view(heldText_).substr(0, kEvidenceSampleBytes), origin_);
    }

    // The broker's lines may begin after the sample, as behind the long output of a start script. Such a text is
    // scanned to its end as a MaybeLog, and finish() drops it if it does not turn out to be a broker's log.
    const bool isLongUnknownText = kind_ == EvidenceKind::None && isText_ && heldText_.size() > kEvidenceSampleBytes;
    if (isLongUnknownText && (isNamed || isNamedLikeEvidence(source_))) {
        kind_ = EvidenceKind::MaybeLog;
    }

    if (isScannedAsLog()) {
        scanner_.feed(std::exchange(heldText_, {}));
    } else if (kind_ == EvidenceKind::FileList) {
        listReader_.feed(std::exchange(heldText_, {}));
    }
}

bool EvidenceReader::isScannedAsLog() const
{
    return kind_ == EvidenceKind::Log || kind_ == EvidenceKind::MaybeLog;
}

bool EvidenceReader::finish(const Status& read)
{
    if (!kind_) { // the text is shorter than a sample
        decideKind();
    }
    std::optional<LogDigest> log;
    if (isScannedAsLog()) {
        log = scanner_.finish();
    }

    const bool provedNoLog = kind_ == EvidenceKind::MaybeLog && !log->ofBroker;
    if (kind_ == EvidenceKind::None || provedNoLog) {
        listIfExpected(read);
        return false;
    }

    evidence_.bytes += bytes_;
    if (!read) { // what came before the error is used all the same
        evidence_.unread.push_back(read.error());
    }
    if (log) {
        addLog(std::move(*log));
    } else if (kind_ == EvidenceKind::FileList) {
        addFileList();
    } else {
        addSettings();
    }
    return true;
}

/// For a text that is no evidence. Most files in a folder are none, but a server.log that is unreadable or binary must
/// not be skipped without a word. A path that the user gave is reported by the caller.
void EvidenceReader::listIfExpected(const Status& read)
{
    if (origin_ != EvidenceOrigin::Found || !isNamedLikeEvidence(source_)) {
        return;
    }
    if (!read) {
        evidence_.unread.push_back(read.error());
    } else if (!isText_) {
        evidence_.unread.push_back(notTextError(source_));
    }
}

void EvidenceReader::addLog(LogDigest log)
{
    // A log with the newest line first must be held in memory to be turned round, so its length is limited.
    if (log.oldestLeftOut) {
        evidence_.unread.push_back(makeError(
            Errc::Unsupported, TR("%1 lists the newest lines first, so only the first %2 of the file were read"),
            {arg::path(source_), arg::fileSize(kMostReversedBytes)}));
    }
    evidence_.logs.push_back(std::move(log));
}

void EvidenceReader::addFileList()
{
    if (std::optional<FileList> list = std::move(listReader_).finish()) {
        evidence_.fileLists.push_back(std::move(*list));
    } else {
        evidence_.unread.push_back(
            makeError(Errc::Unsupported, TR("%1 lists too many segments"), {arg::path(source_)}));
    }
}

void EvidenceReader::addSettings()
{
    if (heldText_.size() > roomForSettings(evidence_)) {
        evidence_.unread.push_back(
            makeError(Errc::Unsupported, TR("%1 exceeds the limit of 64 MiB for settings"), {arg::path(source_)}));
        return;
    }

    // asSingleBytes() turns UTF-16 into ASCII, and removes a byte order mark.
    SettingsFile file{.source = source_, .text = asSingleBytes(heldText_), .named = origin_ != EvidenceOrigin::Found};
    std::vector<Error> unread;
    if (kind_ == EvidenceKind::Deployment) {
        file.text = plainText(file.text);
        unread = addDeploymentFile(evidence_, std::move(file));
    } else if (kind_ == EvidenceKind::DescribeOutput) {
        unread = addDescribeOutput(evidence_, std::move(file));
    } else {
        judgeEncoding(file, heldText_);
        unread = addPropertiesFile(evidence_, std::move(file));
    }
    std::ranges::copy(unread, std::back_inserter(evidence_.unread));
}

bool addEvidenceContent(CaseEvidence& evidence, const FileContent& content, const std::string& source,
                        EvidenceOrigin origin, const RunContext& context)
{
    EvidenceReader reader(evidence, source, origin);
    const Status read = readTextBlocks(content, source, context, reader.sink());
    return reader.finish(read);
}

void noteModifiedTime(CaseEvidence& evidence, const std::string& source, const std::string& path)
{
    if (const Result<FileAttributes> file = readAttributes(path)) {
        evidence.filesOnDisk[path] = source;
        std::int64_t& time = evidence.modifiedMs[source];
        time = std::max(time, file.value().mtimeSeconds * 1000 + file.value().mtimeNanoseconds / 1'000'000);
    }
}

Error notTextError(const std::string& name)
{
    return makeError(Errc::Unsupported, TR("%1 is not a text file"), {arg::path(name)});
}

} // namespace core
