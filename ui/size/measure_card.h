#pragma once
// One way to make a partition smaller: what it saves, how that was estimated, and what to do.

#include <QWidget>

#include <functional>

#include "core/size/size_measures.h"

namespace ui {

class MeasureCard : public QWidget {
    Q_OBJECT
public:
    /// For a measure without a setting to copy.
    struct Action {
        QString text = {};
        std::function<void()> run = {};
    };

    MeasureCard(const core::SizeMeasure& measure, const Action& action, QWidget* parent);

private:
    QLayout* makeTitleRow(const core::SizeMeasure& measure);
    QLayout* makeFigureRow(const core::SizeMeasure& measure);
    QLayout* makeSettingRow(const QString& setting);
};

} // namespace ui
