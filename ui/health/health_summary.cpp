#include "ui/health/health_summary.h"

#include <QAction>

#include <algorithm>

#include "ui/document/change_work.h"
#include "ui/document/document.h"
#include "ui/document/failing_disk.h"
#include "ui/document/record_choice.h"
#include "ui/document/selection.h"
#include "ui/document/shown_affected.h"
#include "ui/health/follow_up_card.h"
#include "ui/health/pane_parts.h"
#include "ui/health/verified_panel.h"
#include "ui/log/record_actions.h"
#include "ui/look/error_words.h"
#include "ui/look/fonts.h"

namespace ui {

namespace {

constexpr std::size_t kMostFollowUpCards = 20; // the report has all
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
    , left_(newPaneArea(page))
    , right_(newPaneArea(page))
{
    left_->setObjectName(QStringLiteral("health.followUps"));
    right_->setObjectName(QStringLiteral("health.summary"));
    connect(&context.document, &Document::verdictChanged, this, &HealthSummary::refresh);
    afterRestyle(left_, [this] { rebuild(); });
    onEvent(page, {QEvent::Resize, QEvent::FontChange}, [this, page] {
        const bool isNarrow = page->width() < scaled(kWidthForTwoColumns);
        if (std::exchange(isNarrow_, isNarrow) != isNarrow) {
            rebuild();
        }
    });
    refresh();
}

QWidget* HealthSummary::leftColumn() const
{
    return left_;
}

QWidget* HealthSummary::rightColumn() const
{
    return right_;
}

/// The cards wait for the repair, since it stands above the others and would move them.
void HealthSummary::refresh()
{
    Document& document = context_.document;
    const SharedAssessment checked = document.assessment();
    if (checked != nullptr && checked == shown_.lock()) {
        return;
    }
    shown_ = checked;

    // The steps follow in a second assessment of the same files, and the cards must not blink then.
    const auto followUps = checked != nullptr ? checked->followUps : nullptr;
    if (followUps != nullptr && followUps == shownFollowUps_.lock() && document.place() == shownPlace_) {
        return;
    }
    shownFollowUps_ = followUps;
    shownPlace_ = document.place();

    repair_.reset();
    isReadingRepair_ = followUps != nullptr && !followUps->repairs.empty() && document.partition() != nullptr;
    rebuild();
    if (!isReadingRepair_) {
        document.stop(this, QStringLiteral("repair"));
        return;
    }

    document.run<std::optional<LastRepair>>(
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

void HealthSummary::rebuild()
{
    Document& document = context_.document;
    const SharedAssessment checked = document.assessment();
    cards_.clear();
    countingCards_ = 0;
    std::vector<BoxItem> left;
    std::vector<BoxItem> right;
    std::vector<BoxItem>& second = isNarrow_ ? left : right;

    if (checked != nullptr && document.partition() != nullptr && document.subject() != nullptr && !isReadingRepair_) {
        if (repair_) {
            auto* const card =
                new RepairCard(*repair_, isOnFailingDisk(document) ? failingDiskText() : QString(), right_);
            connect(card, &RepairCard::undoWanted, context_.actions.action(QStringLiteral("repair.undo")),
                    &QAction::trigger);
            second.emplace_back(card);
        }

        const std::span followUps(ShownAffected::of(document).followUps());
        for (const core::FollowUp& followUp : followUps.first(std::min(followUps.size(), kMostFollowUpCards))) {
            left.emplace_back(newCard(followUp));
        }

        if (const auto list = core::verifiedListOf(*checked, *document.subject(), *document.partition(),
                                                   document.glance().segments)) {
            std::function<void()> checkBroker;
            if (document.canGoUp() && !document.isPrediction()) {
                checkBroker = [this] { context_.selection.visit({}, {}, QStringLiteral("overview")); };
            }
            second.emplace_back(newVerifiedSection(*list, repair_.has_value(), right_));
            left.emplace_back(newUncheckedSection(*list, checkBroker, left_));
        }
    }

    hasLeftColumn_ = !left.empty();
    hasRightColumn_ = !right.empty();
    fillPaneArea(*left_, left);
    fillPaneArea(*right_, right);
    left_->setAccessibleName(tr("Follow-ups, and what was not checked"));
    right_->setAccessibleName(tr("The last repair, and what was verified"));
    emit changed();
    emit loadedChanged();
}

FollowUpCard* HealthSummary::newCard(const core::FollowUp& followUp)
{
    const bool isOfShownRepair = repair_ && repair_->change.journal == followUp.journal;
    auto* const card = new FollowUpCard(followUp, /*tellsEvent=*/!isOfShownRepair, left_);
    cards_.push_back(card);

    const RecordChoice kept{core::keptOffsetsOf(followUp)};
    connect(card, &FollowUpCard::recordsWanted, this, [this, kept] { context_.pages.showRecords(kept); });
    connect(card, &FollowUpCard::exportWanted, this, [this, kept] { exports_.exportChoice(kept); });
    connect(card, &FollowUpCard::doneWanted, this, [this, followUp] { markAsDone(followUp); });
    connect(card, &FollowUpCard::placeWanted, this, [this](core::Offset place) {
        context_.pages.filterLog({});
        context_.selection.replace({.dir = context_.selection.current().dir, .offset = place});
    });
    countKinds(card, followUp);
    return card;
}

void HealthSummary::countKinds(FollowUpCard* card, const core::FollowUp& followUp)
{
    using Kinds = std::optional<core::RecordKinds>;
    ++countingCards_;
    context_.document.run<Kinds>(
        card, QStringLiteral("kinds"), QString(),
        [partition = context_.document.sharedPartition(),
         offsets = core::keptOffsetsOf(followUp)](const core::RunContext& context) -> core::Result<Kinds> {
            return core::countRecordKinds(*partition, offsets, context);
        },
        [this, card](const core::Result<Kinds>& kinds) {
            if (std::ranges::count(cards_, card) > 0) { // otherwise it is about to be deleted
                card->setKinds(kinds ? kinds.value() : std::nullopt);
                --countingCards_;
                emit loadedChanged();
            }
        });
}

void HealthSummary::markAsDone(const core::FollowUp& followUp)
{
    context_.document.run<core::Done>(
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
