// Removing a partition directory or a log dir from a healthy cluster never leaves the plain all-clear, unless the
// remaining files cannot show it.

#include <QTest>

#include <numeric>

#include "core/case/open_case.h"
#include "core/diagnosis/check_case/assess.h"
#include "core/io/overlay.h"
#include "tests/support/fixtures.h"
#include "tests/support/sample.h"

namespace {

core::Verdict verdictOn(const core::Case& subject)
{
    return core::assess(subject, core::AssessOptions::atDepth(core::Depth::Walk), {}).verdict;
}

bool isAllClear(const core::Verdict& verdict)
{
    return verdict.problem.rating == core::Rating::Healthy;
}

bool namesAsUnchecked(const core::Verdict& verdict, const std::string& part)
{
    return std::ranges::any_of(verdict.notChecked, [&part](const core::Text& text) {
        return core::english(text).find(part) != std::string::npos;
    });
}

std::vector<std::string> pathsOf(const core::Case& subject, const std::vector<std::size_t>& logDirs)
{
    std::vector<std::string> paths;
    for (const auto& logDir : subject.directoriesOf(logDirs)) {
        paths.push_back(logDir->displayPath(""));
    }
    return paths;
}

/// The cluster has no use for a stray, so it lacks nothing without one.
bool isStray(const std::string& dir)
{
    return dir.ends_with("-stray");
}

core::Case without(const core::Case& subject, std::size_t logDir, const std::string& dir)
{
    const auto overlay = std::make_shared<core::Overlay>(subject.logDirs()[logDir].directory);
    overlay->removeDirectory(dir).value();
    return subject.afterChanges({{logDir, overlay}}, dir == core::kClusterMetadataDir, {});
}

} // namespace

class TestNothingVanishes : public QObject {
    Q_OBJECT

    static void addClusters()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<int>("stride");
        QTest::newRow("drill") << "drills/healthy" << 12;
        QTest::newRow("after a crash") << "clusters/healthy-base" << 30;
        QTest::newRow("two disks") << "account/two-disks-healthy" << 1;
    }

    static core::Case wholeCluster()
    {
        QFETCH(QString, name);
        return core::openCase({test::fixture(name.toStdString())}, {}, {});
    }

private Q_SLOTS:
    void aPartitionOfTheCluster_data() { addClusters(); }
    void aPartitionOfTheCluster()
    {
        QFETCH(int, stride);
        const core::Case whole = wholeCluster();
        QVERIFY(isAllClear(verdictOn(whole)));
        test::Sample sample(stride);
        for (std::size_t i = 0; i < whole.logDirs().size(); ++i) {
            const core::LogDirListing listing = core::listLogDir(*whole.logDirs()[i].directory).value();
            for (const std::string& dir : listing.partitionDirs) {
                QVERIFY2(sample.skips() || isStray(dir) || !isAllClear(verdictOn(without(whole, i, dir))),
                         whole.logDirs()[i].directory->displayPath(dir).c_str());
            }
        }
    }

    void aPartitionOfOneBroker_data() { addClusters(); }
    void aPartitionOfOneBroker()
    {
        QFETCH(int, stride);
        const core::Case whole = wholeCluster();
        const core::Case alone = core::openCase(pathsOf(whole, whole.brokers().back().logDirs), {}, {});
        QVERIFY(isAllClear(verdictOn(alone)));
        test::Sample sample((stride + 3) / 4);
        for (std::size_t i = 0; i < alone.logDirs().size(); ++i) {
            const core::LogDirListing listing = core::listLogDir(*alone.logDirs()[i].directory).value();
            for (const std::string& dir : listing.partitionDirs) {
                if (sample.skips() || isStray(dir)) {
                    continue;
                }
                const core::Verdict verdict = verdictOn(without(alone, i, dir));
                // The exception: a broker with a metadata.log.dir has no metadata log in its log dirs either.
                const bool excused =
                    dir == core::kClusterMetadataDir && namesAsUnchecked(verdict, "The metadata log was not read");
                QVERIFY2(!isAllClear(verdict) || excused, dir.c_str());
            }
        }
    }

    void aLogDir_data() { addClusters(); }
    void aLogDir()
    {
        QFETCH(int, stride);
        const core::Case whole = wholeCluster();
        test::Sample sample(std::min(stride, 3));
        for (std::size_t gone = 0; gone < whole.logDirs().size(); ++gone) {
            if (sample.skips()) {
                continue;
            }
            std::vector<std::size_t> rest(whole.logDirs().size());
            std::iota(rest.begin(), rest.end(), std::size_t{0});
            std::erase(rest, gone);
            const core::Verdict verdict = verdictOn(core::openCase(pathsOf(whole, rest), {}, {}));
            // The exception: nothing tells a broker that is lost from one whose files were not collected.
            const core::Broker& broker = whole.brokerOf(gone);
            const std::string scope = "The replicas on broker " + std::to_string(*broker.nodeId) + " were not checked";
            const bool excused = broker.logDirs.size() == 1 && namesAsUnchecked(verdict, scope);
            QVERIFY2(!isAllClear(verdict) || excused, whole.logDirs()[gone].path.c_str());
        }
    }
};

QTEST_APPLESS_MAIN(TestNothingVanishes)
#include "tst_nothing_vanishes.moc"
