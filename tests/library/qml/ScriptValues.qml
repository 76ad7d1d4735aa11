import QtQuick
import DaybookSync

RecordEditor {
    collection: "todos"
    property RecordModel found: RecordModel {}
    Component.onCompleted: {
        setValue("title", "Tea")
        setValue("price", 0.1 + 0.2)
        setValue("due", "2027-03-01")
        setValue("tags", ["b", "a"])
        setValue("extra", { sizes: [1, 2] })
        submit()
        found.database = database
        found.query = database.query("todos").where("title", Query.In, ["Tea", "Rice"])
            .where("due", Query.Less, "2027-03-02").orderBy("price", Qt.DescendingOrder).limit(5)
    }
}
