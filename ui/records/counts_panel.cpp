// Three jobs follow each other: the fields that can be chosen, the counts of the listed records, and those of all
// records, which are kept while only the filter changes.

#include "ui/records/counts_panel.h"

#include <QComboBox>
#include <QHeaderView>
#include <QLabel>
#include <QMenu>

#include "core/records/counts/countable_fields.h"
#include "ui/document/document.h"
#include "ui/document/following.h"
#include "ui/document/jobs.h"
#include "ui/document/listed_query.h"
#include "ui/document/names.h"
#include "ui/document/scope_records.h"
#include "ui/document/shown_topic.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/item_menu.h"
#include "ui/widgets/panel_header.h"
#include "ui/widgets/row_table.h"
#include "ui/widgets/section_header.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kCountsChoice = 1; // of the switch; the other one is Fields
constexpr int kMostCountsNoteLines = 3;

QString nameOfCounted(const core::CountedField& counted)
{
    using Kind = core::CountedField::Kind;
    if (counted.kind == Kind::Producer || counted.kind == Kind::Partition) {
        return counted.kind == Kind::Producer ? CountsPanel::tr("producer") : CountsPanel::tr("partition");
    }
    const QString title = escapedName(core::titleOfField(counted.field));
    return counted.field.part == core::RecordField::Part::Header ? CountsPanel::tr("header %1").arg(title) : title;
}

} // namespace

CountsPanel::CountsPanel(const ViewContext& context, QWidget* parent)
    : View(context, parent)
    , listed_(ListedQuery::of(context.document))
    , header_(new SectionHeader(this))
    , switch_(new ChoiceButtons(2, header_))
    , of_(new QLabel(header_))
    , chooser_(new QComboBox(header_))
    , number_(new ElidedLabel(header_))
    , model_(new CountsModel(this))
    , table_(new RowTable(this))
    , note_(new ElidedLabel(this))
{
    setObjectName(QStringLiteral("counts"));
    switch_->setObjectName(QStringLiteral("counts.switch"));
    switch_->setChosen(kCountsChoice);
    chooser_->setObjectName(QStringLiteral("counts.field"));
    chooser_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    chooser_->setMinimumContentsLength(15);
    chooser_->setMaxVisibleItems(20);
    header_->addAtEnd(switch_);
    header_->addAtEnd(of_);
    header_->add(chooser_);
    header_->add(new QWidget(header_), 1);
    header_->addAtEnd(number_);

    table_->setObjectName(QStringLiteral("counts.table"));
    table_->setModel(model_);
    table_->setItemDelegateForColumn(CountsModel::Bar, new ShareBarDelegate(table_));
    table_->setWidths({0, 10, 11, 7, 14});
    table_->setOptionalColumns({CountsModel::Bar}, 12);
    note_->setObjectName(QStringLiteral("counts.note"));
    note_->setWrapping(kMostCountsNoteLines);
    layColumn(this, {header_, {table_, 1}, layRow(nullptr, {note_}, {kSectionMargin, 3, kSectionMargin, 3})});
    setFocusProxy(table_);

    soon_.setSingleShot(true);
    soon_.callOnTimeout(this, &CountsPanel::goOn);
    connect(switch_, &ChoiceButtons::chose, this, [this](int choice) {
        switch_->setChosen(kCountsChoice);
        if (choice != kCountsChoice) {
            emit fieldsWanted();
        }
    });
    connect(chooser_, &QComboBox::activated, this,
            [this](int entry) { countBy(fields_[static_cast<std::size_t>(entry)]); });
    connect(table_, &RowTable::clicked, this, [this](const QModelIndex& index) {
        if (index.column() == CountsModel::Value) {
            filterBy(index.row(), false);
        }
    });
    connect(table_, &RowTable::rowEntered, this, [this](const QModelIndex& index) { filterBy(index.row(), false); });
    connect(ItemMenu::of(table_), &ItemMenu::aboutToShow, this, &CountsPanel::fillMenu);

    connect(&listed_, &ListedQuery::queryChanged, this, [this] {
        const bool hidesDeleted = listed_.query().hidesDeleted;
        forgetCounts(/*alsoOfAll=*/std::exchange(hidesDeleted_, hidesDeleted) != hidesDeleted);
    });
    ScopeRecords& records = ScopeRecords::of(context.document);
    connect(&records, &ScopeRecords::replicasChanged, this, [this] { forgetCounts(true); });
    connect(&records, &ScopeRecords::decodingChanged, this, [this] {
        hasReadFields_ = false;
        forgetCounts(true);
    });
    connect(&context.document, &Document::glanceReady, this, [this] {
        if (const std::string topic = topicInView(context_.document); std::exchange(topic_, topic) != topic) {
            field_.reset();
            hasReadFields_ = false;
        }
        forgetCounts(true);
    });
    for (const auto grew : {&Following::logGrew, &Following::topicLogsChanged}) {
        connect(&context.following, grew, this, [this] {
            hasGrown_ = step_ != Step::None || ofListed_ != nullptr || ofAll_ != nullptr;
            note_->setText(note());
        });
    }
    onRestyle(this, [this] { retranslate(); });
    retranslate();
}

