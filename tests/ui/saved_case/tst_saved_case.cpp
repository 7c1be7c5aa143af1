// File > Save Case, and what a colleague gets from the file.

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include "tests/ui/saved_case/case_user.h"
#include "ui/document/work_store.h"
#include "ui/pins/figure_picture.h"
#include "ui/saved_case/saved_case_file.h"
#include "ui/widgets/words.h"

using namespace Qt::StringLiterals;

namespace {

/// The work on the demo's log dir and a server.log beside it, in the first format.
QByteArray sampleOfFormat1()
{
    return test::textOfFile(QString::fromStdString(test::dataDir() + "/stored/format-1.seglens"));
}

QByteArray sampleWith(const QString& member, const QJsonValue& value)
{
    QJsonObject whole = QJsonDocument::fromJson(sampleOfFormat1()).object();
    QJsonObject work = whole[u"work"].toObject();
    work[member] = value;
    whole[u"work"] = work;
    return QJsonDocument(whole).toJson();
}

QByteArray sampleWithFigure(const QString& svg)
{
    const QJsonObject pin{{u"figures"_s, QJsonObject{{u"en"_s, QJsonObject{{u"svg"_s, svg}}}}}};
    return sampleWith(u"pins"_s, QJsonObject{{u"1"_s, pin}});
}

QString figureOfSize(int width, int height)
{
    QImage picture(width, height, QImage::Format_Mono);
    picture.fill(0);
    return QString::fromStdString(ui::figureOfPicture(picture));
}

/// Returns the content of the saved case. `answer` is to the question about record contents.
QByteArray saveWorkOnBroker(const QString& answer)
{
    test::CaseUser author;
    author.open(author.demo());
    author.window().addPaths({author.serverLog()});
    author.idle();
    author.pinTwoViews();
    author.document().setPastedLog("[2025-03-03 08:00:09,000] ERROR pasted from the customer's mail");
    ui::KeptWork::of(author.document()).edit([](ui::CaseWork& work) {
        work.ticket = u"SUP-17"_s;
        work.zone = u"Asia/Shanghai"_s;
    });

    author.trigger(u"file.saveCase"_s);
    author.chooseFile(author.folder() + u"/ticket.17"_s);
    author.answer(answer);
    const QByteArray saved = test::textOfFile(author.folder() + u"/ticket.17.seglens"_s);
    return saved.contains(author.folder().toUtf8()) ? QByteArray("it has an absolute path") : saved;
}

void openSaved(test::CaseUser& user, const QString& file, const QByteArray& content)
{
    QDir().mkpath(QFileInfo(file).path());
    test::writeText(file, content);
    user.open({});
    user.window().open(file);
    user.idle();
}

} // namespace

