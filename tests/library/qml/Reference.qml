import QtQuick
import QtQuick.Controls
import DaybookSync

Item {
    id: root

    required property Database database
    property alias shownText: box.displayText

    function choose(row) {
        box.currentIndex = row
        box.activated(row)
    }

    RecordEditor { id: editor; database: root.database; collection: "todos" }

    ComboBox {
        id: box
        model: RecordModel { database: root.database; query: root.database.query("todos").orderBy("title") }
        textRole: "title"
        valueRole: "recordId"
        displayText: chosen.texts.title ?? ""
        onActivated: editor.setValue("parent", currentValue)

        RecordEditor { id: chosen; database: root.database; recordId: editor.texts.parent ?? "" }
    }
}
