// PageSetter turns each block of the report into rows. A row is some boxes of text side by side, and a backdrop for its
// rules, shading and pictures. place() decides whether a row begins a new page, and put() records its drawings there.
// A heading waits until the next row is placed, so that it never ends a page. Nothing is painted until
// ReportPages::paint() replays the drawings of a page.
//
// All lengths are in the units of ReportPages::kPaper. report_blocks.h says what the cells of each kind of block hold.

#include "ui/report/report_pages.h"

#include <QFontMetricsF>
#include <QPainter>
#include <QSvgRenderer>
#include <QTextLayout>

#include <algorithm>
#include <numeric>

#include "core/report/text/severity_colours.h"

namespace ui {

namespace {

using core::ReportBlock;
using Cells = std::vector<std::string>;

constexpr QRectF kBody(72, 56, 780, 1172); // the paper without its margins and footer
constexpr qreal kFontScale = 4;            // pixel sizes are whole numbers, so text is set larger and drawn smaller

// On paper, whatever the window's theme.
constexpr QRgb kPageInk = 0x18202B;
constexpr QRgb kPageQuiet = 0x4A5667;
constexpr QRgb kPageRule = 0xD3D8DF;
constexpr QRgb kPageShade = 0xF1F3F6;
constexpr QRgb kPageAccent = 0x1B5FB8;

/// A font with its colours.
struct Type {
    qreal size = 14;
    bool bold = false;
    QRgb colour = kPageInk;
    bool fixed = false;
    QRgb background = 0; // 0: none

    qreal lineHeight() const { return size * (size > 20 ? 1.3 : 1.48); }
    QFont font() const
    {
        QFont font;
        // Han characters in their simplified Chinese form, whatever the system would choose.
        font.setFamilies({fixed ? QStringLiteral("DejaVu Sans Mono") : QStringLiteral("Noto Sans"),
                          QStringLiteral("Noto Sans CJK SC"), QStringLiteral("DejaVu Sans")});
        font.setPixelSize(qRound(size * kFontScale));
        font.setBold(bold);
        font.setHintingPreference(QFont::PreferNoHinting);
        font.setStyleStrategy(QFont::PreferNoShaping); // substituted glyphs cannot be searched or copied in a PDF
        return font;
    }
    qreal widthOf(const QString& text) const { return QFontMetricsF(font()).horizontalAdvance(text) / kFontScale + 1; }
};

constexpr Type plainType(qreal size)
{
    return {.size = size};
}

constexpr Type boldType(qreal size, QRgb colour = kPageInk)
{
    return {.size = size, .bold = true, .colour = colour};
}

constexpr Type quietType(qreal size)
{
    return {.size = size, .colour = kPageQuiet};
}

constexpr Type kSmallType = quietType(12);
constexpr Type kHeaderType = boldType(12, kPageQuiet);
constexpr Type kCodeType{.size = 12, .fixed = true};

/// A piece of text in one type.
struct Run {
    QString text;
    Type type = {};

    Run(std::string_view words, Type how = {})
        : text(QString::fromUtf8(words))
        , type(how)
    {
    }
};

/// Text broken into lines. The first run gives their height.
struct TextBox {
    qreal left;
    Type type;
    std::shared_ptr<QTextLayout> layout = std::make_shared<QTextLayout>();

    TextBox(qreal from, qreal width, const std::vector<Run>& runs, Qt::Alignment alignment = Qt::AlignLeft)
        : left(from)
        , type(runs.front().type)
    {
        QString text;
        QList<QTextLayout::FormatRange> formats;
        for (const Run& run : runs) {
            QTextCharFormat format;
            format.setFont(run.type.font());
            format.setForeground(QColor(run.type.colour));
            if (run.type.background != 0) {
                format.setBackground(QColor(run.type.background));
            }
            formats.push_back({static_cast<int>(text.size()), static_cast<int>(run.text.size()), format});
            text += run.text;
        }

        QTextOption option(alignment);
        option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
        layout->setText(text.replace(u'\n', QChar::LineSeparator));
        layout->setFont(type.font());
        layout->setFormats(formats);
        layout->setTextOption(option);
        layout->beginLayout();
        for (QTextLine line = layout->createLine(); line.isValid(); line = layout->createLine()) {
            line.setLineWidth(width * kFontScale);
        }
        layout->endLayout();
    }

