<?xml version="1.0" encoding="UTF-8"?>
<HealthData locale="en_GB">
 <Record type="HKQuantityTypeIdentifierBloodGlucose" sourceName="Health" unit="mmol&lt;180.1558800000541&gt;/L" startDate="2026-02-14 08:10:00 +0200" endDate="2026-02-14 08:10:00 +0200" value="5.3"/>
 <Record type="HKQuantityTypeIdentifierBodyFatPercentage" sourceName="Health" unit="%" startDate="2026-02-14 08:20:00 +0200" endDate="2026-02-14 08:20:00 +0200" value="0.214"/>
 <Record type="HKQuantityTypeIdentifierBodyTemperature" sourceName="Health" unit="degC" startDate="2026-02-14 08:30:00 +0200" endDate="2026-02-14 08:30:00 +0200" value="36.7"/>
 <Record type="HKQuantityTypeIdentifierRestingHeartRate" sourceName="Health" unit="count/min" startDate="2026-02-14 08:40:00 +0200" endDate="2026-02-14 08:40:00 +0200" value="57"/>
 <Record type="HKQuantityTypeIdentifierWaistCircumference" sourceName="Health" unit="cm" startDate="2026-02-14 08:50:00 +0200" endDate="2026-02-14 08:50:00 +0200" value="82.5"/>
</HealthData>
