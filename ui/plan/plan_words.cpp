#include "ui/plan/plan_words.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

#include "core/diagnosis/headlines/source_question.h"
#include "core/diagnosis/offsets/affected_names.h"
#include "ui/document/names.h"
#include "ui/document/start_words.h"
#include "ui/widgets/error_words.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

using Verb = core::RepairRequest::Verb;
using StatementKind = PlanStatement::Kind;

class Say {
    Q_DECLARE_TR_FUNCTIONS(ui::Plan)
};

/// A translation has spaces around a name, which are wrong where Chinese words take its place.
QString withoutSpacesInChinese(QString text)
{
    static const QRegularExpression between(QStringLiteral(R"((?<=\p{Han}) (?=\p{Han}))"));
    return text.remove(between);
}

/// Leaves out the sentences that advise an option of the command line, unless nothing else is said.
QString withoutOptions(const QString& text)
{
    static const QRegularExpression option(QStringLiteral(R"((?<![A-Za-z0-9_/.-])--[a-z]{2})"));
    static const QRegularExpression sentenceEnd(QStringLiteral(R"((?<=[.?]) |(?<=[。？]))"));
    if (!text.contains(option)) {
        return text;
    }
    QStringList sentences = text.split(sentenceEnd, Qt::SkipEmptyParts);
    sentences.removeIf([](const QString& sentence) { return sentence.contains(option); });
    return sentences.isEmpty() ? text : paragraphOf(sentences);
}

QString recordsText(core::RecordCount total)
{
    return localized(core::recordsPhrase(total));
}

QString asSentenceStart(const QString& phrase)
{
    return phrase.left(1).toUpper() + phrase.mid(1);
}

/// The first few of many sentences. A statement has them all among its details.
QString firstSentences(QStringList sentences)
{
    constexpr qsizetype kMostSentences = 3;
    if (const qsizetype unsaid = sentences.size() - kMostSentences; unsaid > 1) {
        sentences.resize(kMostSentences);
        sentences.push_back(Say::tr("Show Details in More has %1 further lines.").arg(formatCount(unsaid)));
    }
    return paragraphOf(sentences);
}

// The heading.

QString planTitle(const PlanFacts& facts)
{
    if (facts.state == PlanState::Done) {
        return (facts.request.isCopy() ? Say::tr("The copy of %1 was written") : Say::tr("The repair of %1 is done"))
            .arg(facts.subject);
    }
    if (facts.state == PlanState::Failed && facts.planned.plan != nullptr) {
        return Say::tr("The change to %1 is incomplete").arg(facts.subject);
    }
    return facts.broker.isEmpty() ? Say::tr("Repair plan for %1").arg(facts.subject)
                                  : Say::tr("Repair plan for %1 on %2").arg(facts.subject, facts.broker);
}

QString whyNothingToDo(const PlanFacts& facts)
{
    if (!facts.planned.plan->steps.empty()) {
        return Say::tr("No file is selected.");
    }
    if (!facts.planned.balance->remaining.text.empty()) {
        return Say::tr("The records cannot be restored from these files alone.");
    }
    if (!facts.planned.plan->omissions.empty() || facts.planned.refusal) {
        return Say::tr("This plan changes nothing.");
    }
    switch (facts.request.verb) {
    case Verb::Rebuild:
        return Say::tr("All index files match their logs. There is nothing to rebuild.");
    case Verb::Recover:
        return Say::tr("The next startup would not change any files.");
    case Verb::Truncate:
        return Say::tr("This offset is at or past the log end offset. Nothing is removed.");
    case Verb::Salvage:
        return Say::tr("All batches are valid. There is nothing to skip.");
    case Verb::Clean:
        return Say::tr("There are no leftover files that are safe to delete.");
    default:
        return Say::tr(
            "No repair applies to these files. If there is a problem, the Overview has the steps to fix it.");
    }
}

