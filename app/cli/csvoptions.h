#pragma once

#include "models/io/importtypes.h"

#include <utility>
#include <vector>

// The names of CSV format settings on the command line. `import` both accepts and prints them.

namespace daybook {

/// Maps the words that an option accepts to their values.
template<typename T>
using Choices = std::vector<std::pair<const char *, T>>;

inline const Choices<QChar> separatorChoices = {
    {"comma", u','}, {"semicolon", u';'}, {"tab", u'\t'}, {"bar", u'|'}};
inline const Choices<QChar> decimalPointChoices = {{"point", u'.'}, {"comma", u','}};
inline const Choices<DateOrder> dateOrderChoices = {{"day-first", DateOrder::DayFirst},
                                                    {"month-first", DateOrder::MonthFirst},
                                                    {"year-first", DateOrder::YearFirst}};

} // namespace daybook
