// The panel only puts into words what the offset summary (core::Account) has found. Its three parts are:
// - what became of the offsets: fateHeadline() and fateStory()
// - "How Seglens knows": a claim with its proof for each core::Witness, which is a file or setting that shows it
// - "How to get them back": wayBack()
// If an incident knows that the records were not lost (causeOtherThanLoss()), its cause and its fix replace the first
// and the last part.

#include "ui/details/absence_panel.h"

#include <QAction>
#include <QCoreApplication>
#include <QTimer>

#include <algorithm>

#include "core/diagnosis/answer_types/step_role.h"
#include "core/diagnosis/offsets/account_text.h"
#include "core/remedy/repair/planner/offered_repairs.h"
#include "core/remedy/steps/case_fixes.h"
#include "core/remedy/steps/disks/rescue_steps.h"
#include "core/remedy/steps/range_cause.h"
#include "core/storage/internal_topics/cluster_state.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/failing_disk.h"
#include "ui/document/health_words.h"
#include "ui/document/names.h"
#include "ui/document/open_question.h"
#include "ui/document/shown_account.h"
#include "ui/document/shown_affected.h"
#include "ui/widgets/section.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

using RangeLocation = core::AccountRange::Location;

class AbsenceText {
    Q_DECLARE_TR_FUNCTIONS(ui::AbsencePanel)
};

struct Testimony {
    QString claim;
    QString proof;
};

Testimony testimonyOf(const core::Witness& witness, const core::AccountRange& range)
{
    using Kind = core::Witness::Kind;
    const QString at = formatOffset(witness.offset.value);
    const QString file = shortenedName(decodedName(witness.fileName()));
    const QString reached = AbsenceText::tr("The log had reached offset %1.").arg(at);
    const QString uncompacted = AbsenceText::tr("Compaction did not remove the records.");

    switch (witness.kind) {
    // These show that the offsets were written and are no longer here.
    case Kind::NextBatch:
        return {AbsenceText::tr("The log continues at %1.").arg(at),
                AbsenceText::tr("Kafka assigns offsets without gaps.")};
    case Kind::SegmentName:
        return {AbsenceText::tr("The next segment begins at %1.").arg(at),
                AbsenceText::tr("Kafka assigns offsets without gaps.")};
    case Kind::Snapshot:
        // Kafka names a snapshot after the log end offset at the time of writing. Beyond the end of the log, it shows
        // how far the log had come. Elsewhere it is a trace of a segment, because each roll writes one.
        if (range.location == RangeLocation::End) {
            return {reached, AbsenceText::tr("%1 was written at that offset.").arg(file)};
        }
        [[fallthrough]];
    case Kind::OffsetIndex:
    case Kind::TimeIndex:
    case Kind::TxnIndex:
        return {AbsenceText::tr("A segment began at %1.").arg(at),
                AbsenceText::tr("%1 is still here, without its .log file.").arg(file)};
    case Kind::EmptiedSegment:
        return {AbsenceText::tr("Segment %1 had records.").arg(formatSegment(witness.offset.value)),
                AbsenceText::tr("Its .log file is empty, but its indexes are not.")};
    case Kind::CutSegment:
        return {AbsenceText::tr("Segment %1 was longer.").arg(formatSegment(witness.offset.value)),
                AbsenceText::tr("One of its indexes points past the end of its .log file.")};
    case Kind::HighWatermark:
        return {AbsenceText::tr("The high watermark is %1.").arg(at), QStringLiteral("replication-offset-checkpoint")};
    case Kind::RecoveryPoint:
        return {AbsenceText::tr("The recovery point is %1.").arg(at),
                QStringLiteral("recovery-point-offset-checkpoint")};
    case Kind::LeaderEpochs:
        return {AbsenceText::tr("A leader epoch begins at %1.").arg(at), QStringLiteral("leader-epoch-checkpoint")};
    case Kind::LastUpload:
        return {AbsenceText::tr("The records are not in tiered storage."),
                AbsenceText::tr("The last upload ends before offset %1.").arg(at)};
    case Kind::OtherReplica:
        return {AbsenceText::tr("The records were written."), AbsenceText::tr("Another replica has them.")};
    case Kind::Journal:
        return {AbsenceText::tr("The records were accepted as lost during a repair."),
                AbsenceText::tr("The repair's journal lists these offsets.")};
    case Kind::OpenGap:
        return {AbsenceText::tr("The records were written."),
                AbsenceText::tr("The journal of an earlier repair lists these offsets as missing.")};

    // Compaction also leaves gaps. These witnesses speak against that explanation, or show that records were there.
    case Kind::CleanupPolicy:
        return {uncompacted, AbsenceText::tr("cleanup.policy does not include compact.")};
    case Kind::NoOverride:
        return {uncompacted, AbsenceText::tr("The cluster metadata sets no cleanup.policy for this topic.")};
    case Kind::SequenceGap:
        return {AbsenceText::tr("The records were written."),
                AbsenceText::tr("A producer's sequence numbers jump here.")};
    case Kind::NullKey:
        return {uncompacted,
                AbsenceText::tr("The record at offset %1 has no key, so a compacted topic would have rejected it.")
                    .arg(at)};
    case Kind::RepeatedKey:
        return {uncompacted,
                AbsenceText::tr("The key of the record at offset %1 occurs again, and both records are still here.")
                    .arg(at)};
    case Kind::NotCleaned:
        return {uncompacted, AbsenceText::tr("The log cleaner has only reached offset %1.").arg(at)};
    }
    return {};
}