QString purposeOfPlan(const PlanFacts& facts)
{
    switch (facts.request.verb) {
    case Verb::Rebuild:
        return facts.losesRecords() ? Say::tr("The rebuild replaces the only evidence of missing records.") : QString();
    case Verb::Recover:
        return Say::tr("The plan makes the changes that the broker would make at startup.");
    case Verb::Salvage:
        return Say::tr("The plan writes the valid batches to a copy.");
    case Verb::Place:
        return Say::tr("The copy replaces the original.");
    default:
        return {};
    }
}

QString whatFollowsThePlan(const PlanFacts& facts)
{
    if (facts.request.isCopy()) {
        return {};
    }
    if (!facts.leftToNextPlan.isEmpty()) {
        return Say::tr("This plan restores records from the copy, and a second one then repairs %1.")
            .arg(facts.leftToNextPlan);
    }
    return facts.broker.isEmpty()
               ? Say::tr("After the repair, Seglens checks the files again.")
               : Say::tr("After the repair, Seglens checks the files again, and says whether %1 can be started.")
                     .arg(facts.broker);
}

QString planSubtitle(const PlanFacts& facts)
{
    switch (facts.state) {
    case PlanState::Idle:
    case PlanState::Planning:
        return Say::tr("Reading the logs to determine the correct file contents.");
    case PlanState::Ready:
        return facts.hasWork() ? paragraphOf({purposeOfPlan(facts), Say::tr("Nothing has been written yet."),
                                              whatFollowsThePlan(facts)})
                               : whyNothingToDo(facts);
    case PlanState::Executing:
        return Say::tr("The files are being written.");
    case PlanState::Done:
        return facts.request.isCopy() ? Say::tr("The copy is in %1; %2 is unchanged.")
                                            .arg(escapedName(facts.planned.output), facts.subject)
                                      : Say::tr("This is the plan that was carried out.");
    case PlanState::Failed:
        return facts.planned.plan != nullptr ? Say::tr("Do not start the broker before you resume or undo the change.")
                                             : Say::tr("Nothing has been written.");
    }
    return {};
}

// The statements. One without a lead, a text and details is left out.

QStringList preflightTexts(const PlanFacts& facts, const std::function<bool(const core::PreflightLine&)>& isWanted)
{
    QStringList lines;
    for (const core::PreflightLine& line : facts.planned.checks.lines) {
        if (facts.state == PlanState::Ready && facts.hasWork() && isWanted(line)) {
            lines.push_back(inWindowTerms(localized(line.text)));
        }
    }
    lines.removeDuplicates(); // each log dir has its own
    return lines;
}

PlanStatement refusedStatement(const PlanFacts& facts)
{
    QStringList reasons = preflightTexts(facts, [](const core::PreflightLine& line) { return !line.ok; });
    if (facts.planned.refusal) {
        reasons.push_back(Say::tr("No plan: %1.").arg(reasonText(*facts.planned.refusal)));
    }
    if (!facts.failure.isEmpty()) {
        // A change that was refused at the last moment gives the reason of a check that fails now.
        reasons.removeIf([&facts](const QString& reason) { return facts.failure.contains(reason.chopped(1)); });
        reasons.prepend(facts.failure);
    }
    const bool hasStopped = facts.state == PlanState::Failed && facts.planned.plan != nullptr;
    return {.kind = StatementKind::Refused,
            .look = Look::Block,
            .caption = hasStopped ? Say::tr("Failed") : Say::tr("Refused"),
            .text = inWindowTerms(paragraphOf(reasons))};
}

PlanStatement lostStatement(const PlanFacts& facts)
{
    const core::PlanBalance& balance = *facts.planned.balance;
    const QStringList others = localizedAll(balance.otherLosses);
    PlanStatement lost{.kind = StatementKind::Lost,
                       .look = facts.losesRecords() ? Look::Loss : Look::Info,
                       .caption = Say::tr("Lost"),
                       .text = firstSentences(others),
                       .details = localizedAll(balance.lost.details) + others};
    const QString records = asSentenceStart(recordsText(balance.lost.records));
    if (!balance.lost.text.empty()) {
        lost.lead = Say::tr("%1:").arg(records);
        lost.text = paragraphOf({Say::tr("%1.").arg(localized(balance.lost.text)), lost.text});
    } else if (balance.lost.records.count() > 0) {
        lost.lead = Say::tr("%1.").arg(records);
    }
    return lost;
}