    qreal height() const { return layout->lineCount() * type.lineHeight(); }
    void drawLine(QPainter& painter, int index, qreal top) const
    {
        const QTextLine line = layout->lineAt(index);
        painter.save();
        // The baseline lies half the height of a capital below the middle of the line.
        painter.translate(left, top + type.lineHeight() / 2 + type.size * 0.36);
        painter.scale(1 / kFontScale, 1 / kFontScale);
        line.draw(&painter, QPointF(0, -line.ascent()));
        painter.restore();
    }
};

/// A box that a backdrop draws, `top` below the start of its row.
struct PlacedBox {
    TextBox box;
    qreal top = 0;
};

core::SeverityColours coloursOfStyle(const std::string& style)
{
    const std::optional<core::Severity> severity = core::parseSeverity(style);
    return severity ? core::coloursOf(*severity) : core::kHealthyColours;
}

/// Wraps a shell command with backslashes between its words, so that it still runs when it is copied from the page.
std::string continuedCommand(const std::string& command, std::size_t columns)
{
    std::string out;
    std::size_t lineStart = 0;
    std::size_t lastBreak = 0;
    char quote = 0; // the one that is open
    for (const char c : command) {
        const bool escaped = out.ends_with('\\') && quote != '\'';
        if (!escaped) {
            if (quote == 0 && (c == '\'' || c == '"')) {
                quote = c;
            } else if (quote == c) {
                quote = 0;
            }
            if (c == ' ' && quote == 0) {
                lastBreak = out.size();
            }
        }

        out += c;
        if (c == '\n') {
            lineStart = out.size();
        }
        // A line needs 2 columns for its " \", and the next one is indented by 4.
        if (out.size() - lineStart + 2 > columns && lastBreak > lineStart + 4) {
            out.replace(lastBreak, 1, " \\\n    ");
            // The new line starts after the space, the backslash and the line break.
            lineStart = lastBreak + 3;
        }
    }
    return out;
}

class PageSetter {
public:
    explicit PageSetter(qreal scale)
        : scale_(scale)
        , width_(kBody.width() / scale)
        , height_(kBody.height() / scale)
    {
    }

    std::vector<ReportPages::Page> set(std::span<const ReportBlock> blocks, const core::RunContext& context) &&
    {
        for (std::size_t i = 0; i < blocks.size() && !context.stopRequested(); ++i) {
            add(blocks[i], i > 0 && blocks[i - 1].kind == blocks[i].kind);
        }
        flushHeadings();
        return std::move(pages_);
    }

private:
    /// Paints behind a row, or behind its part on its first page.
    using Backdrop = std::function<void(QPainter&, const QRectF&)>;
    struct Row {
        std::vector<TextBox> boxes = {};
        qreal before = 0; // space, which is dropped at the top of a page
        qreal padding = 0;
        Backdrop backdrop = {};
        qreal leastHeight = 0;

        qreal height() const
        {
            const auto higher = [](qreal most, const TextBox& box) { return std::max(most, box.height()); };
            return std::accumulate(boxes.begin(), boxes.end(), leastHeight, higher) + 2 * padding;
        }
    };

    struct Position {
        std::size_t page = 0;
        qreal y = 0;
        bool operator<(const Position& other) const { return page != other.page ? page < other.page : y < other.y; }
    };

    void draw(std::size_t page, ReportPages::Drawing drawing)
    {
        pages_.resize(std::max(pages_.size(), page + 1), {scale_});
        pages_[page].drawings.push_back(std::move(drawing));
    }

