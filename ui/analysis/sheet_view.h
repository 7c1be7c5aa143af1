#pragma once
// The base of the pages that show a core::Sheet. It loads on a worker, and only while the page is visible.

#include <QTimer>

#include <functional>
#include <memory>

#include "core/report/analyses/sheets.h"
#include "ui/document/selection.h"
#include "ui/document/view.h"

class QBoxLayout;
class QLabel;
class QLineEdit;
class QPushButton;
class QScrollArea;
class QSplitter;

namespace ui {

class AnswerLine;
class SheetPane;

class SheetView : public View {
    Q_OBJECT
public:
    using Work = std::function<core::Result<core::Sheet>(const core::RunContext&)>;

    SheetView(const ViewContext& context, QWidget* parent);

    bool isLoaded() const override { return !stale_ && !loading_; }
    const core::Sheet& sheet() const { return *sheet_; }

protected:
    /// `query` has the document's part, and the offset or time of the query field.
    virtual Work work(const core::SheetQuery& query) = 0;
    /// Sets the texts and states of the page's own controls, after a new sheet, language or font.
    virtual void updateControls() = 0;

    /// Loads the sheet again as soon as the page is visible.
    void invalidate();
    /// Adds the field for an offset, or also a time, to the controls.
    void addQueryField(bool acceptsTime);
    void setQueryLabel(const QString& label); // empty: hides the field
    void readQueryField();
    void setQuery(const GoTarget& target);
    QPushButton* addButton(const char* name, const std::function<void()>& pressed);

    QWidget* controls_;
    QBoxLayout* controlRow_;
    QLineEdit* queryField_ = nullptr;
    QSplitter* mainColumn_ = nullptr;
    SheetPane* mainPane_ = nullptr;
    SheetPane* detailPane_ = nullptr;
    GoTarget target_;          // the offset or time that the sheet is asked about
    bool usesSettings_ = true; // other topic settings need another sheet

private:
    QWidget* makeBody();
    void connectPanes();
    void connectDocument();
    void load();
    void setSheet(core::Sheet sheet, bool failed = false);
    void showSheet();
    void showCards();
    void showNotes();
    /// Selects the place. With `open`, also shows the page of its records or bytes.
    void choose(const core::SheetPlace& place, bool open);
    QString plainText() const;

    AnswerLine* answer_;
    QPushButton* retry_;
    QPushButton* showRecord_;
    QPushButton* copy_;
    QLabel* queryLabel_ = nullptr;
    QWidget* top_ = nullptr;
    QScrollArea* side_ = nullptr;
    QWidget* notes_ = nullptr;
    std::shared_ptr<const core::Sheet> sheet_ = std::make_shared<core::Sheet>();
    std::string partitionPath_;
    QTimer loadTimer_; // joins several invalidations into one load
    QTimer slowTimer_; // says that the log is being read, if that takes a while
    bool acceptsTime_ = false;
    bool typed_ = false; // the answer to a typed question becomes the selection
    bool stale_ = true;
    bool loading_ = false;
    bool failed_ = false;
};

} // namespace ui
