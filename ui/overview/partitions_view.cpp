#include "ui/overview/partitions_view.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QLineEdit>
#include <QMenu>
#include <QPointer>

#include <algorithm>

#include "core/report/inventory/inventory_report.h"
#include "core/storage/open/open_input.h"
#include "ui/analysis/sheet_export.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"
#include "ui/document/selection.h"
#include "ui/overview/answer_pane.h"
#include "ui/overview/disk_bars.h"
#include "ui/overview/pasted_log.h"
#include "ui/overview/sizes_pane.h"
#include "ui/pins/pinning.h"
#include "ui/records/record_actions.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/item_menu.h"
#include "ui/widgets/link_button.h"
#include "ui/widgets/row_table.h"
#include "ui/widgets/widgets.h"

namespace ui {

namespace {

// The list of topics has its usual share of the page. For long names or the cells of replicas it takes more, as long as
// the answer keeps the width that it needs.
constexpr double kUsualShareOfTopics = 0.356;
constexpr double kLargestShareOfTopics = 0.5;
constexpr double kShareOfAllColumns = 0.7;
constexpr int kLeastAnswerWidth = 720;
constexpr double kShareOfAnswerOnSmallPage = 0.53;

/// The newest metadata; null unless it speaks for all brokers.
std::shared_ptr<const core::ClusterState> leadersOf(const core::Case& subject)
{
    if (subject.brokers().empty()) {
        return nullptr;
    }
    const core::Broker& first = subject.brokerOf(subject.indexOf());
    const auto belongs = [&first](const core::Broker& each) {
        return each.inView && each.clusterId == first.clusterId;
    };
    return std::ranges::all_of(subject.brokers(), belongs) ? subject.newestMetadata(first, {}) : nullptr;
}

void goToProblem(const ViewContext& context, const SectionOffer& way)
{
    SectionOffer(way).run();                                    // a copy, because the move replaces the sections
    if (context.document.stage() == Document::Stage::Opening) { // a replica, whose timeline can fly once it is checked
        QObject::connect(&context.checks, &Checks::assessed,
                         context.actions.action(QStringLiteral("view.showPlace")), &QAction::trigger,
                         static_cast<Qt::ConnectionType>(Qt::QueuedConnection | Qt::SingleShotConnection));
    }
}

/// The replica that a row or a cell leads to: that of the cell, else the worst, else the largest. Empty if none opens.
std::string placeToOpen(const TopicModel& model, const QModelIndex& index, const ListedPartition& partition)
{
    const auto opens = [](const ReplicaCell& cell) { return cell.replica != nullptr && !cell.replica->foreign; };
    if (const std::optional<ShownReplica> shown = model.replicaAt(index); shown && opens(shown->cell)) {
        return shown->cell.replica->dir;
    }

    std::vector<ReplicaCell> affected = model.cellsOf(partition);
    std::erase_if(affected, [&](const ReplicaCell& cell) { return !opens(cell) || !cell.status->hasProblem(); });
    if (!affected.empty()) {
        const auto order = [](const ReplicaCell& cell) { return std::pair(cell.status->look, !cell.isLeader); };
        return std::ranges::min(affected, {}, order).replica->dir;
    }
    return partition.total != nullptr ? partition.place() : std::string();
}

} // namespace

PartitionsView::PartitionsView(const ViewContext& context, QWidget* parent)
    : View(context, parent)
    , inventory_(CaseInventory::of(context.document))
    , topics_(new TopicList(this))
    , sizes_(new SizesPane(*topics_, this))
    , records_(new RecordActions(context, this))
{
    setObjectName(QStringLiteral("overview"));
    layOut();
    connectTopics();
    connectAnswer();
    connectDocument();

    context.actions.handle(QStringLiteral("edit.filter"), this,
                           [this] { topics_->searchField().setFocus(Qt::ShortcutFocusReason); });
    context.actions.handle(
        QStringLiteral("file.export"), this, [this] { exportTopics(); },
        [self = QPointer<PartitionsView>(this)] { return self != nullptr && !self->right_->isHidden(); });
    for (const QString& id : {QStringLiteral("go.nextProblem"), QStringLiteral("go.previousProblem")}) {
        context.actions.handle( // also while another page of the case is in front
            id, parent != nullptr ? parent : this, [this] { goToProblem(context_, *answer_->wayToProblem()); },
            [self = QPointer<PartitionsView>(this)] {
                return self != nullptr && self->context_.document.isLogDir() &&
                       self->answer_->wayToProblem() != nullptr;
            });
    }

    load();
    afterRestyle(this, [this] {
        topicsOf_.reset(); // the bars have their texts and heights from it
        if (context_.document.isLogDir()) {
            loadTopics();
            showAnswer();
        }
    });
}

PartitionsView::~PartitionsView()
{
    // These read replicas_, and as children they would outlive it.
    delete answer_;
    delete right_;
}

void PartitionsView::layOut()
{
    topics_->tree().setSelectionMode(QAbstractItemView::ExtendedSelection); // several are repaired or reported at once
    setFocusProxy(&topics_->tree());

    // A topic that the search does not find may have been deleted.
    toMetadata_ = new LinkButton(topics_->tree().viewport());
    toMetadata_->setObjectName(QStringLiteral("overview.toMetadata"));
    toMetadata_->hide();
    layColumn(topics_->tree().viewport(), {{toMetadata_, 0, Qt::AlignTop}}, {scaled(26), scaled(8), scaled(8), 0});

    disks_ = new DiskBars(this);
    auto* const tablePlace = new QWidget(this);
    layColumn(tablePlace, {});
    auto* const panes = new QWidget(this);
    answer_ = new AnswerPane(disks_, sizes_, tablePlace, panes);
    right_ = new QWidget(this);
    layRow(right_, {newRule(QFrame::VLine), {topics_, 1}});
    layRow(panes, {{answer_, 1}, right_});
    layColumn(this, {tablePlace, {panes, 1}});
}

void PartitionsView::connectTopics()
{
    TopicTree* const tree = &topics_->tree();
    connect(tree, &TopicTree::entered, this, [this](const QModelIndex& index) { open(index); });
    connect(tree, &TopicTree::rowChosen, this, [this](const QModelIndex& index) {
        const RowProblem* const problem = topics_->model().problemAt(index);
        // Beside the treemap, a row is chosen for its size, and the pane must not scroll away.
        if (problem != nullptr && problem->incident && !answer_->showsSizes()) {
            answer_->reveal(*problem->incident);
        }
    });
    connect(tree->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        // The bar counts the partitions to plan, which only a choice of several changes.
        const bool several = hasChosenSeveral();
        if (std::exchange(hadChosenSeveral_, several) || several) {
            emit choiceChanged();
            context_.actions.refresh();
        }
    });
    connect(ItemMenu::of(tree), &ItemMenu::aboutToShow, this, &PartitionsView::fillMenu);

