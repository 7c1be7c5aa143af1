#pragma once
// What the plan page says, and what a user does on it.

#include <QApplication>
#include <QDropEvent>
#include <QMenu>
#include <QMimeData>
#include <QPushButton>

#include "ui/plan/plan_files.h"
#include "ui/plan/plan_page.h"
#include "ui/plan/plan_strips.h"
#include "ui/plan/plan_view.h"

namespace test {

using Band = ui::PlanStatement::Kind;

/// Empty if the page has no such band.
inline ui::PlanStatement bandOf(const ui::PlanView& plan, Band kind)
{
    const std::vector<ui::PlanStatement>& all = plan.page().content().statements;
    const auto found = std::ranges::find(all, kind, &ui::PlanStatement::kind);
    return found != all.end() ? *found : ui::PlanStatement();
}

inline QString said(const ui::PlanView& plan, Band kind)
{
    return bandOf(plan, kind).sentence();
}

/// The labels of the parts in the row After, of all strips.
inline QStringList partsAfter(const ui::PlanView& plan)
{
    QStringList labels;
    for (const ui::PlanPlace& place : plan.page().strips().places()) {
        std::ranges::transform(place.strip.rows.back().parts, std::back_inserter(labels), &ui::StripPart::label);
    }
    return labels;
}

/// The entry of the page's menu More that begins so, or null.
inline QAction* entryOfPlan(const ui::PlanView& plan, const QString& text)
{
    QMenu* const more = plan.page().more().menu();
    emit more->aboutToShow();
    const QList<QAction*> entries = more->actions();
    const auto found =
        std::ranges::find_if(entries, [&](const QAction* each) { return each->text().startsWith(text); });
    return found != entries.end() ? *found : nullptr;
}

inline void dropOn(ui::PlanView& plan, const std::string& path)
{
    QMimeData data;
    data.setUrls({QUrl::fromLocalFile(QString::fromStdString(path))});
    QDragEnterEvent enter({100, 100}, Qt::LinkAction, &data, Qt::LeftButton, {});
    QDropEvent dropped({100, 100}, Qt::LinkAction, &data, Qt::LeftButton, {});
    QApplication::sendEvent(&plan, &enter);
    QApplication::sendEvent(&plan, &dropped);
}

} // namespace test
