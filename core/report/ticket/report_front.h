#pragma once
// Page 1 of every report: the headline, the answer to the error, its causes, the records, the steps, and what was not
// checked. It is the same in every length.

#include "core/diagnosis/answer_types/log_answer.h"
#include "core/diagnosis/answer_types/step.h"
#include "core/diagnosis/incidents/incident.h"
#include "core/report/ticket/cause_chain.h"
#include "core/report/ticket/partition_records.h"
#include "core/report/ticket/report_blocks.h"

namespace core {

/// The content of page 1, before it is translated and laid out by frontBlocks().
struct FrontPage {
    static constexpr std::size_t kMaxIncidents = 4;

    struct Incident {
        core::Incident first = {};
        Text title = {};
        Text proof = {};
        bool inferred = false;
        bool isShownElsewhere = false; // in the headline, the chain of causes or the records
    };
    /// A line of the story of a repair.
    struct Event {
        OffsetState mark = OffsetState::Readable;
        Text lead = {};
        Text rest = {};
    };

    // The header and the footers.
    std::string subject = {};
    std::vector<Text> origin = {}; // the hosts and the Kafka version
    Text scope = {};               // what was read
    std::int64_t madeMs = 0;
    std::string ticket = {};
    std::string note = {};
    bool hasPayloads = false;

    Text headline = {};
    Text loss = {};         // the second headline, with what a repair has lost
    std::string style = {}; // as in ReportBlock
    std::vector<Text> outlook = {};
    bool asksForSource = false;    // the steps hold only if the answer to the question about a copy is no
    bool lossAwaitsAnswer = false; // and so do the records

    std::vector<LogAnswer> answers = {};  // to the lines of the server logs
    CauseChain causes = {};               // of the first incident
    std::vector<Incident> incidents = {}; // worst first; the first one has given the headline
    std::vector<PartitionRecords> records = {};
    std::vector<DamagedRecords> dated = {}; // all damaged and given-up ranges, for their times

    std::vector<Step> steps = {};
    bool stepsAreForOrigin = false;
    std::optional<Step> further = {}; // what else could be checked
    Text safeStart = {};              // below the steps
    std::vector<Step> requests = {};  // likewise: the calls of the collector
    Text whereToRun = {};
    Text onlyCopyNote = {};
    std::shared_ptr<const RecentDeletions> deletions = {};
    std::vector<Text> openQuestions = {}; // whole sentences about what the files could not show
    std::vector<Text> notChecked = {};    // phrases

    // After a repair.
    Text story = {}; // what it found
    std::vector<Event> happened = {};
    std::vector<Event> done = {};
    std::vector<Event> followUps = {};
    std::string pictured = {};              // the replica that is drawn before and after; escaped
    std::vector<TimelineRow> replicas = {}; // its two states
    std::vector<RowAccount> accounts = {};  // of `replicas`
};

/// Each incident links to a heading with the id incidentAnchor(). Steps for the origin are put into `originLanguage`,
/// which must not shorten paths: a path on the broker's host can equal one of the author's.
std::vector<ReportBlock> frontBlocks(const FrontPage& page, const ReportLanguage& language,
                                     const ReportLanguage& originLanguage);
std::string incidentAnchor(std::size_t index);

} // namespace core
