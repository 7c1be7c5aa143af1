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
#include "core/report/ticket/printed_command.h"
#include "core/report/ticket/printed_scale.h"
#include "ui/pins/figure_picture.h"

namespace ui {

namespace {

using core::ReportBlock;
using Cells = std::vector<std::string>;

constexpr QRectF kBody(72, 104, 780, 1116); // the paper without its margins, header and footer
constexpr qreal kFontScale = 4;             // pixel sizes are whole numbers, so text is set larger and drawn smaller

// On paper, whatever the window's theme.
constexpr QRgb kPageInk = 0x18202B;
constexpr QRgb kPageQuiet = 0x4A5667;
constexpr QRgb kPageRule = 0xD3D8DF;
constexpr QRgb kPageShade = 0xF1F3F6;
constexpr QRgb kPageAccent = 0x1B5FB8;

/// A font with its colours.
struct Type {
    qreal size = 16;
    bool bold = false;
    QRgb colour = kPageInk;
    bool fixed = false;
    QRgb background = 0; // 0: none

    qreal lineHeight() const { return size * (size > 20 ? 1.25 : 1.4); }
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

constexpr Type kSmallType = quietType(13);
constexpr Type kHeaderType = boldType(12, kPageQuiet);
constexpr Type kCodeType{.size = 12.5, .fixed = true};
constexpr Type kQuietCodeType{.size = 12.5, .colour = kPageQuiet, .fixed = true};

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

core::SeverityColours coloursOfStyle(const std::string& style)
{
    const std::optional<core::Severity> severity = core::parseSeverity(style);
    return severity ? core::coloursOf(*severity) : core::kHealthyColours;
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
            add(blocks[i]);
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

    void add(const ReportBlock& block)
    {
        using Kind = ReportBlock::Kind;

        switch (block.kind) {
        case Kind::Title: // ReportPages::paint() has it on every page
            return;
        case Kind::Heading:
            return addHeading(block);
        case Kind::Verdict:
            return addVerdict(block);
        case Kind::Incident:
            if (!block.text.empty()) {
                headings_.push_back(across(badged(block, boldType(16)), 9));
            }
            return place(across({{core::sentencesOf(block)}}, 2));
        case Kind::Event:
            return addEvent(block);
        case Kind::LogLine:
            return addQuote({block.aside.empty() ? block.text : block.text + " (" + block.aside + ")", kQuietCodeType});
        case Kind::Chain:
            return addChain(block);
        case Kind::Records:
            return addRecords(block);
        case Kind::Losses:
            return addLosses(block);
        case Kind::Step:
            return addStep(block);
        case Kind::Paragraph:
            return addParagraph(block);
        case Kind::Aside:
            return place(across({{block.text, kSmallType}}, 7));
        case Kind::Quote:
            return addQuote({block.text});
        case Kind::Code:
            return place(codeRow({{block.text, kCodeType}}, 0, kPageShade));
        case Kind::List:
            return addList(block);
        case Kind::Pairs:
            return addPairs(block);
        case Kind::Table:
            return addTable(block);
        case Kind::Picture:
            return place(pictureRow(block.text));
        case Kind::Pinned:
            return addPinned(block);
        }
    }

    void addQuote(const Run& quote)
    {
        const auto bar = [](QPainter& painter, const QRectF& area) {
            painter.fillRect(QRectF(0, area.top(), 3, area.height()), QColor(kPageRule));
        };
        place({.boxes = {TextBox(14, width_ - 14, {quote})}, .before = 9, .backdrop = bar});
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

    Row pictureRow(const std::string& svg) const
    {
        const QSizeF size = QSvgRenderer(QByteArray::fromStdString(svg)).viewBoxF().size();
        const auto picture = [svg](QPainter& painter, const QRectF& area) { drawFigure(painter, svg, area); };
        return {.before = 10, .backdrop = picture, .leastHeight = size.height() * width_ / std::max(size.width(), 1.0)};
    }

    /// The picture stays on the page of its caption.
    void addPinned(const ReportBlock& block)
    {
        Row picture = block.text.empty() ? Row() : pictureRow(block.text);
        picture.before = 24;
        headings_.push_back(picture);

        Row caption = across(
            {{block.badge, boldType(17)}, {"  " + block.caption, plainType(17)}, {"\n" + block.aside, quietType(14)}},
            0);
        caption.padding = 16;
        caption.backdrop = underline(kPageRule);
        place(caption);
        pages_.back().figureTops.push_back(y_ - caption.height() - picture.height());
    }

    static qreal headingSize(int level, bool isSection)
    {
        if (level == 1) {
            return 28;
        }
        if (isSection) {
            return 19;
        }
        return level == 2 ? 21 : 16;
    }

    void addHeading(const ReportBlock& block)
    {
        if (block.style == core::kFiguresStyle && y_ > 0) {
            flushHeadings();
            ++page_;
            y_ = 0;
        }

        // A heading with an id is listed in the contents.
        const bool section = !block.id.empty();
        const Type type = boldType(headingSize(block.level, section));
        std::vector<Run> runs = block.mark.empty() ? badged(block, type) : std::vector<Run>{{block.text, type}};
        runs.emplace_back(" " + block.loss, boldType(type.size, coloursOfStyle(block.style).foreground.light));

        const qreal indent = block.mark.empty() ? 0 : 28;
        const Run aside(block.aside, kQuietCodeType);
        const qreal split = width_ - std::min(aside.type.widthOf(aside.text), width_ / 2);
        Row row{.boxes = {TextBox(indent, split - indent - 8, runs),
                          TextBox(split, width_ - split, {{"", type}, aside}, Qt::AlignRight)},
                .before = block.level <= 2 ? 24.0 : 12.0};
        if (section) {
            row.padding = 4;
            row.backdrop = [mark = block.mark](QPainter& painter, const QRectF& area) {
                underline(kPageRule)(painter, area);
                drawFigure(painter, mark, {0, area.top() + 8, 19, 19});
            };
        }
        headings_.push_back(std::move(row));
    }

    /// A shaded panel of two rows: the headline, and the sentences below it.
    void addVerdict(const ReportBlock& block)
    {
        constexpr qreal kPadding = 19;
        const core::SeverityColours colours = coloursOfStyle(block.style);
        const auto panel = [colours](QPainter& painter, const QRectF& area) {
            painter.fillRect(area, QColor(colours.background.light));
            painter.fillRect(QRectF(0, area.top(), 6, area.height()), QColor(colours.foreground.light));
        };

        const qreal size = core::hasLongHeadline(block) ? 23 : 30;
        const std::vector<Run> headline = {
            {block.text, boldType(size)},
            {block.loss.empty() ? "" : "\n" + block.loss, boldType(size, colours.foreground.light)}};
        place({.boxes = {TextBox(32, width_ - 58, headline)}, .padding = kPadding, .backdrop = panel});
        if (!block.rows.empty()) {
            const TextBox sentences(32, width_ - 58, {{core::sentencesOf(block)}});
            place({.boxes = {sentences},
                   .before = 6 - kPadding,
                   .backdrop = panel,
                   .leastHeight = sentences.height() + kPadding});
        }
    }

    static void fillRounded(QPainter& painter, const QRectF& area, qreal radius, QRgb colour)
    {
        painter.setPen(Qt::NoPen);
        painter.setBrush(QColor(colour));
        painter.drawRoundedRect(area, radius, radius);
    }

    /// Shaded boxes side by side, with arrows between them. The last has the colour of the problem.
    void addChain(const ReportBlock& block)
    {
        constexpr qreal kGap = 34;
        const std::vector<double> shares = core::sharesOfLinks(block);
        Row row{.before = 12, .padding = 9};
        std::vector<QRectF> panels;
        qreal left = 0;
        for (std::size_t i = 0; i < shares.size(); ++i) {
            const qreal width = (width_ - kGap * static_cast<qreal>(shares.size() - 1)) * shares[i];
            row.boxes.emplace_back(left + 14, width - 28,
                                   std::vector<Run>{{block.rows[i].front(), {.bold = core::isStressedLink(block, i)}}});
            panels.emplace_back(left, 0, width, 0);
            left += width + kGap;
        }

        row.backdrop = [panels, last = coloursOfStyle(block.style).background.light](QPainter& painter,
                                                                                     const QRectF& area) {
            for (const QRectF& panel : panels) {
                const bool isLast = &panel == &panels.back();
                fillRounded(painter, panel.adjusted(0, area.top(), 0, area.bottom()), 6, isLast ? last : kPageShade);
                if (!isLast) {
                    TextBox(panel.right(), kGap, {{"→", quietType(16)}}, Qt::AlignHCenter)
                        .drawLine(painter, 0, area.center().y() - 11);
                }
            }
        };
        place(row);
    }

    void addEvent(const ReportBlock& block)
    {
        const Cells& cells = block.rows.front();
        Row row = across({{cells.at(0), boldType(16)}, {" " + cells.at(1)}}, 9, 34);
        row.backdrop = [svg = block.text](QPainter& painter, const QRectF& area) {
            drawFigure(painter, svg, {0, area.top() + 2, 22, 17});
        };
        place(row);
    }

    /// A finding's id is searched for and copied, so it moves to a new line rather than break at a hyphen.
    void addParagraph(const ReportBlock& block)
    {
        const auto withAsideAfter = [&](const char* separator) {
            return across({{block.text}, {separator + block.aside, kQuietCodeType}}, 8);
        };
        const Row inLine = withAsideAfter(" ");
        const bool wrapsAside = !block.aside.empty() && inLine.height() > across({{block.text}}, 8).height();
        place(wrapsAside ? withAsideAfter("\n") : inLine);
    }

    void addRecords(const ReportBlock& block)
    {
        // The left edges of the columns.
        constexpr qreal kFate = 28;
        const qreal count = width_ * 0.3;
        const qreal offsets = width_ * 0.44;
        const qreal outcome = width_ * 0.71;

        for (const core::RecordsRow& cells : block.records) {
            const bool isHeader = &cells == &block.records.front();
            const Type plain = isHeader ? kSmallType : plainType(15);
            const Type bold = isHeader ? kSmallType : boldType(15);
            const Type saved{.size = 15, .colour = core::kHealthyColours.foreground.light};
            const auto backdrop = [isHeader, svg = cells.swatch](QPainter& painter, const QRectF& area) {
                underline(isHeader ? kPageQuiet : kPageRule)(painter, area);
                drawFigure(painter, svg, {0, area.top() + 8, 20, 15.5});
            };
            place({.boxes = {TextBox(kFate, count - kFate, {{cells.fate, bold}}),
                             TextBox(count, offsets - count - 18, {{cells.count, bold}}, Qt::AlignRight),
                             TextBox(offsets, outcome - offsets - 8, {{cells.offsets, plain}}),
                             TextBox(outcome, width_ - outcome, {{cells.outcome, cells.isSaved ? saved : plain}})},
                   .before = isHeader ? 8.0 : 0.0,
                   .padding = 5,
                   .backdrop = backdrop});
        }
        if (!block.text.empty()) {
            place(across({{block.text, quietType(15)}}, 5, offsets));
        }
    }

    Row codeRow(const std::vector<Run>& runs, qreal indent, QRgb colour) const
    {
        const auto shade = [indent, colour](QPainter& painter, const QRectF& area) {
            fillRounded(painter, area.adjusted(indent, 0, 0, 0), 4, colour);
        };
        return {
            .boxes = {TextBox(indent + 12, width_ - indent - 20, runs)}, .before = 5, .padding = 6, .backdrop = shade};
    }

    /// A line that the page wrapped by itself would be pasted as two commands, so a long word makes the type smaller.
    static std::vector<Run> runsOfCommand(const std::string& command, qreal width)
    {
        // A hundred characters are measured, because widthOf() adds a margin.
        const qreal columns = width * 100 / kCodeType.widthOf(QString(100, u'0'));
        const std::string lines = core::continuedCommand(command, static_cast<std::size_t>(columns));
        Type type = kCodeType;
        for (const QString& line : QString::fromStdString(lines).split(u'\n')) {
            while (type.size > 2 && type.widthOf(line) > width) {
                type.size -= 0.5;
            }
        }

        std::vector<Run> runs;
        for (const core::CommandPiece& piece : core::piecesOfCommand(lines)) {
            type.bold = piece.isStressed;
            runs.emplace_back(piece.text, type);
        }
        return runs;
    }

    void addStep(const ReportBlock& block)
    {
        constexpr qreal kIndent = 35;
        constexpr qreal kDisc = 23;
        constexpr Type kOnColour = boldType(14, 0xFFFFFF);
        const Cells& cells = block.rows.front();
        const std::string& command = cells.at(0);
        const Run loss(cells.at(1).empty() ? "" : "\n" + cells[1],
                       {.colour = core::coloursOf(core::Severity::Loss).foreground.light});
        const Run subject(" " + cells.at(2), kSmallType);

        // The number is white on a disc. The step that ends the outage is green, and says so at its right.
        const bool endsOutage = !block.aside.empty();
        const Run label(block.aside, kOnColour);
        const qreal labelWidth = endsOutage ? kOnColour.widthOf(label.text) + 24 : 0;
        const QRgb colour = endsOutage ? core::kHealthyColours.foreground.light : kPageAccent;
        Row row{.boxes = {TextBox(0, kDisc, {{""}, {block.badge, kOnColour}}, Qt::AlignHCenter),
                          TextBox(kIndent, width_ - kIndent - labelWidth - 6,
                                  {{block.text, boldType(16)}, {block.caption}, subject, loss}),
                          TextBox(width_ - labelWidth, labelWidth, {{""}, label}, Qt::AlignHCenter)},
                .before = 12};
        row.backdrop = [colour, labelWidth, hasNumber = !block.badge.empty()](QPainter& painter, const QRectF& area) {
            if (hasNumber) {
                fillRounded(painter, {0, area.top(), kDisc, kDisc}, kDisc / 2, colour);
            }
            if (labelWidth > 0) {
                fillRounded(painter, {area.right() - labelWidth, area.top(), labelWidth, kDisc}, kDisc / 2, colour);
            }
        };

        if (command.empty()) {
            return place(row);
        }
        headings_.push_back(std::move(row)); // a step stays on the page of its command
        place(codeRow(runsOfCommand(command, width_ - kIndent - 22), kIndent,
                      endsOutage ? core::kHealthyColours.background.light : kPageShade));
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

    void addLosses(const ReportBlock& block)
    {
        constexpr qreal kSize = 13;
        const std::vector<qreal> widths = columnWidths(block, boldType(kSize));
        for (std::size_t number = 0; number < block.rows.size(); ++number) {
            Row row{.before = number == 0 ? 8.0 : 0.0, .padding = 5, .backdrop = underline(kPageRule)};
            qreal left = 0;
            for (std::size_t i = 0; i < widths.size(); left += widths[i++]) {
                const core::LossColumn column = block.columns[i];
                const bool isBold = column == core::LossColumn::Partition || column == core::LossColumn::Lost ||
                                    number + 1 == block.rows.size();
                Type type = isBold ? boldType(kSize) : plainType(kSize);
                if (number == 0) {
                    type = kHeaderType;
                } else if (column == core::LossColumn::Outcome) {
                    type.colour = core::isGoodOutcome(block.outcomes[number - 1])
                                      ? core::kHealthyColours.foreground.light
                                      : core::coloursOf(core::Severity::Loss).foreground.light;
                }
                row.boxes.emplace_back(left, widths[i] - 10, std::vector<Run>{{block.rows[number][i], type}},
                                       core::holdsCounts(column) ? Qt::AlignRight : Qt::AlignLeft);
            }
            place(row);
        }
        if (!block.text.empty()) {
            place(across({{block.text, kSmallType}}, 5));
        }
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

/// Sets the blocks ever smaller until they fit on one page. If they never do, they are set at full size after all.
std::vector<ReportPages::Page> setToFit(std::span<const ReportBlock> blocks, const core::RunContext& context)
{
    for (const qreal scale : {1.0, 0.94, 0.88, 0.82, 0.76, 0.7, 0.64}) {
        if (std::vector<ReportPages::Page> pages = PageSetter(scale).set(blocks, context); pages.size() == 1) {
            return pages;
        }
    }
    return PageSetter(1).set(blocks, context);
}

/// Only the first line of each side is drawn, so a long name cannot run into the body.
void paintRunningHeader(QPainter& painter, const ReportBlock& title)
{
    constexpr qreal kTop = -50;
    const Cells& cells = title.rows.front();
    const Run origin(cells.at(1), quietType(15));
    const qreal split = kBody.width() - std::min(origin.type.widthOf(origin.text), kBody.width() * 0.6);
    TextBox(0, split - 12, {{title.text, boldType(16)}, {"   " + cells.at(0), quietType(16)}})
        .drawLine(painter, 0, kTop);
    TextBox(split, kBody.width() - split, {{""}, origin}, Qt::AlignRight).drawLine(painter, 0, kTop);
    painter.fillRect(QRectF(0, kTop + 30, kBody.width(), 0.8), QColor(kPageQuiet));
}

} // namespace

ReportPages::ReportPages(std::span<const ReportBlock> blocks, core::ReportLanguage language,
                         const core::RunContext& context)
    : language_(std::move(language))
    , title_(blocks.front())
{
    const std::span<const ReportBlock> front = blocks.first(core::frontSize(blocks));
    pages_ = setToFit(front, context);
    if (const std::size_t onFirstSheet = core::sizeOfFirstSheet(front);
        pages_.size() > 1 && onFirstSheet < front.size()) {
        pages_ = setToFit(front.first(onFirstSheet), context);
        std::ranges::move(setToFit(front.subspan(onFirstSheet), context), std::back_inserter(pages_));
    }
    std::ranges::move(PageSetter(1).set(blocks.subspan(front.size()), context), std::back_inserter(pages_));
}

std::vector<qreal> ReportPages::figureTops() const
{
    std::vector<qreal> tops;
    for (std::size_t page = 0; page < pages_.size(); ++page) {
        for (const qreal top : pages_[page].figureTops) {
            tops.push_back(static_cast<qreal>(page) + (kBody.top() + top) / kPaper.height());
        }
    }
    return tops;
}

void ReportPages::paint(QPainter& painter, std::size_t page) const
{
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(kBody.topLeft());
    paintRunningHeader(painter, title_);

    const qreal foot = kBody.height() + 18;
    const core::Text number =
        core::sentence(TR("Page %1 of %2"),
                       {core::arg::count(static_cast<std::int64_t>(page + 1)), core::arg::count(std::ssize(pages_))});
    painter.fillRect(QRectF(0, foot, kBody.width(), 0.8), QColor(kPageRule));
    const TextBox footer(0, kBody.width() - 110, {{page == 0 ? title_.rows.front().at(2) : title_.aside, kSmallType}});
    for (int line = 0; line < std::min(footer.layout->lineCount(), 2); ++line) {
        footer.drawLine(painter, line, foot + 8 + line * kSmallType.lineHeight());
    }
    TextBox(0, kBody.width(), {{language_.text(number), kSmallType}}, Qt::AlignRight).drawLine(painter, 0, foot + 8);

    painter.scale(pages_.at(page).scale, pages_[page].scale);
    for (const Drawing& drawing : pages_[page].drawings) {
        drawing(painter);
    }
    painter.restore();
}

} // namespace ui
