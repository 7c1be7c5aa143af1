#pragma once
// "What fills it": the bytes by part, the codec and the averages, and a table of keys, records or record sizes.

#include <QWidget>

#include <memory>

#include "core/remedy/size/size_answer.h"
#include "ui/size/size_table.h"

class QLabel;

namespace ui {

class ChoiceButtons;
class SectionHeader;
class SizeLinesView;
class SizePartsBar;
class StatePage;

class ContentPanel : public QWidget {
    Q_OBJECT
public:
    explicit ContentPanel(QWidget* parent);

    /// While `content` is null, the state takes its place.
    void setContent(std::shared_ptr<const core::SizeAnswer> content);
    StatePage& state() const { return *state_; }
    SizePartsBar* parts() const { return parts_; }

signals:
    void filterChosen(const std::string& filter);

private:
    void showTable();
    SizeTable::Content largestKeys();
    SizeTable::Content largestRecords();
    SizeTable::Content recordSizes();

    SectionHeader* header_;
    StatePage* state_;
    SizePartsBar* parts_;
    SizeLinesView* lines_;
    QWidget* lists_;
    ChoiceButtons* choice_;
    SizeTable* table_;
    QLabel* footnote_;
    std::shared_ptr<const core::SizeAnswer> content_;
};

} // namespace ui