    // An error that is pasted into a list or the search is a question, and no name of a topic.
    const auto answersPaste = [this](const QKeyEvent& key) {
        return key.matches(QKeySequence::Paste) &&
               answerPastedLog(context_, QGuiApplication::clipboard()->text(), *this);
    };
    onKey(tree, answersPaste);
    onKey(&answer_->problems().table(), answersPaste);
    onKey(&topics_->searchField(), answersPaste);

    onKey(&answer_->problems().table(), [this](const QKeyEvent& key) {
        const bool beginsName = !key.text().isEmpty() &&
                                (key.text().front().isLetterOrNumber() || key.text() == u"_") &&
                                (key.modifiers() & ~Qt::ShiftModifier) == Qt::NoModifier && !right_->isHidden();
        if (beginsName) {
            topics_->type(key.text());
        }
        return beginsName;
    });

    connect(toMetadata_, &LinkButton::clicked, this, [this] {
        if (const CaseReplica* const metadata = metadataLogIn(context_.document.caseMap())) {
            showFilteredRecords(context_, metadata->dir, topics_->model().search().nameWords().value(0));
        }
    });
    connect(&topics_->model(), &QAbstractItemModel::modelReset, this, [this] {
        const TopicModel& model = topics_->model();
        const bool findsNothing = model.matches().empty() && !model.search().nameWords().isEmpty();
        toMetadata_->setText(tr("No topic matches. Look for its deletion in the metadata log"));
        toMetadata_->setVisible(findsNothing && context_.document.isLogDir() &&
                                metadataLogIn(context_.document.caseMap()) != nullptr);
    });

    connect(&inventory_, &CaseInventory::changed, this, [this] {
        if (context_.document.isLogDir()) {
            loadTopics();
        }
        if (context_.document.isLogDir() && isLoaded()) {
            emit loadedChanged();
        }
    });
}

