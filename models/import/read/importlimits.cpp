#include "models/import/read/importlimits.h"

#include "models/import/types/importtypes.h"

namespace daybook {

namespace {

struct LimitText
{
    qint64 maximum;
    const char *message;
    qint64 unit = 1;
};

constexpr qint64 megabyte = 1 << 20;
/// In the order of ImportLimit.
constexpr LimitText limitTexts[] = {
    {importlimit::fileBytes,
     QT_TRANSLATE_NOOP("ImportLimits", "The file is larger than %L1 MB. Split it into smaller files."),
     megabyte},
    {importlimit::expandedBytes,
     QT_TRANSLATE_NOOP("ImportLimits",
                       "The contents of the file expand to more than %L1 MB. Split it into smaller files."),
     megabyte},
    {importlimit::rows,
     QT_TRANSLATE_NOOP("ImportLimits", "The file has more than %L1 rows. Split it into smaller files.")},
    {importlimit::columns,
     QT_TRANSLATE_NOOP("ImportLimits",
                       "The file has more than %L1 columns. Remove the columns that you do not need.")},
    {importlimit::cells,
     QT_TRANSLATE_NOOP("ImportLimits", "The file has more than %L1 cells. Split it into smaller files.")},
    {importlimit::sheets,
     QT_TRANSLATE_NOOP("ImportLimits",
                       "The workbook has more than %L1 sheets. Split it into smaller files.")},
    {importlimit::tables,
     QT_TRANSLATE_NOOP("ImportLimits", "The file has more than %L1 tables. Split it into smaller files.")},
    {importlimit::members,
     QT_TRANSLATE_NOOP(
         "ImportLimits",
         "The archive has more than %L1 members. Extract it, and import the files that you need.")},
    {importlimit::nesting,
     QT_TRANSLATE_NOOP("ImportLimits",
                       "The data is nested more than %L1 levels deep. Export the file again.")},
    {importlimit::attributes,
     QT_TRANSLATE_NOOP("ImportLimits",
                       "An XML element has more than %L1 attributes. Export the file again.")},
    {importlimit::tokenBytes,
     QT_TRANSLATE_NOOP("ImportLimits", "An XML tag or text is larger than %L1 MB. Export the file again."),
     megabyte}};

} // namespace

Result<void> checkLimit(ImportLimit limit, qint64 count)
{
    const LimitText &text = limitTexts[int(limit)];
    if (count <= text.maximum)
        return {};
    return importFileError(
        QCoreApplication::translate("ImportLimits", text.message).arg(text.maximum / text.unit));
}

} // namespace daybook
