#pragma once
// A label that never needs more room than it gets: text that doesn't fit ends in "…" and is whole in the tool tip and
// for screen readers. Each line of the text is a paragraph.

#include <QWidget>

namespace ui {

/// Breaks a paragraph into at most `lines` lines; the last is elided if necessary.
QStringList wrapText(const QString& text, const QFont& font, int width, int lines,
                     Qt::TextElideMode mode = Qt::ElideRight);
/// A tool tip that wraps and never interprets `text` as HTML.
QString literalToolTip(const QString& text);

class ElidedLabel : public QWidget {
    Q_OBJECT
public:
    explicit ElidedLabel(QWidget* parent = nullptr);

    QString text() const { return text_; }
    void setText(const QString& text);
    /// Grows in height to show the whole text. The limit only guards against very long names.
    void setWrapping(int mostLines = 12);
    int heightAt(int width) const;
    /// Some of the text is not shown.
    bool isElided() const;
    void setElideMode(Qt::TextElideMode mode);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QStringList shownLines(int width) const;
    void refit();

    QString text_;
    int lines_ = 1;
    Qt::TextElideMode mode_ = Qt::ElideRight;
};

} // namespace ui
