#pragma once
// The first line of a page: its answer in a sentence, with a glyph where there is something to see. It wraps.

#include <QWidget>

#include <optional>

#include "ui/widgets/tints.h"

class QLabel;

namespace ui {

class ElidedLabel;

class AnswerLine : public QWidget {
    Q_OBJECT
public:
    explicit AnswerLine(QWidget* parent);
    void setAnswer(const QString& sentence, std::optional<Look> look = {});
    QString sentence() const;
    /// Lower, and in the colours of its look, for a line in the middle of a page. A second line moves nothing.
    void setTinted();
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QLabel* glyph_;
    ElidedLabel* label_;
    std::optional<Look> look_;
    bool tinted_ = false;
};

} // namespace ui
