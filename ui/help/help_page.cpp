// The page shows one text, the last of history_. load() decides what that text is:
//  - pasted log lines, or the path of a server log: the known messages in it become matches_, and check() compares
//    them with the open files to fill in diagnoses_;
//  - anything else is a topic of the manual or a search, which topicMarkdown() looks up.
// refresh() renders either as Markdown. Its links are topics, or "go:N" and "plan:N" for the diagnosis N.

#include "ui/help/help_page.h"

#include <QLineEdit>
#include <QTextBlock>
#include <QTextBrowser>
#include <QTextTable>

#include "core/diagnosis/check_case/assess.h"
#include "core/remedy/repair/planner/offered_repairs.h"
#include "core/report/manual/setting_lookup.h"
#include "core/report/ticket/markup.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"
#include "ui/document/navigator.h"
#include "ui/jobs/job_list.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/language.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

using DiagnosisState = core::Diagnosis::State;

std::string inWindowLanguage(const core::Text& text)
{
    return localized(text).toStdString();
}

core::Manual manualInWindowLanguage()
{
    return core::Manual(inWindowLanguage, currentLanguage() == QLatin1String("zh_CN"));
}

std::string linkTo(const core::ManualEntry& entry)
{
    return "[" + entry.title + "](" + entry.link + ")";
}

/// Nothing if the diagnosis does not lead to one file or partition.
std::optional<Selection> destinationOf(const core::Diagnosis& diagnosis)
{
    if (!diagnosis.findings.empty()) {
        return selectionOf(diagnosis.findings.front());
    }
    const core::LogPlace& place = diagnosis.place;
    if (!diagnosis.located || (place.dir.empty() && !core::isRootFile(core::parseFileName(place.file).kind))) {
        return std::nullopt;
    }
    return Selection{.dir = decodedName(place.dir), .file = decodedName(place.file), .segment = place.segment};
}

/// Qt's Markdown import ignores style sheets.
void applyManualStyle(QTextDocument& document)
{
    QTextCursor edit(&document);
    edit.beginEditBlock();
    for (QTextBlock block = document.begin(); block.isValid(); block = block.next()) {
        QTextBlockFormat format = block.blockFormat();
        format.setNonBreakableLines(false);
        if (format.headingLevel() > 0) {
            format.setTopMargin(scaled(format.headingLevel() < 4 ? 16 : 10));
            format.setBottomMargin(scaled(format.headingLevel() < 4 ? 6 : 0));
        } else {
            format.setTopMargin(scaled(5));
        }
        QTextCursor(block).setBlockFormat(format);
    }

    for (QTextFrame* frame : document.rootFrame()->childFrames()) {
        if (auto* table = qobject_cast<QTextTable*>(frame)) {
            QTextTableFormat format = table->format();
            format.setBorderCollapse(true);
            format.setBorderStyle(QTextFrameFormat::BorderStyle_Solid);
            format.setBorderBrush(Tints::current().color(Tint::Line));
            format.setCellSpacing(0);
            format.setCellPadding(scaled(4));
            table->setFormat(format);
        }
    }
    edit.endEditBlock();
}

struct CheckedLines {
    std::vector<core::Diagnosis> diagnoses;
    core::AdviceInCase inCase;
};

core::Result<CheckedLines> checkLines(std::span<const core::LogMatch> matches,
                                      const std::vector<core::Diagnosis>& unchecked, const core::Case& subject,
                                      const core::RunContext& context)
{
    ASSIGN_OR_RETURN(const auto diagnoses, core::diagnose(unchecked, subject, context));
    core::AdviceInCase inCase;
    if (core::needsPermission(matches, diagnoses)) {
        inCase = core::AdviceInCase(core::assessForStart(subject, context));
    }
    return CheckedLines{diagnoses, inCase};
}

} // namespace

