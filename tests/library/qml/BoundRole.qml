import QtQuick
import DaybookSync

ListView {
    id: list
    required property Database database
    width: 100; height: 100
    model: RecordModel { database: list.database; query: list.database.query("todos") }
    delegate: TextInput { text: model.title; property string syncState: model.syncState }
}
