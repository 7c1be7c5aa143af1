#pragma once
// Above the rows of bytes: what is wrong in the fault that is in view, and the export of what is left.

#include <QWidget>

#include <memory>

#include "core/report/bytes/fault_summary.h"

class QPushButton;

namespace ui {

class FaultBanner : public QWidget {
    Q_OBJECT
public:
    explicit FaultBanner(QWidget* parent);

    /// Null hides the banner.
    void setFault(std::shared_ptr<const core::FaultSummary> fault);
    const std::shared_ptr<const core::FaultSummary>& fault() const { return fault_; }
    /// The headline and the note.
    QString text() const;

signals:
    void exportWanted();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void retranslate();
    QString note() const;

    std::shared_ptr<const core::FaultSummary> fault_;
    QPushButton* export_;
};

} // namespace ui