    /// Sets the row at the current position. Lines that do not fit there go on to the next page.
    void put(const Row& row)
    {
        y_ += y_ > 0 ? row.before : 0;
        if (row.backdrop) {
            const QRectF area(0, y_, width_, std::min(row.height(), height_ - y_));
            draw(page_, [backdrop = row.backdrop, area](QPainter& painter) { backdrop(painter, area); });
        }

        Position end{page_, y_ + row.leastHeight + row.padding};
        for (const TextBox& box : row.boxes) {
            Position at{page_, y_ + row.padding};
            for (int line = 0; line < box.layout->lineCount(); ++line) {
                if (at.y + box.type.lineHeight() > height_ + 1) {
                    at = {.page = at.page + 1, .y = 0};
                }
                draw(at.page, [box, line, top = at.y](QPainter& painter) { box.drawLine(painter, line, top); });
                at.y += box.type.lineHeight();
            }
            end = std::max(end, at);
        }
        page_ = end.page;
        y_ = end.y + row.padding;
    }

    void flushHeadings()
    {
        for (const Row& row : std::exchange(headings_, {})) {
            put(row);
        }
    }

    /// Places the row together with the headings that wait for it. A table repeats its `header` on each page.
    void place(const Row& row, const Row* header = nullptr)
    {
        // A tall row that would not even fit on a page of its own is divided anyway, so only its start must fit here.
        // `least` is the height of the headings with that start, and `whole` their height with the entire row.
        constexpr qreal kStartOfTallRow = 60;
        const bool isTall = row.height() > height_ / 2;
        qreal least = row.before + (isTall ? kStartOfTallRow : row.height());
        for (const Row& heading : headings_) {
            least += heading.before + heading.height();
        }
        const qreal whole = least + (isTall ? row.height() - kStartOfTallRow : 0);
        const qreal needed = whole < height_ - kStartOfTallRow ? whole : least;

        if (y_ > 0 && y_ + needed > height_) {
            ++page_;
            y_ = 0;
            // Before the first row of a table, its header is still among the waiting headings.
            if (header != nullptr && headings_.empty()) {
                put(*header);
            }
        }
        flushHeadings();
        put(row);
    }

    /// A row of one text over the whole width.
    Row across(const std::vector<Run>& runs, qreal before, qreal indent = 0) const
    {
        return {.boxes = {TextBox(indent, width_ - indent, runs)}, .before = before};
    }

    static Backdrop underline(QRgb colour)
    {
        return [colour](QPainter& painter, const QRectF& area) {
            painter.fillRect(QRectF(0, area.bottom() - 0.4, area.width(), 0.8), QColor(colour));
        };
    }

    static void drawSvg(QPainter& painter, const std::string& svg, const QRectF& area)
    {
        QSvgRenderer(QByteArray::fromStdString(svg)).render(&painter, area);
    }

    static std::vector<Run> badged(const ReportBlock& block, Type type)
    {
        const core::SeverityColours colours = coloursOfStyle(block.style);
        const Type badge{.size = type.size - 2,
                         .bold = true,
                         .colour = colours.foreground.light,
                         .background = colours.background.light};
        if (block.badge.empty()) {
            return {{block.text, type}};
        }
        // The empty first run gives the line the height of `type`.
        return {{"", type}, {"\u00a0" + block.badge + "\u00a0", badge}, {"  " + block.text, type}};
    }

    void add(const ReportBlock& block, bool followsItsKind)
    {
        using Kind = ReportBlock::Kind;

        switch (block.kind) {
        case Kind::Title:
            return addTitle(block);
        case Kind::Heading:
            return addHeading(block);
        case Kind::Verdict:
            return addVerdict(block);
        case Kind::Incident:
            if (!block.text.empty()) {
                headings_.push_back(across(badged(block, boldType(14)), 9));
            }
            return place(across({{core::sentencesOf(block)}}, 2));
        case Kind::Event:
            return addEvent(block);
        case Kind::Risk:
            return addRisk(block, followsItsKind);
        case Kind::Step:
            return addStep(block);
        case Kind::Coverage:
            return addCoverage(block);
        case Kind::Paragraph:
            return place(across({{block.text, plainType(13)}}, 4));
        case Kind::Aside:
            return place(across({{block.text, kSmallType}}, 2));
        case Kind::Quote:
            return addQuote(block);
        case Kind::Code:
            return place(codeRow(block.text, 0));
        case Kind::List:
            return addList(block);
        case Kind::Pairs:
            return addPairs(block);
        case Kind::Table:
            return addTable(block);
        case Kind::Picture:
            return addPicture(block);
        }
    }

