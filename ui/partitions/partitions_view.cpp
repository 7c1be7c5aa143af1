#include "ui/partitions/partitions_view.h"

#include <QAbstractButton>
#include <QClipboard>
#include <QFrame>
#include <QGuiApplication>
#include <QLineEdit>
#include <QMenu>
#include <QPointer>
#include <QScrollBar>
#include <QTimer>
#include <QToolButton>

#include <algorithm>

#include "core/report/inventory/inventory_report.h"
#include "ui/document/document.h"
#include "ui/document/names.h"
#include "ui/document/selection.h"
#include "ui/document/start_words.h"
#include "ui/look/fonts.h"
#include "ui/look/item_menu.h"
#include "ui/look/link_button.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/overview/disk_bars.h"
#include "ui/overview/disk_gauge.h"
#include "ui/overview/sizes_pane.h"
#include "ui/partitions/caveat_list.h"
#include "ui/partitions/deletion_section.h"
#include "ui/partitions/incident_card.h"
#include "ui/partitions/incident_list.h"
#include "ui/partitions/pasted_log.h"
#include "ui/partitions/step_list.h"
#include "ui/pins/pinning.h"
#include "ui/sheets/sheet_export.h"

namespace ui {

namespace {

// The right side gets this share of the page, but at least the width that its content needs, and at most half.
constexpr int kSidePercent = 42;
constexpr int kLeastIncidentsWidth = 540;
constexpr int kLeastSizesWidth = 380;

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

/// Of the incident that is unfolded; null if there is none.
QAbstractButton* problemLink(const IncidentList& incidents)
{
    const auto card = std::ranges::find_if(incidents.cards(), &IncidentCard::place);
    return card != incidents.cards().end() ? (*card)->place() : nullptr;
}

void showProblem(const ViewContext& context, QAbstractButton& link)
{
    link.click();
    if (context.document.stage() == Document::Stage::Opening) { // a replica, whose timeline can fly once it is checked
        QObject::connect(&context.document, &Document::assessed,
                         context.actions.action(QStringLiteral("view.showPlace")), &QAction::trigger,
                         static_cast<Qt::ConnectionType>(Qt::QueuedConnection | Qt::SingleShotConnection));
    }
}

/// A note that explains a symptom, such as a consumer that does not advance, may be what the user asks about.
bool explainsSymptom(const core::Assessment& assessment)
{
    return std::ranges::any_of(assessment.incidents, [&assessment](const core::CaseIncident& incident) {
        return assessment.findings[incident.first.cause].has(core::Trait::Symptom);
    });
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
    , incidents_(new IncidentList(context, this))
    , caveats_(new CaveatList(context, this))
{
    setObjectName(QStringLiteral("overview"));
    layOut();
    connectTopics();
    connectSide();
    connectDocument();

    context.actions.handle(QStringLiteral("edit.filter"), this,
                           [this] { topics_->searchField().setFocus(Qt::ShortcutFocusReason); });
    context.actions.handle(
        QStringLiteral("file.export"), this, [this] { exportTopics(); },
        [self = QPointer<PartitionsView>(this)] { return self != nullptr && !self->left_->isHidden(); });
    for (const QString& id : {QStringLiteral("go.nextProblem"), QStringLiteral("go.previousProblem")}) {
        context.actions.handle( // also while another page of the case is in front
            id, parent != nullptr ? parent : this, [this] { showProblem(context_, *problemLink(*incidents_)); },
            [self = QPointer<PartitionsView>(this)] {
                return self != nullptr && self->context_.document.isLogDir() &&
                       problemLink(*self->incidents_) != nullptr;
            });
    }

    load();
    afterRestyle(this, [this] {
        topicsOf_.reset(); // the bars have their texts and heights from it
        refresh();
    });
}

PartitionsView::~PartitionsView()
{
    // These read replicas_, and as children they would outlive it.
    delete sideArea_;
    delete left_;
}

void PartitionsView::layOut()
{
    gauge_ = new DiskGauge(topics_);
    gauge_->hide();
    decode_ = newButton(topics_, "", [this] { context_.document.check(core::Depth::Decode); });
    export_ = newButton(topics_, "overview.export", [this] { exportTopics(); });
    topics_->addControl(gauge_);
    topics_->addControl(decode_);
    topics_->addControl(export_);
    topics_->tree().setSelectionMode(QAbstractItemView::ExtendedSelection); // several are repaired or reported at once
    setFocusProxy(&topics_->tree());

    // A topic that the search does not find may have been deleted.
    toMetadata_ = new LinkButton(topics_->tree().viewport());
    toMetadata_->setObjectName(QStringLiteral("overview.toMetadata"));
    toMetadata_->hide();
    layColumn(topics_->tree().viewport(), {{toMetadata_, 0, Qt::AlignTop}}, {scaled(26), scaled(8), scaled(8), 0});

    toCheck_ = new LinkButton(sizes_);
    toCheck_->setObjectName(QStringLiteral("overview.toCheck"));
    sizes_->addControl(toCheck_);
    sizes_->addControl(
        newPinButton(context_, sizes_, "topics.pin", [this] { pinShares(context_, this, sizes_->shares()); }));

    auto* const content = new QWidget;
    content->setBackgroundRole(QPalette::Base);
    content->setMinimumSize(1, 1); // its height follows from its width alone
    layColumn(content, {incidents_, {sizes_, 1}, caveats_, {filler_ = new QWidget(content), 1}});
    sideArea_ = newScrollArea(this, content);
    sideArea_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    sideArea_->setFocusPolicy(Qt::NoFocus);

    left_ = new QWidget(this);
    layRow(left_, {{topics_, 1}, newRule(QFrame::VLine)});
    layRow(this, {left_, {sideArea_, 1}});
}

void PartitionsView::connectTopics()
{
    TopicTree* const tree = &topics_->tree();
    connect(tree, &TopicTree::entered, this, [this](const QModelIndex& index) { open(index); });
    connect(tree, &TopicTree::rowChosen, this, [this](const QModelIndex& index) {
        const RowProblem* const problem = topics_->model().problemAt(index);
        if (problem != nullptr && problem->incident && showsCheck()) {
            incidents_->reveal(*problem->incident);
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

    // An error that is pasted into the list or its search is no name of a topic.
    const auto answersPaste = [this](const QKeyEvent& key) {
        return key.matches(QKeySequence::Paste) && answerPastedLog(context_, QGuiApplication::clipboard()->text(), *this);
    };
    onKey(tree, answersPaste);
    onKey(&topics_->searchField(), answersPaste);

    connect(toMetadata_, &LinkButton::clicked, this, [this] { searchMetadataLog(context_, topics_->model().search().nameWords().value(0)); });
    connect(&topics_->model(), &QAbstractItemModel::modelReset, this, [this] {
        const TopicModel& model = topics_->model();
        toMetadata_->setVisible(model.matches().empty() && !model.search().nameWords().isEmpty() && context_.document.isLogDir() && hasMetadataLog(context_.document));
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

void PartitionsView::connectSide()
{
    connect(toCheck_, &LinkButton::clicked, this, &PartitionsView::showCheck);
    connect(gauge_, &DiskGauge::clicked, this, &PartitionsView::showSizes);
    connect(incidents_, &IncidentList::sizesRequested, this, &PartitionsView::showSizes);
    connect(incidents_, &IncidentList::revealed, this, [this](QWidget* section) {
        // Its place is known only after the layouts have run.
        QTimer::singleShot(0, section, [this, section] { scrollSideTo(*section); });
    });

    connect(sizes_, &SizesPane::recordsRequested, this,
            [this] { open(topics_->tree().currentIndex(), QStringLiteral("log")); });
    connect(sizes_, &SizesPane::sizeRequested, this, [this](const std::string& place) {
        context_.selection.visit(decodedName(place), {}, QStringLiteral("size"));
    });
    connect(&sizes_->disks(), &DiskBars::brokerClicked, this, [this](std::size_t broker) {
        const Scope scope = context_.document.scope();
        context_.document.setScope({scope.broker == broker ? std::nullopt : std::optional(broker), scope.topic});
    });
}

void PartitionsView::connectDocument()
{
    Document* const document = &context_.document;
    connect(document, &Document::glanceReady, this, &PartitionsView::load);
    connect(document, &Document::settingsReady, this, &PartitionsView::load);
    connect(document, &Document::verdictChanged, this, [this, document] {
        if (!document->isLogDir() || document->isAssessed()) {
            return;
        }
        if (shown_.lock() != document->assessment()) {
            load();
        } else if (side_ != sideForVerdict() || (showsCheck() && document->assessment() == nullptr)) {
            showSide(sideForVerdict());
        }
    });
    connect(document, &Document::assessed, this, [this, document] {
        if (document->isLogDir()) {
            load();
        }
        if (document->isLogDir() && isLoaded()) {
            emit loadedChanged();
        }
    });
    connect(document, &Document::replicasChecked, this, [this, document](const ReplicaNews& news) {
        if (listed_ != document->checkedMap()) {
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
    return !context_.document.isLogDir() || (context_.document.isAssessed() && !inventory_.isReading());
}

void PartitionsView::showFormerPage(bool former)
{
    if (former) {
        showSizes();
    }
}

void PartitionsView::showSizes()
{
    chooseSide(Side::Sizes);
    topics_->tree().sortBy(TopicModel::Size, Qt::DescendingOrder);
}

void PartitionsView::showCheck()
{
    const bool wasSizes = !showsCheck();
    chooseSide(Side::Check);
    if (wasSizes) {
        topics_->tree().sortBy(TopicModel::Problem, Qt::DescendingOrder);
    }
}

void PartitionsView::load()
{
    const Document& document = context_.document;
    if (const CaseReplica* const open = document.openReplica()) {
        cameFrom_ = *open;
    }
    if (!document.isLogDir() || document.checkedMap() == nullptr) {
        return;
    }
    if (std::exchange(listed_, document.checkedMap()) != document.checkedMap()) {
        replicas_.setCase(listed_);
    }
    if (shown_.lock() != document.assessment() && hasPastedAnswer(document)) {
        chosenSide_.reset(); // the sizes would hide the answer
        sideArea_->verticalScrollBar()->setValue(0);
    }
    shown_ = document.assessment();
    replicas_.setResult(document.hasSettings() ? leadersOf(*document.subject()) : nullptr, document.assessment());
    hasNewProblems_ = true;
    inventory_.request();
    refresh();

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
        sizes_->disks().setDisks(*inventory, document.caseMap(), scope.broker);
        gauge_->setDisks(*inventory, document.caseMap(), scope.broker);
    }
    fit();
}

/// While the check runs, the side only changes for a problem, so that a reload does not make the page flicker.
PartitionsView::Side PartitionsView::sideForVerdict() const
{
    const Document& document = context_.document;
    if (document.caseMap().replicas.empty()) {
        return Side::Check;
    }
    if (chosenSide_) {
        return *chosenSide_;
    }
    if (document.verdict().problem.severity) {
        return Side::Check;
    }
    const SharedAssessment result = document.assessment();
    if (result == nullptr) {
        return side_;
    }
    return result->verdict.complete && !explainsSymptom(*result) ? Side::Sizes : Side::Check;
}

void PartitionsView::chooseSide(Side side)
{
    const bool hadFocus = isAncestorOf(window()->focusWidget());
    chosenSide_ = side;
    if (context_.document.isLogDir()) {
        showSide(sideForVerdict());
    }
    if (hadFocus) {
        setFocus(Qt::OtherFocusReason);
    }
}

void PartitionsView::showSide(Side side)
{
    const bool changes = std::exchange(side_, side) != side;
    sizes_->setVisible(!showsCheck());
    filler_->setVisible(showsCheck());
    incidents_->refresh(!showsCheck());
    caveats_->refresh(!showsCheck());
    fit();
    if (changes) {
        emit choiceChanged();
    }
}

/// Shows as much of the section as fits, from its top on.
void PartitionsView::scrollSideTo(const QWidget& section)
{
    QScrollBar* const bar = sideArea_->verticalScrollBar();
    const int top = section.mapTo(sideArea_->widget(), QPoint()).y();
    const int showsBottom = top + section.height() - sideArea_->viewport()->height();
    bar->setValue(std::min(top, std::max(bar->value(), showsBottom)));
}

void PartitionsView::refresh()
{
    const Document& document = context_.document;
    if (!document.isLogDir()) {
        return;
    }
    roomy_ = isRoomy(*this);
    loadTopics();

    const std::shared_ptr<const core::Assessment> result = document.assessment();
    decode_->setVisible(result != nullptr && result->coverage.undecodedPartitions > 0);
    decode_->setText(tr("Check all records"));
    export_->setText(tr("Export…"));
    toMetadata_->setText(tr("No topic matches. Look for its deletion in the metadata log"));
    toCheck_->setText(document.verdict().problem.severity ? tr("Incidents") : tr("Result of the check"));
    left_->setVisible(!document.caseMap().replicas.empty());
    showSide(sideForVerdict());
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
    for (const core::CodecId codec : topic != nullptr ? topic->total.figures.codecs.list() : std::vector<core::CodecId>()) {
        const QString search = TopicSearch::forCodec(codec);
        menu->addAction(tr("Filter by %1").arg(search), this, [this, search] { topics_->searchField().setText(search); });
    }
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
    const SharedAssessment result = document.assessment();
    const bool anyProblem = result != nullptr && (!repairSteps(*result, core::isProblem).empty() ||
                                                  !partitionsNeedingReplica(*result).empty());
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
    // Beside the sizes alone, the list may take more than its share to show all its columns.
    const SharedAssessment result = context_.document.assessment();
    const bool hasSentences = result != nullptr && (!result->answers.empty() || result->deletions != nullptr);
    const bool needsWidth = showsCheck() || hasSentences;
    const int least = std::min(scaled(needsWidth ? kLeastIncidentsWidth : kLeastSizesWidth), width() / 2);
    const int usual = width() - width() * kSidePercent / 100;
    const int wanted = needsWidth ? usual : std::max(usual, topics_->tree().naturalWidth());
    const int listWidth = std::min(wanted, width() - least);
    left_->setFixedWidth(listWidth);

    const bool hasRoomForGauge = listWidth >= scaled(decode_->isHidden() ? 740 : 900);
    gauge_->setVisible(showsCheck() && gauge_->isKnown() && hasRoomForGauge);
}

void PartitionsView::resizeEvent(QResizeEvent* event)
{
    View::resizeEvent(event);
    if (roomy_ != isRoomy(*this)) {
        refresh();
    }
    fit();
}

} // namespace ui
