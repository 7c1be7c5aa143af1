# How the product is divided into translation units, and how far each is optimized.
#
# Most of the compile time goes into the same templates in every unit, and into optimizing code that runs once per
# answer. So the preset `release` has one unit for each level of a library, and optimizes only what runs for each
# record, line, file or frame. `packaging/dev bench --against` shows a hot folder that is missing here. Other builds
# have about one unit for each folder, and the same flags for all.
#
# A folder has the level of the nearest one at or above it that is listed.
set(SEGLENS_LEVELS -O2 -O1 -O0)
set(SEGLENS_FOLDERS-O2
  core/base core/io core/format core/storage core/broker core/records
  core/case/log_lines core/case/log_messages core/case/sent_files core/case/server_log
  core/diagnosis/catalogue core/diagnosis/check_log_dir core/diagnosis/check_partition core/diagnosis/check_support
  core/diagnosis/dirs core/diagnosis/incidents core/diagnosis/indexes core/diagnosis/inventory core/diagnosis/log
  core/diagnosis/offsets core/diagnosis/producers core/diagnosis/replica_states core/diagnosis/replica_survey
  core/diagnosis/topics
  core/remedy/capacity core/remedy/repair core/remedy/scrub core/remedy/size
  core/report/bytes core/report/dump core/report/indexes core/report/listings core/report/text
  ui/bytes ui/chart ui/document ui/files ui/indexes ui/overview ui/records ui/size ui/timeline ui/widgets)
set(SEGLENS_FOLDERS-O1 core/change core/cluster app/cli/listings)
set(SEGLENS_FOLDERS-O0 app core ui core/remedy/repair/adopt core/remedy/repair/planner)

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

# The level of a source, by its path from the project's root.
function(seglens_level_of path result)
  while(path)
    cmake_path(GET path PARENT_PATH path)
    foreach(level IN LISTS SEGLENS_LEVELS)
      if(path IN_LIST SEGLENS_FOLDERS${level})
        set(${result} ${level} PARENT_SCOPE)
        return()
      endif()
    endforeach()
  endwhile()
endfunction()

# Whether the next unit is compiled with the sanitizers. A sample has the readers of Kafka's files, which meet the
# hostile bytes first, and every third other unit.
function(seglens_is_sanitized_unit target result)
  set(${result} "${SEGLENS_SANITIZE}" PARENT_SCOPE)
  if(NOT SEGLENS_SAMPLE STREQUAL "" AND NOT target MATCHES "^seglens_(base|io|format|storage)$")
    set_property(GLOBAL APPEND PROPERTY SEGLENS_SAMPLED_UNITS ${target})
    get_property(units GLOBAL PROPERTY SEGLENS_SAMPLED_UNITS)
    list(LENGTH units place)
    math(EXPR turn "(${place} + ${SEGLENS_SAMPLE}) % 3")
    if(NOT turn EQUAL 0)
      set(${result} OFF PARENT_SCOPE)
    endif()
  endif()
endfunction()

# Adds one unit with the text `includes` to `target`.
function(seglens_large_unit target level includes)
  set(unit ${PROJECT_BINARY_DIR}/${target}${level}.cxx)
  file(CONFIGURE OUTPUT ${unit} CONTENT "${includes}")
  target_sources(${target} PRIVATE ${unit})

  set(options ${level})
  seglens_is_sanitized_unit(${target} is_sanitized)
  if(is_sanitized)
    string(REPLACE -O2 -O1 level ${level})
    set(options ${SEGLENS_SANITIZER_OPTIONS} ${level})
  endif()
  set_source_files_properties(${unit} PROPERTIES COMPILE_OPTIONS "${options}")
endfunction()

# Replaces the sources of `target` by one unit for each level.
function(seglens_unit_per_level target)
  get_target_property(sources ${target} SOURCES)
  list(FILTER sources INCLUDE REGEX "\\.cpp$")
  set_source_files_properties(${sources} PROPERTIES HEADER_FILE_ONLY ON)
  foreach(source IN LISTS sources)
    # The paths are relative, so that all checkouts share the compiler cache.
    string(REPLACE "${PROJECT_BINARY_DIR}/" "" path "${source}")
    string(REPLACE "${PROJECT_SOURCE_DIR}/" "" path "${path}")
    seglens_level_of(${path} level)
    string(APPEND includes${level} "#include \"${path}\"\n")
  endforeach()

  foreach(level IN LISTS SEGLENS_LEVELS)
    if(DEFINED includes${level})
      seglens_large_unit(${target} ${level} "${includes${level}}")
    endif()
  endforeach()
  set_target_properties(${target} PROPERTIES SEGLENS_SAMPLES_UNITS ON)
endfunction()

# seglens_units(LIBRARY HEADER...) divides the sources of seglens_LIBRARY. Small units get the headers precompiled.
# Single files do not, because that would hide a missing include.
function(seglens_units library)
  set(target seglens_${library})
  if(SEGLENS_LARGE_UNITS)
    seglens_unit_per_level(${target})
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
