import QtQuick
import DaybookSync

QtObject {
    id: root

    required property Database database

    // Stands in for the application's own sign-in.
    function fetchToken(accountId) { return Promise.reject(new Error("no token for " + accountId)) }

    property Connections connections: Connections {
        target: root.database

        function onTokenRequested(request) {
            root.fetchToken(request.accountId).then(token => request.provide(token), error => request.fail(error.message))
        }
    }

    Component.onCompleted: database.signInAs("http://127.0.0.1:1", "ann")
}
