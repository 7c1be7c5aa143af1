#include "ui/startup/startup_log.h"

#include <QEvent>
#include <QListWidget>

#include "core/broker/startup/start_log.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/section_header.h"
#include "ui/widgets/tints.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

StartupLog::StartupLog(QWidget* parent)
    : QWidget(parent)
    , header_(new SectionHeader(this))
    , list_(new QListWidget(this))
{
    setObjectName(QStringLiteral("startup.log"));
    layColumn(this, {header_, {layRow(nullptr, {list_}, {8, 4, 0, 0}), 1}});
    list_->setFrameShape(QFrame::NoFrame);
    list_->setSelectionMode(QAbstractItemView::ExtendedSelection);
    list_->setTextElideMode(Qt::ElideNone);
    list_->setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
    retranslate();
    onEvent(this, {QEvent::LanguageChange}, [this] { retranslate(); });
    onEvent(this, {QEvent::FontChange}, [this] { fill(); });
    setGround(this, Tint::Base);
}

void StartupLog::setStart(const StartHandle& start, const core::Release& release)
{
    lines_.clear();
    warns_.clear();
    if (start != nullptr && start->partition() != nullptr) {
        for (const core::StartLogLine& line : core::startLogLines(*start->prediction, *start->partition(), release)) {
            lines_.push_back(QStringLiteral("%1  %2")
                                 .arg(QLatin1String(core::startLogLevelName(line.level)), -5)
                                 .arg(shownName(QString::fromStdString(core::startLogText(line)))));
            warns_.push_back(line.level != core::StartLogLine::Level::Info);
        }
    }
    fill();
}

void StartupLog::fill()
{
    list_->clear();
    for (qsizetype i = 0; i < lines_.size(); ++i) {
        auto* item = new QListWidgetItem(lines_[i], list_);
        item->setFont(warns_[static_cast<std::size_t>(i)] ? bold(fixedFont()) : fixedFont());
        item->setToolTip(literalToolTip(lines_[i]));
    }
}

void StartupLog::copyAll() const
{
    copyText(lines_.join(QLatin1Char('\n')));
}

void StartupLog::retranslate()
{
    header_->setTexts(tr("Expected server log"));
    list_->setAccessibleName(tr("Server log lines"));
    header_->setToolTip(tr("\"…\" marks the parts that cannot be predicted."));
}

} // namespace ui
