// What the verdict bar says: each rule, and that it only sharpens while reading.

#include <QtTest>

#include "core/base/paragraph.h"
#include "core/diagnosis/answer/brief.h"
#include "core/diagnosis/answer_types/repair_command.h"
#include "core/diagnosis/incidents/recommendation.h"
#include "ui/document/start_words.h"
#include "ui/widgets/language.h"

using namespace ui;
using namespace Qt::StringLiterals;
using core::Advice;
using core::BrokerEffect;
using core::Severity;
using Button = core::BriefOffer;

namespace {

core::Finding finding(Severity severity, BrokerEffect effect = BrokerEffect::LeavesIt)
{
    core::Finding made;
    made.id = "batch-crc-mismatch";
    made.segment = core::Offset{1700};
    made.repair.verb = core::RepairVerb::Salvage;
    made.severity = severity;
    made.effect = effect;
    made.harmless = effect == BrokerEffect::Normal;
    made.dir = "orders-3";
    made.file = "00000000000000000000.log";
    made.sentence = {{"The file is odd."}, {}, {}};
    return made;
}

core::Finding rebuildable(const char* file)
{
    core::Finding made = finding(Severity::Wrong, BrokerEffect::DoesNotNotice);
    made.file = file;
    made.repair.verb = core::RepairVerb::RebuildIndexes;
    made.repair.automatic = true;
    return made;
}

core::Coverage coverageOf(bool checking, bool live)
{
    using Progress = core::Coverage::Progress;
    core::Coverage coverage{.progress = checking ? Progress::Reading : Progress::Done, .live = live};
    coverage.startKnown = true;
    return coverage;
}

core::Brief words(const std::vector<core::Finding>& findings, bool checking = false, bool live = false,
                  const std::vector<core::Step>& steps = {})
{
    const core::Coverage coverage = coverageOf(checking, live);
    return core::briefOf(core::verdictOf(findings, {.known = true}, coverage), coverage, steps);
}

StartWords startOf(const std::vector<core::Finding>& findings)
{
    return wordStart(core::verdictOf(findings, {.known = true}, coverageOf(false, false)).startup);
}

QString shown(const core::Text& text)
{
    return QString::fromStdString(core::english(text));
}

/// What JSON calls the action.
core::Recommendation actionOf(const std::vector<core::Finding>& findings, bool live = false)
{
    core::Assessment assessment;
    assessment.findings = findings;
    assessment.coverage = coverageOf(false, live);
    assessment.steps = {core::Step(core::Action{.kind = core::StepSpec::Start})};
    assessment.startPermission.brokers = {{.ownStartup = {core::StartState::Safe}, .peers = {core::StartState::Safe}}};
    return core::recommendationOf(assessment, [](const core::Finding& each) { return each.repair.how; });
}

} // namespace

class TestShellVerdict : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { ui::setLanguage(u"en"_s); }
    void nothingIsWrong();
    void noStartupIsPredictedForSegmentsThatWereNotSent()
    {
        core::Finding unsent = finding(Severity::Info);
        unsent.id = "segments-not-sent";
        QVERIFY(startOf({finding(Severity::Loss)}).headline.startsWith(u"This log will load"));
        QCOMPARE(startOf({finding(Severity::Loss), unsent}).headline, u"The next startup is unknown"_s);
    }
    void stillChecking();
    void worstClassAndCount();
    void detailsAreAtMostTwo();
    void rules_data();
    void rules();
    void rebuildCountsFiles();
    void theButtonFollowsTheSteps();
    void endedEarly();
    void noRepairIsAdvisedWithoutAFix();
};

void TestShellVerdict::nothingIsWrong()
{
    const core::Brief said = words({});
    QCOMPARE(lookOf(said.rating), Look::Ok);
    QCOMPARE(shown(said.headline.whole()), u"No problems found"_s);
    QCOMPARE(shown(said.advice), u"Nothing to do"_s);
    QCOMPARE(startOf({}).look, Look::Ok);
    QVERIFY(said.notChecked.empty());
    QVERIFY(!said.hasFinding);
    // What is normal changes nothing.
    core::Finding normal = finding(Severity::Info);
    normal.harmless = true;
    QCOMPARE(shown(words({normal}).headline.whole()), u"No problems found"_s);
}

void TestShellVerdict::stillChecking()
{
    QCOMPARE(shown(words({}, true).headline.whole()), u"No problems found so far"_s);
    QCOMPARE(shown(words({}, true).advice), u"The check is still running"_s);
    const core::Brief said = words({finding(Severity::Wrong)}, true);
    QVERIFY(shown(said.headline.whole()).startsWith(u"So far: "_s));
    QCOMPARE(said.offer, Button::None); // worse may come
}