class TestSavedCase : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aColleagueOpensItBesideTheSameFiles()
    {
        const QByteArray saved = saveWorkOnBroker(u"Include"_s);
        QVERIFY(!saved.contains("pasted from"));

        test::CaseUser colleague;
        openSaved(colleague, colleague.folder() + u"/17.seglens"_s, saved);
        for (const bool isNextDay : {false, true}) {
            if (isNextDay) {
                colleague.open(colleague.demo());
            }
            QCOMPARE(colleague.document().paths(), (QStringList{colleague.demo(), colleague.serverLog()}));
            QVERIFY(colleague.pins().size() == 2 && std::ranges::all_of(colleague.pins(), &ui::Pin::isDrawn));
            QVERIFY(colleague.work().ticket == u"SUP-17" && ui::zoneName() == u"Asia/Shanghai");
            QVERIFY(!colleague.work().allowsContentsInFigures);
        }
    }

    void recordContentsAreSavedOnlyWithConsent()
    {
        const QByteArray saved = saveWorkOnBroker(u"Leave Out"_s);
        QVERIFY(saved.contains("the gap") && !saved.contains("the order"));
        QCOMPARE(saved.count("data:image/png"), 1);
    }

    void aSampleOfFormat1Opens()
    {
        test::CaseUser user;
        openSaved(user, user.folder() + u"/sample.seglens"_s, sampleOfFormat1());
        QCOMPARE(user.document().paths(), (QStringList{user.demo(), user.serverLog()}));
        QVERIFY(user.window().banner()->text().contains(u"settings"));
        QCOMPARE(user.work().copies.value(u"orders-0"_s), QStringList{user.orders()});
        QCOMPARE(user.work().note, u"客户 says: <b>nothing</b> was changed."_s);
        QVERIFY(user.work().ticket == u"SUP-17" && ui::zoneName() == u"Asia/Shanghai");

        const core::StartOptions given = user.document().given();
        QVERIFY(given.settings.retentionMs == 18'000'000 && given.settings.indexIntervalBytes == 8192);
        QCOMPARE(given.settings.topics->at("orders").at("segment.bytes"), "1048576");
        QVERIFY(given.now == core::TimestampMs{1'741'000'000'000} && given.kind == ui::Starts::Kind::Unclean);
        QCOMPARE(user.document().starts().releaseName(), u"3.9"_s);

        const std::vector<ui::Pin> pins = user.pins();
        QVERIFY(pins.size() == 1 && pins[0].caption == u"the gap" && pins[0].home == "orders-0");
        QVERIFY(pins[0].place.offset == core::Offset{1990} && pins[0].end == core::Offset{2295});
        QVERIFY(!ui::figureImage(pins[0].drawing.in({}).svg, 200).isNull());
    }

    void theUserIsAskedWhereTheFilesAre()
    {
        test::CaseUser user;
        openSaved(user, user.folder() + u"/downloads/sample.seglens"_s, sampleOfFormat1());
        QTRY_VERIFY(user.question() != nullptr);
        QVERIFY(user.question()->text().startsWith(u"Where is “demo”?") && user.window().workspace() == nullptr);
        user.answer(u"Choose a Folder…"_s);
        user.chooseFile(user.demo());

        // The server log lay beside the log dir, and still does.
        QTRY_VERIFY(user.window().workspace() != nullptr);
        user.idle();
        QCOMPARE(user.document().paths(), (QStringList{user.demo(), user.serverLog()}));
        QCOMPARE(user.pins().size(), 1U);
    }

    void filesOutsideItsFolderAreOpenedOnlyIfTheUserAgrees()
    {
        test::CaseUser user;
        const QByteArray saved = sampleWith(u"paths"_s, QJsonArray{u"../demo"_s}).replace("\"demo/", "\"../demo/");
        openSaved(user, user.folder() + u"/downloads/sample.seglens"_s, saved);
        QTRY_VERIFY(user.question() != nullptr);
        QVERIFY(user.question()->text().contains(user.demo()));
        user.answer(u"Cancel"_s);
        QVERIFY(user.window().workspace() == nullptr && user.program().recent().entries().isEmpty());

        user.window().open(user.folder() + u"/downloads/sample.seglens"_s);
        user.answer(u"Open"_s);
        QVERIFY(user.window().workspace() != nullptr && user.pins().size() == 1);
    }

    void aLinkOrTheWholeFolderDoesNotCountAsBesideIt()
    {
        const test::CaseUser user;
        const QString downloads = user.folder() + u"/downloads"_s;
        QVERIFY(QDir().mkpath(downloads) && QFile::link(user.demo(), downloads + u"/demo"_s));
        test::writeText(downloads + u"/x.seglens"_s, sampleWith(u"paths"_s, QJsonArray{u"demo"_s, u"."_s}));
        QCOMPARE(ui::readSavedCase(downloads + u"/x.seglens"_s).value().outside,
                 (QStringList{downloads + u"/demo"_s, downloads, downloads + u"/demo/orders-0"_s}));
    }

    void theUsersOwnWorkStays()
    {
        test::CaseUser user;
        user.open(user.demo());
        user.pinTwoViews();
        ui::KeptWork::of(user.document()).edit([backup = user.folder()](ui::CaseWork& work) {
            work.note = u"mine"_s;
            work.copies[u"orders-0"_s] = QStringList{backup};
        });
        user.document().setNow(core::TimestampMs{1000});
        for (int time = 0; time < 2; ++time) {
            openSaved(user, user.folder() + u"/sample.seglens"_s, sampleWith(u"note"_s, u"theirs"_s));
            QCOMPARE(user.pins().size(), 3U);
            QCOMPARE(user.work().note, u"mine\n\ntheirs"_s);
            QCOMPARE(user.work().copies.value(u"orders-0"_s), (QStringList{user.folder(), user.orders()}));
            QCOMPARE(user.document().now(), core::TimestampMs{1000});
        }
    }

    void itsWorkIsNotPutOnAnotherCluster()
    {
        test::CaseUser user;
        openSaved(user, user.folder() + u"/sample.seglens"_s, sampleWith(u"clusterIds"_s, QJsonArray{u"other"_s}));
        QVERIFY(user.window().banner()->text().contains(u"another cluster"));
        QVERIFY(user.pins().empty() && user.work().ticket.isEmpty() && user.work().choices.isEmpty());
    }

    void itGivesNoConsentAndAnswersNoQuestion()
    {
        test::CaseUser user;
        const QByteArray forged =
            sampleWith(u"allowsContentsInFigures"_s, true).replace(R"("source": "")", R"("source": "crashed")");
        QVERIFY(forged.contains("crashed"));
        test::writeText(user.folder() + u"/forged.seglens"_s, forged);
        const ui::CaseWork work = ui::readSavedCase(user.folder() + u"/forged.seglens"_s).value().content.work;
        QVERIFY(!work.allowsContentsInFigures && work.source == core::StartOptions::Source::Auto);
    }

    void aBadFileGetsOneSentenceAndChangesNothing_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::addColumn<QString>("reason");
        const auto add = [](const char* name, const QByteArray& content, const char* reason) {
            QTest::newRow(name) << content << QString::fromUtf8(reason);
        };

        add("empty", {}, "not a case that Seglens saved");
        add("other JSON", R"({"schema": 1})", "not a case that Seglens saved");
        add("cut", sampleOfFormat1().first(300), "corrupt or incomplete");
        add("nested", "{\"format\": \"seglens-case\", \"work\": " + QByteArray(100'000, '['), "corrupt or incomplete");
        add("newer", sampleOfFormat1().replace("\"version\": 1", "\"version\": 2"), "needs a newer Seglens");
        add("many values", '[' + QByteArray("[],").repeated(600'000) + "0]", "more than 1,000,000 values");
        add("large", sampleOfFormat1() + QByteArray(qsizetype{64} << 20, ' '), "larger than 64.0 MiB");
        add("no files", sampleWith(u"paths"_s, 7), "names no files");
        add("long note", sampleWith(u"note"_s, QString(100'001, u'n')), "more than 100,000 characters");
        add("setting", sampleOfFormat1().replace("\"8192\"", "\"$(reboot)\""), "index.interval.bytes");
        add("pinned file", sampleOfFormat1().replace(R"("file": "")", R"("file": "../../secret")"), "one of its pins");

        const QString picture = figureOfSize(10, 10);
        const char* const notOurs = "one of its pins is not as Seglens saves them";
        add("script", sampleWithFigure(u"<svg><script>alert(1)</script></svg>"_s), notOurs);
        add("script after the picture",
            sampleWithFigure(QString(picture).replace(u"\"/></svg>"_s, u"\" onload=\"alert(1)\"/></svg>"_s)), notOurs);
        add("local file", sampleWithFigure(QString(picture).replace(u"data:image/png;base64,"_s, u"file:///"_s)),
            notOurs);
        add("huge picture",
            sampleWithFigure(picture.section(u',', 0, 0) + u',' + figureOfSize(9000, 9000).section(u',', 1)), notOurs);
    }

    void aBadFileGetsOneSentenceAndChangesNothing()
    {
        QFETCH(const QByteArray, content);
        QFETCH(const QString, reason);
        test::CaseUser user;
        openSaved(user, user.folder() + u"/bad.seglens"_s, content);

        const QString said = user.window().banner()->text();
        QVERIFY2(said.startsWith(u"Can't open") && said.contains(reason), qPrintable(said));
        ui::waitForStoredWork();
        QVERIFY(user.window().workspace() == nullptr && user.program().recent().entries().isEmpty());
        QVERIFY(!QFileInfo(QSettings().fileName()).dir().exists(u"cases"_s));
    }

    void aFigureOfLinesIsSavedAsAPicture()
    {
        const std::string lines =
            R"(<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 900 90"><path d="M0 0h900v90"/></svg>)";
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"old.seglens"_s);
        ui::CaseWork work{.paths = {folder.path()}};
        work.pins[u"1"_s] = {.id = u"1"_s, .drawing = {.figures = {{"en", {.svg = lines}}}}};

        test::writeText(file, ui::savedCaseOf({work}, file, false).value());
        const ui::CaseWork read = ui::readSavedCase(file).value().content.work;
        QCOMPARE(read.paths, work.paths);
        QVERIFY(read.pins.first().drawing.in({}).svg.find("data:image/png") != std::string::npos);
    }
};

QTEST_MAIN(TestSavedCase)
#include "tst_saved_case.moc"
