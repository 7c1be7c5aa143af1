// The cleanup policy of internal topics. The expected values are those that real brokers wrote to their metadata log.

#include <QTemporaryDir>
#include <QTest>

#include "tests/cli/cli_run.h"
#include "tests/support/fixtures.h"

namespace {

std::string policyOf(const std::string& dir, std::vector<std::string> args = {})
{
    args.insert(args.begin(), {"retention", dir, "--json"});
    const test::Json flat = test::runCli(args).json().flatten();
    std::string policy;
    for (const auto& item : flat.items()) {
        if (item.key().ends_with("/settings/cleanup.policy") || item.key().ends_with("/settings/retention.ms")) {
            policy += item.value().is_string() ? item.value().get<std::string>() : " " + item.value().dump();
        }
    }
    return policy;
}

void verifyDefaults(const std::string& fixture, const std::string& dir, const std::string& expected)
{
    const std::string original = test::fixture("internal/" + fixture) + "/" + dir;
    QCOMPARE(policyOf(original), expected);

    const QTemporaryDir temporary;
    const std::string alone = temporary.path().toStdString() + "/" + dir;
    test::copyTree(original, alone);
    const std::string release = fixture.substr(0, fixture.find('-'));
    QCOMPARE(policyOf(alone, {"--release", release}), expected);
    QCOMPARE(policyOf(alone, {"--release", release, "--config", "log.cleanup.policy=compact,delete", "--config",
                              "log.retention.ms=604800000"}),
             expected);
    QCOMPARE(policyOf(alone, {"--config", "cleanup.policy=compact,delete", "--config", "retention.ms=5"}),
             "compact,delete 5");
}

} // namespace

class TestCleanupPolicy : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void consumerOffsets() { verifyDefaults("4.4.0-share", "__consumer_offsets-0", "compact 604800000"); }
    void transactionState() { verifyDefaults("3.9.2-remote", "__transaction_state-0", "compact 604800000"); }
    void shareGroupState() { verifyDefaults("4.4.0-share", "__share_group_state-0", "delete -1"); }
    void earlyShareGroupState() { verifyDefaults("4.0.0-early-share", "__share_group_state-0", "delete 604800000"); }
    void remoteLogMetadata() { verifyDefaults("3.9.2-remote", "__remote_log_metadata-0", "delete -1"); }
};

QTEST_APPLESS_MAIN(TestCleanupPolicy)
#include "tst_cleanup_policy.moc"
