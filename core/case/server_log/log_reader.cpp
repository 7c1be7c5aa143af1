// People bring logs in whatever form their tools gave them. This file undoes those forms, and passes bare lines to a
// LogEntryReader, which understands them.
//
// 1. feed() makes all line ends "\n". If the newest line comes first, it only collects the text, which finish() then
//    reads in the order of time.
// 2. splitIntoLines() cuts the blocks into lines, without a copy unless a line spans two blocks.
// 3. takeLine() removes colour codes and the prefixes of Docker, systemd and log viewers, and unpacks JSON records.
// 4. passToReader() gives the line to the reader of its log. One file can hold several logs: those of several
//    containers, told by their prefix, or logs that were joined with cat.
// 5. finish() reads a short text again in case it was wrapped (wrapped_text.h), and collects the digests.

#include "core/case/server_log/log_reader.h"

#include <algorithm>
#include <array>
#include <cstring>
#include <set>

#include "core/base/pieces.h"
#include "core/base/plain_text.h"
#include "core/case/log_lines/json_line.h"

namespace core {

namespace {

constexpr std::size_t kMaxLineBytes = 262'144; // a JSON record has a whole stack trace
constexpr std::size_t kMaxLogsInFile = 64;
/// So much is kept of the start of a text. It shows the order of the lines, and a shorter text may have been wrapped.
constexpr std::size_t kHeadBytes = 65'536;

/// Whether the line has neither an escape character nor a byte beyond ASCII. This runs for every line, so it tests 16
/// bytes at once. For a shorter line it says no, and leaves the answer to the exact test.
bool isPlainAscii(std::string_view line)
{
    using Block [[gnu::vector_size(16)]] = std::int8_t;
    if (line.size() < sizeof(Block)) {
        return false;
    }

    // A byte beyond ASCII has its high bit set already, and the comparison sets that of an escape character.
    const auto flagsAt = [line](std::size_t at) {
        Block block;
        std::memcpy(&block, line.data() + at, sizeof block);
        return block | (block == '\x1b');
    };
    Block flags = flagsAt(line.size() - sizeof(Block)); // the last block may overlap the one before
    for (std::size_t at = 0; at + sizeof(Block) < line.size(); at += sizeof(Block)) {
        flags |= flagsAt(at);
    }

    constexpr std::uint64_t kHighBits = 0x8080808080808080ULL;
    std::array<std::uint64_t, 2> halves = {};
    std::memcpy(halves.data(), &flags, sizeof flags);
    return ((halves[0] | halves[1]) & kHighBits) == 0;
}

/// Whether the line may have a colour code, a no-break space or typographic characters (U+2000 and following). The byte
/// 0xA0 finds a no-break space in both Latin-1 and UTF-8.
bool needsPlainText(std::string_view line)
{
    return !isPlainAscii(line) &&
           (containsText(line, "\x1b") || containsText(line, "\xa0") || containsText(line, "\xe2\x80"));
}

} // namespace

MessageScanner::MessageScanner(std::string source)
    : source_(std::move(source))
{
    logs_.emplace_back(source_);
}

void MessageScanner::feed(std::string_view text)
{
    std::string plain;
    if (afterCr_ || containsText(text, "\r") || text.find('\0') != std::string_view::npos) {
        plain = withPlainLineEnds(text);
        text = plain;
    }

    // The order of the lines is decided once, when the head is full.
    std::string_view beyondHead = text;
    if (head_.size() < kHeadBytes) {
        const std::string_view forHead = text.substr(0, kHeadBytes - head_.size());
        head_.append(forHead);
        beyondHead.remove_prefix(forHead.size());
        newestFirst_ = head_.size() == kHeadBytes && isNewestFirst(head_);
    }
    if (!newestFirst_) {
        splitIntoLines(text);
        return;
    }

    const std::size_t room = kMostReversedBytes - head_.size();
    oldestLeftOut_ = oldestLeftOut_ || beyondHead.size() > room;
    head_.append(beyondHead.substr(0, room));
}

/// Turns "\r\n" and "\r" into "\n", and drops zero bytes: PowerShell redirects output as UTF-16, and the messages are
/// ASCII.
std::string MessageScanner::withPlainLineEnds(std::string_view text)
{
    std::string plain(text.size(), '\0');
    std::size_t length = 0;
    for (const char c : text) {
        if (c == '\0') {
            continue;
        }
        const bool completesCrLf = c == '\n' && afterCr_;
        if (!completesCrLf) {
            plain[length++] = c == '\r' ? '\n' : c;
        }
        afterCr_ = c == '\r';
    }
    plain.resize(length);
    return plain;
}

void MessageScanner::splitIntoLines(std::string_view text)
{
    while (!text.empty()) {
        const std::size_t end = text.find('\n');
        // `end` is npos if the block ends within the line. An overlong line is cut at kMaxLineBytes without a notice,
        // since the words by which a message is known are at its start.
        const bool isWholeLine = partialLine_.empty() && end > 0 && end < kMaxLineBytes;
        if (isWholeLine) {
            ++lineNumber_;
            takeLine(text.substr(0, end));
        } else { // the line is empty, too long, or spans two blocks
            partialLine_ += text.substr(0, std::min(end, kMaxLineBytes - partialLine_.size()));
            if (end == std::string_view::npos) {
                return;
            }
            endPartialLine();
        }
        text.remove_prefix(end + 1);
    }
}

void MessageScanner::endPartialLine()
{
    ++lineNumber_;
    if (!partialLine_.empty()) {
        takeLine(partialLine_);
        partialLine_.clear();
    }
}

void MessageScanner::takeLine(std::string_view line)
{
    std::string storage;
    const std::string_view bare = takePrefix(line, storage);
    if (std::optional<std::string> lines = linesOfJsonRecord(bare)) {
        takeJsonRecord(*std::move(lines));
    } else {
        passToReader(bare);
    }
}

/// Returns the line as plain text and without its prefix, whose container it selects. The result may be a view into
/// `storage`.
std::string_view MessageScanner::takePrefix(std::string_view line, std::string& storage)
{
    if (needsPlainText(line)) {
        storage = plainText(line);
        line = storage;
    }
    const BareLine known = withoutPrefix(line);
    BareLine bare = prefixes_.strip(known.text);
    if (!known.container.empty()) {
        bare.container = known.container;
    }
    machineWritten_ = machineWritten_ || known.text.size() < line.size() || prefixes_.hasRecurred();
    if (!bare.container.empty() && bare.container != container_) {
        selectContainer(bare.container);
    }
    return bare.text;
}

/// `lines` are what one JSON record stands for, which can be a whole stack trace.
void MessageScanner::takeJsonRecord(std::string lines)
{
    machineWritten_ = true;
    // Docker's JSON file can hold the records of a broker that logs JSON itself.
    if (std::optional<std::string> inner = linesOfJsonRecord(lines)) {
        lines = *std::move(inner);
    }
    for (const std::string_view line : piecesOf(lines, "\n")) {
        std::string storage;
        passToReader(takePrefix(line, storage));
    }
}

void MessageScanner::selectContainer(std::string_view name)
{
    constexpr std::size_t kLongestName = 200;
    container_ = name;
    // Each container normally gets a log of its own. Where no log can be added, as in pasted text, the first log takes
    // the lines of several. Its reader must then know that a start in kafka-1 and a start in kafka-2 are two brokers,
    // and no restart. It is simply told every name, and ignores those under which it reads no start.
    logs_.front().setContainerOfLines(name);
    // The digests keep the name, and their size must be limited whatever the input is.
    name = name.substr(0, kLongestName);

    // The first container shares the first log with any lines before it that have no prefix.
    if (std::string& first = logs_.front().digest().container; first.empty()) {
        first = name;
    }

    const auto existing =
        std::ranges::find_if(logs_, [name](LogEntryReader& log) { return log.digest().container == name; });
    if (existing != logs_.end()) {
        currentLog_ = static_cast<std::size_t>(existing - logs_.begin());
    } else if (canAddLog()) {
        currentLog_ = logs_.size();
        logs_.emplace_back(source_).digest().container = name;
    } else {
        currentLog_ = 0;
    }

    // The first log may now be shared, and a stack trace of this container must not join the last line of another. This
    // also happens on a return to the first log's own container, since another may have written there in between.
    if (currentLog_ == 0 && !canAddLog()) {
        readerOf(0).endEntry();
    }
}

void MessageScanner::passToReader(std::string_view line)
{
    // A file that was joined with cat has its next log where the time goes back and a line names another broker or a
    // start. takeLineOfSameLog() leaves such a line unread, and a new reader begins with it. In the output of
    // containers, the prefixes already tell the logs apart.
    const bool mayBeAppendedLog = container_.empty() && canAddLog();
    if (!mayBeAppendedLog) {
        readerOf(currentLog_).takeLine(line);
    } else if (!readerOf(currentLog_).takeLineOfSameLog(line)) {
        currentLog_ = logs_.size();
        logs_.emplace_back(source_);
        readerOf(currentLog_).takeLine(line);
    }
}

/// A text without the name of a file is always one log, because its callers use only the first digest.
bool MessageScanner::canAddLog() const
{
    return !source_.empty() && logs_.size() < kMaxLogsInFile;
}

/// Returns the reader of a log, after telling it the current line.
LogEntryReader& MessageScanner::readerOf(std::size_t log)
{
    logs_[log].moveTo(lineNumber_, reversedLine_);
    return logs_[log];
}

/// Whether head_ holds the whole text.
bool MessageScanner::isShortText() const
{
    return head_.size() < kHeadBytes;
}

LogDigest MessageScanner::finish()
{
    if (newestFirst_ || (isShortText() && isNewestFirst(head_))) {
        return readReversed();
    }
    if (!partialLine_.empty()) {
        endPartialLine();
    }
    // The last entry must be counted before two readings are compared. finishAllLogs() ends those of the other logs.
    readerOf(0).endEntry();

    // A short text may have been copied from a mail or a terminal, even if it was then saved as a file. But no one has
    // wrapped lines with a prefix, or the JVM's crash file (hs_err_pid*.log). In that file, joining lines could also
    // hide the dashes at which its details begin, and their class names would match messages by chance.
    const bool couldBeWrapped = isShortText() && lineNumber_ > 1 && logs_.size() == 1;
    if (couldBeWrapped && !machineWritten_ && !logs_.front().isInCrashDetails()) {
        preferUnwrappedReading();
    }
    return finishAllLogs();
}

/// A new scanner does the reading, because this one has taken the first lines before it knew their order.
LogDigest MessageScanner::readReversed() const
{
    MessageScanner scanner(source_);
    for (const NumberedLine& line : inLoggedOrder(head_)) {
        scanner.reversedLine_ = line.number;
        scanner.splitIntoLines(line.text);
        // A line comes without its "\n", so it has to be ended here.
        scanner.endPartialLine();
    }
    LogDigest digest = scanner.finish();
    digest.oldestLeftOut = oldestLeftOut_;
    return digest;
}

/// Returns an unfinished digest of the text with its lines joined.
LogDigest MessageScanner::readUnwrapped(Wrapping wrapping) const
{
    MessageScanner scanner;
    for (const UnwrappedLine& line : unwrapLines(head_, wrapping)) {
        // A joined line is reported under the number of its first part. `lastLine` matters only after the loop, where
        // the last entry must end at the true end of the text.
        scanner.lineNumber_ = line.firstLine;
        if (!line.text.empty()) {
            scanner.takeLine(line.text);
        }
        scanner.lineNumber_ = line.lastLine;
    }
    LogEntryReader& reader = scanner.readerOf(0);
    reader.endEntry();
    return std::move(reader.digest());
}

/// Replaces the messages if joining the lines reveals more exact ones. isBetterReading() judges only the messages, so
/// the events and the printed facts stay those of the text as it is.
void MessageScanner::preferUnwrappedReading()
{
    LogDigest& digest = logs_.front().digest();
    for (const Wrapping wrapping : {Wrapping::BetweenWords, Wrapping::InsideWords}) {
        LogDigest unwrapped = readUnwrapped(wrapping);
        if (isBetterReading(unwrapped.matches, digest.matches)) {
            digest.matches = std::move(unwrapped.matches);
            digest.errors = std::move(unwrapped.errors);
        }
    }
}

/// Returns the digest of the first log, with the others in it.
LogDigest MessageScanner::finishAllLogs()
{
    // Without prefixes, the file was split only where its time goes back. If one part has lines of brokers 1 and 2 in
    // turn, the file is a collector's mixture, and the other parts may be mixed too without showing it. All parts then
    // lose their node ID and their starts, so that no restarts are invented.
    if (container_.empty() && std::ranges::any_of(logs_, &LogEntryReader::mixesBrokers)) {
        std::ranges::for_each(logs_, &LogEntryReader::assumeMixedBrokers);
    }

    LogDigest digest = logs_.front().finish();
    std::set<std::optional<std::int32_t>> nodeIds = {digest.nodeId};
    for (std::size_t i = 1; i < logs_.size(); ++i) {
        LogDigest& other = digest.others.emplace_back(logs_[i].finish());
        // The parts of a file that was joined with cat may well be logs of one broker, so they keep their IDs.
        if (other.container.empty()) {
            continue;
        }
        // Logs with one node ID are later joined into one story. Two containers with one ID, as when broker.id was
        // copied in a compose file, are two processes, and their starts would look like restarts. So the later one
        // loses its ID. A container that restarts under its name keeps its log, and does not come here twice.
        if (nodeIds.contains(other.nodeId)) {
            other.nodeId.reset();
        } else {
            nodeIds.insert(other.nodeId);
        }
    }
    return digest;
}

} // namespace core
