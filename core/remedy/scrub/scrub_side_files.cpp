// Scrubs indexes, producer snapshots and text files. They hold no record data unless they are corrupt, so what is
// credible in them is copied and the rest becomes filler. A number is credible within NumberBounds, and a line of text
// if it has only numbers and the words that its kind of file can contain.

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/format/java_text.h"
#include "core/format/producer_snapshot.h"
#include "core/format/text_files.h"
#include "core/io/pages_behind.h"
#include "core/remedy/scrub/scrub_parts.h"

namespace core {
namespace {

/// Kafka's Uuid.ZERO_UUID, which stands for no ID.
constexpr const char* kZeroId = "AAAAAAAAAAAAAAAAAAAAAA";
constexpr std::uint64_t kMaxParsedFile = std::uint64_t{64} << 20;

/// Copies the file from `pos` on as entries of a fixed size, each of which consists of `numbers`.
void scrubEntries(const FileContent& file, std::uint64_t pos, const std::vector<BoundedNumber>& numbers,
                  ScrubState& state, const ScrubSink& sink)
{
    std::size_t size = 0;
    for (const BoundedNumber& number : numbers) {
        size += number.bytes;
    }

    PagesBehind pages(file);
    bool previousValid = true;
    for (const std::size_t blockSize = size * 4096; pos < file.size(); pos += blockSize) {
        const Bytes block = file.bytes(pos, blockSize);
        std::vector<std::byte> out(block.size());
        const bool zeros = std::memcmp(block.data(), out.data(), out.size()) == 0; // as in a preallocated index
        for (std::size_t i = 0; !zeros && i < block.size(); i += size) {
            const MutableBytes entry = MutableBytes(out).subspan(i, std::min(size, block.size() - i));
            const bool valid = entry.size() == size && copyBounded(block.subspan(i), entry, numbers);
            if (!valid && !previousValid) { // foreign data, in which a number is within bounds only by chance
                std::ranges::fill(entry, kFiller);
            }
            state.lose(ScrubLoss::CorruptBytes, valid ? 0 : entry.size());
            previousValid = valid;
        }
        if (!sink(out)) {
            return;
        }
        pages.reached(pos);
    }
}

void scrubSnapshot(const FileContent& file, ScrubState& state, const ScrubSink& sink)
{
    if (const Result<ProducerSnapshot> read = readProducerSnapshot(file.bytes()); read && read.value().crcValid()) {
        sink(writeProducerSnapshot(read.value().entries));
        return;
    }

    // No checksum vouches for a corrupt snapshot, so it is copied number by number.
    std::vector<std::byte> header(10, kFiller); // version, checksum, count
    if (file.size() >= header.size()) {
        copyBounded(file.bytes(), header, {{2}, {4}, {4}});
    }
    header.resize(std::min<std::size_t>(header.size(), file.size()));
    const NumberBounds& most = state.bounds;
    if (sink(header)) {
        scrubEntries(file, header.size(),
                     {{8, most.producerId}, // producer id
                      {2},                  // epoch
                      {4, most.sequence},   // last sequence
                      {8, most.offset},     // last offset
                      {4},                  // offset delta
                      {8, most.timestamp},  // timestamp
                      {4},                  // coordinator epoch
                      {8, most.offset}},    // first offset of the current transaction
                     state, sink);
    }
}

/// The lines of a text file that are copied: those made of these words and numbers.
struct Vocabulary {
    std::set<std::string, std::less<>> words = {};
    std::string_view separators = " \t";
    std::set<std::uint64_t> entryLines = {}; // positions of the lines that were parsed as entries

    void addId(const std::string& id)
    {
        if (isTopicId(id)) {
            words.insert(id);
        }
    }

