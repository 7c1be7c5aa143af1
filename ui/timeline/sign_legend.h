#pragma once
// Says above a timeline what its shapes, colours and patterns stand for.

#include <QWidget>

#include <optional>
#include <span>
#include <vector>

#include "ui/widgets/harm_paint.h"

namespace ui {

class SignLegend : public QWidget {
    Q_OBJECT
public:
    /// One with no look, harm or tint is a caption.
    struct Entry {
        std::optional<Look> look = {};
        std::optional<core::Harm> harm = {};
        QColor tint = {};
        QString text = {};
    };

    explicit SignLegend(QWidget* parent);

    /// Also after a change of the language or the text size.
    void setEntries(std::vector<Entry> entries);
    /// One entry for each kind of damage, the worst first.
    void setHarms(std::span<const core::HarmedRange> ranges);
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    static int insetOf(const Entry& entry);
    static int widthOf(const Entry& entry);

    std::vector<Entry> entries_;
};

} // namespace ui
