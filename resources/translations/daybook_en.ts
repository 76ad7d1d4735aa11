<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en_US">
<context>
    <name>AccountPrompts</name>
    <message numerus="yes">
        <source>Move %Ln local entry(s) to the account “%1”?</source>
        <translation>
            <numerusform>Move %Ln local entry to the account “%1”?</numerusform>
            <numerusform>Move %Ln local entries to the account “%1”?</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>BillingText</name>
    <message numerus="yes">
        <source>starts on %1, with %Ln payment(s)</source>
        <translation>
            <numerusform>starts on %1, with %Ln payment</numerusform>
            <numerusform>starts on %1, with %Ln payments</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ChartData</name>
    <message numerus="yes">
        <source>%1: %Ln value(s) from %2 to %3.</source>
        <translation>
            <numerusform>%1: %Ln value from %2 to %3.</numerusform>
            <numerusform>%1: %Ln values from %2 to %3.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>DoseReport</name>
    <message numerus="yes">
        <source>on %Ln day(s)</source>
        <extracomment>Follows a number of doses.</extracomment>
        <translation>
            <numerusform>on %Ln day</numerusform>
            <numerusform>on %Ln days</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln with another amount</source>
        <translation>
            <numerusform>%Ln with another amount</numerusform>
            <numerusform>%Ln with another amount</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>DoseText</name>
    <message numerus="yes">
        <source>Every %n day(s)</source>
        <translation>
            <numerusform>Every %n day</numerusform>
            <numerusform>Every %n days</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln dose(s)</source>
        <translation>
            <numerusform>%Ln dose</numerusform>
            <numerusform>%Ln doses</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln skipped</source>
        <translation>
            <numerusform>%Ln skipped</numerusform>
            <numerusform>%Ln skipped</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln not recorded</source>
        <translation>
            <numerusform>%Ln not recorded</numerusform>
            <numerusform>%Ln not recorded</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln extra</source>
        <translation>
            <numerusform>%Ln extra</numerusform>
            <numerusform>%Ln extra</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln without a schedule</source>
        <translation>
            <numerusform>%Ln without a schedule</numerusform>
            <numerusform>%Ln without a schedule</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>about %Ln day(s) left</source>
        <translation>
            <numerusform>about %Ln day left</numerusform>
            <numerusform>about %Ln days left</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln day(s) left</source>
        <translation>
            <numerusform>%Ln day left</numerusform>
            <numerusform>%Ln days left</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>EntryValidation</name>
    <message numerus="yes">
        <source>The field “%1” has %n character(s). Shorten it to %2 or fewer.</source>
        <translation>
            <numerusform>The field “%1” has %n character. Shorten it to %2 or fewer.</numerusform>
            <numerusform>The field “%1” has %n characters. Shorten it to %2 or fewer.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>FaultText</name>
    <message numerus="yes">
        <source>%Ln more time(s)</source>
        <translation>
            <numerusform>%Ln more time</numerusform>
            <numerusform>%Ln more times</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>FieldComparison</name>
    <message numerus="yes">
        <source>Both values are known for %Ln day(s). Other days are left out.</source>
        <translation>
            <numerusform>Both values are known for %Ln day. Other days are left out.</numerusform>
            <numerusform>Both values are known for %Ln days. Other days are left out.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>FigureText</name>
    <message numerus="yes">
        <source>%n day(s) ago</source>
        <translation>
            <numerusform>%n day ago</numerusform>
            <numerusform>%n days ago</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln reading(s)</source>
        <translation>
            <numerusform>%Ln reading</numerusform>
            <numerusform>%Ln readings</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln day(s)</source>
        <translation>
            <numerusform>%Ln day</numerusform>
            <numerusform>%Ln days</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln week(s)</source>
        <translation>
            <numerusform>%Ln week</numerusform>
            <numerusform>%Ln weeks</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln month(s)</source>
        <translation>
            <numerusform>%Ln month</numerusform>
            <numerusform>%Ln months</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s)</source>
        <translation>
            <numerusform>%Ln entry</numerusform>
            <numerusform>%Ln entries</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>last %Ln day(s)</source>
        <translation>
            <numerusform>last %Ln day</numerusform>
            <numerusform>last %Ln days</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The figures leave out %Ln value(s) of “%1” whose unit cannot be converted (%2).</source>
        <translation>
            <numerusform>The figures leave out %Ln value of “%1” whose unit cannot be converted (%2).</numerusform>
            <numerusform>The figures leave out %Ln values of “%1” whose unit cannot be converted (%2).</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The cost leaves out %Ln price(s) of “%1” whose unit cannot be converted (%2).</source>
        <translation>
            <numerusform>The cost leaves out %Ln price of “%1” whose unit cannot be converted (%2).</numerusform>
            <numerusform>The cost leaves out %Ln prices of “%1” whose unit cannot be converted (%2).</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The cost leaves out %Ln price(s) of “%1” in another currency (%2).</source>
        <translation>
            <numerusform>The cost leaves out %Ln price of “%1” in another currency (%2).</numerusform>
            <numerusform>The cost leaves out %Ln prices of “%1” in another currency (%2).</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The balance leaves out %Ln value(s) of “%1” in another currency (%2).</source>
        <translation>
            <numerusform>The balance leaves out %Ln value of “%1” in another currency (%2).</numerusform>
            <numerusform>The balance leaves out %Ln values of “%1” in another currency (%2).</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1, without %Ln value(s)</source>
        <extracomment>%1 is a period, such as &quot;this month&quot;.</extracomment>
        <translation>
            <numerusform>%1, without %Ln value</numerusform>
            <numerusform>%1, without %Ln values</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>mean of %Ln reading(s)</source>
        <translation>
            <numerusform>mean of %Ln reading</numerusform>
            <numerusform>mean of %Ln readings</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The total of “%1” leaves out %Ln entry(s) for which the formula has no result.</source>
        <translation>
            <numerusform>The total of “%1” leaves out %Ln entry for which the formula has no result.</numerusform>
            <numerusform>The total of “%1” leaves out %Ln entries for which the formula has no result.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The figures leave out %Ln impossible value(s) of “%1”. A value counts after you correct or confirm it.</source>
        <translation>
            <numerusform>The figures leave out %Ln impossible value of “%1”. A value counts after you correct or confirm it.</numerusform>
            <numerusform>The figures leave out %Ln impossible values of “%1”. A value counts after you correct or confirm it.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) found</source>
        <translation>
            <numerusform>%Ln entry found</numerusform>
            <numerusform>%Ln entries found</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The figures leave out %Ln repeated entry(s).</source>
        <translation>
            <numerusform>The figures leave out %Ln repeated entry.</numerusform>
            <numerusform>The figures leave out %Ln repeated entries.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>HabitSubject</name>
    <message numerus="yes">
        <source>%n time(s) a week</source>
        <translation>
            <numerusform>%n time a week</numerusform>
            <numerusform>%n times a week</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>MedicationSubject</name>
    <message numerus="yes">
        <source>%1, %Ln extra</source>
        <extracomment>%1 is a text such as &quot;1 of 2&quot;.</extracomment>
        <translation>
            <numerusform>%1, %Ln extra</numerusform>
            <numerusform>%1, %Ln extra</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ScheduleText</name>
    <message numerus="yes">
        <source>Every %n month(s) on day %1</source>
        <translation>
            <numerusform>Every %n month on day %1</numerusform>
            <numerusform>Every %n months on day %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Every %n week(s) on %1</source>
        <translation>
            <numerusform>Every %n week on %1</numerusform>
            <numerusform>Every %n weeks on %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>TrackerRecord</name>
    <message numerus="yes">
        <source>%n decimal place(s)</source>
        <translation>
            <numerusform>%n decimal place</numerusform>
            <numerusform>%n decimal places</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::AccountController</name>
    <message numerus="yes">
        <source>If that server lost its database, you can upload the %Ln entry(s) on this device to %1. Otherwise, cancel to keep the accounts separate.</source>
        <translation>
            <numerusform>If that server lost its database, you can upload the %Ln entry on this device to %1. Otherwise, cancel to keep the accounts separate.</numerusform>
            <numerusform>If that server lost its database, you can upload the %Ln entries on this device to %1. Otherwise, cancel to keep the accounts separate.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln imported duplicate(s) removed.</source>
        <translation>
            <numerusform>%Ln imported duplicate removed.</numerusform>
            <numerusform>%Ln imported duplicates removed.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::AddPhoneDialog</name>
    <message numerus="yes">
        <source>Scan the QR code with the phone’s camera. If you add the page to the home screen, open it from there and type the code. The code works once, within %n minute(s).</source>
        <translation>
            <numerusform>Scan the QR code with the phone’s camera. If you add the page to the home screen, open it from there and type the code. The code works once, within %n minute.</numerusform>
            <numerusform>Scan the QR code with the phone’s camera. If you add the page to the home screen, open it from there and type the code. The code works once, within %n minutes.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Open the link on the phone. If you add the page to the home screen, open it from there and type the code. The code works once, within %n minute(s).</source>
        <translation>
            <numerusform>Open the link on the phone. If you add the page to the home screen, open it from there and type the code. The code works once, within %n minute.</numerusform>
            <numerusform>Open the link on the phone. If you add the page to the home screen, open it from there and type the code. The code works once, within %n minutes.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::BackupController</name>
    <message numerus="yes">
        <source>%Ln record(s) backed up to %1.</source>
        <translation>
            <numerusform>%Ln record backed up to %1.</numerusform>
            <numerusform>%Ln records backed up to %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::BannerArea</name>
    <message numerus="yes">
        <source>%Ln entry(s) on the server cannot be read. Update Daybook, or correct them on another device.</source>
        <translation>
            <numerusform>%Ln entry on the server cannot be read. Update Daybook, or correct it on another device.</numerusform>
            <numerusform>%Ln entries on the server cannot be read. Update Daybook, or correct them on another device.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) could not be synced.</source>
        <translation>
            <numerusform>%Ln change could not be synced.</numerusform>
            <numerusform>%Ln changes could not be synced.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) conflict with another device.</source>
        <translation>
            <numerusform>%Ln change conflicts with another device.</numerusform>
            <numerusform>%Ln changes conflict with another device.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::ComparisonDialog</name>
    <message numerus="yes">
        <source>The next sync will download %Ln change(s).</source>
        <translation>
            <numerusform>The next sync will download %Ln change.</numerusform>
            <numerusform>The next sync will download %Ln changes.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln synced record(s) compared with the server.</source>
        <translation>
            <numerusform>%Ln synced record compared with the server.</numerusform>
            <numerusform>%Ln synced records compared with the server.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln record(s) must be repaired.</source>
        <translation>
            <numerusform>%Ln record must be repaired.</numerusform>
            <numerusform>%Ln records must be repaired.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln record(s) with a pending change, an error or a conflict skipped.</source>
        <translation>
            <numerusform>%Ln record with a pending change, an error or a conflict skipped.</numerusform>
            <numerusform>%Ln records with a pending change, an error or a conflict skipped.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Comparing… %Ln record(s) read from the server.</source>
        <translation>
            <numerusform>Comparing… %Ln record read from the server.</numerusform>
            <numerusform>Comparing… %Ln records read from the server.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::ConflictDialog</name>
    <message numerus="yes">
        <source>&amp;Apply to all %Ln conflict(s)</source>
        <translation>
            <numerusform>&amp;Apply to %Ln conflict</numerusform>
            <numerusform>&amp;Apply to all %Ln conflicts</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::CredentialsDialog</name>
    <message numerus="yes">
        <source>%n read-only API token(s) will be revoked: %1.</source>
        <translation>
            <numerusform>%n read-only API token will be revoked: %1.</numerusform>
            <numerusform>%n read-only API tokens will be revoked: %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A signed-out device may know %n API token(s): %1. Revoke them too?</source>
        <translation>
            <numerusform>A signed-out device may know %n API token: %1. Revoke it too?</numerusform>
            <numerusform>A signed-out device may know %n API tokens: %1. Revoke them too?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n phone(s) will be signed out: %1. A phone keeps its unsent entries, and sends them after you add it again.</source>
        <translation>
            <numerusform>%n phone will be signed out: %1. It keeps its unsent entries, and sends them after you add it again.</numerusform>
            <numerusform>%n phones will be signed out: %1. A phone keeps its unsent entries, and sends them after you add it again.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::DatabaseErrorDialog</name>
    <message numerus="yes">
        <source>%Ln record(s) recovered (%1 not synced yet). Records are entries, trackers and settings.</source>
        <translation>
            <numerusform>%Ln record recovered (%1 not synced yet). Records are entries, trackers and settings.</numerusform>
            <numerusform>%Ln records recovered (%1 not synced yet). Records are entries, trackers and settings.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln record(s) could not be recovered.</source>
        <translation>
            <numerusform>%Ln record could not be recovered.</numerusform>
            <numerusform>%Ln records could not be recovered.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Restored %Ln entry(s) from %1.</source>
        <translation>
            <numerusform>Restored %Ln entry from %1.</numerusform>
            <numerusform>Restored %Ln entries from %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::DayController</name>
    <message numerus="yes">
        <source>%Ln entry(s) added.</source>
        <translation>
            <numerusform>%Ln entry added.</numerusform>
            <numerusform>%Ln entries added.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::DayGridDialog</name>
    <message numerus="yes">
        <source>%Ln day(s) have not been saved.</source>
        <translation>
            <numerusform>%Ln day has not been saved.</numerusform>
            <numerusform>%Ln days have not been saved.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::Diagnostics</name>
    <message numerus="yes">
        <source>%Ln problem(s) were found.</source>
        <translation>
            <numerusform>%Ln problem was found.</numerusform>
            <numerusform>%Ln problems were found.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::DownloadDialog</name>
    <message numerus="yes">
        <source>%Ln record(s) received so far…</source>
        <translation>
            <numerusform>%Ln record received so far…</numerusform>
            <numerusform>%Ln records received so far…</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::DueItemList</name>
    <message numerus="yes">
        <source>%Ln recurring entry(s) due</source>
        <translation>
            <numerusform>%Ln recurring entry due</numerusform>
            <numerusform>%Ln recurring entries due</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::EditRunner</name>
    <message numerus="yes">
        <source>The task was stopped, but it had already changed or deleted %Ln record(s).</source>
        <translation>
            <numerusform>The task was stopped, but it had already changed or deleted %Ln record.</numerusform>
            <numerusform>The task was stopped, but it had already changed or deleted %Ln records.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::EntryActions</name>
    <message numerus="yes">
        <source>Cannot delete %Ln entry(s) at once. Select at most %1.</source>
        <translation>
            <numerusform>Cannot delete %Ln entry at once. Select at most %1.</numerusform>
            <numerusform>Cannot delete %Ln entries at once. Select at most %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Delete %Ln entry(s)?</source>
        <translation>
            <numerusform>Delete %Ln entry?</numerusform>
            <numerusform>Delete %Ln entries?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Cannot copy %Ln entry(s) at once. Select at most %1, or use File &gt; Export.</source>
        <translation>
            <numerusform>Cannot copy %Ln entry at once. Select at most %1, or use File &gt; Export.</numerusform>
            <numerusform>Cannot copy %Ln entries at once. Select at most %1, or use File &gt; Export.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Move %Ln entry(s) &amp;to:</source>
        <translation>
            <numerusform>Move %Ln entry &amp;to:</numerusform>
            <numerusform>Move %Ln entries &amp;to:</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Label for %Ln entry(s):</source>
        <translation>
            <numerusform>&amp;Label for %Ln entry:</numerusform>
            <numerusform>&amp;Label for %Ln entries:</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::EntryBrowser</name>
    <message numerus="yes">
        <source>This device has %Ln local entry(s) outside this account. To sync local entries, choose Account &gt; Move Local Entries to Account.</source>
        <translation>
            <numerusform>This device has %Ln local entry outside this account. To sync local entries, choose Account &gt; Move Local Entries to Account.</numerusform>
            <numerusform>This device has %Ln local entries outside this account. To sync local entries, choose Account &gt; Move Local Entries to Account.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln in Other Periods</source>
        <translation>
            <numerusform>%Ln in Other Periods</numerusform>
            <numerusform>%Ln in Other Periods</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Keep %Ln Value(s)</source>
        <translation>
            <numerusform>Keep %Ln Value</numerusform>
            <numerusform>Keep %Ln Values</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::EntryController</name>
    <message numerus="yes">
        <source>%Ln entry(s) moved to “%1”.</source>
        <translation>
            <numerusform>%Ln entry moved to “%1”.</numerusform>
            <numerusform>%Ln entries moved to “%1”.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) moved to Recently Deleted.</source>
        <translation>
            <numerusform>%Ln entry moved to Recently Deleted.</numerusform>
            <numerusform>%Ln entries moved to Recently Deleted.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) marked as income.</source>
        <translation>
            <numerusform>%Ln entry marked as income.</numerusform>
            <numerusform>%Ln entries marked as income.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) marked as refunds.</source>
        <translation>
            <numerusform>%Ln entry marked as a refund.</numerusform>
            <numerusform>%Ln entries marked as refunds.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) marked as spending.</source>
        <translation>
            <numerusform>%Ln entry marked as spending.</numerusform>
            <numerusform>%Ln entries marked as spending.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) kept as correct.</source>
        <translation>
            <numerusform>%Ln entry kept as correct.</numerusform>
            <numerusform>%Ln entries kept as correct.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Label %Ln other payment(s) to “%1” as “%2”?</source>
        <translation>
            <numerusform>Label %Ln other payment to “%1” as “%2”?</numerusform>
            <numerusform>Label %Ln other payments to “%1” as “%2”?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) marked as transfers.</source>
        <translation>
            <numerusform>%Ln entry marked as a transfer.</numerusform>
            <numerusform>%Ln entries marked as transfers.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::ExportScopeDialog</name>
    <message numerus="yes">
        <source>%Ln selected entry(s)</source>
        <translation>
            <numerusform>%Ln selected entry</numerusform>
            <numerusform>%Ln selected entries</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::FailureSummary</name>
    <message numerus="yes">
        <source>%Ln entry(s) could not be synced: %1.</source>
        <translation>
            <numerusform>%Ln entry could not be synced: %1.</numerusform>
            <numerusform>%Ln entries could not be synced: %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) also changed on another device. Choose which version to keep.</source>
        <translation>
            <numerusform>%Ln entry also changed on another device. Choose which version to keep.</numerusform>
            <numerusform>%Ln entries also changed on another device. Choose which version to keep.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln deleted entry(s) reappeared on the server. The restore from a backup may have been meant to bring them back. Choose whether to delete them again or keep them.</source>
        <translation>
            <numerusform>%Ln deleted entry reappeared on the server. The restore from a backup may have been meant to bring it back. Choose whether to delete it again or keep it.</numerusform>
            <numerusform>%Ln deleted entries reappeared on the server. The restore from a backup may have been meant to bring them back. Choose whether to delete them again or keep them.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::FormulaEditor</name>
    <message numerus="yes">
        <source>%n decimal(s)</source>
        <translation>
            <numerusform>%n decimal</numerusform>
            <numerusform>%n decimals</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::ImportDialog</name>
    <message numerus="yes">
        <source>%Ln entry(s) added so far…</source>
        <translation>
            <numerusform>%Ln entry added so far…</numerusform>
            <numerusform>%Ln entries added so far…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) added.</source>
        <translation>
            <numerusform>%Ln entry added.</numerusform>
            <numerusform>%Ln entries added.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) can be added.</source>
        <translation>
            <numerusform>%Ln entry can be added.</numerusform>
            <numerusform>%Ln entries can be added.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) already exist.</source>
        <translation>
            <numerusform>%Ln entry already exists.</numerusform>
            <numerusform>%Ln entries already exist.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln row(s) cannot be read.</source>
        <translation>
            <numerusform>%Ln row cannot be read.</numerusform>
            <numerusform>%Ln rows cannot be read.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln tracker(s) restored.</source>
        <translation>
            <numerusform>%Ln tracker restored.</numerusform>
            <numerusform>%Ln trackers restored.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln tracker(s) can be restored.</source>
        <translation>
            <numerusform>%Ln tracker can be restored.</numerusform>
            <numerusform>%Ln trackers can be restored.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) that you have deleted are skipped.</source>
        <translation>
            <numerusform>%Ln entry that you have deleted is skipped.</numerusform>
            <numerusform>%Ln entries that you have deleted are skipped.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n new tracker(s): %1.</source>
        <translation>
            <numerusform>%n new tracker: %1.</numerusform>
            <numerusform>%n new trackers: %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) added to %1.</source>
        <translation>
            <numerusform>%Ln entry added to %1.</numerusform>
            <numerusform>%Ln entries added to %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) updated.</source>
        <translation>
            <numerusform>%Ln entry updated.</numerusform>
            <numerusform>%Ln entries updated.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) can be updated.</source>
        <translation>
            <numerusform>%Ln entry can be updated.</numerusform>
            <numerusform>%Ln entries can be updated.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) get the label that their payee had last time.</source>
        <translation>
            <numerusform>%Ln entry gets the label that its payee had last time.</numerusform>
            <numerusform>%Ln entries get the label that their payee had last time.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln row(s) count neither as spending nor as income; see the Transfers tab.</source>
        <translation>
            <numerusform>%Ln row counts neither as spending nor as income; see the Transfers tab.</numerusform>
            <numerusform>%Ln rows count neither as spending nor as income; see the Transfers tab.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::ImportExportController</name>
    <message numerus="yes">
        <source>%Ln entry(s) exported so far…</source>
        <translation>
            <numerusform>%Ln entry exported so far…</numerusform>
            <numerusform>%Ln entries exported so far…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) exported to %1.</source>
        <translation>
            <numerusform>%Ln entry exported to %1.</numerusform>
            <numerusform>%Ln entries exported to %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::LateChangeController</name>
    <message numerus="yes">
        <source>The undone import keeps %Ln entry(s) that another device has entered too.</source>
        <translation>
            <numerusform>The undone import keeps %Ln entry that another device has entered too.</numerusform>
            <numerusform>The undone import keeps %Ln entries that another device has entered too.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::PeriodSelector</name>
    <message numerus="yes">
        <source>%Ln Day(s)</source>
        <translation>
            <numerusform>%Ln Day</numerusform>
            <numerusform>%Ln Days</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::RecentlyDeletedController</name>
    <message numerus="yes">
        <source>%Ln entry(s) restored.</source>
        <translation>
            <numerusform>%Ln entry restored.</numerusform>
            <numerusform>%Ln entries restored.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::RecurrenceController</name>
    <message numerus="yes">
        <source>%Ln entry(s) skipped.</source>
        <translation>
            <numerusform>%Ln entry skipped.</numerusform>
            <numerusform>%Ln entries skipped.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) added.</source>
        <translation>
            <numerusform>%Ln entry added.</numerusform>
            <numerusform>%Ln entries added.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::RemoveDataDialog</name>
    <message numerus="yes">
        <source>%Ln entry(s) on this device did not match the server.</source>
        <translation>
            <numerusform>%Ln entry on this device does not match the server.</numerusform>
            <numerusform>%Ln entries on this device do not match the server.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::ReportDialog</name>
    <message numerus="yes">
        <source>%Ln page(s)</source>
        <translation>
            <numerusform>%Ln page</numerusform>
            <numerusform>%Ln pages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Last %Ln Day(s)</source>
        <translation>
            <numerusform>Last %Ln Day</numerusform>
            <numerusform>Last %Ln Days</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::RestoreDialog</name>
    <message numerus="yes">
        <source>%Ln record(s) restored.</source>
        <translation>
            <numerusform>%Ln record restored.</numerusform>
            <numerusform>%Ln records restored.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::ResultMessage</name>
    <message numerus="yes">
        <source>The server was restored from a backup. %Ln change(s) were uploaded again.</source>
        <translation>
            <numerusform>The server was restored from a backup. %Ln change was uploaded again.</numerusform>
            <numerusform>The server was restored from a backup. %Ln changes were uploaded again.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::ScenarioRun</name>
    <message numerus="yes">
        <source>The client and the server differ in %Ln record(s).</source>
        <translation>
            <numerusform>The client and the server differ in %Ln record.</numerusform>
            <numerusform>The client and the server differ in %Ln records.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::ScheduleEdit</name>
    <message numerus="yes">
        <source>Every %n week(s)</source>
        <translation>
            <numerusform>Every %n week</numerusform>
            <numerusform>Every %n weeks</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Every %n month(s)</source>
        <translation>
            <numerusform>Every %n month</numerusform>
            <numerusform>Every %n months</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::SelectionSummary</name>
    <message numerus="yes">
        <source>%Ln value(s) in other units left out</source>
        <translation>
            <numerusform>%Ln value in other units left out</numerusform>
            <numerusform>%Ln values in other units left out</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln suspect value(s) left out</source>
        <translation>
            <numerusform>%Ln suspect value left out</numerusform>
            <numerusform>%Ln suspect values left out</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::SignInDialog</name>
    <message numerus="yes">
        <source>%1 (deleted account): %Ln entry(s)</source>
        <translation>
            <numerusform>%1 (deleted account): %Ln entry</numerusform>
            <numerusform>%1 (deleted account): %Ln entries</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 at %2: %Ln entry(s)</source>
        <translation>
            <numerusform>%1 at %2: %Ln entry</numerusform>
            <numerusform>%1 at %2: %Ln entries</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1: %Ln entry(s)</source>
        <translation>
            <numerusform>%1: %Ln entry</numerusform>
            <numerusform>%1: %Ln entries</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1, %Ln not synced</source>
        <extracomment>%1 is an account and its number of entries.</extracomment>
        <translation>
            <numerusform>%1, %Ln not synced</numerusform>
            <numerusform>%1, %Ln not synced</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::SignOutDialog</name>
    <message numerus="yes">
        <source>%Ln change(s) not synced:</source>
        <translation>
            <numerusform>%Ln change not synced:</numerusform>
            <numerusform>%Ln changes not synced:</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) not sent yet</source>
        <translation>
            <numerusform>%Ln change not sent yet</numerusform>
            <numerusform>%Ln changes not sent yet</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) sent but unconfirmed</source>
        <translation>
            <numerusform>%Ln change sent but unconfirmed</numerusform>
            <numerusform>%Ln changes sent but unconfirmed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) needing attention</source>
        <translation>
            <numerusform>%Ln change needs attention</numerusform>
            <numerusform>%Ln changes need attention</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln conflict(s) with another device</source>
        <translation>
            <numerusform>%Ln conflict with another device</numerusform>
            <numerusform>%Ln conflicts with another device</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::SyncDetailsPanel</name>
    <message numerus="yes">
        <source>%Ln entry(s) selected.
