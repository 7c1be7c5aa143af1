// A report is what a user attaches to a ticket. This file chooses its content as a flat list of blocks, such as
// headings, tables and pictures, without any markup. Page 1 has the verdict and the first incidents; an incident is a
// finding together with those related to it. The evidence after page 1 has the details.
//
// A partition has two names: `dir` is its path in the input, such as broker-1/orders-0, and `localDir` is orders-0,
// which its replicas share.

#include "core/report/ticket/report_page.h"

#include <algorithm>
#include <fmt/ranges.h>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/report/analyses/answers.h"
#include "core/report/analyses/startup_sheet.h"
#include "core/report/ticket/follow_up_section.h"
#include "core/report/ticket/records_section.h"
#include "core/report/ticket/report_damage.h"
#include "core/report/ticket/report_evidence.h"
#include "core/report/ticket/report_indexes.h"
#include "core/report/ticket/report_parts.h"
#include "core/report/ticket/report_tables.h"

namespace core {

namespace {

constexpr std::size_t kListedItems = 20;
constexpr std::size_t kRangesOnPage = 200;

/// Appends the blocks of a report in reading order; build() is the table of contents. The length of the report decides
/// how much follows page 1: a short one has only repairs and figures, a standard one cuts each list off after
/// kListedItems, and a full one has everything. Only a full one has the normal states and the appendix, with the facts
/// about partitions, log directories and settings.
class PageBuilder {
public:
    PageBuilder(const Report& report, const ReportLanguage& language)
        : report_(report)
        , language_(language)
        , short_(report.length == ReportLength::Short)
        , full_(report.length == ReportLength::Full)
    {
    }

    std::vector<ReportBlock> build(const ReportLanguage& originLanguage)
    {
        const ReportAnswer front = answerOfReport(report_, language_.text);
        blocks_ = frontBlocks(headOfReport(report_), front, language_, originLanguage);
        if (short_) {
            addRepairs();
            addFigures();
            return std::move(blocks_);
        }

        heading(1, sentence(TR("Evidence")));
        addIncidents();
        if (front.table.isShown()) { // which has neither the offsets nor the states of the records
            section(TR("The records"), Fold::Open);
            std::ranges::copy_if(recordsBlocks(front.records, {}, !front.steps.empty(), language_),
                                 std::back_inserter(blocks_),
                                 [](const ReportBlock& each) { return each.kind != ReportBlock::Kind::Picture; });
        }
        if (ReportBlock ranges =
                allRangesTable(front.records, front.dated, full_ ? SIZE_MAX : kRangesOnPage, language_);
            !ranges.rows.empty()) {
            section(TR("All affected offsets"), Fold::Open);
            blocks_.push_back(std::move(ranges));
        }
        std::ranges::move(allFollowUpsBlocks(*report_.assessment, language_), std::back_inserter(blocks_));
        addRepairs();
        addNotes();
        addOmissions();
        if (full_) {
            addAppendix();
        }

        // Healthy files can leave nothing to show.
        if (blocks_.back().level == 1) {
            blocks_.pop_back();
        }
        addFigures();
        return std::move(blocks_);
    }

private:
    using Kind = ReportBlock::Kind;
    using Cells = std::vector<std::string>;

    /// How a section appears at first.
    enum class Fold : std::uint8_t { Open, Closed };

    std::string translated(const Text& text) const { return language_.text(text); }
    ReportBlock& add(Kind kind, const Text& text = {})
    {
        blocks_.push_back({kind, text.empty() ? std::string() : translated(text)});
        return blocks_.back();
    }
    void heading(int level, const Text& text) { add(Kind::Heading, text).level = level; }
    void section(const char* title, Fold fold = Fold::Closed) { section(sentence(title), fold); }
    void section(const Text& title, Fold fold)
    {
        heading(2, title);
        blocks_.back().id = "section-" + std::to_string(blocks_.size());
        blocks_.back().folded = fold == Fold::Closed;
    }
    void subsection(const char* title) { heading(3, sentence(title)); }
    void code(const std::string& text) { add(Kind::Code, cell::asText(arg::words(text))); }

    /// Appends a row to the last block.
    void row(const std::vector<Text>& cells)
    {
        std::ranges::transform(cells, blocks_.back().rows.emplace_back(cells.size()).begin(), language_.text);
    }

