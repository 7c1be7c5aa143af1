#pragma once
// "[Kafka 4.4] [Unclean shutdown]" in the tool bar: which broker the window has in mind. The menus are those of
// View; the buttons say what is chosen.

#include <QPointer>
#include <QWidget>

class QMenu;
class QPushButton;

namespace ui {

class Document;

class StartSelectors : public QWidget {
    Q_OBJECT
public:
    StartSelectors(QMenu* releases, QMenu* kinds, QWidget* parent);
    void setDocument(Document* document); // null: hidden
    /// Otherwise the kind of shutdown is only shown while it differs from the files.
    void setKindWanted(bool wanted);
    void refresh();
    QPushButton* releaseButton() const { return release_; }
    QPushButton* kindButton() const { return kind_; }

private:
    QPointer<Document> document_;
    QPushButton* release_;
    QPushButton* kind_;
    bool kindWanted_ = false;
};

} // namespace ui
