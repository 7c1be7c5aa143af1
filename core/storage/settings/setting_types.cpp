// The types that KafkaConfig and LogConfig of Kafka 3.9 and 4.4 declare. Of the lists, only those that Seglens reads.
// The names of one type form one string, separated by spaces. To add a setting, put its name into that string.
// setting_value.cpp parses and validates a value by this type. A name that is not listed counts as a String.

#include "core/base/pieces.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

constexpr std::pair<SettingType, std::string_view> kSettingsByType[] = {
    {SettingType::Boolean,
     "alter.config.policy.kraft.compatibility.enable auto.create.topics.enable auto.include.jmx.reporter "
     "auto.leader.rebalance.enable broker.id.generation.enable controlled.shutdown.enable "
     "controller.quorum.auto.join.enable delete.topic.enable eligible.leader.replicas.enable "
     "errors.deadletterqueue.auto.create.topics.enable errors.deadletterqueue.group.enable "
     "follower.fetch.last.tiered.offset.enable group.consumer.assignor.offload.enable group.coordinator.new.enable "
     "log.cleaner.enable log.message.downconversion.enable log.preallocate message.downconversion.enable preallocate "
     "remote.copy.disable remote.log.copy.disable remote.log.delete.on.disable remote.log.storage.system.enable "
     "remote.storage.enable sasl.oauthbearer.allow.unverified.audience sasl.oauthbearer.allow.unverified.issuer "
     "sasl.oauthbearer.assertion.claim.jti.include ssl.allow.dn.changes ssl.allow.san.changes "
     "transaction.partition.verification.enable transaction.two.phase.commit.enable unclean.leader.election.enable "
     "zookeeper.metadata.migration.enable zookeeper.set.acl zookeeper.ssl.client.enable zookeeper.ssl.crl.enable "
     "zookeeper.ssl.ocsp.enable "},
    {SettingType::Short,
     "offsets.commit.required.acks offsets.topic.replication.factor sasl.login.refresh.buffer.seconds "
     "sasl.login.refresh.min.period.seconds transaction.state.log.replication.factor "},
    {SettingType::Int,
     "add.partitions.to.txn.retry.backoff.max.ms add.partitions.to.txn.retry.backoff.ms "
     "alter.log.dirs.replication.quota.window.num alter.log.dirs.replication.quota.window.size.seconds "
     "background.threads broker.heartbeat.interval.ms broker.id broker.session.timeout.ms compression.gzip.level "
     "compression.lz4.level compression.zstd.level connection.failed.authentication.delay.ms "
     "controlled.shutdown.max.retries controller.quorum.append.linger.ms controller.quorum.election.backoff.max.ms "
     "controller.quorum.election.timeout.ms controller.quorum.fetch.max.bytes "
     "controller.quorum.fetch.snapshot.max.bytes controller.quorum.fetch.timeout.ms "
     "controller.quorum.request.timeout.ms controller.quorum.retry.backoff.ms controller.quota.window.num "
     "controller.quota.window.size.seconds controller.socket.timeout.ms default.replication.factor "
     "delete.records.purgatory.purge.interval.requests fetch.max.bytes fetch.purgatory.purge.interval.requests "
     "group.consumer.assignment.interval.ms group.consumer.heartbeat.interval.ms "
     "group.consumer.max.assignment.interval.ms group.consumer.max.heartbeat.interval.ms "
     "group.consumer.max.session.timeout.ms group.consumer.max.size group.consumer.min.assignment.interval.ms "
     "group.consumer.min.heartbeat.interval.ms group.consumer.min.session.timeout.ms "
     "group.consumer.regex.refresh.interval.ms group.consumer.session.timeout.ms group.coordinator.append.linger.ms "
     "group.coordinator.background.threads group.coordinator.cached.buffer.max.bytes group.coordinator.threads "
     "group.initial.rebalance.delay.ms group.max.session.timeout.ms group.max.size group.min.session.timeout.ms "
     "index.interval.bytes initial.broker.registration.timeout.ms kafka.metrics.polling.interval.secs "
     "leader.imbalance.per.broker.percentage log.cleaner.io.buffer.size log.cleaner.threads "
     "log.flush.offset.checkpoint.interval.ms log.flush.start.offset.checkpoint.interval.ms log.index.interval.bytes "
     "log.index.size.max.bytes log.retention.hours log.retention.minutes log.roll.hours log.roll.jitter.hours "
     "log.segment.bytes max.connection.creation.rate max.connections max.connections.per.ip "
     "max.decompressed.message.bytes max.incremental.fetch.session.cache.slots max.message.bytes "
     "max.request.partition.size.limit message.max.bytes metadata.log.segment.bytes metadata.log.segment.min.bytes "
     "metadata.max.idle.interval.ms metrics.num.samples min.insync.replicas node.id num.io.threads "
     "num.network.threads num.partitions num.recovery.threads.per.data.dir num.replica.alter.log.dirs.threads "
     "num.replica.fetchers offset.metadata.max.bytes offsets.commit.timeout.ms offsets.load.buffer.size "
     "offsets.retention.minutes offsets.topic.compression.codec offsets.topic.num.partitions "
     "offsets.topic.segment.bytes password.encoder.iterations password.encoder.key.length "
     "producer.id.expiration.check.interval.ms producer.id.expiration.ms producer.purgatory.purge.interval.requests "
     "queued.max.requests quota.window.num quota.window.size.seconds remote.fetch.max.wait.ms "
     "remote.log.manager.copier.thread.pool.size remote.log.manager.copy.quota.window.num "
     "remote.log.manager.copy.quota.window.size.seconds remote.log.manager.expiration.thread.pool.size "
     "remote.log.manager.fetch.quota.window.num remote.log.manager.fetch.quota.window.size.seconds "
     "remote.log.manager.follower.thread.pool.size remote.log.manager.thread.pool.size "
     "remote.log.metadata.custom.metadata.max.bytes remote.log.reader.max.pending.tasks remote.log.reader.threads "
     "replica.fetch.backoff.ms replica.fetch.max.bytes replica.fetch.min.bytes replica.fetch.response.max.bytes "
     "replica.fetch.wait.max.ms replica.socket.receive.buffer.bytes replica.socket.timeout.ms "
     "replication.quota.window.num replication.quota.window.size.seconds request.timeout.ms reserved.broker.max.id "
     "sasl.login.connect.timeout.ms sasl.login.read.timeout.ms sasl.oauthbearer.assertion.claim.exp.seconds "
     "sasl.oauthbearer.assertion.claim.nbf.seconds sasl.oauthbearer.clock.skew.seconds sasl.server.max.receive.size "
     "segment.bytes segment.index.bytes socket.listen.backlog.size socket.receive.buffer.bytes "
     "socket.request.max.bytes socket.send.buffer.bytes telemetry.max.bytes "
     "transaction.abort.timed.out.transaction.cleanup.interval.ms transaction.max.timeout.ms "
     "transaction.remove.expired.transaction.cleanup.interval.ms transaction.state.log.load.buffer.size "
     "transaction.state.log.min.isr transaction.state.log.num.partitions transaction.state.log.segment.bytes "
     "transactional.id.expiration.ms zookeeper.connection.timeout.ms zookeeper.max.in.flight.requests "
     "zookeeper.metadata.migration.min.batch.size zookeeper.session.timeout.ms "},
    {SettingType::Long,
     "connections.max.idle.ms connections.max.reauth.ms controlled.shutdown.retry.backoff.ms "
     "controller.performance.always.log.threshold.ms controller.performance.sample.period.ms "
     "delegation.token.expiry.check.interval.ms delegation.token.expiry.time.ms delegation.token.max.lifetime.ms "
     "delete.retention.ms file.delete.delay.ms flush.messages flush.ms leader.imbalance.check.interval.seconds "
     "local.retention.bytes local.retention.ms log.cleaner.backoff.ms log.cleaner.dedupe.buffer.size "
     "log.cleaner.delete.retention.ms log.cleaner.max.compaction.lag.ms log.cleaner.min.compaction.lag.ms "
     "log.dir.failure.timeout.ms log.flush.interval.messages log.flush.interval.ms log.flush.scheduler.interval.ms "
     "log.initial.task.delay.ms log.local.retention.bytes log.local.retention.ms log.message.timestamp.after.max.ms "
     "log.message.timestamp.before.max.ms log.message.timestamp.difference.max.ms log.remote.copy.lag.bytes "
     "log.remote.copy.lag.ms log.retention.bytes log.retention.check.interval.ms log.retention.ms log.roll.jitter.ms "
     "log.roll.ms log.segment.delete.delay.ms max.compaction.lag.ms message.timestamp.after.max.ms "
     "message.timestamp.before.max.ms message.timestamp.difference.max.ms "
     "metadata.log.max.record.bytes.between.snapshots metadata.log.max.snapshot.interval.ms metadata.log.segment.ms "
     "metadata.max.retention.bytes metadata.max.retention.ms metrics.sample.window.ms min.compaction.lag.ms "
     "offsets.retention.check.interval.ms queued.max.request.bytes remote.copy.lag.bytes remote.copy.lag.ms "
     "remote.list.offsets.request.timeout.ms remote.log.index.file.cache.total.size.bytes "
     "remote.log.index.file.cache.ttl.ms remote.log.manager.copy.max.bytes.per.second "
     "remote.log.manager.fetch.max.bytes.per.second remote.log.manager.task.interval.ms "
     "remote.log.manager.task.retry.backoff.max.ms remote.log.manager.task.retry.backoff.ms "
     "replica.high.watermark.checkpoint.interval.ms replica.lag.time.max.ms retention.bytes retention.ms "
     "sasl.kerberos.min.time.before.relogin sasl.login.retry.backoff.max.ms sasl.login.retry.backoff.ms "
     "sasl.oauthbearer.jwks.endpoint.refresh.ms sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms "
     "sasl.oauthbearer.jwks.endpoint.retry.backoff.ms segment.jitter.ms segment.ms server.max.startup.time.ms "
     "socket.connection.setup.timeout.max.ms socket.connection.setup.timeout.ms unclean.leader.election.interval.ms "},
    {SettingType::Double,
     "log.cleaner.io.buffer.load.factor log.cleaner.io.max.bytes.per.second log.cleaner.min.cleanable.ratio "
     "min.cleanable.dirty.ratio remote.log.manager.task.retry.jitter sasl.kerberos.ticket.renew.jitter "
     "sasl.kerberos.ticket.renew.window.factor sasl.login.refresh.window.factor sasl.login.refresh.window.jitter "},
    {SettingType::List, "cleanup.policy log.cleanup.policy process.roles"},
};

} // namespace

SettingType typeOfSetting(std::string_view name)
{
    static const std::map<std::string_view, SettingType> types = [] {
        std::map<std::string_view, SettingType> all;
        for (const auto& [type, names] : kSettingsByType) {
            for (const std::string_view each : piecesOf(names, " ")) {
                all.emplace(each, type);
            }
        }
        return all;
    }();
    const auto found = types.find(name);
    return found == types.end() ? SettingType::String : found->second;
}

} // namespace core
