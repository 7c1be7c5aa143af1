#include "app/cli/session/cli_answers.h"

#include "core/report/text/readable.h"

namespace app {

void answerForEachPartition(Session& session, const std::function<std::optional<core::Sheet>(const Target&)>& analyse,
                            const std::function<void()>& finish, const TargetSource& targets)
{
    core::DocumentWriter& document = session.document();
    std::uint64_t shown = 0;
    std::uint64_t empty = 0;
    document.beginRows("rows");
    const auto answer = [&](const Target& target) {
        std::optional<core::Sheet> sheet = analyse(target);
        if (sheet && target.isEmptyPartOfLogDir()) {
            ++empty;
        } else if (sheet) {
            sheet->subject = target.heading();
            if (shown++ > 0) {
                document.line();
            }
            session.print(std::move(*sheet), TR("--limit lists more"));
            document.flush();
        }
        return !session.mustEnd();
    };
    targets ? targets(answer) : forEachTarget(session, true, answer);
    document.endRows();
    if (finish) {
        finish();
    }
    noteEmptyPartitions(session, empty);
}

void noteEmptyPartitions(Session& session, std::uint64_t count)
{
    if (count > 0) {
        session.document().line();
        session.document().line(session.wording(core::readable)(
            core::cell::counted({TR_N("%n empty partitions are not listed; --json lists them."),
                                 "%n empty partition is not listed; --json lists it."},
                                count)));
    }
}

} // namespace app
