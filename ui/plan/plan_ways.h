#pragma once
// The repairs as cards, of which one is chosen. Those for experts are folded away. Arrow keys go from card to card.

#include <QRadioButton>
#include <QScrollArea>

#include <vector>

#include "ui/look/tints.h"
#include "ui/plan/plan_outcome.h"

class QBoxLayout;
class QLabel;
class QToolButton;

namespace ui {

class WayCard : public QRadioButton {
    Q_OBJECT
public:
    explicit WayCard(QWidget* parent);

    void setTexts(const QString& title, const QString& sentence, const PlanCost& cost);
    QString loss() const { return cost_.loss; }
    const PlanCost& cost() const { return cost_; }
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override;

protected:
    bool hitButton(const QPoint& point) const override { return rect().contains(point); }
    void paintEvent(QPaintEvent* event) override;

private:
    QRect textRect(int width, const QString& text, const QFont& font) const;

    QString title_;
    QString sentence_;
    PlanCost cost_;
};

class PlanWays : public QScrollArea {
    Q_OBJECT
public:
    struct Way {
        QString title;
        QString sentence;
        PlanCost cost = {};
        bool folded = false;
    };
    explicit PlanWays(QWidget* parent);

    /// The folded ones come last.
    void setWays(const std::vector<Way>& ways, std::size_t chosen);
    WayCard* card(std::size_t way) const { return way < cards_.size() ? cards_[way] : nullptr; }
    std::size_t count() const { return cards_.size(); }

signals:
    void foldToggled();
    void chosen(std::size_t way);

private:
    void dress();

    QWidget* body_;
    QLabel* title_;
    QToolButton* fold_;
    QBoxLayout* column_;
    std::vector<WayCard*> cards_;
    bool setting_ = false;
};

} // namespace ui
