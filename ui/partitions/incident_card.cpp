// A card in the Overview's list of incidents. The assessment is the whole answer of a check, a finding is one of its
// results, and an incident is the findings that have one cause. The same incident can occur in several partitions:
// `first` is the occurrence that the card shows, and `repeats` has the causes of the others. Like `first.cause` and
// `findings`, these are indexes into the assessment's findings. `inferred` means that the files do not prove it.
//
// The body is built when the card is first unfolded: the proof (`why`), the other partitions, a row of links, a picture
// of the replicas, the steps for the user, and the events in the server logs. A link opens a page of a replica with
// SelectionModel::visit().

#include "ui/partitions/incident_card.h"

#include <QAbstractButton>
#include <QBoxLayout>
#include <QLabel>
#include <QPainter>

#include <unordered_set>

#include "core/health/incident_text.h"
#include "core/health/model/log_answer.h"
#include "core/health/problem_order.h"
#include "core/health/replicas/replica_findings.h"
#include "core/health/replicas/replica_survey.h"
#include "core/io/path.h"
#include "core/report/ticket/report_damage.h"
#include "ui/document/document.h"
#include "ui/document/names.h"
#include "ui/document/navigator.h"
#include "ui/document/selection.h"
#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/help_topic.h"
#include "ui/look/icons.h"
#include "ui/look/link_button.h"
#include "ui/look/style_paint.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/partitions/log_events.h"
#include "ui/partitions/side_section.h"
#include "ui/partitions/step_list.h"
#include "ui/sheets/sheet_parts.h"
#include "ui/timeline/range_rows.h"

namespace ui {

namespace {

constexpr int kIncidentIndent = 43;

/// The part of a card that is always shown.
class IncidentHeader : public QAbstractButton {
public:
    IncidentHeader(const core::CaseIncident& incident, QWidget* parent)
        : QAbstractButton(parent)
        , look_(lookOf(incident.first.severity))
    {
        const QString banner = localized(core::labelOf(incident.first).banner);
        const bool saysInferred = incident.inferred && !incident.first.isQuestion;
        QLabel* const caption = plainLabel(saysInferred ? IncidentCard::tr("%1 (inferred)").arg(banner) : banner, this);
        setInk(caption, Tints::current().foreground(look_));
        caption->setFont(bold(smallFont()));
        QLabel* const title = plainLabel(localized(incident.title), this);
        title->setFont(bold(bodyFont()));

        auto* const column = layColumn(this, {}, {scaled(kIncidentIndent), scaled(11), scaled(40), scaled(11)}, 1);
        for (QLabel* const label : {caption, title}) {
            label->setAttribute(Qt::WA_TransparentForMouseEvents);
            label->setFocusPolicy(Qt::NoFocus);
            column->addWidget(label);
        }

        setCheckable(true);
        setCursor(Qt::PointingHandCursor);
        setFocusPolicy(Qt::TabFocus);
        setAccessibleName(caption->text() + u' ' + title->text());
        // The glyph is enough for a mild incident that the files prove.
        caption->setVisible(incident.first.harm.kind != core::ProblemHarm::Other || incident.inferred ||
                            incident.first.isQuestion);
    }

protected:
    void paintEvent(QPaintEvent*) override
    {
        const Tints tints = Tints::current();
        QPainter painter(this);
        const int side = scaled(16);
        const int middle = scaled(20); // of the first line
        painter.drawPixmap(scaled(kSectionMargin), middle - side / 2, glyph(look_, side, devicePixelRatioF()));
        drawChevron(&painter, QPointF(width() - scaled(23), middle), isChecked() ? Qt::UpArrow : Qt::DownArrow,
                    tints.color(Tint::Text2), scaled(5));
        if (hasFocus() && window()->testAttribute(Qt::WA_KeyboardFocusChange)) {
            drawFocus(&painter, rect(), false);
        }
    }

private:
    Look look_;
};

constexpr std::size_t kMostListedFindings = 20;

} // namespace

IncidentCard::IncidentCard(const ViewContext& context, std::shared_ptr<const core::Assessment> assessment,
                           const core::CaseIncident& incident, std::vector<core::Step> steps, QWidget* parent)
    : QWidget(parent)
    , context_(context)
    , assessment_(std::move(assessment))
    , incident_(incident)
    , steps_(std::move(steps))
    , header_(new IncidentHeader(incident, this))
{
    setHelpTopic(this, QString::fromStdString(finding(incident.first.cause).id));
    layColumn(this, {header_}, {0, 0, 0, 1});
    connect(header_, &QAbstractButton::toggled, this, &IncidentCard::setUnfolded);
}

void IncidentCard::setUnfolded(bool unfolded)
{
    header_->setChecked(unfolded);
    if (unfolded && body_ == nullptr) {
        makeBody();
    }
    if (body_ != nullptr) {
        body_->setVisible(unfolded);
    }
    update();
}

QAbstractButton* IncidentCard::place() const
{
    if (!header_->isChecked()) {
        return nullptr;
    }
    auto* const file = findChild<QAbstractButton*>(QStringLiteral("incident.place"));
    return file != nullptr ? file : findChild<QAbstractButton*>(QStringLiteral("incident.replicas"));
}

void IncidentCard::makeBody()
{
    body_ = new QWidget(this);
    layout()->addWidget(body_);
    auto* const column =
        layColumn(body_, {}, {scaled(kIncidentIndent), 0, scaled(kSectionMargin), scaled(12)}, scaled(5));
    if (!incident_.why.empty()) {
        column->addWidget(plainLabel(joined(incident_.why), body_));
    }
    addOtherPartitions(*column);
    QBoxLayout* const links = addLinks(*column);
    addReplicas(*column, *links);
    if (!steps_.empty()) {
        column->addWidget(new StepList(context_, assessment_, steps_, &incident_, body_));
    }
    addEvents(*column);

    // New widgets come last in the window's tab order, but these belong after the header.
    QWidget* previous = header_;
    for (QAbstractButton* const button : body_->findChildren<QAbstractButton*>()) {
        setTabOrder(std::exchange(previous, button), button);
    }
}

/// Names the other partitions in which the same incident occurs.
void IncidentCard::addOtherPartitions(QBoxLayout& column)
{
    const core::Finding& cause = finding(incident_.first.cause);
    // The card's own partition is not named again, and the empty name is that of findings without a partition.
    std::unordered_set<std::string> seen{core::lastName(cause.partition()), {}};
    std::vector<core::Text> others;
    for (const std::size_t i : incident_.repeats) {
        if (const std::string name = core::lastName(finding(i).partition()); seen.insert(name).second) {
            const bool named = others.size() <= kMostListedFindings; // the rest is only counted
            others.push_back(named ? core::sentence("%1", {core::arg::path(name)}) : core::Text());
        }
    }
    if (!others.empty()) {
        const core::Text list = core::listPhrase(others, kMostListedFindings);
        column.addWidget(
            plainLabel(localized(core::sentence(CORE_TEXT("core", "Also in %1."), {core::arg::text(list)})), body_));
    }
}

/// Adds a row of links and returns it: to the file of the cause, to its explanation, and to the other findings.
QBoxLayout* IncidentCard::addLinks(QBoxLayout& column)
{
    const core::Finding& cause = finding(incident_.first.cause);
    auto* const links = new QHBoxLayout;
    column.addLayout(links);
    if (QWidget* const place = placeLink(cause)) {
        links->addWidget(place);
    }

    auto* const explain = new LinkButton(body_, QString::fromStdString(cause.id));
    explain->setToolTip(tr("Explain"));
    explain->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed); // only the path is shortened
    connect(explain, &LinkButton::clicked, this, [this] { showHelp(this, helpTopicOf(this)); });
    links->addWidget(explain);

