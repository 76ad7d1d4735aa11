#include "models/store/daybookschema.h"

#include "models/entry/entry.h"
#include "models/tracker/accountsettings.h"
#include "models/tracker/tracker.h"

namespace daybook {

const Schema &daybookSchema()
{
    static const Schema schema{
        {entryCollection(), trackerCollection(), settingCollection(), targetCollection()}};
    return schema;
}

} // namespace daybook