    void addQuote(const ReportBlock& block)
    {
        const auto bar = [](QPainter& painter, const QRectF& area) {
            painter.fillRect(QRectF(0, area.top(), 3, area.height()), QColor(kPageRule));
        };
        place({.boxes = {TextBox(14, width_ - 14, {{block.text}})}, .before = 6, .backdrop = bar});
    }

    void addList(const ReportBlock& block)
    {
        for (const Cells& item : block.rows) {
            const std::string aside = item.size() > 1 ? "\n" + item[1] : "";
            const TextBox bullet(4, 14, {{"•", plainType(13)}});
            const TextBox text(18, width_ - 18, {{item.front(), plainType(13)}, {aside, kSmallType}});
            place({.boxes = {bullet, text}, .before = 3});
        }
    }

    void addPairs(const ReportBlock& block)
    {
        for (const Cells& pair : block.rows) {
            const TextBox label(0, 180, {{pair.front(), quietType(13)}});
            const TextBox value(190, width_ - 190, {{pair.back(), plainType(13)}});
            place({.boxes = {label, value}, .before = &pair == &block.rows.front() ? 6.0 : 1.0});
        }
    }

    void addPicture(const ReportBlock& block)
    {
        const QSizeF size = QSvgRenderer(QByteArray::fromStdString(block.text)).viewBoxF().size();
        const auto picture = [svg = block.text](QPainter& painter, const QRectF& area) { drawSvg(painter, svg, area); };
        place({.before = 14, .backdrop = picture, .leastHeight = size.height() * width_ / size.width()});
    }

    void addTitle(const ReportBlock& block)
    {
        const Cells& cells = block.rows.front();
        const std::string& subject = cells.at(0);
        const Run scope(cells.at(1), quietType(12.5)); // what was read
        const qreal split = width_ - std::min(scope.type.widthOf(scope.text), width_ * 0.68);
        const TextBox left(0, split - 12, {{block.text, boldType(14.5)}, {"   " + subject, quietType(14.5)}});
        const TextBox right(split, width_ - split, {{"", plainType(14.5)}, scope}, Qt::AlignRight);
        place({.boxes = {left, right}, .padding = 5, .backdrop = underline(kPageQuiet)});
    }

    static qreal headingSize(int level, bool isSection)
    {
        if (level == 1) {
            return 23;
        }
        if (isSection) {
            return 15;
        }
        return level == 2 ? 17 : 13;
    }

    void addHeading(const ReportBlock& block)
    {
        // A heading with an id is listed in the contents.
        const bool section = !block.id.empty();
        const qreal size = headingSize(block.level, section);
        Row row = across(badged(block, boldType(size)), block.level <= 2 ? 20 : 10);
        if (section) {
            row.padding = 4;
            row.backdrop = underline(kPageRule);
        }
        headings_.push_back(std::move(row));
    }

    /// Adds the table of a verdict to `boxes`, from `top` on, and returns its bottom. Its first column has numbers.
    qreal setVerdictTable(const std::vector<Cells>& records, qreal top, std::vector<PlacedBox>& boxes) const
    {
        for (const Cells& cells : records) {
            const bool isHeader = &cells == &records.front();
            const bool isCrowded = cells.size() > 3;
            const qreal columnWidth = isCrowded ? 165 : 200;
            const qreal size = isCrowded ? 13 : 14.5;

            qreal rowHeight = 0;
            for (std::size_t i = 0; i < cells.size(); ++i) {
                const Type type = isHeader ? kHeaderType : Type{.size = size, .bold = i == 0};
                if (i == 0) {
                    boxes.push_back({TextBox(26, 104, {{cells[i], type}}, Qt::AlignRight), top + 4});
                } else {
                    const qreal left = 160 + static_cast<qreal>(i - 1) * columnWidth;
                    const qreal width = i + 1 < cells.size() ? columnWidth - 12 : width_ - left - 12;
                    boxes.push_back({TextBox(left, width, {{cells[i], type}}), top + 4});
                }
                rowHeight = std::max(rowHeight, boxes.back().box.height());
            }

            const qreal gapAfterRecord = &cells == &records.back() ? 16 : 3;
            top += rowHeight + (isHeader ? 8 : gapAfterRecord);
        }
        return top;
    }

