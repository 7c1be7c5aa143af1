#pragma once
// What an answer says about the sources of the brokers' files (core/case/broker_source.h): the words of its first line,
// and the one question if the files cannot tell a crash from a live copy.

#include "core/diagnosis/incidents/assessment.h"

namespace core {

/// "3 stopped brokers", "1 broker copied while running" or "3 brokers (1 running, 1 crashed)". `sources` is
/// Assessment::sources.
Text brokersPhrase(const Case& subject, std::span<const BrokerSource> sources);

/// The question that is shown instead of one incident: the one with all that is wrong only if its brokers crashed.
/// No sentence names an option or a button, since each program has its own way to take the answer.
struct SourceQuestion {
    std::size_t incident = 0; // in Assessment::incidents; its findings say which replicas the question is about

    Text question = {}; // "Were brokers 1 and 2 both running throughout the copy?"
    Text reason = {};   // "The replicas of orders-0 end at different offsets. The files look the same after a crash..."

    Text yes = {};   // "Yes, both were running"; it means BrokerSource::LiveCopy
    Text ifYes = {}; // "Nothing is lost."
    Text no = {};    // "No, at least one was down"; it means BrokerSource::Crashed, and is the answer if in doubt
    Text ifNo = {};  // "Starting the cluster now can discard 200 acknowledged records of orders-0."

    Text meanwhile = {}; // "Do not start brokers 1 and 2 yet."

    bool decidesLoss = false; // no other problem loses records, so Verdict::loss holds only if the answer is no
    bool isOfHosts = false;   // in merged results, where the answer goes to the check of each host

    /// The question with both consequences, to be sent to the person who made the copy.
    Text asMessage() const;
};

/// The brokers whose files the question is about.
struct QuestionedBrokers {
    Text names = {}; // "brokers 1 and 2", "the broker"
    std::size_t count = 0;
    bool areHosts = false;
};
/// Names the brokers that have these findings.
using BrokerNamer = std::function<QuestionedBrokers(const std::vector<const Finding*>&)>;
/// By their node IDs. `subject` must outlive the result.
BrokerNamer brokerNamerOf(const Case& subject);

/// Joins the problems that a live copy would explain into one incident, which keeps their findings, severity and steps.
/// If the answer changes what to do, it sets Assessment::question. This comes after the steps are made, since those are
/// made for each kind of problem.
void askForSource(Assessment& assessment, const BrokerNamer& nameBrokers);

/// Where the reader finds the steps for a crash.
enum class CrashSteps : std::uint8_t {
    OnRequest,
    AfterCommonOnes, // also on request, but stepsBeforeAnswer() are shown
    Below
};
/// The lines below the question on the command line and in reports: what each answer means, and how to give it.
std::vector<Text> answerSentences(const SourceQuestion& question, CrashSteps steps);

/// The steps of the problems that hold with either answer, up to the first that starts a broker or accepts a loss.
/// Without a question, these are all steps.
std::vector<Step> stepsBeforeAnswer(const Assessment& assessment);

/// The steps that may be offered for one of the incidents. While the question is open, none starts a broker or accepts
/// a loss.
std::vector<Step> stepsToOffer(const Assessment& assessment, const CaseIncident& incident);

/// Whether the finding is a problem only if the brokers crashed, and the user has not said yet whether they did.
bool awaitsAnswer(const Assessment& assessment, const Finding& finding);

/// "If the broker crashed, the last 3 records of orders-0 are missing."
Text assumingCrash(const Text& statement);

} // namespace core
