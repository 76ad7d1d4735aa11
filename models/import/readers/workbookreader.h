#pragma once

#include <DaybookSync/Progress>
#include <DaybookSync/Result>

#include <QList>

namespace daybook {

class ZipArchive;

struct Sheet
{
    QString name;
    /// One line per row. Dates follow ISO 8601, numbers have a decimal point, and formulas are replaced by
    /// their stored results.
    QString csv;
};

bool isWorkbook(const ZipArchive &archive);
/// Reads the visible sheets of an XLSX (ECMA-376) or ODS (ISO/IEC 26300) workbook.
Result<QList<Sheet>> readWorkbook(const ZipArchive &archive, const Progress &progress);

} // namespace daybook
