# Which tests are slow, which need root, and how CTest starts them.

# `packaging/dev test` leaves these to `packaging/dev slow`: the sweeps, and other suites of more than about ten seconds
# whose part of the product has a quick suite too. Each is a regular expression for a whole name.
set(SEGLENS_SLOW_TESTS
  bench.* fuzz.* simulator.*
  core.broker_agreement core.check_cache core.io_archive core.recovery_cases core.recovery_kills core.recovery_start
  core.repair_kinds core.segment_lookup core.segment_split
  cli.account cli.answer_screen cli.batches cli.beginnings cli.cluster cli.cluster_membership cli.collector
  cli.copy_order cli.evidence cli.explain cli.faults cli.harmless_steps cli.history cli.holds cli.live_copies
  cli.log_answers cli.look cli.nothing_vanishes cli.one_answer cli.one_repair cli.origin_steps cli.plan_text
  cli.random_repairs cli.rehearsed_steps cli.repair_order cli.replicas cli.report_account cli.visible_losses
  cli.host_commands cli.large_broker cli.rescue
  root.cli.owners root.simulator.*
  ui.account_view ui.case ui.explore ui.first_screen ui.hex_files ui.marks ui.one_lead ui.one_loss ui.plan_view_repair
  ui.random_use ui.record_page ui.repair_actions ui.shell_screenshot ui.window_layout ui.zoom)

# A slow test runs once: under the sanitizers if it is in their sample, unless it is listed here. The sanitized build has
# no window, benchmark or simulator. The command line's sweeps take several times as long in it, so only `slow --full`
# runs them there too.
set(SEGLENS_UNSANITIZED_TESTS ui.* bench.* simulator.* cli.* root.cli.* root.simulator.*)

# Each suite runs as an ordinary user. These functions give files away, mount or change their user, so they run again
# as root, in the test root.AREA.NAME.
set(SEGLENS_ROOT_TESTS
  "cli.collector rootRecordsTheOwnerOfTheFiles"
  "cli.full_disk aRemovedReplicaIsNotAskedBack aRestoreIsOnlyOfferedIfItFits serverLogsGoBeforeAnyReplica
    aLoggedFullDiskIsHistoryOnceTheBrokersOwnDiskHasRoom aReadOnlyMountShowsAFullDisk aFileSystemWithoutFiguresIsNotFull
    anUndoBeginsOnlyIfItFits"
  "cli.origin_steps filesAreNotGivenBackToRoot"
  "cli.owners everyDeploymentGetsTheSameRepair aSegmentThatRootWroteIsFoundAndReturned
    aStickyDirectoryIsRefusedBeforeAnyChange aPodUndoesARenameOfAFileWhoseTimeItCannotRestore
    aRepairThatCouldLockTheOwnerOutIsRefused aDirectoryRestoredWhereAllMayWriteIsOnlyTheBrokers"
  "cli.process aForbiddenFileIsNoProblemOfTheData"
  "cli.refusals aMountThatIsReadOnly aFileSystemInUserSpace theResultOfAForeignFileSystemGoesElsewhere
    noRoomForTheBackup noRoomForTheNewFiles aFileThatNobodyMayChange aDirectoryThatNobodyMayChange
    aDirectoryOfAnotherUser aMountedDirectoryIsNotMoved copiesOfLargeFilesAreReflinks"
  "cli.safety placeTakesOverOwnersAndModes aReadOnlySourceIsRepairedInACopy"
  "core.change_guard aLockFileThatAKillLeavesIsTheBrokers"
  "core.health_file_system permissions"
  "core.io_atomic replacesWithAttributes"
  "core.io_copy contentsTimesAndModesAreKept"
  "core.io_directory unreadableFilesAreListedAndRefused"
  "core.io_lock anUnreadableLockIsUnknown"
  "core.recovery_executor ownerModeAndTimeStay aReadOnlyPlace"
  "core.recovery_kills 'everyRepairSurvivesKillsAndFailures:repair by permissions'"
  "core.recovery_random rounds"
  "core.repair_kinds filesOfAnotherUser aDirectoryOfAnotherUser theLockOfAnotherUser whoRunsTheBrokerIsNotGuessed"
  "ui.damage aRebuildThatChangesTheOwnerShowsItsPlanFirst")

