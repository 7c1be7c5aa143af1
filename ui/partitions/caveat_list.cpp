#include "ui/partitions/caveat_list.h"

#include <algorithm>

#include "core/health/model/log_answer.h"
#include "core/health/permission/permission_words.h"
#include "ui/document/document.h"
#include "ui/document/start_words.h"
#include "ui/document/verdict_words.h"
#include "ui/look/fonts.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/partitions/side_section.h"
#include "ui/partitions/step_list.h"

namespace ui {

namespace {

constexpr qsizetype kMostCaveats = 8;

/// Empty for a running broker, which has no startup ahead, and while a question leaves it open.
QString predictedStartup(const core::Assessment& assessment)
{
    const core::NextStartup& startup = assessment.verdict.startup;
    const bool isOpen = assessment.question != nullptr ||
                        std::ranges::any_of(assessment.verdict.incidents, &core::Incident::isQuestion);
    if (startup.outcome == core::NextStartup::Outcome::Unknown || assessment.coverage.live || isOpen) {
        return {};
    }
    return localized(core::sentence(CORE_TEXT("core", "%1."), {core::arg::text(startup.headline)}));
}

/// What the next startup does, what was not checked, and how the input was understood.
QStringList smallPrintOf(const core::Assessment& assessment, const Document& document, bool belowSizes)
{
    const core::Verdict& verdict = assessment.verdict;
    QStringList caveats{localized(assessment.onlyCopyNote)};

    // A hold takes the place of what was read in the bar.
    if (!belowSizes) {
        const auto [counted, read] = splitSentence(localized(assessment.summary));
        caveats << (startupWarning(document).isEmpty() ? predictedStartup(assessment) : read);
    }
    caveats << localizedAll(verdict.startup.notes) << localizedAll(verdict.notChecked).mid(0, kMostCaveats)
            << localized(document.glance().opened.takenAs);
    if (belowSizes) {
        caveats << localizedAll(verdict.scope);
    }
    caveats.removeAll(QString());
    caveats.removeDuplicates();
    return belowSizes && !caveats.isEmpty() ? QStringList{caveats.join(u' ')} : caveats;
}

} // namespace

QString startupWarning(const Document& document)
{
    const SharedAssessment assessment = document.assessment();
    if (assessment == nullptr || document.canGoUp()) {
        return {};
    }

    // As the title above a list of problems, leave to start would read as an all-clear.
    const bool isHeld = assessment->startPermission.state() == core::StartState::Unsafe;
    return isHeld ? localizedAll(core::shownPermission(*assessment)).value(0) : QString();
}

CaveatList::CaveatList(const ViewContext& context, QWidget* parent)
    : QWidget(parent)
    , context_(context)
{
    setObjectName(QStringLiteral("overview.caveats"));
    layColumn(this, {});
}

void CaveatList::refresh(bool belowSizes)
{
    discardSection(std::exchange(content_, nullptr));
    const SharedAssessment assessment = context_.document.assessment();
    if (assessment == nullptr) {
        return;
    }

    content_ = new QWidget(this);
    const int margin = scaled(belowSizes ? 12 : kSectionMargin);
    QBoxLayout* const column =
        layColumn(content_, {}, {margin, scaled(belowSizes ? 0 : 10), margin, scaled(8)}, scaled(6));
    if (!belowSizes) {
        addRequests(*assessment, *column);
    }
    for (const QString& caveat : smallPrintOf(*assessment, context_.document, belowSizes)) {
        QLabel* const label = plainLabel(caveat, content_);
        setQuiet(label, secondaryFont());
        column->addWidget(label);
    }
    layout()->addWidget(content_);
    content_->setVisible(column->count() > 0);
}

void CaveatList::addRequests(const core::Assessment& assessment, QBoxLayout& column)
{
    for (const core::Step& request : assessment.requests) {
        const auto asksTheSame = [&request](const core::LogAnswer& answer) {
            return answer.request && answer.request->command == request.command;
        };
        const bool isStep = std::ranges::count(assessment.steps, request.command, &core::Step::command) > 0;
        if (!isStep && std::ranges::none_of(core::shownAnswers(assessment.answers), asksTheSame)) {
            column.addWidget(plainLabel(localized(request.text), content_));
            column.addWidget(commandLine(request.command, content_));
        }
    }

    // `further` says what else could be checked. If only server logs or settings were opened (`onlyEvidence`), its
    // command collects the data files.
    if (const std::optional<core::Step>& further = assessment.further) {
        column.addWidget(plainLabel(localized(further->text), content_));
        if (assessment.coverage.onlyEvidence) {
            column.addWidget(commandLine(further->command, content_));
        }
        auto* const add = new QPushButton(tr("Add files…"), content_);
        connect(add, &QPushButton::clicked, context_.actions.action(QStringLiteral("file.addFiles")),
                &QAction::trigger);
        column.addWidget(add, 0, Qt::AlignLeft);
    }
}

} // namespace ui
