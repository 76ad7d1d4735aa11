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
      Daybook tracks blood pressure, weight, expenses, meter readings, sleep, habits and anything else that you can count.
      Entries are saved on your device first, and are synced to your other devices when a network is available.
    </p>
    <ul>
      <li>Offers templates and custom trackers with several fields, units, targets and reminders</li>
      <li>Shows averages, totals, consumption and streaks, with a chart for any period</li>
      <li>Supports goals, income, recurring entries, energy costs and calculated fields</li>
      <li>Prints reports and saves them as PDF</li>
      <li>Works offline, without losing or duplicating entries</li>
      <li>Shows the sync status of each entry and explains sync errors</li>
      <li>Imports tables, bank statements and health data, and exports CSV and JSON files</li>
    </ul>
  </description>
  <launchable type="desktop-id">org.daybook.Daybook.desktop</launchable>
  <provides>
    <binary>daybook</binary>
  </provides>
  <content_rating type="oars-1.1"/>
  <releases>
    <release version="3.0.0" date="2027-01-05">
      <description>
        <p>
          This release adds the Today page, fifteen templates, a guided import, and sync at home without a domain.
          It has a new record format, and converts the data of version 2.0.
        </p>
      </description>
    </release>
    <release version="2.0.0" date="2027-01-02">
      <description>
        <p>
          This release adds recording on a phone, goals, recurring entries, calculated fields and automatic backups.
          It converts units, and imports spreadsheets, bank statements and Apple Health data.
        </p>
      </description>
    </release>
    <release version="1.0.0" date="2026-12-29">
      <description>
        <p>
          The first stable release adds trackers, statistics, reports, reminders, backups and a flexible CSV import.
          You can change your password, sign out other devices and create API tokens.
        </p>
      </description>
    </release>
    <release version="0.1.0" date="2026-12-17"/>
  </releases>
</component>
