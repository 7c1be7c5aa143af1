#include "ui/health/health_filter.h"

#include <QComboBox>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>

#include <array>

#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr std::array kGroups = {HarmGroup::Fatal,    HarmGroup::Offline, HarmGroup::Loss,  HarmGroup::Wrong,
                                HarmGroup::Degraded, HarmGroup::Info,    HarmGroup::Normal};

} // namespace

HealthFilter::HealthFilter(QWidget* parent)
    : QWidget(parent)
    , text_(new QLineEdit(this))
    , severity_(new QComboBox(this))
    , group_(new QComboBox(this))
    , count_(new QLabel(this))
    , close_(newIconButton(this, "close", "", [this] { finish(); }))
{
    setObjectName(QStringLiteral("health.filter"));
    layRow(this, {{text_, 1}, severity_, group_, count_, close_}, {12, 5, 8, 6}, 8);
    keepEscape(this);
    text_->setClearButtonEnabled(true);
    text_->addAction(icon(QStringLiteral("filter"), Tint::Text2), QLineEdit::LeadingPosition);
    text_->setMinimumWidth(scaled(110));
    severity_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    severity_->setMinimumContentsLength(10);
    connect(text_, &QLineEdit::textChanged, this, &HealthFilter::changed);
    connect(severity_, &QComboBox::currentIndexChanged, this, &HealthFilter::changed);
    connect(group_, &QComboBox::currentIndexChanged, this, &HealthFilter::changed);
    retranslate();
    hide();
    onEvent(this, {QEvent::LanguageChange}, [this] { retranslate(); });
    setGround(this, Tint::Window, Qt::BottomEdge);
}

FindingFilter HealthFilter::filter() const
{
    FindingFilter filter{.text = text_->text().trimmed(), .by = static_cast<GroupBy>(group_->currentIndex())};
    if (severity_->currentIndex() > 0) {
        filter.group = kGroups[static_cast<std::size_t>(severity_->currentIndex()) - 1];
    }
    return filter;
}

void HealthFilter::setCounts(std::size_t shown, std::size_t all)
{
    //: findings that a filter lets through, and all of them
    count_->setText(tr("%1 of %2").arg(formatCount(shown), formatCount(all)));
}

void HealthFilter::start()
{
    show();
    text_->setFocus(Qt::ShortcutFocusReason);
    text_->selectAll();
}

void HealthFilter::finish()
{
    text_->clear();
    severity_->setCurrentIndex(0);
    hide();
    emit finished();
}

void HealthFilter::retranslate()
{
    text_->setPlaceholderText(tr("Text, file or rule"));
    text_->setAccessibleName(tr("Filter findings by text, file or rule"));
    const QSignalBlocker quiet(severity_);
    const int chosen = std::max(0, severity_->currentIndex());
    severity_->clear();
    severity_->addItem(tr("All findings"));
    for (const HarmGroup group : kGroups) {
        severity_->addItem(glyphIcon(lookOf(group)), titleOf(group));
    }
    severity_->setCurrentIndex(chosen);
    severity_->setAccessibleName(tr("Severity"));
    const QSignalBlocker quietGroup(group_);
    const int grouping = std::max(0, group_->currentIndex());
    group_->clear();
    group_->addItems({tr("By incident"), tr("By severity"), tr("By file")});
    group_->setCurrentIndex(grouping);
    group_->setAccessibleName(tr("Grouping"));
    setName(close_, tr("Close the filter"));
}

void HealthFilter::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape) {
        finish();
    } else if (event->key() == Qt::Key_Down || event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) {
        emit finished(); // back to the list, the filter stays
    } else {
        QWidget::keyPressEvent(event);
    }
}

} // namespace ui
