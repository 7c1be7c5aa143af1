#pragma once
// The field for an offset or a time, and the player that steps through the broker's lookup of it.

#include <QTimer>
#include <QWidget>

#include <functional>
#include <memory>

#include "core/report/analyses/lookup_replay.h"
#include "ui/chart/timeline_scale.h"
#include "ui/document/view.h"

class QLineEdit;
class QToolButton;

namespace ui {

class Stepper;

class IndexLookup : public QWidget {
    Q_OBJECT
public:
    IndexLookup(const ViewContext& context, QWidget* parent);

    /// A time that is typed without a date is looked for in these ranges of timestamps, in their order.
    void setShownTimes(std::function<std::vector<ValueRange>()> times) { shownTimes_ = std::move(times); }
    void ask(const GoTarget& target);
    void askAgain() { ask(GoTarget(target_)); }
    void clear();
    void focus();
    void showFrame(std::size_t frame);

    bool isReading() const { return reading_; }
    std::shared_ptr<const core::LookupReplay> replay() const { return replay_; } // null: no lookup
    std::size_t frame() const { return frame_; }

signals:
    void changed();
    void failed(const QString& sentence);

private:
    void togglePlayer();
    void askForTyped();
    /// `verify` also scans the log without its indexes, to learn whether the broker's answer is right.
    void read(bool verify);
    void refresh();

    ViewContext context_;
    QToolButton* play_;
    Stepper* stepper_;
    QLineEdit* field_;
    QTimer player_;
    std::function<std::vector<ValueRange>()> shownTimes_;
    GoTarget target_;
    std::shared_ptr<const core::LookupReplay> replay_;
    std::size_t frame_ = 0;
    bool reading_ = false;
};

} // namespace ui