/// Whether the range begins at a segment of which an index or a snapshot is left, but no .log file.
bool lacksSegment(const core::AccountRange& range)
{
    return range.location == RangeLocation::BetweenSegments &&
           std::ranges::any_of(range.witnesses,
                               [&](const auto& each) { return each.isOrphan() && each.offset == range.offsets.from; });
}

/// NotSent means that the broker has the .log file, and only this copy of its files leaves it out. `unless` names an
/// unknown fact that would explain missing offsets: compaction, or that only the newest segments were copied.
QString fateHeadline(const core::AccountRange& range, bool byRetention)
{
    using State = core::OffsetState;
    switch (range.state) {
    case State::Deleted:
        return byRetention ? AbsenceText::tr("Deleted by retention.") : AbsenceText::tr("Deleted.");
    case State::Tiered:
        return AbsenceText::tr("In tiered storage.");
    case State::Compacted:
        return AbsenceText::tr("Removed by compaction.");
    case State::Skipped:
        return AbsenceText::tr("Never used.");
    case State::GivenUp:
        return AbsenceText::tr("Accepted as lost in a repair.");
    case State::NotSent:
        return AbsenceText::tr("Not included in this copy.");
    default:
        if (range.unless != core::AccountRange::Unless::Nothing) {
            return AbsenceText::tr("Possibly missing.");
        }
        return lacksSegment(range) ? AbsenceText::tr("The whole segment is missing.") : AbsenceText::tr("Missing.");
    }
}

QString wayBack(const core::AccountRange& range, bool isOnlyReplica)
{
    using State = core::OffsetState;
    if (range.state == State::Tiered || range.uploaded) {
        return AbsenceText::tr(
            "The records are in tiered storage. The broker fetches them when a consumer requests them.");
    }
    if (range.state == State::NotSent || range.unless == core::AccountRange::Unless::NotCopied) {
        return AbsenceText::tr("Ask for the other .log files of this partition.");
    }
    if (range.state == State::Skipped) {
        return AbsenceText::tr("No records are lost.");
    }
    if (range.state == State::Deleted || range.state == State::Compacted) {
        return AbsenceText::tr("Kafka removed the records on purpose. Only an older backup can still have them.");
    }
    if (isOnlyReplica && !range.onOtherReplica) {
        return AbsenceText::tr("There is no other replica, so only a backup can have these records.");
    }
    return range.onOtherReplica
               ? AbsenceText::tr(
                     "The records are intact on another replica, and the repair plan copies them from there.")
               : AbsenceText::tr("Another replica may still have the records. Replication never fills a gap, so they "
                                 "must be copied.");
}

/// If the check found a jump in a producer's sequence numbers at the end of the range, its numbers replace the general
/// proof of the same claim.
void addSequenceJumps(std::vector<Testimony>& all, const core::AccountRange& range,
                      std::span<const core::Finding> findings)
{
    for (const core::Finding& finding : findings) {
        const auto before = finding.evidence.find("sequenceBefore");
        const auto after = finding.evidence.find("baseSequence");
        const auto producer = finding.evidence.find("producerId");
        if (before && after && producer && !finding.places.empty() &&
            finding.places.front().offset == range.offsets.to) {
            const QString claim = AbsenceText::tr("The records were written.");
            std::erase_if(all, [&claim](const Testimony& each) { return each.claim == claim; });
            all.push_back(
                {claim, AbsenceText::tr("Producer %1 jumps from sequence %2 to %3 here.")
                            .arg(localized(*producer), formatCount(before->number), formatCount(after->number))});
        }
    }
}