    /// A shaded panel. The headline is the row's text; the table and the sentences below it belong to the backdrop.
    void addVerdict(const ReportBlock& block)
    {
        const core::SeverityColours colours = coloursOfStyle(block.style);
        const qreal size = block.text.size() > 140 ? 20.5 : 23;
        const std::vector<Run> headline = {
            {block.text, boldType(size)},
            {block.loss.empty() ? "" : "\n" + block.loss, boldType(size, colours.foreground.light)}};
        const Row top{.boxes = {TextBox(26, width_ - 48, headline)}};

        std::vector<PlacedBox> boxes;
        const qreal tableTop = top.height() + 6;
        const qreal rule = tableTop + kHeaderType.lineHeight() + 7; // below the header of the table
        qreal height = setVerdictTable(block.records, tableTop, boxes);
        if (!block.rows.empty()) {
            boxes.push_back({TextBox(26, width_ - 48, {{core::sentencesOf(block), plainType(14.5)}}), height});
            height += boxes.back().box.height() + 6;
        }

        const auto backdrop = [=, ruled = !block.records.empty()](QPainter& painter, const QRectF& area) {
            painter.fillRect(area, QColor(colours.background.light));
            painter.fillRect(QRectF(0, area.top(), 5, area.height()), QColor(colours.foreground.light));
            if (ruled) {
                painter.fillRect(QRectF(26, area.top() + 13 + rule, area.width() - 48, 0.6), QColor(kPageQuiet));
            }
            drawBoxes(painter, boxes, area.top() + 13);
        };
        place({.boxes = top.boxes,
               .before = 17,
               .padding = 13,
               .backdrop = backdrop,
               .leastHeight = std::min(height - 6, height_ / 2)});
    }

    static void drawBoxes(QPainter& painter, const std::vector<PlacedBox>& boxes, qreal origin)
    {
        for (const auto& [box, top] : boxes) {
            for (int line = 0; line < box.layout->lineCount(); ++line) {
                box.drawLine(painter, line, origin + top + line * box.type.lineHeight());
            }
        }
    }

    void addEvent(const ReportBlock& block)
    {
        const Cells& cells = block.rows.front();
        Row row = across({{cells.at(0), boldType(14)}, {" " + cells.at(1)}}, 9, 34);
        row.backdrop = [svg = block.text](QPainter& painter, const QRectF& area) {
            drawSvg(painter, svg, {0, area.top() + 2, 22, 17});
        };
        place(row);
    }

    /// Consecutive risks form one table of three columns, so only the first brings its header.
    void addRisk(const ReportBlock& block, bool followsItsKind)
    {
        const qreal third = width_ / 3;
        const auto rowOf = [&](const Cells& cells, qreal indent, Type first, Type second, Type last) {
            return Row{.boxes = {TextBox(indent, third - indent - 12, {{cells.at(0), first}}),
                                 TextBox(third, third - 12, {{cells.at(1), second}}),
                                 TextBox(2 * third, third, {{cells.at(2), last}})},
                       .padding = 6,
                       .backdrop = underline(kPageRule)};
        };
        const Row header = rowOf(block.rows.front(), 0, kHeaderType, kHeaderType, kHeaderType);
        if (!followsItsKind) {
            headings_.push_back(header);
        }

        // The style is a severity, or "none" if all is well.
        const bool good = block.style == "none";
        const Type result = good ? boldType(13.5, core::kHealthyColours.foreground.light) : plainType(13.5);
        Row row = rowOf(block.rows.back(), 27, boldType(13.5), plainType(13.5), result);
        row.backdrop = [rule = row.backdrop, svg = block.text](QPainter& painter, const QRectF& area) {
            rule(painter, area);
            drawSvg(painter, svg, {0, area.top() + 9, 18, 14});
        };
        place(row, &header);
    }

