#pragma once
// The offset summary (core::Account) as the legend of the timeline: a button for each state that has offsets, such as
// readable, deleted or missing. A click goes to the next range in that state.

#include <QWidget>

#include <vector>

#include "ui/document/shown_account.h"

namespace ui {

/// A box of offsets with this fate, in the timeline and in its legend.
void paintFate(QPainter& painter, const QRectF& box, const Fate& fate);
QColor inkOf(const Fate& fate);

class AccountLegend : public QWidget {
    Q_OBJECT
public:
    explicit AccountLegend(QWidget* parent);

    /// False if every offset has its record in the segments, so that there is nothing to tell apart.
    static bool isNeededFor(const core::Account& account);

    /// Also after a change of the language or the text size. `account` may be null.
    void setAccount(const core::Account* account);

signals:
    void chosen(const ui::Fate& fate);

private:
    class Part;
    std::vector<Part*> parts_;
};

} // namespace ui
