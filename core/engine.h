#pragma once
// Start here. The engine is the modules from base to change. It reads and writes the files of a Kafka broker. It knows
// nothing of checks, advice, reports or Qt. tests/example/list_batches_main.cpp is a whole program that uses it.
//
// This header has all that it takes to read a partition:
//
//   1. openPath()          opens a folder or an archive as a Directory.
//   2. readRoot()          reads the log dir's own files, such as the checkpoints. listLogDir() names its partitions.
//   3. glancePartition()   lists the segments of one partition, without reading them.
//   4. walkPartition()     reads every batch header and verifies the CRC. After corrupt bytes it finds the next batch.
//
// These hold throughout:
//
//   - Opening and reading never change the broker's files.
//   - Corrupt bytes are a result, such as a DamagedRange. An Error in a Result means that the work cannot go on.
//   - Long work takes a RunContext, which has its threads, its progress and the request to stop.
//   - Offsets, file positions and times have types of their own (core/base/id.h), so they cannot be mixed up.
//
// For more, go on to:
//
//   core/storage/segment/decode.h      the records of a batch
//   core/format/index.h        the entries of the indexes
//   core/broker/fetch/served_log.h    what a broker answers to a fetch
//   core/broker/startup/start.h         what a broker does to the files at startup
//   core/change/executor.h     changing files, with a backup and a journal
//
// Seglens itself includes the single headers. resources/docs/development/architecture.md has the modules above.

#include "core/base/result.h"
#include "core/base/run_context.h"
#include "core/storage/open/open.h"
#include "core/storage/segment/partition.h"
#include "core/storage/segment/walk.h"
