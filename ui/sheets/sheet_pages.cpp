#include "ui/sheets/sheet_pages.h"

#include <QFile>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QSplitter>

#include <mutex>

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

/// Answers for the partitions in scope, with all log dirs of their cluster as context.
auto clusterWork(const Document& document, core::Sheet (*answer)(const core::ClusterFiles&, const core::RunContext&))
{
    return [reader = document.scopeReader(), subject = document.subject(), now = document.now(),
            answer](const core::RunContext& context) -> core::Result<core::Sheet> {
        const core::Result<ScopedPartitions> partitions = reader.read(context);
        if (!partitions) {
            return partitions.error();
        }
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
        if (files.logDirs.size() < subject->logDirs().size() && !reader.open && !reader.scope.broker) {
            sheet.answer.push_back(core::sentence(
                CORE_TEXT("core", "Only one cluster of this case is shown. For another, choose one of its brokers.")));
        }
        if (partitions.value().unreadable > 0) {
            sheet.markIncomplete();
        }
        return sheet;
    };
}

} // namespace

RetentionView::RetentionView(const ViewContext& context, QWidget* parent)
    : SheetView(context, parent)
    , policy_(new ChoiceButtons(2, controls_))
{
    policy_->setObjectName(QStringLiteral("policy"));
    connect(policy_, &ChoiceButtons::chose, this, [this](int number) { showFormerPage(number == 1); });
    controlRow_->addWidget(policy_);
    controlRow_->addSpacing(12);
    addQueryField(false);
    controlRow_->addStretch();
    diskUse_ = addButton("disk", [this] { context_.pages.show(QStringLiteral("disk")); });
    advice_ = addButton("advice", [this] { context_.pages.show(QStringLiteral("advice")); });
    RetentionView::showFormerPage(false);
}

void RetentionView::showFormerPage(bool compaction)
{
    policy_->setChosen(compaction ? 1 : 0);
    delete settings_;
    settings_ =
        new SettingsPanel(context_, compaction ? core::SettingScope::Compaction : core::SettingScope::Retention, this);
    addToSide(settings_);
    mainPane_->forgetTab();
    invalidate();
}

SheetView::Work RetentionView::work(const core::SheetQuery& query)
{
    return std::bind_front(policy_->chosen() == 1 ? core::compactionSheet : core::retentionSheet, query);
}

void RetentionView::updateControls()
{
    diskUse_->setText(tr("Disk use"));
    advice_->setText(tr("Tuning advice"));
    policy_->setTexts({tr("Deletion"), tr("Compaction")}, {QStringLiteral("Ctrl+4"), QStringLiteral("Ctrl+6")});
    setQueryLabel(policy_->chosen() == 0 ? tr("Why is this offset retained or deleted?") : QString());
}

TransactionsView::TransactionsView(const ViewContext& context, QWidget* parent)
    : SheetView(context, parent)
{
    addQueryField(false);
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
    return query.partition != nullptr ? Work(std::bind_front(core::transactionsSheet, query))
                                      : clusterWork(context_.document, core::openTransactionsSheet);
}

void TransactionsView::updateControls()
{
    controls_->setVisible(context_.document.partition() != nullptr);
    setQueryLabel(tr("Fetch with read_committed from"));
}

/// Moving to another offset does not compare the replicas again. Only workers touch it.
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
    addQueryField(false);
    next_ = addButton("next", [this] { chooseOffset(*sheet().nextFocus); });
    addKey(Qt::Key_N, [this] { next_->click(); });
    setFocusProxy(path_);
    connect(path_, &QLineEdit::returnPressed, this, [this] { compareWith(path_->text().trimmed()); });
    connect(&context.document, &Document::glanceReady, this, [this] { cache_ = std::make_shared<Cache>(); });
    connect(this, &SheetView::partitionChanged, this, &CompareView::compareWithPeer);
    compareWithPeer();
}

void CompareView::compareWithPeer()
{
    const Document& document = context_.document;
    std::vector<CaseReplica> peers = document.replicasOfPartition();
    std::erase_if(peers, [&](const CaseReplica& each) { return decodedName(each.dir) == document.place(); });
    const auto checked = document.caseAssessment() != nullptr ? document.caseAssessment() : document.assessment();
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
    std::array<QString, 2> names;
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
        core::Sheet sheet = core::compareSheet(*cache->pair, query.offset, context);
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
