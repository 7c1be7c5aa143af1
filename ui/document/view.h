#pragma once
// How a view plugs into the window: it is a QWidget that is given the document, the selection and the actions, and the
// window knows it by a ViewSpec. Views talk to each other only through what stands here.

#include <QString>
#include <QWidget>

#include <functional>
#include <map>
#include <optional>
#include <span>
#include <vector>

#include "core/records/query/record_field.h"
#include "core/remedy/repair/planner/offered_repairs.h"
#include "core/remedy/repair/record_choice.h"
#include "ui/document/actions.h"
#include "ui/document/go_parse.h"
#include "ui/document/starts.h"
#include "ui/widgets/tints.h"

class QMenu;

namespace ui {

class Checks;
class Document;
class Following;
class Jobs;
class Preferences;
class SelectionModel;

/// File positions of search matches, by the base offset of their segment.
using HitPositions = std::map<std::int64_t, std::vector<std::uint64_t>>;

/// What a view asks of the window. The window carries it out.
class Pages : public QObject {
    Q_OBJECT
public:
    using QObject::QObject;

    /// Brings a page to the front ("log", "indexes" ...), or opens a panel ("bytes").
    void show(const QString& viewId) { emit showRequested(viewId); }
    /// Replays the lookup of an offset or a time on the Indexes page. Without a target: of the selected offset.
    void lookUp(const GoTarget& target)
    {
        show(QStringLiteral("indexes"));
        emit lookupRequested(target);
    }
    /// Opens the plan page on exactly this request.
    void planRepair(core::RepairRequest request);
    /// Opens it on the steps for the findings with this id; empty: for all.
    void planFix(std::string aim = {});
    const std::string& repairAim() const { return aim_; }
    /// One plan and one undo for these partition dirs of the case; empty: for all of it.
    void planRepairOf(std::vector<std::string> dirs);
    /// Opens it on the steps for all problems, with these backups or copies of other replicas added.
    void planWithCopies(const QStringList& paths);
    /// Adapts meta.properties of the log dir to the chosen Kafka version, along with the lossless repairs.
    void planDowngrade();
    /// Partition dirs of the log dir that the plan page is about; empty: the opened partition.
    const std::vector<std::string>& repairDirs() const { return dirs_; }
    void forgetRepairs();
    /// The one way of index files. An empty set of segments: the whole partition.
    void planRebuild(const core::RebuildRequest& request);
    /// Nothing: the plan page takes the steps of the assessment.
    const std::optional<core::RepairRequest>& repairRequest() const { return request_; }
    /// Opens a window of its own on the log dir as a start would leave it.
    void showAfter(const LogDirAfter& after, const QString& title) { emit afterRequested(after, title); }
    /// Tells that a file was written that the user asked for, or why it was not.
    void tellWritten(const QString& file, const core::Status& written) { emit fileWritten(file, written); }
    /// Opens the Records page and searches for `query` (core::parseFindQuery), unless it is empty.
    void find(const QString& query);
    /// Opens the Records page with this filter.
    void filterLog(const QString& filter);
    /// Opens the Records page on exactly these records.
    void showRecords(const core::RecordChoice& records);
    /// Narrows the filter of the Records page to the records whose field has this content, or to all others.
    void useAsFilter(const core::RecordField& field, const std::string& content);
    void exclude(const core::RecordField& field, const std::string& content);
    /// Adds a column to the Records page. It is remembered for the topic.
    void showAsColumn(const core::RecordField& field);
    /// Opens the Records page with the Counts panel beside it. Without a field, that keeps its own.
    void countBy(const std::optional<core::RecordField>& field);
    /// What the Records page is filtered by, for core::parseSearch(). Only that page sets it.
    const std::string& appliedFilter() const { return appliedFilter_; }
    void setAppliedFilter(const std::string& filter);
    void toggleFollow();

signals:
    void findRequested(const QString& query);
    void filterRequested(const QString& filter);
    void recordsRequested(const QString& filter, qint64 firstOffset, bool corrected);
    void columnRequested(const core::RecordField& field);
    void countsRequested(const std::optional<core::RecordField>& field);
    void appliedFilterChanged();
    void followToggled();
    void recordRequested(); // the selected record in full
    void hideRequested(const QString& viewId); // a panel, or a page that can be closed
    void notified(const QString& sentence); // for the banner
    void afterRequested(const ui::LogDirAfter& after, const QString& title);
    void showRequested(const QString& viewId);
    void lookupRequested(const ui::GoTarget& target);
    void repairRequested();
    void copiesGiven(const QStringList& paths);
    void fileWritten(const QString& file, const core::Status& written);

private:
    void plan(std::optional<core::RepairRequest> request, std::string aim, std::vector<std::string> dirs);