    /// Appends labels with their values. Consecutive calls share one block.
    void pairs(const std::vector<SheetFact>& lines)
    {
        if (!lines.empty() && blocks_.back().kind != Kind::Pairs) {
            add(Kind::Pairs);
        }
        for (const SheetFact& line : lines) {
            row({line.label, line.value});
        }
    }

    void table(SheetTable content)
    {
        const std::size_t count = content.rows.size();
        if (count == 0) {
            return;
        }
        content.rows.resize(listed(count));
        add(Kind::Table, content.caption.empty() ? sentence(content.title) : content.caption);
        std::vector<Text> cells(content.columns.size());
        std::ranges::transform(content.columns, cells.begin(), [](const char* title) { return sentence(title); });
        row(cells);
        for (SheetRow& each : content.rows) {
            std::ranges::transform(std::exchange(each.cells, {}), cells.begin(), cell::asText);
            row(cells);
        }
        noteUnlisted(count);
    }

    /// How many of `count` items this length of report lists.
    std::size_t listed(std::size_t count) const { return full_ ? count : std::min(count, kListedItems); }

    void noteUnlisted(std::size_t count)
    {
        if (count > listed(count)) {
            add(Kind::Aside, sentence(TR("%1 more in the full report."), {cell::count(count - listed(count))}));
        }
    }

    std::string location(const Finding& finding) const
    {
        std::vector<Text> parts = placeOf(finding);
        if (!finding.dir.empty() && report_.partitions.size() > 1) {
            parts.insert(parts.begin(), cell::asText(arg::path(finding.dir)));
        }
        std::vector<std::string> words;
        std::ranges::transform(parts, std::back_inserter(words), language_.text);
        return fmt::format("{}", fmt::join(words, " · "));
    }

    /// Findings with the same sentence share one item, which names all their locations.
    void findingList(const char* label, std::span<const Finding* const> findings)
    {
        if (findings.empty()) {
            return;
        }
        heading(4, sentence(label));
        ReportBlock& list = add(Kind::List);
        for (const Finding* const finding : findings.first(listed(findings.size()))) {
            const std::string said = translated(finding->sentence);
            const auto same = std::ranges::find(list.rows, said, [](const Cells& item) { return item.front(); });
            if (same == list.rows.end()) {
                list.rows.push_back({said, location(*finding)});
            } else {
                same->back() += "; " + location(*finding);
            }
        }
        noteUnlisted(findings.size());
    }

    void sentenceList(const std::vector<Text>& sentences)
    {
        add(Kind::List);
        for (const Text& text : sentences) {
            row({text});
        }
    }

    void addOmissions()
    {
        if (!report_.omitted.empty()) {
            section(TR("Omitted from this report"));
            sentenceList(report_.omitted);
        }
    }

    void addAppendix()
    {
        addPartitions();
        addLogDirs();
        addVersions();
        addChecksums();
        addAbout();
        if (!report_.partitions.empty()) {
            addSettings();
        }
    }

    void addAbout()
    {
        section(TR("About this report"));
        pairs(identityLines(report_));
        pairs(makingOf(report_));
        if (!report_.verdict.notChecked.empty()) {
            subsection(TR("What was not checked"));
            sentenceList(report_.verdict.notChecked);
        }
    }

    void addSettings()
    {
        section(TR("Settings"));
        SheetTable used = settingTable(settingsOf(report_));
        if (report_.partitions.size() < 2) {
            table(std::move(used));
            return;
        }

        // With several partitions, a table of its own lists where a topic differs from the common settings.
        SheetTable own{"topic-settings", TR("Topic-level settings used"), used.columns};
        own.columns.insert(own.columns.begin(), TR("Topic"));
        used.title = TR("Settings used where a topic has none of its own");
        const std::vector<SettingValue> common = settingValues(report_.settings);
        std::set<std::string> topics;
        for (const ReportPartition& partition : report_.partitions) {
            const std::optional<PartitionDirName> name = parsePartitionDirName(partition.localDir);
            // One partition speaks for its topic. The KRaft metadata log is named like one, but has no topic settings.
            if (!name || partition.localDir == kClusterMetadataDir || !topics.insert(name->topic).second) {
                continue;
            }
            const std::vector<SettingValue> values = settingValues(settingsOf(report_, partition));
            for (std::size_t i = 0; i < values.size(); ++i) {
                if (values[i].source != common.at(i).source || values[i].value != common[i].value) {
                    own.add({{arg::path(name->topic), arg::name(values[i].name), arg::path(values[i].value),
                              sourceText(values[i].source)}});
                }
            }
        }

        table(std::move(own));
        table(std::move(used));
    }

