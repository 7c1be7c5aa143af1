#include "ui/partitions/preliminary_section.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPushButton>

#include "core/steps/command_lines/case_commands.h"
#include "ui/document/document.h"
#include "ui/document/names.h"
#include "ui/document/selection.h"
#include "ui/look/fonts.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/partitions/side_section.h"
#include "ui/partitions/step_list.h"

namespace ui {

PreliminarySection::PreliminarySection(const ViewContext& context, const core::Finding& problem, QWidget* parent)
    : QWidget(parent)
{
    QWidget* const header = sectionHeader(tr("Preliminary"), tr("the worst problem so far"), nullptr, this);
    header->setMinimumHeight(scaled(kTopHeaderHeight));
    const int margin = scaled(kSectionMargin);
    auto* const body = layColumn(nullptr, {plainLabel(localized(problem.sentence), this)},
                                 {margin, scaled(8), margin, scaled(8)}, scaled(8));
    layColumn(this, {header})->addLayout(body);

    const CaseReplica* const replica = context.document.caseMap().replicaOf(problem);
    const std::shared_ptr<const core::Case> subject = context.document.subject();
    if (replica == nullptr || replica->foreign || subject == nullptr) {
        return;
    }

    body->addWidget(plainLabel(tr("To get its steps now, check only this partition."), this));
    QPushButton* const open = newButton(this, "preliminary.open", [context, dir = replica->dir] {
        context.selection.visit(decodedName(dir), {}, QStringLiteral("health"));
    });
    open->setText(tr("Open partition"));
    body->addWidget(open, 0, Qt::AlignLeft);

    const core::AssessOptions options;
    body->addWidget(commandLine(core::render(core::CaseCommands(*subject, options).checkOf({replica->name})), this));
}

} // namespace ui
