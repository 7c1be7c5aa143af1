#include "ui/health/finding_rows.h"

#include <QCoreApplication>

#include <algorithm>
#include <unordered_map>

#include "core/diagnosis/affected/harmed_offsets.h"
#include "core/diagnosis/answer/cause_title.h"
#include "core/diagnosis/incidents/consumer_effects.h"
#include "core/diagnosis/incidents/problem_order.h"
#include "ui/document/names.h"
#include "ui/document/problem_words.h"
#include "ui/widgets/harm_paint.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr std::size_t kMostUnfoldedRepeats = 3; // more incidents of one kind share a row

class FindingRowText {
    Q_DECLARE_TR_FUNCTIONS(ui::FindingRows)
};

QString rowTitleOf(const core::Finding& finding, const core::Account* account)
{
    const core::Mark mark = finding.places.empty() ? core::Mark() : core::markOf(finding, 0);
    return localized(core::titleOfPlace(finding, mark, core::harmedRange(finding, 0, account)));
}

bool passesFilter(const core::Finding& finding, const FindingFilter& filter)
{
    const HarmGroup harm = harmGroupOf(finding);
    if ((harm == HarmGroup::Normal && !filter.normal) || (filter.group && harm != *filter.group)) {
        return false;
    }
    const auto holds = [&filter](const QString& text) { return text.contains(filter.text, Qt::CaseInsensitive); };
    return filter.text.isEmpty() || holds(QString::fromStdString(finding.id)) || holds(fullPlace(finding, 0)) ||
           holds(titleOf(finding)) || holds(localized(finding.sentence)) || holds(rowTitleOf(finding, nullptr));
}

/// Adds the problems and notices among the incidents, and takes their findings out of `isLeft`.
void addIncidentRows(FindingRows& rows, std::span<const core::Finding> findings,
                     std::span<const core::Incident> incidents, std::vector<bool>& isLeft)
{
    std::unordered_map<const core::Incident*, const core::Incident*> firstAlike;
    for (const core::Repeats& alike : core::repeatsOf(incidents, findings)) {
        for (const core::Incident* const incident : alike) {
            firstAlike[incident] = alike.size() > kMostUnfoldedRepeats ? alike.front() : incident;
        }
    }

    std::unordered_map<const core::Incident*, std::size_t> rowOfKind;
    for (const core::Incident& incident : incidents) {
        std::vector<std::size_t> own{incident.cause};
        own.insert(own.end(), incident.related.begin(), incident.related.end());
        std::erase_if(own, [&isLeft](std::size_t finding) { return !isLeft.at(finding); });
        if (own.empty() || incident.kind == core::Incident::Kind::Routine) {
            continue;
        }
        for (const std::size_t finding : own) {
            isLeft[finding] = false;
        }

        if (incident.kind == core::Incident::Kind::Notice) {
            rows.notes.insert(rows.notes.end(), own.begin(), own.end());
            rows.hasNotice = true;
        } else if (const auto [row, isNew] = rowOfKind.emplace(firstAlike.at(&incident), rows.problems.size()); isNew) {
            rows.problems.push_back({.findings = std::move(own), .incident = &incident});
        } else {
            FindingRows::Problem& shared = rows.problems[row->second];
            shared.findings.insert(shared.findings.end(), own.begin(), own.end());
            ++shared.repeats;
        }
    }
}

QString offsetsOfFinding(const core::Finding& finding, const core::Account* account)
{
    if (const core::OffsetSpan span = core::harmedSpan(finding, account); !span.empty()) {
        return rangeText(span.from.value, span.to.value);
    }
    if (!finding.places.empty() && finding.places.front().offset) {
        return formatOffset(finding.places.front().offset->value);
    }
    return finding.segment ? FindingRowText::tr("segment %1").arg(formatSegment(finding.segment->value)) : QString();
}

} // namespace

int FindingRows::problemRowOf(std::size_t finding) const
{
    const auto row = std::ranges::find_if(
        problems, [finding](const Problem& each) { return std::ranges::count(each.findings, finding) > 0; });
    return row == problems.end() ? -1 : static_cast<int>(row - problems.begin());
}

int FindingRows::noteRowOf(std::size_t finding) const
{
    const auto row = std::ranges::find(notes, finding);
    return row == notes.end() ? -1 : static_cast<int>(row - notes.begin());
}

