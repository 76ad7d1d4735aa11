<?xml version="1.0" encoding="UTF-8"?>
<component type="desktop-application">
  <id>org.daybook.Daybook</id>
  <name>Daybook</name>
  <summary>Track measurements and expenses, online or offline</summary>
  <summary xml:lang="ko">온라인과 오프라인에서 측정값과 지출을 기록합니다</summary>
  <metadata_license>FSFAP</metadata_license>
  <project_license>MIT</project_license>
  <developer_name>The Daybook authors</developer_name>
  <description>
    <p>
      Daybook records timestamped values such as weight, blood glucose, meter readings and expenses. Entries are saved on your
      device first, and are synced to your other devices when a network is available.
    </p>
    <ul>
      <li>Works offline, without losing or duplicating entries</li>
      <li>Shows the sync status of each entry and explains sync errors</li>
      <li>Charts your values over time</li>
      <li>Imports and exports CSV and JSON files</li>
    </ul>
  </description>
  <launchable type="desktop-id">org.daybook.Daybook.desktop</launchable>
  <provides>
    <binary>daybook</binary>
  </provides>
  <content_rating type="oars-1.1"/>
  <releases>
    <release version="0.1.0" date="2026-12-17"/>
  </releases>
</component>
