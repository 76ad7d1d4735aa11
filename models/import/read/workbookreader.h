#pragma once

#include "models/import/read/table.h"

#include <DaybookSync/Progress>

namespace daybook {

class ZipArchive;

/// The rows of a sheet that have any text. Dates follow ISO 8601, numbers have a decimal point, and formulas
/// are replaced by their stored results.
struct Sheet
{
    QString name;
    Table contents = {};                        ///< has a repeated row only once
    QList<std::pair<qint32, qint32>> rows = {}; ///< the index in `contents` and the number in the sheet
    qsizetype width = 0;

    CsvRow row(qsizetype index) const;
};

bool isWorkbook(const ZipArchive &archive);
/// Reads the visible sheets of an XLSX (ECMA-376) or ODS (ISO/IEC 26300) workbook.
Result<QList<Sheet>> readWorkbook(const ZipArchive &archive, ReaderEdition &edition,
                                  const Progress &progress);

} // namespace daybook