    Row codeRow(const std::string& text, qreal indent) const
    {
        const auto shade = [indent](QPainter& painter, const QRectF& area) {
            painter.fillRect(area.adjusted(indent, 0, 0, 0), QColor(kPageShade));
        };
        return {.boxes = {TextBox(indent + 12, width_ - indent - 20, {{text, kCodeType}})},
                .before = 4,
                .padding = 5,
                .backdrop = shade};
    }

    void addStep(const ReportBlock& block)
    {
        constexpr qreal kIndent = 34;
        const auto [lead, rest] = core::leadAndRest(block.text);
        const Cells& cells = block.rows.front();
        const std::string& command = cells.at(0);
        const Run loss(" " + cells.at(1),
                       {.size = 14, .colour = core::coloursOf(core::Severity::Loss).foreground.light});
        const Run subject(" " + cells.at(2), kSmallType);
        Row row = across({{lead, boldType(14)}, {rest}, loss, subject}, 10, kIndent);

        // The number of the step, white on a disc.
        row.boxes.emplace_back(0, 22, std::vector<Run>{{"", plainType(14)}, {block.badge, boldType(12.5, 0xFFFFFF)}},
                               Qt::AlignHCenter);
        row.backdrop = [](QPainter& painter, const QRectF& area) {
            painter.setPen(Qt::NoPen);
            painter.setBrush(QColor(kPageAccent));
            painter.drawEllipse(QRectF(0, area.top(), 22, 22));
        };

        if (command.empty()) {
            return place(row);
        }
        headings_.push_back(std::move(row)); // a step stays on the page of its command
        // The characters that fit in a line. A hundred are measured, because widthOf() adds a margin.
        const qreal columns = (width_ - kIndent - 20) * 100 / kCodeType.widthOf(QString(100, u'0'));
        place(codeRow(continuedCommand(command, static_cast<std::size_t>(columns)), kIndent));
    }

    /// Two columns, for what was checked and what was not. A column without items is left out.
    void addCoverage(const ReportBlock& block)
    {
        const qreal half = width_ / 2 + 12;
        std::vector<PlacedBox> boxes;
        qreal height = 0;
        for (const Cells& column : block.rows) {
            const bool checked = &column == &block.rows.front();
            const qreal left = checked ? 0 : half;
            const Type mark = boldType(13, checked ? core::kHealthyColours.foreground.light : kPageQuiet);
            qreal top = 0;
            for (std::size_t i = 0; i < column.size() && column.size() > 1; ++i) {
                if (i == 0) { // the heading
                    boxes.push_back({TextBox(left, half - 24, {{column[i], boldType(17)}}), top});
                } else {
                    boxes.push_back({TextBox(left, 20, {{checked ? "✓" : "–", mark}}), top});
                    boxes.push_back({TextBox(left + 20, half - 24 - 20, {{column[i], plainType(13)}}), top});
                }
                top += boxes.back().box.height() + 3;
            }
            height = std::max(height, top);
        }
        const auto backdrop = [boxes](QPainter& painter, const QRectF& area) { drawBoxes(painter, boxes, area.top()); };
        place({.before = 20, .backdrop = backdrop, .leastHeight = std::min(height, height_ - 100)});
    }