Select a single entry to see its sync details.</source>
        <translation>
            <numerusform>%Ln entry selected.
Select a single entry to see its sync details.</numerusform>
            <numerusform>%Ln entries selected.
Select a single entry to see its sync details.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::SyncStatusBar</name>
    <message numerus="yes">
        <source>%Ln change(s) pending</source>
        <translation>
            <numerusform>%Ln change pending</numerusform>
            <numerusform>%Ln changes pending</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln error(s)</source>
        <translation>
            <numerusform>%Ln error</numerusform>
            <numerusform>%Ln errors</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln conflict(s)</source>
        <translation>
            <numerusform>%Ln conflict</numerusform>
            <numerusform>%Ln conflicts</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The server rejected %Ln change(s).</source>
        <translation>
            <numerusform>The server rejected %Ln change.</numerusform>
            <numerusform>The server rejected %Ln changes.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) caused a conflict.</source>
        <translation>
            <numerusform>%Ln change caused a conflict.</numerusform>
            <numerusform>%Ln changes caused a conflict.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A newer version of Daybook made %Ln change(s).</source>
        <translation>
            <numerusform>A newer version of Daybook made %Ln change.</numerusform>
            <numerusform>A newer version of Daybook made %Ln changes.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) could not be synced for a day or longer.</source>
        <translation>
            <numerusform>%Ln entry could not be synced for a day or longer.</numerusform>
            <numerusform>%Ln entries could not be synced for a day or longer.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) pending for %1</source>
        <extracomment>%1 is the age of the oldest pending change, for example &quot;5 min&quot;.</extracomment>
        <translation>
            <numerusform>%Ln change pending for %1</numerusform>
            <numerusform>%Ln changes pending for %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) checked</source>
        <translation>
            <numerusform>%Ln entry checked</numerusform>
            <numerusform>%Ln entries checked</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The server lost %Ln deletion(s).</source>
        <translation>
            <numerusform>The server lost %Ln deletion.</numerusform>
            <numerusform>The server lost %Ln deletions.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::TodayPage</name>
    <message numerus="yes">
        <source>The sidebar lists %Ln more tracker(s).</source>
        <translation>
            <numerusform>The sidebar lists %Ln more tracker.</numerusform>
            <numerusform>The sidebar lists %Ln more trackers.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::TrackerActions</name>
    <message numerus="yes">
        <source>Delete the tracker “%1” and its %Ln entry(s)?</source>
        <translation>
            <numerusform>Delete the tracker “%1” and its %Ln entry?</numerusform>
            <numerusform>Delete the tracker “%1” and its %Ln entries?</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::TrackerController</name>
    <message numerus="yes">
        <source>Both trackers have the same %Ln imported or recurring entry(s). Are they duplicates?</source>
        <translation>
            <numerusform>Both trackers have %Ln equal imported or recurring entry. Is it a duplicate?</numerusform>
            <numerusform>Both trackers have the same %Ln imported or recurring entries. Are they duplicates?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The reminder returns in %n minute(s).</source>
        <translation>
            <numerusform>The reminder returns in %n minute.</numerusform>
            <numerusform>The reminder returns in %n minutes.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::TrackerFieldsEditor</name>
    <message numerus="yes">
        <source>%n decimal(s)</source>
        <translation>
            <numerusform>%n decimal</numerusform>
            <numerusform>%n decimals</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::TrafficModel</name>
    <message numerus="yes">
        <source>%Ln key(s)</source>
        <translation>
            <numerusform>%Ln key</numerusform>
            <numerusform>%Ln keys</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The server returned its stored response for %Ln operation(s).</source>
        <translation>
            <numerusform>The server returned its stored response for %Ln operation.</numerusform>
            <numerusform>The server returned its stored response for %Ln operations.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::UndoController</name>
    <message numerus="yes">
        <source>%Ln entry(s) moved to Recently Deleted.</source>
        <translation>
            <numerusform>%Ln entry moved to Recently Deleted.</numerusform>
            <numerusform>%Ln entries moved to Recently Deleted.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) restored.</source>
        <translation>
            <numerusform>%Ln entry restored.</numerusform>
            <numerusform>%Ln entries restored.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) changed back.</source>
        <translation>
            <numerusform>%Ln entry changed back.</numerusform>
            <numerusform>%Ln entries changed back.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::UnitCorrectionDialog</name>
    <message numerus="yes">
        <source>%1: %Ln entry(s) will change from %2 to %3. For example, %4 becomes %5.</source>
        <translation>
            <numerusform>%1: %Ln entry will change from %2 to %3. For example, %4 becomes %5.</numerusform>
            <numerusform>%1: %Ln entries will change from %2 to %3. For example, %4 becomes %5.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1: Daybook cannot convert these units, so %Ln entry(s) will be left out of the figures. Targets in the old unit have no effect.</source>
        <translation>
            <numerusform>%1: Daybook cannot convert these units, so %Ln entry will be left out of the figures. Targets in the old unit have no effect.</numerusform>
            <numerusform>%1: Daybook cannot convert these units, so %Ln entries will be left out of the figures. Targets in the old unit have no effect.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::WelcomePage</name>
    <message numerus="yes">
        <source>This device has %Ln local entry(s) outside this account. To sync local entries, choose Account &gt; Move Local Entries to Account.</source>
        <translation>
            <numerusform>This device has %Ln local entry outside this account. To sync local entries, choose Account &gt; Move Local Entries to Account.</numerusform>
            <numerusform>This device has %Ln local entries outside this account. To sync local entries, choose Account &gt; Move Local Entries to Account.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::Workspace</name>
    <message numerus="yes">
        <source>The second device has %Ln unsynced change(s).</source>
        <translation>
            <numerusform>The second device has %Ln unsynced change.</numerusform>
            <numerusform>The second device has %Ln unsynced changes.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln unsynced change(s) in a temporary profile will be lost.</source>
        <translation>
            <numerusform>%Ln unsynced change in a temporary profile will be lost.</numerusform>
            <numerusform>%Ln unsynced changes in a temporary profile will be lost.</numerusform>
        </translation>
    </message>
</context>
</TS>
