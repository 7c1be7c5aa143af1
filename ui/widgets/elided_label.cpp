#include "ui/widgets/elided_label.h"

#include <QCache>
#include <QEvent>
#include <QPainter>
#include <QRegularExpression>
#include <QTextLayout>

#include "ui/widgets/widgets.h"

#include <optional>

namespace ui {

namespace {

/// A name of a few words is whole, or left to the tool tip, and so is each of a row of names. Nothing for a sentence or
/// a path, which still says something when it is cut.
std::optional<QString> wholeNamesOf(QString text, const QFontMetrics& metrics, int width, Qt::TextElideMode mode)
{
    constexpr qsizetype kLongestName = 32;
    static const QRegularExpression separator(QStringLiteral(" [·›] "));
    if (mode == Qt::ElideMiddle || text.contains(u'\n')) {
        return std::nullopt;
    }
    while (metrics.horizontalAdvance(text) > width) {
        if (!text.contains(separator)) {
            return text.size() <= kLongestName ? std::optional(QString()) : std::nullopt;
        }
        text = mode == Qt::ElideLeft ? text.section(separator, 1) : text.left(text.lastIndexOf(separator));
    }
    return text;
}

} // namespace

QStringList wrapText(const QString& text, const QFont& font, int width, int lines, Qt::TextElideMode mode)
{
    // The verdict bar tries dozens of widths on each update, and shaping the text would take most of its time.
    thread_local QCache<QString, QStringList> wrapped(1 << 18); // characters
    const QString key = QStringLiteral("%1/%2/%3/").arg(width).arg(lines).arg(mode) + font.key() + u'/' + text;
    if (const QStringList* known = wrapped.object(key)) {
        return *known;
    }
    QStringList shown;
    QTextLayout layout(text, font);
    QTextOption option;
    // A layout also counts the overhang of the last letter, and would break a text that has the width it asked for.
    const bool fits = text.size() < width && QFontMetrics(font).horizontalAdvance(text) < width;
    option.setWrapMode(fits ? QTextOption::NoWrap : QTextOption::WrapAtWordBoundaryOrAnywhere);
    layout.setTextOption(option);
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid() && shown.size() < lines; line = layout.createLine()) {
        line.setLineWidth(width);
        shown.push_back(shown.size() + 1 == lines
                            ? QFontMetrics(font).elidedText(text.mid(line.textStart()), mode, width)
                            : text.mid(line.textStart(), line.textLength()).trimmed());
    }
    layout.endLayout();
    wrapped.insert(key, new QStringList(shown), key.size());
    return shown;
}

QString literalToolTip(const QString& text)
{
    constexpr qsizetype kMaxLength = 4000;
    constexpr qsizetype kOneLine = 70;
    static const QRegularExpression longWord(QStringLiteral("(\\S{%1})").arg(kOneLine));
    if (text.size() <= kOneLine && !text.contains(u'<') && !text.contains(u'&')) {
        return text;
    }
    return QStringLiteral("<p style='white-space:pre-wrap'>%1</p>")
        .arg(text.left(kMaxLength).replace(longWord, QStringLiteral("\\1\n")).toHtmlEscaped());
}

ElidedLabel::ElidedLabel(QWidget* parent)
    : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    onEvent(this, {QEvent::Resize, QEvent::FontChange}, [this] { refit(); });
}

void ElidedLabel::setText(const QString& text)
{
    if (text == text_) {
        return;
    }
    text_ = text;
    setAccessibleName(text);
    refit();
    update();
}

void ElidedLabel::setWrapping(int mostLines)
{
    lines_ = mostLines;
    updateGeometry();
}

int ElidedLabel::heightAt(int width) const
{
    return fontMetrics().lineSpacing() * (lines_ > 1 ? static_cast<int>(shownLines(width).size()) : 1);
}

bool ElidedLabel::isElided() const
{
    return shownLines(width()).join(u' ').count(u'…') > text_.count(u'…') || text_.count(u'\n') >= lines_;
}

void ElidedLabel::setElideMode(Qt::TextElideMode mode)
{
    mode_ = mode;
    update();
}

QSize ElidedLabel::sizeHint() const
{
    int widest = 0;
    const QStringList paragraphs = text_.split(QLatin1Char('\n'));
    for (const QString& paragraph : paragraphs) {
        widest = qMax(widest, fontMetrics().horizontalAdvance(paragraph));
    }
    // Tool bars and docks ignore heightForWidth(), so the hint follows the current width.
    return {widest + 1, heightAt(testAttribute(Qt::WA_Resized) ? width() : widest + 1)};
}

QSize ElidedLabel::minimumSizeHint() const
{
    return {fontMetrics().horizontalAdvance(QLatin1String("…")) * 2, sizeHint().height()};
}

QStringList ElidedLabel::shownLines(int width) const
{
    QStringList shown;
    const QStringList paragraphs = text_.split(QLatin1Char('\n'));
    for (qsizetype i = 0; i < paragraphs.size() && shown.size() < lines_; ++i) {
        // Each paragraph that is still to come keeps a line.
        const auto room = static_cast<int>(qMax<qsizetype>(1, lines_ - shown.size() - (paragraphs.size() - i - 1)));
        shown += wrapText(paragraphs[i], font(), width, room, mode_);
    }
    return shown;
}

void ElidedLabel::refit()
{
    setToolTip(isElided() ? literalToolTip(text_) : QString());
    updateGeometry();
}

void ElidedLabel::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setPen(palette().color(isEnabled() ? QPalette::Active : QPalette::Disabled, QPalette::WindowText));
    const std::optional<QString> names =
        lines_ == 1 && isElided() ? wholeNamesOf(text_, fontMetrics(), width(), mode_) : std::nullopt;
    const QStringList lines = names ? QStringList{*names} : shownLines(width());
    const int step = fontMetrics().lineSpacing();
    int y = lines_ == 1 ? (height() - step) / 2 : 0;
    for (const QString& line : lines) {
        // By its base line: a rectangle would be filled by the height of the fallback font, and Latin letters sink.
        painter.drawText(0, y + fontMetrics().ascent() + fontMetrics().leading() / 2, line);
        y += step;
    }
}

} // namespace ui
