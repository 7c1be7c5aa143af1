#include "core/lab/exercise.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

#include "core/base/hash.h"
#include "core/base/pieces.h"
#include "core/report/ticket/report_language.h"

namespace core {

namespace {

struct ExerciseChoice {
    const char* text;
    const char* objection; // if it is the wrong one. It must not answer a later question
};

enum class FaultKind : std::uint8_t { Flip, Zeros, Segment, Torn, Index, TimeIndex, Open, Name, Short };
constexpr std::array<ExerciseChoice, 9> kFaultKinds = {{
    {CORE_TEXT("core", "A bit has flipped in a record"),
     CORE_TEXT("core", "A flipped bit would leave every batch whole, and change one byte inside it.")},
    {CORE_TEXT("core", "A part of a log is overwritten with zeros"),
     CORE_TEXT("core", "Then a .log file would have zeros where a batch header should be.")},
    {CORE_TEXT("core", "All files of a segment are gone"),
     CORE_TEXT(
         "core",
         "Then the offsets would jump between two segments, and no file would be named after the first missing one.")},
    {CORE_TEXT("core", "The last batch is incomplete"),
     CORE_TEXT(
         "core",
         "Then the last .log file would end in the middle of a batch, and its size would be no sum of whole batches.")},
    {CORE_TEXT("core", "An offset index is corrupt"),
     CORE_TEXT("core", "Then an index entry would point to another position than that of the batch with its offset.")},
    {CORE_TEXT("core", "A time index is incomplete"),
     CORE_TEXT("core",
               "A time index consists of entries of 12 bytes, and the size of each one here is a multiple of that.")},
    {CORE_TEXT("core", "A transaction has no marker"),
     CORE_TEXT("core", "Then a transactional batch would have no COMMIT or ABORT marker of its producer after it.")},
    {CORE_TEXT("core", "A file has an invalid name"),
     CORE_TEXT("core", "Every segment file here is named by 20 digits and its suffix.")},
    {CORE_TEXT("core", "A log has lost whole batches at its end"),
     CORE_TEXT("core", "Then a log would end after a whole batch, but below its high watermark.")},
}};

enum class FaultEffect : std::uint8_t { Stops, Skips, Waits, NoStart, IfLeader, Recovered };
constexpr std::array<ExerciseChoice, 6> kFaultEffects = {{
    {CORE_TEXT("core", "Consumers stop there with an error"),
     CORE_TEXT("core",
               "That happens only if the leader serves bytes that are no valid batch, which it does not do here.")},
    {CORE_TEXT("core", "Consumers can miss records without any error"),
     CORE_TEXT("core", "That happens if a fetch is led past records, by a wrong index or by a gap between segments.")},
    {CORE_TEXT("core", "Only read_committed consumers wait there"),
     CORE_TEXT("core", "They wait only at a transaction that stays open.")},
    {CORE_TEXT("core", "The broker does not start"),
     CORE_TEXT("core", "Startup does not fail on this fault. The broker trusts closed segments, and truncates an "
                       "incomplete last batch.")},
    {CORE_TEXT("core", "No harm, unless another broker becomes the leader"),
     CORE_TEXT("core", "That holds only for a fault on a follower, and this partition has no follower.")},
    {CORE_TEXT("core", "No harm: no acknowledged record is affected"),
     CORE_TEXT("core", "That holds only for the last write of a broker that was killed. This fault affects records "
                       "that were acknowledged.")},
}};

/// Which places the second question offers.
enum class FaultPlaces : std::uint8_t { Batch, Segment, Entry, Tail, Transaction, Replica };

struct ExerciseFault {
    FaultKind kind;
    FaultPlaces places;
    FaultEffect effect;
    const char* damage;   // lab commands with the named arguments of ExerciseMaker::script()
    const char* solution; // %1 is the segment, %2 the offset, %3 the broker
    const char* repair;   // like `damage`
    const char* repaired; // like `solution`
};

constexpr const char* kIndexRebuilt = CORE_TEXT(
    "core",
    "The index is derived from the log, so no record has changed. On real files, run seglens repair with --lossless.");
constexpr const char* kReplicaRestored =
    CORE_TEXT("core", "Broker %3 has the records of an intact replica again, and can be elected without harm. On real "
                      "files, give seglens repair the log directories of all brokers.");

constexpr std::array<ExerciseFault, 10> kExerciseFaults = {{
    {FaultKind::Flip, FaultPlaces::Batch, FaultEffect::Stops, "flip orders/{segment}.log {key}.2",
     CORE_TEXT("core", "One bit has flipped in the key at offset %2. The CRC of its batch no longer matches, so "
                       "consumers stop there. Restore the batch from another replica."),
     "repair --restore-bits",
     CORE_TEXT("core", "With the bit flipped back, the CRC matches again and nothing is lost. On real files, run "
                       "seglens repair with --restore-bits, or with another replica.")},
    {FaultKind::Zeros, FaultPlaces::Batch, FaultEffect::Stops, "zero orders/{segment}.log {batch} 100",
     CORE_TEXT("core",
               "Zeros have replaced the batch at offset %2, in segment %1. The batches after it are intact, but "
               "the broker cannot read past the zeros. Restore the batch from another replica."),
     "repair --accept-loss",
     CORE_TEXT("core", "There is no other replica, so offset %2 is lost, and its gap stays. Without the zeros, "
                       "consumers reach the batches after it. On real files, run seglens repair with --accept-loss.")},
    {FaultKind::Segment, FaultPlaces::Segment, FaultEffect::Skips, "remove orders/*0{segment}.*",
     CORE_TEXT("core", "All files of segment %1 were deleted. The broker starts without complaint, and consumers skip "
                       "its records. Restore the segment from another replica."),
     "start\nread orders",
     CORE_TEXT("core", "There is no other replica, so only a backup can bring segment %1 back. The broker runs without "
                       "it, and consumers skip the gap. Tell the owners of the topic.")},
    {FaultKind::Torn, FaultPlaces::Tail, FaultEffect::Recovered, "kill --torn 70",
     CORE_TEXT("core", "The broker was killed during its last write. That batch was never acknowledged, and log "
                       "recovery removes it at the next startup."),
     "start",
     CORE_TEXT("core", "Starting the broker was the whole repair. The producer sends the batch again, because it got "
                       "no acknowledgement.")},
    {FaultKind::Index, FaultPlaces::Entry, FaultEffect::Skips, "flip orders/{segment}.index {entry}.2",
     CORE_TEXT("core", "The index entry for offset %2 points beyond the end of segment %1. A consumer that asks for "
                       "this offset gets the next segment instead. Rebuilding the index loses nothing."),
     "rebuild", kIndexRebuilt},
    {FaultKind::TimeIndex, FaultPlaces::Segment, FaultEffect::Skips, "cut orders/{segment}.timeindex -5",
     CORE_TEXT("core", "The time index of segment %1 ends in the middle of its last entry. The segment looks older "
                       "than it is, so a lookup by time can skip its last records. Rebuilding the index loses "
                       "nothing."),
     "rebuild", kIndexRebuilt},
    {FaultKind::Open, FaultPlaces::Transaction, FaultEffect::Waits, "",
     CORE_TEXT("core", "The transaction that starts at offset %2 has neither a COMMIT nor an ABORT marker. The last "
                       "stable offset stays at %2, and read_committed consumers wait there. Abort it with "
                       "kafka-transactions.sh."),
     "abort {txn}",
     CORE_TEXT("core", "The ABORT marker lets the last stable offset move on. On a real cluster, seglens check prints "
                       "the command for kafka-transactions.sh.")},
    {FaultKind::Name, FaultPlaces::Segment, FaultEffect::NoStart, "rename orders/{segment}.log {segment:020}-old.log",
     CORE_TEXT("core", "Someone renamed the .log file of segment %1. The broker reads the name of every .log file as "
                       "a number, fails on this one and does not start. Give the file its name back."),
     "rename orders/{segment:020}-old.log {segment:020}.log\nstart",
     CORE_TEXT("core", "With its name, the file is segment %1 again and the broker starts. Deleting the file would "
                       "have lost its records.")},
    {FaultKind::Flip, FaultPlaces::Replica, FaultEffect::IfLeader, "flip orders/0.log {key}.2 --broker {broker}",
     CORE_TEXT("core", "On broker %3, one bit has flipped in the key at offset %2. Replication never compares old "
                       "batches, so consumers stop there only once this broker is the leader. Restore the batch "
                       "from another replica."),
     "repair --broker {broker}", kReplicaRestored},
    {FaultKind::Short, FaultPlaces::Replica, FaultEffect::IfLeader, "cut orders/0.log {batch} --broker {broker}",
     CORE_TEXT("core", "Broker %3 has lost the committed records from offset %2 on. As a follower it fetches them "
                       "again. If it became the leader first, the others would truncate them too. Start broker 1 "
                       "first."),
     "repair --broker {broker}", kReplicaRestored},
}};

struct FaultPlace {
    std::int64_t offset = 0;
    int broker = 1;