void PartitionsView::connectAnswer()
{
    connect(answer_, &AnswerPane::segmentsWanted, this, &PartitionsView::listSegments);
    connect(answer_, &AnswerPane::wholeCaseWanted, this, [this] { context_.document.setScope({}); });

    connect(sizes_, &SizesPane::recordsRequested, this,
            [this] { open(topics_->tree().currentIndex(), QStringLiteral("log")); });
    connect(sizes_, &SizesPane::sizeRequested, this, [this](const std::string& place) {
        context_.selection.visit(decodedName(place), {}, QStringLiteral("size"));
    });
    connect(disks_, &DiskBars::brokerClicked, this, [this](std::size_t broker) {
        const Scope scope = context_.document.scope();
        context_.document.setScope({scope.broker == broker ? std::nullopt : std::optional(broker), scope.topic});
    });
}

void PartitionsView::connectDocument()
{
    Document* const document = &context_.document;
    connect(document, &Document::glanceReady, this, &PartitionsView::load);
    connect(document, &Document::settingsReady, this, &PartitionsView::load);
    connect(&Checks::of(*document), &Checks::verdictChanged, this, [this, document] {
        if (!document->isLogDir() || Checks::of(*document).isAssessed()) {
            return;
        }
        if (shown_.lock() != Checks::of(*document).assessment()) {
            load();
        } else if (Checks::of(*document).assessment() == nullptr) {
            showAnswer(); // with the worst problem so far
        }
    });
    connect(&Checks::of(*document), &Checks::assessed, this, [this, document] {
        if (document->isLogDir()) {
            load();
        }
        if (document->isLogDir() && isLoaded()) {
            emit loadedChanged();
        }
    });
    connect(&Checks::of(*document), &Checks::replicasChecked, this, [this, document](const ReplicaNews& news) {
        if (listed_ != Checks::of(*document).checkedMap()) {
            return;
        }
        hasNewProblems_ = replicas_.update(news) || hasNewProblems_;
        if (document->isLogDir()) {
            loadTopics();
            topics_->tree().showNewStatuses();
        }
    });
}

bool PartitionsView::isLoaded() const
{
    const bool isReading = inventory_.isReading() || isListingSegments_;
    return !context_.document.isLogDir() || (context_.checks.isAssessed() && !isReading);
}

void PartitionsView::showFormerPage(bool former)
{
    if (former) {
        answer_->revealSizes();
    }
}

void PartitionsView::addRareActions(QMenu& more)
{
    answer_->addRareActions(more);
    if (right_->isHidden()) {
        return;
    }

    more.addSeparator();
    if (!answer_->showsSizes()) {
        more.addAction(tr("Show Disk Use"), answer_, &AnswerPane::revealSizes);
    } else if (canPin(context_.document)) {
        more.addAction(tr("Pin the Treemap"), this, [this] { pinChart(context_, sizes_, tr("Topics by size")); });
    }
    addSwitch(more, tr("Show All Columns of the Topics"), topics_->tree().hasAllColumns(), this, [this](bool isOn) {
        topics_->tree().setAllColumns(isOn);
        fit();
    });
    more.addAction(tr("Export the Topics…"), this, &PartitionsView::exportTopics);
}

void PartitionsView::load()
{
    const Document& document = context_.document;
    if (const CaseReplica* const open = document.openReplica()) {
        cameFrom_ = *open;
    }
    if (!document.isLogDir() || context_.checks.checkedMap() == nullptr) {
        return;
    }
    if (std::exchange(listed_, context_.checks.checkedMap()) != context_.checks.checkedMap()) {
        replicas_.setCase(listed_);
    }
    if (shown_.lock() != context_.checks.assessment() && hasPastedAnswer(document)) {
        answer_->scrollToTop();
    }
    shown_ = context_.checks.assessment();
    replicas_.setResult(document.hasSettings() ? leadersOf(*document.subject()) : nullptr, context_.checks.assessment());
    hasNewProblems_ = true;
    inventory_.request();
    loadTopics();
    showAnswer();

    const std::optional<CaseReplica> replica = std::exchange(cameFrom_, std::nullopt);
    if (replica && replica->isIn(document.scope())) {
        const ListedTopic* const topic = topics_->model().topicAt(topics_->model().indexOf(replica->topic));
        const bool hasSeveral = topic != nullptr && topic->partitions.size() > 1;
        topics_->tree().choose(replica->topic, hasSeveral ? replica->name : std::string());
    }
}

