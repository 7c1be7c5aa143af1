#pragma once
// The scrubbers of single formats. Each starts from filler and copies only what it recognises as structure.

#include <algorithm>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/format/file_name.h"
#include "core/format/record.h"
#include "core/remedy/scrub/pseudonyms.h"
#include "core/remedy/scrub/scrub.h"
#include "core/storage/internal_topics/internal_topic.h"

namespace core {

inline constexpr std::byte kFiller{'x'};

/// What the valid batches of a directory show to be possible. A number that no checksum covers is copied only within
/// these bounds, because a misdirected write can put record data into any file.
struct NumberBounds {
    std::int64_t position = 0;
    std::int64_t relativeOffset = 0;
    std::int64_t offset = 0;
    std::int64_t producerId = 0;
    std::int64_t sequence = 0;
    std::int64_t timestamp = std::int64_t{1} << 42; // the year 2109
};

/// A big-endian number in a file, and the largest value that is credible for it. copyBounded() adds a tolerance, so a
/// field that only holds small numbers needs no `largest`.
struct BoundedNumber {
    std::size_t bytes = 0; // 2, 4 or 8
    std::int64_t largest = 0;
};

/// Copies consecutive numbers. Of one that is out of bounds only the sign remains, and the result is false.
bool copyBounded(Bytes from, MutableBytes to, const std::vector<BoundedNumber>& numbers);

struct ScrubState {
    Pseudonyms pseudonyms{Pseudonyms::kMaxNumbered};
    ScrubResult result = {};
    std::string file = {};                   // the current one, relative to the copy
    std::optional<InternalTopic> topic = {}; // of the current file; nothing for a user's topic
    NumberBounds bounds = {};
    std::set<std::string, std::less<>> topicNames = {};

    /// Records that something of the current file is not preserved. A count of 0 records nothing.
    void lose(ScrubLoss kind, std::uint64_t count = 1);
};

/// A buffer and its scrubbed counterpart of the same size. Each `part` points into `from`.
struct Rewrite {
    Bytes from;
    MutableBytes to;
    ScrubState& state;

    MutableBytes target(Bytes part) const
    {
        return part.empty() ? MutableBytes()
                            : to.subspan(static_cast<std::size_t>(part.data() - from.data()), part.size());
    }
    void keep(Bytes part) const { std::ranges::copy(part, target(part).begin()); }
    void blank(Bytes part) const { std::ranges::fill(target(part), kFiller); }
    void pseudonym(Bytes part) const
    {
        if (!state.pseudonyms.write(part, target(part))) {
            state.lose(ScrubLoss::KeyCollisions);
        }
    }
};

/// Key and value are filler when these are called.
void scrubInternalRecord(const Rewrite& rewrite, const Record& record);
void scrubControlRecord(const Rewrite& rewrite, const Record& record);

/// `entry` has a valid checksum, and so has the result.
std::vector<std::byte> scrubBatch(Bytes entry, ScrubState& state);

/// Receives the copy of a file in order. False: stop.
using ScrubSink = std::function<bool(Bytes)>;

/// Writes filler in place of these bytes of the file. Whole sectors of zeros stay zeros.
bool writeFiller(const FileContent& file, std::uint64_t from, std::uint64_t to, const ScrubSink& sink);
Status scrubLog(const FileContent& log, Offset base, ScrubState& state, const RunContext& context,
                const ScrubSink& sink);
/// Scrubs any file of Kafka's that holds no batches.
void scrubSideFile(const FileContent& file, FileKind kind, ScrubState& state, const ScrubSink& sink);

} // namespace core
