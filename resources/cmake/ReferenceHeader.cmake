# Copies a public header for Doxygen, and adds the public name to the comment of each class:
#   cmake -DHEADER=sync/database.h -DCOPY=include/DaybookSync/Database -P ReferenceHeader.cmake
# Doxygen itself shows an #include line only for a file with an extension.
cmake_path(GET COPY FILENAME name)
file(READ ${HEADER} text)
string(REGEX REPLACE "\n((template<[^\n]*\n)?(class|struct) [^\n;]*\n{)"
  "\n/// \\\\headerfile DaybookSync/${name} <DaybookSync/${name}>\n\\1" text "${text}")
file(WRITE ${COPY} "${text}")