void CountsPanel::showEvent(QShowEvent* /*event*/)
{
    isStopped_ = false;
    soon_.start();
}

void CountsPanel::hideEvent(QHideEvent* /*event*/)
{
    soon_.start();
}

void CountsPanel::countBy(const core::CountedField& field)
{
    field_ = field;
    fillChooser();
    forgetCounts(true);
}

void CountsPanel::forgetCounts(bool alsoOfAll)
{
    ofListed_.reset();
    if (alsoOfAll || hasGrown_) {
        ofAll_.reset();
    }
    hasGrown_ = false;
    isStopped_ = false;
    step_ = Step::None; // the next job stops one that runs
    soon_.start();
    showCounts();
}

void CountsPanel::goOn()
{
    if (!isVisible() || !context_.document.hasGlance()) {
        step_ = Step::None;
        context_.jobs.stop(this, QStringLiteral("counts"));
    } else if (step_ == Step::None && !isStopped_) {
        if (!hasReadFields_ || !field_) {
            readFields();
        } else if (ofListed_ == nullptr || ofAll_ == nullptr) {
            count(ofListed_ == nullptr && !listed_.listsAllRecords() ? Step::Listed : Step::All);
        }
    }
    showCounts();
}

void CountsPanel::readFields()
{
    step_ = Step::Fields;
    context_.jobs.run<core::CountableFields>(
        this, QStringLiteral("counts"), QString(),
        [list = ScopeRecords::of(context_.document).list()](const core::RunContext& context) {
            return core::Result<core::CountableFields>(core::countableFieldsOf(*list, context));
        },
        [this](const core::Result<core::CountableFields>& fields) {
            if (std::exchange(step_, Step::None) != Step::Fields) {
                return;
            }
            isStopped_ = !fields;
            if (fields) {
                hasReadFields_ = true;
                fields_ = fields.value().all;
                field_ = field_.value_or(fields.value().suggested);
                fillChooser();
            }
            goOn();
        });
}

void CountsPanel::count(Step step)
{
    if (step == Step::All && ofAll_ != nullptr) { // the list has all records again
        ofListed_ = ofAll_;
        context_.jobs.stop(this, QStringLiteral("counts"));
        return;
    }

    step_ = step;
    const bool isOfAll = step == Step::All;
    context_.jobs.run<SharedCounts>(
        this, QStringLiteral("counts"), QString(),
        [list = ScopeRecords::of(context_.document).shownList(),
         query = isOfAll ? listed_.ofAllRecords() : listed_.query(), field = field_.value_or(core::CountedField()),
         isOfAll](const core::RunContext& context) -> core::Result<SharedCounts> {
            core::RecordCounter counter(*list, field);
            RETURN_IF_ERROR(counter.countAll(query, context));
            FieldCounts counted{counter.counts()};
            for (std::size_t row = 0; isOfAll && row < counted.counts.byValue.values.size(); ++row) {
                counted.rowOfHash[counted.counts.byValue.values[row].hash] = row;
            }
            return std::make_shared<const FieldCounts>(std::move(counted));
        },
        [this, step](const core::Result<SharedCounts>& counted) {
            if (std::exchange(step_, Step::None) != step) {
                return;
            }
            isStopped_ = !counted;
            if (counted) {
                (step == Step::All ? ofAll_ : ofListed_) = counted.value();
            }
            goOn();
        });
}

