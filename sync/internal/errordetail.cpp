#include "sync/internal/errordetail.h"

#include <QCoreApplication>

namespace daybook {

namespace {

thread_local int untranslatedScopeCount = 0;

} // namespace

QString errorDetail(const char *text)
{
    return untranslatedScopeCount > 0 ? QString::fromUtf8(text) : QCoreApplication::translate("Error", text);
}

UntranslatedErrors::UntranslatedErrors() { ++untranslatedScopeCount; }

UntranslatedErrors::~UntranslatedErrors() { --untranslatedScopeCount; }

} // namespace daybook
