#pragma once

#include "models/import/parsers/table.h"

#include <DaybookSync/Result>

// Readers for bank statements. Each returns one table, whose column names are those of the format.

namespace daybook {

/// Reads the transactions of the bank and credit card statements in an OFX file of version 1 or 2.
Result<QList<Table>> readOfx(const QByteArray &bytes);
/// Reads the entries of an ISO 20022 statement (CAMT.053). A batch is one row.
Result<QList<Table>> readCamt(const QByteArray &bytes);

} // namespace daybook
