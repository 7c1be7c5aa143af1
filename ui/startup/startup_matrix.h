#pragma once
// Release lines against kinds of start: what each would do. Neighbouring lines with the same result share a row.

#include <QTableView>

#include <array>
#include <optional>
#include <vector>

#include "ui/document/start_words.h"
#include "ui/widgets/table_model.h"

namespace ui {

class StartMatrixModel : public TableModel {
    Q_OBJECT
public:
    enum Column { kRelease, kUnclean, kClean, kColumns };
    enum Role { kLookRole = Qt::UserRole, kChosenRole };

    using TableModel::TableModel;

    /// Takes over what is known now.
    void refresh(const Document& document);
    std::optional<int> rowOfLine(std::size_t line) const;
    /// The newest line of a row.
    std::size_t lineOfRow(int row) const { return rows_[static_cast<std::size_t>(row)].first; }
    QModelIndex chosen() const;

    QVariant data(const QModelIndex& index, int role) const override;
    Qt::ItemFlags flags(const QModelIndex& index) const override;

private:
    std::size_t rows() const override { return rows_.size(); }
    int columns() const override { return kColumns; }
    Head head(int column) const override;

    struct Row {
        std::size_t first = 0; // lines, newest first
        std::size_t last = 0;
        std::array<std::optional<core::NextStartup>, 2> cells = {}; // unclean, clean
        bool isOnlyHypothetical = false; // the oldest versions, which fail and were not chosen: no cause for alarm

        bool alwaysFails() const;
    };
    QString releasesOf(const Row& row) const;

    std::vector<Row> rows_;
    std::size_t line_ = 0;
    bool clean_ = false;
    bool foundClean_ = false;
};

class StartMatrix : public QTableView {
    Q_OBJECT
public:
    explicit StartMatrix(QWidget* parent);
    StartMatrixModel& matrix() const { return *model_; }
    /// Puts the current cell on what is chosen; no signal.
    void showChosen();
    QSize sizeHint() const override; // all rows
    QSize minimumSizeHint() const override { return {0, sizeHint().height()}; }

signals:
    void chose(int row, bool clean);

protected:
    void currentChanged(const QModelIndex& current, const QModelIndex& previous) override;

private:
    void applyFonts();
    StartMatrixModel* model_;
    bool following_ = false;
};

} // namespace ui
