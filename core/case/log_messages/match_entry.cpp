// Matches an entry against all patterns without trying each of them:
//
// 1. All patterns get a rank: first those of the messages in the order of logMessages(), then those of the events.
// 2. A LiteralIndex finds the patterns whose longest literal text is in the entry. For most entries there is none.
// 3. Only those are matched in full, by rank, until one message and one event are found.

#include "core/case/log_messages/match_entry.h"

#include <algorithm>
#include <cassert>

#include "core/case/log_messages/literal_index.h"
#include "core/case/log_messages/log_words.h"
#include "core/case/log_messages/message_rows.h"
#include "core/case/log_messages/patterns.h"

namespace core {

namespace {

/// One pattern of a message or of an event.
struct RankedPattern {
    std::string_view text = {};
    const LogMessage* message = nullptr; // null for an event
    RunEvent event = RunEvent::None;
    std::string_view start = {};   // the literal text up to the first placeholder
    bool isIndexedByStart = false; // its longest literal is `start`, so it cannot match before the first hit

    bool accepts(const LogValues& values) const
    {
        return message == nullptr || message->onlyIf == nullptr || message->onlyIf(values);
    }

    /// Tries the pattern at the first few occurrences of its start. `values` stays empty unless it matches.
    bool matches(std::string_view entry, LogValues& values) const
    {
        // The start of a pattern can occur in an entry before the place where the whole pattern fits, so one attempt is
        // not enough. But a "*" may read to the end of the entry, and an attempt at every occurrence would take
        // quadratic time. So a match at a fifth occurrence is missed, which is accepted. If a "*" follows the start at
        // once, the first attempt already skips over the later occurrences. The start is never empty.
        constexpr int kMostAttempts = 4;
        const bool skipsAtOnce = text.substr(start.size()).starts_with('*');
        const int attempts = skipsAtOnce ? 1 : kMostAttempts;

        std::size_t from = 0;
        for (int attempt = 0; attempt < attempts; ++attempt) {
            const std::size_t at = entry.find(start, from);
            if (at == std::string_view::npos) {
                break;
            }
            if (matchPattern(text, entry.substr(at), values) && accepts(values)) {
                return true;
            }
            values = {};
            from = at + 1;
        }
        return false;
    }
};

class PatternIndex {
public:
    PatternIndex()
    {
        for (const LogMessage* message : logMessages()) {
            for (const std::string_view text : message->patterns) {
                add({.text = text, .message = message});
            }
        }
        for (const EventRow& row : eventRows()) {
            for (const std::string_view text : row.patterns) {
                add({.text = text, .event = row.event});
            }
        }
        longLiterals_.finish();
        shortLiterals_.finish();
    }

    EntryMatch match(std::string_view entry, Fallbacks fallbacks) const
    {
        thread_local std::vector<LiteralIndex::Hit> hits; // saves an allocation for each entry
        hits.clear();
        longLiterals_.find(entry, hits);
        shortLiterals_.find(entry, hits);
        std::ranges::sort(hits);

        EntryMatch found;
        std::size_t lastTried = patterns_.size();
        for (const auto& [rank, at] : hits) {
            if (rank == lastTried) { // its literal occurs more than once
                continue;
            }
            lastTried = rank;

            const RankedPattern& pattern = patterns_[rank];
            const std::string_view rest = pattern.isIndexedByStart ? entry.substr(at) : entry;
            if (pattern.message == nullptr) {
                if (pattern.matches(rest, found.eventValues)) {
                    found.event = pattern.event;
                    break; // the events rank last, so no message can follow
                }
                continue;
            }
            const bool isAllowed = fallbacks == Fallbacks::Try || pattern.message->impact != Impact::Fallback;
            if (found.message == nullptr && isAllowed && pattern.matches(rest, found.values)) {
                found.message = pattern.message;
            }
        }
        return found;
    }

private:
    void add(RankedPattern pattern)
    {
        const std::string_view literal = longestLiteralOf(pattern.text);
        assert(shortLiterals_.takes(literal));
        LiteralIndex& index = longLiterals_.takes(literal) ? longLiterals_ : shortLiterals_;
        index.add(literal, static_cast<std::uint16_t>(patterns_.size()));

        pattern.start = leadingLiteralOf(pattern.text);
        pattern.isIndexedByStart = literal.data() == pattern.text.data();
        patterns_.push_back(pattern);
    }

    std::vector<RankedPattern> patterns_; // by rank
    // A LiteralIndex recognises a literal by a piece of as many bytes as its argument says. It looks only at every
    // fourth position of an entry, so a literal must be 3 bytes longer than a piece. The first index therefore takes
    // literals of 11 bytes or more, and every pattern needs a literal of at least 8 bytes for the second.
    LiteralIndex longLiterals_{8};
    LiteralIndex shortLiterals_{5}; // only what the other cannot take, since such short pieces are often found
};

} // namespace

EntryMatch matchEntry(std::string_view entry, Fallbacks fallbacks)
{
    static const PatternIndex index;
    EntryMatch match = index.match(entry, fallbacks);

    // The line is "Starting voters are VoterSet(voters={...})", and the event is meant only for an empty set. A pattern
    // cannot contain an opening brace, so the row matches any set, and the rest is tested here. The search has stopped
    // at that row, which loses nothing, because the line stands for no other event.
    if (match.event == RunEvent::NoVoters && !containsText(entry, "(voters={})")) {
        match.event = RunEvent::None;
    }

    // Kafka logs no end of its own if the JVM or a script fails, so the message itself stands for that event.
    // `eventValues` may be left from another event, but only the events of partitions read them.
    const RunEffect effect = match.message != nullptr ? match.message->runEffect : RunEffect::Plain;
    if (effect == RunEffect::EndsStart) {
        match.event = RunEvent::StartFailed;
    } else if (effect == RunEffect::EndsRun) {
        match.event = RunEvent::Halted;
    }
    return match;
}

} // namespace core
