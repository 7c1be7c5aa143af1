#include "ui/health/health_detail.h"

#include <QLabel>
#include <QPushButton>
#include <QScrollBar>

#include <string_view>

#include "core/health/check.h"
#include "ui/document/health_words.h"
#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/help_topic.h"
#include "ui/look/icons.h"
#include "ui/look/panel_header.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"

namespace ui {

namespace {

int lessonOf(const core::Finding& finding)
{
    const core::CheckRow* const row = core::findRow(finding.id);
    return row != nullptr ? row->lesson : 0;
}

constexpr int kDetailMargin = 14;

} // namespace

FindingDetail::FindingDetail(QWidget* parent)
    : QWidget(parent)
    , body_(new QWidget)
    , scroll_(newScrollArea(this, body_))
    , glyph_(new QLabel(body_))
    , sentence_(plainLabel({}, body_))
    , facts_(new FactList(body_))
    , stepper_(new Stepper(this))
    , rebuild_(newButton(this, "health.rebuild", [this] { emit rebuildWanted(); }))
    , plan_(newButton(this, "health.plan", [this] { emit planWanted(); }))
    , command_(newButton(this, "health.command", [this] { copyText(commandOf(*finding_)); }))
    , bytes_(newButton(this, "", [this] { emit bytesWanted(); }))
    , explain_(newButton(this, "", [this] { showHelp(this, helpTopicOf(this)); }))
    , lesson_(newButton(this, "", [this] { showHelp(this, QStringLiteral("lesson:%1").arg(lessonOf(*finding_))); }))
    , reason_(new ElidedLabel(this))
{
    setObjectName(QStringLiteral("health.detail"));
    scroll_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scroll_->viewport()->setAutoFillBackground(false);
    body_->setAutoFillBackground(false); // setWidget() turned it on
    auto* head = layRow(nullptr, {{glyph_, 0, Qt::AlignTop}, {sentence_, 1}, {stepper_, 0, Qt::AlignTop}}, {}, 8);
    layColumn(body_, {head, facts_, {lesson_, 0, Qt::AlignLeading}, boxStretch()},
              {kDetailMargin, 10, kDetailMargin, 6}, 8);
    auto* row =
        layRow(nullptr, {rebuild_, plan_, command_, bytes_, explain_, {reason_, 1}}, {kDetailMargin, 6, 0, 10}, 6);
    layColumn(this, {{scroll_, 1}, row});
    rebuild_->setProperty("primary", true);
    rebuild_->setIcon(icon(QStringLiteral("wrench"), Tint::OnAccent));
    setRebuild(false);
    connect(stepper_, &Stepper::stepped, this, &FindingDetail::placeWanted);
    refresh();
    onRestyle(this, [this] { refresh(); });
    setGround(this, Tint::Base);
}

void FindingDetail::setFinding(const FindingModel& model, const QModelIndex& index, const QString& steps)
{
    auto finding = model.finding(index);
    const std::size_t place = model.place(index);
    if (std::exchange(steps_, steps) == steps && finding_ == finding && place_ == place &&
        incident_ == model.explanation(index)) {
        return;
    }
    if (finding_ == nullptr || finding == nullptr || finding_->sentence != finding->sentence) {
        scroll_->verticalScrollBar()->setValue(0);
    }
    incident_ = model.explanation(index);
    finding_ = std::move(finding);
    place_ = place;
    // The parent also holds the list of findings, where F1 is pressed.
    setHelpTopic(parentWidget(), finding_ == nullptr ? QString() : QString::fromStdString(finding_->id));
    refresh();
}

void FindingDetail::setPlanState(bool shown, bool enabled, const QString& reason)
{
    plan_->setVisible(shown);
    plan_->setEnabled(enabled);
    plan_->setToolTip(literalToolTip(reason));
    reason_->setText(reason);
}

void FindingDetail::setRebuild(bool offered)
{
    rebuild_->setVisible(offered);
    //: what to do with a finding: opens the plan of a repair
    plan_->setText(offered ? tr("Show plan") : tr("Plan repair…"));
    const bool leads = !offered && finding_ != nullptr && core::isProblem(*finding_);
    plan_->setProperty("primary", leads);
    plan_->setFont(leads ? bold(bodyFont()) : bodyFont());
    plan_->setIcon(!leads ? QIcon() : icon(QStringLiteral("wrench"), Tint::OnAccent));
}

void FindingDetail::enter()
{
    for (QPushButton* button : {plan_, command_, bytes_, explain_}) {
        if (button->isVisible() && button->isEnabled()) {
            button->setFocus(Qt::OtherFocusReason);
            return;
        }
    }
}

FactList::Facts FindingDetail::factsOf(const core::Finding& finding) const
{
    const core::Repair& first =
        incident_.fix != nullptr && !incident_.fix->repair.how.empty() ? incident_.fix->repair : finding.repair;
    const bool isEffect = incident_.cause != nullptr && incident_.cause != finding_;
    const QString all = formatCount(finding.count);
    FactList::Facts facts{
        {core::isProblem(finding) || isEffect ? tr("Fix") : tr("Advice"),
         steps_.isEmpty() ? localized(first.how) : steps_},
        {tr("For this file"), first.how != finding.repair.how && !steps_.contains(localized(finding.repair.how))
                                  ? localized(finding.repair.how)
                                  : QString()},
        {tr("Command"), commandOf(finding)},
        {tr("Cost"), steps_.isEmpty() ? localized(finding.repair.loses) : QString()},
        {tr("Broker"), localized(finding.broker)},
        {tr("Likely cause"), localized(isEffect ? incident_.cause->sentence : finding.cause)}};
    if (finding.count > 1) {
        facts.emplace_back(
            tr("Occurrences"),
            finding.count > finding.places.size()
                ? tr("%1 in total, of which %2 can be viewed").arg(all, formatCount(finding.places.size()))
                : tr("%1 in total").arg(all));
    }
    facts.emplace_back(tr("Location"), fullPlace(finding, place_));
    for (const core::Evidence& evidence : core::labelledEvidence(finding)) {
        if (std::string_view(evidence.key) != "command") {
            facts.emplace_back(localized(evidence.label), localized(evidence.value));
        }
    }
    return facts;
}

void FindingDetail::refresh()
{
    rebuild_->setText(tr("Rebuild now"));
    rebuild_->setToolTip(tr("Rebuilds the indexes that have this problem. Nothing is lost, and it can be undone."));
    bytes_->setText(tr("Show bytes"));
    explain_->setText(tr("Explain"));
    const int lesson = finding_ == nullptr ? 0 : lessonOf(*finding_);
    lesson_->setText(tr("See it happen in lesson %1").arg(lesson));
    lesson_->setVisible(lesson > 0);
    const bool any = finding_ != nullptr;
    facts_->setFacts(any ? factsOf(*finding_) : FactList::Facts());
    for (QWidget* widget : std::initializer_list<QWidget*>{glyph_, sentence_, bytes_, explain_}) {
        widget->setVisible(any);
    }
    command_->setText(tr("Copy command"));
    command_->setVisible(any && !commandOf(*finding_).isEmpty());
    stepper_->setVisible(any && finding_->places.size() > 1);
    sentence_->setFont(bold(bodyFont()));
    setQuiet(reason_, secondaryFont());
    if (!any) {
        plan_->hide();
        reason_->setText({});
        setAccessibleName(tr("No finding selected"));
        return;
    }
    const core::Finding& finding = *finding_;
    glyph_->setPixmap(glyph(lookOf(harmGroupOf(finding)), scaled(18), devicePixelRatioF()));
    sentence_->setText(localized(finding.sentence));
    stepper_->setTexts(tr("Occurrence %1 of %2").arg(formatCount(place_ + 1), formatCount(finding.places.size())),
                       tr("Previous occurrence"), tr("Next occurrence"));
    stepper_->setAvailable(place_ > 0, place_ + 1 < finding.places.size());
    //: the detail of a finding, as a screen reader speaks it
    setAccessibleName(tr("Detail: %1").arg(headline(finding)));
}

} // namespace ui
