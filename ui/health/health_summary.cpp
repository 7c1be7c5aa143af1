#include "ui/health/health_summary.h"

#include <QAction>

#include <algorithm>

#include "core/remedy/repair/record_choice.h"
#include "ui/document/change_work.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/failing_disk.h"
#include "ui/document/jobs.h"
#include "ui/document/selection.h"
#include "ui/document/shown_affected.h"
#include "ui/records/record_actions.h"
#include "ui/widgets/error_words.h"
#include "ui/widgets/fonts.h"

namespace ui {

namespace {

constexpr std::size_t kMostListedFollowUps = 20; // the report has all
constexpr int kWidthForTwoColumns = 1000;

/// The last change is the one that Undo takes back. Nothing unless it is one of the finished `repairs`.
std::optional<LastRepair> readLastRepair(const std::vector<std::string>& paths, const std::string& backups,
                                         std::span<const core::PastRepair> repairs, const core::RunContext& context)
{
    const std::optional<core::ChangeRecord> last = lastChangeIn(paths, backups);
    if (!last || last->state != core::ChangeRecord::State::Done) {
        return std::nullopt;
    }
    const auto known = std::ranges::find(repairs, core::TimestampMs{last->startedMs}, &core::PastRepair::time);
    if (known == repairs.end()) {
        return std::nullopt;
    }
    return LastRepair{.change = *last, .done = known->done, .entry = core::readChangedEntry(last->journal, context)};
}

} // namespace

HealthSummary::HealthSummary(const ViewContext& context, RecordActions& exports, QWidget* page)
    : QObject(page)
    , context_(context)
    , exports_(exports)
    , left_(new SectionArea(page))
    , right_(new SectionArea(page))
{
    left_->setObjectName(QStringLiteral("health.followUps"));
    right_->setObjectName(QStringLiteral("health.summary"));
    connect(&context.checks, &Checks::verdictChanged, this, &HealthSummary::refresh);
    afterRestyle(left_, [this] { rebuild(); });
    onEvent(page, {QEvent::Resize, QEvent::FontChange}, [this, page] {
        const bool isNarrow = page->width() < scaled(kWidthForTwoColumns);
        if (std::exchange(isNarrow_, isNarrow) != isNarrow) {
            rebuild();
        }
    });
    refresh();
}

/// The sections wait for the repair, since it stands above the others and would move them.
void HealthSummary::refresh()
{
    Document& document = context_.document;
    const SharedAssessment checked = Checks::of(document).assessment();
    if (checked != nullptr && checked == shown_.lock()) {
        return;
    }
    shown_ = checked;

    // The steps follow in a second assessment of the same files, and the sections must not blink then.
    const auto followUps = checked != nullptr ? checked->followUps : nullptr;
    if (followUps != nullptr && followUps == shownFollowUps_.lock() && document.place() == shownPlace_) {
        return;
    }
    shownFollowUps_ = followUps;
    shownPlace_ = document.place();

    countKinds();
    repair_.reset();
    isReadingRepair_ = followUps != nullptr && !followUps->repairs.empty() && document.partition() != nullptr;
    rebuild();
    if (!isReadingRepair_) {
        Jobs::of(document).stop(this, QStringLiteral("repair"));
        return;
    }

    Jobs::of(document).run<std::optional<LastRepair>>(
        this, QStringLiteral("repair"), QString(),
        [paths = pathsOnDisk(document), backups = backupRootOf(context_.preferences),
         followUps](const core::RunContext& context) -> core::Result<std::optional<LastRepair>> {
            return readLastRepair(paths, backups, followUps->repairs, context);
        },
        [this](const core::Result<std::optional<LastRepair>>& read) {
            if (std::exchange(isReadingRepair_, false)) {
                repair_ = read ? read.value() : std::nullopt;
                rebuild();
            }
        });
}

std::span<const core::FollowUp> HealthSummary::listedFollowUps() const
{
    const std::span all(ShownAffected::of(context_.document).followUps());
    return all.first(std::min(all.size(), kMostListedFollowUps));
}

void HealthSummary::rebuild()
{
    Document& document = context_.document;
    const SharedAssessment checked = context_.checks.assessment();
    std::vector<Section> left;
    std::vector<Section> right;
    std::vector<Section>& second = isNarrow_ ? left : right;

    if (checked != nullptr && document.partition() != nullptr && document.subject() != nullptr && !isReadingRepair_) {
        if (repair_) {
            const auto undo = [this] { context_.actions.action(QStringLiteral("repair.undo"))->trigger(); };
            second.push_back(repairSection(*repair_, undo, isOnFailingDisk(document) ? failingDiskText() : QString()));
        }

        const std::span<const core::FollowUp> followUps = listedFollowUps();
        for (std::size_t i = 0; i < followUps.size(); ++i) {
            const bool isOfShownRepair = repair_ && repair_->change.journal == followUps[i].journal;
            left.push_back(sectionOfFollowUp(followUps[i], i < kinds_.size() ? kinds_[i] : std::nullopt,
                                             /*tellsEvent=*/!isOfShownRepair));
            left.back().lines.push_back({.offers = offersOf(followUps[i])});
        }

        if (const auto list = core::verifiedListOf(*checked, *document.subject(), *document.partition(),
                                                   document.glance().segments)) {
            std::function<void()> checkBroker;
            if (document.canGoUp() && !document.isPrediction()) {
                checkBroker = [this] { context_.selection.visit({}, {}, QStringLiteral("overview")); };
            }
            second.push_back(verifiedSection(*list, repair_.has_value()));
            left.push_back(uncheckedSection(*list, checkBroker));
        }
    }

    left_->column().setSections(std::move(left));
    right_->column().setSections(std::move(right));
    left_->setAccessibleName(tr("Follow-ups, and what was not checked"));
    right_->setAccessibleName(tr("The last repair, and what was verified"));
    emit changed();
    emit loadedChanged();
}

std::vector<SectionOffer> HealthSummary::offersOf(const core::FollowUp& followUp)
{
    const core::RecordChoice kept{core::keptOffsetsOf(followUp)};
    const core::OffsetSet all = followUp.records.offsets();
    const std::optional<core::Offset> placeOfLoss = all.empty() ? followUp.records.openEnd : all.first();

    std::vector<SectionOffer> offers;
    if (!kept.offsets.empty()) {
        const auto save = [this, kept] { exports_.exportChoice(kept); };
        const auto show = [this, kept] { context_.pages.showRecords(kept); };
        offers.push_back({.name = "followUp.export", .text = tr("Export records…"), .run = save, .icon = "export"});
        offers.push_back({.name = "followUp.records", .text = tr("Show the records"), .run = show, .isLink = true});
    } else if (placeOfLoss) {
        const auto show = [this, placeOfLoss] {
            context_.pages.filterLog({});
            context_.selection.replace({.dir = context_.selection.current().dir, .offset = placeOfLoss});
        };
        offers.push_back({.name = "followUp.records", .text = tr("Show the place"), .run = show, .isLink = true});
    }

    if (followUp.canBeMarkedAsDone()) {
        offers.push_back(
            {.name = "followUp.done",
             .text = tr("Mark as done"),
             .run = [this, followUp] { markAsDone(followUp); },
             .isLink = true,
             .hint = tr("Later checks and reports no longer show this follow-up. No file of Kafka is changed.")});
    }
    return offers;
}

void HealthSummary::countKinds()
{
    Document& document = context_.document;
    std::vector<core::OffsetSet> kept;
    std::ranges::transform(listedFollowUps(), std::back_inserter(kept), core::keptOffsetsOf);
    kinds_.clear();
    isCountingKinds_ = !kept.empty() && document.partition() != nullptr && Checks::of(document).assessment() != nullptr;
    if (!isCountingKinds_) {
        Jobs::of(document).stop(this, QStringLiteral("kinds"));
        return;
    }

    using Kinds = std::vector<std::optional<core::RecordKinds>>;
    Jobs::of(document).run<Kinds>(
        this, QStringLiteral("kinds"), QString(),
        [partition = document.sharedPartition(), kept](const core::RunContext& context) -> core::Result<Kinds> {
            Kinds kinds;
            for (const core::OffsetSet& offsets : kept) {
                kinds.push_back(core::countRecordKinds(*partition, offsets, context));
            }
            return kinds;
        },
        [this](const core::Result<Kinds>& counted) {
            if (std::exchange(isCountingKinds_, false)) {
                kinds_ = counted ? counted.value() : Kinds();
                rebuild();
            }
        });
}

void HealthSummary::markAsDone(const core::FollowUp& followUp)
{
    context_.jobs.run<core::Done>(
        &context_.pages, {QStringLiteral("done ") + QString::fromStdString(followUp.journal), JobSlot::Lasting},
        QString(), [followUp](const core::RunContext&) { return core::markAsDone(followUp); },
        [context = context_](const core::Status& marked) {
            if (marked) {
                context.document.reloadJournals();
            } else {
                emit context.pages.notified(
                    tr("Can't mark the follow-up as done: %1.").arg(reasonText(marked.error())));
            }
        });
}

} // namespace ui