    std::int64_t segment() const { return offset / 10 * 10; }
};

class ExerciseMaker {
public:
    ExerciseMaker(std::uint64_t seed, std::string_view language)
        : seed_(seed)
        , state_(seed)
        , language_(reportLanguage(language))
        // Each run of ten numbers has every fault once.
        , fault_(kExerciseFaults.at((seed % kExerciseFaults.size() * 3 + mixed(seed / kExerciseFaults.size()) % 97) %
                                    kExerciseFaults.size()))
        , records_(33 + static_cast<std::int64_t>(draw(3)))
    {
    }

    Lesson make()
    {
        LessonStep where{.title = say(CORE_TEXT("core", "The place")),
                         .question = say(CORE_TEXT("core", "Where is it?"))};
        const std::vector<FaultPlace> all = places();
        where.answer = fault_.places == FaultPlaces::Tail      ? all.size() - 1
                       : fault_.places == FaultPlaces::Segment ? 1 + draw(2)
                                                               : draw(all.size());
        place_ = all.at(*where.answer);
        for (const FaultPlace& each : all) {
            where.choices.push_back(say(fault_.places == FaultPlaces::Segment ? CORE_TEXT("core", "In segment %1")
                                        : fault_.places == FaultPlaces::Replica
                                            ? CORE_TEXT("core", "On broker %3, at offset %2")
                                            : CORE_TEXT("core", "At offset %2"),
                                        argsOf(each)));
            where.objections.push_back(say(objectionToPlace(), argsOf(each)));
        }

        LessonStep what = question(CORE_TEXT("core", "The fault"), CORE_TEXT("core", "What is wrong?"), kFaultKinds,
                                   static_cast<std::size_t>(fault_.kind));
        what.introduction = say(
            isReplicated() ? CORE_TEXT("core", "The three replicas of orders-0 have exactly one fault. Broker 1 "
                                               "was the leader, and all records were committed.")
                           : CORE_TEXT("core", "The partition orders-0 has exactly one fault. Each record was "
                                               "written in its own batch of 100 bytes, with its offset in the key."));
        what.commands = script(scene() + fault_.damage);
        what.prepared = what.commands.size();

        LessonStep effect = question(CORE_TEXT("core", "The effect"),
                                     CORE_TEXT("core", "What happens if Kafka is started on these files?"),
                                     kFaultEffects, static_cast<std::size_t>(fault_.effect));
        // Doing the damage again makes the diagram mark it.
        const std::string damage = fault_.damage;
        LessonStep solution{.title = say(CORE_TEXT("core", "Solution")),
                            .commands = script((damage.empty() ? "start" : "undo\n" + damage) + "\ncheck"),
                            .explanation = say(fault_.solution, argsOf(place_))};
        LessonStep repair{.title = say(CORE_TEXT("core", "The repair")),
                          .commands = script(std::string(fault_.repair) + "\ncheck"),
                          .explanation = say(fault_.repaired, argsOf(place_))};
        return {.file = fmt::format("{}{}", kExercisePrefix, seed_),
                .title = say(CORE_TEXT("core", "Exercise %1"), {arg::name(std::to_string(seed_))}),
                .steps = {std::move(what), std::move(where), std::move(effect), std::move(solution), std::move(repair)},
                .next = fmt::format("{}{}", kExercisePrefix, seed_ < INT64_MAX ? seed_ + 1 : 0),
                .isExercise = true};
    }

private:
    std::size_t draw(std::size_t count) { return (state_ = mixed(state_ + 0x9e3779b97f4a7c15)) % count; }
    bool isReplicated() const { return fault_.places == FaultPlaces::Replica; }
    std::string say(const char* english, TextArgs args = {}) const
    {
        return language_.text(sentence(english, std::move(args)));
    }

