#include "ui/partitions/partitions_view.h"

#include <QAbstractButton>
#include <QFrame>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPointer>

#include <algorithm>

#include "core/case/case_evidence.h"
#include "core/health/note_interest.h"
#include "core/report/inventory/inventory_report.h"
#include "ui/document/document.h"
#include "ui/document/names.h"
#include "ui/document/selection.h"
#include "ui/document/start_words.h"
#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/item_menu.h"
#include "ui/look/link_button.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/overview/disk_bars.h"
#include "ui/overview/sizes_pane.h"
#include "ui/partitions/incident_card.h"
#include "ui/partitions/incident_list.h"
#include "ui/partitions/log_events.h"
#include "ui/partitions/partition_map.h"
#include "ui/partitions/step_list.h"
#include "ui/sheets/sheet_export.h"

namespace ui {

namespace {

constexpr int kLeastSizesWidth = 300;
constexpr QLatin1String kRemarksName("overview.remarks");
constexpr auto kOnlyRow = QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows;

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

ProblemLooks problemLooksOf(const CaseMap& map, const core::Assessment* assessment)
{
    ProblemLooks looks;
    if (assessment == nullptr) {
        return looks;
    }
    // The findings come worst first, and emplace() keeps the first look.
    for (const core::Finding& finding : assessment->findings) {
        if (!core::isProblem(finding)) {
            continue;
        }
        const CaseReplica* const replica = map.replicaOf(finding);
        const std::string name = replica != nullptr ? replica->name : core::lastName(finding.partition());
        if (!name.empty()) {
            const std::optional<core::PartitionDirName> parsed = core::parsePartitionDirName(name);
            looks.partitions.emplace(name, lookOf(finding.severity));
            looks.topics.emplace(parsed ? parsed->topic : name, lookOf(finding.severity));
        }
    }
    return looks;
}

/// A note that explains a symptom, such as a consumer that does not advance, may be what the user asks about.
bool explainsSymptom(const core::Assessment& assessment)
{
    return std::ranges::any_of(assessment.incidents, [&assessment](const core::CaseIncident& incident) {
        return assessment.findings[incident.first.cause].has(core::Trait::Symptom);
    });
}

/// What qualifies an all-clear: the leading note with its advice, and in a second paragraph the limits of the check.
/// Empty for any other result, which opens on the incidents.
QString remarksOnAllClear(const Document& document)
{
    const SharedAssessment result = document.assessment();
    if (!document.isLogDir() || result == nullptr || !result->verdict.complete || result->verdict.problem.severity) {
        return {};
    }

    QStringList paragraphs;
    for (const core::CaseIncident* const note : document.caseMap().incidentsIn(*result, document.scope())) {
        if (core::interestOfNote(*note, *result) != core::NoteInterest::None) {
            const core::Finding& cause = result->findings[note->first.cause];
            const QString place = decodedName(cause.dir);
            const QString words = localized(cause.sentence) + u' ' + localized(cause.repair.how);
            paragraphs << (words.contains(place.section(u'/', -1)) ? words : place + QStringLiteral(": ") + words);
            break;
        }
    }

    const core::Verdict& verdict = result->verdict;
    QStringList limits;
    limits << localized(document.glance().opened.takenAs) << localizedAll(verdict.startup.notes)
           << localizedAll(verdict.notChecked) << localizedAll(verdict.scope);
    limits.removeAll(QString());
    paragraphs << limits.join(u' ');
    return paragraphs.join(u'\n').trimmed();
}

} // namespace

PartitionsView::PartitionsView(const ViewContext& context, QWidget* parent)
    : View(context, parent)
    , model_(new PartitionsModel(this))
    , inventory_(CaseInventory::of(context.document))
    , disks_(new DiskBars(this))
    , topics_(new TopicList(this))
    , sizes_(new SizesPane(*topics_, this))
    , incidents_(new IncidentList(context, this))
    , map_(new PartitionMap(*model_, this))
    , events_(new LogEvents(this))
{
    setObjectName(QStringLiteral("overview"));
    layOut();
    connectTopics();
    connectMap();
    connectDocument();

    context.actions.handle(QStringLiteral("analyse.checkRecords"), this,
                           [this] { context_.document.check(core::Depth::Decode); });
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

    showSide(side_);
    load();
    afterRestyle(this, [this] {
        topicsOf_.reset(); // the bars have their texts and heights from it
        refresh();
    });
}

void PartitionsView::layOut()
{
    decode_ = newButton(topics_, "", [this] { context_.document.check(core::Depth::Decode); });
    export_ = newButton(topics_, "overview.export", [this] { exportTopics(); });
    topics_->addControl(decode_);
    topics_->addControl(export_);

    toCheck_ = new LinkButton(sizes_);
    toCheck_->setObjectName(QStringLiteral("overview.toCheck"));
    connect(toCheck_, &LinkButton::clicked, this, [this] { chooseSide(Side::Check); });
    sizes_->addControl(toCheck_);

    mapPane_ = new QWidget(this);
    auto* const mapTitle = new QWidget(mapPane_);
    setGround(mapTitle, Tint::Window, Qt::TopEdge);
    layRow(mapTitle, {{legend_ = new ElidedLabel(mapTitle), 1}, toSizes_ = new LinkButton(mapTitle)},
           {scaled(12), 2, scaled(8), 0}, scaled(8));
    toSizes_->setObjectName(QStringLiteral("overview.toSizes"));
    connect(toSizes_, &LinkButton::clicked, this, [this] { chooseSide(Side::Sizes); });
    layColumn(mapPane_, {mapTitle, {map_, 1}});

    left_ = new QWidget(this);
    leftColumn_ = layColumn(nullptr, {topics_, mapPane_});
    layRow(left_, {{leftColumn_, 1}, newRule(QFrame::VLine)});
    checkPane_ = new QWidget(this);
    layColumn(checkPane_, {{incidents_, 1}, events_});
    sizes_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored); // the list has the first claim to the room
    pageColumn_ = layColumn(this, {disks_, {layRow(nullptr, {left_, {sizes_, 1}, {checkPane_, 1}}), 1}});

