// Catalogue rows about the changes that Seglens has made. core/diagnosis/brokers/history_check.cpp raises them.

#include "core/diagnosis/catalogue/check_row.h"

namespace core {

namespace {

constexpr StepSpec kResumeChange{TR("Complete the change as it was planned."), "seglens resume {journal}"};

CORE_TABLE CheckRow kHistoryRows[] = {
    {.info = {"change-interrupted", Depth::Glance, TR("A change by Seglens was interrupted"),
              TR("Until you resume or undo the change, it remains applied to only some of the files or "
                 "brokers. Seglens refuses other repairs on them."),
              "health checks 10"},
     .traits = Trait::ComesFirst | Trait::ConcernsBroker | Trait::BeyondPrediction | Trait::Transient,
     .facts = {{"journal", FactKind::Name, TR("Journal")}, {"verb", FactKind::Name}, {"started", FactKind::Time}},
     .text = {.message = {TR("seglens {verb} began at {started} and did not finish.")},
              .effect = BrokerEffect::LeavesIt,
              .fix = {RepairVerb::Propose, false,
                      TR("Before any broker starts, complete the change with seglens resume, or revert "
                         "it with seglens undo.")},
              .consequence = {TR("An interrupted change must be completed or undone before a broker "
                                 "starts.")},
              .steps = {kStopStep,
                        {TR("Complete the change as it was planned. To revert it instead, run seglens "
                            "undo with the same journal."),
                         kResumeChange.command},
                        kCheckStep}},
     .variants =
         {// The change can be resumed, but not undone.
          {.variant = "only-resume", .steps = {kStopStep, kResumeChange, kCheckStep}},
          // The change can be undone, but not resumed.
          {.variant = "only-undo",
           .steps = {kStopStep,
                     {TR("Revert the change, since it cannot be completed."), "seglens undo {journal}"},
                     kCheckStep}},
          {.variant = "undoing",
           .message = {TR("seglens {verb} began at {started}, and the attempt to undo it did not finish.")},
           .steps = {kStopStep, {TR("Continue the undo."), "seglens undo {journal}"}, kCheckStep}},
          // The journal came in a collector's archive. Only its host has the backups, and can tell what is possible.
          {.variant = "packed",
           .steps = {{TR("Before the broker starts, run seglens resume with {journal} on its host. If "
                         "that refuses, run seglens undo with it. Then run the collector again.")}}},
          {.variant = "overtaken",
           .message = {TR("seglens {verb} began at {started} and did not finish. The files have "
                          "changed since, so it can be neither resumed nor undone.")},
           .fix = {.how = TR("The backups of this change are in the same folder as {journal}.")}},
          // It is overtaken, but its line in meta.properties still stops the broker.
          {.variant = "still-marked",
           .steps = {kStopStep,
                     {TR("Remove the line that begins with version=Seglens from meta.properties. Do not "
                         "start the broker before the next check allows it.")},
                     kCheckStep}},
          // Only the line in meta.properties shows the change: in a copy, for another user, or without the backups.
          {.variant = "no-journal",
           .message = {TR("meta.properties shows that a change by Seglens has not finished.")},
           .steps = {kStopStep,
                     {TR("On the broker's host, run seglens resume with the journal that meta.properties "
                         "names, as the user who began the change. If that refuses, run seglens undo "
                         "with the journal.")},
                     {TR("Only if the journal is lost or neither command works, remove the line that "
                         "begins with version=Seglens from meta.properties. Do not start the broker "
                         "before the next check allows it.")},
                     kCheckStep}}}},
};

} // namespace

std::span<const CheckRow> historyRows()
{
    return kHistoryRows;
}

} // namespace core