void PartitionsView::loadTopics()
{
    const Document& document = context_.document;
    const SharedInventory& inventory = inventory_.inventory();
    const Scope scope = document.scope();
    const bool hasOtherTopics = topicsOf_.lock() != inventory || topicsIn_ != scope;
    if (!std::exchange(hasNewProblems_, false) && !hasOtherTopics) {
        return;
    }

    // A topic in scope is only selected, so that the list and the treemap still lead to the others.
    const bool isOtherTopic = std::exchange(topicsIn_, scope).topic != scope.topic;
    const Scope allTopics{scope.broker};
    topicsOf_ = inventory;
    replicas_.evaluate(scope.broker);
    topics_->model().setTopics(inventory, replicasIn(document.caseMap(), allTopics), &replicas_);
    if (isOtherTopic && !scope.topic.empty()) {
        topics_->showTopic(scope.topic);
        topics_->tree().expandTopic(scope.topic);
    }

    if (hasOtherTopics) {
        disks_->setDisks(*inventory, document.caseMap(), scope.broker);
    }
    fit();
}

void PartitionsView::showAnswer()
{
    const CaseAnswer answer = caseAnswerOf(context_, *records_);
    isListingSegments_ = false; // a move has stopped that job, and the pane asks again if it needs the segments
    answer_->setAnswer(answer);
    right_->setVisible(!answer.map->replicas.empty());
    topics_->tree().setSelectsFirstRow(answer_->showsSizes()); // which the treemap then explains

    // The keyboard starts in the problems, unless the user has begun to work with the topics.
    const bool leavesTopics = topics_->tree().hasFocus() && topics_->tree().selectedRows().isEmpty();
    const bool hasProblem = answer_->selectedProblem() != nullptr;
    setFocusProxy(hasProblem ? static_cast<QWidget*>(&answer_->problems().table()) : &topics_->tree());
    if (leavesTopics && hasProblem) {
        setFocus(Qt::OtherFocusReason);
    }
}

void PartitionsView::listSegments(const std::string& dir)
{
    using Segments = std::vector<core::Segment>;
    const auto list = [opened = context_.document.glance().opened,
                       dir](const core::RunContext&) -> core::Result<Segments> {
        const core::Opened replica = core::selectPartition(opened, dir);
        auto files =
            core::glancePartition(replica.directory, replica.partitionDir, std::make_shared<const core::RootState>());
        return files ? std::move(files).value().segments : Segments();
    };
    const auto show = [this, dir](const core::Result<Segments>& segments) {
        isListingSegments_ = false;
        answer_->setSegments(dir, segments ? segments.value() : Segments());
        emit loadedChanged();
    };
    isListingSegments_ = true;
    context_.jobs.run<Segments>(this, QStringLiteral("segments"), {}, list, show);
}

/// Without a `page`, a replica with a problem opens on its health, and all else on its records. A topic with a single
/// replica opens as that replica, which has more pages.
void PartitionsView::open(const QModelIndex& index, const QString& page)
{
    const TopicModel& model = topics_->model();
    const ListedTopic* const topic = model.topicAt(index);
    if (topic == nullptr || topic->total.partitions.empty()) {
        return;
    }
    const QString pageOrRecords = page.isEmpty() ? QStringLiteral("log") : page;
    const ListedPartition* partition = model.partitionAt(index);
    if (topic->partitions.size() == 1 && topic->total.partitions.front().replicas == 1) {
        partition = &topic->partitions.front();
    }
    if (partition == nullptr) {
        const Scope scope{context_.document.scope().broker, std::string(topic->total.name)};
        context_.selection.visit(placeOfScope(scope), {}, pageOrRecords);
        return;
    }

    const QString place = decodedName(placeToOpen(model, index, *partition));
    if (place.isEmpty()) {
        return;
    }
    if (page.isEmpty() && partition->problem != nullptr) {
        context_.document.openPartition(place);
    } else {
        context_.selection.visit(place, {}, pageOrRecords);
    }
}

void PartitionsView::fillMenu(QMenu* menu, const QModelIndex& index)
{
    const QPersistentModelIndex at(index);
    menu->addAction(tr("Open"), this, [this, at] { open(at); });
    for (const char* const id : {"log", "groups", "transactions"}) {
        const QString page = QString::fromLatin1(id);
        menu->addAction(View::tr(findView(page)->title), this, [this, page, at] { open(at, page); });
    }

    menu->addSeparator();
    const ListedTopic* const topic = topics_->model().topicAt(index);
    for (const core::CodecId codec :
         topic != nullptr ? topic->total.figures.codecs.list() : std::vector<core::CodecId>()) {
        const QString search = TopicSearch::forCodec(codec);
        menu->addAction(tr("Filter by %1").arg(search), this,
                        [this, search] { topics_->searchField().setText(search); });
    }
    topics_->tree().addSortMenu(*menu);
    context_.actions.addTo(*menu, {"repair.plan", "file.report", "file.export", "view.move"});
}

