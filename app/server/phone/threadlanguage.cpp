#include "app/server/phone/threadlanguage.h"

#include <QCoreApplication>
#include <QDir>
#include <QTranslator>

#include <map>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

/// Returns the embedded translations by language.
const std::map<QString, QTranslator> &catalogs()
{
    static const auto loaded = [] {
        std::map<QString, QTranslator> byLanguage;
        for (const QFileInfoList files = QDir(u":/server/translations"_s).entryInfoList();
             const QFileInfo &file : files) {
            if (const QString language = file.baseName().section(u'_', 1);
                !byLanguage[language].load(file.filePath()))
                byLanguage.erase(language);
        }
        return byLanguage;
    }();
    return loaded;
}

thread_local const QTranslator *currentCatalog = nullptr;

class ThreadTranslator final : public QTranslator
{
public:
    using QTranslator::QTranslator;

    bool isEmpty() const override { return false; }
    QString translate(const char *context, const char *sourceText, const char *disambiguation,
                      int n) const override
    {
        return currentCatalog ? currentCatalog->translate(context, sourceText, disambiguation, n) : QString();
    }
};

} // namespace

void ThreadLanguage::install()
{
    static const bool isInstalled =
        !catalogs().empty() && QCoreApplication::installTranslator(new ThreadTranslator(qApp));
    Q_UNUSED(isInstalled);
}

ThreadLanguage::ThreadLanguage(const QString &language)
{
    const auto found = catalogs().find(catalogs().contains(language) ? language : u"en"_s);
    currentCatalog = found == catalogs().end() ? nullptr : &found->second;
}

ThreadLanguage::~ThreadLanguage() { currentCatalog = nullptr; }

} // namespace daybook::server
