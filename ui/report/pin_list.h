#pragma once
// The pins in the report's dialog, in the order of their figures. Every change is stored at once.

#include <QWidget>

#include "ui/document/pins.h"
#include "ui/report/report_work.h"

class QBoxLayout;
class QKeyEvent;
class QLabel;
class QScrollArea;

namespace ui {

class PinCard;

class PinList : public QWidget {
    Q_OBJECT
public:
    PinList(Document& document, QWidget* parent);
    ~PinList() override;

    void setReport(const ReportRequest& request);
    const std::vector<PinCard*>& cards() const { return cards_; }
    void focusFirst();

signals:
    void captionEdited();
    void pinWanted(); // the view behind the dialog
    void contentsWanted();
    void figureChosen(int number);
    void showWanted(const ui::Pin& pin);
    void saveWanted(const ui::Pin& pin);

private:
    void reload();
    PinCard* makeCard(const Pin& pin);
    int rowOf(const PinCard* card) const;
    void moveCard(PinCard* card, int row);
    void removeCard(PinCard* card);
    bool handleKey(PinCard* card, const QKeyEvent& key);
    void showMenu(PinCard* card, const QPoint& globalPos);
    void followFocus(const QWidget* focus);

    Document& document_;
    Pins& pins_;
    ReportRequest report_;
    bool allowsContents_ = false;
    QLabel* count_;
    QScrollArea* area_;
    QLabel* empty_;
    QBoxLayout* column_;
    std::vector<PinCard*> cards_;
};

} // namespace ui
