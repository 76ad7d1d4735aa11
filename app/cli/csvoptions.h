#pragma once

#include "models/io/importtypes.h"

#include <utility>
#include <vector>

// The names of CSV format settings on the command line. `import` both accepts and prints them.

namespace daybook {

/// Maps the words that an option accepts to their values.
template<typename T>
using Choices = std::vector<std::pair<const char *, T>>;

inline const Choices<TextEncoding> encodingChoices = {{"utf-8", TextEncoding::Utf8},
                                                      {"utf-16le", TextEncoding::Utf16LittleEndian},
                                                      {"utf-16be", TextEncoding::Utf16BigEndian},
                                                      {"windows-1252", TextEncoding::Windows1252},
                                                      {"windows-949", TextEncoding::Windows949}};
inline const Choices<QChar> separatorChoices = {
    {"comma", u','}, {"semicolon", u';'}, {"tab", u'\t'}, {"bar", u'|'}};
inline const Choices<QChar> decimalPointChoices = {{"point", u'.'}, {"comma", u','}};
inline const Choices<DateOrder> dateOrderChoices = {{"day-first", DateOrder::DayFirst},
                                                    {"month-first", DateOrder::MonthFirst},
                                                    {"year-first", DateOrder::YearFirst}};
inline const Choices<ColumnRole> columnRoleChoices = {{"value", ColumnRole::Value},
                                                      {"time", ColumnRole::Time},
                                                      {"time-of-day", ColumnRole::TimeOfDay},
                                                      {"category", ColumnRole::Category},
                                                      {"note", ColumnRole::Note}};

} // namespace daybook
