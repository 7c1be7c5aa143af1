// Catalogue rows for a bad outcome of the predicted startup that no check has accounted for, and the advice for the
// metadata log.
// core/diagnosis/incidents/broker_agreement.cpp raises the findings.

#include "core/diagnosis/catalogue/check_row.h"

namespace core {

namespace {

constexpr const char* kPredictionSection = "health checks 12";
constexpr FactSpec kPredictedReason{"reason", FactKind::Words};

CORE_TABLE CheckRow kPredictionRows[] = {
    {.info = {"startup-fails", Depth::Glance, CORE_TEXT("core", "Startup failure"),
              CORE_TEXT(
                  "core",
                  "Startup is predicted to fail or to take the log directory offline. No other finding explains why."),
              kPredictionSection},
     .traits = Trait::OfOneStartup,
     .facts = {kPredictedReason},
     .text = {.message = {CORE_TEXT("core", "{reason}")},
              .effect = BrokerEffect::WillNotStart,
              .fix = {RepairVerb::Propose, false,
                      CORE_TEXT("core", "Fix any other findings first, then remove the cause of this failure. seglens "
                                        "preview shows how far startup gets.")}},
     // The failure takes a log directory offline, and does not abort the startup.
     .variants = {{.variant = "offline", .effect = BrokerEffect::DirOffline},
                  {.variant = "incompatible",
                   .title = CORE_TEXT("core", "Wrong Kafka version for these files"),
                   .message = {CORE_TEXT("core", "{reason}")},
                   .cause = CORE_TEXT(
                       "core", "An upgrade or downgrade, or a check against a Kafka version other than the broker's."),
                   .fix = {RepairVerb::Propose, false,
                           CORE_TEXT("core", "Run the Kafka version that wrote these files. Do not delete or reformat "
                                             "them.")}}}},
    {.info = {"startup-discards-records", Depth::Glance, CORE_TEXT("core", "Data loss at startup"),
              CORE_TEXT("core",
                        "Startup is predicted to remove records from a partition. No other finding explains why."),
              kPredictionSection},
     .traits = Trait::OfOneStartup,
     .facts = {{"firstOffset", FactKind::LogOffset, CORE_TEXT("core", "First missing offset")},
               {"offsets", FactKind::Count, CORE_TEXT("core", "Missing offsets")}},
     .text = {.message = {CORE_TEXT("core",
                                    "Startup removes {offsets} offsets from {dir}, starting at {firstOffset}.")},
              .effect = BrokerEffect::MakesWorse,
              .fix = {RepairVerb::Propose, false,
                      CORE_TEXT("core", "Back up the partition before the broker starts. seglens preview shows what "
                                        "startup removes, and why.")}}},
    {.info = {"startup-stray", Depth::Glance, CORE_TEXT("core", "Partition becomes stray"),
              CORE_TEXT("core", "At startup, a KRaft broker sets aside or deletes every partition directory that the "
                                "cluster metadata does not assign to it. It no longer serves those records."),
              kPredictionSection},
     .traits = Trait::OfOneStartup,
     .facts = {kPredictedReason},
     .text = {.message = {CORE_TEXT("core", "{dir} is a stray partition. {reason}")},
              .effect = BrokerEffect::MakesWorse,
              .inService = CORE_TEXT(
                  "core",
                  "Startup renames the directory to -stray. Versions before Kafka 3.7 delete the directory instead."),
              .fix = {RepairVerb::Propose, false,
                      CORE_TEXT("core", "If you need these records, copy the directory to a place outside the log "
                                        "directory before the broker starts.")},
              .consequence = {CORE_TEXT("core", "The broker will stop serving the records of {dir}.")},
              .steps = {{CORE_TEXT("core", "If you need these records, back them up before the broker starts."),
                         "sudo tar -cf ./{dir}.tar {dirPath}"},
                        {CORE_TEXT("core", "Start the broker."), "", CORE_TEXT("core", "This replica of {dir}."),
                         StepSpec::Start}}}},
};

} // namespace

const FindingText kCorruptMetadataLog = {
    .fix = {RepairVerb::Propose, false,
            CORE_TEXT("core",
                      "If a majority of voters are intact, they must run before this node. Otherwise copy an intact "
                      "voter's segments over the corrupt ones before any node starts. Never salvage a metadata log.")},
    .traits = Trait::HealedByQuorum};

const FindingText kGapInMetadataLog = {.effect = BrokerEffect::WillNotStart,
                                       .inService =
                                           CORE_TEXT("core", "The node fails when it replays the metadata log."),
                                       .fix = kMetadataGapFix,
                                       .traits = Trait::BeyondPrediction | Trait::HealedByQuorum};

std::span<const CheckRow> predictionRows()
{
    return kPredictionRows;
}

} // namespace core