PlanStatement restoredStatement(const PlanFacts& facts)
{
    const core::BalanceItem& restored = facts.planned.balance->restored;
    const bool hasRecords = restored.records.count() > 0;
    return {.kind = StatementKind::Restored,
            .look = Look::Ok,
            .caption = facts.state == PlanState::Done ? Say::tr("Restored") : Say::tr("To restore"),
            .lead = hasRecords ? Say::tr("%1.").arg(asSentenceStart(recordsText(restored.records))) : QString(),
            .text = localized(restored.text),
            .details = localizedAll(restored.details)};
}

PlanStatement keptStatement(const PlanFacts& facts)
{
    const core::BalanceItem& kept = facts.planned.balance->kept;
    PlanStatement statement{.kind = StatementKind::Kept, .look = Look::Ok, .caption = Say::tr("Kept")};
    if (kept.records.count() == 0) {
        statement.text = facts.losesRecords() ? QString() : Say::tr("The repair discards no record.");
        return statement;
    }

    // A correction can give a batch other offsets than it seems to have.
    const QString records = recordsText(kept.records);
    if (!facts.planned.summary->corrections.empty() || facts.planned.balance->restored.records.count() > 0) {
        statement.lead = Say::tr("%1,").arg(records);
        statement.text = Say::tr("including the restored ones");
    } else {
        const bool isEverything = !facts.losesRecords() && facts.planned.balance->remainingOffsets.empty();
        statement.lead = (isEverything ? Say::tr("All %1,") : Say::tr("%1,")).arg(records);
        statement.text = Say::tr("at their present offsets");
    }
    statement.text = kept.text.empty() ? Say::tr("%1.").arg(statement.text)
                                       : Say::tr("%1: %2.").arg(statement.text, localized(kept.text));
    return statement;
}

/// What the summary knows of the records, and what a check of the simulated result finds.
PlanStatement remainsStatement(const PlanFacts& facts)
{
    const core::BalanceItem& remaining = facts.planned.balance->remaining;
    PlanStatement remains{.kind = StatementKind::Remains,
                          .look = Look::Loss,
                          .caption = Say::tr("Remains"),
                          .text = localized(remaining.text),
                          .details = localizedAll(remaining.details)};
    if (!facts.hasWork() && !remains.details.isEmpty()) { // there is no "after this plan"
        remains.text = paragraphOf({firstSentences(remains.details), localized(facts.planned.balance->doubt)});
    }
    if (!facts.outcome || !facts.hasWork()) {
        return remains;
    }
    if (!*facts.outcome) {
        remains.text = paragraphOf({remains.text, Say::tr("The result could not be checked.")});
        return remains;
    }

    const core::PlanOutcome& outcome = facts.outcome->value();
    if (remains.text.isEmpty() || outcome.verdict.startup.rating == core::Rating::Blocked) {
        const auto translate = [](const core::Text& text) { return localized(text).toStdString(); };
        // A second plan counts those records among its own losses, and a figure here would read as a further one.
        const bool countsDiscard = facts.leftToNextPlan.isEmpty();
        const QStringList left = localizedAll(core::remainingAfter(outcome, translate, countsDiscard));
        remains.text = inWindowTerms(paragraphOf(left + QStringList{remains.text}));
        remains.look = lookOf(outcome.rating());
    }
    return remains;
}

PlanStatement noteStatement(const PlanFacts& facts)
{
    QStringList warnings;
    bool warnsOfLoss = false;
    if (facts.planned.plan != nullptr) {
        for (const core::PlanOmission& omission : facts.planned.plan->omissions) {
            if (isWarning(omission) || omission.warnsOfLoss) {
                warnings.insert(omission.warnsOfLoss ? 0 : warnings.size(), inWindowTerms(localized(omission.why)));
                warnsOfLoss = warnsOfLoss || omission.warnsOfLoss;
            }
        }
    }
    warnings.removeDuplicates();
    const QStringList unverified = preflightTexts(facts, [](const auto& line) { return line.ok && line.unverified; });
    const QString first = firstSentences(warnings);
    return {.kind = StatementKind::Note,
            .look = warnsOfLoss ? Look::Loss : Look::Info,
            .caption = Say::tr("Note"),
            .text = paragraphOf(QStringList{facts.note, first} + unverified),
            .details = first == paragraphOf(warnings) ? QStringList() : warnings};
}

