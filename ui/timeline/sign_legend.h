#pragma once
// Says in the timeline's header what the letters of the findings and the colour of the matches stand for.

#include <QWidget>

#include <optional>
#include <set>
#include <vector>

#include "ui/look/tints.h"

namespace ui {

class SignLegend : public QWidget {
    Q_OBJECT
public:
    explicit SignLegend(QWidget* parent);

    /// Also after a change of the language or the text size.
    void setSigns(const std::set<Look>& looks, std::int64_t matches);
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    struct Entry {
        std::optional<Look> look = {}; // nothing: the matches
        QString text = {};
    };
    static int widthOf(const Entry& entry);

    std::vector<Entry> entries_;
};

} // namespace ui