void PartitionsView::exportTopics()
{
    std::vector<const core::TopicTotal*> listed;
    for (const ListedTopic* const topic : topics_->model().matches()) {
        if (!topic->total.partitions.empty()) {
            listed.push_back(&topic->total);
        }
    }
    exportSheetTable(context_, core::topicTableForExport(listed), this);
}

bool PartitionsView::hasChosenSeveral() const
{
    const QItemSelection chosen = topics_->tree().selectionModel()->selection();
    return std::ranges::any_of(chosen, [&chosen](const QItemSelectionRange& range) {
        return range.height() > 1 || range.top() != chosen.front().top() || range.parent() != chosen.front().parent();
    });
}

std::vector<std::string> PartitionsView::chosenDirs() const
{
    // Some topic is always selected, so one alone is no choice.
    const TopicModel& model = topics_->model();
    const bool takesTopics = hasChosenSeveral();
    std::set<std::string> dirs;
    const auto addReplicas = [&](const ListedPartition& partition) {
        for (const ReplicaCell& cell : model.cellsOf(partition)) {
            if (cell.replica != nullptr && !cell.replica->foreign) {
                dirs.insert(cell.replica->dir);
            }
        }
    };

    for (const QModelIndex& row : topics_->tree().selectedRows()) {
        if (const ListedPartition* const partition = model.partitionAt(row)) {
            addReplicas(*partition);
        } else if (takesTopics) {
            std::ranges::for_each(model.topicAt(row)->partitions, addReplicas);
        }
    }
    return {dirs.begin(), dirs.end()};
}

std::vector<std::string> PartitionsView::dirsToPlan() const
{
    if (hasChosenSeveral()) {
        return chosenDirs();
    }
    const Scope scope = context_.document.scope();
    std::vector<std::string> dirs;
    if (scope == Scope{}) {
        return dirs; // the whole case, with its absent replicas and root files
    }
    for (std::size_t i = 0; i < replicas_.status().size(); ++i) {
        const CaseReplica& replica = replicas_.map().replicas[i];
        if (replicas_.status()[i].hasProblem() && !replica.foreign && replica.isIn(scope)) {
            dirs.push_back(replica.dir);
        }
    }
    return dirs;
}

bool PartitionsView::canPlan() const
{
    const Document& document = context_.document;
    const SharedAssessment result = context_.checks.assessment();
    const bool anyProblem = result != nullptr && result->offersPlan;
    return document.isOnDisk() && (!dirsToPlan().empty() || (document.scope() == Scope{} && anyProblem));
}

QString PartitionsView::nextWithProblem(const QString& dir, int step) const
{
    std::vector<std::pair<Look, QString>> found;
    for (std::size_t i = 0; i < replicas_.status().size(); ++i) {
        if (const CaseReplica& replica = replicas_.map().replicas[i];
            replicas_.status()[i].hasProblem() && !replica.foreign) {
            found.emplace_back(replicas_.status()[i].look.value_or(Look::Ok), decodedName(replica.dir));
        }
    }
    std::ranges::stable_sort(found, {}, &std::pair<Look, QString>::first);
    if (step < 0) {
        std::ranges::reverse(found);
    }
    if (const auto here = std::ranges::find(found, dir, &std::pair<Look, QString>::second); here != found.end()) {
        std::rotate(found.begin(), here + 1, found.end());
        found.pop_back();
    }
    return found.empty() ? QString() : found.front().second;
}

void PartitionsView::fit()
{
    const auto shareOfPage = [this](double share) { return qRound(width() * share); };
    const TopicTree& tree = topics_->tree();
    const int usual = shareOfPage(kUsualShareOfTopics);
    const int answer = std::min(scaled(kLeastAnswerWidth), shareOfPage(kShareOfAnswerOnSmallPage));
    const int most = tree.hasAllColumns()
                         ? shareOfPage(kShareOfAllColumns)
                         : std::min(shareOfPage(kLargestShareOfTopics), width() - answer);
    right_->setFixedWidth(std::max(usual, std::min(tree.naturalWidth(), most)));
}

void PartitionsView::resizeEvent(QResizeEvent* event)
{
    View::resizeEvent(event);
    fit();
}

} // namespace ui