std::vector<PlanStatement> planStatements(const PlanFacts& facts)
{
    std::vector<PlanStatement> statements{refusedStatement(facts)};
    if (facts.state == PlanState::Ready) {
        statements.push_back({.kind = StatementKind::Question, .caption = Say::tr("Question"), .text = facts.question});
    }
    const bool hasPlan = facts.planned.plan != nullptr && facts.state != PlanState::Failed;
    if (hasPlan && facts.hasWork()) {
        statements.insert(statements.end(),
                          {lostStatement(facts), restoredStatement(facts), keptStatement(facts)});
    }
    if (hasPlan && facts.state != PlanState::Done) {
        statements.push_back(remainsStatement(facts));
        statements.push_back(noteStatement(facts));
    }
    statements.push_back(
        {.kind = StatementKind::Checked,
         .caption = Say::tr("Checked"),
         .details = preflightTexts(facts, [](const auto& line) { return line.ok && !line.unverified; })});

    std::erase_if(statements,
                  [](const PlanStatement& each) { return each.sentence().isEmpty() && each.details.isEmpty(); });
    return statements;
}

// The choices and the footer.

/// All replicas of a partition have the same name, so this also names the directory above.
QString nameOfCopy(const std::string& path)
{
    return escapedName(core::joinPath(core::lastName(core::parentPath(path)), core::lastName(path)));
}

void offerCopies(const PlanFacts& facts, std::map<PlanChoice, PlanOffer>& offers)
{
    const core::Text& advice = facts.planned.balance->copyAdvice;
    if (!advice.empty() && facts.planned.offered.empty()) {
        offers[PlanChoice::AddCopy] = {inWindowTerms(localized(advice)), Say::tr("Add a copy…")};
    } else if (!advice.empty()) {
        offers[PlanChoice::UseCopy] = {
            Say::tr("The open copy %1 may have the records.").arg(nameOfCopy(facts.planned.offered.front())),
            Say::tr("Use the copy")};
    }

    QStringList added;
    std::ranges::transform(facts.request.replicas, std::back_inserter(added), nameOfCopy);
    if (!added.isEmpty()) {
        const bool isKept = !facts.planned.summary->copies.empty(); // see kept_copies.h
        const QString label = isKept ? Say::tr("Added to this case: %1") : Say::tr("Added: %1");
        offers[PlanChoice::RemoveCopy] = {label.arg(added.join(QStringLiteral(", "))),
                                          added.size() == 1 ? Say::tr("Remove") : Say::tr("Remove the last")};
    }
}

QString readableLossText(const core::PlanBalance& balance)
{
    const int readable = pluralCount(static_cast<std::uint64_t>(balance.readableRecords));
    const QString count = Say::tr("%Ln lost record(s) are still readable, but unverified.", nullptr, readable);
    return readable > 0 ? paragraphOf({count, localized(core::partitionsWithoutExport(balance))})
                        : Say::tr("Some of the lost records may still be readable.");
}

