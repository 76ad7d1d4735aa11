import QtQuick
import DaybookSync

ListView {
    id: list

    required property Database database
    readonly property int orphanCount: orphans.count
    readonly property int attentionCount: database.needsAttentionCount

    width: 100
    height: 100
    model: RecordModel { database: list.database; query: list.database.query("inspections") }
    delegate: Text {
        required property var model
        text: model.references.site.name ?? ""
    }

    RecordModel { id: orphans; database: list.database; query: list.database.query("inspections").whereOrphaned() }
}