void TestShellVerdict::worstClassAndCount()
{
    const core::Brief said = words({finding(Severity::Loss), finding(Severity::Loss), finding(Severity::Degraded)});
    QCOMPARE(lookOf(said.rating), Look::Loss);
    QVERIFY2(shown(said.headline.whole()).endsWith(u" in segment 1700, and 2 more findings"_s),
             qPrintable(shown(said.headline.whole())));
    QVERIFY(!shown(said.headline.whole()).endsWith(u'.'));
}

void TestShellVerdict::detailsAreAtMostTwo()
{
    core::Finding normal = finding(Severity::Info);
    normal.harmless = true;
    const auto bad = finding(Severity::Loss);
    QCOMPARE(words({bad, bad, bad}).details.size(), 2U);
    QCOMPARE(words({bad, normal}).details.size(), 1U);
    QCOMPARE(shown(words({bad}).details.at(0)), u"The file is odd."_s);
}

void TestShellVerdict::rules_data()
{
    QTest::addColumn<Severity>("severity");
    QTest::addColumn<BrokerEffect>("effect");
    QTest::addColumn<bool>("live");
    QTest::addColumn<Advice>("advice");
    QTest::newRow("a broker is running") << Severity::Fatal << BrokerEffect::WillNotStart << true << Advice::LookOnly;
    QTest::newRow("won't start") << Severity::Fatal << BrokerEffect::WillNotStart << false << Advice::RepairFirst;
    QTest::newRow("goes offline") << Severity::Offline << BrokerEffect::DirOffline << false << Advice::RepairFirst;
    QTest::newRow("loses more than must be")
        << Severity::Loss << BrokerEffect::MakesWorse << false << Advice::RepairFirst;
    QTest::newRow("loses what is gone") << Severity::Loss << BrokerEffect::Repairs << false << Advice::LetTheBroker;
    QTest::newRow("wrong, no rebuild") << Severity::Wrong << BrokerEffect::DoesNotNotice << false
                                       << Advice::RepairFirst;
    QTest::newRow("held up") << Severity::Degraded << BrokerEffect::LeavesIt << false << Advice::NothingUrgent;
    QTest::newRow("nothing") << Severity::Info << BrokerEffect::Normal << false << Advice::NothingToDo;
}

void TestShellVerdict::rules()
{
    QFETCH(Severity, severity);
    QFETCH(BrokerEffect, effect);
    QFETCH(bool, live);
    QTEST(actionOf({finding(severity, effect)}, live).advice, "advice");
}

void TestShellVerdict::rebuildCountsFiles()
{
    // Two findings in one file, one in another: two files.
    const auto action = actionOf({rebuildable("a.index"), rebuildable("a.index"), rebuildable("a.timeindex")});
    QCOMPARE(action.advice, Advice::Rebuild);
    QCOMPARE(action.headline.count.value(), 2);
}

void TestShellVerdict::theButtonFollowsTheSteps()
{
    const std::vector findings{rebuildable("a.index")};
    const core::Step stop({.advice = core::sentence("Keep the broker stopped."), .kind = core::StepSpec::Stop});
    const core::Step repair({.kind = core::StepSpec::Repair, .repair = std::make_shared<core::RepairRequest>()});
    const core::Step hold(
        {.advice = core::followedBy(core::sentence("Check everything."), core::sentence("Then decide.")),
         .kind = core::StepSpec::Hold});
    QCOMPARE(words(findings, false, false, {stop, repair}).offer, Button::Plan);
    QCOMPARE(shown(words(findings, false, false, {stop, repair}).advice), QString());
    QCOMPARE(words(findings, true, false, {stop, repair}).offer, Button::None);
    QCOMPARE(words(findings, false, true, {stop, repair}).offer, Button::None); // a broker holds the directory
    QCOMPARE(words(findings, false, false, {stop, hold}).offer, Button::ShowFix);
    QCOMPARE(shown(words(findings, false, false, {stop, hold}).advice), u"Check everything."_s);
}

void TestShellVerdict::endedEarly()
{
    core::Coverage coverage;
    coverage.addUnreadable({core::Errc::Io, "cannot read a.log"});
    const core::Brief said = core::briefOf(core::verdictOf({}, {.known = true}, coverage), coverage);
    QVERIFY(shown(said.headline.whole()) != u"No problems found"_s);
    QVERIFY(shown(said.details.at(0)).contains(u"cannot read a.log"_s));
    QCOMPARE(said.offer, Button::CheckAgain);
}

void TestShellVerdict::noRepairIsAdvisedWithoutAFix()
{
    core::Finding unfixable = finding(Severity::Wrong, BrokerEffect::DoesNotNotice);
    unfixable.repair = {};
    unfixable.broker = core::sentence("Lookups by time miss a record.");
    QCOMPARE(actionOf({unfixable}).advice, Advice::Review);
    QCOMPARE(startOf({unfixable}).look, Look::Wrong);
    QCOMPARE(startOf({unfixable}).details, QStringList{u"Lookups by time miss a record."_s});
}

QTEST_MAIN(TestShellVerdict)
#include "tst_shell_verdict.moc"
