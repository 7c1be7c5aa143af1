#pragma once
// The Go field of the tool bar: reads what is typed and says how, below it, before anything moves. After ">" it is the
// command palette.

#include <QFrame>
#include <QLineEdit>
#include <QMenu>
#include <QPointer>

#include <vector>

#include "ui/document/go_parse.h"

class QListWidget;
class QListWidgetItem;

namespace ui {

class ActionRegistry;
struct CaseMap;
class Navigator;

class GoField : public QLineEdit {
    Q_OBJECT
public:
    GoField(ActionRegistry& actions, QWidget* parent);

    /// Null while nothing is open: then only commands are understood.
    void setNavigator(Navigator* navigator);
    /// Its topics and replicas can be typed. `ofCase`: no replica is open.
    void setCaseMap(std::shared_ptr<const CaseMap> map, bool ofCase);
    void fit();          // to the size of the text
    void start();        // Ctrl+G: focus, old text selected
    void startCommand(); // Ctrl+Shift+P: focus with ">"
    QListWidget* list() const { return list_; }

    /// Qt also gives it the focus merely because no page can take that yet.
    bool isInUse() const { return hasFocus() && (wasChosen_ || !text().isEmpty()); }
    /// `add` fills a menu with the rare actions of the page in front, which are then listed among the commands.
    void setPageActions(std::function<void(QMenu&)> add) { addPageActions_ = std::move(add); }

signals:
    void placeRequested(const QString& place); // as for Document::openPartition()
    void findRequested(const QString& query);
    /// A log message, the path of a log file, or words to look up in the manual.
    void explainRequested(const QString& what);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    void refresh();
    void place();
    void accept();
    void goTo(const GoTarget& target);
    /// Empties the field and hides its list. Returns what was typed.
    QString dismiss();
    void takeFocus();
    void leave();
    QListWidgetItem* addRow(const QString& label, std::function<void()> run);
    void listExplanation(const QString& label);
    void listPlaces(const std::string& name);
    void listTimes(const GoTarget& target);
    void listSearch();
    void listCommands(const QString& words);
    void say(const QString& sentence, bool failed);
    void retranslate();

    ActionRegistry& actions_;
    std::function<void(QMenu&)> addPageActions_;
    std::unique_ptr<QMenu> ofPage_; // holds the actions that are listed
    Navigator* navigator_ = nullptr;
    std::shared_ptr<const CaseMap> map_;
    bool wasChosen_ = false; // by a click or a key
    bool ofCase_ = false;
    QFrame* popup_;
    QListWidget* list_;
    std::vector<std::function<void()>> runs_; // what Enter does, by row
    QPointer<QWidget> before_;                // had the focus
};

} // namespace ui
