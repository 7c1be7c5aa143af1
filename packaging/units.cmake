# How the product is divided into translation units, and how far each is optimized.
#
# Most of the compile time goes into the same templates in every unit, and into optimizing code that runs once per
# answer. So the preset `release` has a few large units, and optimizes only what runs for each record, line, file or
# frame. `packaging/dev bench --against` shows a hot file that is missing here. Other builds have about one unit for each
# folder, and the same flags for all.
#
# Each row has a library, the unit's name, its level, and the beginnings of its sources' paths as regular expressions.
# A source belongs to the first row that matches. core/merge needs a unit of its own, because its using-declarations
# would hide functions of other folders.
set(SEGLENS_UNITS
  "engine scan    -O2 base/ codec/ format/ io/ segment/ start/expected_"
  "engine records -O2 compare/ fetch/ insight/ payload/ query/ schema/"
  "engine rest    -O1 ."
  "core   checks  -O2 inventory/ offsets/ replicas/ case/(evidence_kind|file_list)
                      health/(dirs|frame|indexes|log|producers|topics)/ health/catalogue/(check_|finding_|marks)
                      health/(broker_agreement|check|incident[.]|start_|verdict[.])
                      health/replicas/(batch_|record_|replica_vote|survey|uncompared_)"
  "core   records -O2 bytes/ scrub/ server_log/ size/ operate/(batch_sample|storage)
                      repair/(place_|plan_|record_|repair_|segment_|restore/(piece_|same_log|write_))
                      report/(dump|indexes|text)/ report/tables/(batch|entry|field|find|record)
                      report/ticket/report_language"
  "core   merge   -O1 merge/"
  "core   report  -O0 lab/ report/ steps/"
  "core   rest    -O0 ."
  "ui     paint   -O2 bytes/ chart/ indexes/ log/ look/ overview/ partitions/ size/ timeline/
                      document/(actions|scope|shown_) window/files_model"
  "ui     rest    -O0 ."
  "cli    records -O1 cli/commands/cli_(batches|dump|fields|index|records|search)"
  "cli    rest    -O0 .")

if(SEGLENS_UNITY AND CMAKE_BUILD_TYPE STREQUAL Release AND NOT SEGLENS_OPTIMIZE_ALL)
  set(SEGLENS_LARGE_UNITS ON)
endif()

# With this much source in a unit, GCC stays below 2 GB when it optimizes and writes debug information.
set(SEGLENS_BYTES_PER_UNIT 200000)

# Divides the sources ARGN of one folder evenly among as few units as their size allows. A source goes to the unit that
# has its middle.
function(seglens_units_of_folder folder)
  set(total 1)
  set(middles "")
  foreach(source IN LISTS ARGN)
    set(size 0)
    get_source_file_property(is_generated ${source} GENERATED)
    if(NOT is_generated)
      file(SIZE ${source} size)
    endif()
    math(EXPR middle "${total} - 1 + ${size} / 2")
    list(APPEND middles ${middle})
    math(EXPR total "${total} + ${size}")
  endforeach()

  math(EXPR units "${total} / ${SEGLENS_BYTES_PER_UNIT} + 1")
  foreach(source middle IN ZIP_LISTS ARGN middles)
    math(EXPR unit "${middle} * ${units} / ${total}")
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${folder}_${unit})
  endforeach()
endfunction()

# Compiles the sources of each folder together, so that an edit is quick to build.
function(seglens_unit_per_folder target)
  set_target_properties(${target} PROPERTIES UNITY_BUILD ${SEGLENS_UNITY} UNITY_BUILD_MODE GROUP)
  get_target_property(sources ${target} SOURCES)
  list(FILTER sources INCLUDE REGEX "\\.cpp$")
  set(folders "")
  foreach(source IN LISTS sources)
    cmake_path(ABSOLUTE_PATH source)
    cmake_path(GET source PARENT_PATH path)
    cmake_path(GET path FILENAME folder)
    list(APPEND folders ${folder})
    list(APPEND sources_in_${folder} ${source})
  endforeach()

  list(REMOVE_DUPLICATES folders)
  foreach(folder IN LISTS folders)
    seglens_units_of_folder(${folder} ${sources_in_${folder}})
  endforeach()
endfunction()

