#pragma once

#include "models/import/read/table.h"

#include <DaybookSync/Result>

class QIODevice;

// Readers for bank statements. Each returns one table, whose column names are those of the format.

namespace daybook {

/// Returns the supported encoding that the header of an OFX file names, or an empty name.
QByteArray declaredOfxEncoding(const QByteArray &bytes);
/// Reads the transactions of the bank and credit card statements in an OFX file of version 1 or 2.
Result<QList<Table>> readOfx(QString text, ReaderEdition &edition);
/// Reads the entries of an ISO 20022 statement (CAMT.053). A batch is one row.
Result<QList<Table>> readCamt(QIODevice &device, ReaderEdition &edition);

} // namespace daybook
