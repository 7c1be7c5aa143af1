#pragma once
// An Answer with what only a report adds to it: the causes, the pictures of the records, and the story of a repair.
// report_front.h lays it out as page 1.

#include <map>
#include <set>

#include "core/diagnosis/answer/answer_steps.h"
#include "core/diagnosis/answer_types/log_answer.h"
#include "core/report/ticket/cause_chain.h"
#include "core/report/ticket/partition_records.h"

namespace core {

struct Report;

/// For the header and the footers.
struct ReportHead {
    std::string subject = {};
    std::vector<Text> origin = {}; // the hosts and the Kafka version
    Text scope = {};               // what was read
    std::int64_t madeMs = 0;
    std::string ticket = {};
    std::string note = {};
    bool hasPayloads = false;
};

struct RepairStory {
    struct Event {
        OffsetState mark = OffsetState::Readable;
        Text lead = {};
        Text rest = {};
    };

    Text loss = {};                          // a second headline, with what the repair has lost
    Text found = {};                         // what was wrong
    std::map<std::string, Text> causes = {}; // in a few words, by partition
    std::vector<Event> happened = {};
    std::vector<Event> done = {};
    std::vector<Event> followUps = {};

    std::string pictured = {};              // the replica that is drawn before and after; escaped
    std::vector<TimelineRow> replicas = {}; // its two states
    std::vector<RowAccount> accounts = {};  // of `replicas`
};

struct ReportAnswer : Answer {
    static constexpr std::size_t kMostProblems = 4; // on page 1, besides those that cost records

    /// Begins with the answer about the assessment, which must outlive it.
    ReportAnswer(const Assessment& assessment, const Translate& translate);
    ReportAnswer() = default;

    std::vector<LogAnswer> logAnswers = {};   // to the lines of the server logs
    CauseChain causes = {};                   // of the first problem
    std::set<std::size_t> toldElsewhere = {}; // the incidents that the headline, the table or the causes have
    std::vector<PartitionRecords> records = {};
    std::vector<DamagedRecords> dated = {}; // all damaged and given-up ranges, for their times
    RepairStory story = {};

    AnswerSteps listed = {}; // `steps` as the page has them
    Text whereToRun = {};
    std::shared_ptr<const RecentDeletions> deletions = {};
    std::vector<Text> notChecked = {};      // phrases, for what no check of files covers
    std::vector<Text> problemsOutside = {}; // of the case, if the user has narrowed the report

    /// Fills `listed`, once the story has added its steps. `further` says what else could be checked.
    void listSteps(const Assessment& assessment, const std::optional<Step>& further = {});

    /// Below a total, the table stands in the place of one problem's causes.
    bool explainsFirstProblem() const { return !problems.empty() && !(headline.isTotal && table.isShown()); }
};

ReportHead headOfReport(const Report& report);
ReportAnswer answerOfReport(const Report& report, const Translate& translate);

} // namespace core
