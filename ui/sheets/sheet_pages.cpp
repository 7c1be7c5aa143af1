// Each page here shows a sheet: the unformatted result of an analysis in the core, with an answer and tables. The base
// class SheetView loads and draws it. A page adds its own controls and overrides two functions: work() returns the
// function that makes the sheet on a worker, and updateControls() runs after each new sheet, language or font.
// The case (`subject`) is all that the user has opened, and the scope is the broker and topic chosen within it. The
// glance is the document's first, quick reading of what it shows. An assessment is the result of a health check.

#include "ui/sheets/sheet_pages.h"

#include <QFile>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QSplitter>

#include <mutex>

#include "core/operate/advice.h"
#include "core/report/sheets/case_sheets.h"
#include "core/segment/open_input.h"
#include "ui/document/compared_names.h"
#include "ui/document/document.h"
#include "ui/document/names.h"
#include "ui/look/panel_header.h"
#include "ui/look/widgets.h"
#include "ui/sheets/settings_panel.h"
#include "ui/sheets/sheet_table.h"

namespace ui {

namespace {

// The buttons of the Retention page.
constexpr int kDeletionButton = 0;
constexpr int kCompactionButton = 1;

/// Answers for the partitions in scope, with all log dirs of their cluster as context.
auto clusterWork(const Document& document, core::Sheet (*answer)(const core::ClusterFiles&, const core::RunContext&))
{
    return [reader = document.scopeReader(), subject = document.subject(), now = document.now(),
            answer](const core::RunContext& context) -> core::Result<core::Sheet> {
        const core::Result<ScopedPartitions> partitions = reader.read(context);
        if (!partitions) {
            return partitions.error();
        }

        // A case can hold several clusters. The one of the first partition is analysed.
        const std::vector<ScopedPartition>& list = partitions.value().list;
        const std::string cluster = list.empty() ? "" : subject->brokerOf(*list.front().files).clusterId;
        core::ClusterFiles files;
        for (const ScopedPartition& each : list) {
            if (const core::Broker& broker = subject->brokerOf(*each.files); broker.clusterId == cluster) {
                files.addLogDir(subject->logDirs()[subject->indexOf(each.files->directory.get())].directory, broker);
                files.select(*each.files, broker, now, context);
            }
        }
        for (const core::CaseLogDir& logDir : subject->logDirs()) {
            if (const core::Broker& broker = subject->brokers()[logDir.broker]; broker.clusterId == cluster) {
                files.addLogDir(logDir.directory, broker);
            }
        }

        core::Sheet sheet = answer(files, context);
        // The hint is needless once the user has chosen a partition or a broker, and with it a cluster.
        if (files.logDirs.size() < subject->logDirs().size() && !reader.open && !reader.scope.broker) {
            sheet.answer.push_back(core::sentence(CORE_TEXT(
                "core", "Only one of the opened clusters is shown. To see another, choose one of its brokers.")));
        }
        if (partitions.value().unreadable > 0) {
            sheet.markIncomplete();
        }
        return sheet;
    };
}

core::Result<core::Sheet> retentionWithAdvice(const core::SheetQuery& query, const core::RunContext& context)
{
    core::Result<core::Sheet> sheet = core::retentionSheet(query, context);
    // The advice on segment settings is about the whole partition, so an answer about one offset has none.
    if (sheet && !query.offset) {
        for (const core::Text& advice :
             core::partitionAdviceSentences(*query.partition, query.settings, "segment", context)) {
            sheet.value().explanation.push_back(advice);
        }
    }
    return sheet;
}

/// The page is named "Replicas", so its table of the two copies goes by another name here.
core::Sheet withCopiesTable(core::Sheet sheet)
{
    for (core::SheetTable& table : sheet.tables) {
        if (table.id == std::string_view("replicas")) {
            table.title = CORE_TEXT("core", "Log start and end");
        }
    }
    return sheet;
}

} // namespace

RetentionView::RetentionView(const ViewContext& context, QWidget* parent)
    : SheetView(context, parent)
    , policy_(new ChoiceButtons(2, controls_))
{
    policy_->setObjectName(QStringLiteral("policy"));
    connect(policy_, &ChoiceButtons::chose, this, [this](int number) { showFormerPage(number == kCompactionButton); });
    controlRow_->addWidget(policy_);
    controlRow_->addSpacing(12);
    addQueryField(/*acceptsTime=*/false);
    controlRow_->addStretch();
    RetentionView::showFormerPage(false);
}

/// Switches between the two halves of the page. ViewSpec::formerId names the second one, compaction.
void RetentionView::showFormerPage(bool compaction)
{
    policy_->setChosen(compaction ? kCompactionButton : kDeletionButton);
    delete settings_;
    settings_ =
        new SettingsPanel(context_, compaction ? core::SettingScope::Compaction : core::SettingScope::Retention, this);
    addToSide(settings_);
    mainPane_->forgetTab();
    invalidate();
}

SheetView::Work RetentionView::work(const core::SheetQuery& query)
{
    return std::bind_front(policy_->chosen() == kCompactionButton ? core::compactionSheet : retentionWithAdvice, query);
}

void RetentionView::updateControls()
{
    policy_->setTexts({tr("Deletion"), tr("Compaction")}, {QStringLiteral("Ctrl+4"), QStringLiteral("Ctrl+6")});
    setQueryLabel(policy_->chosen() == kDeletionButton ? tr("Why is this offset retained or deleted?") : QString());
}

TransactionsView::TransactionsView(const ViewContext& context, QWidget* parent)
    : SheetView(context, parent)
{
    addQueryField(/*acceptsTime=*/false);
    controlRow_->addStretch();
}

SheetView::Work GroupsView::work(const core::SheetQuery&)
{
    return clusterWork(context_.document, core::groupsSheet);
}

void GroupsView::updateControls()
{
    static_cast<QSplitter*>(mainColumn_->parentWidget())->setOrientation(Qt::Vertical); // both tables are wide
}

SheetView::Work TransactionsView::work(const core::SheetQuery& query)
{
    // Without an open partition, the page lists the open transactions of all partitions in scope.
    return query.partition != nullptr ? Work(std::bind_front(core::transactionsSheet, query))
                                      : clusterWork(context_.document, core::openTransactionsSheet);
}

void TransactionsView::updateControls()
{
    controls_->setVisible(context_.document.partition() != nullptr);
    setQueryLabel(tr("Fetch with read_committed from"));
}

/// Keeps the comparison, so that moving to another offset does not repeat it. Only workers touch the cache.
struct CompareView::Cache {
    std::mutex mutex;
    std::optional<core::ComparedPair> pair;
};

CompareView::CompareView(const ViewContext& context, QWidget* parent)
    : SheetView(context, parent)
    , sides_(new QLabel(controls_))
    , peers_(new QComboBox(controls_))
    , path_(new QLineEdit(controls_))
{
    usesSettings_ = false;
    path_->setObjectName(QStringLiteral("path"));
    controlRow_->addWidget(sides_);
    controlRow_->addWidget(peers_);
    peers_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    connect(peers_, &QComboBox::activated, this, [this] { compareWith(peers_->currentData().toString()); });
    onEvent(this, {QEvent::LanguageChange}, [this] { invalidate(); }); // the names are put into the translation
    controlRow_->addWidget(path_, 1);
    folder_ = addButton("folder", [this] { browse(true); });
    file_ = addButton("file", [this] { browse(false); });
    addQueryField(/*acceptsTime=*/false);
    // `nextFocus` is the offset of the next difference. Without one, updateControls() disables the button.
    next_ = addButton("next", [this] { chooseOffset(*sheet().nextFocus); });
    addKey(Qt::Key_N, [this] { next_->click(); });

    setFocusProxy(path_);
    connect(path_, &QLineEdit::returnPressed, this, [this] { compareWith(path_->text().trimmed()); });
    connect(&context.document, &Document::glanceReady, this, [this] { cache_ = std::make_shared<Cache>(); });
    connect(this, &SheetView::partitionChanged, this, &CompareView::compareWithPeer);
    compareWithPeer();
}

/// Chooses the most complete of the other replicas in the case.
void CompareView::compareWithPeer()
{
    const Document& document = context_.document;
    std::vector<CaseReplica> peers = document.replicasOfPartition();
    std::erase_if(peers, [&](const CaseReplica& each) { return decodedName(each.dir) == document.place(); });
    const auto checked = document.caseAssessment() != nullptr ? document.caseAssessment() : document.assessment();
    // The lack of a replica is the number of offsets that others have and it has not.
    const auto lack = [&](const CaseReplica& each) { return checked ? document.caseMap().lackOf(*checked, each) : 0; };
    compareWith(peers.empty() ? QString() : decodedName(std::ranges::min(peers, {}, lack).dir));
}

void CompareView::compareWith(const QString& path)
{
    other_ = path;
    path_->setText(path);
    cache_ = std::make_shared<Cache>();
    setQuery({});
}

void CompareView::browse(bool folder)
{
    QFileDialog* const dialog =
        newFileDialog(this, tr("Compare with"), folder ? QFileDialog::Directory : QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, &CompareView::compareWith);
    dialog->open();
}

void CompareView::chooseOffset(core::Offset offset)
{
    mainPane_->forgetTab();
    setQuery({GoTarget::Kind::Offset, offset.value});
}

SheetView::Work CompareView::work(const core::SheetQuery& query)
{
    const std::string name = QFile::encodeName(other_).toStdString();
    std::optional<core::Opened> peer; // another replica of the case is not opened again: it may be in an archive
    std::array<QString, 2> names;     // of the two brokers, in place of A and B; empty unless they differ
    const CaseMap& map = context_.document.caseMap();
    if (const CaseReplica* const replica = map.find(name)) {
        if (const CaseReplica* const own = context_.document.openReplica(); own && own->broker != replica->broker) {
            names = {map.brokerName(own->broker), map.brokerName(replica->broker)};
        }
        peer = core::selectPartition(context_.document.glance().opened, name);
    }

    return [query, cache = cache_, path = name, peer, names, wording = Wording::ofWindow(),
            file =
                context_.document.glance().opened.file](const core::RunContext& context) -> core::Result<core::Sheet> {
        if (path.empty()) {
            return core::Sheet{
                .answer = {core::sentence(CORE_TEXT(
                    "core",
                    "The open partition is A. Choose another replica, its log directory or one of its files as B."))}};
        }

        const std::scoped_lock lock(cache->mutex);
        if (!cache->pair) {
            const core::Result<core::Opened> other = peer ? *peer : core::openInput(path, context);
            core::Result<core::ComparedPair> pair =
                other ? core::comparePair(*query.partition, file, other.value(), context) : other.error();
            if (!pair) {
                return pair.error();
            }
            cache->pair = std::move(pair).value();
        }

        core::Sheet sheet = withCopiesTable(core::compareSheet(*cache->pair, query.offset, context));
        return names[0].isEmpty() ? sheet : withReplicaNames(std::move(sheet), names, wording);
    };
}

void CompareView::updateControls()
{
    const Document& document = context_.document;
    const std::vector<CaseReplica> copies =
        document.hasGlance() ? document.replicasOfPartition() : std::vector<CaseReplica>();
    peers_->clear();
    for (const CaseReplica& copy : copies) {
        if (decodedName(copy.dir) != document.place()) {
            peers_->addItem(document.caseMap().brokerName(copy.broker), decodedName(copy.dir));
        }
    }
    peers_->setVisible(peers_->count() > 0);
    peers_->setCurrentIndex(peers_->findData(other_));
    peers_->setAccessibleName(tr("Compare with"));

    sides_->setText(peers_->currentIndex() >= 0 ? tr("Compare with") : tr("Compare with (B)"));
    path_->setPlaceholderText(tr("Path of the other replica"));
    path_->setAccessibleName(path_->placeholderText());
    folder_->setText(tr("Folder…"));
    file_->setText(tr("File…"));
    setQueryLabel(tr("Align at"));
    next_->setText(tr("Next difference"));
    next_->setToolTip(QStringLiteral("N"));
    next_->setEnabled(sheet().nextFocus.has_value());
}

} // namespace ui