std::map<PlanChoice, PlanOffer> planOffers(const PlanFacts& facts)
{
    std::map<PlanChoice, PlanOffer> offers;
    if (facts.state != PlanState::Ready) {
        return offers;
    }
    if (facts.answers != nullptr) { // the bar, which has them on other pages, is hidden here
        offers[PlanChoice::LiveCopy] = {Say::tr("Your answer to the question:"), localized(facts.answers->yes)};
        offers[PlanChoice::Crashed] = {.button = localized(facts.answers->no)};
    }

    const core::PlanBalance& balance = *facts.planned.balance;
    if (isStaged(facts.request)) {
        offerCopies(facts, offers);
    }
    if (isStaged(facts.request) && !facts.request.acceptLoss && (balance.canAcceptLoss || facts.isLossAdvised)) {
        const QString when = balance.copyAdvice.empty() ? Say::tr("The rest cannot be repaired without a loss.")
                                                        : Say::tr("If no copy has them:");
        offers[PlanChoice::AcceptLoss] = {when, Say::tr("Plan with the loss")};
    }
    if (balance.intactLoss && !facts.request.isCopy()) {
        offers[PlanChoice::Export] = {Say::tr("The plan discards intact records."), Say::tr("Export records…")};
    } else if (!balance.readableLosses.empty() && !facts.request.isCopy()) {
        offers[PlanChoice::Export] = {readableLossText(balance), Say::tr("Export records…")};
    }
    if (facts.request.isCopy() && facts.hasWork()) {
        offers[PlanChoice::ChooseFolder] = {
            Say::tr("The copy is written to %1.").arg(escapedName(facts.planned.output)), Say::tr("Folder…")};
    }
    if (facts.request.verb == Verb::Truncate) {
        offers[PlanChoice::ChooseOffset] = {
            Say::tr("The log is truncated at offset %1.").arg(formatOffset(facts.request.to.value)),
            Say::tr("Change offset…")};
    }
    return offers;
}

QString executeText(const PlanFacts& facts)
{
    const core::PlanBalance& balance = *facts.planned.balance;
    if (facts.request.isCopy()) {
        return Say::tr("Write copy");
    }
    if (balance.lost.records.count() > 0) {
        // A lossless repair only removes what a crash has left of records, as a start would.
        const bool discards = balance.discardsRecords && !facts.request.lossless;
        return (discards ? Say::tr("Discard %1 and repair") : Say::tr("Accept the loss of %1"))
            .arg(recordsText(balance.lost.records));
    }
    if (const std::size_t transactions = facts.planned.summary->transactions.size(); transactions > 0) {
        return Say::tr("Change %Ln transaction(s) and repair", nullptr, pluralCount(transactions));
    }
    if (facts.losesRecords()) {
        return Say::tr("Accept the loss and repair");
    }
    return balance.restored.records.count() > 0 ? Say::tr("Restore %1").arg(recordsText(balance.restored.records))
                                                : Say::tr("Change %Ln file(s)", nullptr, facts.steps);
}

std::map<PlanButton, QString> planButtons(const PlanFacts& facts)
{
    if (facts.state == PlanState::Executing) {
        return {{PlanButton::Stop, Say::tr("Stop")}};
    }
    const bool isAhead = facts.state == PlanState::Ready && facts.hasWork();
    std::map<PlanButton, QString> buttons;
    buttons[PlanButton::Cancel] = isAhead || facts.state == PlanState::Planning ? Say::tr("Cancel") : Say::tr("Close");
    if (isAhead) {
        buttons[PlanButton::CopyCommand] = Say::tr("Copy as command");
        buttons[PlanButton::Execute] = withoutSpacesInChinese(executeText(facts));
    } else if (!facts.sealed.isEmpty()) {
        buttons[PlanButton::Execute] = Say::tr("Repair");
    }

    const bool hasNoPlan = facts.state == PlanState::Failed && facts.planned.plan == nullptr && facts.sealed.isEmpty();
    if (hasNoPlan || (isAhead && facts.planned.checks.filesChanged)) {
        buttons[PlanButton::PlanAgain] = Say::tr("Plan again");
    }
    if (facts.state == PlanState::Done && facts.request.isCopy()) {
        buttons[PlanButton::Place] = Say::tr("Replace original…");
    } else if (facts.state == PlanState::Done) {
        buttons[PlanButton::Undo] = Say::tr("Undo…");
    }
    return buttons;
}

void wordBackup(const PlanFacts& facts, PlanContent& content)
{
    if (!facts.hasWork() || (facts.state != PlanState::Ready && facts.state != PlanState::Executing)) {
        return;
    }
    if (facts.request.isCopy()) {
        content.promise = Say::tr("%1 is not modified.").arg(facts.subject);
        return;
    }
    if (facts.steps == 0) {
        content.promiseRest = Say::tr("No files are changed. Later checks no longer count these offsets as a problem.");
        return;
    }

    content.promise = Say::tr("The old files are backed up first, and the repair can be undone");
    content.promiseRest = Say::tr("until the broker writes to them.");
    content.backup = Say::tr("Keeping them takes %1.").arg(formatBytes(facts.backupBytes));
}

