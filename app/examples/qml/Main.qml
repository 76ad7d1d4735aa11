import QtQuick
import QtQuick.Controls
import QtQuick.Layouts
import DaybookSync

ApplicationWindow {
    id: window

    required property Database database
    property string message

    title: "To-Do List"
    width: 640
    height: 480
    visible: true

    Connections {
        target: window.database

        function onAccountActionFailed(error) { window.message = error.detail }
        function onFailed(error) { window.message = error.detail }
        function onUndoFailed(error) { window.message = error.detail }
        function onAccountChanged() { window.message = ""; password.clear() }
        function onSignedIn() { if (window.database.transferableCount() > 0) transfer.open() }
    }

    Dialog {
        id: transfer
        objectName: "transfer"
        title: "Move the items without an account into this account?"
        anchors.centerIn: parent
        modal: true
        standardButtons: Dialog.Ok | Dialog.Cancel
        onAccepted: window.database.transferRecords()
    }

    RecordModel {
        id: todos
        database: window.database
        query: {
            const found = window.database.query("todos").including(Query.UnresolvedDeletions).search(search.text)
            return hideDone.checked ? found.where("done", Query.Equal, false) : found
        }
        onReadFailed: error => window.message = error.detail
        onSaveFailed: error => window.message = error.detail
    }

    RecordEditor {
        id: newItem
        database: window.database
        collection: "todos"
        onErrorChanged: window.message = error.detail
    }

    component TodoItem: ColumnLayout {
        id: item

        required property var model

        RecordEditor {
            id: editor
            database: window.database
            recordId: item.model.recordId
            onErrorChanged: window.message = error.detail
        }
        RowLayout {
            CheckBox {
                objectName: "done"
                checked: item.model.done
                onToggled: item.model.done = checked
            }
            TextField {
                objectName: "title"
                Layout.fillWidth: true
                font.strikeout: item.model.isDeleted
                text: editor.texts.title ?? ""
                onTextEdited: editor.setValue("title", text)
                onEditingFinished: if (editor.modified) editor.submit()
                Keys.onEscapePressed: editor.revert()
            }
            Label { objectName: "state"; text: item.model.syncText }
            Button { text: "Delete"; onClicked: editor.remove() }
        }
        RowLayout {
            visible: item.model.syncState === "conflict"
            Label {
                objectName: "theirs"
                Layout.fillWidth: true
                textFormat: Text.PlainText
                text: "On another device: " + (editor.conflictingFields.map(name => editor.serverTexts[name]).join(", ")
                                               || (editor.serverTexts.title ?? "(deleted)"))
            }
            Button { text: "Keep Mine"; onClicked: editor.keepLocal() }
            Button { text: "Keep Theirs"; onClicked: editor.keepRemote() }
        }
        RowLayout {
            visible: item.model.syncState === "needs_attention"
            Label { Layout.fillWidth: true; textFormat: Text.PlainText; wrapMode: Text.Wrap; text: item.model.syncError }
            Button { text: "Retry"; onClicked: editor.retry() }
            Button { text: "Discard"; onClicked: editor.discard() }
        }
    }

    ColumnLayout {
        anchors.fill: parent
        anchors.margins: 8

        GridLayout {
            visible: window.database.needsSignIn
            columns: 3
            TextField { id: server; objectName: "server"; Layout.fillWidth: true; text: "http://127.0.0.1:8640" }
            TextField { id: username; objectName: "username"; placeholderText: "Username" }
            TextField { id: password; objectName: "password"; placeholderText: "Password"; echoMode: TextInput.Password }
            Button { text: "Sign In"; onClicked: window.database.signIn(server.text, username.text, password.text) }
            Button { text: "Create Account"; onClicked: window.database.signUp(server.text, username.text, password.text) }
        }
        TextField {
            objectName: "input"
            Layout.fillWidth: true
            placeholderText: "Type a new item and press Enter"
            text: newItem.texts.title ?? ""
            onTextEdited: newItem.setValue("title", text)
            onAccepted: if (newItem.submit()) newItem.recordId = ""
        }
        ListView {
            Layout.fillWidth: true
            Layout.fillHeight: true
            clip: true
            model: todos
            delegate: TodoItem { width: ListView.view.width }
        }
        Label {
            objectName: "message"
            Layout.fillWidth: true
            textFormat: Text.PlainText
            wrapMode: Text.Wrap
            text: window.message || window.database.syncError
        }
        RowLayout {
            TextField { id: search; objectName: "search"; Layout.fillWidth: true; placeholderText: "Search" }
            CheckBox { id: hideDone; text: "Hide done" }
            CheckBox { text: "Work offline"; onToggled: window.database.workingOffline = checked }
            Label { objectName: "unsynced"; text: window.database.unsyncedCount + " unsynced" }
            Button { text: "Undo"; enabled: window.database.canUndo; onClicked: window.database.undo() }
            Button { text: "Sign Out"; enabled: window.database.accountId !== ""; onClicked: window.database.signOut() }
        }
    }
}
