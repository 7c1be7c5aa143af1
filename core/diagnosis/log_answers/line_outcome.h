#pragma once
// What a case shows about a logged message that no finding about its files explains: that it is over, that the files
// which would tell were not sent, or neither. The message's column `endedBy` says what counts as its end.

#include "core/case/server_log/log_story.h"
#include "core/diagnosis/copies/files_read.h"

namespace core {

/// All occurrences of one message in the logs of one author.
struct LoggedLine {
    const LogStory* story = nullptr;
    const Broker* broker = nullptr; // the author; null if its files are not in the case, or it is unknown
    LogMatch match = {};
};

struct LineOutcome {
    enum class State : std::uint8_t {
        Open,        // nothing below applies
        AwaitsStart, // it has stopped a broker, a thread or a log directory, and no later startup has succeeded
        NotSent,
        Over,
        OverWithLoss, // records may have been discarded
        Intended      // it never was an error
    };

    State state = State::Open;
    /// It is over by more than its own log shows, so it is only a note, whatever its role in that log.
    bool endsAlarm = false;
    /// The files are valid, but the broker's last run failed to read them, and neither a repair nor a restart followed.
    bool isUnendedRead = false;
    std::vector<Text> reasons = {};       // what happened, when it ended and what it cost, or else what is missing
    std::vector<UnsentPlace> unsent = {}; // for NotSent; empty if the case does not show whom to ask

    bool isOver() const { return state == State::Over || state == State::OverWithLoss || state == State::Intended; }
};

/// Names an error that has passed. Its title and meaning are in the present tense, and by themselves would be taken for
/// the state of the broker now.
Text pastErrorSentence(const LogMessage& message);

/// Returns where the message was last logged. The quote of a failure can be an earlier line.
LogMoment lastMomentOf(const LogMatch& match);

/// Holds lines against the data files of a case. Its arguments must outlive it.
class LineJudge {
public:
    /// `ofFiles` are the findings about the data files, and `coverage` says how much was read for them.
    LineJudge(const Case& subject, std::span<const Finding> ofFiles, const Coverage& coverage);

    LineOutcome outcomeOf(const LoggedLine& line) const;

    /// Returns the fix of a message that advises saving .deleted files, for when they are gone. Otherwise null.
    const char* fixWithoutExpiredStep(const LoggedLine& line) const;

private:
    LineOutcome outcomeOfLoss(const LoggedLine& line) const;
    LineOutcome outcomeOfRecovery(const LoggedLine& line) const;
    LineOutcome outcomeOfCorruptBytes(const LoggedLine& line) const;
    LineOutcome unlessFilesAreMissing(const LoggedLine& line, LineOutcome::State state) const;

    std::optional<std::int64_t> readyTimeInOtherLog(const LoggedLine& line) const;
    std::vector<UnsentPlace> unsentPlacesOf(const LoggedLine& line) const;
    std::vector<std::int32_t> absentReplicasOf(const std::string& dir) const;
    bool areBytesSound(const LoggedLine& line) const;
    bool isReplicaSound(const Broker& broker, const LogPlace& place) const;
    bool hasProblemIn(const Broker& broker, const std::string& dir) const;
    bool areDeletedFilesGone(const LoggedLine& line) const;
    bool mayRecordsBeSaved(const LoggedLine& line) const;

    const Case& case_;
    std::span<const Finding> ofFiles_;
    const Coverage& coverage_;
    bool lacksFiles_; // some files of a broker were not sent
};

} // namespace core
