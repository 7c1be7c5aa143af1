#pragma once
// All that the Overview says is a column of sections: a problem, the steps, the answer to a log line, the recent
// deletions. A section is plain data, and SectionColumn is the one widget that shows it.

#include <QWidget>

#include <functional>
#include <optional>
#include <vector>

#include "ui/look/tints.h"

class QBoxLayout;

namespace ui {

/// Something that the user can do, as a link, a button or an entry of a menu.
struct SectionOffer {
    const char* name = ""; // the object name
    QString text = {};     // empty: there is no offer
    std::function<void()> run = {};
    const char* icon = "";
};

struct SectionLine {
    enum class Style : std::uint8_t { Plain, Quiet, Strong, SmallPrint, Quote, Command };

    QString text = {};
    Style style = Style::Plain;
    QString stressed = {}; // the part of the text that is bold
    QString remark = {};   // below the text
    QString number = {};   // of a step; it stands before the text, as do the next two
    std::optional<Look> look = {};
    QString time = {};
    bool continuesStep = false;
    SectionOffer button = {};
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

} // namespace ui