set(SEGLENS_ORDINARY_USER ${CMAKE_CURRENT_LIST_DIR}/ordinary_user ${PROJECT_BINARY_DIR})
add_test(NAME ${SEGLENS_TEST_PREFIX}user.prepare COMMAND ${SEGLENS_ORDINARY_USER} prepare)
add_test(NAME ${SEGLENS_TEST_PREFIX}user.remove COMMAND ${SEGLENS_ORDINARY_USER} remove)
set_tests_properties(${SEGLENS_TEST_PREFIX}user.prepare PROPERTIES FIXTURES_SETUP ${SEGLENS_TEST_PREFIX}user)
set_tests_properties(${SEGLENS_TEST_PREFIX}user.remove PROPERTIES FIXTURES_CLEANUP ${SEGLENS_TEST_PREFIX}user)

# The sanitizers' sample has the replays of the fuzz inputs, and every fourth other test. Since the units take turns by
# threes, each test meets each sanitized unit within twelve commits.
function(seglens_is_sanitized_test name result)
  set(${result} ON PARENT_SCOPE)
  if(NOT SEGLENS_SAMPLE STREQUAL "" AND NOT name MATCHES "^fuzz[.]")
    string(MD5 hash ${name})
    string(SUBSTRING ${hash} 0 1 digit)
    math(EXPR turn "(0x${digit} + ${SEGLENS_SAMPLE}) % 4")
    if(NOT turn EQUAL 0)
      set(${result} OFF PARENT_SCOPE)
    endif()
  endif()
endfunction()

# The label by which packaging/dev selects a test.
function(seglens_test_label name result)
  list(JOIN SEGLENS_SLOW_TESTS "|" slow)
  list(JOIN SEGLENS_UNSANITIZED_TESTS "|" unsanitized)
  seglens_is_sanitized_test(${name} is_sanitized)
  if(name MATCHES "^living[.]")
    set(${result} living PARENT_SCOPE)
  elseif(SEGLENS_SANITIZE AND NOT is_sanitized)
    set(${result} slow PARENT_SCOPE)
  elseif(NOT name MATCHES "^(${slow})$")
    set(${result} quick PARENT_SCOPE)
  elseif(name MATCHES "^(${unsanitized})$" OR NOT is_sanitized)
    set(${result} slow PARENT_SCOPE)
  else()
    set(${result} sanitized PARENT_SCOPE)
  endif()
endfunction()

# seglens_add_test(NAME COMMAND...). Each test has a home of its own, so that none sees or changes the settings,
# journals and caches of whoever runs it.
function(seglens_add_test name)
  set(action run)
  if(name MATCHES "^root[.]")
    set(action as-root)
  endif()
  add_test(NAME ${SEGLENS_TEST_PREFIX}${name} COMMAND ${SEGLENS_ORDINARY_USER} ${action} ${ARGN})

  seglens_test_label(${name} label)
  set(seconds 1800)
  if(SEGLENS_SANITIZE)
    set(seconds 7200) # for `slow --full`, in which the sweeps visit all their cases
  endif()

  set(home ${PROJECT_BINARY_DIR}/tests/homes/${name})
  file(MAKE_DIRECTORY ${home}/run)
  file(CHMOD ${home}/run PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE)
  set(environment HOME=${home} XDG_RUNTIME_DIR=${home}/run LC_ALL=C.UTF-8 TZ=UTC SEGLENS_CONTAINER=no
    QT_QPA_PLATFORM=offscreen FONTCONFIG_FILE=${PROJECT_SOURCE_DIR}/tests/ui/fonts.conf
    QTEST_FUNCTION_TIMEOUT=${seconds}000 UBSAN_OPTIONS=print_stacktrace=1
    TSAN_OPTIONS=ignore_noninstrumented_modules=1:suppressions=${PROJECT_SOURCE_DIR}/tests/ui/thread-sanitizer.txt)
  set(removed XDG_CONFIG_HOME XDG_CACHE_HOME XDG_DATA_HOME XDG_STATE_HOME NO_COLOR KAFKA_DIST)
  list(TRANSFORM removed APPEND =unset:)

  set_tests_properties(${SEGLENS_TEST_PREFIX}${name} PROPERTIES
    TIMEOUT ${seconds} SKIP_RETURN_CODE 77 FIXTURES_REQUIRED ${SEGLENS_TEST_PREFIX}user
    LABELS ${SEGLENS_TEST_PREFIX}${label} ENVIRONMENT "${environment}" ENVIRONMENT_MODIFICATION "${removed}")
  if(NOT label STREQUAL quick) # they start first
    set_tests_properties(${SEGLENS_TEST_PREFIX}${name} PROPERTIES COST 100)
  endif()
endfunction()