    // The remarks are at the bottom, so that no row moves when the check ends.
    QLabel* const remarks = plainLabel({}, this);
    remarks->setObjectName(kRemarksName);
    remarks->setContentsMargins(scaled(12), scaled(5), scaled(12), scaled(5));
    setGround(remarks, Tint::Window, Qt::TopEdge);
    pageColumn_->addWidget(remarks);
}

void PartitionsView::connectTopics()
{
    TopicTree* const tree = &topics_->tree();
    const auto openRecords = [this, tree] { openTopicRow(tree->currentIndex(), QStringLiteral("log")); };
    connect(tree, &TopicTree::entered, this, openRecords);
    connect(sizes_, &SizesPane::recordsRequested, this, openRecords);
    connect(sizes_, &SizesPane::sizeRequested, this, [this](const std::string& place) {
        context_.selection.visit(decodedName(place), {}, QStringLiteral("size"));
    });
    connect(ItemMenu::of(tree), &ItemMenu::aboutToShow, this, &PartitionsView::fillTopicMenu);
    connect(&topics_->searchField(), &QLineEdit::textChanged, this, &PartitionsView::arrange);
    connect(disks_, &DiskBars::brokerClicked, this, [this](std::size_t broker) {
        const Scope scope = context_.document.scope();
        context_.document.setScope({scope.broker == broker ? std::nullopt : std::optional(broker), scope.topic});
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

void PartitionsView::connectMap()
{
    connect(map_, &QTableView::activated, this, [this](const QModelIndex& index) { open(index); });
    connect(map_, &PartitionMap::typed, topics_, &TopicList::type);
    connect(ItemMenu::of(map_), &ItemMenu::aboutToShow, this, &PartitionsView::fillMenu);
    connect(map_->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        if (const CaseReplica* const replica = model_->replicaAt(map_->currentIndex())) {
            current_ = replica->dir;
        }
        emit choiceChanged();
        context_.actions.refresh();
    });

    // While the map is shown, the search filters it too, and Enter opens its current replica.
    onKey(&topics_->searchField(), [this](const QKeyEvent& key) {
        const bool opensReplica = showsCheck() && (key.key() == Qt::Key_Return || key.key() == Qt::Key_Enter);
        if (opensReplica) {
            open(map_->currentIndex());
        }
        return opensReplica;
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
        } else if (side_ != sideForVerdict()) {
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
        if (listed_ == document->checkedMap() && model_->update(news) && !hasChosenSeveral()) {
            arrange();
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
        chooseSide(Side::Sizes);
    }
}

void PartitionsView::load()
{
    const Document& document = context_.document;
    if (const CaseReplica* const open = document.openReplica()) {
        current_ = open->dir;
    }
    if (!document.isLogDir() || document.checkedMap() == nullptr) {
        return;
    }
    if (std::exchange(listed_, document.checkedMap()) != document.checkedMap()) {
        model_->setCase(listed_);
    }
    shown_ = document.assessment();
    if (document.hasSettings()) {
        model_->setContext(leadersOf(*document.subject()), document.assessment().get());
    }
    inventory_.request();
    refresh();
}

void PartitionsView::loadTopics()
{
    const Document& document = context_.document;
    const SharedInventory& inventory = inventory_.inventory();
    const Scope scope = document.scope();
    topics_->model().setProblems(problemLooksOf(document.caseMap(), document.assessment().get()));
    if (topicsOf_.lock() == inventory && topicsIn_ == scope) {
        return;
    }

    // A topic in scope is only selected, so that the list and the treemap still lead to the others.
    const bool isOtherTopic = std::exchange(topicsIn_, scope).topic != scope.topic;
    const Scope allTopics{scope.broker};
    topicsOf_ = inventory;
    topics_->model().setTopics(inventory, replicasIn(document.caseMap(), allTopics));
    if (isOtherTopic && !scope.topic.empty()) {
        topics_->showTopic(scope.topic);
        topics_->tree().expandTopic(scope.topic);
    }
    disks_->setDisks(*inventory, document.caseMap(), scope.broker);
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
    const bool listHadFocus = topics_->tree().hasFocus();
    sizes_->setVisible(!showsCheck());
    checkPane_->setVisible(showsCheck());
    mapPane_->setVisible(showsCheck());
    disks_->setCompact(showsCheck());

    auto* const remarks = findChild<QLabel*>(kRemarksName, Qt::FindDirectChildrenOnly);
    remarks->setText(showsCheck() ? QString() : remarksOnAllClear(context_.document));
    remarks->setVisible(!remarks->text().isEmpty());

    setFocusProxy(showsCheck() ? static_cast<QWidget*>(map_) : &topics_->tree());
    arrange();
    fit();
    if (changes) {
        if (listHadFocus) { // Enter then opens the worst replica
            setFocus(Qt::OtherFocusReason);
        }
        emit choiceChanged();
    }
}

/// A hidden map is left as it is, since ordering thousands of partitions would slow down the search.
void PartitionsView::arrange()
{
    if (!context_.document.isLogDir() || !showsCheck()) {
        return;
    }
    const std::string kept = current_;
    model_->arrange(context_.document.scope(), topics_->model().search());
    const QModelIndex known = model_->indexOf(kept);
    map_->selectionModel()->setCurrentIndex(known.isValid() ? known : model_->index(0, 0),
                                            known.isValid() ? kOnlyRow : QItemSelectionModel::NoUpdate);
    current_ = kept;
    fit();
}

void PartitionsView::refresh()
{
    const Document& document = context_.document;
    if (!document.isLogDir()) {
        return;
    }
    roomy_ = isRoomy(*this);
    loadTopics();
    showSide(sideForVerdict());
    incidents_->refresh();
    if (const std::shared_ptr<const core::Case> subject = document.subject()) {
        const std::optional<std::size_t> broker = document.scope().broker;
        std::vector<const core::LogStory*> stories;
        for (const core::LogStory& story : subject->evidence().stories) {
            if (!broker || !story.nodeId ||
                std::to_string(*story.nodeId) == document.caseMap().brokers[*broker].nodeId) {
                stories.push_back(&story);
            }
        }
        events_->setStories(stories);
    }

    const std::shared_ptr<const core::Assessment> result = document.assessment();
    decode_->setVisible(result != nullptr && result->coverage.undecodedPartitions > 0);
    decode_->setText(tr("Check all records"));
    export_->setText(tr("Export…"));
    toSizes_->setText(tr("Topics by size"));
    toCheck_->setText(document.verdict().problem.severity ? tr("Problems and replicas") : tr("Notes and replicas"));
    map_->setAccessibleName(tr("Partition map"));
    legend_->setText(document.caseMap().brokers.size() > 1 ? tr("Log end offsets. A star marks the last leader.")
                                                           : tr("Worst first"));
    setQuiet(legend_, secondaryFont());

    const bool hasReplicas = !document.caseMap().replicas.empty();
    disks_->setVisible(hasReplicas);
    left_->setVisible(hasReplicas);
}

/// A topic with a single replica opens as that replica, which has a timeline and more pages.
void PartitionsView::openTopicRow(const QModelIndex& index, const QString& page)
{
    const ListedTopic* const topic = topics_->model().topicAt(index);
    if (topic == nullptr) {
        return;
    }
    const core::PartitionTotal* partition = topics_->model().partitionAt(index);
    if (const auto& all = topic->total.partitions; all.size() == 1 && all.front().replicas == 1) {
        partition = &all.front();
    }
    const QString place = partition != nullptr
                              ? decodedName(partition->largest->place)
                              : placeOfScope(Scope{context_.document.scope().broker, std::string(topic->total.name)});
    context_.selection.visit(place, {}, page);
}

void PartitionsView::fillTopicMenu(QMenu* menu, const QModelIndex& index)
{
    for (const char* const id : {"log", "groups", "transactions"}) {
        const QString page = QString::fromLatin1(id);
        menu->addAction(View::tr(findView(page)->title), this,
                        [this, page, at = QPersistentModelIndex(index)] { openTopicRow(at, page); });
    }
    menu->addSeparator();
    context_.actions.addTo(*menu, {"file.export", "view.move"});
}

void PartitionsView::exportTopics()
{
    std::vector<const core::TopicTotal*> listed;
    for (const ListedTopic* const topic : topics_->model().matches()) {
        listed.push_back(&topic->total);
    }
    exportSheetTable(context_, core::topicTableForExport(listed), this);
}

void PartitionsView::open(const QModelIndex& index, const QString& page)
{
    if (!index.isValid()) {
        return;
    }
    Document& document = context_.document;
    if (const PartitionsModel::Row& row = model_->row(index.row()); row.partitions > 1) {
        document.setScope({document.scope().broker, model_->map().replicas[row.replicas.front()].topic});
        context_.pages.show(page);
        return;
    }
    const CaseReplica* replica = model_->replicaAt(index);
    replica = replica != nullptr ? replica : model_->replicaAt(index.siblingAtColumn(0));
    if (const QString dir = decodedName(replica->dir); !replica->foreign && page.isEmpty()) {
        document.openPartition(dir);
    } else if (!replica->foreign) {
        context_.selection.visit(dir, {}, page);
    }
}

void PartitionsView::fillMenu(QMenu* menu, const QModelIndex& index)
{
    menu->addAction(tr("Open"), this, [this, at = QPersistentModelIndex(index)] { open(at); });
    for (const char* const id : {"log", "groups", "transactions"}) {
        const QString page = QString::fromLatin1(id);
        menu->addAction(View::tr(findView(page)->title), this,
                        [this, page, at = QPersistentModelIndex(index)] { open(at, page); });
    }
    menu->addSeparator();
    context_.actions.addTo(*menu, {"repair.plan", "file.report", "view.move"});
}

bool PartitionsView::hasChosenSeveral() const
{
    const QItemSelection chosen = map_->selectionModel()->selection();
    return showsCheck() && (chosen.size() > 1 || (chosen.size() == 1 && chosen.front().height() > 1));
}

std::vector<std::string> PartitionsView::chosenDirs() const
{
    std::vector<std::string> dirs;
    for (const QModelIndex& row : showsCheck() ? map_->selectionModel()->selectedRows() : QModelIndexList()) {
        for (const std::size_t i : model_->row(row.row()).replicas) {
            if (const CaseReplica& replica = model_->map().replicas[i]; !replica.foreign) {
                dirs.push_back(replica.dir);
            }
        }
    }
    return dirs;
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
    for (std::size_t i = 0; i < model_->status().size(); ++i) {
        const CaseReplica& replica = model_->map().replicas[i];
        if (model_->status()[i].hasProblem() && !replica.foreign && replica.isIn(scope)) {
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
    for (std::size_t i = 0; i < model_->status().size(); ++i) {
        if (const CaseReplica& replica = model_->map().replicas[i];
            model_->status()[i].hasProblem() && !replica.foreign) {
            found.emplace_back(model_->status()[i].look.value_or(Look::Ok), decodedName(replica.dir));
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
    if (!showsCheck()) {
        const int most = std::max(width() - scaled(kLeastSizesWidth), width() / 2);
        left_->setFixedWidth(std::min(std::max(topics_->tree().naturalWidth(), width() * 62 / 100), most));
        topics_->setMinimumHeight(0);
        topics_->setMaximumHeight(QWIDGETSIZE_MAX);
        placeDisks();
        return;
    }

    // The incidents need the width, and the partition map most of the height.
    left_->setFixedWidth(std::clamp(map_->naturalWidth(), width() * 40 / 100, width() * 45 / 100));
    const int allRows = static_cast<int>(topics_->model().topics().size());
    const int rowHeight = topics_->heightOfRows(1) - topics_->heightOfRows(0);
    const int fittingRows = (height() * 30 / 100 - topics_->heightOfRows(0)) / rowHeight;
    const bool isExpanded = !context_.document.scope().topic.empty();
    const int rows = isExpanded ? fittingRows : std::min(allRows, fittingRows);
    topics_->setFixedHeight(topics_->heightOfRows(std::max(rows, 1)));
    placeDisks();
}

/// Where the bars fit above the list, they leave the whole height to the steps of an incident.
void PartitionsView::placeDisks()
{
    const bool aboveList = showsCheck() && disks_->fitInOneRow(left_->minimumWidth() - 1);
    QBoxLayout* const column = aboveList ? leftColumn_ : pageColumn_;
    if (column->indexOf(disks_) < 0) {
        (aboveList ? pageColumn_ : leftColumn_)->removeWidget(disks_);
        column->insertWidget(0, disks_);
        disks_->setVisible(!left_->isHidden());
    }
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