HelpPage::HelpPage(QWidget* parent)
    : QDockWidget(parent)
    , search_(new QLineEdit(this))
    , back_(newIconButton(this, "back", "help.back",
                          [this] {
                              history_.removeLast();
                              search_->clear();
                              load();
                          }))
    , contents_(newIconButton(this, "log", "help.contents", [this] { explain({}); }))
    , float_(newIconButton(this, "float", "help.float", [this] { toggleFloating(); }))
    , close_(newIconButton(this, "close", "help.close", [this] { close(); }))
    , browser_(new QTextBrowser(this))
    , plan_(newButton(this, "help.plan", [this] { goTo(worst_, true); }))
    , manual_(manualInWindowLanguage())
{
    setObjectName(QStringLiteral("help"));
    search_->setObjectName(QStringLiteral("help.search"));
    plan_->setProperty("primary", true);
    browser_->setOpenLinks(false);
    browser_->setFrameShape(QFrame::NoFrame);
    browser_->document()->setDocumentMargin(14);
    setFocusProxy(browser_);

    setTitleBarWidget(new QWidget(this));
    layRow(titleBarWidget(), {back_, contents_, {search_, 1}, float_, close_}, {4, 4, 4, 4}, 2);
    auto* body = new QWidget(this);
    body->setMinimumWidth(340);
    layColumn(body, {{browser_, 1}, {plan_, 0, Qt::AlignHCenter}}, {0, 0, 0, 6}, kUsualSpacing);
    setWidget(body);

    connect(search_, &QLineEdit::textEdited, this, [this](const QString& words) {
        history_ = QStringList{QString(), words.trimmed()};
        load();
    });
    connect(browser_, &QTextBrowser::anchorClicked, this, &HelpPage::follow);
    retranslate();
    onEvent(this, {QEvent::LanguageChange}, [this] {
        manual_ = manualInWindowLanguage();
        retranslate();
        refresh();
    });
    onEvent(this, {QEvent::PaletteChange, QEvent::FontChange}, [this] { refresh(); });
}

void HelpPage::toggleFloating()
{
    setFloating(!isFloating());
    if (isFloating()) {
        QRect place(0, 0, std::min(scaled(820), parentWidget()->width()), parentWidget()->height() * 9 / 10);
        place.moveCenter(parentWidget()->geometry().center());
        setGeometry(place);
    }
}

void HelpPage::setContext(const ViewContext* context)
{
    context_ = context;
    destination_.reset();
    if (context_ != nullptr) {
        // After a repair or a reload the diagnosis may no longer hold.
        connect(&context_->document, &Document::settingsReady, this, [this] {
            if (destination_) {
                arrive();
            } else if (!matches_.empty()) {
                setMatches(matches_, navigate_);
            }
        });
    }
    setMatches(matches_, true);
}

void HelpPage::focusSearch()
{
    search_->setFocus(Qt::ShortcutFocusReason);
    search_->selectAll();
}

void HelpPage::explain(const QString& what)
{
    if (history_.last() != what.trimmed()) {
        history_.push_back(what.trimmed());
    }
    search_->clear();
    show();
    setFocus();
    load();
}

QString HelpPage::text() const
{
    return browser_->toPlainText();
}

void HelpPage::load()
{
    const std::string what = history_.last().toStdString();
    scan_.reset();
    setMatches(core::scanPastedText(what), true);
    if (!matches_.empty() || !what.starts_with('/') || !manual_.find(what).empty()) {
        return;
    }

    // Only an absolute path that names nothing in the manual is left.
    status_ = tr("Reading the log file…");
    scan_ = std::make_unique<Job<std::vector<core::LogMatch>>>(
        status_, [what](const core::RunContext& context) { return core::scanLogFile(what, context); });
    scan_->allowGivingUp();
    JobList::watch(scan_.get(), *this);
    connect(scan_.get(), &JobHandle::finished, this, [this] {
        const auto& scanned = scan_->outcome();
        if (scanned) {
            setMatches(scanned.value(), true);
        } else {
            status_ = localized(scanned.error().message());
            refresh();
        }
    });
    refresh();
}

void HelpPage::setMatches(std::vector<core::LogMatch> matches, bool navigate)
{
    ++generation_;
    matches_ = std::move(matches);
    diagnoses_ = core::diagnosesOf(matches_);
    inCase_ = {};
    navigate_ = navigate;
    worst_ = 0;
    status_.clear();
    if (!matches_.empty() && context_ != nullptr && context_->document.hasSettings() && !isHidden()) {
        check();
    }
    refresh();
}

