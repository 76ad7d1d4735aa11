#include "models/subjects/subject.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// A tracker whose fields suggest no subject.
class OtherSubject final : public Subject
{
    Q_DECLARE_TR_FUNCTIONS(OtherSubject)

public:
    OtherSubject() : Subject({.name = u"other"_s, .isGeneric = true, .hasGoal = true}) {}

    QList<TrackerTemplate> templates(const QLocale &) const override
    {
        return {createTemplate(AnythingElse, tr("Your own fields and units"), 6,
                               {.name = tr("Custom"), .fields = {{u"value"_s, tr("Value")}}}, u"custom"_s)};
    }
};

} // namespace

std::unique_ptr<Subject> createOther() { return std::make_unique<OtherSubject>(); }

} // namespace daybook
