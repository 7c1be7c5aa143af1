// An exercise is a generated lesson. Its seed selects a row of kExerciseFaults, the place of the fault, and the wrong
// answers. The first step builds a healthy partition (scene()) and damages it with the lab commands of that row.
//
// On a single broker the partition has 33 to 35 batches with one record each. All but the markers have 100 bytes:
//   - A segment holds ten batches, so the segments start at offsets 0, 10, 20 and 30.
//   - The 4th, 7th and 10th batch of a segment have an index entry.
//   - The transactions A, B and C start at offsets 1, 4 and 7. Each has two records and a marker.
// With three brokers it has only the offsets 0 to 8.
//
// People share exercises by their number, so the order of the calls of draw() must stay as it is.

#include "core/lab/exercise.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

#include "core/base/hash.h"
#include "core/base/pieces.h"
#include "core/case/open_case.h"
#include "core/diagnosis/check_case/assess.h"
#include "core/report/text/report_language.h"

namespace core {

namespace {

struct ExerciseChoice {
    const char* text;
    const char* objection; // why it is wrong, if it is. This must not answer a later question
};

/// The answers to the first question. Each value is the index of its text in kFaultKinds.
enum class FaultKind : std::uint8_t { Flip, Zeros, Segment, Torn, Index, TimeIndex, Open, Name, Short };
constexpr std::array<ExerciseChoice, 9> kFaultKinds = {{
    {TR("A bit has flipped in a record"),
     TR("In that case, every batch would have its full length, and one would differ in a single byte.")},
    {TR("Part of a log is overwritten with zeros"),
     TR("In that case, a .log file would have zeros where a batch header should be.")},
    {TR("All files of a segment are gone"),
     TR("In that case, the offsets would jump between two segments, and no file would be named after "
        "the first missing offset.")},
    {TR("The last batch is incomplete"),
     TR("In that case, the last .log file would end in the middle of a batch, and the complete batches "
        "would not add up to its size.")},
    {TR("An offset index is corrupt"),
     TR("In that case, an index entry would not point to the batch that contains its offset.")},
    {TR("A time index is incomplete"),
     TR("Time index entries are 12 bytes long, and the size of every time index here is a multiple of 12.")},
    {TR("A transaction has no marker"),
     TR("In that case, a transactional batch would not be followed by a COMMIT or ABORT marker from its producer.")},
    {TR("A file has an invalid name"), TR("Every segment file here has a valid name: 20 digits and a suffix.")},
    {TR("A log has lost whole batches at its end"),
     TR("In that case, a log would end with a complete batch, but below its high watermark.")},
}};

/// The answers to the third question. Each value is the index of its text in kFaultEffects.
enum class FaultEffect : std::uint8_t { Stops, Skips, Waits, NoStart, IfLeader, Recovered };
constexpr std::array<ExerciseChoice, 6> kFaultEffects = {{
    {TR("Consumers stop there with an error"),
     TR("That happens only if the leader serves bytes that are not a valid batch, which it does not do here.")},
    {TR("Consumers can miss records without any error"),
     TR("That happens if a wrong index or a gap between segments makes a fetch skip records.")},
    {TR("Only read_committed consumers wait there"),
     TR("read_committed consumers are blocked only while a transaction stays open.")},
    {TR("The broker does not start"),
     TR("This fault does not prevent startup. The broker trusts closed segments, and truncates an "
        "incomplete last batch.")},
    {TR("No harm, unless another broker becomes the leader"),
     TR("That applies only to a fault on a follower, and this partition has no follower.")},
    {TR("No harm: no acknowledged record is affected"),
     TR("That applies only to the last write of a broker that was killed. This fault affects records "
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

constexpr const char* kIndexRebuilt = TR(
    "The index is derived from the log, so no record has changed. On real files, run seglens repair with --lossless.");
constexpr const char* kReplicaRestored =
    TR("Broker %3 now has the same records as an intact replica and can safely be elected leader. On "
       "real files, run seglens repair with --lossless on the log directories of all brokers.");

/// Each solution follows the steps that `seglens check` prints for the same files, and names the same options and
/// tools. tst_lab_command.cpp compares them.
constexpr std::array<ExerciseFault, 10> kExerciseFaults = {{
    {FaultKind::Flip, FaultPlaces::Batch, FaultEffect::Stops, "flip orders/{segment}.log {key}.2",
     TR("One bit has flipped in the key at offset %2. The CRC of its batch no longer matches, so consumers stop "
        "there. The CRC also shows which bit it was, so keep the broker stopped and restore that bit."),
     "repair --restore-bits",
     TR("With the bit flipped back, the CRC matches again and nothing is lost. On real files, run "
        "seglens repair with --lossless and --restore-bits.")},
    {FaultKind::Zeros, FaultPlaces::Batch, FaultEffect::Stops, "zero orders/{segment}.log {batch} 100",
     TR("Zeros have replaced the batch at offset %2, in segment %1. The batches after it are intact, "
        "but the broker cannot read past the zeros. Keep the broker stopped. Restore the batch from "
        "another replica if there is one, or else remove the zeros."),
     "repair --accept-loss",
     TR("There is no other replica, so offset %2 is lost. The gap remains, but an accepted loss no "
        "longer counts as a problem. With the zeros removed, consumers can reach the batches after the "
        "gap. On real files, run seglens repair with --accept-loss.")},
    {FaultKind::Segment, FaultPlaces::Segment, FaultEffect::Skips, "remove orders/*0{segment}.*",
     TR("All files of segment %1 were deleted. The broker starts without complaint, and consumers skip its "
        "records. Compaction leaves gaps too, so confirm with kafka-configs.sh that the topic is not compacted. "
        "Then copy the partition from an intact replica, because replication never fills a gap."),
     "repair --accept-loss\nstart\nread orders",
     TR("There is no other replica, so only a backup can bring segment %1 back. The broker runs without "
        "it, and consumers skip the gap. Tell the owners of the topic. On real files, run seglens "
        "repair with --accept-loss before the start, which records the loss.")},
    {FaultKind::Torn, FaultPlaces::Tail, FaultEffect::Recovered, "kill --torn 70",
     TR("The broker was killed during its last write. That batch was never acknowledged, and log "
        "recovery removes it at the next startup."),
     "start",
     TR("Starting the broker was the only repair needed. The producer sends the batch again, because it "
        "got no acknowledgement.")},
    {FaultKind::Index, FaultPlaces::Entry, FaultEffect::Skips, "flip orders/{segment}.index {entry}.2",
     TR("The index entry for offset %2 points beyond the end of segment %1. A consumer that asks for "
        "this offset gets the next segment instead. Rebuilding the index loses nothing."),
     "rebuild", kIndexRebuilt},
    {FaultKind::TimeIndex, FaultPlaces::Segment, FaultEffect::Skips, "cut orders/{segment}.timeindex -5",
     TR("The time index of segment %1 ends in the middle of its last entry. The segment looks older "
        "than it is, so a lookup by time can skip its last records, and retention can delete it too "
        "early. Rebuild the index before the broker starts. Rebuilding it loses no data."),
     "rebuild", kIndexRebuilt},
    {FaultKind::Open, FaultPlaces::Transaction, FaultEffect::Waits, "",
     TR("The transaction that starts at offset %2 has neither a COMMIT nor an ABORT marker. The last stable offset "
        "stays at %2, and read_committed consumers wait there. Run kafka-transactions.sh find-hanging, and abort the "
        "transaction only if it is listed. Aborting discards its records, even if the producer committed them."),
     "abort {txn}",
     TR("The ABORT marker lets the last stable offset advance. On a real cluster, seglens check prints "
        "the command for kafka-transactions.sh.")},
    {FaultKind::Name, FaultPlaces::Segment, FaultEffect::NoStart, "rename orders/{segment}.log {segment:020}-old.log",
     TR("Someone renamed the .log file of segment %1. The broker reads the name of every .log file as a "
        "number, fails on this one and does not start. Restore the original file name."),
     "rename orders/{segment:020}-old.log {segment:020}.log\nstart",
     TR("With its original name restored, the file is recognised as segment %1 again and the broker starts. "
        "Deleting the file would have lost its records. On real files, run seglens repair with --lossless.")},
    {FaultKind::Flip, FaultPlaces::Replica, FaultEffect::IfLeader, "flip orders/0.log {key}.2 --broker {broker}",
     TR("On broker %3, one bit has flipped in the key at offset %2. Replication never compares old "
        "batches, so consumers stop there only once this broker is the leader. Restore the batch "
        "from another replica."),
     "repair --broker {broker}", kReplicaRestored},
    {FaultKind::Short, FaultPlaces::Replica, FaultEffect::IfLeader, "cut orders/0.log {batch} --broker {broker}",
     TR("Broker %3 has lost the committed records starting at offset %2. If it is elected leader, the other "
        "replicas truncate these records too. Starting the brokers in a particular order does not reliably "
        "prevent that. Keep all brokers stopped, and copy the missing batches from another replica."),
     "repair --broker {broker}", kReplicaRestored},
}};

struct FaultPlace {
    std::int64_t offset = 0;
    int broker = 1;

    std::int64_t segment() const { return offset / 10 * 10; }
};

/// Each run of ten seeds has every fault once: the step has no factor in common with ten, and each run starts at a
/// fault of its own.
const ExerciseFault& faultOfExercise(std::uint64_t seed)
{
    constexpr std::uint64_t kStep = 3;
    const std::uint64_t count = kExerciseFaults.size();
    const std::uint64_t firstOfRun = mixed(seed / count) % 97;
    return kExerciseFaults.at((seed % count * kStep + firstOfRun) % count);
}

/// A run can start with the kind of fault that ended the one before.
std::uint64_t exerciseAfter(std::uint64_t seed)
{
    std::uint64_t next = seed;
    while (faultOfExercise(next).kind == faultOfExercise(seed).kind) {
        next = next < INT64_MAX ? next + 1 : 0;
    }
    return next;
}

struct PracticeTask {
    const char* text;
    bool isRepairable;
};

PracticeTask practiceTaskOf(FaultKind kind)
{
    switch (kind) {
    case FaultKind::Segment:
        return {TR("No repair can bring back a deleted segment without a replica. Open a private copy of "
                   "the files, and find the lost offsets that you would report to the owners of the topic."),
                false};
    case FaultKind::Open:
        return {TR("Only a running broker can abort a transaction. Open a private copy of the files, "
                   "and find the command that you would run."),
                false};
    case FaultKind::Torn:
        return {TR("Open a private copy of the faulty files in the ordinary window. No broker will "
                   "start on them, so do its work: choose More > Other Repairs > Plan Broker "
                   "Recovery. Then come back and check your repair."),
                true};
    default:
        return {TR("Open a private copy of the faulty files in the ordinary window. Find the problem, "
                   "and repair it there. Then come back and check your repair."),
                true};
    }
}

class ExerciseMaker {
public:
    ExerciseMaker(std::uint64_t seed, std::string_view language)
        : seed_(seed)
        , state_(seed)
        , language_(reportLanguage(language))
        , fault_(faultOfExercise(seed))
        , records_(33 + static_cast<std::int64_t>(draw(3)))
    {
    }

    Lesson make()
    {
        LessonStep where = placeQuestion(); // first, because the scripts need place_

        LessonStep what =
            question(TR("The fault"), TR("What is wrong?"), kFaultKinds, static_cast<std::size_t>(fault_.kind));
        what.introduction =
            say(isReplicated() ? TR("The three replicas of orders-0 have exactly one fault. Broker 1 "
                                    "was the leader, and all records were committed.")
                               : TR("The partition orders-0 has exactly one fault. Each record was "
                                    "written in its own batch of 100 bytes, with its offset in the key."));
        what.commands = script(scene() + fault_.damage);
        // All of these commands run before the question is asked.
        what.prepared = what.commands.size();

        LessonStep effect = question(TR("The effect"), TR("What happens if Kafka is started on these files?"),
                                     kFaultEffects, static_cast<std::size_t>(fault_.effect));

        LessonStep solution{.title = say(TR("Solution")),
                            .introduction = say(fault_.solution, argsOf(place_)),
                            .commands = solutionCommands()};
        LessonStep repair{.title = say(TR("The repair")),
                          .commands = script(std::string(fault_.repair) + "\ncheck"),
                          .explanation = say(fault_.repaired, argsOf(place_))};
        const PracticeTask task = practiceTaskOf(fault_.kind);
        LessonStep practice{.title = say(TR("On real files")), .introduction = say(task.text)};

        return {.file = fmt::format("{}{}", kExercisePrefix, seed_),
                .title = say(TR("Exercise %1"), {arg::name(std::to_string(seed_))}),
                .steps = {std::move(what), std::move(where), std::move(effect), std::move(solution), std::move(repair)},
                .next = nameAfterExercise(seed_),
                .isExercise = true,
                .practice = ExercisePractice{std::move(practice), task.isRepairable}};
    }

private:
    /// The next pseudo-random number below `count`.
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

    /// Makes the diagram mark the fault, and shows what `check` says about it.
    std::vector<LessonCommand> solutionCommands() const
    {
        // No command caused an open transaction. Starting the broker shows where consumers wait for it.
        const std::string damage = fault_.damage;
        if (damage.empty()) {
            return script("start\ncheck");
        }

        // The diagram marks what a step changes, so the damage is done again. That is no part of the solution.
        std::vector<LessonCommand> commands = script("undo\n" + damage + "\ncheck");
        for (LessonCommand& command : commands) {
            command.isHidden = !command.is("check");
        }
        return commands;
    }

    /// Chooses place_, and asks for it.
    LessonStep placeQuestion()
    {
        LessonStep where{.title = say(TR("The place")), .question = say(TR("Where is it?"))};
        const std::vector<FaultPlace> all = places();
        where.answer = drawPlace(all.size());
        place_ = all.at(*where.answer);
        for (const FaultPlace& each : all) {
            where.choices.push_back(say(placeChoice(), argsOf(each)));
            where.objections.push_back(say(objectionToPlace(each), argsOf(each)));
        }
        return where;
    }

    /// Which of the `count` places() gets the fault.
    std::size_t drawPlace(std::size_t count)
    {
        if (fault_.places == FaultPlaces::Tail) {
            return count - 1; // only the last batch can be incomplete
        }
        if (fault_.places == FaultPlaces::Segment) {
            return 1 + draw(2); // neither the first nor the active segment
        }
        return draw(count);
    }

    const char* placeChoice() const
    {
        if (fault_.places == FaultPlaces::Segment) {
            return TR("In segment %1");
        }
        return isReplicated() ? TR("On broker %3, at offset %2") : TR("At offset %2");
    }

    const char* objectionToReplica(const FaultPlace& chosen) const
    {
        if (chosen.broker != place_.broker) {
            return TR("The log of broker %3 is identical to the leader's.");
        }
        if (fault_.kind == FaultKind::Short && chosen.offset > place_.offset) {
            return TR("Broker %3 lacks offset %2, but that is not the first offset it lacks.");
        }
        return TR("At offset %2, broker %3 has the same batch as the leader.");
    }

    const char* objectionToPlace(const FaultPlace& chosen) const
    {
        switch (fault_.places) {
        case FaultPlaces::Segment:
            return TR("Segment %1 has all its files, with valid names and sizes.");
        case FaultPlaces::Entry:
            return TR("The index entry for offset %2 points to the batch with that offset.");
        case FaultPlaces::Transaction:
            return TR("The transaction that starts at offset %2 ends with a marker.");
        case FaultPlaces::Replica:
            return objectionToReplica(chosen);
        case FaultPlaces::Batch:
        case FaultPlaces::Tail:
            break;
        }
        return TR("The batch at offset %2 is complete, and its key contains that offset.");
    }

    /// The places that the second question offers. The overview above explains the offsets.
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
            if (each == right) {
                step.answer = step.choices.size();
            }
            step.choices.push_back(say(all[each].text));
            step.objections.push_back(say(all[each].objection));
        }
        return step;
    }

    /// The commands that build the partition. Every scene on one broker has three transactions, so that their presence
    /// gives nothing away.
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
            const bool staysOpen = fault_.kind == FaultKind::Open && std::cmp_equal(place_.offset, 1 + 3 * i);
            if (staysOpen) {
                lines += "fill orders 1 --producer shop\n"; // takes the offset that the marker would have
            } else {
                lines += fmt::format("{} {}\n", i == aborted ? "abort" : "commit", name);
            }
        }

        // The lines above have filled offsets 0 to 9. For an incomplete batch the broker must still run, because the
        // damage is to kill it.
        return lines + fmt::format("fill orders {} --producer shop\n{}\n", records_ - 10,
                                   fault_.kind == FaultKind::Torn ? "checkpoint" : "stop");
    }

    /// The lines of `pattern` as commands, with the place of the fault filled in.
    std::vector<LessonCommand> script(const std::string& pattern) const
    {
        constexpr std::int64_t kBatchBytes = 100;
        // The damage commands flip bit 2 of the byte at {key} or {entry}: `flip` takes BYTE.BIT.
        constexpr std::int64_t kKeyPos = 66; // within a batch
        const std::int64_t batch = place_.offset - place_.segment();
        // Every third batch has an index entry of eight bytes, whose seventh byte counts the position in units of 256.
        const std::int64_t entryByte = (batch / 3 - 1) * 8 + 6;
        // The transactions A, B and C start at offsets 1, 4 and 7.
        const char transaction = static_cast<char>('A' + place_.offset / 3);
        const std::string text =
            fmt::format(fmt::runtime(pattern), fmt::arg("segment", place_.segment()), fmt::arg("broker", place_.broker),
                        fmt::arg("batch", batch * kBatchBytes), fmt::arg("key", batch * kBatchBytes + kKeyPos),
                        fmt::arg("txn", transaction), fmt::arg("entry", entryByte));

        std::vector<LessonCommand> commands;
        for (const std::string_view line : piecesOf(text, "\n")) {
            if (!line.empty()) {
                commands.push_back({static_cast<int>(commands.size()) + 1, std::string(line)});
            }
        }
        return commands;
    }

    std::uint64_t seed_;
    std::uint64_t state_; // of draw()
    ReportLanguage language_;
    ExerciseFault fault_;
    std::int64_t records_;
    FaultPlace place_;
};

} // namespace

std::string nameAfterExercise(std::uint64_t seed)
{
    return fmt::format("{}{}", kExercisePrefix, exerciseAfter(seed));
}

Lesson exerciseLesson(std::uint64_t seed, std::string_view language)
{
    return ExerciseMaker(seed, language).make();
}

Result<Text> problemLeftInExercise(const std::string& dir, const std::string& backupRoot, const RunContext& context)
{
    const Case subject =
        openCase(std::vector{dir}, {.source = StartOptions::Source::Crashed}, context, {.backupRoot = backupRoot});
    if (!subject.unread().empty()) {
        return makeError(Errc::Io, TR("The files in %1 cannot be read."), {arg::path(dir)});
    }
    const Problem problem = assess(subject, {}, context).verdict.problem;
    return problem.severity ? problem.title : Text();
}

} // namespace core