std::vector<std::size_t> FindingRows::rowMatesOf(std::size_t finding) const
{
    const int row = problemRowOf(finding);
    return row < 0 ? std::vector{finding} : problems[static_cast<std::size_t>(row)].findings;
}

std::vector<std::size_t> FindingRows::listed() const
{
    std::vector<std::size_t> all;
    for (const Problem& problem : problems) {
        all.insert(all.end(), problem.findings.begin(), problem.findings.end());
    }
    all.insert(all.end(), notes.begin(), notes.end());
    return all;
}

FindingRows arrangeFindings(std::span<const core::Finding> findings, std::span<const core::Incident> incidents,
                            const FindingFilter& filter)
{
    std::vector<bool> isLeft(findings.size());
    for (std::size_t i = 0; i < findings.size(); ++i) {
        isLeft[i] = passesFilter(findings[i], filter);
    }

    FindingRows rows;
    if (filter.by == GroupBy::Incident) {
        addIncidentRows(rows, findings, incidents, isLeft);
    }

    // A leftover of a file whose records are missing shows that loss, and is no mere note.
    std::unordered_map<std::string_view, std::size_t> rowOfLostFile;
    for (std::size_t row = 0; row < rows.problems.size(); ++row) {
        const core::Finding& cause = findings[rows.problems[row].findings.front()];
        if (cause.has(core::Trait::MissingRecords) && !cause.file.empty()) {
            rowOfLostFile.emplace(cause.file, row);
        }
    }

    for (std::size_t i = 0; i < findings.size(); ++i) {
        if (!isLeft[i]) {
            continue;
        }
        if (core::isProblem(findings[i])) {
            rows.problems.push_back({.findings = {i}});
        } else if (const auto lost = rowOfLostFile.find(findings[i].file); lost != rowOfLostFile.end()) {
            rows.problems[lost->second].findings.push_back(i);
        } else {
            rows.notes.push_back(i);
        }
    }

    // The findings come worst first, which is the order by severity.
    if (filter.by == GroupBy::File) {
        std::ranges::stable_sort(rows.problems, {}, [findings](const FindingRows::Problem& row) {
            return std::string_view(findings[row.findings.front()].file);
        });
    }
    return rows;
}

std::vector<ProblemList::Row> wordProblemRows(const FindingRows& rows, std::span<const core::Finding> findings,
                                              const core::Account* account, GroupBy by)
{
    std::vector<ProblemList::Row> worded;
    for (const FindingRows::Problem& problem : rows.problems) {
        const core::Finding& cause = findings[problem.findings.front()];
        ProblemList::Row row{.look = lookOf(cause.severity),
                             .label = titleOf(harmGroupOf(cause)).toUpper(),
                             .partition = by == GroupBy::File ? shortenedName(escapedName(cause.file)) : QString(),
                             .title = rowTitleOf(cause, account),
                             .offsets = offsetsOfFinding(cause, account)};
        if (problem.incident != nullptr) {
            row.look = lookOf(problem.incident->severity);
            row.mark = signOf(core::labelOf(*problem.incident)).mark;
            row.label = localized(core::labelOf(*problem.incident).banner);
        }

        // A root file can have several faults of one kind, and no offsets that would tell them apart.
        if (cause.dir.empty() && problem.repeats == 1) {
            row.title = headline(cause);
        }
        if (problem.repeats > 1) {
            row.title = titleOf(cause);
            row.offsets = FindingRowText::tr("%Ln file(s)", nullptr, pluralCount(problem.repeats));
        } else if (cause.count > 1 && !row.offsets.isEmpty()) {
            //: the offsets of one occurrence, and how many others there are
            row.offsets = FindingRowText::tr("%1 (+%2)").arg(row.offsets, formatCount(cause.count - 1));
        }
        worded.push_back(std::move(row));
    }
    return worded;
}

std::vector<ProblemList::Row> wordNoteRows(const FindingRows& rows, std::span<const core::Finding> findings)
{
    std::vector<ProblemList::Row> worded;
    worded.reserve(rows.notes.size());
    for (const std::size_t note : rows.notes) {
        worded.push_back({.look = lookOf(harmGroupOf(findings[note])), .title = titleOf(findings[note])});
    }
    return worded;
}

} // namespace ui
