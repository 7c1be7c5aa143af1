#pragma once
// The state of every index file of the partition, and the button that rebuilds those that need it.

#include <QWidget>

#include <memory>

#include "core/report/indexes/density_verdict.h"
#include "ui/document/view.h"
#include "ui/widgets/table_model.h"

class QPushButton;

namespace ui {

class ElidedLabel;
class GapsPanel;
class IndexAdvice;
class LinkButton;
class SectionHeader;
class QuickRebuild;
class RowTable;

/// A request for the offset and time indexes that have a problem. If none has, it asks for all indexes.
core::RebuildRequest rebuildOfFaulty(std::span<const core::Finding> findings);

class IndexHealthModel : public TableModel {
    Q_OBJECT
public:
    enum Column { kSegment, kFirstFile, kTxnIndex = 3, kState, kColumns };

    using TableModel::TableModel;

    /// `checked`: everything was read, so a file without findings is healthy.
    void setHealth(std::shared_ptr<const core::IndexHealth> health, bool checked);
    void setVerdicts(const core::DensityVerdicts& verdicts);
    /// Of each row, its place in IndexHealth::segments. A long list begins with the segments that have findings.
    const std::vector<std::size_t>& order() const { return order_; }
    QVariant data(const QModelIndex& index, int role) const override;

private:
    std::size_t rows() const override { return order_.size(); }
    int columns() const override { return kColumns; }
    Head head(int column) const override;
    QVariant fileData(const core::SegmentIndexHealth& segment, core::IndexFile which, int role) const;
    core::DensityRemark stateOf(const core::SegmentIndexHealth& segment) const;

    std::shared_ptr<const core::IndexHealth> health_;
    std::vector<std::size_t> order_;
    std::map<core::Offset, core::DensityRemark> remarks_;
    std::map<core::Offset, std::size_t> dueEntries_;
    bool checked_ = false;
};

class IndexHealthPanel : public QWidget {
    Q_OBJECT
public:
    IndexHealthPanel(const ViewContext& context, QWidget* parent);

    void setHealth(std::shared_ptr<const core::IndexHealth> health);
    void setVerdicts(const core::DensityVerdicts& verdicts) { model_->setVerdicts(verdicts); }
    void showFile(std::size_t row, core::IndexFile file);
    /// The partition is being read again.
    void forgetFile();
    /// Leaves out the title, the advice and the gaps.
    void setCompact(bool compact);
    bool isLoaded() const;

signals:
    void loadedChanged();
    void chosen(std::size_t row, core::IndexFile file);

private:
    void press();

    // `quickFiles` is the number of files that the button can rebuild at once.
    void refresh();
    QString countText(std::size_t quickFiles) const;
    void refreshTable();
    void shareHeight();
    void refreshButtons(std::size_t quickFiles);
    void refreshNote(std::size_t quickFiles);
    QString rebuildHint(std::size_t quickFiles) const;
    bool canPlan() const;
    /// A rebuild is being written, or its result is being checked.
    bool isBusy() const;

    ViewContext context_;
    std::shared_ptr<const core::IndexHealth> health_;
    QuickRebuild* rebuild_;
    SectionHeader* header_;
    ElidedLabel* unit_;
    RowTable* table_;
    IndexHealthModel* model_;
    QPushButton* button_;
    LinkButton* undo_;
    ElidedLabel* note_;
    IndexAdvice* advice_;
    GapsPanel* gaps_;
};

} // namespace ui