std::vector<Testimony> allTestimony(const core::AccountRange& range, const Document& document)
{
    std::vector<Testimony> all;
    all.reserve(range.witnesses.size());
    for (const core::Witness& witness : range.witnesses) {
        all.push_back(testimonyOf(witness, range));
    }
    addSequenceJumps(all, range, Checks::of(document).findings());

    // Retention deletes segments from the start of the log, so it cannot explain a gap behind a segment that remains.
    const core::PartitionDir* const partition = document.partition();
    const auto older = partition == nullptr ? 0 : std::ranges::count_if(partition->segments, [&](const auto& each) {
        return each.nextBase && each.base < range.offsets.from && each.log.size > 0;
    });
    if (range.state == core::OffsetState::Deleted) {
        all.push_back({AbsenceText::tr("The log starts at %1.").arg(formatOffset(range.offsets.to.value)),
                       AbsenceText::tr("Kafka serves nothing below the log start offset.")});
    } else if (range.state == core::OffsetState::Missing && older > 0) {
        all.push_back({AbsenceText::tr("Retention did not remove the records."),
                       AbsenceText::tr("Retention deletes the oldest segment first, and %Ln older segment(s) remain.",
                                       nullptr, static_cast<int>(older))});
    }

    return all;
}

/// A claim that several witnesses make is shown once, with the first proof.
Section witnessSection(const std::vector<Testimony>& all)
{
    Section section;
    section.add(AbsenceText::tr("How Seglens knows"), SectionLine::Style::Subheading);
    for (const Testimony& each : all) {
        if (std::ranges::count(section.lines, each.claim, &SectionLine::text) == 0) {
            section.lines.push_back({.text = each.claim, .style = SectionLine::Style::Strong, .remark = each.proof});
        }
    }
    if (all.empty()) {
        section.add(AbsenceText::tr("This is consistent with the topic's settings and the files around this range."));
    }
    return section;
}

QString fateStory(const core::AccountRange& range, bool byRetention, core::Offset offset)
{
    if (!Fate{range.state, range.unless}.isLoss()) {
        // The sentence leaves out the times, because they have their own lines below it.
        core::Account undated{{range}, byRetention};
        undated.ranges.front().writtenAfter.reset();
        return localized(core::fateSentence(undated, offset));
    }

    const QString first = formatOffset(range.offsets.from.value);
    const QString last = formatOffset(range.offsets.to.value - 1);
    const QString what = lacksSegment(range)
                             ? AbsenceText::tr("The .log file of segment %1 was deleted or lost.")
                                   .arg(formatSegment(range.offsets.from.value))
                             : AbsenceText::tr("Offsets %1 to %2 are missing for an unknown reason.").arg(first, last);
    return paragraphOf(
        {what, range.inferred ? AbsenceText::tr("The files suggest this, but do not prove it.") : QString()});
}

void addWritingTimes(Section& section, const core::AccountRange& range)
{
    if (range.writtenAfter && range.writtenBefore && core::isLostOrNotSent(range.state)) {
        const auto time = [](core::TimestampMs at) { return formatTime(at.value) + u' ' + zoneName(); };
        section.add(AbsenceText::tr("The records were written:"));
        section.lines.push_back({.text = time(*range.writtenAfter), .caption = AbsenceText::tr("after")});
        section.lines.push_back({.text = time(*range.writtenBefore), .caption = AbsenceText::tr("before")});
    }
}

bool isRestoredByAddedCopy(Document& document, const core::AccountRange& range)
{
    // A correction of a batch's offset also brings records back.
    const SharedAssessment checked = Checks::of(document).assessment();
    if (checked == nullptr ||
        std::ranges::count(checked->steps, core::StepRole::UsesAddedCopies, &core::Step::role) == 0) {
        return false;
    }

    const std::shared_ptr<const core::AffectedPartition> records = ShownAffected::of(document).ofReplica();
    const auto restoresAll = [&range](const core::AffectedEntry& entry) {
        return commonOffsets(entry.offsets, core::OffsetSet({range.offsets})).empty() ||
               (core::isLost(entry.state) && entry.after == core::StateAfter::Saved);
    };
    return records != nullptr && records->at(range.offsets.from) != nullptr &&
           std::ranges::all_of(records->entries, restoresAll);
}

