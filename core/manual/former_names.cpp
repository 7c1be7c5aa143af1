#include "core/manual/former_names.h"

namespace core {

std::span<const FormerNames> formerNames()
{
    static constexpr FormerNames kNames[] = {
        {"README.md", "Solving a problem, Using Seglens, How Kafka behaves, About Seglens, Changes"},
        {"README.zh_CN.md", "从案例开始, 命令行, 搜索与运维, 培训, 限制, 更多内容"},
        {"README.md#for-developers",
         "architecture, architecture.md, Where is what, One case one answer, Design, Verification, Reusing a check"},
        {"window.md#pages",
         "analysis pages, analysis-pages.md, Editing topic settings, Replaying an internal topic, Exporting a table"},
        {"window.md#the-timeline", "Transactions on the timeline"},
        {"window.md#options", "Broker options, --downgrade, Screenshots, broker 选项, 截图"},
        {"first-steps.md", "A first tour, timeline.md, timeline.zh_CN, timeline.zh_CN.md, Reading the timeline and the "
                           "index charts, 看懂时间线和索引图表"},
        {"first-steps.md#3-zoom-from-the-partition-to-one-byte", "From the partition to one byte, 从分区到单个字节"},
        {"first-steps.md#4-read-the-colours", "Absent offsets, Damage, 不存在的偏移量"},
        {"first-steps.md#5-find-the-wrong-index-entry",
         "The index chart, The index against the log, 索引图表, 索引与日志对照"},
        {"cli.md#json-output", "In JSON, JSON 输出, sum, holes, unless, correctable"},
        {"cli.md#5-analysing-and-reporting", "Who wrote these records?, 这些记录是谁写的？"},
        {"cli.md#seglens-check", "How much is read, depth, --depth glance, --depth walk, --depth decode"},
        {"cli.md#reading-the-answer", "Likely cause, The order of the steps, 步骤的顺序"},
        {"cli.md#seglens-repair", "Options of repair, repair 的选项, --finding, --partition, --topic-id"},
        {"cluster.md#the-merged-report", "checked, partial, not-checked"},
        {"ticket.md#1-ask-for-the-files", "What to ask a customer for, 向客户索取什么"},
        {"ticket.md#6-check-the-result", "After a repair, 修复之后"},
        {"ticket.md#if-your-ticket-goes-differently", "How many mails it takes, 需要多少封邮件"},
        {"getting-the-files.md#the-collector", "The collector in full, 收集脚本全文"},
        {"install.md#tested-platforms", "macOS and Windows"},
        {"install.md#the-window-in-a-browser",
         "An upload, The demo, Ctrl+W, Ctrl+N, Ctrl+Shift+N, Ctrl+Shift+P, Ctrl+Tab, Ctrl+Shift+Tab, Cmd+Q, Cmd+M"},
        {"window.md#shortcuts", "Ctrl+M, Ctrl+Shift+T, Ctrl+Shift+V, F6, Shift+F6, Shift+F11"},
        {"training.md", "Lessons and the lab, Handouts and exercises, Before the course, 课前准备"},
        {"lab.md#differences-from-a-real-broker", "The lab and a real broker, 实验室与真实的 broker"},
        {"limits.md#what-seglens-cannot-know", "What Seglens does not do, Seglens 不做的事"},
        {"limits.md#read-and-write-errors", "What was not read"},
        {"log-messages.md#logs-and-settings-beside-the-files", "Leaders and reassignments"},
        {"operations.md", "Oldest, Other files, On disk, Expired, Next roll, Appended, Growth"},
        {"indexes.md#8-reading-the-density-chart", "No line"},
        {"transactions.md#was-this-record-committed", "committed, aborted, open"},
        {"startup.md#28-other-kraft-files", "kraft.version, transaction.version, group.version, share.version, "
                                            "streams.version, eligible.leader.replicas.version"},
        {"upgrading.md", "Compare the replicas, Keep the backup, Verify the earliest offsets, Finish these by hand, "
                         "Test more than the exit code, Read the plan of each scripted repair again, Add an option for "
                         "the former output, Adapt what reads the output"},
        {"offsets.md#the-figures-of-a-loss", "Probably missing"},
        {"offsets.md#crashed-or-copied-while-running", "Whether the broker was running, broker 当时是否在运行"},
        {"lab.md#writing-a-lesson", "Lab commands, Several brokers, Expectations"},
        {"limits.md#size-limits",
         "performance.md, Reading records, Compared with other tools, Many segments and partitions, Method, Limits of "
         "archives and folders, Limits of reading, Limits of checks and repairs, Limits of searches and schemas, "
         "Limits of the window, Limits of operations and the lab"},
        {"cluster.md#with-ansible",
         "seglens_log_dirs, seglens_logs, seglens_options, seglens_program, seglens_hosts, seglens_results, "
         "seglens_remote_dir"},
        {"search.md#searching", "Plain text, Field, Exact key, Exact header, Regex, Hex bytes"},
        {"search.md#filters", "Filter, Record content, Record numbers, Batch numbers, Batch properties, "
                              "time = 2025-03-04 16:12"},
        {"settings.md", "--config-file"},
        {"offsets.md", "What shows that offsets existed, 什么能证明偏移量存在过"},
        {"repairs.md#repair-commands",
         "patch-header, permissions, modified-time, names, finish-swap, propose, --restore-bits, Rehearsal, rehearsed, "
         "nothing is lost, 演练, 预演, 不会丢失任何内容"},
        {"repairs.md", "repairing, repairing.md, repairing.zh_CN, repairing.zh_CN.md, Making a repair, 执行修复"},
        {"repairs.md#choose-how-far-it-goes",
         "Repairs that lose records, 会丢失记录的修复, What the steps do, 各步骤做什么, --replica COPY"},
        {"replicas.md", "Restoring from another replica, 从其他副本恢复, In a cluster, 在集群中"},
        {"replicas.md#what-a-restore-copies", "When a replica is replaced, 何时整体替换副本"},
        {"reports.md#what-a-report-contains", "Length of a report"},
    };
    return kNames;
}

} // namespace core
