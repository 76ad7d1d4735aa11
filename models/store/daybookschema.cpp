#include "models/store/daybookschema.h"

#include "models/entry/entry.h"
#include "models/store/legacyschema.h"
#include "models/tracker/accountsettings.h"
#include "models/tracker/tracker.h"

namespace daybook {

const Schema &daybookSchema()
{
    static const Schema schema{.collections = {entryCollection(), trackerCollection(), settingCollection()},
                               .upgradeLegacy = upgradeLegacySchema};
    return schema;
}

} // namespace daybook