void HelpPage::check()
{
    Document& document = context_->document;
    core::CaseInput input = document.input();
    const bool widens = document.canGoUp() && !document.isLogDir();
    if (widens) { // the message may be about another partition
        input.opened.what = core::Opened::What::LogDir;
        input.opened.partitionDir.clear();
    }

    status_ = tr("Checking the files…");
    inCase_.fixes.gate = core::AdviceGate::Conditional; // until the files have told
    Jobs::of(document).run<CheckedLines>(
        this, QStringLiteral("diagnosis"), status_,
        [matches = matches_, diagnoses = diagnoses_, input, widens,
         subject = document.subject()](const core::RunContext& context) {
            return checkLines(matches, diagnoses, widens ? subject->showing(input) : *subject, context);
        },
        [this, generation = generation_](const core::Result<CheckedLines>& result) {
            if (generation != generation_) {
                return;
            }
            status_ = result ? QString() : localized(result.error().message());
            if (result) {
                diagnoses_ = result.value().diagnoses;
                inCase_ = result.value().inCase;
            }
            const auto confirmed = std::ranges::find(diagnoses_, DiagnosisState::Confirmed, &core::Diagnosis::state);
            worst_ = confirmed == diagnoses_.end() ? 0 : static_cast<std::size_t>(confirmed - diagnoses_.begin());
            refresh();
            if (std::exchange(navigate_, false)) {
                goTo(worst_, false);
            }
        });
}

std::optional<core::RepairRequest> HelpPage::repairFor(const core::Diagnosis& diagnosis) const
{
    // A prediction shows simulated files, which cannot be repaired.
    if (context_ == nullptr || context_->document.isPrediction() || diagnosis.findings.empty()) {
        return {};
    }
    const core::Finding& finding = diagnosis.findings.front();
    const auto preallocated = [](const core::Finding& each) { return each.has(core::Trait::Preallocated); };
    if (diagnosis.state == DiagnosisState::Informational && diagnosis.place.segment &&
        std::ranges::any_of(diagnosis.findings, preallocated)) {
        // The zeros are normal, but old brokers reject them, and a rebuild removes them.
        core::RepairRequest request;
        request.rebuild.segments = {*diagnosis.place.segment};
        return request;
    }

    const bool inPartition = core::parsePartitionDirName(finding.dir) || context_->document.partition() != nullptr;
    if (diagnosis.state != DiagnosisState::Confirmed || !inPartition || !core::canPlan(finding)) {
        return {};
    }
    return core::RepairRequest{.verb = core::RepairRequest::Verb::Findings, .ids = {finding.id}};
}

void HelpPage::goTo(std::size_t diagnosis, bool plan)
{
    const auto place = diagnosis < diagnoses_.size() ? destinationOf(diagnoses_[diagnosis]) : std::nullopt;
    if (!place || context_ == nullptr || !context_->document.hasGlance()) {
        return;
    }

    destination_ = Destination{*place, plan ? repairFor(diagnoses_[diagnosis]) : std::nullopt};
    Document& document = context_->document;
    if (place->dir.isEmpty() || place->dir == decodedName(document.glance().opened.partitionDir)) {
        arrive();
    } else {
        document.openPartition(place->dir); // arrive() follows when its settings are ready
    }
}

void HelpPage::arrive()
{
    const Destination destination = *std::exchange(destination_, std::nullopt);
    context_->pages.show(QStringLiteral("health"));
    context_->selection.select(destination.place, this);
    if (const std::optional<core::RepairRequest>& repair = destination.repair) {
        hide(); // the plan needs the width
        if (repair->ids.empty()) {
            context_->pages.planRepair(*repair);
        } else {
            context_->pages.planFix(*repair->ids.begin());
        }
    }
}

void HelpPage::follow(const QUrl& link)
{
    if (link.scheme().isEmpty()) {
        explain(link.toString());
    } else {
        goTo(link.path().toULong(), link.scheme() == QLatin1String("plan"));
    }
}