    static TextArgs argsOf(const FaultPlace& place)
    {
        return {arg::offset(place.segment()), arg::offset(place.offset), arg::number(place.broker)};
    }

    const char* objectionToPlace() const
    {
        switch (fault_.places) {
        case FaultPlaces::Segment:
            return CORE_TEXT("core", "Segment %1 has all its files, with valid names and sizes.");
        case FaultPlaces::Entry:
            return CORE_TEXT("core", "The index entry for offset %2 points to the batch with that offset.");
        case FaultPlaces::Transaction:
            return CORE_TEXT("core", "The transaction that starts at offset %2 ends with a marker.");
        case FaultPlaces::Replica:
            return CORE_TEXT("core", "Broker %3 does not begin to differ from the leader at offset %2.");
        case FaultPlaces::Batch:
        case FaultPlaces::Tail:
            break;
        }
        return CORE_TEXT("core", "The batch at offset %2 is whole, and its key has that offset.");
    }

    std::vector<FaultPlace> places()
    {
        const auto some = static_cast<std::int64_t>(draw(3));
        switch (fault_.places) {
        case FaultPlaces::Batch:
            return {{11 + some}, {15 + some}, {22 + some}, {26 + some}};
        case FaultPlaces::Segment:
            return {{0}, {10}, {20}, {30}};
        case FaultPlaces::Entry:
            return {{13}, {16}, {23}, {26}};
        case FaultPlaces::Tail:
            return {{29}, {records_ - 3}, {records_ - 2}, {records_ - 1}};
        case FaultPlaces::Transaction:
            return {{1}, {4}, {7}};
        case FaultPlaces::Replica:
            break;
        }
        return {{2 + some, 2}, {5 + some, 2}, {2 + some, 3}, {5 + some, 3}};
    }