/// `advice` and `known` may be empty.
Section wayBackSection(const ViewContext& context, const core::AccountRange& range, const QString& advice,
                       const std::optional<core::RangeCause>& known)
{
    const Document& document = context.document;
    const bool isLoss = Fate{range.state, range.unless}.isLoss();
    const auto mayBeHeldOpen = [](const core::Finding& each) { return each.has(core::Trait::MayBeHeldOpen); };

    Section section;
    section.add(AbsenceText::tr("How to get them back"), SectionLine::Style::Subheading);
    section.add(isLoss ? openQuestionLine(document) : QString());
    if (isRestoredByAddedCopy(context.document, range)) {
        section.add(AbsenceText::tr("The added copy has these records, and the repair plan restores them."));
        return section;
    }

    if (known) {
        const core::Repair fix = core::fixesOf(context.checks.assessment().get()).fixOf(*known->fix);
        section.add(advice.isEmpty() ? localized(fix.how) : advice);
    } else if (range.state == core::OffsetState::Missing &&
               std::ranges::any_of(context.checks.findings(), mayBeHeldOpen)) {
        section.add(localized(core::fixByRescue()));
    } else {
        section.add(advice.isEmpty() || isLoss
                        ? wayBack(range, core::hasSingleReplica(document.cluster().get(), document.partition()))
                        : advice);
    }

    if (!known && core::isLostOrNotSent(range.state) && !range.onOtherReplica && !range.uploaded) {
        const SectionOffer add{"absence.add", addCopyLabel(document), [context] { askForReplica(context); }, "plus"};
        section.lines.push_back({.offers = {add}});
    }
    return section;
}

} // namespace

void askForReplica(const ViewContext& context)
{
    const Document& document = context.document;
    const SharedAssessment checked = context.checks.assessment();
    const bool isWritable = document.isOnDisk() && !document.isLive() && !isOnFailingDisk(document);
    if (isWritable && checked && !core::partitionsNeedingReplica(*checked).empty()) {
        context.pages.planFix();
    } else {
        context.actions.action(QStringLiteral("file.addFolder"))->trigger();
    }
}

QString addCopyLabel(const Document& document)
{
    return core::hasSingleReplica(document.cluster().get(), document.partition()) ? AbsenceText::tr("Add a backup…")
                                                                                  : AbsenceText::tr("Add a replica…");
}

AbsencePanel::AbsencePanel(const ViewContext& context, QWidget* parent, Qt::Orientation orientation)
    : QWidget(parent)
    , context_(context)
    , first_(new SectionArea(this))
{
    setObjectName(QStringLiteral("absence"));
    if (orientation == Qt::Horizontal) {
        second_ = new SectionArea(this);
        layRow(this, {{first_, 55}, newRule(QFrame::VLine), {second_, 45}});
    } else {
        layRow(this, {first_});
    }

    // The end of a check sends both signals, and can show the panel. One refresh follows, after the other views have
    // had their turn.
    auto* const soon = new QTimer(this);
    soon->setSingleShot(true);
    connect(soon, &QTimer::timeout, this, &AbsencePanel::refresh);
    connect(&ShownAccount::of(context.document), &ShownAccount::changed, soon, qOverload<>(&QTimer::start));
    connect(&context.checks, &Checks::assessed, soon, qOverload<>(&QTimer::start));
    onEvent(this, {QEvent::Show}, [soon] { soon->start(); });
    afterRestyle(this, [this] { refresh(); });
}

void AbsencePanel::setOffset(core::Offset offset)
{
    if (std::exchange(offset_, offset) != offset) {
        refresh();
    }
}

void AbsencePanel::setAdvice(const QString& advice)
{
    if (std::exchange(advice_, advice) != advice) {
        refresh();
    }
}

void AbsencePanel::refresh()
{
    const std::shared_ptr<const core::Account> account = ShownAccount::of(context_.document).account();
    const core::AccountRange* const range = account != nullptr ? account->at(offset_) : nullptr;
    if (range == nullptr || !isVisible()) { // building the sections takes longer than a frame
        return;
    }

    const std::optional<core::RangeCause> known =
        core::causeOtherThanLoss(context_.checks.findings(), context_.checks.verdict().incidents,
                                 core::fixesOf(context_.checks.assessment().get()), *account, *range);
    const Section witnesses = witnessSection(allTestimony(*range, context_.document));
    const Section back = wayBackSection(context_, *range, advice_, known);
    Section fate;
    if (second_ != nullptr) {
        addWritingTimes(fate, *range);
        first_->column().setSections({witnesses});
        second_->column().setSections({back, fate});
        return;
    }

    fate.add(known ? titleOf(*known->cause) : fateHeadline(*range, account->byRetention), SectionLine::Style::Title);
    fate.add(known ? paragraphOf({localized(known->cause->sentence), localized(known->cause->cause)})
                   : fateStory(*range, account->byRetention, offset_));
    addWritingTimes(fate, *range);
    first_->column().setSections({fate, witnesses, back});
}

} // namespace ui
