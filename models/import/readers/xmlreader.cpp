#include "models/import/readers/xmlreader.h"

#include "models/import/types/importtypes.h"

namespace daybook {

bool XmlReader::advance()
{
    while (!atEnd()) {
        const TokenType token = readNext();
        if (token == StartElement || token == EndElement || token == Characters)
            return true;
        // After a read error, the device is not at its end, and atEnd() waits for more data forever.
        if (token == Invalid)
            return false;
        if (token == EntityReference || (token == DTD && !entityDeclarations().isEmpty()))
            raiseError(tr("Entities are not allowed."));
    }
    return false;
}

QString XmlReader::attribute(QStringView localName) const
{
    const QXmlStreamAttributes all = attributes();
    const auto found = std::ranges::find(all, localName, &QXmlStreamAttribute::name);
    return found == all.end() ? QString() : found->value().toString();
}

Result<void> XmlReader::status() const
{
    if (!hasError())
        return {};
    return importFileError(tr("The XML data is incomplete or invalid: %1 Export or download the file again.")
                               .arg(errorString()));
}

} // namespace daybook
