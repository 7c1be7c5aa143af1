#include "ui/plan/plan_transfers.h"

#include <algorithm>

#include "ui/document/names.h"
#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/harm_paint.h"
#include "ui/look/icons.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"

namespace ui {

PlanTransfers::PlanTransfers(QWidget* parent)
    : QTreeWidget(parent)
{
    setObjectName(QStringLiteral("plan.transfers"));
    setRootIsDecorated(false);
    setUniformRowHeights(true);
    setFrameShape(QFrame::NoFrame);
    onRestyle(this, [this] { refresh(); });
}

void PlanTransfers::setPlan(const PlannedRepair& planned)
{
    transfers_ = planned.summary != nullptr ? planned.summary->copies : std::vector<core::CopiedBatches>();
    omissions_ = transfers_.empty() ? std::vector<core::PlanOmission>() : planned.plan->omissions;
    refresh();
}

void PlanTransfers::refresh()
{
    constexpr int kOffsetsColumn = 1;
    constexpr int kProofColumn = 5;
    clear();
    setHeaderLabels({tr("Partition"), tr("Offsets"), tr("Source"), tr("Target"), tr("Size"), tr("Proof")});
    setAccessibleName(tr("Batches to copy"));
    setWordWrap(true); // a proof takes two lines

    const auto add = [this, ok = glyphIcon(Look::Ok), warning = glyphIcon(Look::Info)](const QStringList& cells,
                                                                                       bool proven) {
        auto* item = new QTreeWidgetItem(this, cells);
        item->setFont(kOffsetsColumn, bold(bodyFont()));
        item->setIcon(kProofColumn, proven ? ok : warning);
        item->setToolTip(kProofColumn, literalToolTip(cells.back()));
        item->setSizeHint(kProofColumn, {0, scaled(38)});
    };
    for (const core::CopiedBatches& each : transfers_) {
        add({escapedName(each.partition), rangeText(each.offsets.from.value, each.offsets.to.value),
             localized(each.source), localized(each.target), formatBytes(each.bytes),
             tr("Every CRC is valid. %1").arg(localized(each.proof))},
            /*proven=*/true);
    }
    for (const core::PlanOmission& each : omissions_) {
        add({escapedName(each.file), {}, {}, {}, {}, localized(each.why)}, /*proven=*/false);
    }

    for (int column = 0; column < kProofColumn; ++column) {
        resizeColumnToContents(column);
        setColumnWidth(column, std::min(columnWidth(column) + scaled(16), scaled(240)));
    }
    setCurrentItem(topLevelItem(0));
}

} // namespace ui