/// Cuts each path down to its last two names, and adds the whole one to `paths`. A command stays as it must be typed.
void shortenPaths(QString& text, QStringList& paths)
{
    static const QRegularExpression command(QStringLiteral(R"((?<!/)\bseglens [a-z])"));
    static const QRegularExpression path(
        QStringLiteral(R"((?<![A-Za-z0-9_./-])(?:/[^\s/，。]+)+((?:/[^\s/，。]*[^\s/，。.,;:)]){2}))"));
    if (text.contains(command)) {
        return;
    }
    for (const QRegularExpressionMatch& match : path.globalMatch(text)) {
        paths.push_back(match.captured());
    }
    text.replace(path, QStringLiteral("…\\1"));
}

/// The whole paths are among the details.
void shortenPaths(PlanContent& content)
{
    for (PlanStatement& statement : content.statements) {
        shortenPaths(statement.text, statement.details);
    }
    PlanStatement paths{.kind = StatementKind::Checked, .caption = Say::tr("Folder")};
    shortenPaths(content.subtitle, paths.details);
    for (auto& [choice, offer] : content.offers) {
        shortenPaths(offer.sentence, paths.details);
    }
    if (!paths.details.isEmpty()) {
        content.statements.push_back(paths);
    }
}

} // namespace

bool PlanFacts::hasWork() const
{
    return steps > 0 || (planned.plan != nullptr && planned.plan->steps.empty() && !planned.plan->isEmpty());
}

bool PlanFacts::canExecute() const
{
    const std::vector<core::PreflightLine>& checks = planned.checks.lines;
    return state == PlanState::Ready && hasWork() && !checks.empty() &&
           std::ranges::all_of(checks, &core::PreflightLine::ok);
}

bool PlanFacts::losesRecords() const
{
    // As for a startup, bytes without a complete batch are no loss to consumers.
    const auto hasRecords = [](const core::LostRange& range) { return range.from < range.to || range.records > 0; };
    return planned.plan != nullptr &&
           (planned.balance->lost.records.count() > 0 || !planned.plan->transactions.empty() ||
            std::ranges::any_of(planned.plan->lost, hasRecords));
}

PlanContent wordPlan(const PlanFacts& facts)
{
    PlanContent content{.title = withoutSpacesInChinese(planTitle(facts)),
                        .subtitle = planSubtitle(facts),
                        .statements = planStatements(facts),
                        .offers = planOffers(facts),
                        .buttons = planButtons(facts),
                        .canExecute = facts.canExecute(),
                        .losesRecords = facts.losesRecords() && !facts.request.isCopy(),
                        .command = QString::fromStdString(facts.command)};
    if (!content.canExecute) {
        content.whyNotExecute = facts.sealed.isEmpty() ? refusedStatement(facts).text : facts.sealed;
    }
    wordBackup(facts, content);
    shortenPaths(content);
    return content;
}

bool isWarning(const core::PlanOmission& omission)
{
    return !omission.segment && omission.file.empty();
}

QString inWindowTerms(const QString& text)
{
    // A command with an option or a path is one to be typed, and stays as it is.
    static const QRegularExpression check(QStringLiteral(R"(seglens check(?! [-/A-Z]))"));
    static const QRegularExpression repair(QStringLiteral(R"(seglens repair(?! [-/A-Z]))"));
    QString said = withoutOptions(text);
    if (!said.contains(u"seglens ")) {
        return said;
    }
    said.replace(localizedSource(TR("Run seglens check for the steps that fix this.")),
                 Say::tr("Health and the Overview have the steps that fix this."));
    return withoutSpacesInChinese(said.replace(check, Say::tr("the check")).replace(repair, Say::tr("“Plan repair”")));
}

} // namespace ui
