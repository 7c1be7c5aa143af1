#pragma once
// Says in the timeline's header what its letters and colours stand for.

#include <QWidget>

#include <optional>
#include <set>
#include <vector>

#include "ui/look/tints.h"

namespace ui {

class SignLegend : public QWidget {
    Q_OBJECT
public:
    /// One with neither a look nor a tint is a caption.
    struct Entry {
        std::optional<Look> look = {};
        QColor tint = {};
        QString text = {};
    };

    explicit SignLegend(QWidget* parent);

    /// Also after a change of the language or the text size.
    void setSigns(const std::set<Look>& looks, std::int64_t matches, std::vector<Entry> others);
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    static int insetOf(const Entry& entry);
    static int widthOf(const Entry& entry);

    std::vector<Entry> entries_;
};

} // namespace ui