    void addIncidents()
    {
        for (const ReportIncident* const incident : problemsInEvidenceOrder(report_)) {
            addIncident(*incident);
        }
    }

    void addIncident(const ReportIncident& incident)
    {
        addFinding(incident, incident.cause.finding, incidentAnchor(incident.told.index));

        // Page 1 is only sure to have the steps of the first few incidents.
        const Repair& fix = incident.fix.repair;
        if (incident.told.index >= ReportAnswer::kMostProblems && !fix.how.empty()) {
            pairs({{sentence(TR("Fix")), fix.how}});
            if (!fix.loses.empty()) {
                pairs({{sentence(TR("Cost of the fix")), fix.loses}});
            }
        }

        const auto hasPicture = [this](const Finding* finding) { return isIllustrated(report_, *finding); };
        std::vector<const Finding*> pictured;
        const auto listOthers = [&](const char* label, const std::vector<const Finding*>& findings) {
            std::vector<const Finding*> others;
            std::ranges::partition_copy(findings, std::back_inserter(pictured), std::back_inserter(others), hasPicture);
            findingList(label, others);
        };
        listOthers(TR("Related findings"), incident.related);
        listOthers(TR("Similar findings elsewhere"), incident.repeats);

        for (const Finding* const finding : pictured) {
            addFinding(incident, *finding, "finding-" + std::to_string(blocks_.size()));
        }
    }

    void addFinding(const ReportIncident& incident, const Finding& finding, const std::string& anchor)
    {
        std::vector<ReportBlock> blocks = evidenceBlocks(report_, incident, finding, language_);
        blocks.front().id = anchor;
        std::ranges::move(blocks, std::back_inserter(blocks_));
    }

    /// The findings that are not problems, one for each kind. The full report has them all, and the normal states too.
    void addNotes()
    {
        std::vector<const Finding*> notes;
        std::vector<const Finding*> normal;
        for (const ReportIncident& incident : report_.incidents) {
            if (incident.isProblem()) {
                continue;
            }
            const bool distracts =
                incident.told.first.kind == Incident::Kind::Routine && report_.verdict.problem.severity;
            if (full_ || (!distracts && std::ranges::count(notes, incident.cause.finding.id, &Finding::id) == 0)) {
                notes.push_back(&incident.cause.finding);
            }
        }
        if (full_) {
            for (const Finding& finding : report_.assessment->findings) {
                if (finding.harmless) {
                    normal.push_back(&finding);
                }
            }
        }

        if (!notes.empty() || !normal.empty()) {
            section(TR("Notes"), report_.verdict.problem.severity ? Fold::Closed : Fold::Open);
        }
        findingList(TR("For information"), notes);
        findingList(TR("Normal, nothing to do"), normal);
    }

    void addRepairs()
    {
        if (report_.repairs.empty()) {
            return;
        }
        section(TR("Repairs made with Seglens"), Fold::Open);
        if (report_.beforeRepair) {
            const Problem& before = *report_.beforeRepair;
            pairs({{sentence(TR("Before the last repair")), headlineOf(before, language_.text)},
                   {sentence(TR("Now")), headlineOf(report_.verdict.problem, language_.text)}});
        }
        for (const Journal& repair : std::span(report_.repairs).first(listed(report_.repairs.size()))) {
            heading(3, repairTitle(repair));
            if (!repair.command.empty()) {
                code(repair.command);
            }
            if (!short_) {
                table(repairTable(repair.steps));
            }
        }
        noteUnlisted(report_.repairs.size());
    }

    void addFigures() { std::ranges::move(figureBlocks(report_, language_), std::back_inserter(blocks_)); }

    void addVersions()
    {
        bool first = true;
        for (const ReportLogDir& logDir : report_.logDirs) {
            if (logDir.versions.empty()) {
                continue;
            }
            if (std::exchange(first, false)) {
                section(TR("Startup by Kafka version"));
            }
            if (report_.logDirs.size() > 1) {
                heading(3, cell::asText(arg::path(logDir.path)));
            }
            table(versionTable(logDir));
        }
    }

    void addLogDirs()
    {
        // `known` is false if the root files, such as meta.properties and the checkpoints, were not given.
        if (std::ranges::none_of(report_.logDirs, [](const ReportLogDir& each) { return each.root->known; })) {
            return;
        }
        section(TR("Log directories"));
        table(logDirTable(report_));
        if (report_.start != nullptr) {
            addActions(actionTable(report_.start->rootActions), TR("Changes to top-level files at the next startup"));
        }
    }

