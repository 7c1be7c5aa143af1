#pragma once
// A line for a filter: its ground tells whether the filter is in use, or can't be read.

#include <QLineEdit>

#include <functional>

class QAbstractButton;

namespace ui {

class FilterField : public QLineEdit {
    Q_OBJECT
public:
    enum class State { Empty, Used, Faulty };
    explicit FilterField(QWidget* parent);
    void setState(State state);
    /// What `restOf` returns for the text stands in grey behind the cursor. Tab or Right accepts it.
    void setCompletion(std::function<QString(const QString&)> restOf) { restOf_ = std::move(restOf); }
    /// A condition that was not typed stands before the text, and a click removes it. Empty: there is none.
    void setChip(const QString& text, const QString& removal);

signals:
    void chipRemoved();

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    QString offeredRest() const;
    void placeChip();

    QAbstractButton* chip_;
    std::function<QString(const QString&)> restOf_;
    State state_ = State::Empty;
};

} // namespace ui
