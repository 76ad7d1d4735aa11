#include "models/store/daybookschema.h"

#include "models/entry/entry.h"
#include "models/store/legacyschema.h"

namespace daybook {

const Schema &daybookSchema()
{
    static const Schema schema{.collections = {entryCollection()}, .upgradeLegacy = upgradeLegacySchema};
    return schema;
}

} // namespace daybook
