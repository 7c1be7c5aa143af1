#pragma once
// The histogram of the gaps in the selected index file. It can be folded, and reads nothing while it is.

#include <QWidget>

#include <memory>

#include "core/report/indexes/index_health.h"
#include "ui/document/view.h"

class QToolButton;

namespace ui {

class ChoiceButtons;
class ElidedLabel;
class GapPlot;
class SectionHeader;

class GapsPanel : public QWidget {
    Q_OBJECT
public:
    GapsPanel(const ViewContext& context, QWidget* parent);

    /// `segment` is null while the partition is being read again.
    void setFile(std::shared_ptr<const core::SegmentIndexHealth> segment, core::IndexFile file);
    /// Folds the panel if it needs more, until the user has folded or unfolded it.
    void offerHeight(int pixels);
    bool isLoaded() const { return !reading_; }

signals:
    void loadedChanged();

private:
    bool isFolded() const { return foldedByUser_.value_or(lacksRoom_); }
    void read();
    void refresh();
    void pin();
    QString explanation() const;

    ViewContext context_;
    SectionHeader* header_;
    QToolButton* fold_;
    ElidedLabel* subtitle_;
    ChoiceButtons* units_;
    QToolButton* pin_;
    GapPlot* plot_;
    ElidedLabel* note_;
    std::shared_ptr<const core::SegmentIndexHealth> segment_;
    core::IndexFile file_ = core::IndexFile::OffsetIndex;
    std::optional<bool> foldedByUser_;
    bool lacksRoom_ = true;
    bool reading_ = false;
};

} // namespace ui
