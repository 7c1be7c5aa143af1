#pragma once
// What Health and the Overview say is a column of sections, such as a problem, the steps or a follow-up. A section is
// plain data, and SectionColumn is the one widget that shows it.

#include <functional>
#include <optional>
#include <vector>

#include "ui/widgets/scroll_area.h"
#include "ui/widgets/widgets.h"

namespace ui {

/// Something that the user can do, as a link, a button or an entry of a menu.
struct SectionOffer {
    const char* name = "";          // the object name
    QString text = {};              // empty: there is no offer
    std::function<void()> run = {}; // empty: it is disabled
    const char* icon = "";
    bool isLink = false; // in a header, it always is
    QString hint = {};
};

/// From the left, it has its number or glyph, its caption, the offers, the text, and the button.
struct SectionLine {
    /// A Path is quiet, and wraps anywhere.
    enum class Style : std::uint8_t { Plain, Quiet, Strong, Title, Subheading, SmallPrint, Path, Quote, Command };

    QString text = {};
    Style style = Style::Plain;
    QStringList stressed = {}; // the words of the text that are bold
    QString remark = {};       // below the text
    QString number = {};       // of a step
    std::optional<Look> look = {};
    QString caption = {}; // those of a section form a column
    bool continuesStep = false;
    std::vector<SectionOffer> offers = {};
    SectionOffer button = {};
    QWidget* picture = nullptr; // in place of the text; the column takes it over
};

struct Section {
    const char* name = "";
    QString title = {}; // empty: there is no header
    QString remark = {};
    SectionOffer link = {};
    QWidget* picture = nullptr; // above the lines; the column takes it over
    std::vector<SectionLine> lines = {};
    std::vector<SectionOffer> rareOffers = {}; // for menus
    QString helpTopic = {};
    std::optional<Look> edge = {}; // a bar along its left side

    /// Leaves out an empty text.
    void add(const QString& text, SectionLine::Style style = SectionLine::Style::Plain);
    bool isEmpty() const { return lines.empty() && picture == nullptr; }
};

class SectionColumn : public QWidget {
    Q_OBJECT
public:
    explicit SectionColumn(QWidget* parent);

    /// Leaves out the empty ones.
    void setSections(std::vector<Section> sections);
    const std::vector<Section>& sections() const { return sections_; }

private:
    std::vector<Section> sections_;
    QWidget* content_ = nullptr;
};

/// Scrolls vertically through the items, and through the sections below them.
class SectionArea : public ScrollArea {
public:
    explicit SectionArea(QWidget* parent, std::vector<BoxItem> items = {});

    SectionColumn& column() const { return *column_; }

private:
    SectionColumn* column_;
};

/// Gives a widget the margins of a section's text.
QWidget* withSectionMargins(QWidget* inner);

} // namespace ui
