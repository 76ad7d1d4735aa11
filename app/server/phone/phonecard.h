#pragma once

#include "app/server/phone/phoneview.h"

#include <QLocale>

namespace daybook::server {

/// Computes the card of \p tracker with the code of its subject, and encodes it with its chart, its entries
/// of the last 30 days, its doses and its due items. Contains no notes.
///
/// Fails with InvalidValue if a value is too large for its display unit.
Result<QByteArray> encodePhoneCard(const DraftContext &context, const PhoneView &view, const Tracker &tracker,
                                   const QLocale &locale);

} // namespace daybook::server
