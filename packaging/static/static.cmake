# Links seglens statically against what packaging/static/libraries has prepared. The compiler flags stay those of the
# release build, so both builds share their objects through ccache.
set(SEGLENS_STATIC_LIBRARIES ${PROJECT_BINARY_DIR}/libraries)
if(NOT EXISTS ${SEGLENS_STATIC_LIBRARIES}/complete)
  message(FATAL_ERROR "Run packaging/dev static, which prepares the libraries for this preset.")
endif()
set(CMAKE_FIND_LIBRARY_SUFFIXES .a)
set(CMAKE_FIND_ROOT_PATH ${SEGLENS_STATIC_LIBRARIES})
set(CMAKE_FIND_ROOT_PATH_MODE_INCLUDE NEVER)
if(CMAKE_CROSSCOMPILING)
  set(CMAKE_FIND_ROOT_PATH_MODE_LIBRARY ONLY)
endif()
set(fmt_DIR ${CMAKE_CURRENT_LIST_DIR})

function(seglens_link_statically)
  foreach(name nettle lzma bz2 zstd lz4 z) # for libarchive
    find_library(STATIC_${name} ${name} REQUIRED)
    target_link_libraries(seglens_io PRIVATE ${STATIC_${name}})
  endforeach()
  find_library(STATIC_xxhash xxhash) # for the lz4 of Debian 13
  if(STATIC_xxhash)
    target_link_libraries(seglens_io PRIVATE ${STATIC_xxhash})
  endif()
  target_sources(seglens PRIVATE ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/self_contained.cpp)
  target_link_options(seglens PRIVATE $<TARGET_OBJECTS:fmt>) # before our unoptimized copies of its templates
  target_link_options(seglens PRIVATE -static-pie -s LINKER:-z,noexecstack
    LINKER:--wrap=setlocale,--wrap=nl_langinfo,--wrap=iconv_open,--wrap=getpwuid
    # glibc warns about each function that would load a shared library at run time.
    LINKER:--fatal-warnings)
endfunction()
cmake_language(DEFER CALL seglens_link_statically)