    /// Narrow columns get what they need, and the wide ones share the rest.
    std::vector<qreal> columnWidths(const ReportBlock& block, Type type) const
    {
        // A column needs its longest cell, and the longest word of its title.
        std::vector<qreal> widths(block.rows.front().size());
        for (std::size_t i = 0; i < widths.size(); ++i) {
            for (const QString& word : QString::fromStdString(block.rows.front()[i]).split(u' ')) {
                widths[i] = std::max(widths[i], kHeaderType.widthOf(word) + 12);
            }
            for (const Cells& row : std::span(block.rows).subspan(1)) {
                widths[i] = std::max(widths[i], type.widthOf(QString::fromStdString(row.at(i))) + 12);
            }
        }

        // From the narrowest on, each column gets at most an equal share of what is left.
        std::vector<qreal> sorted = widths;
        std::ranges::sort(sorted);
        qreal left = width_;
        qreal widest = width_;
        for (std::size_t i = 0; i < sorted.size(); ++i) {
            widest = left / static_cast<qreal>(sorted.size() - i);
            left -= std::min(sorted[i], widest);
        }
        for (qreal& width : widths) {
            width = std::min(width, widest) + left / static_cast<qreal>(widths.size());
        }
        return widths;
    }

    void addTable(const ReportBlock& block)
    {
        const std::vector<qreal> widths = columnWidths(block, plainType(12));
        const auto rowOf = [&](const Cells& cells, Type type) {
            Row row{.padding = 3, .backdrop = underline(kPageRule)};
            qreal left = 0;
            for (std::size_t i = 0; i < widths.size(); left += widths[i++]) {
                row.boxes.emplace_back(left, widths[i] - 10, std::vector<Run>{{cells.at(i), type}});
            }
            return row;
        };
        const Row header = rowOf(block.rows.front(), kHeaderType);
        headings_.insert(headings_.end(), {across({{block.text, kSmallType}}, 8), header});
        for (const Cells& cells : std::span(block.rows).subspan(1)) {
            place(rowOf(cells, plainType(12)), &header);
        }
    }

    qreal scale_;
    qreal width_;
    qreal height_;
    std::vector<ReportPages::Page> pages_;
    std::vector<Row> headings_; // wait for the row that they must stay with
    std::size_t page_ = 0;
    qreal y_ = 0;
};

} // namespace

ReportPages::ReportPages(std::span<const ReportBlock> blocks, core::ReportLanguage language,
                         const core::RunContext& context)
    : language_(std::move(language))
    , footer_(QString::fromStdString(blocks.front().rows.front().at(2)))
    , title_(QString::fromStdString(core::titleOf(blocks)))
{
    // The summary ends at the heading of level 1. It is set ever smaller until it fits on one page; if it never does,
    // it is set at full size after all.
    const auto evidence = std::ranges::find(blocks, 1, &ReportBlock::level);
    for (const qreal scale : {1.0, 0.94, 0.88, 0.82, 0.76, 0.7, 1.0}) {
        if (pages_.size() != 1) {
            pages_ = PageSetter(scale).set({blocks.begin(), evidence}, context);
        }
    }
    std::ranges::move(PageSetter(1).set({evidence, blocks.end()}, context), std::back_inserter(pages_));
}

void ReportPages::paint(QPainter& painter, std::size_t page, bool numbered) const
{
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(kBody.topLeft());
    const qreal foot = kBody.height() + 18;
    const core::Text number =
        core::sentence(CORE_TEXT("core", "Page %1 of %2"),
                       {core::arg::count(static_cast<std::int64_t>(page + 1)), core::arg::count(std::ssize(pages_))});
    painter.fillRect(QRectF(0, foot, kBody.width(), 0.8), QColor(kPageRule));
    TextBox(0, kBody.width() - 110, {{(page == 0 ? footer_ : title_).toStdString(), quietType(11)}})
        .drawLine(painter, 0, foot + 8);
    if (numbered) {
        TextBox(0, kBody.width(), {{language_.text(number), quietType(11)}}, Qt::AlignRight)
            .drawLine(painter, 0, foot + 8);
    }

    painter.scale(pages_.at(page).scale, pages_[page].scale);
    for (const Drawing& drawing : pages_[page].drawings) {
        drawing(painter);
    }
    painter.restore();
}

} // namespace ui