# Whether a row of SEGLENS_UNITS is compiled with the sanitizers. A sample has the readers of Kafka's files, which meet
# the hostile bytes first, and every third other row.
function(seglens_is_sanitized_unit row result)
  set(${result} "${SEGLENS_SANITIZE}" PARENT_SCOPE)
  if(NOT SEGLENS_SAMPLE STREQUAL "" AND NOT row MATCHES "^engine scan ")
    list(FIND SEGLENS_UNITS "${row}" place)
    math(EXPR turn "(${place} + ${SEGLENS_SAMPLE}) % 3")
    if(NOT turn EQUAL 0)
      set(${result} OFF PARENT_SCOPE)
    endif()
  endif()
endfunction()

# Moves the remaining sources of `target` that match `pattern` into one unit.
function(seglens_large_unit target name level pattern is_sanitized)
  get_target_property(sources ${target} SOURCES)
  list(FILTER sources INCLUDE REGEX "\\.cpp$")
  cmake_path(GET CMAKE_CURRENT_SOURCE_DIR FILENAME top)
  set(includes "")
  foreach(source IN LISTS sources)
    # The paths are relative, so that all checkouts share the compiler cache.
    string(REPLACE "${CMAKE_CURRENT_BINARY_DIR}/" "" path "${source}")
    string(REPLACE "${CMAKE_CURRENT_SOURCE_DIR}/" "" path "${path}")
    get_source_file_property(is_taken ${source} HEADER_FILE_ONLY)
    if(NOT is_taken AND path MATCHES "^(${pattern})")
      string(APPEND includes "#include \"${top}/${path}\"\n")
      set_source_files_properties(${source} PROPERTIES HEADER_FILE_ONLY ON)
    endif()
  endforeach()

  set(unit ${PROJECT_BINARY_DIR}/${target}_${name}${level}.cxx)
  file(CONFIGURE OUTPUT ${unit} CONTENT "${includes}")
  target_sources(${target} PRIVATE ${unit})
  set(options ${level})
  if(is_sanitized)
    string(REPLACE -O2 -O1 level ${level})
    set(options ${SEGLENS_SANITIZER_OPTIONS} ${level})
  endif()
  set_source_files_properties(${unit} PROPERTIES COMPILE_OPTIONS "${options}")
endfunction()

# seglens_units(LIBRARY HEADER...) divides the sources of seglens_LIBRARY. Small units get the headers precompiled.
# Single files do not, because that would hide a missing include.
function(seglens_units library)
  set(target seglens_${library})
  if(SEGLENS_LARGE_UNITS)
    set(rows ${SEGLENS_UNITS})
    list(FILTER rows INCLUDE REGEX "^${library} ")
    foreach(row IN LISTS rows)
      string(REGEX MATCHALL "[^ \n]+" columns "${row}")
      list(POP_FRONT columns _ name level)
      list(JOIN columns "|" pattern)
      seglens_is_sanitized_unit("${row}" is_sanitized)
      seglens_large_unit(${target} ${name} ${level} "${pattern}" "${is_sanitized}")
    endforeach()
    set_target_properties(${target} PROPERTIES SEGLENS_SAMPLES_UNITS ON)
  elseif(SEGLENS_UNITY)
    seglens_unit_per_folder(${target})
    target_precompile_headers(${target} PRIVATE ${SEGLENS_STANDARD_HEADERS} ${ARGN})
  endif()

  # Of several copies of an inline function, the linker keeps the first. So programs name the optimized objects before
  # all others, and the sanitized ones before those of the suites.
  if(CMAKE_BUILD_TYPE STREQUAL Release)
    set(objects $<FILTER:$<TARGET_OBJECTS:${target}>,INCLUDE,[.]o$>)
    if(NOT SEGLENS_SANITIZE)
      set(objects $<FILTER:${objects},EXCLUDE,-O0[.]cxx>)
    endif()
    target_link_options(${target} INTERFACE ${objects})
  endif()

  # If a program exported its unoptimized copies, shared libraries such as fmt would call them instead of their own.
  if(SEGLENS_LARGE_UNITS AND LINUX)
    target_link_options(${target} INTERFACE LINKER:--exclude-libs,lib${target}.a)
  endif()
endfunction()