    /// Offers the right answer and three others, in the order of the table.
    LessonStep question(const char* title, const char* text, std::span<const ExerciseChoice> all, std::size_t right)
    {
        constexpr std::size_t kChoices = 4;
        std::set<std::size_t> offered = {right};
        while (offered.size() < kChoices) {
            offered.insert(draw(all.size()));
        }
        LessonStep step{.title = say(title), .question = say(text)};
        for (const std::size_t each : offered) {
            step.answer = each == right ? step.choices.size() : step.answer;
            step.choices.push_back(say(all[each].text));
            step.objections.push_back(say(all[each].objection));
        }
        return step;
    }

    /// Every scene on one broker has three transactions, so that their presence gives nothing away.
    std::string scene()
    {
        if (isReplicated()) { // without index entries, because one beyond a shortened log would be a second fault
            return "brokers 3\ntopic orders segment.bytes=1024 index.interval.bytes=4096 segment.index.bytes=1024\n"
                   "fill orders 9\nfetch\nstop --broker 3\nstop --broker 2\nstop --broker 1\n";
        }
        std::string lines = "topic orders segment.bytes=1024 index.interval.bytes=250 segment.index.bytes=1024\n";
        lines += "fill orders 1 --producer shop\n";
        const std::size_t aborted = draw(3);
        for (std::size_t i = 0; i < 3; ++i) {
            const char name = static_cast<char>('A' + i);
            lines += fmt::format("begin {0}\nfill orders 2 --txn {0}\n", name);
            lines += fault_.kind == FaultKind::Open && std::cmp_equal(place_.offset, 1 + 3 * i)
                         ? "fill orders 1 --producer shop\n"
                         : fmt::format("{} {}\n", i == aborted ? "abort" : "commit", name);
        }
        return lines + fmt::format("fill orders {} --producer shop\n{}\n", records_ - 10,
                                   fault_.kind == FaultKind::Torn ? "checkpoint" : "stop");
    }

    std::vector<LessonCommand> script(const std::string& pattern) const
    {
        constexpr std::int64_t kBatchBytes = 100;
        constexpr std::int64_t kKeyPos = 66;
        const std::int64_t batch = place_.offset - place_.segment();
        // Every third batch has an index entry of eight bytes; the seventh holds 256s of the position.
        const std::string text = fmt::format(
            fmt::runtime(pattern), fmt::arg("segment", place_.segment()), fmt::arg("broker", place_.broker),
            fmt::arg("batch", batch * kBatchBytes), fmt::arg("key", batch * kBatchBytes + kKeyPos),
            fmt::arg("txn", static_cast<char>('A' + place_.offset / 3)), fmt::arg("entry", (batch / 3 - 1) * 8 + 6));
        std::vector<LessonCommand> commands;
        for (const std::string_view line : piecesOf(text, "\n")) {
            if (!line.empty()) {
                commands.push_back({static_cast<int>(commands.size()) + 1, std::string(line)});
            }
        }
        return commands;
    }

    std::uint64_t seed_;
    std::uint64_t state_;
    ReportLanguage language_;
    ExerciseFault fault_;
    std::int64_t records_;
    FaultPlace place_;
};

} // namespace

Lesson exerciseLesson(std::uint64_t seed, std::string_view language)
{
    return ExerciseMaker(seed, language).make();
}

} // namespace core