    std::optional<core::RepairRequest> request_;
    std::string aim_;
    std::vector<std::string> dirs_;
    std::string appliedFilter_;
};

/// Outlives every view that it is given to. The document stays the same object while the window opens another
/// partition of it or reloads: a view starts anew on Document::glanceReady().
struct ViewContext {
    Document& document;
    Jobs& jobs;
    Checks& checks;
    Following& following;
    SelectionModel& selection;
    ActionRegistry& actions;
    Preferences& preferences;
    Pages& pages;
};

/// Writes what `text` returns to a file that the user named, in a job that outlasts the page. The banner tells how it
/// ended.
void exportText(const ViewContext& context, const QString& file, const QString& title,
                const std::function<std::string()>& text, const QString& caveat = {});

class View : public QWidget {
    Q_OBJECT
public:
    View(const ViewContext& context, QWidget* parent)
        : QWidget(parent)
        , context_(context)
    {
    }

    /// Nothing that this view shows now is still being read. A failed view counts as loaded.
    virtual bool isLoaded() const = 0;
    /// A panel's own header, a child of it: becomes the title bar of its dock, which is dragged by it where no control
    /// lies. Null: the dock has a plain title.
    virtual QWidget* titleBar() { return nullptr; }
    /// Of a page with two parts: shows the one that ViewSpec::formerId names, or else the first.
    virtual void showFormerPage(bool /*former*/) {}
    /// Adds the page's rare actions to the menu More, each time it opens. Ctrl+P lists them too.
    virtual void addRareActions(QMenu& /*more*/) {}

signals:
    void loadedChanged();

protected:
    ViewContext context_;
};

enum class ViewPlace {
    Page,     // a tab that is always there
    Closable, // a tab on demand
    Timeline, // above the tabs; 196 px high, or 64 when collapsed: it draws by the height that it has
    Panel     // a dock at the bottom
};

/// The docks that are open beside a page until the user changes them.
enum class ViewDocks { None, Bytes };

struct ViewSpec {
    const char* id = "";       // "log", as in --view
    const char* formerId = ""; // of a page that was merged into this one; it leads here
    /// Released ids of pages that this one has replaced. Several pages can have the same: see findView().
    std::vector<const char*> aliases = {};
    const char* title = ""; // QT_TRANSLATE_NOOP("ui::View", ...)
    /// Of the action "view.ID", which shows the page: QT_TRANSLATE_NOOP("ui::ActionRegistry", ...). Empty: no action.
    const char* menuText = "";
    const char* shortcut = "";
    ViewPlace place = ViewPlace::Page;
    bool forLogDir = false;     // shown while a log dir is looked at; the others while a partition is
    bool ofSeveral = false;     // shown for a case, a broker or a topic too
    bool keepsTimeline = false; // although it is Closable
    ViewDocks docks = ViewDocks::None;
    std::span<const ActionSpec> actions = {}; // commands that come with this view
    std::function<View*(const ViewContext&, QWidget*)> make;
    std::function<const char*(const Document&)> ownTitle = {}; // replaces `title` on the tab
    std::function<bool(const Document&)> hasTab = {};          // overrules `place` for this document
    std::function<bool(const Document&)> appliesTo = {};       // false: this document has no such page
};

/// All views that this build has, in the order of their tabs.
std::span<const ViewSpec> allViews();
/// The view with this id, or else the first that has it as its former id or as an alias.
const ViewSpec* findView(const QString& id);
/// The same among the pages that can show `document`. So one id can lead to one page for a log dir and to another for
/// a partition.
const ViewSpec* findPage(const QString& id, const Document& document);

} // namespace ui