void CountsPanel::filterBy(int row, bool excludes)
{
    using Kind = core::CountedField::Kind;
    const core::ValueCount* const value = model_->valueAt(row);
    if (value == nullptr || value->isCut || !field_) {
        return;
    }

    // The filter replaces these rows.
    const core::CountedField counted = *field_;
    const std::string text = value->text;
    if (counted.kind == Kind::Partition) {
        emit context_.pages.notified(tr("To list one partition, double-click its lane in the graph."));
    } else if (counted.kind == Kind::Producer) {
        const std::string search = core::extendedSearch(context_.pages.appliedFilter(), "producer = " + text, excludes);
        context_.pages.filterLog(QString::fromStdString(search));
    } else if (excludes) {
        context_.pages.exclude(counted.field, text);
    } else {
        context_.pages.useAsFilter(counted.field, text);
    }
}

void CountsPanel::fillMenu(QMenu* menu, const QModelIndex& index)
{
    const core::ValueCount* const value = model_->valueAt(index.row());
    if (value != nullptr && !value->isCut && field_ && field_->kind != core::CountedField::Kind::Partition) {
        const auto whileShown = [this, counts = ofListed_, row = index.row()](bool excludes) {
            if (counts == ofListed_) {
                filterBy(row, excludes);
            }
        };
        menu->addAction(tr("Use as Filter"), this, [whileShown] { whileShown(false); });
        menu->addAction(tr("Exclude"), this, [whileShown] { whileShown(true); });
    }
}

void CountsPanel::fillChooser()
{
    if (field_ && std::ranges::count(fields_, *field_) == 0) {
        fields_.push_back(*field_);
    }
    chooser_->clear();
    for (const core::CountedField& field : fields_) {
        chooser_->addItem(nameOfCounted(field));
        if (field == field_) {
            chooser_->setCurrentIndex(chooser_->count() - 1);
        }
    }
}

void CountsPanel::showCounts()
{
    const bool isOfTopic = context_.document.isLogDir();
    model_->setCounts(ofListed_, ofAll_, isOfTopic);
    table_->setColumnHidden(CountsModel::InAll, isOfTopic && topic_.empty());

    QString number;
    if (ofListed_ != nullptr) {
        const core::ValueCounts& counts = ofListed_->counts.byValue;
        number = counts.mostOfLeftOut > 0 ? tr("over %1 values").arg(formatCount(core::kMostExactValues))
                                          : tr("%Ln value(s)", nullptr, pluralCount(counts.values.size()));
    }
    number_->setText(number);
    note_->setText(note());
    emit loadedChanged();
}

QString CountsPanel::note() const
{
    if (isStopped_) {
        return tr("Stopped. Choose the field again to count it.");
    }
    if (ofListed_ == nullptr) {
        return tr("Counting…");
    }

    const core::CountTotals& totals = ofListed_->counts.totals;
    const core::ValueCounts& values = ofListed_->counts.byValue;
    const bool hasGaps = !totals.corruptPartitions.empty() || totals.unreadable || totals.unverified > 0;
    QString doubts = paragraphOf({
        hasGrown_ ? tr("The log has grown. Choose the field again to count its new records too.") : QString(),
        localized(core::approximateCountsNote(values)),
        hasGaps ? tr("Some data is corrupt or unreadable, so the counts may be wrong.") : QString(),
        totals.undecoded > 0 ? localized(core::undecodedValuesNote(totals.undecoded)) : QString(),
        localized(totals.uncommitted.note()),
        values.values.size() > CountsModel::kMostRows
            ? tr("The %1 most frequent are listed.").arg(formatCount(CountsModel::kMostRows))
            : QString(),
    });
    if (!doubts.isEmpty()) {
        return doubts;
    }
    if (totals.records == 0) {
        return tr("The list has no records.");
    }
    const bool canFilter = field_ && field_->kind != core::CountedField::Kind::Partition && !values.values.empty();
    return canFilter ? tr("Click a value to filter by it.") : QString();
}

void CountsPanel::retranslate()
{
    switch_->setTexts({tr("Fields"), tr("Counts")});
    //: between "Counts" and the name of a field
    of_->setText(tr("of"));
    setQuiet(of_, bodyFont());
    setQuiet(number_, secondaryFont());
    setQuiet(note_, secondaryFont());
    chooser_->setFixedHeight(scaled(24));
    chooser_->setAccessibleName(tr("Field to count by"));
    table_->setAccessibleName(tr("Counts"));
    fillChooser();
    showCounts();
}

} // namespace ui