    bool allows(const TextLine& line) const
    {
        constexpr std::size_t kMaxCountDigits = 6;
        bool named = false;
        for (std::string_view rest = line.text; !rest.empty();) {
            const std::string_view word = rest.substr(0, rest.find_first_of(separators));
            rest.remove_prefix(std::min(rest.size(), word.size() + 1));
            if (words.contains(word)) {
                named = true;
            } else if (!word.empty() && !parseJavaInteger<std::int64_t>(word)) {
                return false;
            }
        }

        // Numbers alone could be record data. They are kept only as an entry, or as the version or the count with
        // which a checkpoint file begins.
        const bool isVersionOrCount = line.number <= 2 && line.text.size() <= kMaxCountDigits;
        return named || entryLines.contains(line.pos) || isVersionOrCount;
    }
};

Vocabulary identityVocabulary(Bytes file)
{
    Vocabulary allowed{{"version", "node.id", "broker.id", "cluster.id", "directory.id", kZeroId}, " \t=:"};
    const MetaProperties meta = readMetaProperties(file);
    if (const std::string* const id = meta.find("directory.id")) {
        allowed.addId(*id);
    }
    if (const std::string* const id = meta.find("cluster.id")) { // any string is valid
        allowed.words.insert(*id);
    }
    return allowed;
}

Vocabulary vocabularyOf(Bytes file, FileKind kind, const ScrubState& state)
{
    Vocabulary allowed;
    if (kind == FileKind::MetaProperties) {
        allowed = identityVocabulary(file);
    } else if (kind == FileKind::PartitionMetadata) {
        allowed = {{"version", "topic_id", kZeroId}, " \t:"};
        allowed.addId(readPartitionMetadata(file).topicId);
    } else if (kind == FileKind::QuorumState || kind == FileKind::CleanShutdown) {
        allowed = {{"version", "brokerEpoch", "clusterId", "leaderId", "leaderEpoch", "votedId", "votedDirectoryId",
                    "appliedOffset", "currentVoters", "voterId", "data_version", "null", kZeroId},
                   " \t:,\"{}[]"};
        const QuorumState quorum = readQuorumState(file);
        allowed.addId(quorum.clusterId);
        allowed.addId(quorum.votedDirectoryId);
    } else if (kind == FileKind::LeaderEpochCheckpoint) {
        for (const EpochEntry& entry : readLeaderEpochCheckpoint(file).entries) {
            allowed.entryLines.insert(entry.pos);
        }
    } else if (kind != FileKind::Lock) {
        // What remains is read as an offset checkpoint. Its topic names are trusted only if the whole file is valid.
        allowed.words = state.topicNames;
        if (const OffsetCheckpoint checkpoint = readOffsetCheckpoint(file); !checkpoint.fault) {
            for (const PartitionOffset& entry : checkpoint.entries) {
                allowed.words.insert(entry.topic);
            }
        }
    }
    return allowed;
}

std::vector<std::byte> scrubText(Bytes file, FileKind kind, ScrubState& state)
{
    const Vocabulary allowed = vocabularyOf(file, kind, state);
    std::string text(textOf(file));
    LineReader lines(text);
    while (const std::optional<TextLine> line = lines.next()) {
        // A line of only zero bytes tells no secret, and shows how the file was damaged.
        if (allowed.allows(*line) || line->text.find_first_not_of('\0') == std::string_view::npos) {
            continue;
        }

        const bool comment = line->text.starts_with('#');
        state.lose(ScrubLoss::CorruptBytes, comment ? 0 : line->text.size());

        // Separators stay, because the number of fields decides how a broker fails on the line.
        for (char& c : std::span(text).subspan(line->pos, line->text.size()).subspan(comment ? 1 : 0)) {
            const bool isSeparator = c == ' ' || (c == ':' && kind == FileKind::PartitionMetadata);
            if (!isSeparator) {
                c = static_cast<char>(kFiller);
            }
        }
    }
    return bytesOf(text);
}

std::int64_t loadSignedNumber(const std::byte* source, std::size_t bytes)
{
    switch (bytes) {
    case 8:
        return loadBe<std::int64_t>(source);
    case 4:
        return loadBe<std::int32_t>(source);
    default:
        return loadBe<std::int16_t>(source);
    }
}

} // namespace

bool copyBounded(Bytes from, MutableBytes to, const std::vector<BoundedNumber>& numbers)
{
    bool all = true;
    std::size_t pos = 0;
    for (const auto& [bytes, largest] : numbers) {
        const std::byte* const source = &from[pos];
        const std::int64_t value = loadSignedNumber(source, bytes);

        // Slightly wrong numbers are the evidence of findings, so they may exceed their bounds by a tolerance. Text is
        // larger as a number: at least 0x2020 in two bytes of ASCII, and 0x00200020 in four bytes of UTF-16.
        const std::int64_t tolerance = bytes == 2 ? 0x7ff : 0x1fffff;
        if (value >= -tolerance && value - tolerance <= largest) {
            std::copy_n(source, bytes, &to[pos]);
        } else {
            std::fill_n(&to[pos], bytes, kFiller);
            to[pos] |= *source & std::byte{0x80}; // the sign

            // Text that overwrote this number may begin in the last four bytes before it, and leave that number within
            // its bounds. So at the first number out of bounds, those bytes become filler too if they are all
            // printable.
            const MutableBytes before = to.first(pos).last(std::min<std::size_t>(pos, 4));
            if (all &&
                std::ranges::all_of(before, [](std::byte b) { return b >= std::byte{' '} && b <= std::byte{'~'}; })) {
                std::ranges::fill(before, kFiller);
            }
            all = false;
        }
        pos += bytes;
    }
    return all;
}

void scrubSideFile(const FileContent& file, FileKind kind, ScrubState& state, const ScrubSink& sink)
{
    const NumberBounds& most = state.bounds;
    if (kind == FileKind::OffsetIndex) {
        scrubEntries(file, 0, {{4, most.relativeOffset}, {4, most.position}}, state, sink);
    } else if (kind == FileKind::TimeIndex) {
        scrubEntries(file, 0, {{8, most.timestamp}, {4, most.relativeOffset}}, state, sink);
    } else if (kind == FileKind::TxnIndex) {
        // An entry has a version, a producer id, and the first, the last and the last stable offset.
        scrubEntries(file, 0, {{2}, {8, most.producerId}, {8, most.offset}, {8, most.offset}, {8, most.offset}}, state,
                     sink);
    } else if (file.size() > kMaxParsedFile) {
        state.lose(ScrubLoss::CorruptBytes, file.size());
        writeFiller(file, 0, file.size(), sink);
    } else if (kind == FileKind::ProducerSnapshot) {
        scrubSnapshot(file, state, sink);
    } else {
        sink(scrubText(file.bytes(), kind, state));
    }
}

} // namespace core
