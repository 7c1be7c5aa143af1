#include "core/diagnosis/headlines/unverified_parts.h"

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "core/case/case_evidence.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/diagnosis/topics/graylog_commit.h"
#include "core/io/atomic_file.h"
#include "core/io/path.h"

namespace core {

namespace {

bool hasCompactionGaps(const ReplicaAccount& replica)
{
    return replica.account.count(OffsetState::Compacted) > 0;
}

std::vector<std::string> compactedPartitionsOfInterest(const Assessment& checked, const Case& subject)
{
    std::set<std::string> withProblem;
    for (const Finding& finding : checked.findings) {
        if (isProblem(finding)) {
            withProblem.insert(lastName(finding.partition()));
        }
    }

    std::set<std::string> names;
    for (const ReplicaAccount& replica : checked.accounts) {
        const std::string name = lastName(replica.name);
        const CaseView* const view = subject.logDirs()[replica.logDir].viewOf(name);
        const bool isNamed = view != nullptr && view->dirs;
        if ((isNamed || withProblem.contains(name)) && hasCompactionGaps(replica)) {
            names.insert(name);
        }
    }
    return {names.begin(), names.end()};
}

bool isUnknownFile(const DirEntry& entry, const CaseEvidence& evidence)
{
    // Other checks look at what is named after a segment, such as a rotated copy, and at Seglens' own leftovers.
    const FileName name = parseFileName(entry.name);
    const bool isKnown = name.kind != FileKind::Foreign || name.base || entry.name == kGraylogCommitFile ||
                         entry.name.ends_with(kTemporarySuffix);
    if (entry.kind != EntryKind::File || isKnown) {
        return false;
    }
    const auto isThisFile = [&entry](const auto& given) { return lastName(given.first) == entry.name; };
    return std::ranges::none_of(evidence.filesOnDisk, isThisFile);
}

std::vector<std::string> unknownFilesOf(const Case& subject)
{
    std::set<std::string> names;
    const auto addFilesIn = [&](const Directory& logDir, const std::string& dir) {
        for (const DirEntry& entry : namesOrNone(logDir, dir)) {
            if (isUnknownFile(entry, subject.evidence())) {
                names.insert(entry.name);
            }
        }
    };

    for (const CaseLogDir& logDir : subject.logDirs()) {
        for (const CaseView& view : logDir.views) {
            if (!view.dirs && logDir.directory->hasRootFiles()) {
                addFilesIn(*logDir.directory, "");
            } else if (view.dirs && view.file.empty()) {
                std::ranges::for_each(*view.dirs, [&](const std::string& dir) { addFilesIn(*logDir.directory, dir); });
            }
        }
    }
    return {names.begin(), names.end()};
}

} // namespace

Text unverifiedGapsClause(const Assessment& checked)
{
    std::set<std::string> partitions;
    for (const ReplicaAccount& replica : checked.accounts) {
        if (hasCompactionGaps(replica)) {
            partitions.insert(lastName(replica.name));
        }
    }
    return unverifiedGapsClause(partitions.size());
}

Text unverifiedGapsClause(std::uint64_t partitions)
{
    if (partitions == 0) {
        return {};
    }
    return {{TR_N("The gaps in %n compacted partitions cannot be verified."),
             "The gaps in %n compacted partition cannot be verified."},
            {},
            static_cast<std::int64_t>(partitions)};
}

void nameUnverifiedParts(Assessment& checked, const Case& subject)
{
    std::vector<Text> parts;
    if (const std::vector<std::string> names = compactedPartitionsOfInterest(checked, subject); !names.empty()) {
        parts.push_back(
            sentence(TR("In %1, lost records can look like the gaps of compaction."), {namesPhrase(names)}));
    }
    if (const std::vector<std::string> names = unknownFilesOf(subject); !names.empty()) {
        parts.push_back(sentence(names.size() == 1 ? TR("The unknown file %1 was not checked.")
                                                   : TR("The unknown files %1 were not checked."),
                                 {namesPhrase(names)}));
    }

    // The scope is only told beside an all-clear.
    Verdict& verdict = checked.verdict;
    if (verdict.problem.severity) {
        verdict.notChecked.insert(verdict.notChecked.end(), parts.begin(), parts.end());
    } else {
        verdict.scope.insert(verdict.scope.begin(), parts.begin(), parts.end());
    }
}

} // namespace core