    /// `actions` is an actionTable(): what the broker does at startup. The last cell of each row is the reason.
    void addActions(SheetTable actions, const char* title)
    {
        actions.title = title;
        std::vector<SheetRow>& rows = actions.rows;

        // This goes from the bottom up, so that each row is compared with one that still has its own words.
        for (std::size_t i = rows.size(); i > 1; --i) {
            if (cell::asText(rows[i - 1].cells.back()) == cell::asText(rows[i - 2].cells.back())) {
                rows[i - 1].cells.back() = sentence(TR("As above."));
            }
        }

        table(std::move(actions));
    }

    void addPartitions()
    {
        // A picture shows all replicas of a partition, so only the first replica gets one.
        std::set<std::string> pictured;
        for (const ReportPartition& partition : report_.partitions) {
            // `detailed` marks the partitions that were chosen for a section of their own. Only these have their
            // `files`.
            if (partition.detailed && (report_.partitions.size() == 1 || !isEmptyAndHealthy(partition))) {
                section(cell::asText(arg::path(partition.dir)), Fold::Closed);
                if (const std::string name = escapeName(partition.localDir); pictured.insert(name).second) {
                    std::vector<RowAccount> accounts;
                    const std::vector<TimelineRow> rows = timelineRows(report_, partition.localDir, accounts);
                    picture(timelineSvg(name, rows, partition.groups, language_, accounts));
                }
                addPartition(partition);
            }
        }

        if (report_.partitions.size() > 1) {
            section(TR("Partitions"));
            SheetTable all = partitionTable(report_);
            // partitionTable() leaves out the partitions that are empty and healthy.
            const std::size_t empty = report_.partitions.size() - all.rows.size();
            table(std::move(all));
            if (empty > 0) {
                add(Kind::Aside, cell::counted({TR_N("%n empty partitions without problems are not listed."),
                                                "%n empty partition without problems is not listed."},
                                               empty));
            }
        }
    }

    void addPartition(const ReportPartition& partition)
    {
        PartitionInfo info{&partition.files->partition, partition.files->glances, partition.files->logEnd};
        info.logStart = partition.logStart;
        pairs(partitionFacts(info));
        if (partition.indexes != nullptr) {
            picture(indexChartSvg(*partition.indexes, language_));
            for (const IndexFile file : kSparseIndexes) {
                if (const Text verdict = partition.indexes->verdicts.paragraphOf(file); !verdict.empty()) {
                    add(Kind::Paragraph, sentence(TR("%1: %2"), {nameOfIndex(file), verdict}));
                }
            }
            picture(gapChartSvg(partition.indexes->gaps, language_));
            table(indexTable(*partition.indexes));
        }

        table(withWorstFindings(segmentTable(info), partition));

        if (partition.start != nullptr) {
            subsection(TR("Next startup"));
            const Sheet sheet = startupAnswer(*partition.start);
            for (const auto* const sentences : {&sheet.answer, &sheet.explanation}) {
                std::ranges::for_each(*sentences, [this](const Text& text) { add(Kind::Paragraph, text); });
            }
            addActions(sheet.tables.front(), sheet.tables.front().title);
        }

        SheetTable numbers = densityTable();
        for (const ReportDensity& density : partition.densities) {
            numbers.add(densityRow(density.segment, density.index));
        }
        table(std::move(numbers));
    }

    void picture(std::string svg)
    {
        if (!svg.empty()) {
            blocks_.push_back({Kind::Picture, std::move(svg)});
        }
    }

    void addChecksums()
    {
        std::string lines;
        for (const ReportChecksum& each : report_.checksums) {
            lines += (lines.empty() ? "" : "\n") + each.sha256 + "  " + escapeName(each.path);
        }
        if (!lines.empty()) {
            section(TR("File checksums"));
            add(Kind::Aside, sentence(TR("SHA-256, in the format of sha256sum.")));
            code(lines);
        }
    }

    const Report& report_;
    const ReportLanguage& language_;
    bool short_;
    bool full_;
    std::vector<ReportBlock> blocks_;
};

} // namespace

std::vector<ReportBlock> blocksOf(const Report& report, const ReportLanguage& language)
{
    if (report.showsPaths) {
        return PageBuilder(report, language).build(language);
    }
    return PageBuilder(report, hidingPaths(language, report.localPaths)).build(hidingPaths(language, {}));
}

} // namespace core
