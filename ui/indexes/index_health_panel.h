#pragma once
// The state of every index file of the partition, and the button that rebuilds those that need it.

#include <QWidget>

#include <memory>

#include "core/report/indexes/index_health.h"
#include "ui/document/view.h"
#include "ui/look/table_model.h"

class QPushButton;

namespace ui {

class ElidedLabel;
class LinkButton;
class PanelHeader;
class QuickRebuild;
class RowTable;

/// The offset and time indexes that have a problem; without any, all.
core::RebuildRequest rebuildOfFaulty(std::span<const core::Finding> findings);

class IndexHealthModel : public TableModel {
    Q_OBJECT
public:
    enum Column { kSegment, kFirstFile, kState = 4, kColumns };

    using TableModel::TableModel;

    /// `checked`: everything was read, so a file without findings is healthy.
    void setHealth(std::shared_ptr<const core::IndexHealth> health, bool checked);
    /// Of each row, its place in IndexHealth::segments. A long list begins with the segments that have findings.
    const std::vector<std::size_t>& order() const { return order_; }
    QVariant data(const QModelIndex& index, int role) const override;

private:
    std::size_t rows() const override { return order_.size(); }
    int columns() const override { return kColumns; }
    Head head(int column) const override;
    QVariant fileData(const core::SegmentIndexHealth& segment, core::IndexFile which, int role) const;

    std::shared_ptr<const core::IndexHealth> health_;
    std::vector<std::size_t> order_;
    bool checked_ = false;
};

class IndexHealthPanel : public QWidget {
    Q_OBJECT
public:
    IndexHealthPanel(const ViewContext& context, QWidget* parent);

    void setHealth(std::shared_ptr<const core::IndexHealth> health);
    void showSegment(std::size_t row);
    /// Leaves out the title and the advice.
    void setCompact(bool compact);

signals:
    void chosen(std::size_t row, core::IndexFile file);

private:
    /// Of the index problems: all, or those that can be rebuilt at once.
    std::vector<const core::Finding*> problems(bool quick) const;
    void press();
    void plan();
    void refresh();

    ViewContext context_;
    std::shared_ptr<const core::IndexHealth> health_;
    QuickRebuild* rebuild_;
    PanelHeader* header_;
    ElidedLabel* count_;
    RowTable* table_;
    IndexHealthModel* model_;
    QPushButton* button_;
    LinkButton* plan_;
    LinkButton* undo_;
    ElidedLabel* note_;
};

} // namespace ui
