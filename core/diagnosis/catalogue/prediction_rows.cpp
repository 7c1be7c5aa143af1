// Catalogue rows for a bad outcome of the predicted startup that no check has accounted for, and the advice for the
// metadata log.
// core/diagnosis/incidents/broker_agreement.cpp raises the findings.

#include "core/diagnosis/catalogue/check_row.h"

namespace core {

namespace {

constexpr const char* kPredictionSection = "health checks 12";
constexpr FactSpec kPredictedReason{"reason", FactKind::Words};

CORE_TABLE CheckRow kPredictionRows[] = {
    {.info = {"startup-fails", Depth::Glance, TR("Startup failure"),
              TR("Startup is predicted to fail or to take the log directory offline. No other finding explains why."),
              kPredictionSection},
     .traits = Trait::OfOneStartup,
     .facts = {kPredictedReason},
     .text = {.message = {TR("{reason}")},
              .effect = BrokerEffect::WillNotStart,
              .fix = {RepairVerb::Propose, false,
                      TR("Fix any other findings first, then remove the cause of this failure. seglens "
                         "preview shows how far startup gets.")}},
     // The failure takes a log directory offline, and does not abort the startup.
     .variants = {{.variant = "offline", .effect = BrokerEffect::DirOffline},
                  {.variant = "incompatible",
                   .title = TR("Wrong Kafka version for these files"),
                   .message = {TR("{reason}")},
                   .cause = TR("An upgrade or downgrade, or a check against a Kafka version other than the broker's."),
                   .fix = {RepairVerb::Propose, false,
                           TR("Run the Kafka version that wrote these files. Do not delete or reformat "
                              "them.")}}}},
    {.info = {"startup-discards-records", Depth::Glance, TR("Data loss at startup"),
              TR("Startup is predicted to remove records from a partition. No other finding explains why."),
              kPredictionSection},
     .traits = Trait::OfOneStartup,
     .facts = {{"firstOffset", FactKind::LogOffset, TR("First missing offset")},
               {"offsets", FactKind::Count, TR("Missing offsets")}},
     .text = {.message = {TR("Startup removes {offsets} offsets from {dir}, starting at {firstOffset}.")},
              .effect = BrokerEffect::MakesWorse,
              .fix = {RepairVerb::Propose, false,
                      TR("Back up the partition before the broker starts. seglens preview shows what "
                         "startup removes, and why.")}}},
    {.info = {"startup-stray", Depth::Glance, TR("Partition becomes stray"),
              TR("At startup, a KRaft broker sets aside or deletes every partition directory that the "
                 "cluster metadata does not assign to it. It no longer serves those records."),
              kPredictionSection},
     .traits = Trait::OfOneStartup,
     .facts = {kPredictedReason},
     .text = {.message = {TR("{dir} is a stray partition. {reason}")},
              .effect = BrokerEffect::MakesWorse,
              .inService = TR(
                  "Startup renames the directory to -stray. Versions before Kafka 3.7 delete the directory instead."),
              .fix = {RepairVerb::Propose, false,
                      TR("If you need these records, copy the directory to a place outside the log "
                         "directory before the broker starts.")},
              .consequence = {TR("The broker will stop serving the records of {dir}.")},
              .steps = {{TR("If you need these records, back them up before the broker starts."),
                         "sudo tar -cf ./{dir}.tar {dirPath}"},
                        {TR("Start the broker."), "", TR("This replica of {dir}."), StepSpec::Start}}}},
};

} // namespace

const FindingText kCorruptMetadataLog = {
    .fix = {RepairVerb::Propose, false,
            TR("If a majority of voters are intact, they must run before this node. Otherwise copy an intact "
               "voter's segments over the corrupt ones before any node starts. Never salvage a metadata log.")},
    .traits = Trait::HealedByQuorum};

const FindingText kGapInMetadataLog = {.effect = BrokerEffect::WillNotStart,
                                       .inService = TR("The node fails when it replays the metadata log."),
                                       .fix = kMetadataGapFix,
                                       .traits = Trait::BeyondPrediction | Trait::HealedByQuorum};

std::span<const CheckRow> predictionRows()
{
    return kPredictionRows;
}

} // namespace core
