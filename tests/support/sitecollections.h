#pragma once

#include "sync/record/schema.h"

namespace daybook {

/// Returns three levels of related records. A site can name its newest inspection and another site, so the
/// records can form cycles.
inline const Schema &siteSchema()
{
    using namespace Qt::StringLiterals;
    static const Schema schema{
        {{.name = u"inspections"_s,
          .fields =
              {{.name = u"name"_s},
               {.name = u"site"_s, .type = Field::Reference, .isRequired = true, .target = u"sites"_s}}},
         {.name = u"findings"_s,
          .fields = {{.name = u"name"_s},
                     {.name = u"inspection"_s,
                      .type = Field::Reference,
                      .isRequired = true,
                      .target = u"inspections"_s}}},
         {.name = u"sites"_s,
          .fields = {{.name = u"name"_s},
                     {.name = u"newest"_s, .type = Field::Reference, .target = u"inspections"_s},
                     {.name = u"neighbor"_s, .type = Field::Reference, .target = u"sites"_s}}}}};
    return schema;
}

} // namespace daybook
