#include "ui/records/left_out_records.h"

#include <QEvent>

#include <algorithm>

#include "core/base/escape.h"
#include "core/diagnosis/listing/left_out_offsets.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/shown_topic.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr std::size_t kMostLeftOutWarnings = 20;

std::set<std::string> topicsInScopeOf(const ScopeReader& reader)
{
    if (reader.open) {
        return {reader.scope.topic};
    }
    std::set<std::string> topics;
    for (const CaseReplica& replica : reader.map->replicas) {
        if (!replica.foreign && replica.isIn(reader.scope)) {
            topics.insert(replica.topic);
        }
    }
    return topics;
}

} // namespace

core::Result<LeftOutNotes> findLeftOut(ScopeReader reader, const SegmentsWithGap& segmentsWithGap,
                                       const core::RunContext& context)
{
    LeftOutNotes notes;
    core::DeletedOffsets deleted;

    // One topic at a time, since a case can have tens of thousands of partitions.
    for (const std::string& topic : topicsInScopeOf(reader)) {
        reader.scope.topic = topic;
        ASSIGN_OR_RETURN(const ScopedPartitions partitions, reader.read(context));
        for (const ScopedPartition& partition : partitions.list) {
            const std::string name = core::escapeName(reader.open ? partition.name : partition.dir);
            deleted.add(name, *partition.files);
            std::ranges::copy(partition.notes, std::back_inserter(notes.otherReplicas));

            core::MissingOffsets missing(*partition.files, reader.caseSource(), context);
            if (const auto passed = segmentsWithGap.find(partition.files->dir); passed != segmentsWithGap.end()) {
                missing.lookInside(passed->second);
            }
            if (core::Text note = core::missingOffsetsNote(name, missing.in(core::kAllOffsets)); !note.empty()) {
                notes.missing.push_back(std::move(note));
            }
        }
    }
    notes.deleted = deleted.leftOutNote();
    notes.possiblyDeleted = deleted.doubtNote();
    return notes;
}

LeftOutRecords::LeftOutRecords(Document& document, QWidget* parent)
    : Banner(parent)
    , document_(document)
{
    setObjectName(QStringLiteral("log.leftOut"));
    onEvent(parent, {QEvent::Show}, [this] { find(); });
    onRestyle(this, [this] { showWarnings(); });

    // The case and its check can explain a gap, or show that a replica is corrupt.
    const auto findAgain = [this] {
        isOutdated_ = true;
        find();
    };
    connect(&document, &Document::settingsReady, this, findAgain);
    connect(&Checks::of(document), &Checks::assessed, this, findAgain);
}

void LeftOutRecords::forget()
{
    notes_ = {};
    isOutdated_ = true;
    showWarnings();
    find();
}

void LeftOutRecords::find()
{
    if (!parentWidget()->isVisible() || !document_.hasGlance() || !std::exchange(isOutdated_, false)) {
        return;
    }
    // A file at the top of a log dir has no records.
    const bool hasPartitions = document_.isLogDir() || document_.partition() != nullptr;
    isLoading_ = hasPartitions && !topicInView(document_).empty();
    Jobs::of(document_).run<LeftOutNotes>(
        this, QStringLiteral("leftOut"), QString(),
        [reader = document_.scopeReader(), hasPartitions](const core::RunContext& context) {
            return hasPartitions ? findLeftOut(reader, {}, context) : LeftOutNotes();
        },
        [this](const core::Result<LeftOutNotes>& result) {
            isLoading_ = false;
            notes_ = result ? result.value() : LeftOutNotes();
            showWarnings();
            emit found();
        });
}

void LeftOutRecords::showWarnings()
{
    std::vector<core::Text> warnings = notes_.otherReplicas;
    if (document_.hasGlance() && document_.isLogDir()) { // the list of one replica has rows for its missing offsets
        std::ranges::copy(notes_.missing, std::back_inserter(warnings));
    }

    // The banner shows the message that it got last, and the others wait behind it.
    clear();
    for (std::size_t number = std::min(warnings.size(), kMostLeftOutWarnings); number-- > 0;) {
        show({.id = QString::number(number), .text = localized(warnings[number])});
    }
}

} // namespace ui
