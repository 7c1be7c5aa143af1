#include "ui/health/verified_panel.h"

#include <QAction>

#include "ui/document/document.h"
#include "ui/document/selection.h"
#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/link_button.h"
#include "ui/look/panel_header.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"

namespace ui {

namespace {

constexpr int kVerifiedRowHeight = 26;

QBoxLayout* addStripedRow(QBoxLayout& column, const QPixmap& picture)
{
    auto* const row = new QWidget(column.parentWidget());
    setGround(row, column.count() % 2 == 0 ? Tint::Alternate : Tint::Base);
    auto* const sign = new QLabel(row);
    sign->setPixmap(picture);
    sign->setMinimumHeight(scaled(kVerifiedRowHeight) - 2);
    column.addWidget(row);
    return layRow(row, {sign}, {scaled(16), 1, scaled(14), 1}, scaled(8));
}

} // namespace

VerifiedPanel::VerifiedPanel(const ViewContext& context, const core::VerifiedList& list, bool followsRepair,
                             QWidget* parent)
    : QWidget(parent)
    , context_(context)
{
    layRow(this, {{verifiedColumn(list, followsRepair), 5}, newRule(QFrame::VLine), {uncheckedColumn(list), 3}});
}

QWidget* VerifiedPanel::verifiedColumn(const core::VerifiedList& list, bool followsRepair)
{
    auto* const side = new QWidget(this);
    side->setObjectName(QStringLiteral("health.verified"));
    auto* const header = new PanelHeader(side, PanelHeader::kSlimHeight);
    header->setTitle(followsRepair ? tr("Verified after the repair") : tr("Verified"));
    auto* const extent = new ElidedLabel(header);
    extent->setText(localized(list.extent));
    setQuiet(extent, secondaryFont());
    header->add(extent, 1);
    QBoxLayout* const column = layColumn(side, {header});

    int subjectWidth = 0;
    int countWidth = 0;
    for (const core::VerifiedItem& item : list.verified) {
        subjectWidth = std::max(subjectWidth, QFontMetrics(bodyFont()).horizontalAdvance(localized(item.subject)));
        countWidth = std::max(countWidth, QFontMetrics(bold(bodyFont())).horizontalAdvance(formatCount(item.count)));
    }

    for (const core::VerifiedItem& item : list.verified) {
        auto* const subject = new QLabel(localized(item.subject), side);
        subject->setFixedWidth(subjectWidth + scaled(8));
        auto* const count = new QLabel(formatCount(item.count), side);
        count->setFont(bold(bodyFont()));
        count->setAlignment(Qt::AlignTrailing | Qt::AlignVCenter);
        count->setFixedWidth(countWidth + scaled(8));
        QLabel* const result = plainLabel(localized(item.result), side);
        setQuiet(result, bodyFont());

        QBoxLayout* const row =
            addStripedRow(*column, glyph(item.hasNote ? Look::Info : Look::Ok, scaled(16), devicePixelRatioF()));
        row->addWidget(subject);
        row->addWidget(count);
        row->addWidget(result, 1);
    }
    column->addStretch(1);
    return side;
}

QWidget* VerifiedPanel::uncheckedColumn(const core::VerifiedList& list)
{
    auto* const side = new QWidget(this);
    side->setObjectName(QStringLiteral("health.unchecked"));
    auto* const header = new PanelHeader(side, PanelHeader::kSlimHeight);
    header->setTitle(tr("Not checked"));
    header->addStretch();
    QBoxLayout* const column = layColumn(side, {header});

    const QPixmap dash =
        icon(QStringLiteral("minus"), Tint::Text2).pixmap(QSize(scaled(16), scaled(16)), devicePixelRatioF());
    for (const core::UncheckedItem& item : list.unchecked) {
        QBoxLayout* const row = addStripedRow(*column, dash);
        row->addWidget(plainLabel(localized(item.subject), side), 1);
        if (QWidget* const link = linkFor(item)) {
            row->addWidget(link);
        }
    }
    column->addStretch(1);
    return side;
}

QWidget* VerifiedPanel::linkFor(const core::UncheckedItem& item)
{
    using Needs = core::UncheckedItem::Needs;
    const Document& document = context_.document;
    if (item.needs == Needs::NothingHelps || document.isPrediction() ||
        (item.needs == Needs::WholeBroker && !document.canGoUp())) {
        return nullptr;
    }

    auto* const link = new LinkButton(this, item.needs == Needs::WholeBroker ? tr("Check them") : tr("Add…"));
    link->setAccessibleDescription(localized(item.subject));
    connect(link, &LinkButton::clicked, this, [context = context_, needs = item.needs] {
        if (needs == Needs::WholeBroker) {
            context.selection.visit({}, {}, QStringLiteral("overview"));
        } else {
            const char* const action = needs == Needs::ServerLog ? "file.addFiles" : "file.addFolder";
            context.actions.action(QString::fromLatin1(action))->trigger();
        }
    });
    return link;
}

} // namespace ui