    if (incident_.findings.size() > 1) {
        auto* const more =
            new LinkButton(body_, tr("%Ln finding(s)", nullptr, static_cast<int>(incident_.findings.size())));
        more->setObjectName(QStringLiteral("incident.findings"));
        more->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
        links->addWidget(more);
        connect(more, &LinkButton::clicked, this, [this, target = &column, more, position = column.count()] {
            listFindings(*target, position);
            more->hide();
        });
    }
    links->addStretch(1);
    return links;
}

/// Null if the finding is about no file that can be shown.
QWidget* IncidentCard::placeLink(const core::Finding& finding)
{
    const CaseReplica* const replica = context_.document.caseMap().replicaOf(finding);
    // There is no replica if the finding is about a broker. A foreign directory has no segments and cannot be opened.
    const bool opens = replica != nullptr && !replica->foreign;
    const bool ofRoot = finding.dir.empty() && core::isRootFile(core::parseFileName(core::lastName(finding.file)).kind);
    if (!opens && !ofRoot) {
        return nullptr;
    }

    QString text = escapedName(finding.file.empty() ? finding.dir : core::joinPath(finding.dir, finding.file));
    if (!finding.places.empty()) {
        text = tr("%1, position %2").arg(text, formatCount(finding.places.front().filePos));
    }
    auto* const link = new LinkButton(body_, text);
    link->setObjectName(QStringLiteral("incident.place"));
    link->setToolTip(literalToolTip(text));

    // A file in the root of the log directory is shown as bytes. Any other opens the Health page of its replica.
    Selection place = selectionOf(finding, 0, assessment_->findings);
    if (ofRoot) {
        connect(link, &LinkButton::clicked, this, [this, place] {
            context_.selection.select(place, this);
            context_.pages.show(QStringLiteral("bytes"));
        });
    } else {
        place.dir = decodedName(replica->name);
        connect(link, &LinkButton::clicked, this,
                [this, dir = decodedName(replica->dir), at = finding.dir.empty() ? Selection{} : place] {
                    context_.selection.visit(dir, at, QStringLiteral("health"));
                });
    }
    return link;
}

