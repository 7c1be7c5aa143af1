#include "core/manual/former_names.h"

namespace core {

std::span<const FormerNames> formerNames()
{
    static constexpr FormerNames kNames[] = {
        {"README.md", "Solving a problem, Using Seglens, How Kafka behaves, About Seglens"},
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
        {"getting-the-files.md#what-to-ask-a-customer-for", "The collector in full, 收集脚本全文"},
        {"install.md#tested-platforms", "macOS and Windows"},
        {"lab.md#writing-a-lesson", "Lab commands, Several brokers, Expectations"},
        {"limits.md#size-limits",
         "performance.md, Reading records, Compared with other tools, Many segments and partitions, Method, Limits of "
         "archives and folders, Limits of reading, Limits of checks and repairs, Limits of searches and schemas, "
         "Limits of the window, Limits of operations and the lab"},
        {"cluster.md#with-ansible",
         "seglens_log_dirs, seglens_logs, seglens_options, seglens_program, seglens_hosts, seglens_results, "
         "seglens_remote_dir"},
        {"settings.md", "--config-file"},
        {"offsets.md", "What shows that offsets existed, 什么能证明偏移量存在过"},
        {"repairs.md#repair-commands",
         "patch-header, permissions, modified-time, names, finish-swap, propose, --restore-bits, Rehearsal, rehearsed, "
         "nothing is lost, 演练, 预演, 不会丢失任何内容"},
        {"repairing.md#choose-how-far-it-goes", "Repairs that lose records, 会丢失记录的修复"},
        {"replicas.md", "Restoring from another replica, 从其他副本恢复"},
        {"reports.md#what-a-report-contains", "Length of a report"},
    };
    return kNames;
}

} // namespace core
