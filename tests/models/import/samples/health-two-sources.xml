<?xml version="1.0" encoding="UTF-8"?>
<HealthData locale="en_GB">
 <Record type="HKQuantityTypeIdentifierBodyMass" sourceName="Scale" unit="kg" startDate="2026-02-14 08:00:00 +0100" value="70.5"/>
 <Record type="HKQuantityTypeIdentifierBodyMass" sourceName="Scale" unit="kg" startDate="2026-02-14 08:00:00 +0100" value="70.5"/>
 <Record type="HKQuantityTypeIdentifierBodyMass" sourceName="Diary" unit="kg" startDate="2026-02-14 08:00:00 +0100" value="70.5"/>
 <Record type="HKQuantityTypeIdentifierBodyMass" sourceName="Diary" unit="kg" startDate="2026-02-14 20:00:00 +0100" value="70.5"/>
 <Record type="HKQuantityTypeIdentifierBloodPressureSystolic" sourceName="Monitor" unit="mmHg" startDate="2026-02-14 09:00:00 +0100" value="120"/>
 <Record type="HKQuantityTypeIdentifierBloodPressureDiastolic" sourceName="Monitor" unit="mmHg" startDate="2026-02-14 09:00:00 +0100" value="80"/>
 <Record type="HKQuantityTypeIdentifierBloodPressureSystolic" sourceName="Diary" unit="mmHg" startDate="2026-02-14 09:00:00 +0100" value="120"/>
 <Record type="HKQuantityTypeIdentifierBloodPressureDiastolic" sourceName="Diary" unit="mmHg" startDate="2026-02-14 09:00:00 +0100" value="80"/>
 <Record type="HKQuantityTypeIdentifierBloodPressureSystolic" sourceName="Health" unit="mmHg" startDate="2026-02-14 09:00:00 +0100" value="120"/>
 <Record type="HKQuantityTypeIdentifierBloodPressureDiastolic" sourceName="Health" unit="mmHg" startDate="2026-02-14 09:00:00 +0100" value="85"/>
 <Correlation type="HKCorrelationTypeIdentifierBloodPressure">
 <Record type="HKQuantityTypeIdentifierBloodPressureSystolic" sourceName="Monitor" unit="mmHg" startDate="2026-02-14 09:00:00 +0100" value="120"/>
 <Record type="HKQuantityTypeIdentifierBloodPressureDiastolic" sourceName="Monitor" unit="mmHg" startDate="2026-02-14 09:00:00 +0100" value="80"/>
 </Correlation>
 <Correlation type="HKCorrelationTypeIdentifierBloodPressure">
 <Record type="HKQuantityTypeIdentifierBloodPressureSystolic" sourceName="Diary" unit="mmHg" startDate="2026-02-14 09:00:00 +0100" value="120"/>
 <Record type="HKQuantityTypeIdentifierBloodPressureDiastolic" sourceName="Diary" unit="mmHg" startDate="2026-02-14 09:00:00 +0100" value="80"/>
 </Correlation>
 <Correlation type="HKCorrelationTypeIdentifierBloodPressure">
 <Record type="HKQuantityTypeIdentifierBloodPressureSystolic" sourceName="Health" unit="mmHg" startDate="2026-02-14 09:00:00 +0100" value="120"/>
 <Record type="HKQuantityTypeIdentifierBloodPressureDiastolic" sourceName="Health" unit="mmHg" startDate="2026-02-14 09:00:00 +0100" value="85"/>
 </Correlation>
</HealthData>