void IncidentCard::listFindings(QBoxLayout& column, int position)
{
    // The first finding is the cause, which the card shows already.
    for (const std::size_t i :
         std::span(incident_.findings).subspan(1).first(std::min(incident_.findings.size() - 1, kMostListedFindings))) {
        QLabel* const sentence = plainLabel(localized(finding(i).sentence), body_);
        setQuiet(sentence, bodyFont());
        column.insertWidget(position++, sentence);
        if (QWidget* const place = placeLink(finding(i))) {
            column.insertWidget(position++, place);
        }
    }
}

/// Adds a picture of the replicas, if the check has compared those of this partition.
void IncidentCard::addReplicas(QBoxLayout& column, QBoxLayout& links)
{
    const core::Finding& cause = finding(incident_.first.cause);
    const std::string name = core::lastName(cause.partition());
    // The assessment keeps a comparison only for partitions whose replicas lack offsets or have diverged.
    const auto survey = std::ranges::find(assessment_->replicas, name,
                                          [](const core::SurveyedPartition& each) { return each.partition.name; });
    const auto& all = context_.document.caseMap().replicas;
    const CaseReplica* const own = context_.document.caseMap().replicaOf(cause);
    // The link opens the replica of the cause. If that has no directory, any other replica of the partition will do.
    const auto any = std::ranges::find(all, name, &CaseReplica::name);
    if (survey == assessment_->replicas.end() || any == all.end() || !core::isProblem(cause)) {
        return;
    }

    std::vector<RangeRows::Row> rows;
    for (core::TimelineRow& log : core::comparedRows(*survey, assessment_->accounts)) {
        rows.push_back({std::move(log)});
    }
    auto* const picture = new RangeRows(body_);
    picture->setRows(std::move(rows));
    column.addWidget(picture);

    auto* const open = new LinkButton(body_, tr("Open %1").arg(escapedName(name)));
    open->setObjectName(QStringLiteral("incident.replicas"));
    open->setFixedWidth(std::min(open->sizeHint().width(), scaled(170)));
    links.addWidget(open);
    connect(open, &LinkButton::clicked, this, [this, dir = decodedName((own != nullptr ? *own : *any).dir)] {
        context_.selection.visit(dir, {}, QStringLiteral("replicas"));
    });
}

/// The starts, stops and errors of the brokers belong to an incident that a log names, or that a stop can have caused.
void IncidentCard::addEvents(QBoxLayout& column)
{
    const auto isLogged = [this](std::size_t i) { return finding(i).has(core::Trait::Logged); };
    const bool answersLine = std::ranges::count(assessment_->answers, incident_.index, &core::LogAnswer::incident) > 0;
    const bool isOutageOrLoss = core::isAtLeast(incident_.first.severity, core::Severity::Loss);
    const bool hasEvents = isOutageOrLoss || answersLine || std::ranges::any_of(incident_.findings, isLogged);
    if (incident_.first.kind != core::Incident::Kind::Problem || !hasEvents) {
        return;
    }

    // The other replicas of a partition take part in its story.
    const CaseMap& map = context_.document.caseMap();
    const std::string partition = core::lastName(finding(incident_.first.cause).partition());
    std::set<std::size_t> brokers;
    for (const CaseReplica& replica : map.replicas) {
        if (replica.name == partition) {
            brokers.insert(replica.broker);
        }
    }
    for (std::size_t broker = 0; broker < map.brokers.size(); ++broker) {
        const auto isOnBroker = [&](std::size_t i) {
            return std::ranges::count(map.brokers[broker].logDirs, finding(i).logDir) > 0;
        };
        if (std::ranges::any_of(incident_.findings, isOnBroker)) {
            brokers.insert(broker);
        }
    }

    auto* const events = new LogEvents(body_);
    events->setStories(storiesOfBrokers(context_.document, brokers));
    column.addWidget(events);

    // If the steps follow below all cards, the events would push them out of view, so they wait for a click.
    if (steps_.empty() && !events->isHidden()) {
        events->hide();
        auto* const unfold = new LinkButton(body_, events->accessibleName());
        unfold->setObjectName(QStringLiteral("incident.events"));
        column.addWidget(unfold);
        connect(unfold, &LinkButton::clicked, events, &QWidget::show);
        connect(unfold, &LinkButton::clicked, unfold, &QWidget::hide);
    }
}

void IncidentCard::paintEvent(QPaintEvent*)
{
    const Tints tints = Tints::current();
    QPainter painter(this);
    painter.fillRect(0, height() - 1, width(), 1, tints.color(Tint::Line));
    if (header_->isChecked()) {
        painter.fillRect(0, 0, scaled(3), height() - 1, tints.color(Tint::Accent));
    }
}

} // namespace ui
