// Compiles Boost.JSON into the library. The name of its shared library changes with each Boost version, so a
// program that linked to it would run on only one release of a distribution.
#include <boost/json/src.hpp>