std::string HelpPage::topicMarkdown() const
{
    const std::string what = history_.last().toStdString();
    const char* contents = currentLanguage() == QLatin1String("zh_CN") ? "README.zh_CN.md" : "README.md";
    const std::string topic = what.empty() ? contents : what;
    const bool isTyped = !search_->text().isEmpty(); // otherwise F1 or a link has asked for a whole section
    const std::vector<core::ManualEntry> entries = isTyped ? manual_.explain(topic) : manual_.find(topic);
    std::string markdown;
    for (const core::ManualEntry& entry : entries) {
        markdown += entry.markdown + "\n";
    }

    // The entry of a Kafka setting also says which value applies to the open partition.
    const auto partition =
        context_ != nullptr && context_->document.hasSettings() ? context_->document.partition() : nullptr;
    if (const auto names = core::settingNamesOf(entries); !names.empty() && partition != nullptr) {
        const core::EffectiveSetting setting =
            core::lookUpSetting(names, partition->dir, context_->document.settings());
        markdown += core::markdownEscaped(inWindowLanguage(core::sentenceOf(setting))) + "\n\n";
    }

    // A single section gets a link to its page above it.
    if (entries.size() == 1 && entries[0].link.find('#') != std::string::npos) {
        const std::string page = entries[0].link.substr(0, entries[0].link.find('#'));
        markdown.insert(0, linkTo(manual_.find(page).at(0)) + "\n\n");
    }

    if (entries.empty() || isTyped) {
        std::string hits;
        for (const core::ManualEntry& hit : manual_.search(what)) {
            hits += "- " + linkTo(hit) + "\n";
        }
        markdown += hits.empty() ? hits : "## " + tr("Search results").toStdString() + "\n\n" + hits;
    }
    // While the user types a search, its results are answer enough. Text that explain() got is called unrecognised even
    // if a search finds some of its words.
    if (markdown.empty() || (entries.empty() && !isTyped)) {
        markdown.insert(
            0, tr("Not recognised. This matches no known storage error and no entry in the manual.").toStdString() +
                   "\n\n");
    }
    return markdown;
}

void HelpPage::refresh()
{
    const auto linksOf = [this](std::size_t index) {
        QString links;
        if (destinationOf(diagnoses_[index])) {
            links = QStringLiteral("[%1](go:%2)").arg(tr("Go to the file")).arg(index);
        }
        // The repair of the worst diagnosis has the button below the text.
        if (index != worst_ && repairFor(diagnoses_[index])) {
            links += QStringLiteral(" · [%1](plan:%2)").arg(tr("Plan repair…")).arg(index);
        }
        return links.toStdString() + "\n\n";
    };
    std::string markdown = core::matchesMarkdown(matches_, diagnoses_, inWindowLanguage, linksOf, {}, inCase_.fixes);
    markdown += inCase_.permissionMarkdown(inWindowLanguage);
    markdown += core::markdownEscaped(status_.toStdString());
    if (markdown.empty()) {
        markdown = topicMarkdown();
    } else if (context_ == nullptr && !matches_.empty()) {
        markdown += tr("Open the log directory to check its files.").toStdString();
    }

    browser_->setMarkdown(QString::fromStdString(narrow_ ? core::withStackedTables(markdown) : markdown));
    applyManualStyle(*browser_->document());
    back_->setEnabled(history_.size() > 1);

    const auto repair = diagnoses_.empty() ? std::nullopt : repairFor(diagnoses_[worst_]);
    const bool rebuild = repair && repair->verb == core::RepairRequest::Verb::Rebuild;
    plan_->setText(rebuild ? tr("Plan rebuild…") : tr("Plan repair…"));
    plan_->setVisible(repair.has_value());
}

void HelpPage::retranslate()
{
    setWindowTitle(tr("Manual"));
    browser_->setAccessibleName(windowTitle());
    search_->setPlaceholderText(tr("Search, or paste a log line"));
    search_->setAccessibleName(search_->placeholderText());
    setName(back_, tr("Back"));
    setName(contents_, tr("Contents"));
    setName(float_, tr("Detach or dock the manual"));
    setName(close_, tr("Close"));
}

void HelpPage::resizeEvent(QResizeEvent* event)
{
    QDockWidget::resizeEvent(event);
    if (const bool narrow = width() < scaled(600); narrow != std::exchange(narrow_, narrow)) {
        refresh();
    }
}

} // namespace ui
