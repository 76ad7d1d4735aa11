#include "models/store/daybookschema.h"

#include "models/calendar/accountsettings.h"
#include "models/entry/entry.h"
#include "models/tracker/tracker.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/trackersettings.h"

using namespace Qt::StringLiterals;

namespace daybook {

const Collection &profileCollection()
{
    static const Collection collection{
        .name = u"profiles"_s,
        .fields = {{.name = u"signature"_s, .isRequired = true, .maximumCodePoints = 64},
                   {.name = u"variant"_s, .maximumCodePoints = 64},
                   {.name = u"trackers"_s, .maximumCodePoints = 8000},
                   {.name = u"profile"_s, .isRequired = true, .maximumCodePoints = 16'000}}};
    return collection;
}

const Schema &daybookSchema()
{
    static const Schema schema{{entryCollection(), trackerCollection(), settingCollection(),
                                trackerSettingCollection(), recurrenceCollection(), profileCollection()}};
    return schema;
}

} // namespace daybook
