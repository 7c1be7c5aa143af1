#include "ui/health/follow_up_card.h"

#include <QAction>
#include <QGridLayout>
#include <QPainter>

#include "core/base/paragraph.h"
#include "core/health/follow_up/follow_up_words.h"
#include "ui/document/change_work.h"
#include "ui/document/document.h"
#include "ui/document/failing_disk.h"
#include "ui/document/record_choice.h"
#include "ui/document/selection.h"
#include "ui/document/shown_affected.h"
#include "ui/log/record_actions.h"
#include "ui/look/elided_label.h"
#include "ui/look/error_words.h"
#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/link_button.h"
#include "ui/look/style_paint.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"

namespace ui {

namespace {

constexpr int kFollowUpInset = 22;

struct FollowUpDetails {
    std::optional<core::RecordKinds> kinds = {};
    bool isLastChange = false; // changes are undone in reverse order
};

std::optional<core::Offset> placeOfLoss(const core::FollowUp& followUp)
{
    const core::OffsetSet offsets = followUp.records.offsets();
    return offsets.empty() ? followUp.records.openEnd : offsets.first();
}

} // namespace

FollowUpCard::FollowUpCard(const ViewContext& context, core::FollowUp followUp, bool isBrief, RecordActions& exports,
                           QWidget* parent)
    : QWidget(parent)
    , context_(context)
    , followUp_(std::move(followUp))
{
    setObjectName(QStringLiteral("followUp"));
    const QString title = localized(core::followUpHeadline(followUp_));
    setAccessibleName(title);
    if (isBrief) {
        auto* const line = new ElidedLabel(this);
        line->setText(paragraphOf({localized(core::followUpEvent(followUp_)),
                                   localized(core::followUpRecords(followUp_, /*mostRanges=*/2))}));
        layRow(this, {{line, 1}, makeButtons(isBrief, exports)}, {scaled(14), 3, scaled(10), 3}, scaled(8));
        return;
    }

    head_ = makeHead();
    QLabel* const headline = plainLabel(title, this);
    headline->setFont(headlineFont());
    facts_ = new QGridLayout;
    facts_->setHorizontalSpacing(scaled(24));
    facts_->setVerticalSpacing(scaled(7));
    facts_->setColumnStretch(1, 2);
    facts_->setColumnStretch(2, 3);
    layColumn(this, {head_, layColumn(nullptr, {headline, facts_, makeButtons(isBrief, exports)},
                                      {scaled(kFollowUpInset), scaled(10), scaled(14), scaled(12)}, scaled(10))});
    showFacts(std::nullopt);
    readDetails();
}

QWidget* FollowUpCard::makeHead()
{
    const bool isRepair = followUp_.source == core::FollowUp::Source::Repair;
    auto* const head = new QWidget(this);
    auto* const sign = new QLabel(head);
    sign->setPixmap(glyph(isRepair ? Look::Ok : Look::Info, scaled(16), devicePixelRatioF()));

    auto* const done = new ElidedLabel(head);
    done->setFont(bold(bodyFont()));
    done->setText(localized(followUp_.done));
    done->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    done->setHidden(followUp_.done.empty());
    auto* const event = new ElidedLabel(head);
    event->setText(localized(core::followedBy(core::followUpEvent(followUp_), followUp_.correction)));
    setQuiet(event, bodyFont());

    undo_ =
        newButton(head, "followUp.undo", [this] { context_.actions.action(QStringLiteral("repair.undo"))->trigger(); });
    undo_->setText(tr("Undo"));
    undo_->setIcon(icon(QStringLiteral("undo")));
    undo_->setEnabled(false);
    undo_->setHidden(followUp_.journal.empty());
    layRow(head, {sign, done, {event, 1}, undo_}, {scaled(14), scaled(6), scaled(10), scaled(6)}, scaled(10));
    return head;
}

QBoxLayout* FollowUpCard::makeButtons(bool isBrief, RecordActions& exports)
{
    QBoxLayout* const row = layRow(nullptr, {}, {}, scaled(8));
    const auto add = [&](const char* name, const QString& text, const std::function<void()>& press) {
        QPushButton* const button = newButton(this, name, press);
        button->setText(text);
        row->addWidget(button);
        return button;
    };

    if (const RecordChoice kept{core::keptOffsetsOf(followUp_)}; !kept.offsets.empty()) {
        add("followUp.records", tr("Show records"), [this, kept] {
            context_.pages.showRecords(kept);
        })->setProperty("primary", !isBrief);
        add("followUp.export", tr("Export…"), [&exports, kept] {
            exports.exportChoice(kept);
        })->setIcon(icon(QStringLiteral("export")));
    } else if (const std::optional<core::Offset> place = placeOfLoss(followUp_)) {
        add("followUp.records", tr("Show the place"), [this, place] {
            context_.pages.filterLog({});
            context_.selection.replace({.dir = context_.selection.current().dir, .offset = place});
        });
    }
    if (!isBrief) {
        const auto report = [this] { context_.actions.action(QStringLiteral("file.report"))->trigger(); };
        add("followUp.report", tr("Report…"), report)->setIcon(icon(QStringLiteral("report")));
        row->addStretch(1);
    }

    if (followUp_.canBeMarkedAsDone()) {
        auto* const done = new LinkButton(this, tr("Mark as done"));
        done->setObjectName(QStringLiteral("followUp.done"));
        done->setToolTip(tr("Later checks and reports no longer show this follow-up. No file of Kafka is changed."));
        connect(done, &LinkButton::clicked, this, &FollowUpCard::markAsDone);
        row->addWidget(done);
    }
    return row;
}

/// The rows are the same with and without `kinds`, so nothing moves when those arrive.
void FollowUpCard::showFacts(const std::optional<core::RecordKinds>& kinds)
{
    const auto cell = [this](int row, int column, const core::Text& text) {
        if (facts_->itemAtPosition(row, column) == nullptr) {
            facts_->addWidget(plainLabel({}, this), row, column);
        }
        auto* const label = static_cast<QLabel*>(facts_->itemAtPosition(row, column)->widget());
        label->setAlignment(Qt::AlignLeading | Qt::AlignTop);
        label->setWordWrap(column > 0);
        label->setText(localized(text));
        return label;
    };

    int row = 0;
    for (const core::FollowUpFact& fact : core::followUpFacts(followUp_, kinds)) {
        setQuiet(cell(row, 0, fact.name), bodyFont());
        cell(row, 1, fact.value);
        setQuiet(cell(row, 2, fact.remark), bodyFont());
        ++row;
    }
}

void FollowUpCard::readDetails()
{
    Document& document = context_.document;
    isLoaded_ = false;
    document.run<FollowUpDetails>(
        this, QStringLiteral("details"), QString(),
        [partition = document.sharedPartition(), followUp = followUp_, paths = pathsOnDisk(document),
         backups =
             backupRootOf(context_.preferences)](const core::RunContext& context) -> core::Result<FollowUpDetails> {
            const std::optional<core::ChangeRecord> last = lastChangeIn(paths, backups);
            return FollowUpDetails{.kinds = core::countRecordKinds(*partition, core::keptOffsetsOf(followUp), context),
                                   .isLastChange = last && last->journal == followUp.journal};
        },
        [this](const core::Result<FollowUpDetails>& details) {
            if (details) {
                showFacts(details.value().kinds);
                QString whyNot = isOnFailingDisk(context_.document) ? failingDiskText() : QString();
                if (!details.value().isLastChange) {
                    whyNot = tr("Only the last change of these files can be undone.");
                }
                undo_->setEnabled(whyNot.isEmpty());
                undo_->setToolTip(whyNot);
            }
            isLoaded_ = true;
            emit loadedChanged();
        });
}

void FollowUpCard::markAsDone()
{
    context_.document.run<core::Done>(
        &context_.pages, {QStringLiteral("done ") + QString::fromStdString(followUp_.journal), JobSlot::Lasting},
        QString(), [followUp = followUp_](const core::RunContext&) { return core::markAsDone(followUp); },
        [context = context_](const core::Status& marked) {
            if (marked) {
                context.document.reloadJournals();
            } else {
                emit context.pages.notified(
                    tr("Can't mark the follow-up as done: %1.").arg(reasonText(marked.error())));
            }
        });
}

void FollowUpCard::paintEvent(QPaintEvent* /*event*/)
{
    const Tints tints = Tints::current();
    QPainter painter(this);
    drawPanel(&painter, rect(), tints.color(Tint::Base), tints.color(Tint::Line), kCornerRadius);
    const int top = head_ != nullptr ? head_->height() : 1;
    if (head_ != nullptr) {
        drawRounded(&painter, QRectF(1, 1, width() - 2, top - 1), Qt::NoPen, tints.color(Tint::Window),
                    kCornerRadius - 1);
        painter.fillRect(QRect(1, top - 1, width() - 2, 1), tints.color(Tint::Line));
    }
    painter.fillRect(QRect(1, top, scaled(3), height() - top - 1), tints.foreground(lookOf(followUp_)));
}

} // namespace ui
