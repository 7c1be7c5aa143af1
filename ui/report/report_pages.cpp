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

constexpr QRectF kBody(72, 56, 780, 1172);
constexpr qreal kFontScale = 4; // pixel sizes are whole numbers, so text is set larger and drawn smaller

// On paper, whatever the window's theme.
constexpr QRgb kPageInk = 0x18202B;
constexpr QRgb kPageQuiet = 0x4A5667;
constexpr QRgb kPageRule = 0xD3D8DF;
constexpr QRgb kPageShade = 0xF1F3F6;
constexpr QRgb kPageAccent = 0x1B5FB8;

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

constexpr Type kSmallType{12, false, kPageQuiet};
constexpr Type kHeaderType{12, true, kPageQuiet};
constexpr Type kCodeType{12, false, kPageInk, true};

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
        painter.translate(left, top + type.lineHeight() / 2 + type.size * 0.36);
        painter.scale(1 / kFontScale, 1 / kFontScale);
        line.draw(&painter, QPointF(0, -line.ascent()));
        painter.restore();
    }
};

core::SeverityColours coloursOfStyle(const std::string& style)
{
    const std::optional<core::Severity> severity = core::parseSeverity(style);
    return severity ? core::coloursOf(*severity) : core::kHealthyColours;
}

/// With backslashes between its words, so that it still runs when it is copied from the page.
std::string continuedCommand(const std::string& command, std::size_t columns)
{
    std::string out;
    std::size_t lineStart = 0;
    std::size_t lastBreak = 0;
    char quote = 0;
    for (const char c : command) {
        const bool escaped = out.ends_with('\\') && quote != '\'';
        quote = escaped || (c != '\'' && c != '"') ? quote : quote == 0 ? c : quote == c ? '\0' : quote;
        lastBreak = c == ' ' && quote == 0 && !escaped ? out.size() : lastBreak;
        out += c;
        lineStart = c == '\n' ? out.size() : lineStart;
        if (out.size() - lineStart + 2 > columns && lastBreak > lineStart + 4) {
            out.replace(lastBreak, 1, " \\\n    ");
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
        std::vector<TextBox> boxes;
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

    void draw(std::size_t page, ReportPages::Drawing drawing)
    {
        pages_.resize(std::max(pages_.size(), page + 1), {scale_});
        pages_[page].drawings.push_back(std::move(drawing));
    }

    void put(const Row& row)
    {
        y_ += y_ > 0 ? row.before : 0;
        if (row.backdrop) {
            const QRectF area(0, y_, width_, std::min(row.height(), height_ - y_));
            draw(page_, [backdrop = row.backdrop, area](QPainter& painter) { backdrop(painter, area); });
        }
        std::pair end(page_, y_ + row.leastHeight + row.padding);
        for (const TextBox& box : row.boxes) {
            std::pair at(page_, y_ + row.padding);
            for (int line = 0; line < box.layout->lineCount(); ++line) {
                at = at.second + box.type.lineHeight() > height_ + 1 ? std::pair(at.first + 1, 0.0) : at;
                draw(at.first, [box, line, top = at.second](QPainter& painter) { box.drawLine(painter, line, top); });
                at.second += box.type.lineHeight();
            }
            end = std::max(end, at);
        }
        page_ = end.first;
        y_ = end.second + row.padding;
    }

    void flushHeadings()
    {
        for (const Row& row : std::exchange(headings_, {})) {
            put(row);
        }
    }

    /// Together with the headings that wait for it. A table repeats its `header` on each page.
    void place(const Row& row, const Row* header = nullptr)
    {
        qreal needed = row.before + (row.height() > height_ / 2 ? 60 : row.height());
        for (const Row& heading : headings_) {
            needed += heading.before + heading.height();
        }
        const qreal whole = needed + (row.height() > height_ / 2 ? row.height() - 60 : 0);
        if (y_ > 0 && y_ + (whole < height_ - 60 ? whole : needed) > height_) {
            ++page_;
            y_ = 0;
            if (header != nullptr && headings_.empty()) {
                put(*header);
            }
        }
        flushHeadings();
        put(row);
    }

    Row across(const std::vector<Run>& runs, qreal before, qreal indent = 0) const
    {
        return {{{indent, width_ - indent, runs}}, before};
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
        const Type badge{type.size - 2, true, colours.foreground.light, false, colours.background.light};
        if (block.badge.empty()) {
            return {{block.text, type}};
        }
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
                headings_.push_back(across(badged(block, {14, true}), 9));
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
            return place(across({{block.text, {13}}}, 4));
        case Kind::Aside:
            return place(across({{block.text, kSmallType}}, 2));
        case Kind::Quote:
            return place({{{14, width_ - 14, {{block.text}}}}, 6, 0, [](QPainter& painter, const QRectF& area) {
                              painter.fillRect(QRectF(0, area.top(), 3, area.height()), QColor(kPageRule));
                          }});
        case Kind::Code:
            return place(codeRow(block.text, 0));
        case Kind::List:
            for (const Cells& item : block.rows) {
                const std::vector<Run> runs = {{item.front(), {13}},
                                               {item.size() > 1 ? "\n" + item[1] : "", kSmallType}};
                place({{{4, 14, {{"•", {13}}}}, {18, width_ - 18, runs}}, 3});
            }
            return;
        case Kind::Pairs:
            for (const Cells& pair : block.rows) {
                place(
                    {{{0, 180, {{pair.front(), {13, false, kPageQuiet}}}}, {190, width_ - 190, {{pair.back(), {13}}}}},
                     &pair == &block.rows.front() ? 6.0 : 1.0});
            }
            return;
        case Kind::Table:
            return addTable(block);
        case Kind::Picture:
            break;
        }
        const QSizeF size = QSvgRenderer(QByteArray::fromStdString(block.text)).viewBoxF().size();
        place({{},
               14,
               0,
               [svg = block.text](QPainter& painter, const QRectF& area) { drawSvg(painter, svg, area); },
               size.height() * width_ / size.width()});
    }

    void addTitle(const ReportBlock& block)
    {
        const Cells& cells = block.rows.front();
        const Run scope(cells.at(1), {12.5, false, kPageQuiet});
        const qreal split = width_ - std::min(scope.type.widthOf(scope.text), width_ * 0.68);
        place({{{0, split - 12, {{block.text, {14.5, true}}, {"   " + cells.at(0), {14.5, false, kPageQuiet}}}},
                {split, width_ - split, {{"", {14.5}}, scope}, Qt::AlignRight}},
               0,
               5,
               underline(kPageQuiet)});
    }

    void addHeading(const ReportBlock& block)
    {
        const bool section = !block.id.empty();
        const qreal size = block.level == 1 ? 23 : section ? 15 : block.level == 2 ? 17 : 13;
        Row row = across(badged(block, {size, true}), block.level <= 2 ? 20 : 10);
        if (section) {
            row.padding = 4;
            row.backdrop = underline(kPageRule);
        }
        headings_.push_back(std::move(row));
    }

    void addVerdict(const ReportBlock& block)
    {
        const core::SeverityColours colours = coloursOfStyle(block.style);
        const qreal size = block.text.size() > 140 ? 20.5 : 23;
        const std::vector<Run> headline = {
            {block.text, {size, true}},
            {block.loss.empty() ? "" : "\n" + block.loss, {size, true, colours.foreground.light}}};
        const Row top{{{26, width_ - 48, headline}}};
        std::vector<std::pair<TextBox, qreal>> boxes; // with their tops
        qreal height = top.height() + 6;
        const qreal rule = height + kHeaderType.lineHeight() + 7;
        for (const Cells& cells : block.records) {
            const bool header = &cells == &block.records.front();
            const qreal narrow = cells.size() > 3 ? 165 : 200;
            qreal rowHeight = 0;
            for (std::size_t i = 0; i < cells.size(); ++i) {
                const qreal left = i == 0 ? 26 : 160 + static_cast<qreal>(i - 1) * narrow;
                const qreal width = i == 0 ? 104 : i + 1 < cells.size() ? narrow - 12 : width_ - left - 12;
                const Type type = header ? kHeaderType : Type{cells.size() > 3 ? 13 : 14.5, i == 0};
                boxes.emplace_back(TextBox(left, width, {{cells[i], type}}, i == 0 ? Qt::AlignRight : Qt::AlignLeft),
                                   height + 4);
                rowHeight = std::max(rowHeight, boxes.back().first.height());
            }
            height += rowHeight + (header ? 8 : &cells == &block.records.back() ? 16 : 3);
        }
        if (!block.rows.empty()) {
            boxes.emplace_back(TextBox(26, width_ - 48, {{core::sentencesOf(block), {14.5}}}), height);
            height += boxes.back().first.height() + 6;
        }
        const auto backdrop = [=, ruled = !block.records.empty()](QPainter& painter, const QRectF& area) {
            painter.fillRect(area, QColor(colours.background.light));
            painter.fillRect(QRectF(0, area.top(), 5, area.height()), QColor(colours.foreground.light));
            if (ruled) {
                painter.fillRect(QRectF(26, area.top() + 13 + rule, area.width() - 48, 0.6), QColor(kPageQuiet));
            }
            drawBoxes(painter, boxes, area.top() + 13);
        };
        place({top.boxes, 17, 13, backdrop, std::min(height - 6, height_ / 2)});
    }

    static void drawBoxes(QPainter& painter, const std::vector<std::pair<TextBox, qreal>>& boxes, qreal origin)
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
        Row row = across({{cells.at(0), {14, true}}, {" " + cells.at(1)}}, 9, 34);
        row.backdrop = [svg = block.text](QPainter& painter, const QRectF& area) {
            drawSvg(painter, svg, {0, area.top() + 2, 22, 17});
        };
        place(row);
    }

    void addRisk(const ReportBlock& block, bool followsItsKind)
    {
        const qreal third = width_ / 3;
        const auto rowOf = [&](const Cells& cells, qreal indent, Type first, Type second, Type last) {
            return Row{{{indent, third - indent - 12, {{cells.at(0), first}}},
                        {third, third - 12, {{cells.at(1), second}}},
                        {2 * third, third, {{cells.at(2), last}}}},
                       0,
                       6,
                       underline(kPageRule)};
        };
        const Row header = rowOf(block.rows.front(), 0, kHeaderType, kHeaderType, kHeaderType);
        if (!followsItsKind) {
            headings_.push_back(header);
        }
        const bool good = block.style == "none";
        Row row = rowOf(block.rows.back(), 27, {13.5, true}, {13.5},
                        {13.5, good, good ? core::kHealthyColours.foreground.light : kPageInk});
        row.backdrop = [rule = row.backdrop, svg = block.text](QPainter& painter, const QRectF& area) {
            rule(painter, area);
            drawSvg(painter, svg, {0, area.top() + 9, 18, 14});
        };
        place(row, &header);
    }

    Row codeRow(const std::string& text, qreal indent) const
    {
        return {{{indent + 12, width_ - indent - 20, {{text, kCodeType}}}},
                4,
                5,
                [indent](QPainter& painter, const QRectF& area) {
                    painter.fillRect(area.adjusted(indent, 0, 0, 0), QColor(kPageShade));
                }};
    }

    void addStep(const ReportBlock& block)
    {
        constexpr qreal kIndent = 34;
        const auto [lead, rest] = core::leadAndRest(block.text);
        const Cells& cells = block.rows.front();
        const Type loss{14, false, core::coloursOf(core::Severity::Loss).foreground.light};
        Row row = across({{lead, {14, true}}, {rest}, {" " + cells.at(1), loss}, {" " + cells.at(2), kSmallType}}, 10,
                         kIndent);
        row.boxes.emplace_back(0, 22, std::vector<Run>{{"", {14}}, {block.badge, {12.5, true, 0xFFFFFF}}},
                               Qt::AlignHCenter);
        row.backdrop = [](QPainter& painter, const QRectF& area) {
            painter.setPen(Qt::NoPen);
            painter.setBrush(QColor(kPageAccent));
            painter.drawEllipse(QRectF(0, area.top(), 22, 22));
        };
        if (cells.at(0).empty()) {
            return place(row);
        }
        headings_.push_back(std::move(row));
        const qreal columns = (width_ - kIndent - 20) * 100 / kCodeType.widthOf(QString(100, u'0'));
        place(codeRow(continuedCommand(cells.at(0), static_cast<std::size_t>(columns)), kIndent));
    }

    void addCoverage(const ReportBlock& block)
    {
        const qreal half = width_ / 2 + 12;
        std::vector<std::pair<TextBox, qreal>> boxes; // with their tops
        qreal height = 0;
        for (const Cells& column : block.rows) {
            const bool checked = &column == &block.rows.front();
            const qreal left = checked ? 0 : half;
            const Type mark{13, true, checked ? core::kHealthyColours.foreground.light : kPageQuiet};
            qreal top = 0;
            for (std::size_t i = 0; i < column.size() && column.size() > 1; ++i) {
                if (i > 0) {
                    boxes.emplace_back(TextBox(left, 20, {{checked ? "✓" : "–", mark}}), top);
                }
                const qreal indent = i > 0 ? 20 : 0;
                boxes.emplace_back(
                    TextBox(left + indent, half - 24 - indent, {{column[i], i > 0 ? Type{13} : Type{17, true}}}), top);
                top += boxes.back().first.height() + 3;
            }
            height = std::max(height, top);
        }
        const auto backdrop = [boxes](QPainter& painter, const QRectF& area) { drawBoxes(painter, boxes, area.top()); };
        place({{}, 20, 0, backdrop, std::min(height, height_ - 100)});
    }

    /// Narrow columns get what they need, and the wide ones share the rest.
    std::vector<qreal> columnWidths(const ReportBlock& block, Type type) const
    {
        std::vector<qreal> widths(block.rows.front().size());
        for (std::size_t i = 0; i < widths.size(); ++i) {
            for (const QString& word : QString::fromStdString(block.rows.front()[i]).split(u' ')) {
                widths[i] = std::max(widths[i], kHeaderType.widthOf(word) + 12);
            }
            for (const Cells& row : std::span(block.rows).subspan(1)) {
                widths[i] = std::max(widths[i], type.widthOf(QString::fromStdString(row.at(i))) + 12);
            }
        }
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
        const std::vector<qreal> widths = columnWidths(block, {12});
        const auto rowOf = [&](const Cells& cells, Type type) {
            Row row{{}, 0, 3, underline(kPageRule)};
            qreal left = 0;
            for (std::size_t i = 0; i < widths.size(); left += widths[i++]) {
                row.boxes.emplace_back(left, widths[i] - 10, std::vector<Run>{{cells.at(i), type}});
            }
            return row;
        };
        const Row header = rowOf(block.rows.front(), kHeaderType);
        headings_.insert(headings_.end(), {across({{block.text, kSmallType}}, 8), header});
        for (const Cells& cells : std::span(block.rows).subspan(1)) {
            place(rowOf(cells, {12}), &header);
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
    TextBox(0, kBody.width() - 110, {{(page == 0 ? footer_ : title_).toStdString(), {11, false, kPageQuiet}}})
        .drawLine(painter, 0, foot + 8);
    if (numbered) {
        TextBox(0, kBody.width(), {{language_.text(number), {11, false, kPageQuiet}}}, Qt::AlignRight)
            .drawLine(painter, 0, foot + 8);
    }
    painter.scale(pages_.at(page).scale, pages_[page].scale);
    for (const Drawing& drawing : pages_[page].drawings) {
        drawing(painter);
    }
    painter.restore();
}

} // namespace ui
