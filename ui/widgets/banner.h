#pragma once
// The one slot for what happened meanwhile: a sentence, a button, a cross. Further ones wait behind "+n".

#include <QString>
#include <QWidget>

#include <functional>
#include <vector>

class QLabel;
class QPushButton;
class QToolButton;

namespace ui {

class ElidedLabel;

class Banner : public QWidget {
    Q_OBJECT
public:
    explicit Banner(QWidget* parent = nullptr);

    struct Message {
        QString id = {}; // a message with the same id takes the place of the older one
        QString text = {};
        QString button = {}; // empty: none
        std::function<void()> press = {};
        QString other = {}; // a second button; empty: none
        std::function<void()> pressOther = {};
        bool stays = false;  // when a button is pressed: what it asks may be answered with no
        bool warning = true; // false: plain information
        std::function<Message()> word = {}; // set by tell()
    };
    /// Makes it lie over the lower edge of its parent, where it moves nothing. It must not be in a layout. It stays above
    /// `footer`, a sibling, while that is visible.
    void overlayParent(const QWidget* footer = nullptr);
    /// Shows the message that `word` makes, and has it made again after a change of the language. It is
    /// removed if it then has no text.
    void tell(const std::function<Message()>& word);
    /// For a caller that shows the message again after such a change.
    void show(Message message);
    /// Shows this message alone, or none if it has no text.
    void replace(Message message);
    void remove(const QString& id);
    /// Removes the message that is shown, as its cross does.
    void dismiss() { press(nullptr); }
    void clear(const QString& exceptId = {});
    QString text() const;
    /// It shows plain information.
    bool onlyInforms() const { return !messages_.empty() && !messages_.front().warning; }
    QPushButton* button() const { return button_; }
    QPushButton* otherButton() const { return other_; }

signals:
    void changed(); // its text; it is not there while that is empty

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void reword();
    void refresh();
    void place();
    void press(std::function<void()> Message::*what); // null: the cross

    std::vector<Message> messages_; // the first is shown
    bool overlays_ = false;
    const QWidget* footer_ = nullptr;
    QLabel* glyph_;
    ElidedLabel* text_;
    QLabel* more_;
    QPushButton* button_;
    QPushButton* other_;
    QToolButton* close_;
};

} // namespace ui
