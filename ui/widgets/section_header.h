#pragma once
// The grey bar above a section of a page: a bold title, a quiet remark, and perhaps a link or a caption at its end.

#include <QWidget>

class QBoxLayout;

namespace ui {

class ElidedLabel;

/// From the edge of a page to the text of a section, in pixels at the usual text size.
inline constexpr int kSectionMargin = 16;

class SectionHeader : public QWidget {
    Q_OBJECT
public:
    static constexpr int kHeight = 31; // at the usual text size

    explicit SectionHeader(QWidget* parent, const QString& title = {}, const QString& remark = {});

    void setTexts(const QString& title, const QString& remark = {});
    /// The widget keeps its width, and the remark is shortened for it.
    void addAtEnd(QWidget* widget);
    /// For a widget that may shrink. One that stretches takes the place of the remark.
    void add(QWidget* widget, int stretch = 0);
    QSize sizeHint() const override { return {QWidget::sizeHint().width(), height()}; } // a dock heeds only this

private:
    void restyle();

    ElidedLabel* title_;
    ElidedLabel* remark_;
    QBoxLayout* row_;
};

} // namespace ui
