<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko_KR">
<context>
    <name>AccountErrorText</name>
    <message>
        <source>This username is already taken. Choose another username, or sign in.</source>
        <translation>이미 사용 중인 사용자 이름입니다. 다른 이름을 선택하거나 로그인하세요.</translation>
    </message>
    <message>
        <source>The server rejected this value: %1</source>
        <extracomment>%1 is the server&apos;s explanation in English.</extracomment>
        <translation>서버가 이 값을 거부했습니다: %1</translation>
    </message>
    <message>
        <source>You are working offline. Turn off Sync &gt; Work Offline and try again.</source>
        <translation>오프라인으로 작업 중입니다. 동기화 &gt; 오프라인으로 작업을 끄고 다시 시도하세요.</translation>
    </message>
    <message>
        <source>There have been too many attempts. Try again later.</source>
        <translation>시도 횟수가 너무 많습니다. 나중에 다시 시도하세요.</translation>
    </message>
    <message>
        <source>There have been too many attempts. Try again in %1.</source>
        <extracomment>%1 is a duration, for example &quot;30 s&quot;.</extracomment>
        <translation>시도 횟수가 너무 많습니다. %1 후에 다시 시도하세요.</translation>
    </message>
    <message>
        <source>Your session has ended. Close this dialog and sign in again.</source>
        <translation>세션이 종료되었습니다. 이 대화 상자를 닫고 다시 로그인하세요.</translation>
    </message>
    <message>
        <source>The server administrator has disabled this account. Ask the administrator to enable it. The entries on this device are kept.</source>
        <translation>서버 관리자가 이 계정을 비활성화했습니다. 관리자에게 활성화를 요청하세요. 이 기기의 기록은 유지됩니다.</translation>
    </message>
    <message>
        <source>The server at this address does not have the key in the link, so your password was not sent. Get a new link from the server or from a signed-in computer.</source>
        <translation>이 주소의 서버에 링크의 키가 없어 비밀번호를 전송하지 않았습니다. 서버나 로그인된 컴퓨터에서 새 링크를 받으세요.</translation>
    </message>
    <message>
        <source>The server cannot be reached. Check that it is running, and check the address and your connection. Then try again.</source>
        <translation>서버에 연결할 수 없습니다. 서버가 실행 중인지, 주소와 연결 상태가 올바른지 확인한 후 다시 시도하세요.</translation>
    </message>
</context>
<context>
    <name>AccountPrompts</name>
    <message>
        <source>The certificate of %1 is not trusted.</source>
        <translation>%1의 인증서를 신뢰할 수 없습니다.</translation>
    </message>
    <message numerus="yes">
        <source>Move %Ln local entry(s) to the account “%1”?</source>
        <translation>
            <numerusform>로컬 기록 %Ln개를 “%1” 계정으로 이동하시겠습니까?</numerusform>
        </translation>
    </message>
    <message>
        <source>Local entries stay on this device and are not synced. You can also move them later from the Account menu.</source>
        <translation>로컬 기록은 이 기기에만 저장되며 동기화되지 않습니다. 나중에 계정 메뉴에서 이동할 수도 있습니다.</translation>
    </message>
    <message>
        <source>The server has a new account with this username, possibly because it lost its database. This device still has the entries of the earlier account. Move them only if they are yours.</source>
        <translation>서버에 이 사용자 이름으로 새 계정이 있습니다. 서버의 데이터베이스가 손실되었을 수 있습니다. 이 기기에는 이전 계정의 기록이 남아 있습니다. 본인의 기록인 경우에만 이동하세요.</translation>
    </message>
    <message>
        <source>Move to Account</source>
        <translation>계정으로 이동</translation>
    </message>
    <message>
        <source>Keep Separate</source>
        <translation>따로 보관</translation>
    </message>
    <message>
        <source>Decide Later</source>
        <translation>나중에 결정</translation>
    </message>
    <message>
        <source>Move the local trackers and settings to the account “%1”?</source>
        <translation>로컬 트래커와 설정을 “%1” 계정으로 이동하시겠습니까?</translation>
    </message>
    <message>
        <source>The key of %1 differs from the one you trusted.</source>
        <translation>%1의 키가 이전에 신뢰한 키와 다릅니다.</translation>
    </message>
    <message>
        <source>Someone may be impersonating the server, so no data was sent. If you have a link from the server, sign in with it. If the server has an authority of its own, such as Caddy’s, trust its root certificate, because the key changes with each renewal.

Trust the key only if the server administrator confirms this SHA-256 fingerprint:
%1</source>
        <translation>누군가 서버를 사칭하고 있을 수 있어 데이터를 전송하지 않았습니다. 서버에서 받은 링크가 있으면 그 링크로 로그인하세요. 서버가 Caddy처럼 자체 인증 기관을 사용하면 갱신할 때마다 키가 바뀌므로 루트 인증서를 신뢰하세요.

서버 관리자가 다음 SHA-256 지문을 확인해 준 경우에만 키를 신뢰하세요.
%1</translation>
    </message>
    <message>
        <source>Trust Key</source>
        <translation>키 신뢰</translation>
    </message>
    <message>
        <source>Choose the Root Certificate for This Server</source>
        <translation>이 서버의 루트 인증서 선택</translation>
    </message>
    <message>
        <source>Certificates (*.crt *.pem *.cer);;All files (*)</source>
        <translation>인증서 (*.crt *.pem *.cer);;모든 파일 (*)</translation>
    </message>
    <message>
        <source>Trust an Authority…</source>
        <translation>인증 기관 신뢰…</translation>
    </message>
</context>
<context>
    <name>AdvanceText</name>
    <message>
        <source>To compare the advance with the cost, add readings of two days in the billing year.</source>
        <translation>선납금과 비용을 비교하려면 정산 연도 내의 서로 다른 두 날짜의 지침을 추가하세요.</translation>
    </message>
    <message>
        <source>To compare the advance with the cost, enter the prices for the whole billing year, in the currency of the advance.</source>
        <translation>선납금과 비용을 비교하려면 정산 연도 전체의 요금을 선납금과 같은 통화로 입력하세요.</translation>
    </message>
    <message>
        <source>The advance is not compared with the cost, because the consumption of some days is unknown.</source>
        <translation>일부 날짜의 사용량을 알 수 없어 선납금과 비용을 비교하지 않습니다.</translation>
    </message>
    <message>
        <source>There is no forecast, because last year’s total does not fit this year’s readings.</source>
        <translation>작년 총사용량이 올해 지침과 맞지 않아 예측하지 않습니다.</translation>
    </message>
    <message>
        <source>A forecast needs the advance since the start of the billing year.</source>
        <translation>예측하려면 정산 연도 시작일부터의 선납금이 필요합니다.</translation>
    </message>
    <message>
        <source>From %1 to %2, the cost is %3 and the advance for these days is %4, so you are %5 behind.</source>
        <translation>%1부터 %2까지의 비용은 %3, 이 기간의 선납금은 %4이므로 %5 부족합니다.</translation>
    </message>
    <message>
        <source>From %1 to %2, the cost is %3 and the advance for these days is %4, so you are %5 ahead.</source>
        <translation>%1부터 %2까지의 비용은 %3, 이 기간의 선납금은 %4이므로 %5 남습니다.</translation>
    </message>
    <message>
        <source>When the billing year ends on %1, expect to be about even.</source>
        <translation>정산 연도가 끝나는 %1에는 차액이 거의 없을 것으로 예상됩니다.</translation>
    </message>
    <message>
        <source>When the billing year ends on %1, expect to pay about %2 more.</source>
        <translation>정산 연도가 끝나는 %1에는 약 %2의 추가 납부가 예상됩니다.</translation>
    </message>
    <message>
        <source>When the billing year ends on %1, expect a refund of about %2.</source>
        <translation>정산 연도가 끝나는 %1에는 약 %2의 환급이 예상됩니다.</translation>
    </message>
    <message>
        <source>An advance of %1 from %2 would cover the cost.</source>
        <translation>%2부터 매월 %1씩 선납하면 비용을 충당할 수 있습니다.</translation>
    </message>
    <message>
        <source>An advance of %1 would cover such a year.</source>
        <translation>매월 %1씩 선납하면 이와 같은 한 해의 비용을 충당할 수 있습니다.</translation>
    </message>
    <message>
        <source>This assumes that you use %1 in the whole year, as on last year’s bill; your readings show %2 so far.</source>
        <translation>작년 청구서와 같이 한 해 동안 %1만큼 사용한다고 가정한 결과이며, 지금까지의 사용량은 %2입니다.</translation>
    </message>
    <message>
        <source>This assumes that the remaining months are like last year’s readings for the same months.</source>
        <translation>남은 달의 사용량이 작년 같은 달의 지침과 같다고 가정한 결과입니다.</translation>
    </message>
    <message>
        <source>It includes no further feed-in.</source>
        <translation>앞으로의 역송량은 포함하지 않습니다.</translation>
    </message>
    <message>
        <source>A forecast needs last year’s readings, or last year’s total from the bill. The readings can be at most 100 days apart, and the total must be that of the billing year before these days.</source>
        <translation>예측하려면 작년 지침이나 작년 청구서의 총사용량이 필요합니다. 지침 간격은 100일 이하여야 하고, 총사용량은 이 기간 바로 전 정산 연도의 것이어야 합니다.</translation>
    </message>
    <message>
        <source>From %1 to %2, the cost is %3, which equals the advance for these days.</source>
        <translation>%1부터 %2까지의 비용은 %3(으)로, 이 기간의 선납금과 같습니다.</translation>
    </message>
</context>
<context>
    <name>AppointmentPages</name>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Health Overview</source>
        <translation>건강 요약</translation>
    </message>
</context>
<context>
    <name>AttemptText</name>
    <message>
        <source>Created</source>
        <translation>추가</translation>
    </message>
    <message>
        <source>Edited</source>
        <translation>수정</translation>
    </message>
    <message>
        <source>Deleted</source>
        <translation>삭제</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>실패</translation>
    </message>
    <message>
        <source>Conflict</source>
        <translation>충돌</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1 (HTTP %2)</source>
        <translation>%1 (HTTP %2)</translation>
    </message>
    <message>
        <source>%1 %2 · %3</source>
        <translation>%1 %2 · %3</translation>
    </message>
    <message>
        <source>Not sent</source>
        <translation>전송 안 됨</translation>
    </message>
    <message>
        <source>Pending</source>
        <translation>대기 중</translation>
    </message>
    <message>
        <source>Sending</source>
        <translation>전송 중</translation>
    </message>
    <message>
        <source>Waiting to retry</source>
        <translation>재시도 대기 중</translation>
    </message>
    <message>
        <source>Rejected</source>
        <translation>거부됨</translation>
    </message>
    <message>
        <source>In conflict</source>
        <translation>충돌 발생</translation>
    </message>
    <message>
        <source>Synced</source>
        <translation>동기화됨</translation>
    </message>
    <message>
        <source>Superseded</source>
        <translation>대체됨</translation>
    </message>
    <message>
        <source>Discarded</source>
        <translation>폐기됨</translation>
    </message>
    <message>
        <source>After saving</source>
        <translation>저장 직후</translation>
    </message>
    <message>
        <source>After sign-in</source>
        <translation>로그인 후</translation>
    </message>
    <message>
        <source>After reconnecting</source>
        <translation>다시 연결된 후</translation>
    </message>
    <message>
        <source>After an interrupted attempt</source>
        <translation>시도 중단 후</translation>
    </message>
    <message>
        <source>At startup</source>
        <translation>시작 시</translation>
    </message>
    <message>
        <source>Requested by another process</source>
        <translation>다른 프로세스의 요청</translation>
    </message>
    <message>
        <source>Succeeded</source>
        <translation>성공</translation>
    </message>
    <message>
        <source>No complete response; the server may have received the change</source>
        <translation>응답 수신 미완료(서버가 변경 사항을 받았을 수 있음)</translation>
    </message>
    <message>
        <source>Invalid response; the server may have received the change</source>
        <translation>잘못된 응답(서버가 변경 사항을 받았을 수 있음)</translation>
    </message>
    <message>
        <source>Deferred</source>
        <translation>연기됨</translation>
    </message>
    <message>
        <source>Authentication failed</source>
        <translation>인증 실패</translation>
    </message>
    <message>
        <source>Interrupted on this device; the server may have received the change</source>
        <translation>이 기기에서 중단됨(서버가 변경 사항을 받았을 수 있음)</translation>
    </message>
    <message>
        <source>Did not finish on this device; the server may have received the change</source>
        <translation>이 기기에서 완료되지 않음(서버가 변경 사항을 받았을 수 있음)</translation>
    </message>
    <message>
        <source>Not applied by the server</source>
        <translation>서버에 적용되지 않음</translation>
    </message>
    <message>
        <source>In progress…</source>
        <translation>진행 중…</translation>
    </message>
    <message>
        <source>Succeeded; no change was necessary</source>
        <translation>성공(변경 불필요)</translation>
    </message>
    <message>
        <source>%1 (replayed response)</source>
        <translation>%1 (저장된 응답 재전송)</translation>
    </message>
    <message>
        <source>Discarding; checking the server first</source>
        <translation>폐기 전 서버 확인 중</translation>
    </message>
    <message>
        <source>Synced before it could be discarded</source>
        <translation>폐기하기 전에 동기화됨</translation>
    </message>
    <message>
        <source>No longer needed</source>
        <translation>더 이상 필요 없음</translation>
    </message>
    <message>
        <source>Rejected by the server</source>
        <translation>서버가 거부함</translation>
    </message>
    <message>
        <source>Automatic sync</source>
        <translation>자동 동기화</translation>
    </message>
    <message>
        <source>Manual sync</source>
        <translation>수동 동기화</translation>
    </message>
    <message>
        <source>Lost by the server</source>
        <translation>서버에서 유실됨</translation>
    </message>
    <message>
        <source>Requires a newer version of %1</source>
        <translation>더 새로운 버전의 %1 필요</translation>
    </message>
</context>
<context>
    <name>BillingText</name>
    <message>
        <source>Monthly advance</source>
        <translation>월 선납금</translation>
    </message>
    <message>
        <source>Billing year</source>
        <translation>정산 연도</translation>
    </message>
    <message numerus="yes">
        <source>starts on %1, with %Ln payment(s)</source>
        <translation>
            <numerusform>%1 시작, %Ln회 납부</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 used</source>
        <translation>%1 사용</translation>
    </message>
    <message>
        <source>%1 fed in</source>
        <translation>%1 역송</translation>
    </message>
    <message>
        <source>Last year’s bill</source>
        <translation>작년 청구서</translation>
    </message>
</context>
<context>
    <name>BloodPressureSubject</name>
    <message>
        <source>Systolic</source>
        <translation>수축기</translation>
    </message>
    <message>
        <source>Diastolic</source>
        <translation>이완기</translation>
    </message>
    <message>
        <source>Pulse</source>
        <translation>맥박</translation>
    </message>
    <message>
        <source>Readings and averages</source>
        <translation>측정값과 평균</translation>
    </message>
    <message>
        <source>Blood Pressure</source>
        <translation>혈압</translation>
    </message>
    <message>
        <source>Your upper limits</source>
        <translation>나의 상한값</translation>
    </message>
    <message>
        <source>Systolic/diastolic</source>
        <translation>수축기/이완기</translation>
    </message>
    <message>
        <source>“%1” is not a pair of limits. Enter the systolic limit, a slash and the lower diastolic limit.</source>
        <translation>“%1”은(는) 상한값 쌍이 아닙니다. 수축기 상한, 슬래시, 그보다 낮은 이완기 상한을 차례로 입력하세요.</translation>
    </message>
</context>
<context>
    <name>Calculator</name>
    <message>
        <source>The formula of “%1” uses a field that was removed. Correct the formula.</source>
        <translation>“%1”의 수식이 제거된 필드를 사용합니다. 수식을 수정하세요.</translation>
    </message>
    <message>
        <source>The formula of “%1” refers to itself. Use other fields.</source>
        <translation>“%1”의 수식이 자기 자신을 참조합니다. 다른 필드를 사용하세요.</translation>
    </message>
    <message>
        <source>The formula of “%1” expects “%2” in %3. Check that the formula and its unit suit the new unit.</source>
        <translation>“%1”의 수식에는 %3 단위의 “%2” 값이 필요합니다. 수식과 수식의 단위가 새 단위에 맞는지 확인하세요.</translation>
    </message>
    <message>
        <source>A formula cannot use the meter “%1”. Add a field for the amount since the last entry.</source>
        <translation>수식에는 “%1” 계량기를 사용할 수 없습니다. 마지막 기록 이후의 수량을 입력할 필드를 추가하세요.</translation>
    </message>
    <message>
        <source>The parentheses in the formula of “%1” do not match. Correct them.</source>
        <translation>“%1”의 수식에서 괄호의 짝이 맞지 않습니다. 괄호를 수정하세요.</translation>
    </message>
    <message>
        <source>Enter a number or a formula for “%1”.</source>
        <translation>“%1”에 숫자나 수식을 입력하세요.</translation>
    </message>
    <message>
        <source>The formula of “%1” is incomplete. Put +, -, *, / or ^ between each two values.</source>
        <translation>“%1”의 수식이 불완전합니다. 값과 값 사이에 +, -, *, /, ^ 중 하나를 넣으세요.</translation>
    </message>
    <message>
        <source>The formula is too long. Shorten it to %1 characters.</source>
        <translation>수식이 너무 깁니다. %1자 이하로 줄이세요.</translation>
    </message>
    <message>
        <source>“%1” is not a clear number. Write it like %2, without group separators.</source>
        <translation>“%1”은(는) 명확한 숫자가 아닙니다. 자릿수 구분 기호 없이 입력하세요(예: %2).</translation>
    </message>
    <message>
        <source>“%1” is not a field. Use numbers, + - * / ^ and these names: %2.</source>
        <translation>“%1”은(는) 필드가 아닙니다. 숫자, + - * / ^ 기호와 다음 이름을 사용하세요: %2.</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <extracomment>A field and a unit, such as &quot;Weight in kg&quot;</extracomment>
        <translation>%1(%2)</translation>
    </message>
    <message>
        <source>“%1” is not a height. Enter it like 175 cm or 5&apos;9&quot;.</source>
        <translation>“%1”은(는) 키로 읽을 수 없습니다. 175 cm 또는 5&apos;9&quot;처럼 입력하세요.</translation>
    </message>
    <message>
        <source>“%1” cannot be converted to “%2”. Use another unit, or omit it.</source>
        <translation>“%1” 필드는 “%2” 단위로 변환할 수 없습니다. 다른 단위를 사용하거나 단위를 생략하세요.</translation>
    </message>
</context>
<context>
    <name>CalendarRenderer</name>
    <message>
        <source>done</source>
        <translation>완료</translation>
    </message>
    <message>
        <source>begun</source>
        <translation>일부 완료</translation>
    </message>
    <message>
        <source>missed</source>
        <translation>놓침</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>건너뜀</translation>
    </message>
    <message>
        <source>day off</source>
        <translation>쉬는 날</translation>
    </message>
    <message>
        <source>no entry</source>
        <translation>기록 없음</translation>
    </message>
    <message>
        <source>avoided</source>
        <translation>참음</translation>
    </message>
    <message>
        <source>not avoided</source>
        <translation>참지 못함</translation>
    </message>
</context>
<context>
    <name>CarSubject</name>
    <message>
        <source>Car</source>
        <translation>자동차</translation>
    </message>
    <message>
        <source>Odometer</source>
        <translation>주행 거리계</translation>
    </message>
    <message>
        <source>Fuel</source>
        <translation>주유량</translation>
    </message>
    <message>
        <source>Cost</source>
        <translation>비용</translation>
    </message>
    <message>
        <source>Not full</source>
        <translation>부분 주유</translation>
    </message>
    <message>
        <source>Missed one</source>
        <translation>이전 주유 누락</translation>
    </message>
    <message>
        <source>Fill-ups and fuel economy</source>
        <translation>주유와 연비</translation>
    </message>
    <message>
        <source>Units</source>
        <translation>단위</translation>
    </message>
    <message>
        <source>You did not fill the tank completely. This fuel counts toward the economy at the next full tank.</source>
        <translation>연료를 가득 채우지 않았습니다. 이번 주유량은 다음에 가득 채울 때 연비에 반영됩니다.</translation>
    </message>
    <message>
        <source>The previous fill-up has no entry, so no economy is calculated for the distance up to this one.</source>
        <translation>직전 주유의 기록이 없으므로 이번 주유까지의 거리는 연비 계산에서 제외됩니다.</translation>
    </message>
    <message>
        <source>Economy</source>
        <translation>연비</translation>
    </message>
</context>
<context>
    <name>ChartData</name>
    <message>
        <source>%1 (partial)</source>
        <translation>%1 (일부 기간)</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Consumption</source>
        <translation>사용량</translation>
    </message>
    <message>
        <source>Consumption per day</source>
        <translation>일별 사용량</translation>
    </message>
    <message>
        <source>Total per day</source>
        <translation>일별 합계</translation>
    </message>
    <message>
        <source>Consumption per week</source>
        <translation>주별 사용량</translation>
    </message>
    <message>
        <source>Total per week</source>
        <translation>주별 합계</translation>
    </message>
    <message>
        <source>Consumption per month</source>
        <translation>월별 사용량</translation>
    </message>
    <message>
        <source>Total per month</source>
        <translation>월별 합계</translation>
    </message>
    <message>
        <source>Consumption per year</source>
        <translation>연도별 사용량</translation>
    </message>
    <message>
        <source>Total per year</source>
        <translation>연도별 합계</translation>
    </message>
    <message>
        <source>Line: 7-day average</source>
        <translation>선: 7일 평균</translation>
    </message>
    <message>
        <source>Select a field in the legend.</source>
        <translation>범례에서 필드를 선택하세요.</translation>
    </message>
    <message>
        <source>No entries in this period</source>
        <translation>이 기간에는 기록이 없습니다</translation>
    </message>
    <message>
        <source>Consumption is shown between two readings. Add another reading.</source>
        <translation>사용량은 두 검침값 사이에 표시됩니다. 검침값을 하나 더 추가하세요.</translation>
    </message>
    <message>
        <source>No values in this period</source>
        <translation>이 기간에는 값이 없습니다</translation>
    </message>
    <message>
        <source>%1: %2 in total.</source>
        <translation>%1: 합계 %2.</translation>
    </message>
    <message numerus="yes">
        <source>%1: %Ln value(s) from %2 to %3.</source>
        <translation>
            <numerusform>%1: 값 %Ln개, 최저 %2, 최고 %3.</numerusform>
        </translation>
    </message>
    <message>
        <source>Outlined bars: incomplete periods</source>
        <translation>윤곽선 막대: 불완전한 기간</translation>
    </message>
    <message>
        <source>⚠ Suspect or falling reading</source>
        <translation>⚠ 의심스럽거나 감소한 지침</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Filled: done  ·  Dash: skipped</source>
        <translation>채운 칸: 완료  ·  줄표: 건너뜀</translation>
    </message>
    <message>
        <source>Dashed: goal</source>
        <translation>파선: 목표</translation>
    </message>
    <message>
        <source>Dashed: range</source>
        <translation>파선: 범위</translation>
    </message>
    <message>
        <source>Band: range</source>
        <translation>띠: 범위</translation>
    </message>
    <message>
        <source>Dotted: limit</source>
        <translation>점선: 한계값</translation>
    </message>
    <message>
        <source>Dashed: budget</source>
        <translation>파선: 예산</translation>
    </message>
    <message>
        <source>%1 spent so far</source>
        <translation>누적 지출 %1</translation>
    </message>
    <message>
        <source>%1 on this day</source>
        <translation>이날 지출 %1</translation>
    </message>
    <message>
        <source>Line: spending so far</source>
        <translation>선: 누적 지출</translation>
    </message>
    <message>
        <source>Fuel economy is shown between two full tanks.</source>
        <translation>연비는 연료를 두 번 가득 채운 뒤에 표시됩니다.</translation>
    </message>
    <message>
        <source>⚠ Impossible value, left out</source>
        <translation>⚠ 불가능한 값, 제외됨</translation>
    </message>
</context>
<context>
    <name>ColumnReview</name>
    <message>
        <source>The column %1 may only number the rows.</source>
        <translation>%1 열은 행 번호일 뿐일 수 있습니다.</translation>
    </message>
    <message>
        <source>The column %1 has codes or initials. Does each need its own tracker?</source>
        <translation>%1 열에 코드나 이니셜이 있습니다. 각각 별도의 트래커가 필요합니까?</translation>
    </message>
    <message>
        <source>The column %1 can contain times of day or durations.</source>
        <translation>%1 열의 내용은 시각일 수도 있고 지속 시간일 수도 있습니다.</translation>
    </message>
    <message>
        <source>The numbers in the column %1 cannot be read.</source>
        <translation>%1 열의 숫자를 읽을 수 없습니다.</translation>
    </message>
    <message>
        <source>Several columns have units. Does %1 belong to another amount?</source>
        <translation>단위가 있는 열이 여러 개입니다. %1 열은 다른 금액의 단위입니까?</translation>
    </message>
    <message>
        <source>Each row has a value in only one of two columns, so %1 may be outgoing or incoming money.</source>
        <translation>각 행에서 두 열 중 하나에만 값이 있으므로 %1 열은 출금 또는 입금일 수 있습니다.</translation>
    </message>
    <message>
        <source>Two values</source>
        <translation>별개의 두 값</translation>
    </message>
    <message>
        <source>Which column has the amounts?</source>
        <translation>금액은 어느 열에 있습니까?</translation>
    </message>
    <message>
        <source>Which column has the dates of the entries?</source>
        <translation>기록의 날짜는 어느 열에 있습니까?</translation>
    </message>
    <message>
        <source>Which column has the text of the entries?</source>
        <translation>기록의 본문은 어느 열에 있습니까?</translation>
    </message>
    <message>
        <source>All of Them</source>
        <translation>모두</translation>
    </message>
    <message>
        <source>The column “%1” has offsets from UTC. Are the times in “%2” (%3) in UTC, or as the clock showed them?</source>
        <translation>“%1” 열에 UTC 오프셋이 있습니다. “%2” 열의 시간(%3)은 UTC입니까, 아니면 현지 시각입니까?</translation>
    </message>
    <message>
        <source>UTC</source>
        <translation>UTC</translation>
    </message>
    <message>
        <source>As on the Clock</source>
        <translation>현지 시각</translation>
    </message>
    <message>
        <source>No column has dates in a supported format.</source>
        <translation>지원되는 형식의 날짜가 있는 열이 없습니다.</translation>
    </message>
    <message>
        <source>%1: %2 is %3</source>
        <translation>%1: %2 = %3</translation>
    </message>
    <message>
        <source>Dates may be written as plain numbers. Which column has them?</source>
        <translation>날짜가 숫자로만 적혀 있을 수 있습니다. 날짜는 어느 열에 있습니까?</translation>
    </message>
    <message>
        <source>“%1” (%2)</source>
        <translation>“%1”(%2)</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>The column %1 may have times as fractions of a day.</source>
        <translation>%1 열의 값은 하루를 1로 한 시각일 수 있습니다.</translation>
    </message>
</context>
<context>
    <name>ContentMatcher</name>
    <message>
        <source>%2, combined from %L1 entries</source>
        <translation>%2, 기록 %L1개를 합침</translation>
    </message>
</context>
<context>
    <name>DateTimeFormat</name>
    <message>
        <source>Today</source>
        <translation>오늘</translation>
    </message>
    <message>
        <source>Yesterday</source>
        <translation>어제</translation>
    </message>
</context>
<context>
    <name>DestinationPlanner</name>
    <message>
        <source>Import Into “%1”</source>
        <translation>“%1”(으)로 가져오기</translation>
    </message>
    <message>
        <source>“%1” and “%2” are different series, which cannot share one tracker.</source>
        <translation>“%1”과(와) “%2”은(는) 서로 다른 계열이므로 한 트래커에 넣을 수 없습니다.</translation>
    </message>
    <message>
        <source>“%1” has more than %2 values.</source>
        <translation>“%1”의 값이 %2개를 넘습니다.</translation>
    </message>
    <message>
        <source>The fields or units of “%1” do not match the tracker “%2”.</source>
        <translation>“%1”의 필드 또는 단위가 “%2” 트래커와 맞지 않습니다.</translation>
    </message>
    <message>
        <source>Which currency does “%1” stand for?</source>
        <translation>“%1”은(는) 어느 통화입니까?</translation>
    </message>
    <message>
        <source>Keep “%1”</source>
        <translation>“%1” 유지</translation>
    </message>
    <message>
        <source>The file has values in %1, but the field “%2” of the tracker “%3” has no unit.</source>
        <translation>파일의 값은 %1 단위이지만 트래커 “%3”의 필드 “%2”에는 단위가 없습니다.</translation>
    </message>
    <message>
        <source>Import Without Unit</source>
        <translation>단위 없이 가져오기</translation>
    </message>
    <message>
        <source>Which unit does “%1” stand for?</source>
        <translation>“%1”은(는) 어느 단위입니까?</translation>
    </message>
    <message>
        <source>The numbers in the column “%1” are too large for hours. Choose their unit, or another column.</source>
        <translation>“%1” 열의 숫자는 시간 단위로 보기에는 너무 큽니다. 단위를 선택하거나 다른 열을 선택하세요.</translation>
    </message>
    <message>
        <source>Minutes</source>
        <translation>분</translation>
    </message>
    <message>
        <source>Seconds</source>
        <translation>초</translation>
    </message>
    <message>
        <source>Hours</source>
        <translation>시간</translation>
    </message>
    <message>
        <source>“%1” in “%2” has meter readings, but the column “%3” seems to have the amounts used.</source>
        <translation>“%2”의 “%1” 필드에는 검침값을 기록하지만 “%3” 열의 값은 사용량인 것 같습니다.</translation>
    </message>
    <message>
        <source>Change the Field to Amounts</source>
        <translation>사용량 필드로 변경</translation>
    </message>
    <message>
        <source>“%1” in “%2” adds up its values, but the column “%3” seems to have meter readings.</source>
        <translation>“%2”의 “%1” 필드는 값을 합산하지만 “%3” 열의 값은 검침값인 것 같습니다.</translation>
    </message>
    <message>
        <source>They Are Meter Readings</source>
        <translation>검침값이 맞음</translation>
    </message>
    <message>
        <source>They Are Amounts</source>
        <translation>합산할 값이 맞음</translation>
    </message>
    <message>
        <source>The file has amounts in %1, but the tracker “%2” has no currency. If its entries are in %1 too, edit the tracker, give “%3” that unit, and import the file again.</source>
        <translation>파일의 금액은 %1 단위이지만 트래커 “%2”에는 통화가 없습니다. 기존 기록도 %1 단위라면 트래커를 편집하여 “%3”에 그 단위를 지정한 다음 파일을 다시 가져오세요.</translation>
    </message>
    <message>
        <source>Give “%1” Its Own Tracker</source>
        <translation>“%1”에 별도 트래커 사용</translation>
    </message>
    <message>
        <source>Import Only “%1”</source>
        <translation>“%1”만 가져오기</translation>
    </message>
    <message>
        <source>The file names no currency. Which one do its amounts have?</source>
        <translation>파일에 통화가 지정되어 있지 않습니다. 금액의 통화는 무엇입니까?</translation>
    </message>
    <message>
        <source>No Currency</source>
        <translation>통화 없음</translation>
    </message>
    <message>
        <source>Meter Readings</source>
        <translation>계량기 검침값</translation>
    </message>
    <message>
        <source>Amounts That Add Up</source>
        <translation>합산되는 양</translation>
    </message>
    <message>
        <source>Measurements</source>
        <translation>측정값</translation>
    </message>
    <message>
        <source>The numbers in the column “%1” (%2) could be the readings of a meter. Choose their kind.</source>
        <translation>“%1” 열(%2)의 숫자는 계량기 지침일 수 있습니다. 종류를 선택하세요.</translation>
    </message>
</context>
<context>
    <name>DiagnosticRows</name>
    <message>
        <source>%1 behind</source>
        <translation>%1 느림</translation>
    </message>
    <message>
        <source>%1 ahead</source>
        <translation>%1 빠름</translation>
    </message>
    <message>
        <source>Queue</source>
        <translation>대기열</translation>
    </message>
    <message>
        <source>Age of oldest pending operation</source>
        <translation>가장 오래된 작업의 대기 시간</translation>
    </message>
    <message>
        <source>None</source>
        <translation>없음</translation>
    </message>
    <message>
        <source>Attempts</source>
        <translation>시도</translation>
    </message>
    <message>
        <source>Replayed responses</source>
        <translation>저장된 응답 재전송</translation>
    </message>
    <message>
        <source>Expired leases reclaimed</source>
        <translation>만료 후 회수된 점유</translation>
    </message>
    <message>
        <source>Rejected Operations</source>
        <translation>거부된 작업</translation>
    </message>
    <message>
        <source>This Device</source>
        <translation>이 기기</translation>
    </message>
    <message>
        <source>Database size</source>
        <translation>데이터베이스 크기</translation>
    </message>
    <message>
        <source>Server clock</source>
        <translation>서버 시계</translation>
    </message>
    <message>
        <source>Invalid Records on the Server</source>
        <translation>서버의 잘못된 레코드</translation>
    </message>
    <message>
        <source>Total</source>
        <translation>합계</translation>
    </message>
</context>
<context>
    <name>DoseChanges</name>
    <message>
        <source>first schedule, %1</source>
        <extracomment>%1 is a schedule, such as &quot;50 mg at 08:00 · Every day&quot;.</extracomment>
        <translation>첫 복용 일정, %1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
</context>
<context>
    <name>DoseEditor</name>
    <message>
        <source>No dose is scheduled for %1.</source>
        <translation>%1에 예정된 복용이 없습니다.</translation>
    </message>
    <message>
        <source>The dose for %1 is skipped.</source>
        <translation>%1 복용을 건너뛰었습니다.</translation>
    </message>
    <message>
        <source>The dose for %1 is not recorded.</source>
        <translation>%1 복용은 기록되지 않은 상태입니다.</translation>
    </message>
    <message>
        <source>Its entry was removed.</source>
        <translation>해당 기록을 삭제했습니다.</translation>
    </message>
    <message>
        <source>This dose has changed in the meantime. Look at the doses again.</source>
        <translation>그사이에 이 복용 기록이 바뀌었습니다. 복용 기록을 다시 확인하세요.</translation>
    </message>
    <message>
        <source>Both doses count.</source>
        <translation>두 번 모두 복용으로 계산합니다.</translation>
    </message>
    <message>
        <source>The dose of %1 was removed.</source>
        <translation>%1 복용 기록을 삭제했습니다.</translation>
    </message>
    <message>
        <source>The dose for %1 is already recorded (%2).</source>
        <translation>%1 복용은 이미 기록되어 있습니다(%2).</translation>
    </message>
    <message>
        <source>The schedule has no dose. Enter the dose in the schedule, or add an entry with its amount.</source>
        <translation>일정에 복용량이 없습니다. 일정에 복용량을 입력하거나, 양을 적은 기록을 추가하세요.</translation>
    </message>
    <message>
        <source>That time is too far from %1. Choose a nearer time.</source>
        <translation>그 시각은 %1에서 너무 멉니다. 더 가까운 시각을 선택하세요.</translation>
    </message>
    <message>
        <source>That time is in the future. Record a dose after you have taken it.</source>
        <translation>아직 오지 않은 시각입니다. 복용한 뒤에 기록하세요.</translation>
    </message>
    <message>
        <source>No dose of %1 is recorded near that time.</source>
        <translation>그 시각 근처에 %1 복용 기록이 없습니다.</translation>
    </message>
    <message>
        <source>The dose of %1 counts for %2.</source>
        <translation>%1 복용을 %2 복용으로 계산합니다.</translation>
    </message>
    <message>
        <source>The dose of %1 counts as an extra dose.</source>
        <translation>%1 복용을 추가 복용으로 계산합니다.</translation>
    </message>
    <message>
        <source>Recorded the dose for %1 (taken %2).</source>
        <translation>%1 복용을 기록했습니다(복용 시각: %2).</translation>
    </message>
</context>
<context>
    <name>DoseReport</name>
    <message>
        <source>until %1</source>
        <translation>%1까지</translation>
    </message>
    <message>
        <source>from %1</source>
        <translation>%1부터 예정</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>%1부터</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <extracomment>A schedule and its days, such as &quot;50 mg as needed (since Jan 4, 2027)&quot;</extracomment>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>No schedule in this period</source>
        <translation>이 기간에는 복용 일정 없음</translation>
    </message>
    <message numerus="yes">
        <source>on %Ln day(s)</source>
        <extracomment>Follows a number of doses.</extracomment>
        <translation>
            <numerusform>복용한 날 %Ln일</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln with another amount</source>
        <translation>
            <numerusform>다른 용량 %Ln회</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 (for %2)</source>
        <extracomment>A dose, such as &quot;✓ Tue 00:30&quot;, and the time for which it was scheduled</extracomment>
        <translation>%1 (%2 복용분)</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Medication</source>
        <translation>복약</translation>
    </message>
    <message>
        <source>Drug</source>
        <translation>약</translation>
    </message>
    <message>
        <source>Schedule</source>
        <translation>복용 일정</translation>
    </message>
    <message>
        <source>Doses</source>
        <translation>복용 기록</translation>
    </message>
    <message>
        <source>Day</source>
        <translation>날짜</translation>
    </message>
    <message>
        <source>Skipped</source>
        <translation>건너뜀</translation>
    </message>
    <message>
        <source>Not recorded</source>
        <translation>기록 없음</translation>
    </message>
    <message>
        <source>Extra</source>
        <translation>추가 복용</translation>
    </message>
    <message>
        <source>Taken</source>
        <translation>복용</translation>
    </message>
    <message>
        <source>Notes</source>
        <translation>메모</translation>
    </message>
    <message>
        <source>Not listed: doses taken on their day and with the scheduled amount</source>
        <translation>예정된 날에 예정된 용량으로 복용한 기록은 생략</translation>
    </message>
</context>
<context>
    <name>DoseSetup</name>
    <message>
        <source>Dose times</source>
        <translation>복용 시각</translation>
    </message>
    <message>
        <source>Name of the drug</source>
        <translation>약 이름</translation>
    </message>
    <message>
        <source>Dose</source>
        <translation>복용량</translation>
    </message>
    <message>
        <source>Today</source>
        <translation>오늘</translation>
    </message>
    <message>
        <source>Tablets in stock now</source>
        <translation>현재 남은 약 개수</translation>
    </message>
    <message>
        <source>Optional</source>
        <translation>선택 사항</translation>
    </message>
    <message>
        <source>Count them, or type - to stop</source>
        <translation>개수 입력, 그만 세려면 -</translation>
    </message>
    <message>
        <source>One tablet has</source>
        <translation>한 알의 함량</translation>
    </message>
    <message>
        <source>How often</source>
        <translation>복용 주기</translation>
    </message>
    <message>
        <source>Every few days</source>
        <translation>며칠마다</translation>
    </message>
    <message>
        <source>As needed</source>
        <translation>필요할 때</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>중단됨</translation>
    </message>
    <message>
        <source>“%1” is not a dose. Enter a number and its unit, such as 50 mg or 2 drops.</source>
        <translation>“%1”은(는) 복용량이 아닙니다. 50 mg, 2 방울처럼 숫자와 단위를 입력하세요.</translation>
    </message>
    <message>
        <source>“%1” is not a date. Enter a date, such as %2.</source>
        <translation>“%1”은(는) 날짜가 아닙니다. %2처럼 날짜를 입력하세요.</translation>
    </message>
    <message>
        <source>Select at least one day, or an interval of up to %1 days.</source>
        <translation>요일을 하나 이상 선택하거나 %1일 이하의 간격을 선택하세요.</translation>
    </message>
    <message>
        <source>Enter the time of day for the dose, such as %1.</source>
        <translation>%1처럼 복용 시각을 입력하세요.</translation>
    </message>
    <message>
        <source>“%1” is not a number of tablets. Enter a number, such as 30.</source>
        <translation>“%1”은(는) 약 개수가 아닙니다. 30처럼 숫자를 입력하세요.</translation>
    </message>
    <message>
        <source>Enter the number of tablets in stock.</source>
        <translation>남은 약 개수를 입력하세요.</translation>
    </message>
    <message>
        <source>Enter the strength in the unit of the dose, %1.</source>
        <translation>함량을 복용량의 단위(%1)로 입력하세요.</translation>
    </message>
    <message>
        <source>Starting on</source>
        <translation>시작일</translation>
    </message>
    <message>
        <source>The dose has another unit now. Enter the tablets in stock again, or - to stop counting.</source>
        <translation>복용량의 단위가 바뀌었습니다. 남은 약 개수를 다시 입력하거나, 그만 세려면 -를 입력하세요.</translation>
    </message>
</context>
<context>
    <name>DoseText</name>
    <message>
        <source>yesterday</source>
        <translation>어제</translation>
    </message>
    <message>
        <source>today</source>
        <translation>오늘</translation>
    </message>
    <message>
        <source>tomorrow</source>
        <translation>내일</translation>
    </message>
    <message>
        <source>%1 as needed</source>
        <extracomment>%1 is a dose, such as &quot;50 mg&quot;.</extracomment>
        <translation>필요할 때 %1</translation>
    </message>
    <message>
        <source>%1 at %2 · %3</source>
        <extracomment>A dose, its times and its days, such as &quot;50 mg at 08:00, 20:00 · Every day&quot;</extracomment>
        <translation>%2에 %1 · %3</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>중단됨</translation>
    </message>
    <message>
        <source>As needed</source>
        <translation>필요할 때</translation>
    </message>
    <message numerus="yes">
        <source>Every %n day(s)</source>
        <translation>
            <numerusform>%n일마다</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln dose(s)</source>
        <translation>
            <numerusform>%Ln회 복용</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of %2 taken</source>
        <translation>%2회 중 %1회 복용</translation>
    </message>
    <message numerus="yes">
        <source>%Ln skipped</source>
        <translation>
            <numerusform>%Ln회 건너뜀</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln not recorded</source>
        <translation>
            <numerusform>%Ln회 기록 없음</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln extra</source>
        <translation>
            <numerusform>%Ln회 추가</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln without a schedule</source>
        <translation>
            <numerusform>%Ln회 일정 없음</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, %2</source>
        <extracomment>A day and a time, such as &quot;today, 20:00&quot;</extracomment>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>This is the dose for %1.</source>
        <translation>%1 복용분입니다.</translation>
    </message>
    <message>
        <source>This is an extra dose.</source>
        <translation>추가 복용입니다.</translation>
    </message>
    <message>
        <source>This is an extra dose, because the dose for %1 is already taken or skipped.</source>
        <translation>%1 복용분은 이미 복용했거나 건너뛰었으므로 추가 복용입니다.</translation>
    </message>
    <message>
        <source>The dose for %1 is recorded twice (%2 and %3). Did you take one dose or two?</source>
        <translation>%1 복용이 두 번 기록되어 있습니다(%2, %3). 한 번 복용했나요, 두 번 복용했나요?</translation>
    </message>
    <message>
        <source>Skipped</source>
        <translation>건너뜀</translation>
    </message>
    <message>
        <source>Not recorded</source>
        <translation>기록 없음</translation>
    </message>
    <message>
        <source>Not yet</source>
        <translation>아직 없음</translation>
    </message>
    <message>
        <source>none left</source>
        <translation>남은 약 없음</translation>
    </message>
    <message numerus="yes">
        <source>about %Ln day(s) left</source>
        <translation>
            <numerusform>약 %Ln일분 남음</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln day(s) left</source>
        <translation>
            <numerusform>%Ln일분 남음</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>EntryColumns</name>
    <message>
        <source>Sync</source>
        <translation>동기화</translation>
    </message>
    <message>
        <source>Date</source>
        <translation>날짜</translation>
    </message>
    <message>
        <source>Meter replaced. The old meter ended at %1, and the new meter started at %2.</source>
        <translation>계량기를 교체했습니다. 이전 계량기의 마지막 지침은 %1, 새 계량기의 첫 지침은 %2입니다.</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1 (old meter)</source>
        <translation>%1(이전 계량기)</translation>
    </message>
    <message>
        <source>%1, below the range</source>
        <translation>%1, 범위 미만</translation>
    </message>
    <message>
        <source>%1, above the range</source>
        <translation>%1, 범위 초과</translation>
    </message>
    <message>
        <source>Transfer</source>
        <translation>이체</translation>
    </message>
</context>
<context>
    <name>EntryStyle</name>
    <message>
        <source>%1 · last entry %2</source>
        <translation>%1 · 마지막 기록 %2</translation>
    </message>
    <message>
        <source>Do you want to save the default value, %1, with this note?</source>
        <translation>이 메모와 함께 기본값 %1을(를) 저장하시겠습니까?</translation>
    </message>
    <message>
        <source>Save With Value</source>
        <translation>값과 함께 저장</translation>
    </message>
    <message>
        <source>Save Without Value</source>
        <translation>값 없이 저장</translation>
    </message>
</context>
<context>
    <name>EntryText</name>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>System default</source>
        <translation>시스템 기본값</translation>
    </message>
    <message>
        <source>Tracker “%1”</source>
        <translation>트래커 “%1”</translation>
    </message>
    <message>
        <source>Week starts on</source>
        <translation>주 시작 요일</translation>
    </message>
    <message>
        <source>Day starts at</source>
        <translation>하루 시작 시각</translation>
    </message>
    <message>
        <source>Time zone</source>
        <translation>시간대</translation>
    </message>
    <message>
        <source>Setting “%1”</source>
        <translation>설정 “%1”</translation>
    </message>
    <message>
        <source>Record in “%1”</source>
        <translation>“%1”의 레코드</translation>
    </message>
    <message>
        <source>Automatic week start and time zone</source>
        <translation>자동 주 시작 요일 및 시간대</translation>
    </message>
    <message>
        <source>Import profile</source>
        <translation>가져오기 프로필</translation>
    </message>
    <message>
        <source>Recurring entry</source>
        <translation>반복 기록</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>설정</translation>
    </message>
    <message>
        <source>%1 of “%2”</source>
        <translation>“%2”의 %1</translation>
    </message>
    <message>
        <source>Recurring entry for</source>
        <translation>반복 기록의 기간</translation>
    </message>
    <message>
        <source>Paired with an imported row</source>
        <translation>가져온 행과 연결됨</translation>
    </message>
    <message>
        <source>Confirmed as correct</source>
        <translation>올바른 값으로 확인됨</translation>
    </message>
    <message>
        <source>Entry and schedule</source>
        <translation>기록과 일정</translation>
    </message>
    <message>
        <source>Until</source>
        <translation>종료일</translation>
    </message>
    <message>
        <source>Skipped</source>
        <translation>건너뜀</translation>
    </message>
    <message>
        <source>Trackers</source>
        <translation>트래커</translation>
    </message>
    <message>
        <source>Conversion from Daybook 2.0</source>
        <translation>Daybook 2.0에서 변환</translation>
    </message>
    <message>
        <source>Payee</source>
        <translation>거래처</translation>
    </message>
    <message>
        <source>Parts</source>
        <translation>항목</translation>
    </message>
</context>
<context>
    <name>EntryValidation</name>
    <message>
        <source>“%1” is out of range. Enter a number between %2 and %3.</source>
        <translation>“%1” 값이 범위를 벗어났습니다. %2 이상 %3 이하의 숫자를 입력하세요.</translation>
    </message>
    <message>
        <source>“%1” has too many decimal places. Enter at most 3.</source>
        <translation>“%1” 값의 소수 자릿수가 너무 많습니다. 소수점 이하 3자리까지 입력하세요.</translation>
    </message>
    <message>
        <source>“%1” is not a number. Enter a number, for example %2.</source>
        <translation>“%1” 값은 숫자가 아닙니다. 숫자를 입력하세요(예: %2).</translation>
    </message>
    <message>
        <source>Enter a value.</source>
        <translation>값을 입력하세요.</translation>
    </message>
    <message>
        <source>“%1” can mean %2 or %3. Which one is correct?</source>
        <translation>“%1” 입력은 %2 또는 %3일 수 있습니다. 어느 값이 맞습니까?</translation>
    </message>
    <message>
        <source>The decimal separator is “%1”. Did you mean %2?</source>
        <translation>소수점 기호는 “%1”입니다. %2 값을 사용하시겠습니까?</translation>
    </message>
    <message>
        <source>Enter the value without a unit. Did you mean %1?</source>
        <translation>단위 없이 값을 입력하세요. %1 값을 사용하시겠습니까?</translation>
    </message>
    <message numerus="yes">
        <source>The field “%1” has %n character(s). Shorten it to %2 or fewer.</source>
        <translation>
            <numerusform>“%1” 항목이 %n자입니다. %2자 이하로 줄이세요.</numerusform>
        </translation>
    </message>
    <message>
        <source>“%1” has more values than the tracker has fields. Enter one number in each field.</source>
        <translation>“%1”에는 트래커의 필드 수보다 많은 값이 있습니다. 필드마다 숫자를 하나씩 입력하세요.</translation>
    </message>
    <message>
        <source>Type x to check “%1”, or leave it empty.</source>
        <translation>“%1”을(를) 체크하려면 x를 입력하고, 아니면 비워 두세요.</translation>
    </message>
    <message>
        <source>Enter a whole number from 1 to %1 for “%2”.</source>
        <translation>“%2”에 1부터 %1까지의 정수를 입력하세요.</translation>
    </message>
    <message>
        <source>“%1” cannot be converted to %2. Enter the value in %2.</source>
        <translation>“%1”은(는) %2(으)로 환산할 수 없습니다. 값을 %2 단위로 입력하세요.</translation>
    </message>
    <message>
        <source>“%1” is not a duration. Enter hours and minutes, for example 1:30, 1h 30m or 23:15-6:45.</source>
        <translation>“%1” 값은 시간 형식이 아닙니다. 시간과 분을 입력하세요(예: 1:30, 1h 30m, 23:15-6:45).</translation>
    </message>
    <message>
        <source>The entry does not fit its tracker: %1. Correct the entry.</source>
        <translation>기록이 트래커에 맞지 않습니다: %1. 기록을 수정하세요.</translation>
    </message>
    <message>
        <source>“%1” cannot be calculated. Combine numbers with +, * and /, for example 84/2.</source>
        <translation>“%1”을(를) 계산할 수 없습니다. 숫자를 +, *, /로 연결하세요(예: 84/2).</translation>
    </message>
</context>
<context>
    <name>Error</name>
    <message>
        <source>no account is signed in</source>
        <translation>로그인한 계정이 없습니다</translation>
    </message>
    <message>
        <source>the server must be an address such as https://example.org or http://127.0.0.1:8080</source>
        <translation>서버는 https://example.org 또는 http://127.0.0.1:8080 같은 주소여야 합니다</translation>
    </message>
    <message>
        <source>The session has ended. Sign in again.</source>
        <translation>세션이 종료되었습니다. 다시 로그인하세요.</translation>
    </message>
    <message>
        <source>The account is disabled. Ask the server administrator to enable it.</source>
        <translation>계정이 비활성화되었습니다. 서버 관리자에게 활성화를 요청하세요.</translation>
    </message>
    <message>
        <source>The session cannot be read from the keychain. Unlock the keychain and try again, or sign in again.</source>
        <translation>키체인에서 세션을 읽을 수 없습니다. 키체인의 잠금을 해제하고 다시 시도하거나 다시 로그인하세요.</translation>
    </message>
    <message>
        <source>cannot remove the session from the keychain; unlock the keychain, then start the application or sign in to retry the removal</source>
        <translation>키체인에서 세션을 제거할 수 없습니다. 키체인의 잠금을 해제한 뒤 애플리케이션을 시작하거나 로그인하면 제거를 다시 시도합니다</translation>
    </message>
    <message>
        <source>cannot store the session in %1: %2</source>
        <translation>%1에 세션을 저장할 수 없습니다: %2</translation>
    </message>
    <message>
        <source>no valid response from %1: %2</source>
        <translation>%1에서 올바른 응답을 받지 못했습니다: %2</translation>
    </message>
    <message>
        <source>the %1 contains a character that cannot be stored (U+%2)</source>
        <translation>%1 값에 저장할 수 없는 문자(U+%2)가 있습니다</translation>
    </message>
    <message>
        <source>the %1 has %2 characters; at most %3 are allowed</source>
        <translation>%1 값이 %2자입니다. 최대 %3자까지 허용됩니다</translation>
    </message>
    <message>
        <source>the record no longer exists</source>
        <translation>레코드가 더 이상 존재하지 않습니다</translation>
    </message>
    <message>
        <source>the record is no longer in conflict</source>
        <translation>레코드가 더 이상 충돌 상태가 아닙니다</translation>
    </message>
    <message>
        <source>the record has changed on the server since it was displayed</source>
        <translation>표시된 이후 서버에서 레코드가 변경되었습니다</translation>
    </message>
    <message>
        <source>the record has been changed in the meantime</source>
        <translation>그 사이에 레코드가 변경되었습니다</translation>
    </message>
    <message>
        <source>some of the records have been changed in the meantime</source>
        <translation>그 사이에 일부 레코드가 변경되었습니다</translation>
    </message>
    <message>
        <source>the %1 is too large; the fields can have at most %2 bytes of JSON</source>
        <translation>%1 값이 너무 큽니다. 필드의 JSON은 최대 %2바이트까지 허용됩니다</translation>
    </message>
    <message>
        <source>the %1 is too large; the fields can have at most %2 levels of nesting</source>
        <translation>%1 값이 너무 큽니다. 필드는 최대 %2단계까지 중첩할 수 있습니다</translation>
    </message>
    <message>
        <source>the %1 is too large; the fields can have at most %2 JSON values</source>
        <translation>%1 값이 너무 큽니다. 필드의 JSON 값은 최대 %2개까지 허용됩니다</translation>
    </message>
    <message>
        <source>the %1 must be in the years 0001 to 9999, with a UTC offset below 24 hours</source>
        <translation>%1 값은 0001년부터 9999년 사이여야 하며 UTC 오프셋은 24시간 미만이어야 합니다</translation>
    </message>
    <message>
        <source>the %1 must be text</source>
        <translation>%1 값은 텍스트여야 합니다</translation>
    </message>
    <message>
        <source>the %1 must be true or false</source>
        <translation>%1 값은 참 또는 거짓이어야 합니다</translation>
    </message>
    <message>
        <source>the %1 must be a whole number that fits in 64 bits</source>
        <translation>%1 값은 64비트 범위의 정수여야 합니다</translation>
    </message>
    <message>
        <source>the %1 must be a finite number that fits in a double</source>
        <translation>%1 값은 배정밀도 범위의 유한한 숫자여야 합니다</translation>
    </message>
    <message>
        <source>the %1 must be a decimal number with at most %2 digits before the point and %3 after it</source>
        <translation>%1 값은 소수점 앞이 최대 %2자리, 뒤가 최대 %3자리인 숫자여야 합니다</translation>
    </message>
    <message>
        <source>the %1 must be a date in the years 0001 to 9999</source>
        <translation>%1 값은 0001년부터 9999년 사이의 날짜여야 합니다</translation>
    </message>
    <message>
        <source>the %1 must be a time with a UTC offset</source>
        <translation>%1 값은 UTC 오프셋이 있는 시각이어야 합니다</translation>
    </message>
    <message>
        <source>the %1 must be a list of texts</source>
        <translation>%1 값은 텍스트 목록이어야 합니다</translation>
    </message>
    <message>
        <source>the %1 must be a map of JSON values</source>
        <translation>%1 값은 JSON 값의 맵이어야 합니다</translation>
    </message>
    <message>
        <source>the %1 must be a JSON array or object</source>
        <translation>%1 값은 JSON 배열 또는 객체여야 합니다</translation>
    </message>
    <message>
        <source>the %1 is required</source>
        <translation>%1 값은 필수입니다</translation>
    </message>
    <message>
        <source>the database %1 is missing, but has snapshots; put the file back, or recover it</source>
        <translation>데이터베이스 %1 파일이 없지만 스냅샷이 있습니다. 파일을 되돌려 놓거나 복구하세요</translation>
    </message>
    <message>
        <source>cannot create the folder %1</source>
        <translation>%1 폴더를 만들 수 없습니다</translation>
    </message>
    <message>
        <source>cannot open %1: %2</source>
        <translation>%1 파일을 열 수 없습니다: %2</translation>
    </message>
    <message>
        <source>%1 has schema version %2, but this version of the application supports only up to %3</source>
        <translation>%1 파일의 스키마 버전은 %2이지만 이 버전의 애플리케이션은 %3까지만 지원합니다</translation>
    </message>
    <message>
        <source>%1 or its folder is not writable</source>
        <translation>%1 파일 또는 그 폴더에 쓸 수 없습니다</translation>
    </message>
    <message>
        <source>the file is empty, which indicates damage</source>
        <translation>파일이 비어 있어 손상된 것으로 보입니다</translation>
    </message>
    <message>
        <source>the disk is full; free some space and start again</source>
        <translation>디스크가 가득 찼습니다. 공간을 확보하고 다시 시작하세요</translation>
    </message>
    <message>
        <source>the disk is full; free some space and try again</source>
        <translation>디스크가 가득 찼습니다. 공간을 확보하고 다시 시도하세요</translation>
    </message>
    <message>
        <source>another process is writing to the database; try again in a moment</source>
        <translation>다른 프로세스가 데이터베이스에 쓰고 있습니다. 잠시 후 다시 시도하세요</translation>
    </message>
    <message>
        <source>the data folder is not writable</source>
        <translation>데이터 폴더에 쓸 수 없습니다</translation>
    </message>
    <message>
        <source>the database is damaged</source>
        <translation>데이터베이스가 손상되었습니다</translation>
    </message>
    <message>
        <source>the database cannot be used</source>
        <translation>데이터베이스를 사용할 수 없습니다</translation>
    </message>
    <message>
        <source>a file cannot be read or written (%1); check the disk and its connection, then try again</source>
        <translation>파일을 읽거나 쓸 수 없습니다(%1). 디스크와 연결 상태를 확인한 뒤 다시 시도하세요</translation>
    </message>
    <message>
        <source>the record is not in conflict</source>
        <translation>레코드가 충돌 상태가 아닙니다</translation>
    </message>
    <message>
        <source>the record belongs to another account</source>
        <translation>레코드가 다른 계정에 속해 있습니다</translation>
    </message>
    <message>
        <source>the record has a newer version that this application cannot read; update the application first</source>
        <translation>이 애플리케이션이 읽을 수 없는 새 버전의 레코드가 있습니다. 먼저 애플리케이션을 업데이트하세요</translation>
    </message>
    <message>
        <source>the %1 must be a number such as %2</source>
        <translation>%1 값은 숫자여야 합니다(예: %2)</translation>
    </message>
    <message>
        <source>the %1 is ambiguous; omit the thousands separator, as in %2</source>
        <translation>%1 값이 모호합니다. 천 단위 구분 기호 없이 입력하세요(예: %2)</translation>
    </message>
    <message>
        <source>the %1 must be a date with a four-digit year and no time, such as %2</source>
        <translation>%1 값은 연도가 네 자리이고 시각이 없는 날짜여야 합니다(예: %2)</translation>
    </message>
    <message>
        <source>the %1 must be a date with a four-digit year and a time, such as %2</source>
        <translation>%1 값은 연도가 네 자리인 날짜와 시각이어야 합니다(예: %2)</translation>
    </message>
    <message>
        <source>%1 is in a network folder, where a database can be damaged; choose a folder on this computer</source>
        <translation>%1 파일이 네트워크 폴더에 있어 데이터베이스가 손상될 수 있습니다. 이 컴퓨터의 폴더를 선택하세요</translation>
    </message>
    <message>
        <source>The server has another major version. Update the application and the server to the same major version. Unsent changes stay on this device.</source>
        <translation>서버의 주 버전이 다릅니다. 앱과 서버를 같은 주 버전으로 업데이트하세요. 보내지 않은 변경 사항은 이 기기에 남아 있습니다.</translation>
    </message>
    <message>
        <source>the file %1 is from an earlier major version and was not changed; convert its data, or open it with that version</source>
        <translation>%1 파일은 이전 주 버전의 파일이며 변경되지 않았습니다. 데이터를 변환하거나 해당 버전으로 여세요</translation>
    </message>
    <message>
        <source>the server must be a URL such as https://example.org</source>
        <translation>서버는 https://example.org 같은 URL이어야 합니다</translation>
    </message>
    <message>
        <source>this device has the account at %1; use that address, or confirm that the server has moved</source>
        <translation>이 기기에는 이 계정이 %1 주소로 저장되어 있습니다. 그 주소를 사용하거나 서버가 이전되었음을 확인하세요</translation>
    </message>
    <message>
        <source>%1 is not a readable certificate; choose the root certificate of the server&apos;s authority, such as root.crt</source>
        <translation>%1 파일을 인증서로 읽을 수 없습니다. root.crt와 같은 서버 인증 기관의 루트 인증서를 선택하세요</translation>
    </message>
    <message>
        <source>%1 is in use on another computer; quit the application there, or choose a folder on this computer</source>
        <translation>%1 파일을 다른 컴퓨터에서 사용 중입니다. 그 컴퓨터에서 애플리케이션을 종료하거나 이 컴퓨터의 폴더를 선택하세요</translation>
    </message>
    <message>
        <source>the server does not have the key in the link</source>
        <translation>서버에 링크의 키가 없습니다</translation>
    </message>
    <message>
        <source>The token must consist of printable ASCII characters without spaces. Omit &quot;Bearer&quot;.</source>
        <translation>토큰은 공백 없이 출력 가능한 ASCII 문자로만 구성되어야 합니다. &quot;Bearer&quot;는 생략하세요.</translation>
    </message>
    <message>
        <source>The sign-in has provided no token in time.</source>
        <translation>로그인에서 제한 시간 안에 토큰을 제공하지 않았습니다.</translation>
    </message>
    <message>
        <source>The server has rejected a new token. Sign in again.</source>
        <translation>서버가 새 토큰을 거부했습니다. 다시 로그인하세요.</translation>
    </message>
    <message>
        <source>the link is incomplete; copy all of it</source>
        <translation>링크가 불완전합니다. 전체를 복사하세요</translation>
    </message>
    <message>
        <source>A change in %1 needs a newer version of the application, or violates the rule &quot;feed-page&quot; or &quot;versions&quot;: %2.</source>
        <translation>%1의 변경 사항에 더 새로운 버전의 애플리케이션이 필요하거나, 변경 사항이 &quot;feed-page&quot; 또는 &quot;versions&quot; 규칙을 위반합니다: %2.</translation>
    </message>
    <message>
        <source>the %1 must be the id of a record</source>
        <translation>%1 값은 레코드의 ID여야 합니다</translation>
    </message>
    <message>
        <source>the %1 closes a cycle of required references, so the server could not receive any of these records first</source>
        <translation>%1 값이 필수 참조의 순환을 만들어 서버가 어느 레코드도 먼저 받을 수 없습니다</translation>
    </message>
    <message>
        <source>the %1 has been deleted on another device</source>
        <translation>%1 항목이 다른 기기에서 삭제되었습니다</translation>
    </message>
    <message>
        <source>the server has rejected the %1</source>
        <translation>서버가 %1 항목을 거부했습니다</translation>
    </message>
    <message>
        <source>the %1 cannot be synced</source>
        <translation>%1 항목을 동기화할 수 없습니다</translation>
    </message>
    <message>
        <source>the %1 does not exist</source>
        <translation>%1 항목이 없습니다</translation>
    </message>
    <message>
        <source>the %1 has been discarded</source>
        <translation>%1 항목이 폐기되었습니다</translation>
    </message>
    <message>
        <source>the %1 has been deleted</source>
        <translation>%1 항목이 삭제되었습니다</translation>
    </message>
    <message>
        <source>The record needs attention: %1.</source>
        <translation>이 레코드에 조치가 필요합니다: %1.</translation>
    </message>
</context>
<context>
    <name>ErrorText</name>
    <message>
        <source>The server rejected the request.</source>
        <translation>서버가 요청을 거부했습니다.</translation>
    </message>
    <message>
        <source>The server rejected the username, display name or password.</source>
        <translation>서버가 사용자 이름, 표시 이름 또는 비밀번호를 거부했습니다.</translation>
    </message>
    <message>
        <source>The server rejected the request: %1.</source>
        <translation>서버가 요청을 거부했습니다. %1.</translation>
    </message>
    <message>
        <source>Enter a number with at most 12 digits before and 3 digits after the decimal separator.</source>
        <translation>정수 부분 12자리, 소수 부분 3자리 이내의 숫자를 입력하세요.</translation>
    </message>
    <message>
        <source>This time does not exist in your time zone.</source>
        <translation>현재 시간대에 존재하지 않는 시간입니다.</translation>
    </message>
    <message>
        <source>The action failed: %1.</source>
        <translation>작업에 실패했습니다: %1.</translation>
    </message>
    <message>
        <source>The entry no longer exists.</source>
        <translation>기록이 더 이상 존재하지 않습니다.</translation>
    </message>
    <message>
        <source>The action was undone, except for entries that have changed since.</source>
        <translation>이후에 변경된 기록을 제외하고 실행 취소했습니다.</translation>
    </message>
    <message>
        <source>This action cannot be undone because the entry has changed since.</source>
        <translation>이후에 기록이 변경되어 실행 취소할 수 없습니다.</translation>
    </message>
    <message>
        <source>The entry has changed or is being synced. Try again in a moment.</source>
        <translation>기록이 변경되었거나 동기화 중입니다. 잠시 후 다시 시도하세요.</translation>
    </message>
    <message>
        <source>The database cannot be opened. No changes were saved.</source>
        <translation>데이터베이스를 열 수 없습니다. 변경 사항이 저장되지 않았습니다.</translation>
    </message>
    <message>
        <source>The database is read-only. No changes were saved. Check the permissions of the data folder.</source>
        <translation>데이터베이스가 읽기 전용입니다. 변경 사항이 저장되지 않았습니다. 데이터 폴더의 권한을 확인하세요.</translation>
    </message>
    <message>
        <source>Another application is using the database. Try again.</source>
        <translation>다른 프로그램이 데이터베이스를 사용 중입니다. 다시 시도하세요.</translation>
    </message>
    <message>
        <source>The disk is full. No changes were saved. Free up space and try again.</source>
        <translation>디스크가 가득 찼습니다. 변경 사항이 저장되지 않았습니다. 공간을 확보한 후 다시 시도하세요.</translation>
    </message>
    <message>
        <source>The database is damaged. No changes were saved.</source>
        <translation>데이터베이스가 손상되었습니다. 변경 사항이 저장되지 않았습니다.</translation>
    </message>
    <message>
        <source>The database was created by a newer version of Daybook. Install the latest version.</source>
        <translation>더 새로운 버전의 Daybook에서 만든 데이터베이스입니다. 최신 버전을 설치하세요.</translation>
    </message>
    <message>
        <source>The request was not sent: %1.</source>
        <translation>요청을 전송하지 않았습니다. %1.</translation>
    </message>
    <message>
        <source>The response did not come from a Daybook server. Check the address and whether this network requires a sign-in.</source>
        <translation>Daybook 서버의 응답이 아닙니다. 주소가 올바른지, 이 네트워크에 로그인이 필요한지 확인하세요.</translation>
    </message>
    <message>
        <source>The server did not respond. Check the address and your connection, then try again.</source>
        <translation>서버가 응답하지 않습니다. 주소와 연결 상태를 확인한 후 다시 시도하세요.</translation>
    </message>
    <message>
        <source>The session cannot be saved or loaded on this device.</source>
        <translation>이 기기에서 세션을 저장하거나 불러올 수 없습니다.</translation>
    </message>
    <message>
        <source>The username or password is incorrect.</source>
        <translation>사용자 이름 또는 비밀번호가 올바르지 않습니다.</translation>
    </message>
    <message>
        <source>An internal error occurred. No changes were made.</source>
        <translation>내부 오류가 발생했습니다. 변경된 내용은 없습니다.</translation>
    </message>
    <message>
        <source>Some entries cannot be shown because the database is damaged.</source>
        <translation>데이터베이스가 손상되어 일부 기록을 표시할 수 없습니다.</translation>
    </message>
    <message>
        <source>Some entries cannot be shown because the database cannot be read. Check that the data folder exists and is readable.</source>
        <translation>데이터베이스를 읽을 수 없어 일부 기록을 표시할 수 없습니다. 데이터 폴더가 있는지, 읽기 권한이 있는지 확인하세요.</translation>
    </message>
    <message>
        <source>Syncing stopped because the disk is full. Your saved entries are safe. Free up space to resume syncing.</source>
        <translation>디스크가 가득 차서 동기화가 중지되었습니다. 저장된 기록은 안전합니다. 공간을 확보하면 동기화가 재개됩니다.</translation>
    </message>
    <message>
        <source>Syncing stopped because the database is read-only. Your saved entries are safe. Check the permissions of the data folder.</source>
        <translation>데이터베이스가 읽기 전용이어서 동기화가 중지되었습니다. 저장된 기록은 안전합니다. 데이터 폴더의 권한을 확인하세요.</translation>
    </message>
    <message>
        <source>Syncing is paused because another application is using the database. It will resume automatically.</source>
        <translation>다른 프로그램이 데이터베이스를 사용 중이어서 동기화가 일시 중지되었습니다. 자동으로 재개됩니다.</translation>
    </message>
    <message>
        <source>Syncing stopped because the database cannot be opened. Check that the data folder exists and is writable.</source>
        <translation>데이터베이스를 열 수 없어 동기화가 중지되었습니다. 데이터 폴더가 있는지, 쓰기 권한이 있는지 확인하세요.</translation>
    </message>
    <message>
        <source>Syncing stopped because the database is damaged.</source>
        <translation>데이터베이스가 손상되어 동기화가 중지되었습니다.</translation>
    </message>
    <message>
        <source>Syncing stopped because the database was created by a newer version of Daybook. Install the latest version.</source>
        <translation>더 새로운 버전의 Daybook에서 만든 데이터베이스여서 동기화가 중지되었습니다. 최신 버전을 설치하세요.</translation>
    </message>
    <message>
        <source>Syncing stopped because the session cannot be saved or loaded on this device. Your entries are safe. Sign in again.</source>
        <translation>이 기기에서 세션을 저장하거나 불러올 수 없어 동기화가 중지되었습니다. 기록은 안전합니다. 다시 로그인하세요.</translation>
    </message>
    <message>
        <source>Syncing stopped because of an internal error. Your saved entries are safe. Restart Daybook to resume syncing.</source>
        <translation>내부 오류로 동기화가 중지되었습니다. 저장된 기록은 안전합니다. 동기화를 재개하려면 Daybook을 다시 시작하세요.</translation>
    </message>
    <message>
        <source>Diagnostics are unavailable because the database is damaged.</source>
        <translation>데이터베이스가 손상되어 진단을 사용할 수 없습니다.</translation>
    </message>
    <message>
        <source>Diagnostics are unavailable because the database cannot be read. Check that the data folder exists and is readable.</source>
        <translation>데이터베이스를 읽을 수 없어 진단을 사용할 수 없습니다. 데이터 폴더가 있는지, 읽기 권한이 있는지 확인하세요.</translation>
    </message>
    <message>
        <source>A field contains too much text. Shorten it and try again.</source>
        <translation>입력한 텍스트가 너무 깁니다. 줄인 뒤 다시 시도하세요.</translation>
    </message>
    <message>
        <source>The backup cannot be saved there. Check the permissions and the free space, or choose another location.</source>
        <translation>이 위치에 백업을 저장할 수 없습니다. 권한과 여유 공간을 확인하거나 다른 위치를 선택하세요.</translation>
    </message>
    <message>
        <source>The file cannot be read. Check its permissions, or choose another file.</source>
        <translation>파일을 읽을 수 없습니다. 파일의 권한을 확인하거나 다른 파일을 선택하세요.</translation>
    </message>
    <message>
        <source>The file is damaged or is not a Daybook backup. Choose another file.</source>
        <translation>파일이 손상되었거나 Daybook 백업이 아닙니다. 다른 파일을 선택하세요.</translation>
    </message>
    <message>
        <source>The backup was created by a newer version of Daybook. Install the latest version.</source>
        <translation>더 새로운 버전의 Daybook에서 만든 백업입니다. 최신 버전을 설치하세요.</translation>
    </message>
    <message>
        <source>The backup belongs to another account. Sign in to that account, or copy its entries to the current account.</source>
        <translation>다른 계정의 백업입니다. 그 계정으로 로그인하거나 기록을 현재 계정으로 복사하세요.</translation>
    </message>
    <message>
        <source>The backup contains no entries of the current account. Sign in to the account that it belongs to, or choose another backup.</source>
        <translation>이 백업에는 현재 계정의 기록이 없습니다. 백업한 계정으로 로그인하거나 다른 백업을 선택하세요.</translation>
    </message>
    <message>
        <source>Your session has expired. Sign in again.</source>
        <translation>세션이 만료되었습니다. 다시 로그인하세요.</translation>
    </message>
    <message>
        <source>Your session cannot be read from the keychain. Unlock the keychain and try again.</source>
        <translation>키체인에서 세션을 읽을 수 없습니다. 키체인의 잠금을 해제하고 다시 시도하세요.</translation>
    </message>
    <message>
        <source>The disk reported an input/output error. Check the disk and its connection, then try again.</source>
        <translation>디스크에서 입출력 오류가 발생했습니다. 디스크와 연결 상태를 확인한 후 다시 시도하세요.</translation>
    </message>
    <message>
        <source>Changes cannot be saved because the disk was full when Daybook started. You can export or back up your entries to another disk. Free up space, then restart Daybook.</source>
        <translation>Daybook을 시작할 때 디스크가 가득 차 있어 변경 사항을 저장할 수 없습니다. 기록을 다른 디스크로 내보내거나 백업할 수 있습니다. 공간을 확보한 후 Daybook을 다시 시작하세요.</translation>
    </message>
    <message>
        <source>The task was canceled.</source>
        <translation>작업이 취소되었습니다.</translation>
    </message>
    <message>
        <source>The data is from an earlier major version of Daybook, and was not modified. Convert it, or open it with that version.</source>
        <translation>이전 주 버전의 Daybook 데이터이며 변경되지 않았습니다. 데이터를 변환하거나 해당 버전으로 여세요.</translation>
    </message>
</context>
<context>
    <name>ExportReader</name>
    <message>
        <source>The entries of a JSON export keep their trackers. Import it without choosing a tracker, and then merge the trackers.</source>
        <translation>JSON으로 내보낸 기록은 원래 트래커를 유지합니다. 트래커를 선택하지 않고 가져온 다음 트래커를 병합하세요.</translation>
    </message>
    <message>
        <source>The fields or units of “%1” do not match the tracker “%2”.</source>
        <translation>“%1”의 필드 또는 단위가 “%2” 트래커와 맞지 않습니다.</translation>
    </message>
    <message>
        <source>Use the Trackers in the File</source>
        <translation>파일의 트래커 사용</translation>
    </message>
    <message>
        <source>Rows that differ from their stored entries and are not applied: %L1. Lines: %2. To use the values of the file, edit these entries in Daybook, or delete them and import the file again.</source>
        <translation>저장된 기록과 달라 적용하지 않는 행: %L1개. 줄: %2. 파일의 값을 사용하려면 Daybook에서 해당 기록을 편집하거나, 삭제한 뒤 파일을 다시 가져오세요.</translation>
    </message>
</context>
<context>
    <name>Exporter</name>
    <message>
        <source>Cannot write the entries to %1 (%2). Choose another location.</source>
        <translation>%1 파일에 기록을 저장할 수 없습니다(%2). 다른 위치를 선택하세요.</translation>
    </message>
    <message>
        <source>The file %1 already exists. Choose another name.</source>
        <translation>%1 파일이 이미 있습니다. 다른 이름을 선택하세요.</translation>
    </message>
    <message>
        <source>Daybook cannot export a file of the type .%1. Choose a name that ends in .csv or .json. Spreadsheets open CSV files.</source>
        <translation>.%1 형식의 파일로는 내보낼 수 없습니다. .csv 또는 .json으로 끝나는 이름을 선택하세요. CSV 파일은 스프레드시트에서 열 수 있습니다.</translation>
    </message>
</context>
<context>
    <name>FaultText</name>
    <message>
        <source>too many requests</source>
        <translation>요청 한도 초과</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Request lost</source>
        <translation>요청 유실</translation>
    </message>
    <message>
        <source>Response lost after processing</source>
        <translation>처리 후 응답 유실</translation>
    </message>
    <message>
        <source>Response truncated</source>
        <translation>응답 잘림</translation>
    </message>
    <message>
        <source>Response never ends</source>
        <translation>끝나지 않는 응답</translation>
    </message>
    <message>
        <source>HTTP %1</source>
        <translation>HTTP %1</translation>
    </message>
    <message>
        <source>Captive portal page</source>
        <translation>캡티브 포털 페이지</translation>
    </message>
    <message>
        <source>Random fault</source>
        <translation>무작위 장애</translation>
    </message>
    <message>
        <source>session expired</source>
        <translation>세션 만료</translation>
    </message>
    <message>
        <source>forbidden</source>
        <translation>권한 없음</translation>
    </message>
    <message>
        <source>idempotency key reused</source>
        <translation>멱등성 키 재사용</translation>
    </message>
    <message>
        <source>version conflict</source>
        <translation>버전 충돌</translation>
    </message>
    <message>
        <source>request too large</source>
        <translation>요청 크기 초과</translation>
    </message>
    <message>
        <source>invalid value</source>
        <translation>잘못된 값</translation>
    </message>
    <message>
        <source>internal server error</source>
        <translation>내부 서버 오류</translation>
    </message>
    <message>
        <source>service unavailable</source>
        <translation>서비스 사용 불가</translation>
    </message>
    <message>
        <source>409: operation in progress</source>
        <translation>409: 작업 처리 중</translation>
    </message>
    <message>
        <source>%1, retry after %2 s</source>
        <translation>%1, %2초 후 다시 시도</translation>
    </message>
    <message>
        <source>%1% of requests</source>
        <translation>요청의 %1%</translation>
    </message>
    <message numerus="yes">
        <source>%Ln more time(s)</source>
        <translation>
            <numerusform>%Ln회 남음</numerusform>
        </translation>
    </message>
    <message>
        <source>Response delayed by %L1 ms</source>
        <translation>응답 %L1ms 지연</translation>
    </message>
    <message>
        <source>Request duplicated</source>
        <translation>요청 중복</translation>
    </message>
    <message>
        <source>Request arrives after its retry</source>
        <translation>요청이 재시도보다 늦게 도착</translation>
    </message>
    <message>
        <source>Network offline</source>
        <translation>네트워크 끊김</translation>
    </message>
    <message>
        <source>Pushes</source>
        <translation>푸시</translation>
    </message>
    <message>
        <source>Batches</source>
        <translation>일괄 요청</translation>
    </message>
    <message>
        <source>Pulls</source>
        <translation>풀</translation>
    </message>
    <message>
        <source>Receipts</source>
        <translation>처리 결과 확인</translation>
    </message>
    <message>
        <source>Token refreshes</source>
        <translation>토큰 갱신</translation>
    </message>
    <message>
        <source>All traffic</source>
        <translation>모든 트래픽</translation>
    </message>
    <message>
        <source>record %1</source>
        <translation>레코드 %1</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
</context>
<context>
    <name>FieldComparison</name>
    <message>
        <source>“%1” is a meter. Its consumption per day is only an estimate, so it cannot be compared. Choose another field.</source>
        <translation>“%1”은(는) 계량기입니다. 일별 사용량은 추정값이라서 비교할 수 없습니다. 다른 필드를 선택하세요.</translation>
    </message>
    <message>
        <source>“%1” has no values to compare in this period. Choose another period.</source>
        <translation>이 기간에는 “%1”에 비교할 값이 없습니다. 다른 기간을 선택하세요.</translation>
    </message>
    <message>
        <source>“%1” and “%2” have no values on matching days in this period. Choose another period.</source>
        <translation>이 기간에는 “%1”과(와) “%2”에 모두 값이 있는 날이 없습니다. 다른 기간을 선택하세요.</translation>
    </message>
    <message numerus="yes">
        <source>Both values are known for %Ln day(s). Other days are left out.</source>
        <translation>
            <numerusform>두 값이 모두 있는 날은 %Ln일입니다. 다른 날은 제외됩니다.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>FieldMapper</name>
    <message>
        <source>Which column has the values for “%1” in “%2”?</source>
        <translation>“%2”의 “%1” 필드에 넣을 값은 어느 열에 있습니까?</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Columns %1</source>
        <translation>%1번 열</translation>
    </message>
    <message>
        <source>None</source>
        <translation>없음</translation>
    </message>
    <message>
        <source>No column has values that suit “%1” in “%2”.</source>
        <translation>“%2”의 “%1”에 맞는 값이 있는 열이 없습니다.</translation>
    </message>
    <message>
        <source>Time From “%1” to “%2”</source>
        <translation>“%1”부터 “%2”까지의 시간</translation>
    </message>
</context>
<context>
    <name>FieldTitle</name>
    <message>
        <source>Value</source>
        <translation>값</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>시간</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>메모</translation>
    </message>
    <message>
        <source>Label</source>
        <translation>라벨</translation>
    </message>
    <message>
        <source>Tracker</source>
        <translation>트래커</translation>
    </message>
    <message>
        <source>Date</source>
        <translation>날짜</translation>
    </message>
</context>
<context>
    <name>FigureText</name>
    <message>
        <source>today</source>
        <translation>오늘</translation>
    </message>
    <message>
        <source>yesterday</source>
        <translation>어제</translation>
    </message>
    <message numerus="yes">
        <source>%n day(s) ago</source>
        <translation>
            <numerusform>%n일 전</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln reading(s)</source>
        <translation>
            <numerusform>측정 %Ln회</numerusform>
        </translation>
    </message>
    <message>
        <source>this week</source>
        <translation>이번 주</translation>
    </message>
    <message>
        <source>this month</source>
        <translation>이번 달</translation>
    </message>
    <message numerus="yes">
        <source>%Ln day(s)</source>
        <translation>
            <numerusform>%Ln일</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln week(s)</source>
        <translation>
            <numerusform>%Ln주</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln month(s)</source>
        <translation>
            <numerusform>%Ln개월</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 to go</source>
        <translation>목표까지 %1</translation>
    </message>
    <message>
        <source>%1 left of %2</source>
        <translation>%2 중 %1 남음</translation>
    </message>
    <message>
        <source>Average</source>
        <translation>평균</translation>
    </message>
    <message>
        <source>Morning</source>
        <translation>아침</translation>
    </message>
    <message>
        <source>Evening</source>
        <translation>저녁</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>변화</translation>
    </message>
    <message>
        <source>Consumption</source>
        <translation>사용량</translation>
    </message>
    <message>
        <source>Total</source>
        <translation>합계</translation>
    </message>
    <message>
        <source>Change per day</source>
        <translation>하루 평균 변화</translation>
    </message>
    <message>
        <source>7-day average</source>
        <translation>7일 평균</translation>
    </message>
    <message>
        <source>Lowest</source>
        <translation>최저</translation>
    </message>
    <message>
        <source>highest %1</source>
        <translation>최고 %1</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <extracomment>A part of a whole, such as &quot;36 of 47&quot; or &quot;9 of 12 months&quot;.</extracomment>
        <translation>%2 중 %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s)</source>
        <translation>
            <numerusform>기록 %Ln개</numerusform>
        </translation>
    </message>
    <message>
        <source>partly covered by readings</source>
        <translation>일부 기간만 검침됨</translation>
    </message>
    <message>
        <source>Streak</source>
        <translation>연속 달성</translation>
    </message>
    <message>
        <source>best: %1</source>
        <translation>최고 %1</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>total and period</comment>
        <extracomment>A total and its period, such as &quot;186 kWh this month&quot;.</extracomment>
        <translation>%2 %1</translation>
    </message>
    <message>
        <source>No entries yet</source>
        <translation>아직 기록이 없습니다</translation>
    </message>
    <message>
        <source>Streak: %1</source>
        <translation>%1 연속 달성</translation>
    </message>
    <message>
        <source>All Time</source>
        <translation>전체 기간</translation>
    </message>
    <message>
        <source>Until %1</source>
        <translation>%1까지</translation>
    </message>
    <message>
        <source>Since %1</source>
        <translation>%1부터</translation>
    </message>
    <message>
        <source>at least %1</source>
        <translation>%1 이상</translation>
    </message>
    <message>
        <source>at most %1</source>
        <translation>%1 이하</translation>
    </message>
    <message>
        <source>in range</source>
        <translation>범위 내</translation>
    </message>
    <message>
        <source>%1 below range</source>
        <translation>범위보다 %1 낮음</translation>
    </message>
    <message>
        <source>%1 above range</source>
        <translation>범위보다 %1 높음</translation>
    </message>
    <message>
        <source>%1 over budget</source>
        <translation>예산 %1 초과</translation>
    </message>
    <message>
        <source>goal reached</source>
        <translation>목표 달성</translation>
    </message>
    <message>
        <source>for this period</source>
        <translation>이 기간 기준</translation>
    </message>
    <message>
        <source>Lost</source>
        <translation>감량</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>감소</translation>
    </message>
    <message>
        <source>Gained</source>
        <translation>증량</translation>
    </message>
    <message>
        <source>Up</source>
        <translation>증가</translation>
    </message>
    <message>
        <source>Per week</source>
        <translation>주당 변화</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>%1부터</translation>
    </message>
    <message>
        <source>Goal: %1</source>
        <translation>목표: %1</translation>
    </message>
    <message>
        <source>Within budget</source>
        <translation>예산 내</translation>
    </message>
    <message>
        <source>Goal reached</source>
        <translation>목표 달성</translation>
    </message>
    <message>
        <source>In range</source>
        <translation>범위 내</translation>
    </message>
    <message>
        <source>Budget</source>
        <translation>예산</translation>
    </message>
    <message>
        <source>Goal</source>
        <translation>목표</translation>
    </message>
    <message>
        <source>Range</source>
        <translation>범위</translation>
    </message>
    <message>
        <source>day off</source>
        <translation>쉬는 날</translation>
    </message>
    <message numerus="yes">
        <source>last %Ln day(s)</source>
        <translation>
            <numerusform>최근 %Ln일</numerusform>
        </translation>
    </message>
    <message>
        <source>Per day</source>
        <translation>하루당</translation>
    </message>
    <message>
        <source>on average</source>
        <translation>평균</translation>
    </message>
    <message>
        <source>%1 over after due items</source>
        <translation>예정 항목 반영 시 %1 초과</translation>
    </message>
    <message>
        <source>%1 left after due items</source>
        <translation>예정 항목 반영 시 %1 남음</translation>
    </message>
    <message>
        <source>“%1” cannot be calculated. %2</source>
        <translation>“%1” 값을 계산할 수 없습니다. %2</translation>
    </message>
    <message>
        <source>no unit</source>
        <translation>단위 없음</translation>
    </message>
    <message numerus="yes">
        <source>The figures leave out %Ln value(s) of “%1” whose unit cannot be converted (%2).</source>
        <translation>
            <numerusform>단위(%2)를 변환할 수 없는 “%1” 값 %Ln개는 통계에서 제외됩니다.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The cost leaves out %Ln price(s) of “%1” whose unit cannot be converted (%2).</source>
        <translation>
            <numerusform>단위(%2)를 변환할 수 없는 “%1” 단가 %Ln개는 비용에서 제외됩니다.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The cost leaves out %Ln price(s) of “%1” in another currency (%2).</source>
        <translation>
            <numerusform>통화(%2)가 다른 “%1” 단가 %Ln개는 비용에서 제외됩니다.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The balance leaves out %Ln value(s) of “%1” in another currency (%2).</source>
        <translation>
            <numerusform>통화(%2)가 다른 “%1” 값 %Ln개는 수지에서 제외됩니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>A limit or goal of “%1” has no effect, because its unit cannot be converted (%2).</source>
        <translation>단위(%2)를 변환할 수 없어 “%1”의 한계값 또는 목표가 적용되지 않습니다.</translation>
    </message>
    <message numerus="yes">
        <source>%1, without %Ln value(s)</source>
        <extracomment>%1 is a period, such as &quot;this month&quot;.</extracomment>
        <translation>
            <numerusform>%1, 값 %Ln개 제외</numerusform>
        </translation>
    </message>
    <message>
        <source>Distance</source>
        <translation>주행 거리</translation>
    </message>
    <message>
        <source>Days checked</source>
        <translation>체크한 날</translation>
    </message>
    <message>
        <source>Latest</source>
        <translation>최근</translation>
    </message>
    <message numerus="yes">
        <source>mean of %Ln reading(s)</source>
        <translation>
            <numerusform>%Ln회 측정의 평균</numerusform>
        </translation>
    </message>
    <message>
        <source>until %1</source>
        <translation>%1까지</translation>
    </message>
    <message>
        <source>vs. part of %1</source>
        <translation>%1 일부 대비</translation>
    </message>
    <message>
        <source>vs. %1</source>
        <translation>%1 대비</translation>
    </message>
    <message>
        <source>%1 over</source>
        <translation>%1 초과</translation>
    </message>
    <message>
        <source>%1 left</source>
        <translation>%1 남음</translation>
    </message>
    <message numerus="yes">
        <source>The total of “%1” leaves out %Ln entry(s) for which the formula has no result.</source>
        <translation>
            <numerusform>“%1”의 합계에서 수식의 결과가 없는 기록 %Ln개가 제외되었습니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>last entry</source>
        <translation>마지막 기록</translation>
    </message>
    <message>
        <source>last entry %1</source>
        <translation>마지막 기록 %1</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <extracomment>A day and a time, such as &quot;yesterday, 08:44&quot;</extracomment>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>%1 below goal</source>
        <translation>목표보다 %1 부족</translation>
    </message>
    <message>
        <source>within budget in %1 of %2</source>
        <extracomment>%2 is a number of periods, such as &quot;12 months&quot;.</extracomment>
        <translation>%2 중 %1회 예산 내</translation>
    </message>
    <message numerus="yes">
        <source>The figures leave out %Ln impossible value(s) of “%1”. A value counts after you correct or confirm it.</source>
        <translation>
            <numerusform>불가능한 “%1” 값 %Ln개는 통계에서 제외됩니다. 값을 수정하거나 확인하면 통계에 포함됩니다.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) found</source>
        <translation>
            <numerusform>기록 %Ln개 찾음</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 spent</source>
        <translation>%1 지출</translation>
    </message>
    <message>
        <source>%1 received</source>
        <translation>%1 수입</translation>
    </message>
    <message>
        <source>%1: %2 in total</source>
        <translation>%1: 합계 %2</translation>
    </message>
    <message numerus="yes">
        <source>The figures leave out %Ln repeated entry(s).</source>
        <translation>
            <numerusform>중복된 기록 %Ln개는 수치에서 제외됩니다.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>GlucoseSubject</name>
    <message>
        <source>Glucose</source>
        <translation>혈당</translation>
    </message>
    <message>
        <source>Fasting and after meals</source>
        <translation>공복과 식후</translation>
    </message>
    <message>
        <source>Your range</source>
        <translation>나의 범위</translation>
    </message>
    <message>
        <source>Lowest-highest</source>
        <translation>최솟값-최댓값</translation>
    </message>
    <message>
        <source>Fasting</source>
        <translation>공복</translation>
    </message>
    <message>
        <source>After Meal</source>
        <translation>식후</translation>
    </message>
    <message>
        <source>“%1” is not a range. Enter the lowest and the highest value, with a dash between them.</source>
        <translation>“%1”은(는) 범위가 아닙니다. 최솟값과 최댓값을 대시로 이어서 입력하세요.</translation>
    </message>
</context>
<context>
    <name>HabitMeans</name>
    <message>
        <source>The mean of “%1” on the same day:</source>
        <translation>같은 날의 “%1” 평균:</translation>
    </message>
    <message>
        <source>The mean of “%1” on the next day:</source>
        <translation>다음 날의 “%1” 평균:</translation>
    </message>
    <message>
        <source>The mean of “%1” on the previous day:</source>
        <translation>전날의 “%1” 평균:</translation>
    </message>
    <message>
        <source>“%1” avoided: %2 (%3)</source>
        <translation>“%1” 참은 날: %2 (%3)</translation>
    </message>
    <message>
        <source>“%1” not avoided: %2 (%3)</source>
        <translation>“%1” 참지 못한 날: %2 (%3)</translation>
    </message>
    <message>
        <source>“%1” done: %2 (%3)</source>
        <translation>“%1” 완료한 날: %2 (%3)</translation>
    </message>
    <message>
        <source>“%1” not done: %2 (%3)</source>
        <translation>“%1” 완료하지 않은 날: %2 (%3)</translation>
    </message>
    <message>
        <source>These are too few days for a comparison.</source>
        <translation>비교하기에는 날짜가 너무 적습니다.</translation>
    </message>
    <message>
        <source>A difference does not show that one affects the other.</source>
        <translation>차이가 있어도 한쪽이 다른 쪽에 영향을 준다는 뜻은 아닙니다.</translation>
    </message>
</context>
<context>
    <name>HabitPause</name>
    <message>
        <source>“%1” is not a habit. Choose a habit to pause.</source>
        <translation>“%1” 트래커는 습관이 아닙니다. 일시 중지할 습관을 선택하세요.</translation>
    </message>
    <message>
        <source>Choose a last day that is not before the first day of the pause.</source>
        <translation>일시 중지의 첫날보다 이르지 않은 마지막 날을 선택하세요.</translation>
    </message>
    <message>
        <source>A pause lasts at most a year. Choose fewer days, or archive the habit.</source>
        <translation>일시 중지는 최대 1년입니다. 기간을 줄이거나 습관을 보관하세요.</translation>
    </message>
    <message>
        <source>None of these days is paused. Choose the days of a pause.</source>
        <translation>이 기간에는 일시 중지된 날이 없습니다. 일시 중지된 날을 선택하세요.</translation>
    </message>
</context>
<context>
    <name>HabitSubject</name>
    <message>
        <source>Done</source>
        <translation>완료</translation>
    </message>
    <message>
        <source>Count</source>
        <translation>횟수</translation>
    </message>
    <message>
        <source>Times</source>
        <translation>횟수</translation>
    </message>
    <message>
        <source>Check off each day</source>
        <translation>매일 체크</translation>
    </message>
    <message>
        <source>Habit</source>
        <translation>습관</translation>
    </message>
    <message>
        <source>Such as glasses of water</source>
        <translation>예: 물 마신 잔 수</translation>
    </message>
    <message>
        <source>Daily Count</source>
        <translation>하루 횟수</translation>
    </message>
    <message>
        <source>Count the days without it</source>
        <translation>참은 날 세기</translation>
    </message>
    <message>
        <source>Habit to Avoid</source>
        <translation>끊을 습관</translation>
    </message>
    <message>
        <source>Without it since</source>
        <translation>참기 시작한 날</translation>
    </message>
    <message>
        <source>Goal per day</source>
        <translation>하루 목표</translation>
    </message>
    <message>
        <source>Days</source>
        <translation>날짜별 기록</translation>
    </message>
    <message>
        <source>Days without</source>
        <translation>참은 날</translation>
    </message>
    <message>
        <source>without it</source>
        <translation>참는 중</translation>
    </message>
    <message>
        <source>%1 without it</source>
        <translation>%1 참는 중</translation>
    </message>
    <message>
        <source>not done yet</source>
        <translation>아직 안 함</translation>
    </message>
    <message>
        <source>done today</source>
        <translation>오늘 완료</translation>
    </message>
    <message>
        <source>Streak: %1</source>
        <translation>%1 연속 달성</translation>
    </message>
    <message>
        <source>Select at least one day.</source>
        <translation>요일을 하나 이상 선택하세요.</translation>
    </message>
    <message>
        <source>A habit needs a goal. Enter a number, such as 1.</source>
        <translation>습관에는 목표가 필요합니다. 1처럼 숫자를 입력하세요.</translation>
    </message>
    <message>
        <source>“%1” is not a date up to today. Enter a date, such as %2.</source>
        <translation>“%1”은(는) 오늘까지의 날짜가 아닙니다. %2처럼 날짜를 입력하세요.</translation>
    </message>
    <message numerus="yes">
        <source>%n time(s) a week</source>
        <translation>
            <numerusform>주 %n회</numerusform>
        </translation>
    </message>
    <message>
        <source>paused until %1</source>
        <translation>%1까지 일시 중지</translation>
    </message>
    <message>
        <source>State</source>
        <translation>상태</translation>
    </message>
    <message>
        <source>Archived</source>
        <translation>보관됨</translation>
    </message>
    <message>
        <source>Active</source>
        <translation>사용 중</translation>
    </message>
</context>
<context>
    <name>IdMatcher</name>
    <message>
        <source>Line %1 withdraws the payment “%2”.</source>
        <translation>%1번째 줄은 “%2” 결제를 취소합니다.</translation>
    </message>
    <message>
        <source>Line %1 replaces the payment “%2”.</source>
        <translation>%1번째 줄은 “%2” 결제를 대체합니다.</translation>
    </message>
</context>
<context>
    <name>ImportLimits</name>
    <message>
        <source>The file is larger than %L1 MB. Split it into smaller files.</source>
        <translation>파일이 %L1MB보다 큽니다. 더 작은 파일로 나누세요.</translation>
    </message>
    <message>
        <source>The contents of the file expand to more than %L1 MB. Split it into smaller files.</source>
        <translation>압축을 푼 파일의 내용이 %L1MB보다 큽니다. 더 작은 파일로 나누세요.</translation>
    </message>
    <message>
        <source>The file has more than %L1 rows. Split it into smaller files.</source>
        <translation>파일의 행이 %L1개를 넘습니다. 더 작은 파일로 나누세요.</translation>
    </message>
    <message>
        <source>The file has more than %L1 columns. Remove the columns that you do not need.</source>
        <translation>파일의 열이 %L1개를 넘습니다. 필요 없는 열을 제거하세요.</translation>
    </message>
    <message>
        <source>The file has more than %L1 cells. Split it into smaller files.</source>
        <translation>파일의 셀이 %L1개를 넘습니다. 더 작은 파일로 나누세요.</translation>
    </message>
    <message>
        <source>The workbook has more than %L1 sheets. Split it into smaller files.</source>
        <translation>통합 문서의 시트가 %L1개를 넘습니다. 더 작은 파일로 나누세요.</translation>
    </message>
    <message>
        <source>The file has more than %L1 tables. Split it into smaller files.</source>
        <translation>파일의 표가 %L1개를 넘습니다. 더 작은 파일로 나누세요.</translation>
    </message>
    <message>
        <source>The archive has more than %L1 members. Extract it, and import the files that you need.</source>
        <translation>압축 파일에 든 파일이 %L1개를 넘습니다. 압축을 풀고 필요한 파일을 가져오세요.</translation>
    </message>
    <message>
        <source>The data is nested more than %L1 levels deep. Export the file again.</source>
        <translation>데이터가 %L1단계보다 깊게 중첩되어 있습니다. 파일을 다시 내보내세요.</translation>
    </message>
    <message>
        <source>An XML element has more than %L1 attributes. Export the file again.</source>
        <translation>XML 요소의 속성이 %L1개를 넘습니다. 파일을 다시 내보내세요.</translation>
    </message>
    <message>
        <source>An XML tag or text is larger than %L1 MB. Export the file again.</source>
        <translation>XML 태그나 텍스트가 %L1MB보다 큽니다. 파일을 다시 내보내세요.</translation>
    </message>
</context>
<context>
    <name>ImportPlan</name>
    <message>
        <source>%1 used</source>
        <translation>%1 사용</translation>
    </message>
    <message>
        <source>%1 spent, %2 received</source>
        <translation>지출 %1, 수입 %2</translation>
    </message>
    <message>
        <source>%1 in total</source>
        <translation>합계 %1</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1~%2</translation>
    </message>
    <message>
        <source>The profile does not suit the columns of the file. Choose another profile, or import without one.</source>
        <translation>프로필이 파일의 열과 맞지 않습니다. 다른 프로필을 선택하거나 프로필 없이 가져오세요.</translation>
    </message>
    <message>
        <source>Choose the tables to import.</source>
        <translation>가져올 표를 선택하세요.</translation>
    </message>
    <message>
        <source>These tables are not selected, or have no dates or values: %1.</source>
        <translation>다음 표는 선택되지 않았거나 날짜 또는 값이 없습니다: %1.</translation>
    </message>
    <message>
        <source>The file would create more than %1 trackers.</source>
        <translation>이 파일을 가져오면 트래커가 %1개 넘게 만들어집니다.</translation>
    </message>
    <message>
        <source>The file has no series named “%1”. Preview the import to see the names.</source>
        <translation>파일에 “%1” 계열이 없습니다. 미리 보기에서 이름을 확인하세요.</translation>
    </message>
    <message>
        <source>Table %1 has no column %2. Choose an existing column.</source>
        <translation>표 %1에는 %2번 열이 없습니다. 파일에 있는 열을 선택하세요.</translation>
    </message>
    <message>
        <source>The file has no table named “%1”. Preview the import to see the names.</source>
        <translation>파일에 “%1” 표가 없습니다. 가져오기를 미리 보고 이름을 확인하세요.</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Skip This Table</source>
        <translation>이 표 건너뛰기</translation>
    </message>
    <message>
        <source>The signs are reversed, because spending is positive in the tracker “%1”.</source>
        <translation>트래커 “%1”에서는 지출이 양수이므로 부호를 반대로 바꿉니다.</translation>
    </message>
    <message>
        <source>The signs are reversed, because spending is negative in the tracker “%1”.</source>
        <translation>트래커 “%1”에서는 지출이 음수이므로 부호를 반대로 바꿉니다.</translation>
    </message>
    <message>
        <source>Spending Is Negative</source>
        <translation>지출이 음수임</translation>
    </message>
    <message>
        <source>Spending Is Positive</source>
        <translation>지출이 양수임</translation>
    </message>
    <message>
        <source>Which sign does spending have in the file? The amounts must get the signs of the tracker “%1”.</source>
        <translation>파일에서 지출의 부호는 무엇입니까? 금액의 부호를 트래커 “%1”에 맞춰야 합니다.</translation>
    </message>
</context>
<context>
    <name>ImportRows</name>
    <message>
        <source>Line %1 has “%2”, and “%3” already has “%4”.</source>
        <translation>%1행은 “%2”이고, “%3”에는 이미 “%4”이(가) 있습니다.</translation>
    </message>
</context>
<context>
    <name>ImportSource</name>
    <message>
        <source>The file cannot be read (%1). Export or download it again.</source>
        <translation>파일을 읽을 수 없습니다(%1). 다시 내보내거나 내려받으세요.</translation>
    </message>
    <message>
        <source>Workouts, sleep stages and other records without a number are not imported. Records left out: %L1.</source>
        <translation>운동, 수면 단계 등 숫자가 없는 레코드는 가져오지 않습니다. 제외된 레코드: %L1개.</translation>
    </message>
    <message>
        <source>Daybook cannot import this format (%1). Export or save the data as a CSV, XLSX or ODS file without a password, and import that file.</source>
        <translation>Daybook은 이 형식(%1)을 가져올 수 없습니다. 데이터를 암호 없는 CSV, XLSX 또는 ODS 파일로 저장한 다음 그 파일을 가져오세요.</translation>
    </message>
    <message>
        <source>The file contains no rows.</source>
        <translation>파일에 행이 없습니다.</translation>
    </message>
    <message>
        <source>These files in the archive have no table and are skipped: %1.</source>
        <translation>압축 파일 안의 다음 파일에는 표가 없어 건너뜁니다: %1.</translation>
    </message>
    <message>
        <source>Some characters are invalid in the encoding %1 and are replaced.</source>
        <translation>%1 인코딩에서 유효하지 않은 일부 문자가 대체됩니다.</translation>
    </message>
    <message>
        <source>Table %1</source>
        <translation>표 %1</translation>
    </message>
    <message>
        <source>The JSON data is incomplete or invalid (%1). Export or download the file again.</source>
        <translation>JSON 데이터가 불완전하거나 올바르지 않습니다(%1). 파일을 다시 내보내거나 내려받으세요.</translation>
    </message>
    <message>
        <source>The statement is incomplete. Download it again.</source>
        <translation>거래 내역이 불완전합니다. 다시 내려받으세요.</translation>
    </message>
    <message>
        <source>A measurement that several sources have saved is imported once. Copies left out: %L1.</source>
        <translation>여러 소스가 저장한 같은 측정값은 한 번만 가져옵니다. 제외한 사본: %L1개.</translation>
    </message>
    <message>
        <source>binary data, or UTF-16 without a byte order mark</source>
        <translation>이진 데이터 또는 바이트 순서 표시가 없는 UTF-16</translation>
    </message>
    <message>
        <source>The file is not in UTF-8, and does not name its encoding. Which text is right?</source>
        <translation>파일이 UTF-8이 아니며 인코딩도 지정되어 있지 않습니다. 어느 텍스트가 올바릅니까?</translation>
    </message>
    <message>
        <source>A quoted text in line %1 continues on lines that look like rows. If they are rows, remove its quotation marks.</source>
        <translation>%1행의 따옴표로 묶인 텍스트가 행처럼 보이는 줄로 이어집니다. 그 줄이 행이라면 따옴표를 제거하세요.</translation>
    </message>
    <message>
        <source>The sheet “%1” has no data of its own, so the workbook is damaged. Save it again.</source>
        <translation>“%1” 시트에 고유한 데이터가 없으므로 통합 문서가 손상되었습니다. 다시 저장하세요.</translation>
    </message>
    <message>
        <source>Is “%1” in line %2 a remark, or the header of another table?</source>
        <translation>%2행의 “%1”은(는) 비고입니까, 아니면 다른 표의 머리글입니까?</translation>
    </message>
    <message>
        <source>Remark</source>
        <translation>비고</translation>
    </message>
    <message>
        <source>Header</source>
        <translation>머리글</translation>
    </message>
</context>
<context>
    <name>ImportTable</name>
    <message>
        <source>Column %1</source>
        <translation>%1번 열</translation>
    </message>
</context>
<context>
    <name>Importer</name>
    <message>
        <source>not a regular file</source>
        <translation>일반 파일이 아닙니다</translation>
    </message>
    <message>
        <source>Cannot read %1 (%2). Check the file and its permissions, or choose another file.</source>
        <translation>%1 파일을 읽을 수 없습니다(%2). 파일과 권한을 확인하거나 다른 파일을 선택하세요.</translation>
    </message>
    <message>
        <source>The profile cannot be saved for the next file (%1).</source>
        <translation>다음 파일에 쓸 프로필을 저장할 수 없습니다(%1).</translation>
    </message>
    <message>
        <source>The command line cannot undo this import. Check the free space and the permissions of the data folder.</source>
        <translation>명령줄에서 이 가져오기를 실행 취소할 수 없습니다. 데이터 폴더의 여유 공간과 권한을 확인하세요.</translation>
    </message>
    <message>
        <source>This device has no record of entries from this file. Pass the file exactly as it was imported, or delete the entries in the list.</source>
        <translation>이 기기에는 이 파일에서 기록을 가져온 이력이 없습니다. 가져올 때와 똑같은 파일을 지정하거나 목록에서 기록을 삭제하세요.</translation>
    </message>
    <message>
        <source>This file was imported before. If it was read wrongly, undo that import or delete its entries first.</source>
        <translation>이 파일은 이전에 가져온 적이 있습니다. 잘못 읽혔다면 먼저 그 가져오기를 실행 취소하거나 해당 기록을 삭제하세요.</translation>
    </message>
</context>
<context>
    <name>IncomeClassifier</name>
    <message>
        <source>Rows that count as income in “%3”: %L1. Rows that count as refunds: %L2.</source>
        <translation>“%3”에서 수입으로 계산되는 행: %L1개. 환불로 계산되는 행: %L2개.</translation>
    </message>
    <message>
        <source>Income</source>
        <translation>수입</translation>
    </message>
    <message>
        <source>Refund</source>
        <translation>환불</translation>
    </message>
    <message>
        <source>Rows left to decide: %L1.</source>
        <translation>결정할 행: %L1개.</translation>
    </message>
    <message>
        <source>All %L1 Are Income</source>
        <translation>%L1개 모두 수입</translation>
    </message>
    <message>
        <source>All %L1 Are Refunds</source>
        <translation>%L1개 모두 환불</translation>
    </message>
    <message>
        <source>The total of “%1” includes the money received. To show income separately, right-click its entries in the window and choose Mark As &gt; Income.</source>
        <translation>“%1”의 합계에는 받은 돈이 포함됩니다. 수입을 따로 표시하려면 창에서 해당 기록을 마우스 오른쪽 버튼으로 클릭하고 다음으로 표시 &gt; 수입을 선택하세요.</translation>
    </message>
    <message>
        <source>Transfer</source>
        <translation>이체</translation>
    </message>
    <message>
        <source>Is “%1” income, a refund that reduces your spending, or a transfer from your own account, which does not count?</source>
        <translation>“%1”은(는) 수입입니까, 지출을 줄이는 환불입니까, 아니면 집계되지 않는 본인 계좌 간 이체입니까?</translation>
    </message>
</context>
<context>
    <name>JournalSubject</name>
    <message>
        <source>Notes by day</source>
        <translation>날짜별 메모</translation>
    </message>
    <message>
        <source>Journal</source>
        <translation>일기</translation>
    </message>
</context>
<context>
    <name>LabelBudgetTable</name>
    <message>
        <source>Budgets by Label</source>
        <translation>라벨별 예산</translation>
    </message>
    <message>
        <source>Label</source>
        <translation>라벨</translation>
    </message>
    <message>
        <source>Spending</source>
        <translation>지출</translation>
    </message>
    <message>
        <source>Budget</source>
        <translation>예산</translation>
    </message>
</context>
<context>
    <name>LabelBudgetText</name>
    <message>
        <source>Only a tracker for money has budgets by label. Choose another tracker.</source>
        <translation>라벨별 예산은 가계부 트래커에만 설정할 수 있습니다. 다른 트래커를 선택하세요.</translation>
    </message>
    <message>
        <source>Enter the label to which the budget applies.</source>
        <translation>예산을 적용할 라벨을 입력하세요.</translation>
    </message>
    <message>
        <source>The label is too long. Shorten it to %1 characters.</source>
        <translation>라벨이 너무 깁니다. %1자 이하로 줄이세요.</translation>
    </message>
    <message>
        <source>The budget for “%1” is not positive. Enter an amount above 0.</source>
        <translation>“%1”의 예산이 양수가 아닙니다. 0보다 큰 금액을 입력하세요.</translation>
    </message>
</context>
<context>
    <name>Language</name>
    <message>
        <source>Restart Daybook to change the language.</source>
        <translation>언어를 변경하려면 Daybook을 다시 시작하세요.</translation>
    </message>
</context>
<context>
    <name>MedicationSubject</name>
    <message>
        <source>The doses of one drug</source>
        <translation>한 가지 약의 복용</translation>
    </message>
    <message>
        <source>Medication</source>
        <translation>복약</translation>
    </message>
    <message>
        <source>Dose</source>
        <translation>복용량</translation>
    </message>
    <message>
        <source>Add Dose</source>
        <translation>복용 추가</translation>
    </message>
    <message>
        <source>%1 · last dose %2</source>
        <translation>%1 · 마지막 복용 %2</translation>
    </message>
    <message>
        <source>Did you take the dose of %1, or is this only a note?</source>
        <translation>%1만큼 복용했습니까, 아니면 메모만 남기시겠습니까?</translation>
    </message>
    <message>
        <source>Save With Dose</source>
        <translation>복용과 함께 저장</translation>
    </message>
    <message>
        <source>Save Note Only</source>
        <translation>메모만 저장</translation>
    </message>
    <message>
        <source>Today</source>
        <translation>오늘</translation>
    </message>
    <message>
        <source>Last dose</source>
        <translation>마지막 복용</translation>
    </message>
    <message>
        <source>today</source>
        <translation>오늘</translation>
    </message>
    <message>
        <source>last dose %1</source>
        <translation>마지막 복용 %1</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%2 중 %1</translation>
    </message>
    <message numerus="yes">
        <source>%1, %Ln extra</source>
        <extracomment>%1 is a text such as &quot;1 of 2&quot;.</extracomment>
        <translation>
            <numerusform>%1, 추가 %Ln회</numerusform>
        </translation>
    </message>
    <message>
        <source>Schedule</source>
        <translation>복용 일정</translation>
    </message>
    <message>
        <source>Stock</source>
        <translation>남은 약</translation>
    </message>
    <message>
        <source>Extra dose</source>
        <translation>추가 복용</translation>
    </message>
    <message>
        <source>Dose for %1</source>
        <translation>%1 복용분</translation>
    </message>
    <message>
        <source>Taken on %1</source>
        <translation>%1에 복용함</translation>
    </message>
    <message>
        <source>Skipped</source>
        <translation>건너뜀</translation>
    </message>
    <message>
        <source>Next dose</source>
        <translation>다음 복용</translation>
    </message>
    <message>
        <source>next dose %1</source>
        <translation>다음 복용 %1</translation>
    </message>
    <message>
        <source>Not recorded</source>
        <translation>기록 없음</translation>
    </message>
    <message>
        <source>Not due</source>
        <translation>복용일 아님</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>건너뜀</translation>
    </message>
    <message>
        <source>The stock is running low: %1 (%2).</source>
        <translation>약이 얼마 남지 않았습니다: %1(%2).</translation>
    </message>
    <message>
        <source>Planned change</source>
        <translation>예정된 변경</translation>
    </message>
</context>
<context>
    <name>Menus</name>
    <message>
        <source>&amp;Undo</source>
        <translation>실행 취소(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>다시 실행(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>종료(&amp;Q)</translation>
    </message>
    <message>
        <source>&amp;Find</source>
        <translation>찾기(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Edit…</source>
        <translation>수정(&amp;E)…</translation>
    </message>
    <message>
        <source>Edit the selected entry</source>
        <translation>선택한 기록을 수정합니다</translation>
    </message>
    <message>
        <source>&amp;Delete</source>
        <translation>삭제(&amp;D)</translation>
    </message>
    <message>
        <source>Delete the selected entries</source>
        <translation>선택한 기록을 삭제합니다</translation>
    </message>
    <message>
        <source>Sign in to a sync server</source>
        <translation>동기화 서버에 로그인합니다</translation>
    </message>
    <message>
        <source>Sign out of the sync server</source>
        <translation>동기화 서버에서 로그아웃합니다</translation>
    </message>
    <message>
        <source>&amp;About Daybook</source>
        <translation>Daybook 정보(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>파일(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>편집(&amp;E)</translation>
    </message>
    <message>
        <source>Vie&amp;w</source>
        <translation>보기(&amp;W)</translation>
    </message>
    <message>
        <source>S&amp;ync</source>
        <translation>동기화(&amp;Y)</translation>
    </message>
    <message>
        <source>&amp;Account</source>
        <translation>계정(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>도움말(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Import…</source>
        <translation>가져오기(&amp;I)…</translation>
    </message>
    <message>
        <source>&amp;Export…</source>
        <translation>내보내기(&amp;E)…</translation>
    </message>
    <message>
        <source>C&amp;hart</source>
        <translation>차트(&amp;H)</translation>
    </message>
    <message>
        <source>Copy the selected entries as rows for a spreadsheet</source>
        <translation>선택한 기록을 스프레드시트용 행으로 복사합니다</translation>
    </message>
    <message>
        <source>C&amp;olumns</source>
        <translation>열(&amp;O)</translation>
    </message>
    <message>
        <source>Restore the deleted entry</source>
        <translation>삭제한 기록을 복원합니다</translation>
    </message>
    <message>
        <source>&amp;All Entries</source>
        <translation>모든 기록(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Not Synced</source>
        <translation>동기화 안 됨(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Undo Add</source>
        <translation>추가 실행 취소(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Undo Edit</source>
        <translation>수정 실행 취소(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Undo Import</source>
        <translation>가져오기 실행 취소(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Undo Delete</source>
        <translation>삭제 실행 취소(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Redo Add</source>
        <translation>추가 다시 실행(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Redo Edit</source>
        <translation>수정 다시 실행(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Redo Import</source>
        <translation>가져오기 다시 실행(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Redo Delete</source>
        <translation>삭제 다시 실행(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;New Entry</source>
        <translation>새 기록(&amp;N)</translation>
    </message>
    <message>
        <source>Enter a new value</source>
        <translation>새 값을 입력합니다</translation>
    </message>
    <message>
        <source>Import entries from a file</source>
        <translation>파일에서 기록을 가져옵니다</translation>
    </message>
    <message>
        <source>Quit Daybook</source>
        <translation>Daybook을 종료합니다</translation>
    </message>
    <message>
        <source>Undo the last action</source>
        <translation>마지막 작업을 실행 취소합니다</translation>
    </message>
    <message>
        <source>Redo the last undone action</source>
        <translation>마지막으로 실행 취소한 작업을 다시 실행합니다</translation>
    </message>
    <message>
        <source>&amp;Copy Entries</source>
        <translation>기록 복사(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Paste Entries…</source>
        <translation>기록 붙여넣기(&amp;P)…</translation>
    </message>
    <message>
        <source>Preview the rows on the clipboard and import them</source>
        <translation>클립보드의 행을 미리 보고 가져옵니다</translation>
    </message>
    <message>
        <source>Resolve &amp;Conflict…</source>
        <translation>충돌 해결(&amp;C)…</translation>
    </message>
    <message>
        <source>Compare both versions and choose which to keep</source>
        <translation>두 버전을 비교하고 유지할 버전을 선택합니다</translation>
    </message>
    <message>
        <source>&amp;Retry Now</source>
        <translation>지금 다시 시도(&amp;R)</translation>
    </message>
    <message>
        <source>Send the change immediately</source>
        <translation>변경 사항을 즉시 전송합니다</translation>
    </message>
    <message>
        <source>Send the entry again as a new operation</source>
        <translation>기록을 새 작업으로 다시 전송합니다</translation>
    </message>
    <message>
        <source>D&amp;iscard Change…</source>
        <translation>변경 사항 폐기(&amp;I)…</translation>
    </message>
    <message>
        <source>Discard the unsynced change</source>
        <translation>동기화되지 않은 변경 사항을 폐기합니다</translation>
    </message>
    <message>
        <source>Copy IDs, times and error codes, without the contents of the entry</source>
        <translation>기록 내용을 제외하고 ID, 시간, 오류 코드를 복사합니다</translation>
    </message>
    <message>
        <source>Sync &amp;Details</source>
        <translation>동기화 정보(&amp;D)</translation>
    </message>
    <message>
        <source>Show the sync state and history of the selected entry</source>
        <translation>선택한 기록의 동기화 상태와 내역을 표시합니다</translation>
    </message>
    <message>
        <source>&amp;Sync Now</source>
        <translation>지금 동기화(&amp;S)</translation>
    </message>
    <message>
        <source>Send and receive changes immediately</source>
        <translation>변경 사항을 즉시 주고받습니다</translation>
    </message>
    <message>
        <source>Work &amp;Offline</source>
        <translation>오프라인으로 작업(&amp;O)</translation>
    </message>
    <message>
        <source>Stop syncing until this option is turned off</source>
        <translation>이 옵션을 끌 때까지 동기화를 중지합니다</translation>
    </message>
    <message>
        <source>Sign &amp;In…</source>
        <translation>로그인(&amp;I)…</translation>
    </message>
    <message>
        <source>Sign &amp;Out…</source>
        <translation>로그아웃(&amp;O)…</translation>
    </message>
    <message>
        <source>S&amp;witch Account…</source>
        <translation>계정 전환(&amp;W)…</translation>
    </message>
    <message>
        <source>Sign in to another account and keep the data of this account on this device</source>
        <translation>현재 계정의 데이터를 이 기기에 유지한 채 다른 계정으로 로그인합니다</translation>
    </message>
    <message>
        <source>&amp;Move Local Entries to Account…</source>
        <translation>로컬 기록을 계정으로 이동(&amp;M)…</translation>
    </message>
    <message>
        <source>Server &amp;Certificate…</source>
        <translation>서버 인증서(&amp;C)…</translation>
    </message>
    <message>
        <source>Review the untrusted server certificate</source>
        <translation>신뢰할 수 없는 서버 인증서를 확인합니다</translation>
    </message>
    <message>
        <source>Show the version of Daybook</source>
        <translation>Daybook 버전을 표시합니다</translation>
    </message>
    <message>
        <source>Sync Now</source>
        <translation>지금 동기화</translation>
    </message>
    <message>
        <source>Work Offline</source>
        <translation>오프라인으로 작업</translation>
    </message>
    <message>
        <source>Move entries that have no account, or whose account was replaced, to this account</source>
        <translation>계정이 없거나 계정이 대체된 기록을 이 계정으로 이동합니다</translation>
    </message>
    <message>
        <source>&amp;Back Up…</source>
        <translation>백업(&amp;B)…</translation>
    </message>
    <message>
        <source>Save a backup of the current account</source>
        <translation>현재 계정의 백업을 저장합니다</translation>
    </message>
    <message>
        <source>&amp;Restore…</source>
        <translation>복원(&amp;R)…</translation>
    </message>
    <message>
        <source>Restore entries from a backup or snapshot</source>
        <translation>백업이나 스냅샷에서 기록을 복원합니다</translation>
    </message>
    <message>
        <source>Check that the server has all synced entries</source>
        <translation>동기화된 모든 항목이 서버에 있는지 확인</translation>
    </message>
    <message>
        <source>Change Server &amp;Address…</source>
        <translation>서버 주소 변경(&amp;A)…</translation>
    </message>
    <message>
        <source>Keep syncing this account after its server has moved</source>
        <translation>서버가 이전된 후에도 이 계정을 계속 동기화합니다</translation>
    </message>
    <message>
        <source>Delete &amp;Again</source>
        <translation>다시 삭제(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Keep Entry</source>
        <translation>기록 유지(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Undo Tracker Change</source>
        <translation>트래커 변경 실행 취소(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Undo Settings Change</source>
        <translation>설정 변경 실행 취소(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Redo Tracker Change</source>
        <translation>트래커 변경 다시 실행(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Redo Settings Change</source>
        <translation>설정 변경 다시 실행(&amp;R)</translation>
    </message>
    <message>
        <source>Export entries to a file</source>
        <translation>기록을 파일로 내보냅니다</translation>
    </message>
    <message>
        <source>Re&amp;port…</source>
        <translation>보고서(&amp;P)…</translation>
    </message>
    <message>
        <source>Print a report or save it as a PDF file</source>
        <translation>보고서를 인쇄하거나 PDF 파일로 저장합니다</translation>
    </message>
    <message>
        <source>Search the entries</source>
        <translation>기록 검색</translation>
    </message>
    <message>
        <source>&amp;Settings…</source>
        <translation>설정(&amp;S)…</translation>
    </message>
    <message>
        <source>Change the settings of this device and of the account</source>
        <translation>이 기기와 계정의 설정을 변경합니다</translation>
    </message>
    <message>
        <source>Undo Dele&amp;tion</source>
        <translation>삭제 취소(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Move to Tracker…</source>
        <translation>트래커로 이동(&amp;M)…</translation>
    </message>
    <message>
        <source>Move the selected entries to another tracker</source>
        <translation>선택한 기록을 다른 트래커로 이동합니다</translation>
    </message>
    <message>
        <source>Change &amp;Label…</source>
        <translation>라벨 변경(&amp;L)…</translation>
    </message>
    <message>
        <source>Change the label of the selected entries</source>
        <translation>선택한 기록의 라벨을 변경합니다</translation>
    </message>
    <message>
        <source>Send as &amp;New</source>
        <translation>새 요청으로 전송(&amp;N)</translation>
    </message>
    <message>
        <source>Cop&amp;y Details</source>
        <translation>세부 정보 복사(&amp;Y)</translation>
    </message>
    <message>
        <source>Show or hide the chart</source>
        <translation>차트를 표시하거나 숨깁니다</translation>
    </message>
    <message>
        <source>Go to Side&amp;bar</source>
        <translation>사이드바로 이동(&amp;B)</translation>
    </message>
    <message>
        <source>Choose a page or a tracker</source>
        <translation>페이지나 트래커를 선택합니다</translation>
    </message>
    <message>
        <source>Ne&amp;xt Period</source>
        <translation>다음 기간(&amp;X)</translation>
    </message>
    <message>
        <source>&amp;Today</source>
        <translation>오늘(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Go to Month…</source>
        <translation>월로 이동(&amp;G)…</translation>
    </message>
    <message>
        <source>Co&amp;mpare with Server…</source>
        <translation>서버와 비교(&amp;M)…</translation>
    </message>
    <message>
        <source>&amp;User Guide</source>
        <translation>사용 설명서(&amp;U)</translation>
    </message>
    <message>
        <source>Sidebar</source>
        <translation>사이드바</translation>
    </message>
    <message>
        <source>Sign In…</source>
        <translation>로그인…</translation>
    </message>
    <message>
        <source>&amp;Tracker</source>
        <translation>트래커(&amp;T)</translation>
    </message>
    <message>
        <source>Sync Ins&amp;pector</source>
        <translation>동기화 검사기(&amp;P)</translation>
    </message>
    <message>
        <source>Watch the queue and the traffic, and simulate network faults</source>
        <translation>대기열과 트래픽을 확인하고 네트워크 장애를 시뮬레이션합니다</translation>
    </message>
    <message>
        <source>Sync Inspector</source>
        <translation>동기화 검사기</translation>
    </message>
    <message>
        <source>Change &amp;Password…</source>
        <translation>비밀번호 변경(&amp;P)…</translation>
    </message>
    <message>
        <source>Change the password and sign out the other devices</source>
        <translation>비밀번호를 변경하고 다른 기기를 로그아웃합니다</translation>
    </message>
    <message>
        <source>&amp;Devices and API Tokens…</source>
        <translation>기기 및 API 토큰(&amp;D)…</translation>
    </message>
    <message>
        <source>Review and revoke the access to this account</source>
        <translation>이 계정에 대한 접근 권한을 확인하고 해지합니다</translation>
    </message>
    <message>
        <source>Rece&amp;ntly Deleted…</source>
        <translation>최근 삭제한 기록(&amp;N)…</translation>
    </message>
    <message>
        <source>Restore entries that were deleted in the last 30 days</source>
        <translation>최근 30일 동안 삭제된 기록 복원</translation>
    </message>
    <message>
        <source>Keep the numbers of the selected entries, but give them another unit</source>
        <translation>선택한 기록의 숫자는 그대로 두고 단위만 바꿉니다</translation>
    </message>
    <message>
        <source>Enter Past &amp;Days…</source>
        <translation>지난 날짜 입력(&amp;D)…</translation>
    </message>
    <message>
        <source>Type the values of several days in a grid</source>
        <translation>여러 날의 값을 표에 입력합니다</translation>
    </message>
    <message>
        <source>Count the selected entries as income instead of spending</source>
        <translation>선택한 기록을 지출 대신 수입으로 계산합니다</translation>
    </message>
    <message>
        <source>Recurr&amp;ing Entries…</source>
        <translation>반복 기록(&amp;I)…</translation>
    </message>
    <message>
        <source>&amp;Prices…</source>
        <translation>요금(&amp;P)…</translation>
    </message>
    <message>
        <source>Set the price and the standing charge of this meter</source>
        <translation>이 계량기의 단가와 기본요금을 설정합니다</translation>
    </message>
    <message>
        <source>&amp;Compare…</source>
        <translation>비교(&amp;C)…</translation>
    </message>
    <message>
        <source>See whether two fields vary together</source>
        <translation>두 필드가 함께 변하는지 확인합니다</translation>
    </message>
    <message>
        <source>P&amp;revious Period</source>
        <translation>이전 기간(&amp;R)</translation>
    </message>
    <message>
        <source>Entry &amp;Details</source>
        <translation>기록 정보(&amp;D)</translation>
    </message>
    <message>
        <source>Mark &amp;As</source>
        <translation>다음으로 표시(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Income</source>
        <translation>수입(&amp;I)</translation>
    </message>
    <message>
        <source>&amp;Refund</source>
        <translation>환불(&amp;R)</translation>
    </message>
    <message>
        <source>Subtract the selected entries from the spending</source>
        <translation>선택한 기록을 지출에서 뺍니다</translation>
    </message>
    <message>
        <source>&amp;Spending</source>
        <translation>지출(&amp;S)</translation>
    </message>
    <message>
        <source>Add the selected entries to the spending</source>
        <translation>선택한 기록을 지출에 더합니다</translation>
    </message>
    <message>
        <source>Add P&amp;hone…</source>
        <translation>휴대전화 추가(&amp;H)…</translation>
    </message>
    <message>
        <source>Record entries in the browser of a phone</source>
        <translation>휴대전화 브라우저에서 기록을 입력합니다</translation>
    </message>
    <message>
        <source>De&amp;lete Account…</source>
        <translation>계정 삭제(&amp;L)…</translation>
    </message>
    <message>
        <source>Permanently delete this account and its entries from the server</source>
        <translation>이 계정과 기록을 서버에서 영구적으로 삭제합니다</translation>
    </message>
    <message>
        <source>List entries as due on a schedule, such as the rent</source>
        <translation>월세처럼 일정에 따라 추가할 기록을 표시합니다</translation>
    </message>
    <message>
        <source>Correct the &amp;Unit…</source>
        <translation>단위 정정(&amp;U)…</translation>
    </message>
    <message>
        <source>Current Period</source>
        <translation>현재 기간</translation>
    </message>
    <message>
        <source>&amp;Budgets by Label…</source>
        <translation>라벨별 예산(&amp;B)…</translation>
    </message>
    <message>
        <source>Limit the spending with a label, such as groceries</source>
        <translation>식료품 등 특정 라벨의 지출 한도를 설정합니다</translation>
    </message>
    <message>
        <source>Add Comp&amp;uter…</source>
        <translation>컴퓨터 추가(&amp;U)…</translation>
    </message>
    <message>
        <source>Show a link that signs in another computer</source>
        <translation>다른 컴퓨터에서 로그인할 링크 표시</translation>
    </message>
    <message>
        <source>Pau&amp;se Habit…</source>
        <translation>습관 일시 중지(&amp;S)…</translation>
    </message>
    <message>
        <source>Skip a range of days, or resume the habit</source>
        <translation>일정 기간을 건너뛰거나 습관을 재개합니다</translation>
    </message>
    <message>
        <source>S&amp;plit Payment…</source>
        <translation>결제 나누기(&amp;P)…</translation>
    </message>
    <message>
        <source>Divide the selected payment among several labels</source>
        <translation>선택한 결제를 여러 라벨로 나눕니다</translation>
    </message>
    <message>
        <source>&amp;Join as Same Payment</source>
        <translation>같은 결제로 합치기(&amp;J)</translation>
    </message>
    <message>
        <source>Keep one entry for a payment that the selected entries both record</source>
        <translation>같은 결제를 기록한 항목들을 하나의 기록으로 합칩니다</translation>
    </message>
    <message>
        <source>&amp;Transfer</source>
        <translation>이체(&amp;T)</translation>
    </message>
    <message>
        <source>Count the selected entries neither as spending nor as income</source>
        <translation>선택한 기록을 지출에도 수입에도 포함하지 않습니다</translation>
    </message>
    <message>
        <source>Rename &amp;Label…</source>
        <translation>라벨 이름 바꾸기(&amp;L)…</translation>
    </message>
    <message>
        <source>Rename a label in the whole tracker, or merge two labels</source>
        <translation>트래커 전체에서 라벨 이름을 바꾸거나 두 라벨을 병합합니다</translation>
    </message>
    <message>
        <source>Ad&amp;vance…</source>
        <translation>선납금(&amp;V)…</translation>
    </message>
    <message>
        <source>Compare the monthly payments with the cost</source>
        <translation>월 납부액과 비용 비교</translation>
    </message>
    <message>
        <source>Labels by &amp;Month</source>
        <translation>월별 라벨(&amp;M)</translation>
    </message>
    <message>
        <source>Show the spending of the year instead of the chart and the entries</source>
        <translation>차트와 기록 대신 한 해의 지출을 표시합니다</translation>
    </message>
</context>
<context>
    <name>MeterSubject</name>
    <message>
        <source>this month</source>
        <translation>이번 달</translation>
    </message>
    <message>
        <source>Suspect reading</source>
        <translation>의심스러운 지침</translation>
    </message>
    <message>
        <source>left out of the figures</source>
        <translation>통계에서 제외됨</translation>
    </message>
    <message>
        <source>Reading fell</source>
        <translation>검침값 감소</translation>
    </message>
    <message>
        <source>typo or replaced meter?</source>
        <translation>오타 또는 계량기 교체?</translation>
    </message>
    <message>
        <source>This month</source>
        <translation>이번 달</translation>
    </message>
    <message>
        <source>until %1</source>
        <translation>%1까지</translation>
    </message>
    <message>
        <source>Cost</source>
        <translation>비용</translation>
    </message>
    <message>
        <source>some prices are missing</source>
        <translation>일부 단가 없음</translation>
    </message>
    <message>
        <source>for this period</source>
        <translation>이 기간 기준</translation>
    </message>
    <message>
        <source>Estimate for %1</source>
        <translation>%1년 예상 비용</translation>
    </message>
    <message>
        <source>Cost: %1</source>
        <translation>요금: %1</translation>
    </message>
    <message>
        <source>%1 · last reading %2</source>
        <translation>%1 · 마지막 검침 %2</translation>
    </message>
    <message>
        <source>from last year’s readings</source>
        <translation>작년 지침 기준</translation>
    </message>
    <message>
        <source>Used</source>
        <translation>사용량</translation>
    </message>
    <message>
        <source>Fed in</source>
        <translation>역송량</translation>
    </message>
    <message>
        <source>%1 used</source>
        <translation>%1 사용</translation>
    </message>
    <message>
        <source>%1 fed in</source>
        <translation>%1 역송</translation>
    </message>
</context>
<context>
    <name>MoneySubject</name>
    <message>
        <source>Income</source>
        <translation>수입</translation>
    </message>
    <message>
        <source>Spending and budget</source>
        <translation>지출과 예산</translation>
    </message>
    <message>
        <source>Money</source>
        <translation>가계부</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>금액</translation>
    </message>
    <message>
        <source>Currency</source>
        <translation>통화</translation>
    </message>
    <message>
        <source>Budget per month</source>
        <translation>월 예산</translation>
    </message>
    <message>
        <source>Day on which your month starts</source>
        <translation>한 달이 시작되는 날</translation>
    </message>
    <message>
        <source>Spending</source>
        <translation>지출</translation>
    </message>
    <message>
        <source>%1 over</source>
        <translation>%1 초과</translation>
    </message>
    <message>
        <source>%1 left</source>
        <translation>%1 남음</translation>
    </message>
    <message>
        <source>%1 spent</source>
        <translation>%1 지출</translation>
    </message>
    <message>
        <source>%1 spent, %2 due</source>
        <translation>%1 지출, %2 예정</translation>
    </message>
    <message>
        <source>budget: %1</source>
        <translation>예산: %1</translation>
    </message>
    <message>
        <source>of %1, after due items</source>
        <translation>예산 %1, 예정 항목 반영</translation>
    </message>
    <message>
        <source>Over budget</source>
        <translation>예산 초과</translation>
    </message>
    <message>
        <source>Left</source>
        <translation>남은 금액</translation>
    </message>
    <message>
        <source>without refunds</source>
        <translation>환불 제외</translation>
    </message>
    <message>
        <source>Balance</source>
        <translation>수지</translation>
    </message>
    <message>
        <source>income less spending</source>
        <translation>수입에서 지출을 뺀 금액</translation>
    </message>
    <message>
        <source>“%1” does not name one currency. Enter its three-letter code, such as EUR or USD.</source>
        <translation>“%1”만으로는 통화를 알 수 없습니다. EUR, USD처럼 세 글자 코드를 입력하세요.</translation>
    </message>
    <message>
        <source>“%1” is not a day of the month. Enter a number from 1 to 31.</source>
        <translation>“%1”은(는) 올바른 날이 아닙니다. 1부터 31까지의 숫자를 입력하세요.</translation>
    </message>
</context>
<context>
    <name>MonthlySpendingText</name>
    <message>
        <source>In %1 for %2, compared with %3</source>
        <extracomment>A currency and two ranges of days</extracomment>
        <translation>단위: %1, 기간: %2, 비교 기간: %3</translation>
    </message>
    <message>
        <source>Spending</source>
        <translation>지출</translation>
    </message>
    <message>
        <source>No label</source>
        <translation>라벨 없음</translation>
    </message>
    <message>
        <source>to %1</source>
        <extracomment>The last day of a part of a year</extracomment>
        <translation>%1까지</translation>
    </message>
    <message>
        <source>Labels by Month</source>
        <translation>월별 라벨</translation>
    </message>
    <message>
        <source>Label</source>
        <translation>라벨</translation>
    </message>
</context>
<context>
    <name>MoodSubject</name>
    <message>
        <source>A rating and a note</source>
        <translation>평점과 메모</translation>
    </message>
    <message>
        <source>Mood</source>
        <translation>기분</translation>
    </message>
    <message>
        <source>Today</source>
        <translation>오늘</translation>
    </message>
    <message>
        <source>Awful</source>
        <translation>매우 나쁨</translation>
    </message>
    <message>
        <source>Bad</source>
        <translation>나쁨</translation>
    </message>
    <message>
        <source>Okay</source>
        <translation>보통</translation>
    </message>
    <message>
        <source>Good</source>
        <translation>좋음</translation>
    </message>
    <message>
        <source>Great</source>
        <translation>매우 좋음</translation>
    </message>
</context>
<context>
    <name>Notation</name>
    <message>
        <source>The number “%1” is ambiguous.</source>
        <translation>숫자 “%1”의 형식이 모호합니다.</translation>
    </message>
    <message>
        <source>1,234.5</source>
        <translation>1,234.5</translation>
    </message>
    <message>
        <source>1.234,5</source>
        <translation>1.234,5</translation>
    </message>
    <message>
        <source>The date “%1” is ambiguous.</source>
        <translation>날짜 “%1”의 형식이 모호합니다.</translation>
    </message>
    <message>
        <source>Day, Month, Year</source>
        <translation>일, 월, 연도</translation>
    </message>
    <message>
        <source>Month, Day, Year</source>
        <translation>월, 일, 연도</translation>
    </message>
    <message>
        <source>Year, Month, Day</source>
        <translation>연도, 월, 일</translation>
    </message>
    <message>
        <source>The dates have no year. In which year is the first row?</source>
        <translation>날짜에 연도가 없습니다. 첫 행은 몇 년입니까?</translation>
    </message>
</context>
<context>
    <name>NoteLimit</name>
    <message>
        <source>The entry of %1 is too long for “%2”, where a note can have %3 characters. Shorten the entry, or choose a journal.</source>
        <translation>%1 기록이 너무 깁니다. “%2”의 메모는 %3자까지 쓸 수 있습니다. 기록을 줄이거나 일기를 선택하세요.</translation>
    </message>
</context>
<context>
    <name>OtherSubject</name>
    <message>
        <source>Your own fields and units</source>
        <translation>필드와 단위를 직접 지정</translation>
    </message>
    <message>
        <source>Custom</source>
        <translation>사용자 지정</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>값</translation>
    </message>
</context>
<context>
    <name>PasswordError</name>
    <message>
        <source>The password must be between %L1 and %L2 characters long.</source>
        <translation>비밀번호는 %L1자 이상 %L2자 이하여야 합니다.</translation>
    </message>
    <message>
        <source>The passwords do not match. Enter the same password in both fields.</source>
        <translation>비밀번호가 일치하지 않습니다. 두 입력란에 같은 비밀번호를 입력하세요.</translation>
    </message>
</context>
<context>
    <name>PaymentReview</name>
    <message>
        <source>“%1” still counts, but may be the other side of a skipped transfer. If it is, mark it as a transfer.</source>
        <translation>“%1” 기록은 계속 집계되지만 건너뛴 이체의 반대쪽일 수 있습니다. 그렇다면 이체로 표시하세요.</translation>
    </message>
    <message>
        <source>Rows whose amount has left or reached another of your accounts: %L1. If these are transfers, neither side counts as spending or income.</source>
        <translation>같은 금액이 본인의 다른 계좌에서 나가거나 들어온 행: %L1개. 이체라면 양쪽 모두 지출이나 수입으로 집계되지 않습니다.</translation>
    </message>
    <message>
        <source>Confirm Transfers</source>
        <translation>이체 확정</translation>
    </message>
    <message>
        <source>Keep as Payments</source>
        <translation>결제로 유지</translation>
    </message>
    <message>
        <source>Rows that are skipped as transfers: %L1 sent, %L2 received.</source>
        <translation>이체로 건너뛰는 행: 출금 %L1개, 입금 %L2개.</translation>
    </message>
    <message>
        <source>No new row has the words “%1”, so none is skipped as a transfer.</source>
        <translation>“%1” 단어가 있는 새 행이 없어 이체로 건너뛰는 행이 없습니다.</translation>
    </message>
    <message>
        <source>Rows that keep the label of the file, although their payee had another label last time: %L1. To use your own labels, do not import the column of labels.</source>
        <translation>거래처의 지난번 라벨과 다르지만 파일의 라벨을 유지하는 행: %L1개. 직접 지정한 라벨을 사용하려면 라벨 열을 가져오지 마세요.</translation>
    </message>
</context>
<context>
    <name>Plausibility</name>
    <message>
        <source>%1 is below the previous reading, %2. Is it correct?</source>
        <translation>입력한 지침(%1)이 이전 지침(%2)보다 작습니다. 올바른 값입니까?</translation>
    </message>
    <message>
        <source>%1 is below the previous reading, %2. Was the meter replaced?</source>
        <translation>입력한 지침(%1)이 이전 지침(%2)보다 작습니다. 계량기를 교체했습니까?</translation>
    </message>
    <message>
        <source>%1 is above the next reading, %2. Is it correct?</source>
        <translation>입력한 지침(%1)이 다음 지침(%2)보다 큽니다. 올바른 값입니까?</translation>
    </message>
    <message>
        <source>%1 is far from the previous value, %2. Is it correct?</source>
        <translation>입력한 값(%1)이 이전 값(%2)과 크게 다릅니다. 올바른 값입니까?</translation>
    </message>
    <message>
        <source>%1 means far more consumption than usual since the previous reading, %2. Is it correct?</source>
        <translation>입력한 지침(%1)은 이전 지침(%2) 이후의 사용량이 평소보다 훨씬 많다는 뜻입니다. 올바른 값입니까?</translation>
    </message>
    <message>
        <source>The first value, %1, is below the second, %2. Are they in the right order?</source>
        <translation>첫 번째 값(%1)이 두 번째 값(%2)보다 작습니다. 순서가 맞습니까?</translation>
    </message>
    <message>
        <source>The date is more than a month in the future. Is it correct?</source>
        <translation>날짜가 한 달 넘게 미래입니다. 올바른 날짜입니까?</translation>
    </message>
    <message>
        <source>%1 is an unlikely value. Is it correct?</source>
        <translation>%1은(는) 흔하지 않은 값입니다. 맞습니까?</translation>
    </message>
    <message>
        <source>A payment of %1 is already recorded for %2. Is this another one?</source>
        <translation>%2에 %1 결제가 이미 기록되어 있습니다. 별개의 결제입니까?</translation>
    </message>
    <message>
        <source>The date is more than a century ago. Is it correct?</source>
        <translation>날짜가 100년 넘게 과거입니다. 올바른 날짜입니까?</translation>
    </message>
    <message>
        <source>This imported entry equals another one. Do both count?</source>
        <translation>가져온 이 기록과 똑같은 기록이 있습니다. 둘 다 집계할까요?</translation>
    </message>
    <message>
        <source>%1 is not the usual dose, %2. Is it correct?</source>
        <translation>%1은(는) 평소 복용량(%2)과 다릅니다. 맞나요?</translation>
    </message>
    <message>
        <source>This dose is already recorded (%1). Did you take another one?</source>
        <translation>이 복용은 이미 기록되어 있습니다(%1). 한 번 더 복용했나요?</translation>
    </message>
    <message>
        <source>This recurring entry is already recorded for %1. Is this another one?</source>
        <translation>이 반복 기록은 %1에 이미 기록되어 있습니다. 별개의 기록입니까?</translation>
    </message>
    <message>
        <source>Another entry for this payment has been deleted. Does the payment count?</source>
        <translation>이 결제의 다른 기록이 삭제되었습니다. 이 결제를 집계에 포함하시겠습니까?</translation>
    </message>
    <message>
        <source>A fill-up of %1 is already recorded for %2, so this one does not count. Is it another purchase?</source>
        <translation>%2에 %1 주유가 이미 기록되어 있어 이 기록은 집계되지 않습니다. 별도의 주유입니까?</translation>
    </message>
    <message>
        <source>Another device has added %1 to this transfer, so it counts now. Is that correct?</source>
        <translation>다른 기기에서 이 이체에 %1을(를) 추가하여 이제 합계에 포함됩니다. 맞나요?</translation>
    </message>
    <message>
        <source>This may be a transfer, with the %1 of %2 as its other side. Does it count?</source>
        <translation>이체일 수 있으며, %2의 %1이(가) 상대편 항목으로 보입니다. 합계에 포함할까요?</translation>
    </message>
</context>
<context>
    <name>ProblemText</name>
    <message>
        <source>Check both and try again.</source>
        <translation>입력 내용을 확인한 후 다시 시도하세요.</translation>
    </message>
    <message>
        <source>the session belongs to another account</source>
        <translation>다른 계정의 세션입니다</translation>
    </message>
    <message>
        <source>Check the server address.</source>
        <translation>서버 주소를 확인하세요.</translation>
    </message>
    <message>
        <source>the entry is too large</source>
        <translation>기록이 너무 큽니다</translation>
    </message>
    <message>
        <source>the response may have come from a proxy, a firewall or a network sign-in page</source>
        <translation>프록시, 방화벽 또는 네트워크 로그인 페이지의 응답일 수 있습니다</translation>
    </message>
    <message>
        <source>the server cannot be reached</source>
        <translation>서버에 연결할 수 없습니다</translation>
    </message>
    <message>
        <source>Correct the entry or discard the change.</source>
        <translation>기록을 수정하거나 변경 사항을 폐기하세요.</translation>
    </message>
    <message>
        <source>Retry the change. If it fails again, send it as new.</source>
        <translation>다시 시도하세요. 또 실패하면 새 요청으로 전송하세요.</translation>
    </message>
    <message>
        <source>Resolve the conflict.</source>
        <translation>충돌을 해결하세요.</translation>
    </message>
    <message>
        <source>To resume syncing, review the server certificate in the Account menu.</source>
        <translation>동기화를 재개하려면 계정 메뉴에서 서버 인증서를 확인하세요.</translation>
    </message>
    <message>
        <source>the request had no idempotency key</source>
        <translation>요청에 멱등성 키가 없습니다</translation>
    </message>
    <message>
        <source>the idempotency key is invalid</source>
        <translation>멱등성 키가 올바르지 않습니다</translation>
    </message>
    <message>
        <source>the request did not specify an account</source>
        <translation>요청에 계정이 지정되지 않았습니다</translation>
    </message>
    <message>
        <source>the request is malformed</source>
        <translation>요청 형식이 올바르지 않습니다</translation>
    </message>
    <message>
        <source>the entry data is malformed</source>
        <translation>기록 데이터 형식이 올바르지 않습니다</translation>
    </message>
    <message>
        <source>the sync cursor is invalid</source>
        <translation>동기화 커서가 올바르지 않습니다</translation>
    </message>
    <message>
        <source>the session is invalid</source>
        <translation>세션이 유효하지 않습니다</translation>
    </message>
    <message>
        <source>the session has expired</source>
        <translation>세션이 만료되었습니다</translation>
    </message>
    <message>
        <source>the username or password is incorrect</source>
        <translation>사용자 이름 또는 비밀번호가 올바르지 않습니다</translation>
    </message>
    <message>
        <source>this account does not have permission</source>
        <translation>이 계정에는 권한이 없습니다</translation>
    </message>
    <message>
        <source>Contact the server administrator and retry, or discard the change.</source>
        <translation>서버 관리자에게 문의한 후 다시 시도하거나 변경 사항을 폐기하세요.</translation>
    </message>
    <message>
        <source>Sign in to the account that owns these entries.</source>
        <translation>이 기록을 소유한 계정으로 로그인하세요.</translation>
    </message>
    <message>
        <source>registration is closed</source>
        <translation>신규 가입을 받지 않습니다</translation>
    </message>
    <message>
        <source>Ask the server administrator for an account.</source>
        <translation>서버 관리자에게 계정을 요청하세요.</translation>
    </message>
    <message>
        <source>the entry does not exist on the server</source>
        <translation>서버에 이 기록이 없습니다</translation>
    </message>
    <message>
        <source>the server has not received this change</source>
        <translation>서버가 이 변경 사항을 받지 못했습니다</translation>
    </message>
    <message>
        <source>the address was not found on the server</source>
        <translation>서버에서 주소를 찾을 수 없습니다</translation>
    </message>
    <message>
        <source>the server does not support this request</source>
        <translation>서버가 이 요청을 지원하지 않습니다</translation>
    </message>
    <message>
        <source>the request timed out</source>
        <translation>요청 시간이 초과되었습니다</translation>
    </message>
    <message>
        <source>another change used the same idempotency key</source>
        <translation>다른 변경 사항이 같은 멱등성 키를 사용했습니다</translation>
    </message>
    <message>
        <source>Send the change as new.</source>
        <translation>변경 사항을 새 요청으로 전송하세요.</translation>
    </message>
    <message>
        <source>this username is already taken</source>
        <translation>이미 사용 중인 사용자 이름입니다</translation>
    </message>
    <message>
        <source>Choose another username, or sign in.</source>
        <translation>다른 사용자 이름을 선택하거나 로그인하세요.</translation>
    </message>
    <message>
        <source>the server is still processing this change</source>
        <translation>서버가 아직 이 변경 사항을 처리 중입니다</translation>
    </message>
    <message>
        <source>the server has a different version of this entry</source>
        <translation>서버에 이 기록의 다른 버전이 있습니다</translation>
    </message>
    <message>
        <source>the entry was deleted on another device</source>
        <translation>다른 기기에서 기록이 삭제되었습니다</translation>
    </message>
    <message>
        <source>a full sync is required</source>
        <translation>전체 동기화가 필요합니다</translation>
    </message>
    <message>
        <source>the server has already applied this change</source>
        <translation>서버가 이미 이 변경 사항을 적용했습니다</translation>
    </message>
    <message>
        <source>the request URL is too long</source>
        <translation>요청 URL이 너무 깁니다</translation>
    </message>
    <message>
        <source>the server does not support this format</source>
        <translation>서버가 이 형식을 지원하지 않습니다</translation>
    </message>
    <message>
        <source>the request headers are too large</source>
        <translation>요청 헤더가 너무 큽니다</translation>
    </message>
    <message>
        <source>a value is invalid</source>
        <translation>올바르지 않은 값이 있습니다</translation>
    </message>
    <message>
        <source>an earlier change to this entry failed</source>
        <translation>이 기록의 이전 변경 사항이 실패했습니다</translation>
    </message>
    <message>
        <source>the request did not specify the entry version</source>
        <translation>요청에 기록 버전이 지정되지 않았습니다</translation>
    </message>
    <message>
        <source>the server is receiving too many requests</source>
        <translation>서버에 요청이 너무 많습니다</translation>
    </message>
    <message>
        <source>an internal server error occurred</source>
        <translation>내부 서버 오류가 발생했습니다</translation>
    </message>
    <message>
        <source>the server&apos;s storage is temporarily unavailable</source>
        <translation>서버 저장소를 일시적으로 사용할 수 없습니다</translation>
    </message>
    <message>
        <source>the server did not respond</source>
        <translation>서버가 응답하지 않습니다</translation>
    </message>
    <message>
        <source>the server certificate is not trusted</source>
        <translation>서버 인증서를 신뢰할 수 없습니다</translation>
    </message>
    <message>
        <source>the server certificate has changed</source>
        <translation>서버 인증서가 변경되었습니다</translation>
    </message>
    <message>
        <source>the database cannot be read</source>
        <translation>데이터베이스를 읽을 수 없습니다</translation>
    </message>
    <message>
        <source>Check that the data folder exists and is writable.</source>
        <translation>데이터 폴더가 있는지, 쓰기 권한이 있는지 확인하세요.</translation>
    </message>
    <message>
        <source>the attempt was interrupted on this device</source>
        <translation>이 기기에서 시도가 중단되었습니다</translation>
    </message>
    <message>
        <source>the server does not accept this kind of data</source>
        <translation>서버가 이 종류의 데이터를 받지 않습니다</translation>
    </message>
    <message>
        <source>the account has too many kinds of data</source>
        <translation>계정에 데이터 종류가 너무 많습니다</translation>
    </message>
    <message>
        <source>the server was restored from a backup</source>
        <translation>서버가 백업에서 복원되었습니다</translation>
    </message>
    <message>
        <source>the server lost this change</source>
        <translation>서버에서 이 변경 사항이 유실되었습니다</translation>
    </message>
    <message>
        <source>another device made a different change</source>
        <translation>다른 기기에서 다르게 변경했습니다</translation>
    </message>
    <message>
        <source>the server administrator has disabled the account</source>
        <translation>서버 관리자가 계정을 비활성화했습니다</translation>
    </message>
    <message>
        <source>Changes are kept on this device and will be sent after the account is enabled.</source>
        <translation>변경 사항은 이 기기에 보관되며 계정이 활성화되면 전송됩니다.</translation>
    </message>
    <message>
        <source>the server cannot be reached through the proxy</source>
        <translation>프록시를 통해 서버에 연결할 수 없습니다</translation>
    </message>
    <message>
        <source>Check the proxy settings of your system and the environment variables https_proxy and all_proxy.</source>
        <translation>시스템의 프록시 설정과 환경 변수 https_proxy, all_proxy를 확인하세요.</translation>
    </message>
    <message>
        <source>Install the latest version of %1.</source>
        <translation>최신 버전의 %1을 설치하세요.</translation>
    </message>
    <message>
        <source>To resume syncing, review the server certificate.</source>
        <translation>동기화를 재개하려면 서버 인증서를 확인하세요.</translation>
    </message>
    <message>
        <source>Check your connection and the server address. %1 retries automatically.</source>
        <translation>연결 상태와 서버 주소를 확인하세요. %1이 자동으로 다시 시도합니다.</translation>
    </message>
    <message>
        <source>Shorten the text or discard the change.</source>
        <translation>텍스트를 줄이거나 변경 사항을 폐기하세요.</translation>
    </message>
    <message>
        <source>this version of %1 is not compatible with the server</source>
        <translation>이 버전의 %1은 서버와 호환되지 않습니다</translation>
    </message>
    <message>
        <source>%1 repairs the differences automatically.</source>
        <translation>%1이 차이를 자동으로 복구합니다.</translation>
    </message>
    <message>
        <source>If this network requires a sign-in, complete it in a browser. %1 retries automatically.</source>
        <translation>이 네트워크에 로그인이 필요하면 브라우저에서 로그인하세요. %1이 자동으로 다시 시도합니다.</translation>
    </message>
    <message>
        <source>the link is incorrect or was revoked</source>
        <translation>링크가 올바르지 않거나 해지되었습니다</translation>
    </message>
    <message>
        <source>Ask the server administrator for a new link.</source>
        <translation>서버 관리자에게 새 링크를 요청하세요.</translation>
    </message>
    <message>
        <source>the link has expired</source>
        <translation>링크가 만료되었습니다</translation>
    </message>
    <message>
        <source>the link has already been used</source>
        <translation>이미 사용된 링크입니다</translation>
    </message>
    <message>
        <source>your storage on the server is full</source>
        <translation>서버의 저장 공간이 가득 찼습니다</translation>
    </message>
    <message>
        <source>Delete entries that you no longer need, or ask the server administrator for more space.</source>
        <translation>필요 없는 기록을 삭제하거나 서버 관리자에게 추가 공간을 요청하세요.</translation>
    </message>
    <message>
        <source>Update %1 and the server to the same major version. Unsent changes stay on this device.</source>
        <translation>%1 앱과 서버를 같은 주 버전으로 업데이트하세요. 보내지 않은 변경 사항은 이 기기에 남아 있습니다.</translation>
    </message>
    <message>
        <source>If the server has a new address, paste its link into Account &gt; Change Server Address.</source>
        <translation>서버 주소가 바뀌었다면 계정 &gt; 서버 주소 변경에 새 링크를 붙여 넣으세요.</translation>
    </message>
    <message>
        <source>no access token is available</source>
        <translation>사용할 수 있는 액세스 토큰이 없습니다</translation>
    </message>
    <message>
        <source>the server reported the error %1</source>
        <translation>서버가 %1 오류를 보고했습니다</translation>
    </message>
    <message>
        <source>Syncing failed: %1.</source>
        <translation>동기화 실패: %1.</translation>
    </message>
    <message>
        <source>the server does not accept such a long entry</source>
        <translation>서버가 이렇게 긴 기록을 받지 않습니다</translation>
    </message>
    <message>
        <source>The entry stays on this device, and is sent after the server has been updated.</source>
        <translation>기록은 이 기기에 보관되며, 서버가 업데이트되면 전송됩니다.</translation>
    </message>
</context>
<context>
    <name>ProfileCodec</name>
    <message>
        <source>The profile is invalid: %1. Correct it, or import without it.</source>
        <translation>프로필이 올바르지 않습니다: %1. 프로필을 고치거나 프로필 없이 가져오세요.</translation>
    </message>
    <message>
        <source>“%1” is unknown, missing or has a wrong value</source>
        <translation>“%1”을(를) 알 수 없거나, 빠졌거나, 값이 잘못되었습니다</translation>
    </message>
</context>
<context>
    <name>ProfileReader</name>
    <message>
        <source>Values are rounded to three decimal places, first in line %1. Rows affected: %L2.</source>
        <translation>값을 소수점 셋째 자리까지 반올림합니다(첫 위치: %1번째 줄). 해당 행: %L2개.</translation>
    </message>
    <message>
        <source>An unmatched quotation mark is read as text, first in line %1. Rows affected: %L2.</source>
        <translation>짝이 없는 따옴표는 텍스트로 읽습니다(첫 위치: %1번째 줄). 해당 행: %L2개.</translation>
    </message>
    <message>
        <source>Times in UTC are converted to local time.</source>
        <translation>UTC 시간은 현지 시간으로 변환됩니다.</translation>
    </message>
    <message>
        <source>It is unknown whether “%1” in the column “%2” means outgoing or incoming money.</source>
        <translation>“%2” 열의 “%1” 값이 출금인지 입금인지 알 수 없습니다.</translation>
    </message>
    <message>
        <source>Money Out</source>
        <translation>출금</translation>
    </message>
    <message>
        <source>Money In</source>
        <translation>입금</translation>
    </message>
    <message>
        <source>Skip These Rows</source>
        <translation>이 행 건너뛰기</translation>
    </message>
    <message>
        <source>Use Column as Note</source>
        <translation>열을 메모로 사용</translation>
    </message>
    <message>
        <source>Which number does “%1” in the column “%2” stand for?</source>
        <translation>“%2” 열의 “%1”은(는) 어떤 숫자를 뜻합니까?</translation>
    </message>
    <message>
        <source>No Value</source>
        <translation>값 없음</translation>
    </message>
    <message>
        <source>The amount in line %1 does not match the change of the balance: “%2”. Either the amount is wrong, or the file omits rows. Rows affected: %L3.</source>
        <translation>%1행의 금액이 잔액의 변화와 맞지 않습니다: “%2”. 금액이 잘못되었거나 파일에 빠진 행이 있습니다. 해당 행: %L3개.</translation>
    </message>
    <message>
        <source>Ignore the Balance</source>
        <translation>잔액 무시</translation>
    </message>
    <message>
        <source>Most payments are negative already, so the column “%1” would reverse them.</source>
        <translation>지출이 대부분 이미 음수이므로 “%1” 열을 적용하면 부호가 뒤집힙니다.</translation>
    </message>
    <message>
        <source>A time after midnight that follows an evening is read as the next day.</source>
        <translation>저녁 기록 다음에 오는 자정 이후의 시각은 다음 날로 읽습니다.</translation>
    </message>
    <message>
        <source>The number “%1” in line %2 has another decimal separator than most of the file.</source>
        <translation>%2번째 줄의 숫자 “%1”은(는) 파일의 다른 숫자와 소수 구분 기호가 다릅니다.</translation>
    </message>
    <message>
        <source>Read Both Separators</source>
        <translation>두 구분 기호 모두 읽기</translation>
    </message>
    <message>
        <source>Subtract “%1”</source>
        <translation>“%1” 빼기</translation>
    </message>
    <message>
        <source>Which time zone does “%1” stand for?</source>
        <translation>“%1”은(는) 어느 시간대입니까?</translation>
    </message>
</context>
<context>
    <name>ProfileSuggester</name>
    <message>
        <source>Amount</source>
        <translation>수량</translation>
    </message>
    <message>
        <source>Blood Pressure</source>
        <translation>혈압</translation>
    </message>
    <message>
        <source>Systolic</source>
        <translation>수축기</translation>
    </message>
    <message>
        <source>Diastolic</source>
        <translation>이완기</translation>
    </message>
    <message>
        <source>Pulse</source>
        <translation>맥박</translation>
    </message>
</context>
<context>
    <name>ReadingGrid</name>
    <message>
        <source>* has a note</source>
        <translation>* 메모 있음</translation>
    </message>
    <message>
        <source>Morning</source>
        <translation>아침</translation>
    </message>
    <message>
        <source>Afternoon</source>
        <translation>오후</translation>
    </message>
    <message>
        <source>Evening</source>
        <translation>저녁</translation>
    </message>
    <message>
        <source>Without a time</source>
        <translation>시각 없음</translation>
    </message>
    <message>
        <source>Readings</source>
        <translation>측정값</translation>
    </message>
    <message>
        <source>Day</source>
        <translation>날짜</translation>
    </message>
</context>
<context>
    <name>RecoveryFlow</name>
    <message>
        <source>Recovering entries…</source>
        <translation>기록을 복구하는 중…</translation>
    </message>
    <message>
        <source>Upgrading your data…</source>
        <translation>데이터를 업그레이드하는 중…</translation>
    </message>
</context>
<context>
    <name>RegisterSetup</name>
    <message>
        <source>Day</source>
        <translation>주간</translation>
    </message>
    <message>
        <source>Reading</source>
        <translation>지침</translation>
    </message>
    <message>
        <source>Night</source>
        <translation>야간</translation>
    </message>
    <message>
        <source>Feed-in</source>
        <translation>역송</translation>
    </message>
    <message>
        <source>One rate</source>
        <translation>단일 요금</translation>
    </message>
    <message>
        <source>Day and night</source>
        <translation>주간과 야간</translation>
    </message>
    <message>
        <source>One rate and feed-in</source>
        <translation>단일 요금과 역송</translation>
    </message>
    <message>
        <source>Day, night and feed-in</source>
        <translation>주간, 야간과 역송</translation>
    </message>
    <message>
        <source>The meter counts</source>
        <translation>계량 항목</translation>
    </message>
</context>
<context>
    <name>ReportDocument</name>
    <message>
        <source>The report could not be printed. Check the printer, or save a PDF instead.</source>
        <translation>보고서를 인쇄하지 못했습니다. 프린터를 확인하거나 PDF로 저장하세요.</translation>
    </message>
    <message>
        <source>Report</source>
        <translation>보고서</translation>
    </message>
    <message>
        <source>Created on %1</source>
        <translation>작성일: %1</translation>
    </message>
    <message>
        <source>Page %1 of %2</source>
        <translation>%1 / %2쪽</translation>
    </message>
    <message>
        <source>Comparison</source>
        <translation>비교</translation>
    </message>
    <message>
        <source>Label: %1</source>
        <translation>라벨: %1</translation>
    </message>
</context>
<context>
    <name>ReportLoader</name>
    <message>
        <source>A report can have at most %L1 entries. Choose a shorter period or fewer trackers.</source>
        <translation>보고서에는 기록을 %L1개까지 넣을 수 있습니다. 기간을 줄이거나 트래커를 더 적게 선택하세요.</translation>
    </message>
</context>
<context>
    <name>ReportTables</name>
    <message>
        <source>Values</source>
        <translation>값</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Readings</source>
        <translation>측정 횟수</translation>
    </message>
    <message>
        <source>Average</source>
        <translation>평균</translation>
    </message>
    <message>
        <source>Lowest</source>
        <translation>최저</translation>
    </message>
    <message>
        <source>Highest</source>
        <translation>최고</translation>
    </message>
    <message>
        <source>Below</source>
        <translation>미만</translation>
    </message>
    <message>
        <source>Within</source>
        <translation>범위 내</translation>
    </message>
    <message>
        <source>Above</source>
        <translation>초과</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>요약</translation>
    </message>
    <message>
        <source>Morning</source>
        <translation>아침</translation>
    </message>
    <message>
        <source>Afternoon</source>
        <translation>오후</translation>
    </message>
    <message>
        <source>Evening</source>
        <translation>저녁</translation>
    </message>
    <message>
        <source>Averages by Time of Day</source>
        <translation>시간대별 평균</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>시간</translation>
    </message>
    <message>
        <source>%1 (n = %2)</source>
        <extracomment>An average and the number of values, such as &quot;64 (n = 12)&quot;</extracomment>
        <translation>%1 (%2회)</translation>
    </message>
    <message>
        <source>Consumption</source>
        <translation>사용량</translation>
    </message>
    <message>
        <source>Totals</source>
        <translation>합계</translation>
    </message>
    <message>
        <source>Period</source>
        <translation>기간</translation>
    </message>
    <message>
        <source>Totals by Label</source>
        <translation>라벨별 합계</translation>
    </message>
    <message>
        <source>Label</source>
        <translation>라벨</translation>
    </message>
    <message>
        <source>Entries</source>
        <translation>기록</translation>
    </message>
    <message>
        <source>Share</source>
        <translation>비율</translation>
    </message>
    <message>
        <source>Date</source>
        <translation>날짜</translation>
    </message>
    <message>
        <source>%1, then new meter at %2</source>
        <translation>%1, 새 계량기 %2</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>메모</translation>
    </message>
    <message>
        <source>%1 (suspect)</source>
        <translation>%1(의심)</translation>
    </message>
    <message>
        <source>▲ above the limit   ▼ below the limit</source>
        <translation>▲ 상한 초과   ▼ 하한 미만</translation>
    </message>
    <message>
        <source>Range</source>
        <translation>범위</translation>
    </message>
    <message>
        <source>Cost</source>
        <translation>비용</translation>
    </message>
    <message>
        <source>Notes</source>
        <translation>메모</translation>
    </message>
</context>
<context>
    <name>RoleTitles</name>
    <message>
        <source>Do not import</source>
        <translation>가져오지 않음</translation>
    </message>
    <message>
        <source>Date</source>
        <translation>날짜</translation>
    </message>
    <message>
        <source>Time of day</source>
        <translation>시각</translation>
    </message>
    <message>
        <source>Time zone</source>
        <translation>시간대</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>값</translation>
    </message>
    <message>
        <source>Money out</source>
        <translation>출금</translation>
    </message>
    <message>
        <source>Money in</source>
        <translation>입금</translation>
    </message>
    <message>
        <source>Out or in</source>
        <translation>입출금 구분</translation>
    </message>
    <message>
        <source>Balance</source>
        <translation>잔액</translation>
    </message>
    <message>
        <source>Unit</source>
        <translation>단위</translation>
    </message>
    <message>
        <source>Tracker</source>
        <translation>트래커</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>메모</translation>
    </message>
    <message>
        <source>Year</source>
        <translation>연</translation>
    </message>
    <message>
        <source>Month</source>
        <translation>월</translation>
    </message>
    <message>
        <source>Day</source>
        <translation>일</translation>
    </message>
    <message>
        <source>Minute</source>
        <translation>분</translation>
    </message>
    <message>
        <source>AM or PM</source>
        <translation>오전 또는 오후</translation>
    </message>
    <message>
        <source>Row ID</source>
        <translation>행 ID</translation>
    </message>
    <message>
        <source>Account</source>
        <translation>계정</translation>
    </message>
    <message>
        <source>Payee</source>
        <translation>거래처</translation>
    </message>
</context>
<context>
    <name>RowFigureText</name>
    <message>
        <source>%1 since last</source>
        <extracomment>The column for the rise of a meter, whose name is %1</extracomment>
        <translation>%1 증가량</translation>
    </message>
    <message>
        <source>Fed in</source>
        <translation>역송량</translation>
    </message>
    <message>
        <source>Used</source>
        <translation>사용량</translation>
    </message>
    <message>
        <source>%1 used</source>
        <translation>%1 사용</translation>
    </message>
</context>
<context>
    <name>RowMatcher</name>
    <message>
        <source>%1 Rows that resemble an existing entry: %L2.</source>
        <translation>%1 기존 기록과 비슷한 행: %L2개.</translation>
    </message>
    <message>
        <source>Update Entries</source>
        <translation>기록 업데이트</translation>
    </message>
    <message>
        <source>Keep Both</source>
        <translation>둘 다 유지</translation>
    </message>
    <message>
        <source>Skip These Rows</source>
        <translation>이 행 건너뛰기</translation>
    </message>
    <message>
        <source>The file has no pair %1. Preview the import to see the pairs.</source>
        <translation>파일에 %1번 짝이 없습니다. 가져오기 미리 보기에서 짝을 확인하세요.</translation>
    </message>
    <message>
        <source>Rows that are probably recorded or due already: %L1. Each pair becomes one entry with the amount of its row.</source>
        <translation>이미 기록되었거나 예정된 것으로 보이는 행: %L1개. 각 짝은 행의 금액을 가진 기록 하나가 됩니다.</translation>
    </message>
    <message>
        <source>Confirm Pairs</source>
        <translation>짝 확정</translation>
    </message>
    <message>
        <source>The file has no row %1. Preview the import to see the rows.</source>
        <translation>파일에 %1번 행이 없습니다. 가져오기를 미리 보고 행을 확인하세요.</translation>
    </message>
    <message>
        <source>Row %1 is not a payment, so it cannot be a transfer.</source>
        <translation>%1번 행은 결제가 아니므로 이체가 될 수 없습니다.</translation>
    </message>
    <message>
        <source>Row %1 has an entry already, which stays as it is.</source>
        <translation>%1번 행은 이미 기록이 있으며 그대로 유지됩니다.</translation>
    </message>
</context>
<context>
    <name>SaveFile</name>
    <message>
        <source>&amp;Replace</source>
        <translation>바꾸기(&amp;R)</translation>
    </message>
    <message>
        <source>“%1” already exists. Replace it?</source>
        <translation>“%1” 파일이 이미 있습니다. 바꾸시겠습니까?</translation>
    </message>
</context>
<context>
    <name>Scenario</name>
    <message>
        <source>The server has stored the entry.</source>
        <translation>서버가 기록을 저장했습니다.</translation>
    </message>
    <message>
        <source>The server recognizes the key and replays its response.</source>
        <translation>서버가 키를 인식하고 저장된 응답을 재전송합니다.</translation>
    </message>
    <message>
        <source>The network goes down, and three entries are saved.</source>
        <translation>네트워크가 끊긴 상태에서 기록 세 개를 저장합니다.</translation>
    </message>
    <message>
        <source>The window reports the outage, and all three entries wait in the queue.</source>
        <translation>창에 연결 끊김이 표시되고 세 기록이 모두 대기열에 남아 있습니다.</translation>
    </message>
    <message>
        <source>The network comes back.</source>
        <translation>네트워크가 복구됩니다.</translation>
    </message>
    <message>
        <source>The queue drains.</source>
        <translation>대기열의 작업이 모두 전송됩니다.</translation>
    </message>
    <message>
        <source>An entry is saved while syncing is paused.</source>
        <translation>동기화를 일시 중지한 상태에서 기록을 저장합니다.</translation>
    </message>
    <message>
        <source>The request is sent, and its response is lost.</source>
        <translation>요청을 전송하지만 응답이 유실됩니다.</translation>
    </message>
    <message>
        <source>The client does not know whether the entry has arrived.</source>
        <translation>클라이언트는 기록이 도착했는지 알 수 없습니다.</translation>
    </message>
    <message>
        <source>The client retries with the same idempotency key.</source>
        <translation>클라이언트가 같은 멱등성 키로 재시도합니다.</translation>
    </message>
    <message>
        <source>An entry is saved. Another process sends it and waits for the response.</source>
        <translation>기록을 저장합니다. 다른 프로세스가 기록을 전송하고 응답을 기다립니다.</translation>
    </message>
    <message>
        <source>The process is killed.</source>
        <translation>프로세스를 강제 종료합니다.</translation>
    </message>
    <message>
        <source>The operation is still leased by the dead process.</source>
        <translation>종료된 프로세스가 아직 작업을 점유하고 있습니다.</translation>
    </message>
    <message>
        <source>Syncing resumes, reclaims the lease and retries.</source>
        <translation>동기화를 재개하여 점유를 회수하고 재시도합니다.</translation>
    </message>
    <message>
        <source>An entry is saved, and the network delivers its request twice at once.</source>
        <translation>기록을 저장하고, 네트워크가 그 요청을 동시에 두 번 전달합니다.</translation>
    </message>
    <message>
        <source>The server executes exactly one of the requests.</source>
        <translation>서버가 요청 중 정확히 하나만 실행합니다.</translation>
    </message>
    <message>
        <source>An entry is saved and synced.</source>
        <translation>기록을 저장하고 동기화합니다.</translation>
    </message>
    <message>
        <source>A faulty client sends the same key with the value 99.9.</source>
        <translation>결함이 있는 클라이언트가 같은 키로 값 99.9를 전송합니다.</translation>
    </message>
    <message>
        <source>The server responds with 409 IDEMPOTENCY_KEY_REUSED.</source>
        <translation>서버가 409 IDEMPOTENCY_KEY_REUSED로 응답합니다.</translation>
    </message>
    <message>
        <source>An entry is saved, and the response is 429 with Retry-After: 2.</source>
        <translation>기록을 저장하고, Retry-After: 2가 포함된 429 응답을 받습니다.</translation>
    </message>
    <message>
        <source>The client retries by itself.</source>
        <translation>클라이언트가 자동으로 재시도합니다.</translation>
    </message>
    <message>
        <source>The client has waited for at least 2 seconds.</source>
        <translation>클라이언트가 2초 이상 기다렸습니다.</translation>
    </message>
    <message>
        <source>An entry with the value 724 is saved, and the response is 422.</source>
        <translation>값이 724인 기록을 저장하고 422 응답을 받습니다.</translation>
    </message>
    <message>
        <source>The entry is kept and shows an error.</source>
        <translation>기록이 유지되고 오류가 표시됩니다.</translation>
    </message>
    <message>
        <source>The user corrects the value to 72.4.</source>
        <translation>사용자가 값을 72.4로 수정합니다.</translation>
    </message>
    <message>
        <source>The correction is sent with a new key.</source>
        <translation>수정 사항이 새 키로 전송됩니다.</translation>
    </message>
    <message>
        <source>An entry is saved, and the response is 401 TOKEN_EXPIRED.</source>
        <translation>기록을 저장하고 401 TOKEN_EXPIRED 응답을 받습니다.</translation>
    </message>
    <message>
        <source>The client refreshes its tokens once.</source>
        <translation>클라이언트가 토큰을 한 번 갱신합니다.</translation>
    </message>
    <message>
        <source>An entry is saved, and the response to its request does not arrive.</source>
        <translation>기록을 저장하지만 요청에 대한 응답이 오지 않습니다.</translation>
    </message>
    <message>
        <source>The user signs out, and another user signs in.</source>
        <translation>사용자가 로그아웃하고 다른 사용자가 로그인합니다.</translation>
    </message>
    <message>
        <source>The other account has no entries, here or on the server.</source>
        <translation>다른 계정에는 이 기기와 서버 모두에 기록이 없습니다.</translation>
    </message>
    <message>
        <source>The first user signs in again, and the client retries.</source>
        <translation>첫 번째 사용자가 다시 로그인하고 클라이언트가 재시도합니다.</translation>
    </message>
    <message>
        <source>This device changes the value to 73.5 while paused. Another device syncs 71.9.</source>
        <translation>이 기기는 일시 중지 상태에서 값을 73.5로 바꿉니다. 다른 기기는 71.9를 동기화합니다.</translation>
    </message>
    <message>
        <source>Syncing resumes.</source>
        <translation>동기화를 재개합니다.</translation>
    </message>
    <message>
        <source>The entry is in conflict.</source>
        <translation>기록이 충돌 상태입니다.</translation>
    </message>
    <message>
        <source>The server has refused to overwrite the newer version.</source>
        <translation>서버가 더 새로운 버전을 덮어쓰는 요청을 거부했습니다.</translation>
    </message>
    <message>
        <source>The user keeps the value of this device.</source>
        <translation>사용자가 이 기기의 값을 유지합니다.</translation>
    </message>
    <message>
        <source>One entry is synced before a backup of the server, and one after it.</source>
        <translation>서버 백업 전과 후에 기록을 하나씩 동기화합니다.</translation>
    </message>
    <message>
        <source>The server is restored from the backup.</source>
        <translation>서버를 백업에서 복원합니다.</translation>
    </message>
    <message>
        <source>The server has lost the second entry.</source>
        <translation>서버에서 두 번째 기록이 사라졌습니다.</translation>
    </message>
    <message>
        <source>The client detects the rollback and uploads the lost entry again.</source>
        <translation>클라이언트가 롤백을 감지하고 사라진 기록을 다시 업로드합니다.</translation>
    </message>
    <message>
        <source>Offline and reconnect</source>
        <translation>오프라인과 재연결</translation>
    </message>
    <message>
        <source>Three entries are saved without a network. They wait in the queue, and sync when the network comes back.</source>
        <translation>네트워크 없이 기록 세 개를 저장합니다. 기록은 대기열에 남아 있다가 네트워크가 복구되면 동기화됩니다.</translation>
    </message>
    <message>
        <source>Lost response and replay</source>
        <translation>응답 유실과 재전송</translation>
    </message>
    <message>
        <source>The server stores an entry, but its response is lost. The retry has the same key, so the server replays the response and creates no duplicate.</source>
        <translation>서버가 기록을 저장하지만 응답이 유실됩니다. 재시도의 키가 같으므로 서버는 응답을 재전송하고 중복을 만들지 않습니다.</translation>
    </message>
    <message>
        <source>Crash while sending</source>
        <translation>전송 중 비정상 종료</translation>
    </message>
    <message>
        <source>A process is killed after the server has stored its entry. The client reclaims the lease and retries, and the server replays the response.</source>
        <translation>서버가 기록을 저장한 후 프로세스가 강제 종료됩니다. 클라이언트는 점유를 회수하여 재시도하고 서버는 응답을 재전송합니다.</translation>
    </message>
    <message>
        <source>Same key twice at once</source>
        <translation>같은 키를 동시에 두 번 전송</translation>
    </message>
    <message>
        <source>The server receives two copies of a request at once. It executes one, and responds to the other with a replay or with 409 OPERATION_IN_PROGRESS.</source>
        <translation>서버가 같은 요청 두 개를 동시에 받습니다. 하나는 실행하고, 다른 하나에는 저장된 응답 또는 409 OPERATION_IN_PROGRESS로 응답합니다.</translation>
    </message>
    <message>
        <source>Same key with another payload</source>
        <translation>같은 키로 다른 내용 전송</translation>
    </message>
    <message>
        <source>A used idempotency key is sent with another value. The server rejects the request and keeps the original entry.</source>
        <translation>이미 사용한 멱등성 키를 다른 값과 함께 전송합니다. 서버는 요청을 거부하고 원래 기록을 유지합니다.</translation>
    </message>
    <message>
        <source>429 with Retry-After</source>
        <translation>Retry-After가 있는 429</translation>
    </message>
    <message>
        <source>A request is rejected with 429. The client waits as long as Retry-After demands, and then retries.</source>
        <translation>요청이 429로 거부됩니다. 클라이언트는 Retry-After에 지정된 시간만큼 기다린 후 재시도합니다.</translation>
    </message>
    <message>
        <source>Rejection and correction</source>
        <translation>거부와 수정</translation>
    </message>
    <message>
        <source>An entry is rejected permanently. The client keeps it and does not retry. A correction replaces the rejected operation.</source>
        <translation>기록이 영구적으로 거부됩니다. 클라이언트는 기록을 유지하고 재시도하지 않습니다. 수정 사항이 거부된 작업을 대체합니다.</translation>
    </message>
    <message>
        <source>Expired token</source>
        <translation>만료된 토큰</translation>
    </message>
    <message>
        <source>A request is rejected with 401. The client refreshes its tokens and retries without asking the user.</source>
        <translation>요청이 401로 거부됩니다. 클라이언트는 사용자에게 묻지 않고 토큰을 갱신한 후 재시도합니다.</translation>
    </message>
    <message>
        <source>Sign-out while sending</source>
        <translation>전송 중 로그아웃</translation>
    </message>
    <message>
        <source>The user signs out while a request is in flight. The entry never appears in another account, and is confirmed after the next sign-in.</source>
        <translation>요청을 전송하는 중에 사용자가 로그아웃합니다. 기록은 다른 계정에 표시되지 않으며 다음 로그인 후에 확인됩니다.</translation>
    </message>
    <message>
        <source>Edit conflict</source>
        <translation>편집 충돌</translation>
    </message>
    <message>
        <source>Two devices change the same value. The later request is rejected with 412, and the user chooses which value to keep.</source>
        <translation>두 기기가 같은 값을 변경합니다. 나중 요청은 412로 거부되고 사용자가 유지할 값을 선택합니다.</translation>
    </message>
    <message>
        <source>Server rollback</source>
        <translation>서버 롤백</translation>
    </message>
    <message>
        <source>The server is restored from a backup that lacks a synced entry. The client notices the loss and uploads the entry again.</source>
        <translation>동기화된 기록이 없는 백업에서 서버를 복원합니다. 클라이언트는 손실을 감지하고 기록을 다시 업로드합니다.</translation>
    </message>
    <message>
        <source>The scenario has passed.</source>
        <translation>시나리오를 통과했습니다.</translation>
    </message>
    <message>
        <source>The scenario has failed. %1</source>
        <translation>시나리오가 실패했습니다. %1</translation>
    </message>
    <message>
        <source>The scenario was stopped.</source>
        <translation>시나리오가 중지되었습니다.</translation>
    </message>
    <message>
        <source>Scenarios start their own server, which needs Linux. On Windows, sign in to a server and inject faults in the Sync Inspector instead.</source>
        <translation>시나리오는 자체 서버를 시작하므로 Linux가 필요합니다. Windows에서는 서버에 로그인한 후 동기화 검사기에서 장애를 주입하세요.</translation>
    </message>
</context>
<context>
    <name>ScheduleText</name>
    <message>
        <source>Monthly on day %1</source>
        <translation>매월 %1일</translation>
    </message>
    <message numerus="yes">
        <source>Every %n month(s) on day %1</source>
        <translation>
            <numerusform>%n개월마다 %1일</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Every %n week(s) on %1</source>
        <translation>
            <numerusform>%n주마다 %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Every day</source>
        <translation>매일</translation>
    </message>
</context>
<context>
    <name>SeriesChecker</name>
    <message>
        <source>Line %1 has the number %2, but “%3” is either checked or not.</source>
        <translation>%1행의 숫자는 %2이지만 “%3”에는 체크 여부만 기록할 수 있습니다.</translation>
    </message>
    <message>
        <source>Skip Numbers Other Than 0 and 1</source>
        <translation>0과 1 이외의 숫자 건너뛰기</translation>
    </message>
    <message>
        <source>Line %1 has the rating %2, but the scale of “%3” has whole numbers from 1 to %4. Does the file use another scale?</source>
        <translation>%1행의 평점은 %2이지만 “%3”의 척도는 1부터 %4까지의 정수입니다. 파일이 다른 척도를 사용합니까?</translation>
    </message>
    <message>
        <source>Skip Ratings Outside the Scale</source>
        <translation>척도를 벗어난 평점 건너뛰기</translation>
    </message>
    <message>
        <source>The tracker “%1” already has many values of “%2”.</source>
        <translation>트래커 “%1”에 “%2”의 값이 이미 많이 있습니다.</translation>
    </message>
    <message>
        <source>Import Into “%1”</source>
        <translation>“%1”(으)로 가져오기</translation>
    </message>
    <message>
        <source>Import Anyway</source>
        <translation>그래도 가져오기</translation>
    </message>
    <message>
        <source>The values do not fit the tracker “%1”. %2</source>
        <translation>값이 트래커 “%1”과(와) 맞지 않습니다. %2</translation>
    </message>
    <message>
        <source>The File Has %1</source>
        <translation>파일의 단위는 %1</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>%1행: %2</translation>
    </message>
</context>
<context>
    <name>SetupEditor</name>
    <message>
        <source>%1 is unusual. Is it correct?</source>
        <translation>%1은(는) 흔치 않은 값입니다. 맞습니까?</translation>
    </message>
    <message>
        <source>Has this changed today, or was the previous value wrong?</source>
        <translation>오늘부터 바뀐 값입니까, 아니면 이전 값이 잘못되었습니까?</translation>
    </message>
    <message>
        <source>“%1” is not a duration. Enter hours and minutes, such as 7:30.</source>
        <translation>“%1”은(는) 시간으로 읽을 수 없습니다. 7:30처럼 시간과 분을 입력하세요.</translation>
    </message>
    <message>
        <source>“%1” is not a positive number. Enter a number, such as %2.</source>
        <translation>“%1”은(는) 양수가 아닙니다. %2처럼 숫자를 입력하세요.</translation>
    </message>
    <message>
        <source>The name is too long. Shorten it to %1 characters.</source>
        <translation>이름이 너무 깁니다. %1자 이하로 줄이세요.</translation>
    </message>
    <message>
        <source>“%1” is not a time. Enter times such as %2.</source>
        <translation>“%1”은(는) 시각이 아닙니다. %2처럼 입력하세요.</translation>
    </message>
    <message>
        <source>Enter at most %1 times.</source>
        <translation>시각은 %1개까지 입력할 수 있습니다.</translation>
    </message>
    <message>
        <source>“%1” can mean %2 or %3. Enter one of them.</source>
        <translation>“%1”은(는) %2 또는 %3일 수 있습니다. 둘 중 하나를 입력하세요.</translation>
    </message>
    <message>
        <source>Unit</source>
        <translation>단위</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>이름</translation>
    </message>
    <message>
        <source>Remind me at</source>
        <translation>알림 시각</translation>
    </message>
</context>
<context>
    <name>SleepSubject</name>
    <message>
        <source>Duration</source>
        <translation>시간</translation>
    </message>
    <message>
        <source>Hours per night</source>
        <translation>하룻밤 수면 시간</translation>
    </message>
    <message>
        <source>Sleep</source>
        <translation>수면</translation>
    </message>
    <message>
        <source>Goal per night</source>
        <translation>하룻밤 목표</translation>
    </message>
    <message>
        <source>Today</source>
        <translation>오늘</translation>
    </message>
    <message>
        <source>Last night</source>
        <translation>지난밤</translation>
    </message>
    <message>
        <source>A night has at most 24 hours. Enter hours and minutes, such as 7:30.</source>
        <translation>하루 수면은 24시간을 넘을 수 없습니다. 7:30처럼 시간과 분을 입력하세요.</translation>
    </message>
    <message>
        <source>Two nights begin on %1, so that day shows their sum. If the file has the times of waking, choose that column for the date.</source>
        <translation>%1에 두 번의 밤잠이 시작되므로 그날에는 합계가 표시됩니다. 파일에 기상 시각이 있으면 그 열을 날짜로 선택하십시오.</translation>
    </message>
</context>
<context>
    <name>SplitPayment</name>
    <message>
        <source>The typed entries cannot be parts of one payment. Select other entries.</source>
        <translation>직접 입력한 기록들은 한 결제의 항목이 될 수 없습니다. 다른 기록을 선택하세요.</translation>
    </message>
    <message>
        <source>Only spending or a refund can be split. Enter its whole amount, or remove the parts.</source>
        <translation>지출이나 환불만 나눌 수 있습니다. 전체 금액을 입력하거나 항목을 지우세요.</translation>
    </message>
    <message>
        <source>A payment can have at most %1 parts.</source>
        <translation>한 결제는 최대 %1개 항목으로 나눌 수 있습니다.</translation>
    </message>
    <message>
        <source>A label can have at most %1 characters.</source>
        <translation>라벨은 최대 %1자까지 입력할 수 있습니다.</translation>
    </message>
    <message>
        <source>Enter the amount of this part. Only one part can take the rest.</source>
        <translation>이 항목의 금액을 입력하세요. 나머지는 한 항목에만 배정할 수 있습니다.</translation>
    </message>
    <message>
        <source>The parts add up to %1, which is %2 less than the payment. Correct an amount, or add a part for the rest.</source>
        <translation>항목의 합계가 %1(으)로, 결제 금액보다 %2 적습니다. 금액을 고치거나 나머지 항목을 추가하세요.</translation>
    </message>
    <message>
        <source>The parts add up to %1, which is %2 more than the payment. Correct an amount.</source>
        <translation>항목의 합계가 %1(으)로, 결제 금액보다 %2 많습니다. 금액을 고치세요.</translation>
    </message>
    <message>
        <source>no label</source>
        <translation>라벨 없음</translation>
    </message>
    <message>
        <source>Select two payments of one tracker.</source>
        <translation>한 트래커의 결제 두 건을 선택하세요.</translation>
    </message>
    <message>
        <source>One payment was sent, and the other was received. If they are the two sides of a transfer, mark both as a transfer.</source>
        <translation>하나는 보낸 돈이고 다른 하나는 받은 돈입니다. 한 이체의 양쪽이라면 둘 다 이체로 표시하세요.</translation>
    </message>
    <message>
        <source>Select two payments, or one imported payment and its typed parts.</source>
        <translation>결제 두 건을 선택하거나, 가져온 결제 한 건과 직접 입력한 그 항목들을 선택하세요.</translation>
    </message>
    <message>
        <source>The notes are too long for one entry. Shorten one of them.</source>
        <translation>메모가 한 기록에 담기에 너무 깁니다. 하나를 줄이세요.</translation>
    </message>
</context>
<context>
    <name>Subject</name>
    <message>
        <source>Health</source>
        <translation>건강</translation>
    </message>
    <message>
        <source>Daily Life</source>
        <translation>일상</translation>
    </message>
    <message>
        <source>Money and Home</source>
        <translation>돈과 살림</translation>
    </message>
    <message>
        <source>Anything Else</source>
        <translation>그 밖의 것</translation>
    </message>
</context>
<context>
    <name>SyncBadge</name>
    <message>
        <source>Sending</source>
        <translation>전송 중</translation>
    </message>
    <message>
        <source>Will retry</source>
        <translation>재시도 예정</translation>
    </message>
    <message>
        <source>Needs attention</source>
        <translation>조치 필요</translation>
    </message>
    <message>
        <source>Conflict</source>
        <translation>충돌</translation>
    </message>
    <message>
        <source>Pending</source>
        <translation>대기 중</translation>
    </message>
    <message>
        <source>Awaiting response</source>
        <translation>응답 대기 중</translation>
    </message>
    <message>
        <source>On this device</source>
        <translation>이 기기에만 있음</translation>
    </message>
    <message>
        <source>Retry in %1 s</source>
        <translation>%1초 후 재시도</translation>
    </message>
    <message>
        <source>Retry at %1</source>
        <translation>%1에 재시도</translation>
    </message>
    <message>
        <source>The entry is synced.</source>
        <translation>기록이 동기화되었습니다.</translation>
    </message>
    <message>
        <source>The change is saved on this device and is waiting to be sent.</source>
        <translation>변경 사항이 이 기기에 저장되었으며 전송 대기 중입니다.</translation>
    </message>
    <message>
        <source>The change is being sent.</source>
        <translation>변경 사항을 전송하고 있습니다.</translation>
    </message>
    <message>
        <source>The server has not confirmed the change yet. Retrying does not create a duplicate.</source>
        <translation>서버가 아직 변경 사항을 확인하지 않았습니다. 다시 시도해도 중복되지 않습니다.</translation>
    </message>
    <message>
        <source>The change will be sent again.</source>
        <translation>변경 사항을 다시 전송할 예정입니다.</translation>
    </message>
    <message>
        <source>The entry conflicts with the version on the server.</source>
        <translation>기록이 서버 버전과 충돌합니다.</translation>
    </message>
    <message>
        <source>The entry is stored only on this device because it was created without an account.</source>
        <translation>계정 없이 만든 기록이므로 이 기기에만 저장됩니다.</translation>
    </message>
    <message>
        <source>you are working offline</source>
        <translation>오프라인으로 작업 중입니다</translation>
    </message>
    <message>
        <source>Turn off Work Offline to resume syncing.</source>
        <translation>동기화를 재개하려면 ‘오프라인으로 작업’을 끄세요.</translation>
    </message>
    <message>
        <source>you need to sign in again</source>
        <translation>다시 로그인해야 합니다</translation>
    </message>
    <message>
        <source>the server requested a delay</source>
        <translation>서버가 대기를 요청했습니다</translation>
    </message>
    <message>
        <source>The server rejected the change: %1.</source>
        <translation>서버가 변경 사항을 거부했습니다. %1.</translation>
    </message>
    <message>
        <source>Not syncing: %1.</source>
        <translation>동기화가 중지되었습니다. %1.</translation>
    </message>
    <message>
        <source>Last error: %1.</source>
        <translation>마지막 오류: %1.</translation>
    </message>
    <message>
        <source>The change could not be synced: %1.</source>
        <translation>변경 사항을 동기화하지 못했습니다. %1.</translation>
    </message>
    <message>
        <source>The entry was deleted, but the server has it again after a restore from a backup.</source>
        <translation>삭제한 항목이지만 서버가 백업에서 복원되면서 서버에 다시 생겼습니다.</translation>
    </message>
    <message>
        <source>The server no longer has the version that this device synced, possibly because it was restored from a backup.</source>
        <translation>이 기기가 동기화한 버전이 더 이상 서버에 없습니다. 서버가 백업에서 복원되었을 수 있습니다.</translation>
    </message>
    <message>
        <source>Resolve the conflict.</source>
        <translation>충돌을 해결하세요.</translation>
    </message>
    <message>
        <source>The restore may have been meant to bring it back. Choose whether to delete the entry again or keep it.</source>
        <translation>이 기록을 되살리려고 복원했을 수도 있습니다. 기록을 다시 삭제할지 유지할지 선택하세요.</translation>
    </message>
    <message>
        <source>syncing is paused in the Sync Inspector</source>
        <translation>동기화 검사기에서 동기화를 일시 중지했습니다</translation>
    </message>
    <message>
        <source>Click Step or Resume.</source>
        <translation>한 단계 또는 재개를 클릭하세요.</translation>
    </message>
    <message>
        <source>the keychain is locked</source>
        <translation>키체인이 잠겨 있습니다</translation>
    </message>
    <message>
        <source>The change was made by a newer version of %1.</source>
        <translation>더 새로운 버전의 %1에서 만든 변경 사항입니다.</translation>
    </message>
    <message>
        <source>The discarded or replaced change may have reached the server. %1 will check with the server.</source>
        <translation>폐기했거나 대체한 변경 사항이 서버에 전달되었을 수 있습니다. %1이 서버에 확인할 예정입니다.</translation>
    </message>
    <message>
        <source>The change has been failing for a day or longer. %1 keeps retrying.</source>
        <translation>변경 사항 전송이 하루 이상 실패하고 있습니다. %1이 계속 다시 시도합니다.</translation>
    </message>
    <message>
        <source>Outdated</source>
        <translation>이전 버전</translation>
    </message>
    <message>
        <source>Install the latest version of %1.</source>
        <translation>최신 버전의 %1을 설치하세요.</translation>
    </message>
    <message>
        <source>The server has a newer version of the entry, which this device cannot read.</source>
        <translation>서버에 이 기기에서 읽을 수 없는 더 새로운 버전의 기록이 있습니다.</translation>
    </message>
    <message>
        <source>The entry refers to a record that is missing or cannot be synced.</source>
        <translation>이 기록이 참조하는 레코드가 없거나 동기화할 수 없습니다.</translation>
    </message>
    <message>
        <source>Correct or restore that record, or choose another one.</source>
        <translation>해당 레코드를 수정 또는 복원하거나 다른 레코드를 선택하세요.</translation>
    </message>
</context>
<context>
    <name>TableMapper</name>
    <message>
        <source>Import Into New Tracker “%1”</source>
        <translation>새 트래커 “%1”(으)로 가져오기</translation>
    </message>
    <message>
        <source>Several trackers have received files with these columns.</source>
        <translation>같은 열이 있는 파일을 가져온 트래커가 여러 개입니다.</translation>
    </message>
    <message>
        <source>The column “%1” was last imported in %2, but no entry has that unit now.</source>
        <translation>“%1” 열을 지난번에는 %2 단위로 가져왔지만 지금은 그 단위의 기록이 없습니다.</translation>
    </message>
    <message>
        <source>The File Has %1</source>
        <translation>파일의 단위는 %1</translation>
    </message>
    <message>
        <source>Several trackers fit “%1”.</source>
        <translation>“%1”에 맞는 트래커가 여러 개입니다.</translation>
    </message>
    <message>
        <source>No column with values was found.</source>
        <translation>값이 있는 열을 찾지 못했습니다.</translation>
    </message>
    <message>
        <source>The profile does not describe the numbers in the column “%1”.</source>
        <translation>프로필에 “%1” 열의 숫자에 대한 설명이 없습니다.</translation>
    </message>
    <message>
        <source>These columns are not imported: %1.</source>
        <translation>다음 열은 가져오지 않습니다: %1.</translation>
    </message>
    <message>
        <source>A row without a date gets the date of the row above.</source>
        <translation>날짜가 없는 행에는 윗행의 날짜를 적용합니다.</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>시간</translation>
    </message>
    <message>
        <source>The settings for the column “%1” have no effect, because it fills no field.</source>
        <translation>“%1” 열은 어떤 필드도 채우지 않으므로 이 열의 설정은 적용되지 않습니다.</translation>
    </message>
    <message>
        <source>“%1” is the time from the column “%2” to the column “%3”.</source>
        <translation>“%1”은(는) “%2” 열부터 “%3” 열까지의 시간입니다.</translation>
    </message>
    <message>
        <source>“%1” is the product of the columns “%2” and “%3”.</source>
        <translation>“%1”은(는) “%2” 열과 “%3” 열의 곱입니다.</translation>
    </message>
    <message>
        <source>Import as Journal</source>
        <translation>일기로 가져오기</translation>
    </message>
    <message>
        <source>The column “%1” is the start of “%2”, and each entry gets the time of its end.</source>
        <translation>“%1” 열은 “%2”의 시작 시각이며, 각 기록에는 끝난 시각이 저장됩니다.</translation>
    </message>
    <message>
        <source>Use Separate Trackers</source>
        <translation>별도 트래커 사용</translation>
    </message>
    <message>
        <source>Keep as Notes</source>
        <translation>메모로 유지</translation>
    </message>
    <message>
        <source>The Opposite of “%1”</source>
        <translation>“%1”의 반대</translation>
    </message>
    <message>
        <source>Which currency does “%1” stand for?</source>
        <translation>“%1”은(는) 어느 통화입니까?</translation>
    </message>
    <message>
        <source>Another One</source>
        <translation>다른 통화</translation>
    </message>
    <message>
        <source>The column “%1” has texts such as “%2”. Does each need its own tracker?</source>
        <translation>“%1” 열에 “%2” 같은 텍스트가 있습니다. 각각 별도의 트래커가 필요합니까?</translation>
    </message>
    <message>
        <source>Choose the meaning of a yes in the column “%1” (%2).</source>
        <translation>“%1” 열(%2)에서 예가 뜻하는 것을 선택하세요.</translation>
    </message>
    <message>
        <source>Line %1 has 0 in the column “%2”. Does that mean that nothing was measured?</source>
        <translation>%1번째 줄의 “%2” 열이 0입니다. 측정하지 않았다는 뜻입니까?</translation>
    </message>
    <message>
        <source>Not Measured</source>
        <translation>측정 안 함</translation>
    </message>
    <message>
        <source>Count as 0</source>
        <translation>0으로 계산</translation>
    </message>
</context>
<context>
    <name>TimeText</name>
    <message>
        <source>%1 s</source>
        <translation>%1초</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1분</translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation>%1시간</translation>
    </message>
    <message>
        <source>%1 d</source>
        <translation>%1일</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1ms</translation>
    </message>
    <message>
        <source>The next attempt starts shortly.</source>
        <translation>곧 다시 시도합니다.</translation>
    </message>
    <message>
        <source>The next attempt is in %1, at %2.</source>
        <translation>%1 후(%2)에 다시 시도합니다.</translation>
    </message>
    <message>
        <source>The next attempt is in %1 s.</source>
        <translation>%1초 후에 다시 시도합니다.</translation>
    </message>
</context>
<context>
    <name>Tracker</name>
    <message>
        <source>Unknown Tracker</source>
        <translation>알 수 없는 트래커</translation>
    </message>
</context>
<context>
    <name>TrackerMapping</name>
    <message>
        <source>The entries are already in “%1”. Choose another tracker.</source>
        <translation>기록이 이미 “%1”에 있습니다. 다른 트래커를 선택하세요.</translation>
    </message>
    <message>
        <source>Two fields are assigned to “%1”. Choose another field for one of them.</source>
        <translation>두 필드가 “%1”에 지정되었습니다. 그중 하나에는 다른 필드를 선택하세요.</translation>
    </message>
    <message>
        <source>“%1” cannot become “%2”, because their units or kinds differ. Choose another tracker or field.</source>
        <translation>단위나 종류가 달라서 “%1”을(를) “%2”(으)로 옮길 수 없습니다. 다른 트래커나 필드를 선택하세요.</translation>
    </message>
    <message>
        <source>Specify whether spending is positive or negative in “%1”.</source>
        <translation>“%1”에서 지출이 양수인지 음수인지 지정하세요.</translation>
    </message>
    <message>
        <source>“%1” would have too many fields. Remove some fields first.</source>
        <translation>“%1”의 필드가 너무 많아집니다. 먼저 필드를 몇 개 제거하세요.</translation>
    </message>
    <message>
        <source>An entry has a value for which “%1” has no field. Sync, then try again.</source>
        <translation>“%1”에 해당 필드가 없는 값이 기록에 있습니다. 동기화한 후 다시 시도하세요.</translation>
    </message>
</context>
<context>
    <name>TrackerMerge</name>
    <message>
        <source>%1 from %2</source>
        <extracomment>A setting and its first day</extracomment>
        <translation>%2부터 %1</translation>
    </message>
    <message>
        <source>at least %1</source>
        <translation>%1 이상</translation>
    </message>
    <message>
        <source>at most %1</source>
        <translation>%1 이하</translation>
    </message>
    <message>
        <source>none</source>
        <translation>없음</translation>
    </message>
    <message>
        <source>per day</source>
        <translation>하루 기준</translation>
    </message>
    <message>
        <source>per week</source>
        <translation>매주</translation>
    </message>
    <message>
        <source>per month</source>
        <translation>월 기준</translation>
    </message>
    <message>
        <source>Target for %1</source>
        <translation>%1 목표 범위</translation>
    </message>
    <message>
        <source>Goal for %1</source>
        <translation>%1 목표</translation>
    </message>
    <message>
        <source>Prices for %1</source>
        <translation>%1 요금</translation>
    </message>
    <message>
        <source>%1 and %2 per day</source>
        <translation>%1, 하루 %2</translation>
    </message>
    <message>
        <source>%1 and %2 per month</source>
        <translation>%1, 매월 %2</translation>
    </message>
    <message>
        <source>Unit of the sensor “%1”</source>
        <translation>“%1” 센서의 단위</translation>
    </message>
    <message>
        <source>Reminder</source>
        <translation>알림</translation>
    </message>
    <message>
        <source>First day of the month</source>
        <translation>한 달의 시작일</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>그룹</translation>
    </message>
    <message>
        <source>Name on reports</source>
        <translation>보고서에 표시할 이름</translation>
    </message>
    <message>
        <source>Default value</source>
        <translation>기본값</translation>
    </message>
    <message>
        <source>Recurring entry</source>
        <translation>반복 기록</translation>
    </message>
    <message>
        <source>Budget for “%1”</source>
        <translation>“%1” 예산</translation>
    </message>
</context>
<context>
    <name>TrackerRecord</name>
    <message>
        <source>duration</source>
        <translation>시간 형식</translation>
    </message>
    <message>
        <source>check mark</source>
        <translation>체크 표시</translation>
    </message>
    <message>
        <source>rating from 1 to %1</source>
        <translation>1~%1 평점</translation>
    </message>
    <message numerus="yes">
        <source>%n decimal place(s)</source>
        <translation>
            <numerusform>소수점 이하 %n자리</numerusform>
        </translation>
    </message>
    <message>
        <source>spending is positive</source>
        <translation>지출은 양수</translation>
    </message>
    <message>
        <source>spending is negative</source>
        <translation>지출은 음수</translation>
    </message>
    <message>
        <source>can run backward</source>
        <translation>역회전 가능</translation>
    </message>
    <message>
        <source>income</source>
        <translation>수입</translation>
    </message>
    <message>
        <source>removed</source>
        <translation>제거됨</translation>
    </message>
    <message>
        <source>Daily target</source>
        <translation>일간 목표</translation>
    </message>
    <message>
        <source>Weekly target</source>
        <translation>주간 목표</translation>
    </message>
    <message>
        <source>Monthly target</source>
        <translation>월간 목표</translation>
    </message>
    <message>
        <source>Active</source>
        <translation>사용 중</translation>
    </message>
    <message>
        <source>Archived</source>
        <translation>보관됨</translation>
    </message>
    <message>
        <source>Deleted</source>
        <translation>삭제됨</translation>
    </message>
    <message>
        <source>Merged into “%1”</source>
        <translation>“%1”에 병합됨</translation>
    </message>
    <message>
        <source>%1 per day</source>
        <translation>하루 %1</translation>
    </message>
    <message>
        <source>%1 per month</source>
        <translation>월 %1</translation>
    </message>
    <message>
        <source>%1 per %2</source>
        <translation>%2당 %1</translation>
    </message>
    <message>
        <source>None</source>
        <translation>없음</translation>
    </message>
    <message>
        <source>Measurement</source>
        <translation>측정값</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>금액</translation>
    </message>
    <message>
        <source>Meter</source>
        <translation>계량기</translation>
    </message>
    <message>
        <source>Daily total</source>
        <translation>일일 합계</translation>
    </message>
    <message>
        <source>Gray</source>
        <translation>회색</translation>
    </message>
    <message>
        <source>Red</source>
        <translation>빨강</translation>
    </message>
    <message>
        <source>Orange</source>
        <translation>주황</translation>
    </message>
    <message>
        <source>Yellow</source>
        <translation>노랑</translation>
    </message>
    <message>
        <source>Green</source>
        <translation>초록</translation>
    </message>
    <message>
        <source>Teal</source>
        <translation>청록</translation>
    </message>
    <message>
        <source>Cyan</source>
        <translation>하늘색</translation>
    </message>
    <message>
        <source>Blue</source>
        <translation>파랑</translation>
    </message>
    <message>
        <source>Purple</source>
        <translation>보라</translation>
    </message>
    <message>
        <source>Pink</source>
        <translation>분홍</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>예</translation>
    </message>
    <message>
        <source>No</source>
        <translation>아니요</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>이름</translation>
    </message>
    <message>
        <source>Color</source>
        <translation>색상</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>종류</translation>
    </message>
    <message>
        <source>Fields</source>
        <translation>필드</translation>
    </message>
    <message>
        <source>Calculated fields</source>
        <translation>계산 필드</translation>
    </message>
    <message>
        <source>Period</source>
        <translation>기간</translation>
    </message>
    <message>
        <source>First day of a month</source>
        <translation>월 시작일</translation>
    </message>
    <message>
        <source>Default value</source>
        <translation>기본값</translation>
    </message>
    <message>
        <source>Reminder</source>
        <translation>알림</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>그룹</translation>
    </message>
    <message>
        <source>Position in the sidebar</source>
        <translation>사이드바 내 위치</translation>
    </message>
    <message>
        <source>Name on reports</source>
        <translation>보고서에 표시할 이름</translation>
    </message>
    <message>
        <source>State</source>
        <translation>상태</translation>
    </message>
    <message>
        <source>Kept apart from</source>
        <translation>병합하지 않을 트래커</translation>
    </message>
    <message>
        <source>Day</source>
        <translation>일</translation>
    </message>
    <message>
        <source>Week</source>
        <translation>주</translation>
    </message>
    <message>
        <source>Month</source>
        <translation>월</translation>
    </message>
    <message>
        <source>By name</source>
        <translation>이름순</translation>
    </message>
    <message>
        <source>Moved by hand</source>
        <translation>직접 이동함</translation>
    </message>
    <message>
        <source>Unit</source>
        <translation>단위</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>형식</translation>
    </message>
    <message>
        <source>Removed</source>
        <translation>제거됨</translation>
    </message>
    <message>
        <source>Can run backward</source>
        <translation>역회전 가능</translation>
    </message>
    <message>
        <source>Sign of spending</source>
        <translation>지출의 부호</translation>
    </message>
    <message>
        <source>Income</source>
        <translation>수입</translation>
    </message>
    <message>
        <source>Formula</source>
        <translation>수식</translation>
    </message>
    <message>
        <source>Position</source>
        <translation>위치</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Target</source>
        <translation>목표</translation>
    </message>
    <message>
        <source>Price</source>
        <translation>단가</translation>
    </message>
    <message>
        <source>Skipped day</source>
        <translation>건너뛴 날</translation>
    </message>
    <message>
        <source>Goal</source>
        <translation>목표</translation>
    </message>
    <message>
        <source>Constant</source>
        <translation>상수</translation>
    </message>
    <message>
        <source>Sensor unit</source>
        <translation>센서 단위</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>설정</translation>
    </message>
    <message>
        <source>copied by a merge</source>
        <translation>병합으로 복사됨</translation>
    </message>
    <message>
        <source>Template</source>
        <translation>템플릿</translation>
    </message>
    <message>
        <source>Setup is pending</source>
        <translation>설정 대기 중</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>시작일</translation>
    </message>
    <message>
        <source>Budget for “%1”</source>
        <translation>“%1” 예산</translation>
    </message>
    <message>
        <source>New name of the label “%1”</source>
        <translation>“%1” 라벨의 새 이름</translation>
    </message>
</context>
<context>
    <name>UtilitySubject</name>
    <message>
        <source>Meter readings and cost</source>
        <translation>검침값과 요금</translation>
    </message>
    <message>
        <source>Reading</source>
        <translation>지침</translation>
    </message>
    <message>
        <source>kWh per %1, if billed in kWh</source>
        <translation>%1당 kWh(kWh로 청구되는 경우)</translation>
    </message>
    <message>
        <source>Price per %1</source>
        <translation>%1당 요금</translation>
    </message>
    <message>
        <source>This meter does not count a volume. Leave this answer empty.</source>
        <translation>이 계량기는 부피를 재지 않습니다. 이 칸은 비워 두세요.</translation>
    </message>
    <message>
        <source>Enter the price as a number, such as %1.</source>
        <translation>요금을 %1처럼 숫자로 입력하세요.</translation>
    </message>
    <message>
        <source>Electricity</source>
        <translation>전기</translation>
    </message>
    <message>
        <source>Gas</source>
        <translation>가스</translation>
    </message>
    <message>
        <source>Water</source>
        <translation>수도</translation>
    </message>
    <message>
        <source>Night price per %1</source>
        <translation>%1당 야간 요금</translation>
    </message>
    <message>
        <source>Credit per %1 fed in</source>
        <translation>역송 %1당 보상금</translation>
    </message>
</context>
<context>
    <name>ValueText</name>
    <message>
        <source>%1 h</source>
        <translation>%1시간</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1분</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1초</translation>
    </message>
    <message>
        <source>Refund of %1</source>
        <translation>%1 환불</translation>
    </message>
    <message>
        <source>%1 (incoming transfer)</source>
        <translation>%1 (받은 이체)</translation>
    </message>
    <message>
        <source>%1 (outgoing transfer)</source>
        <translation>%1 (보낸 이체)</translation>
    </message>
</context>
<context>
    <name>Version2Export</name>
    <message>
        <source>The file has no unit for “%1”, which has had several units.</source>
        <translation>“%1” 필드는 여러 단위를 사용한 적이 있는데 파일에 단위가 없습니다.</translation>
    </message>
</context>
<context>
    <name>Version2File</name>
    <message>
        <source>The file %1 cannot be read. Check its name and its permissions.</source>
        <translation>%1 파일을 읽을 수 없습니다. 이름과 권한을 확인하세요.</translation>
    </message>
    <message>
        <source>The file %1 cannot be copied to the data folder. Free up space and try again.</source>
        <translation>%1 파일을 데이터 폴더로 복사할 수 없습니다. 공간을 확보한 후 다시 시도하세요.</translation>
    </message>
    <message>
        <source>The file %1 is not from Daybook 0.1, 1.0 or 2.0, and was not modified. Restore it if it is a later backup. Otherwise, open it with the version that wrote it, or move it away.</source>
        <translation>%1 파일은 Daybook 0.1, 1.0 또는 2.0의 파일이 아니며 변경되지 않았습니다. 이후 버전의 백업이면 복원하세요. 그렇지 않으면 파일을 만든 버전으로 열거나 다른 곳으로 옮기세요.</translation>
    </message>
    <message>
        <source>The file %1 is in use. Quit the earlier version of Daybook and try again.</source>
        <translation>%1 파일이 사용 중입니다. 이전 버전의 Daybook을 종료한 후 다시 시도하세요.</translation>
    </message>
    <message>
        <source>The file %1 is damaged or is not a Daybook database, and was not modified. Recover it with the version that wrote it, or move it away and restore a backup or snapshot.</source>
        <translation>%1 파일이 손상되었거나 Daybook 데이터베이스가 아니며 변경되지 않았습니다. 파일을 만든 버전으로 복구하거나, 다른 곳으로 옮긴 후 백업이나 스냅샷을 복원하세요.</translation>
    </message>
</context>
<context>
    <name>WeightSubject</name>
    <message>
        <source>Trend, goal and BMI</source>
        <translation>추세, 목표, BMI</translation>
    </message>
    <message>
        <source>Weight</source>
        <translation>체중</translation>
    </message>
    <message>
        <source>Height, for the BMI</source>
        <translation>키(BMI 계산용)</translation>
    </message>
    <message>
        <source>Goal</source>
        <translation>목표</translation>
    </message>
    <message>
        <source>at the latest reading</source>
        <translation>최근 측정 기준</translation>
    </message>
    <message>
        <source>%1 in a week</source>
        <translation>일주일 동안 %1</translation>
    </message>
    <message>
        <source>“%1” is not a height. Enter it like 175 cm or 5&apos;9&quot;.</source>
        <translation>“%1”은(는) 키로 읽을 수 없습니다. 175 cm 또는 5&apos;9&quot;처럼 입력하세요.</translation>
    </message>
    <message>
        <source>Height</source>
        <translation>키</translation>
    </message>
    <message>
        <source>BMI</source>
        <translation>BMI</translation>
    </message>
</context>
<context>
    <name>XmlReader</name>
    <message>
        <source>Entities are not allowed.</source>
        <translation>엔터티는 허용되지 않습니다.</translation>
    </message>
    <message>
        <source>The XML data is incomplete or invalid: %1 Export or download the file again.</source>
        <translation>XML 데이터가 불완전하거나 올바르지 않습니다: %1 파일을 다시 내보내거나 내려받으세요.</translation>
    </message>
</context>
<context>
    <name>ZipArchive</name>
    <message>
        <source>the archive is damaged</source>
        <translation>압축 파일이 손상됨</translation>
    </message>
    <message>
        <source>The archive or workbook is incomplete or damaged (%1). Export or download it again.</source>
        <translation>압축 파일 또는 통합 문서가 불완전하거나 손상되었습니다(%1). 다시 내보내거나 내려받으세요.</translation>
    </message>
    <message>
        <source>The archive is encrypted. Extract it with its password, and import the extracted files.</source>
        <translation>압축 파일이 암호화되어 있습니다. 암호로 압축을 푼 다음 그 파일을 가져오세요.</translation>
    </message>
    <message>
        <source>The path “%1” leads out of the archive, so the archive is unsafe. Export it again.</source>
        <translation>경로 “%1”이(가) 압축 파일 밖을 가리키므로 안전하지 않습니다. 다시 내보내세요.</translation>
    </message>
    <message>
        <source>The archive expands to an implausible size. If you trust it, extract it and import the extracted files.</source>
        <translation>압축을 풀면 크기가 비정상적으로 커집니다. 신뢰할 수 있는 파일이면 압축을 푼 다음 그 파일을 가져오세요.</translation>
    </message>
</context>
<context>
    <name>daybook::AboutDialog</name>
    <message>
        <source>Daybook %1</source>
        <translation>Daybook %1</translation>
    </message>
    <message>
        <source>Track measurements and expenses, online or offline.</source>
        <translation>온라인에서도 오프라인에서도 측정값과 지출을 기록하세요.</translation>
    </message>
    <message>
        <source>Copyright:</source>
        <translation>저작권:</translation>
    </message>
    <message>
        <source>© 2026 The Daybook authors</source>
        <translation>© 2026 The Daybook authors</translation>
    </message>
    <message>
        <source>License:</source>
        <translation>라이선스:</translation>
    </message>
    <message>
        <source>Qt version:</source>
        <translation>Qt 버전:</translation>
    </message>
    <message>
        <source>System:</source>
        <translation>시스템:</translation>
    </message>
    <message>
        <source>&amp;Data folder:</source>
        <translation>데이터 폴더(&amp;D):</translation>
    </message>
    <message>
        <source>License</source>
        <translation>라이선스</translation>
    </message>
    <message>
        <source>Components</source>
        <translation>구성 요소</translation>
    </message>
    <message>
        <source>Component</source>
        <translation>구성 요소</translation>
    </message>
    <message>
        <source>Purpose</source>
        <translation>용도</translation>
    </message>
    <message>
        <source>User interface, network</source>
        <translation>사용자 인터페이스, 네트워크</translation>
    </message>
    <message>
        <source>LGPL-3 or GPL-2</source>
        <translation>LGPL-3 또는 GPL-2</translation>
    </message>
    <message>
        <source>Qt translations</source>
        <translation>Qt 번역</translation>
    </message>
    <message>
        <source>Standard dialogs</source>
        <translation>표준 대화 상자</translation>
    </message>
    <message>
        <source>GPL-3 with Qt exception 1.0</source>
        <translation>GPL-3(Qt 예외 1.0 포함)</translation>
    </message>
    <message>
        <source>Session storage</source>
        <translation>세션 저장</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>데이터베이스</translation>
    </message>
    <message>
        <source>Public domain</source>
        <translation>퍼블릭 도메인</translation>
    </message>
    <message>
        <source>JSON parsing</source>
        <translation>JSON 구문 분석</translation>
    </message>
    <message>
        <source>Encrypted connections</source>
        <translation>암호화된 연결</translation>
    </message>
    <message>
        <source>About Daybook</source>
        <translation>Daybook 정보</translation>
    </message>
    <message>
        <source>About</source>
        <translation>정보</translation>
    </message>
    <message>
        <source>Copy &amp;Version Information</source>
        <translation>버전 정보 복사(&amp;V)</translation>
    </message>
    <message>
        <source>Copy the versions for a bug report</source>
        <translation>버그 보고에 사용할 버전 정보를 복사합니다</translation>
    </message>
    <message>
        <source>The version information was copied.</source>
        <translation>버전 정보를 복사했습니다.</translation>
    </message>
    <message>
        <source>Encoding detection</source>
        <translation>인코딩 감지</translation>
    </message>
    <message>
        <source>Archives and workbooks</source>
        <translation>압축 파일과 통합 문서</translation>
    </message>
    <message>
        <source>Calculated fields</source>
        <translation>계산 필드</translation>
    </message>
    <message>
        <source>QR codes</source>
        <translation>QR 코드</translation>
    </message>
</context>
<context>
    <name>daybook::AccountController</name>
    <message>
        <source>The server address is now %1.</source>
        <translation>서버 주소를 %1(으)로 변경했습니다.</translation>
    </message>
    <message>
        <source>The server address is now %1. The previous session is no longer used, but could not be removed from this device.</source>
        <translation>서버 주소를 %1(으)로 변경했습니다. 이전 세션은 더 이상 사용되지 않지만 이 기기에서 제거하지 못했습니다.</translation>
    </message>
    <message>
        <source>The previous session could not be removed from this device. Check that the keychain is unlocked, then restart Daybook to try again.</source>
        <translation>이 기기에서 이전 세션을 삭제하지 못했습니다. 키체인이 잠금 해제되어 있는지 확인한 후 Daybook을 다시 시작하세요.</translation>
    </message>
    <message>
        <source>The server did not confirm the sign-out, so the previous session may still be valid. To end it, sign in and choose Account &gt; Devices and API Tokens.</source>
        <translation>서버가 로그아웃을 확인하지 않아 이전 세션이 아직 유효할 수 있습니다. 세션을 끝내려면 로그인한 후 계정 &gt; 기기 및 API 토큰을 선택하세요.</translation>
    </message>
    <message>
        <source>Does this account replace “%1” at %2?</source>
        <translation>이 계정이 %2의 “%1” 계정을 대체합니까?</translation>
    </message>
    <message numerus="yes">
        <source>If that server lost its database, you can upload the %Ln entry(s) on this device to %1. Otherwise, cancel to keep the accounts separate.</source>
        <translation>
            <numerusform>해당 서버의 데이터베이스가 손실되었다면 이 기기의 기록 %Ln개를 %1에 업로드할 수 있습니다. 그렇지 않다면 취소하여 계정을 따로 유지하세요.</numerusform>
        </translation>
    </message>
    <message>
        <source>Upload Entries</source>
        <translation>기록 업로드</translation>
    </message>
    <message>
        <source>Another program changed the account, so the unsaved input was discarded.</source>
        <translation>다른 프로그램에서 계정을 변경하여 저장하지 않은 입력이 사라졌습니다.</translation>
    </message>
    <message>
        <source>This device has data of an earlier account “%1” at %2. Choose Account &gt; Switch Account to see how to upload or export it.</source>
        <translation>이 기기에 %2의 이전 계정 “%1”의 데이터가 있습니다. 업로드하거나 내보내는 방법을 보려면 계정 &gt; 계정 전환을 선택하세요.</translation>
    </message>
    <message>
        <source>Moving entries into the account…</source>
        <translation>기록을 계정으로 이동하는 중…</translation>
    </message>
    <message>
        <source>Discarding was stopped. The remaining changes are synced when you sign in again.</source>
        <translation>폐기를 중지했습니다. 남은 변경 사항은 다시 로그인하면 동기화됩니다.</translation>
    </message>
    <message>
        <source>Collecting the unsynced changes…</source>
        <translation>동기화되지 않은 변경 사항을 모으는 중…</translation>
    </message>
    <message>
        <source>Discarding the unsynced changes…</source>
        <translation>동기화되지 않은 변경 사항을 폐기하는 중…</translation>
    </message>
    <message>
        <source>Entries are still being moved into this account. Try again after the move has finished.</source>
        <translation>아직 기록을 이 계정으로 이동하고 있습니다. 이동이 끝난 후 다시 시도하세요.</translation>
    </message>
    <message>
        <source>The move was paused. To move the remaining entries now, choose Account &gt; Move Local Entries to Account.</source>
        <translation>이동을 일시 중지했습니다. 남은 기록을 지금 이동하려면 계정 &gt; 로컬 기록을 계정으로 이동을 선택하세요.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln imported duplicate(s) removed.</source>
        <translation>
            <numerusform>가져온 중복 기록 %Ln개를 제거했습니다.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::AddComputerDialog</name>
    <message>
        <source>Add Computer</source>
        <translation>컴퓨터 추가</translation>
    </message>
    <message>
        <source>On the other computer, choose Account &gt; Sign In, paste this link, and enter your password. The link contains no password, so you can send it by email.</source>
        <translation>다른 컴퓨터에서 계정 &gt; 로그인을 선택하고 이 링크를 붙여 넣은 후 비밀번호를 입력하세요. 링크에는 비밀번호가 없으므로 이메일로 보내도 됩니다.</translation>
    </message>
    <message>
        <source>Link</source>
        <translation>링크</translation>
    </message>
    <message>
        <source>This address works only on this computer. Start the server with “daybook-server serve --home”, and paste its link into Account &gt; Change Server Address.</source>
        <translation>이 주소는 이 컴퓨터에서만 사용할 수 있습니다. “daybook-server serve --home”으로 서버를 시작하고 그 링크를 계정 &gt; 서버 주소 변경에 붙여 넣으세요.</translation>
    </message>
    <message>
        <source>Copy &amp;Link</source>
        <translation>링크 복사(&amp;L)</translation>
    </message>
    <message>
        <source>The link was copied.</source>
        <translation>링크를 복사했습니다.</translation>
    </message>
</context>
<context>
    <name>daybook::AddPhoneDialog</name>
    <message>
        <source>Phone</source>
        <translation>휴대전화</translation>
    </message>
    <message>
        <source>&amp;All trackers, including future ones</source>
        <translation>앞으로 만들 트래커를 포함한 모든 트래커(&amp;A)</translation>
    </message>
    <message>
        <source>Add Phone</source>
        <translation>휴대전화 추가</translation>
    </message>
    <message>
        <source>Trackers</source>
        <translation>트래커</translation>
    </message>
    <message>
        <source>&amp;Name:</source>
        <translation>이름(&amp;N):</translation>
    </message>
    <message>
        <source>QR code with the link</source>
        <translation>링크가 담긴 QR 코드</translation>
    </message>
    <message>
        <source>&amp;Link:</source>
        <translation>링크(&amp;L):</translation>
    </message>
    <message>
        <source>Co&amp;de:</source>
        <translation>코드(&amp;D):</translation>
    </message>
    <message numerus="yes">
        <source>Scan the QR code with the phone’s camera. If you add the page to the home screen, open it from there and type the code. The code works once, within %n minute(s).</source>
        <translation>
            <numerusform>휴대전화 카메라로 QR 코드를 스캔하세요. 페이지를 홈 화면에 추가하는 경우 홈 화면에서 열고 코드를 입력하세요. 코드는 %n분 안에 한 번만 사용할 수 있습니다.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Open the link on the phone. If you add the page to the home screen, open it from there and type the code. The code works once, within %n minute(s).</source>
        <translation>
            <numerusform>휴대전화에서 링크를 여세요. 페이지를 홈 화면에 추가하는 경우 홈 화면에서 열고 코드를 입력하세요. 코드는 %n분 안에 한 번만 사용할 수 있습니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>Enter a name that identifies the phone.</source>
        <translation>휴대전화를 구분할 이름을 입력하세요.</translation>
    </message>
    <message>
        <source>Choose at least one tracker.</source>
        <translation>트래커를 하나 이상 선택하세요.</translation>
    </message>
    <message>
        <source>The server’s address works only on this computer. %1</source>
        <translation>이 서버 주소는 이 컴퓨터에서만 사용할 수 있습니다. %1</translation>
    </message>
    <message>
        <source>The server does not use HTTPS, so the page cannot start offline, and entries are sent unencrypted. %1</source>
        <translation>서버가 HTTPS를 사용하지 않아 페이지를 오프라인에서 시작할 수 없고 기록이 암호화되지 않은 채 전송됩니다. %1</translation>
    </message>
    <message>
        <source>A phone does not trust the server’s own certificate, so its browser warns, and the page cannot start offline. %1</source>
        <translation>휴대전화는 서버의 자체 인증서를 신뢰하지 않으므로 브라우저에 경고가 표시되고 페이지를 오프라인에서 시작할 수 없습니다. %1</translation>
    </message>
    <message>
        <source>Show &amp;figures and recent entries on the phone</source>
        <translation>휴대전화에 수치와 최근 기록 표시(&amp;F)</translation>
    </message>
    <message>
        <source>The code has expired. Choose Next to get a new one.</source>
        <translation>코드가 만료되었습니다. 새 코드를 받으려면 다음을 선택하세요.</translation>
    </message>
    <message>
        <source>A phone adds entries in its browser, also offline.</source>
        <translation>휴대전화는 브라우저에서 기록을 추가하며 오프라인에서도 작동합니다.</translation>
    </message>
    <message>
        <source>The phone can then read the cards of Today, the due items and the last 30 days of these trackers, from all devices. It can never read notes.</source>
        <translation>그러면 휴대전화가 모든 기기에서 입력한 이 트래커의 오늘 카드, 예정 항목, 최근 30일 기록을 읽을 수 있습니다. 메모는 읽을 수 없습니다.</translation>
    </message>
    <message>
        <source>Start the server with --home, or set its public-url. See “Phones” in the server guide.</source>
        <translation>서버를 --home으로 시작하거나 public-url을 설정하세요. 서버 안내서의 “Phones”를 참고하세요.</translation>
    </message>
    <message>
        <source>Ne&amp;xt</source>
        <translation>다음(&amp;X)</translation>
    </message>
</context>
<context>
    <name>daybook::AdvanceDialog</name>
    <message>
        <source>Advance</source>
        <translation>선납금</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>저장(&amp;S)</translation>
    </message>
    <message>
        <source>Each advance applies from its first payment until the next one. To remove an advance, clear it. The cost is complete only if the prices include the standing charge.</source>
        <translation>각 선납금은 첫 납부일부터 다음 선납금 전까지 적용됩니다. 선납금을 제거하려면 금액을 지우세요. 요금에 기본요금이 포함되어야 비용이 정확합니다.</translation>
    </message>
    <message>
        <source>From</source>
        <translation>시작일</translation>
    </message>
    <message>
        <source>Monthly advance</source>
        <translation>월 선납금</translation>
    </message>
    <message>
        <source>&amp;Add Advance</source>
        <translation>선납금 추가(&amp;A)</translation>
    </message>
    <message>
        <source>Add an advance from a later date</source>
        <translation>이후 날짜부터 적용할 선납금 추가</translation>
    </message>
    <message>
        <source>With fewer than 12 payments, the first months of the billing year have none.</source>
        <translation>납부 횟수가 12회보다 적으면 정산 연도의 처음 몇 달에는 납부가 없습니다.</translation>
    </message>
    <message>
        <source>&amp;Billing year starts:</source>
        <translation>정산 연도 시작일(&amp;B):</translation>
    </message>
    <message>
        <source>&amp;Payments per year:</source>
        <translation>연간 납부 횟수(&amp;P):</translation>
    </message>
    <message>
        <source>Without last year’s readings, a forecast needs the total from last year’s bill.</source>
        <translation>작년 지침이 없으면 예측에 작년 청구서의 총사용량이 필요합니다.</translation>
    </message>
    <message>
        <source>&amp;Used last year:</source>
        <translation>작년 사용량(&amp;U):</translation>
    </message>
    <message>
        <source>&amp;Fed in last year:</source>
        <translation>작년 역송량(&amp;F):</translation>
    </message>
    <message>
        <source>The start</source>
        <translation>처음부터</translation>
    </message>
    <message>
        <source>Enter the amount that you pay, without a minus sign.</source>
        <translation>납부하는 금액을 빼기 기호 없이 입력하세요.</translation>
    </message>
    <message>
        <source>Another advance starts on this day. Choose a different date.</source>
        <translation>이날 시작하는 다른 선납금이 있습니다. 다른 날짜를 선택하세요.</translation>
    </message>
    <message>
        <source>Enter the total without a minus sign.</source>
        <translation>총량을 빼기 기호 없이 입력하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::AttemptProxyModel</name>
    <message>
        <source>Operation ID: %1</source>
        <translation>작업 ID: %1</translation>
    </message>
    <message>
        <source>%1
Last error: %2</source>
        <translation>%1
마지막 오류: %2</translation>
    </message>
    <message>
        <source>Attempt %1. %2.</source>
        <translation>시도 %1. %2.</translation>
    </message>
</context>
<context>
    <name>daybook::AuthorityPage</name>
    <message>
        <source>QR code with the link to the certificate</source>
        <translation>인증서 링크가 담긴 QR 코드</translation>
    </message>
    <message>
        <source>First install this server’s certificate on the phone. It is valid only for this server, and for no other website. Skip this step if the phone already has it.</source>
        <translation>먼저 이 서버의 인증서를 휴대전화에 설치하세요. 이 인증서는 이 서버에만 유효하며 다른 웹사이트에는 유효하지 않습니다. 이미 설치되어 있으면 이 단계를 건너뛰세요.</translation>
    </message>
    <message>
        <source>1. Open the link on the phone. Continue past the browser’s warning, and download the file.</source>
        <translation>1. 휴대전화에서 링크를 여세요. 브라우저 경고가 나타나면 계속 진행하여 파일을 다운로드하세요.</translation>
    </message>
    <message>
        <source>Lin&amp;k:</source>
        <translation>링크(&amp;K):</translation>
    </message>
    <message>
        <source>2. On Android, search the settings for “CA certificate”, and select the file. On iOS, install the profile in the settings, and turn it on in General › About › Certificate Trust Settings.</source>
        <translation>2. Android에서는 설정에서 “CA 인증서”를 검색하여 파일을 선택하세요. iOS에서는 설정에서 프로파일을 설치한 다음 일반 › 정보 › 인증서 신뢰 설정에서 켜세요.</translation>
    </message>
    <message>
        <source>3. Open the details of the certificate. If its SHA-256 fingerprint is not the following one, remove the certificate.</source>
        <translation>3. 인증서 세부 정보를 여세요. SHA-256 지문이 아래와 다르면 인증서를 제거하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::BackupBanners</name>
    <message>
        <source>Dismiss</source>
        <translation>닫기</translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation>다시 시도</translation>
    </message>
    <message>
        <source>Settings…</source>
        <translation>설정…</translation>
    </message>
    <message>
        <source>The automatic backup to %1 is failing. Check that the drive is connected, is writable and has free space, or choose the folder again.</source>
        <translation>%1 폴더로 자동 백업하지 못하고 있습니다. 드라이브의 연결 상태, 쓰기 권한, 여유 공간을 확인하거나 폴더를 다시 선택하세요.</translation>
    </message>
    <message>
        <source>The automatic backup is off for this account. You can turn it on in Settings.</source>
        <translation>이 계정은 자동 백업이 꺼져 있습니다. 설정에서 켤 수 있습니다.</translation>
    </message>
</context>
<context>
    <name>daybook::BackupController</name>
    <message>
        <source>Back Up Entries</source>
        <translation>기록 백업</translation>
    </message>
    <message>
        <source>Daybook backups (*.daybook)</source>
        <translation>Daybook 백업 (*.daybook)</translation>
    </message>
    <message>
        <source>Backing up…</source>
        <translation>백업 중…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln record(s) backed up to %1.</source>
        <translation>
            <numerusform>레코드 %Ln개를 %1 파일에 백업했습니다.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::BackupFolderEdit</name>
    <message>
        <source>Turn Off</source>
        <translation>끄기</translation>
    </message>
    <message>
        <source>Choose &amp;Folder…</source>
        <translation>폴더 선택(&amp;F)…</translation>
    </message>
    <message>
        <source>Off</source>
        <translation>꺼짐</translation>
    </message>
    <message>
        <source>Backs up your entries to a USB drive or a cloud folder.</source>
        <translation>기록을 USB 드라이브나 클라우드 폴더에 백업합니다.</translation>
    </message>
    <message>
        <source>Choose Backup Folder</source>
        <translation>백업 폴더 선택</translation>
    </message>
    <message>
        <source>No backup has been saved yet.</source>
        <translation>아직 저장된 백업이 없습니다.</translation>
    </message>
    <message>
        <source>The last backup is from %1.</source>
        <translation>마지막 백업 시각은 %1입니다.</translation>
    </message>
</context>
<context>
    <name>daybook::BackupScheduler</name>
    <message>
        <source>The daily snapshot was not saved. Check the free space and the permissions of %1.</source>
        <translation>일일 스냅샷을 저장하지 못했습니다. 여유 공간과 %1 폴더의 권한을 확인하세요.</translation>
    </message>
    <message>
        <source>The daily snapshot was not saved because the database is damaged. Press Ctrl+Shift+L, open Diagnostics and click Verify.</source>
        <translation>데이터베이스가 손상되어 일일 스냅샷을 저장하지 못했습니다. Ctrl+Shift+L 키를 누르고 진단을 연 다음 검사를 클릭하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::BannerArea</name>
    <message>
        <source>Show Details</source>
        <translation>자세히 보기</translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) on the server cannot be read. Update Daybook, or correct them on another device.</source>
        <translation>
            <numerusform>서버에 있는 기록 %Ln개를 읽을 수 없습니다. Daybook을 업데이트하거나 다른 기기에서 수정하세요.</numerusform>
        </translation>
    </message>
    <message>
        <source>Sign In…</source>
        <translation>로그인…</translation>
    </message>
    <message>
        <source>Syncing has stopped because the server’s certificate is not trusted.</source>
        <translation>서버 인증서를 신뢰할 수 없어 동기화가 중지되었습니다.</translation>
    </message>
    <message>
        <source>Review Certificate…</source>
        <translation>인증서 검토…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) could not be synced.</source>
        <translation>
            <numerusform>변경 사항 %Ln개를 동기화하지 못했습니다.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) conflict with another device.</source>
        <translation>
            <numerusform>변경 사항 %Ln개가 다른 기기와 충돌합니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>Your session has ended. Changes are saved on this device and will be synced after you sign in.</source>
        <translation>세션이 종료되었습니다. 변경 사항은 이 기기에 저장되며 로그인하면 동기화됩니다.</translation>
    </message>
    <message>
        <source>Your session cannot be read from the keychain. Unlock the keychain and try again, or sign in from the Account menu. Changes are saved on this device.</source>
        <translation>키체인에서 세션을 읽을 수 없습니다. 키체인의 잠금을 해제하고 다시 시도하거나 계정 메뉴에서 로그인하세요. 변경 사항은 이 기기에 저장됩니다.</translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation>다시 시도</translation>
    </message>
    <message>
        <source>The server administrator has disabled your account. Changes are kept on this device and will be sent after the account is enabled.</source>
        <translation>서버 관리자가 계정을 비활성화했습니다. 변경 사항은 이 기기에 보관되며 계정이 활성화되면 전송됩니다.</translation>
    </message>
    <message>
        <source>Check Again</source>
        <translation>다시 확인</translation>
    </message>
    <message>
        <source>Your storage on the server is full. Changes are kept on this device and will be sent when there is space. Delete entries that you no longer need, or ask the server administrator for more space.</source>
        <translation>서버의 저장 공간이 가득 찼습니다. 변경 사항은 이 기기에 보관되며 공간이 생기면 전송됩니다. 필요 없는 기록을 삭제하거나 서버 관리자에게 추가 공간을 요청하세요.</translation>
    </message>
    <message>
        <source>Review Changes</source>
        <translation>변경 사항 검토</translation>
    </message>
    <message>
        <source>Reminders appear only while Daybook is running. It can start at login, and keep running after you close the window.</source>
        <translation>알림은 Daybook이 실행 중일 때만 표시됩니다. 로그인할 때 시작하고, 창을 닫은 뒤에도 계속 실행할 수 있습니다.</translation>
    </message>
    <message>
        <source>Keep Running</source>
        <translation>계속 실행</translation>
    </message>
    <message>
        <source>No, Thanks</source>
        <translation>사용 안 함</translation>
    </message>
</context>
<context>
    <name>daybook::ChangeDateEdit</name>
    <message>
        <source>The old value was wrong</source>
        <translation>이전 값이 잘못됨</translation>
    </message>
    <message>
        <source>The value changes on:</source>
        <translation>값이 바뀌는 날:</translation>
    </message>
    <message>
        <source>Choose whether the old value was wrong, or stays valid for earlier days.</source>
        <translation>이전 값이 잘못되었는지, 지난 날짜에는 계속 유효한지 선택하세요.</translation>
    </message>
    <message>
        <source>The old value starts on %1. Choose a later date.</source>
        <translation>이전 값은 %1부터 적용됩니다. 더 늦은 날짜를 선택하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::ChangePasswordDialog</name>
    <message>
        <source>Change Password</source>
        <translation>비밀번호 변경</translation>
    </message>
    <message>
        <source>C&amp;urrent password:</source>
        <translation>현재 비밀번호(&amp;U):</translation>
    </message>
    <message>
        <source>&amp;New password:</source>
        <translation>새 비밀번호(&amp;N):</translation>
    </message>
    <message>
        <source>Con&amp;firm password:</source>
        <translation>비밀번호 확인(&amp;F):</translation>
    </message>
    <message>
        <source>Enter your current password.</source>
        <translation>현재 비밀번호를 입력하세요.</translation>
    </message>
    <message>
        <source>Changing Password…</source>
        <translation>비밀번호 변경 중…</translation>
    </message>
    <message>
        <source>Your other devices will be signed out. They keep their unsynced changes until you sign in again. Read-only API tokens from other devices will be revoked.</source>
        <translation>다른 기기는 로그아웃됩니다. 동기화되지 않은 변경 사항은 다시 로그인할 때까지 해당 기기에 보관됩니다. 다른 기기에서 만든 읽기 전용 API 토큰은 해지됩니다.</translation>
    </message>
</context>
<context>
    <name>daybook::ChartView</name>
    <message>
        <source>Chart</source>
        <translation>차트</translation>
    </message>
    <message>
        <source>Chart of %1</source>
        <translation>%1 차트</translation>
    </message>
</context>
<context>
    <name>daybook::ColumnLayout</name>
    <message>
        <source>Move &amp;Left</source>
        <translation>왼쪽으로 이동(&amp;L)</translation>
    </message>
    <message>
        <source>Move &amp;Right</source>
        <translation>오른쪽으로 이동(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Sort By</source>
        <translation>정렬 기준(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Ascending</source>
        <translation>오름차순(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Descending</source>
        <translation>내림차순(&amp;D)</translation>
    </message>
</context>
<context>
    <name>daybook::ColumnRoleHeader</name>
    <message>
        <source>Role of column %1</source>
        <translation>%1번 열의 역할</translation>
    </message>
</context>
<context>
    <name>daybook::ComparisonDialog</name>
    <message>
        <source>Compare with Server</source>
        <translation>서버와 비교</translation>
    </message>
    <message>
        <source>Comparison progress</source>
        <translation>비교 진행률</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>차이</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>차이</translation>
    </message>
    <message>
        <source>On This Device</source>
        <translation>이 기기</translation>
    </message>
    <message>
        <source>On the Server</source>
        <translation>서버</translation>
    </message>
    <message>
        <source>Repair uploads and downloads the missing entries. If an entry has different versions, you can choose which to keep.</source>
        <translation>복구하면 누락된 항목을 업로드하고 다운로드합니다. 버전이 서로 다른 항목은 유지할 버전을 선택할 수 있습니다.</translation>
    </message>
    <message>
        <source>Compare &amp;Again</source>
        <translation>다시 비교(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Repair</source>
        <translation>복구(&amp;R)</translation>
    </message>
    <message>
        <source>Missing on the server</source>
        <translation>서버에 없음</translation>
    </message>
    <message>
        <source>Different content</source>
        <translation>내용이 다름</translation>
    </message>
    <message>
        <source>Missing on this device</source>
        <translation>이 기기에 없음</translation>
    </message>
    <message>
        <source>Not downloaded yet</source>
        <translation>아직 다운로드되지 않음</translation>
    </message>
    <message>
        <source>No repair is needed.</source>
        <translation>복구할 필요가 없습니다.</translation>
    </message>
    <message numerus="yes">
        <source>The next sync will download %Ln change(s).</source>
        <translation>
            <numerusform>다음 동기화에서 변경 사항 %Ln개를 다운로드합니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>Only the first %L1 differences are listed.</source>
        <translation>처음 %L1개의 차이만 표시됩니다.</translation>
    </message>
    <message>
        <source>Repairing… The repair continues if you close this dialog.</source>
        <translation>복구 중… 이 대화 상자를 닫아도 복구는 계속됩니다.</translation>
    </message>
    <message>
        <source>The entries could not be compared with the server.</source>
        <translation>항목을 서버와 비교할 수 없습니다.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln synced record(s) compared with the server.</source>
        <translation>
            <numerusform>동기화된 레코드 %Ln개를 서버와 비교했습니다.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln record(s) must be repaired.</source>
        <translation>
            <numerusform>레코드 %Ln개를 복구해야 합니다.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln record(s) with a pending change, an error or a conflict skipped.</source>
        <translation>
            <numerusform>대기 중인 변경 사항, 오류 또는 충돌이 있는 레코드 %Ln개는 건너뛰었습니다.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Comparing… %Ln record(s) read from the server.</source>
        <translation>
            <numerusform>비교 중… 서버에서 레코드 %Ln개를 읽었습니다.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::ConflictDialog</name>
    <message>
        <source>Resolve Conflict</source>
        <translation>충돌 해결</translation>
    </message>
    <message>
        <source>Keep &amp;Local Version</source>
        <translation>이 기기 버전 유지(&amp;L)</translation>
    </message>
    <message>
        <source>Keep Server &amp;Version</source>
        <translation>서버 버전 유지(&amp;V)</translation>
    </message>
    <message>
        <source>Keep &amp;Both</source>
        <translation>모두 유지(&amp;B)</translation>
    </message>
    <message>
        <source>You deleted this entry, but it was changed on another device.</source>
        <translation>이 기기에서 삭제한 기록이 다른 기기에서 변경되었습니다.</translation>
    </message>
    <message>
        <source>&amp;Delete Entry</source>
        <translation>기록 삭제(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Keep Entry</source>
        <translation>기록 유지(&amp;K)</translation>
    </message>
    <message>
        <source>You changed this entry, but it was deleted on another device.</source>
        <translation>이 기기에서 변경한 기록이 다른 기기에서 삭제되었습니다.</translation>
    </message>
    <message>
        <source>&amp;Restore Entry</source>
        <translation>기록 복원(&amp;R)</translation>
    </message>
    <message>
        <source>This entry was also changed on another device. Choose which version to keep.</source>
        <translation>이 기록은 다른 기기에서도 변경되었습니다. 유지할 버전을 선택하세요.</translation>
    </message>
    <message>
        <source>This conflict has already been resolved.</source>
        <translation>이미 해결된 충돌입니다.</translation>
    </message>
    <message>
        <source>The server version will be kept, and your version will be saved as a new entry.</source>
        <translation>서버 버전은 유지되고 이 기기 버전은 새 기록으로 저장됩니다.</translation>
    </message>
    <message>
        <source>Select the version to keep in each row.</source>
        <translation>각 행에서 유지할 버전을 선택하세요.</translation>
    </message>
    <message>
        <source>The entry will be deleted on all devices.</source>
        <translation>모든 기기에서 기록이 삭제됩니다.</translation>
    </message>
    <message>
        <source>The entry will be saved as “%1”. The other values remain in its history.</source>
        <translation>기록이 “%1” 내용으로 저장됩니다. 나머지 값은 변경 이력에 남습니다.</translation>
    </message>
    <message>
        <source>The server no longer has the version that this device synced, possibly because it was restored from a backup. Choose which version to keep.</source>
        <translation>이 기기가 동기화한 버전이 더 이상 서버에 없습니다. 서버가 백업에서 복원되었을 수 있습니다. 유지할 버전을 선택하세요.</translation>
    </message>
    <message>
        <source>Another device made a different change. Choose which version to keep.</source>
        <translation>다른 기기에서 다르게 변경했습니다. 유지할 버전을 선택하세요.</translation>
    </message>
    <message>
        <source>A version has changed again. Review your selection before saving.</source>
        <translation>버전이 다시 변경되었습니다. 저장하기 전에 선택 내용을 확인하세요.</translation>
    </message>
    <message>
        <source>Your selection will apply on all devices.</source>
        <translation>선택한 내용이 모든 기기에 적용됩니다.</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Apply to all %Ln conflict(s)</source>
        <translation>
            <numerusform>충돌 %Ln개에 모두 적용(&amp;A)</numerusform>
        </translation>
    </message>
    <message>
        <source>The local version will be kept in every conflict, even if it is a deletion.</source>
        <translation>모든 충돌에서 이 기기 버전을 유지합니다. 이 기기에서 삭제한 항목은 삭제됩니다.</translation>
    </message>
    <message>
        <source>The server version will be kept in every conflict, even if it is a deletion.</source>
        <translation>모든 충돌에서 서버 버전을 유지합니다. 서버에서 삭제된 항목은 삭제됩니다.</translation>
    </message>
    <message>
        <source>Both versions of every entry will be kept. Conflicts of trackers and settings will remain.</source>
        <translation>모든 기록의 두 버전을 유지합니다. 트래커와 설정의 충돌은 그대로 남습니다.</translation>
    </message>
    <message>
        <source>To resolve all conflicts, select the same version in each row.</source>
        <translation>모든 충돌을 해결하려면 각 행에서 같은 버전을 선택하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::ConflictGrid</name>
    <message>
        <source>Deleted</source>
        <translation>삭제됨</translation>
    </message>
    <message>
        <source>Original</source>
        <translation>원본</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>서버</translation>
    </message>
    <message>
        <source>%1 on this device: %2</source>
        <translation>이 기기의 %1: %2</translation>
    </message>
    <message>
        <source>%1 on the server: %2</source>
        <translation>서버의 %1: %2</translation>
    </message>
    <message>
        <source>Local</source>
        <translation>이 기기</translation>
    </message>
    <message>
        <source>On this device: %1</source>
        <translation>이 기기: %1</translation>
    </message>
    <message>
        <source>On the server: %1</source>
        <translation>서버: %1</translation>
    </message>
</context>
<context>
    <name>daybook::CredentialController</name>
    <message>
        <source>Your password was changed, and your other devices were signed out.</source>
        <translation>비밀번호를 변경하고 다른 기기를 로그아웃했습니다.</translation>
    </message>
    <message>
        <source>The current password is incorrect.</source>
        <translation>현재 비밀번호가 올바르지 않습니다.</translation>
    </message>
    <message>
        <source>The server did not respond, so the password may or may not have been changed. Try again with the same passwords.</source>
        <translation>서버가 응답하지 않아 비밀번호가 변경되었는지 알 수 없습니다. 같은 내용으로 다시 시도하세요.</translation>
    </message>
    <message>
        <source>The password change was not confirmed. %1</source>
        <translation>비밀번호 변경이 확인되지 않았습니다. %1</translation>
    </message>
    <message>
        <source>The device or API token may still have access to your account. %1</source>
        <translation>기기 또는 API 토큰이 아직 계정에 접근할 수도 있습니다. %1</translation>
    </message>
    <message>
        <source>The server did not respond. If the token appears in the list, revoke it and create it again.</source>
        <translation>서버가 응답하지 않았습니다. 목록에 토큰이 나타나면 해지한 후 다시 만드세요.</translation>
    </message>
    <message>
        <source>The API tokens of signed-out devices could not be checked. Review them in Account &gt; Devices and API Tokens. %1</source>
        <translation>로그아웃된 기기의 API 토큰을 확인하지 못했습니다. 계정 &gt; 기기 및 API 토큰에서 확인하세요. %1</translation>
    </message>
    <message>
        <source>The API tokens were revoked.</source>
        <translation>API 토큰을 해지했습니다.</translation>
    </message>
    <message>
        <source>This server does not support phones. Ask its administrator to upgrade it.</source>
        <translation>이 서버는 휴대전화를 지원하지 않습니다. 서버 관리자에게 업그레이드를 요청하세요.</translation>
    </message>
    <message>
        <source>The phone is connected.</source>
        <translation>휴대전화가 연결되었습니다.</translation>
    </message>
    <message>
        <source>Deleting the account signs you out. Continue?</source>
        <translation>계정을 삭제하면 로그아웃됩니다. 계속할까요?</translation>
    </message>
    <message>
        <source>C&amp;ontinue</source>
        <translation>계속(&amp;O)</translation>
    </message>
    <message>
        <source>The account was deleted. To export or remove the copy on this device, choose Account &gt; Sign In.</source>
        <translation>계정을 삭제했습니다. 이 기기의 사본을 내보내거나 제거하려면 계정 &gt; 로그인을 선택하세요.</translation>
    </message>
    <message>
        <source>The server did not confirm the deletion. Sign in if asked, and try again. If your password is no longer accepted, the account may already be deleted.</source>
        <translation>서버가 삭제를 확인하지 않았습니다. 필요하면 로그인한 후 다시 시도하세요. 비밀번호로 더 이상 로그인할 수 없다면 계정이 이미 삭제되었을 수 있습니다.</translation>
    </message>
    <message>
        <source>Other computers and phones need an account on a Daybook server.</source>
        <translation>다른 컴퓨터와 휴대전화를 사용하려면 Daybook 서버의 계정이 필요합니다.</translation>
    </message>
    <message>
        <source>&amp;Sign In…</source>
        <translation>로그인(&amp;S)…</translation>
    </message>
    <message>
        <source>To start your own server, run “daybook-server serve --home” on a Linux computer in your network. Then sign in with the link that it prints.</source>
        <translation>직접 서버를 시작하려면 네트워크의 Linux 컴퓨터에서 “daybook-server serve --home”을 실행하세요. 그런 다음 출력된 링크로 로그인하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::CredentialsDialog</name>
    <message>
        <source>Unnamed device</source>
        <translation>이름 없는 기기</translation>
    </message>
    <message>
        <source>&amp;Sign Out…</source>
        <translation>로그아웃(&amp;S)…</translation>
    </message>
    <message>
        <source>&amp;New Token…</source>
        <translation>새 토큰(&amp;N)…</translation>
    </message>
    <message>
        <source>Re&amp;voke…</source>
        <translation>해지(&amp;V)…</translation>
    </message>
    <message>
        <source>&amp;Refresh</source>
        <translation>새로 고침(&amp;R)</translation>
    </message>
    <message>
        <source>Devices and API Tokens</source>
        <translation>기기 및 API 토큰</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>이름</translation>
    </message>
    <message>
        <source>Signed In</source>
        <translation>로그인 시각</translation>
    </message>
    <message>
        <source>Last Active</source>
        <translation>마지막 활동</translation>
    </message>
    <message>
        <source>Devices</source>
        <translation>기기</translation>
    </message>
    <message>
        <source>Access</source>
        <translation>권한</translation>
    </message>
    <message>
        <source>Created</source>
        <translation>생성 시각</translation>
    </message>
    <message>
        <source>Last Used</source>
        <translation>마지막 사용</translation>
    </message>
    <message>
        <source>API tokens</source>
        <translation>API 토큰</translation>
    </message>
    <message>
        <source>&amp;Devices:</source>
        <translation>기기(&amp;D):</translation>
    </message>
    <message>
        <source>API &amp;tokens:</source>
        <translation>API 토큰(&amp;T):</translation>
    </message>
    <message>
        <source>With an API token, a sensor or a script can add or read entries without your password.</source>
        <translation>API 토큰을 사용하면 센서나 스크립트가 비밀번호 없이 기록을 추가하거나 읽을 수 있습니다.</translation>
    </message>
    <message>
        <source>Waiting for the server</source>
        <translation>서버 응답 대기 중</translation>
    </message>
    <message>
        <source>The device “%1” was signed out.</source>
        <translation>“%1” 기기를 로그아웃했습니다.</translation>
    </message>
    <message>
        <source>The API token “%1” was revoked.</source>
        <translation>“%1” API 토큰을 해지했습니다.</translation>
    </message>
    <message>
        <source>%1 (this device)</source>
        <translation>%1 (이 기기)</translation>
    </message>
    <message>
        <source>Add-only</source>
        <translation>추가 전용</translation>
    </message>
    <message>
        <source>Read-only</source>
        <translation>읽기 전용</translation>
    </message>
    <message>
        <source>Never</source>
        <translation>사용한 적 없음</translation>
    </message>
    <message>
        <source>Sign out the device “%1”?</source>
        <translation>“%1” 기기를 로그아웃하시겠습니까?</translation>
    </message>
    <message>
        <source>Revoke the API token “%1”?</source>
        <translation>“%1” API 토큰을 해지하시겠습니까?</translation>
    </message>
    <message>
        <source>Sign Out Device</source>
        <translation>기기 로그아웃</translation>
    </message>
    <message>
        <source>Revoke Token</source>
        <translation>토큰 해지</translation>
    </message>
    <message>
        <source>The device stops syncing until you sign in on it again. Its entries are not erased.</source>
        <translation>해당 기기에서 다시 로그인할 때까지 동기화가 중지됩니다. 기기의 기록은 지워지지 않습니다.</translation>
    </message>
    <message>
        <source>Sensors and scripts that use this token will stop working. This cannot be undone.</source>
        <translation>이 토큰을 사용하는 센서와 스크립트가 더 이상 작동하지 않습니다. 이 작업은 되돌릴 수 없습니다.</translation>
    </message>
    <message>
        <source>&amp;Sign Out</source>
        <translation>로그아웃(&amp;S)</translation>
    </message>
    <message>
        <source>Re&amp;voke</source>
        <translation>해지(&amp;V)</translation>
    </message>
    <message>
        <source>To sign out this device, choose Account &gt; Sign Out.</source>
        <translation>이 기기를 로그아웃하려면 계정 &gt; 로그아웃을 선택하세요.</translation>
    </message>
    <message>
        <source>Created By</source>
        <translation>만든 기기</translation>
    </message>
    <message>
        <source>Unknown device</source>
        <translation>알 수 없는 기기</translation>
    </message>
    <message numerus="yes">
        <source>%n read-only API token(s) will be revoked: %1.</source>
        <translation>
            <numerusform>읽기 전용 API 토큰 %n개가 해지됩니다: %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A signed-out device may know %n API token(s): %1. Revoke them too?</source>
        <translation>
            <numerusform>로그아웃된 기기에 API 토큰 %n개가 남아 있을 수 있습니다: %1. 함께 해지하시겠습니까?</numerusform>
        </translation>
    </message>
    <message>
        <source>Revoke Tokens</source>
        <translation>토큰 해지</translation>
    </message>
    <message>
        <source>A sensor with a revoked token loses its readings until you give it a new token. You can also revoke tokens individually in Account &gt; Devices and API Tokens.</source>
        <translation>토큰이 해지된 센서의 측정값은 새 토큰을 설정할 때까지 유실됩니다. 계정 &gt; 기기 및 API 토큰에서 토큰을 하나씩 해지할 수도 있습니다.</translation>
    </message>
    <message>
        <source>Revoke</source>
        <translation>해지</translation>
    </message>
    <message>
        <source>Keep</source>
        <translation>유지</translation>
    </message>
    <message>
        <source>The phone stops sending until you add it again. Its entries are not erased.</source>
        <translation>휴대전화를 다시 추가할 때까지 전송이 중단됩니다. 휴대전화의 기록은 지워지지 않습니다.</translation>
    </message>
    <message>
        <source>%1 (phone, added on %2)</source>
        <translation>%1 (휴대전화, %2에서 추가됨)</translation>
    </message>
    <message numerus="yes">
        <source>%n phone(s) will be signed out: %1. A phone keeps its unsent entries, and sends them after you add it again.</source>
        <translation>
            <numerusform>휴대전화 %n대가 로그아웃됩니다: %1. 전송하지 않은 기록은 휴대전화에 남아 있으며, 다시 추가하면 전송됩니다.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::CsvMappingView</name>
    <message>
        <source>Automatic</source>
        <translation>자동</translation>
    </message>
    <message>
        <source>En&amp;coding:</source>
        <translation>인코딩(&amp;C):</translation>
    </message>
    <message>
        <source>Se&amp;parator:</source>
        <translation>구분 기호(&amp;P):</translation>
    </message>
    <message>
        <source>Comma</source>
        <translation>쉼표</translation>
    </message>
    <message>
        <source>Semicolon</source>
        <translation>세미콜론</translation>
    </message>
    <message>
        <source>Tab</source>
        <translation>탭</translation>
    </message>
    <message>
        <source>Vertical bar</source>
        <translation>세로 막대</translation>
    </message>
    <message>
        <source>N&amp;umbers:</source>
        <translation>숫자(&amp;U):</translation>
    </message>
    <message>
        <source>1,234.5</source>
        <translation>1,234.5</translation>
    </message>
    <message>
        <source>1.234,5</source>
        <translation>1.234,5</translation>
    </message>
    <message>
        <source>&amp;Dates:</source>
        <translation>날짜(&amp;D):</translation>
    </message>
    <message>
        <source>Day, month, year</source>
        <translation>일, 월, 연</translation>
    </message>
    <message>
        <source>Month, day, year</source>
        <translation>월, 일, 연</translation>
    </message>
    <message>
        <source>Year, month, day</source>
        <translation>연, 월, 일</translation>
    </message>
    <message>
        <source>Time &amp;zone:</source>
        <translation>시간대(&amp;Z):</translation>
    </message>
    <message>
        <source>&amp;Table:</source>
        <translation>표(&amp;T):</translation>
    </message>
    <message>
        <source>Rows of the file</source>
        <translation>파일의 행</translation>
    </message>
    <message>
        <source>Si&amp;gns:</source>
        <translation>부호(&amp;G):</translation>
    </message>
    <message>
        <source>As in the file</source>
        <translation>파일 그대로</translation>
    </message>
    <message>
        <source>Reversed</source>
        <translation>반전</translation>
    </message>
    <message>
        <source>&amp;Advanced</source>
        <translation>고급(&amp;A)</translation>
    </message>
</context>
<context>
    <name>daybook::CurrencyDialog</name>
    <message>
        <source>Choose Currency</source>
        <translation>통화 선택</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>저장(&amp;S)</translation>
    </message>
    <message>
        <source>Which currency is “%1”? The answer applies to all entries and settings of “%2”. No amount changes.</source>
        <translation>“%1” 기호는 어느 통화입니까? “%2”의 모든 기록과 설정에 적용되며 금액은 바뀌지 않습니다.</translation>
    </message>
    <message>
        <source>Currency</source>
        <translation>통화</translation>
    </message>
</context>
<context>
    <name>daybook::DatabaseErrorDialog</name>
    <message>
        <source>The database is damaged.</source>
        <translation>데이터베이스가 손상되었습니다.</translation>
    </message>
    <message>
        <source>Daybook can recover all readable entries, including unsynced changes, into a new database. The damaged file is kept. Synced entries are downloaded again automatically.</source>
        <translation>동기화되지 않은 변경 사항을 포함하여 읽을 수 있는 모든 기록을 새 데이터베이스로 복구할 수 있습니다. 손상된 파일은 보관됩니다. 동기화된 기록은 자동으로 다시 다운로드됩니다.</translation>
    </message>
    <message>
        <source>The database was created by a newer version of Daybook.</source>
        <translation>더 새로운 버전의 Daybook에서 만든 데이터베이스입니다.</translation>
    </message>
    <message>
        <source>Install the latest version to continue. The database was not modified.</source>
        <translation>계속하려면 최신 버전을 설치하세요. 데이터베이스는 변경되지 않았습니다.</translation>
    </message>
    <message>
        <source>The data folder is read-only.</source>
        <translation>데이터 폴더가 읽기 전용입니다.</translation>
    </message>
    <message>
        <source>Your entries are safe. Make this folder and its files writable, then try again:
%1</source>
        <translation>기록은 안전합니다. 다음 폴더와 그 안의 파일에 쓰기 권한을 부여한 후 다시 시도하세요.
%1</translation>
    </message>
    <message>
        <source>Another application is using the database.</source>
        <translation>다른 프로그램이 데이터베이스를 사용 중입니다.</translation>
    </message>
    <message>
        <source>Your entries are safe. Close the other application or wait for it to finish, then try again.</source>
        <translation>기록은 안전합니다. 다른 프로그램을 닫거나 작업이 끝날 때까지 기다린 후 다시 시도하세요.</translation>
    </message>
    <message>
        <source>The disk is full.</source>
        <translation>디스크가 가득 찼습니다.</translation>
    </message>
    <message>
        <source>Your entries are safe. Free up space on the disk that contains this folder, then try again:
%1</source>
        <translation>기록은 안전합니다. 다음 폴더가 있는 디스크의 공간을 확보한 후 다시 시도하세요.
%1</translation>
    </message>
    <message>
        <source>The database cannot be opened.</source>
        <translation>데이터베이스를 열 수 없습니다.</translation>
    </message>
    <message>
        <source>Check that this folder exists and is readable and writable, then try again:
%1</source>
        <translation>다음 폴더가 있는지, 읽기 및 쓰기 권한이 있는지 확인한 후 다시 시도하세요.
%1</translation>
    </message>
    <message>
        <source>Recover Entries</source>
        <translation>기록 복구</translation>
    </message>
    <message>
        <source>Try Again</source>
        <translation>다시 시도</translation>
    </message>
    <message>
        <source>Open Folder</source>
        <translation>폴더 열기</translation>
    </message>
    <message>
        <source>Not Now</source>
        <translation>나중에</translation>
    </message>
    <message>
        <source>Quit</source>
        <translation>종료</translation>
    </message>
    <message numerus="yes">
        <source>%Ln record(s) recovered (%1 not synced yet). Records are entries, trackers and settings.</source>
        <translation>
            <numerusform>레코드 %Ln개를 복구했습니다(동기화되지 않은 레코드 %1개). 레코드에는 기록, 트래커, 설정이 포함됩니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>Some entries may be lost. Their number could not be determined.</source>
        <translation>일부 기록이 유실되었을 수 있습니다. 개수는 확인할 수 없습니다.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln record(s) could not be recovered.</source>
        <translation>
            <numerusform>레코드 %Ln개를 복구하지 못했습니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>If you have an account, you may have to sign in again to get its entries back.</source>
        <translation>계정이 있는 경우, 기록을 되찾으려면 다시 로그인해야 할 수 있습니다.</translation>
    </message>
    <message>
        <source>The damaged database was saved as:
%1</source>
        <translation>손상된 데이터베이스는 다음 위치에 보관되었습니다.
%1</translation>
    </message>
    <message>
        <source>The database is missing.</source>
        <translation>데이터베이스가 없습니다.</translation>
    </message>
    <message>
        <source>Daybook can create a new database and restore your entries from an automatic snapshot. If you have an account, sign in again afterward.

If you have moved the database, quit and put it back in this folder:
%1</source>
        <translation>새 데이터베이스를 만들고 자동 스냅샷에서 기록을 복원할 수 있습니다. 계정이 있다면 이후에 다시 로그인하세요.

데이터베이스를 옮겼다면 종료한 뒤 다음 폴더에 되돌려 놓으세요:
%1</translation>
    </message>
    <message>
        <source>Entries that are still missing are restored from the automatic snapshots and backups.</source>
        <translation>그래도 빠진 기록은 자동 스냅샷과 자동 백업에서 복원됩니다.</translation>
    </message>
    <message>
        <source>MMMM d</source>
        <extracomment>The format of a day without a year, such as January 2. See QDate::toString().</extracomment>
        <translation>M월 d일</translation>
    </message>
    <message>
        <source>Restored trackers and settings from %1.</source>
        <translation>%1 사본에서 트래커와 설정을 복원했습니다.</translation>
    </message>
    <message numerus="yes">
        <source>Restored %Ln entry(s) from %1.</source>
        <translation>
            <numerusform>%1 사본에서 기록 %Ln개를 복원했습니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>No entries could be recovered. To use a backup, choose File &gt; Restore.</source>
        <translation>기록을 복구하지 못했습니다. 백업을 사용하려면 파일 &gt; 복원을 선택하세요.</translation>
    </message>
    <message>
        <source>Later entries and changes may be missing.</source>
        <translation>그 이후의 기록과 변경 사항은 빠져 있을 수 있습니다.</translation>
    </message>
</context>
<context>
    <name>daybook::DateTimeEdit</name>
    <message>
        <source>Show calendar</source>
        <translation>달력 표시</translation>
    </message>
    <message>
        <source>“%1” is not a valid date or time. Use this format: %2</source>
        <translation>올바른 날짜 또는 시간이 아닙니다: “%1”. 다음 형식으로 입력하세요: %2</translation>
    </message>
</context>
<context>
    <name>daybook::DayController</name>
    <message numerus="yes">
        <source>%Ln entry(s) added.</source>
        <translation>
            <numerusform>기록 %Ln개를 추가했습니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>Added an entry to %1.</source>
        <translation>%1에 기록을 추가했습니다.</translation>
    </message>
    <message>
        <source>%1 was unchecked.</source>
        <translation>%1의 체크를 해제했습니다.</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <extracomment>A tracker, and a sentence about one of its doses</extracomment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>The habit is paused: %1.</source>
        <translation>습관을 일시 중지했습니다: %1.</translation>
    </message>
    <message>
        <source>The habit is no longer paused: %1.</source>
        <translation>습관의 일시 중지를 해제했습니다: %1.</translation>
    </message>
</context>
<context>
    <name>daybook::DayGridDialog</name>
    <message>
        <source>Past Days of %1</source>
        <translation>%1의 지난 날짜 입력</translation>
    </message>
    <message>
        <source>&amp;Add Entries</source>
        <translation>기록 추가(&amp;A)</translation>
    </message>
    <message>
        <source>None</source>
        <translation>없음</translation>
    </message>
    <message>
        <source>&amp;From:</source>
        <translation>시작(&amp;F):</translation>
    </message>
    <message>
        <source>&amp;Time:</source>
        <translation>시간(&amp;T):</translation>
    </message>
    <message>
        <source>&amp;Label:</source>
        <translation>라벨(&amp;L):</translation>
    </message>
    <message>
        <source>Already Recorded</source>
        <translation>기존 기록</translation>
    </message>
    <message>
        <source>Days</source>
        <translation>날짜별 기록</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>This time does not exist because the clocks move forward. Choose another time.</source>
        <translation>일광 절약 시간 전환으로 존재하지 않는 시간입니다. 다른 시간을 선택하세요.</translation>
    </message>
    <message>
        <source>To keep the value, choose Add Entries again.</source>
        <translation>이 값을 유지하려면 기록 추가를 다시 선택하세요.</translation>
    </message>
    <message>
        <source>Type a value for at least one day.</source>
        <translation>하루 이상의 값을 입력하세요.</translation>
    </message>
    <message>
        <source>Discard the typed values?</source>
        <translation>입력한 값을 폐기하시겠습니까?</translation>
    </message>
    <message numerus="yes">
        <source>%Ln day(s) have not been saved.</source>
        <translation>
            <numerusform>%Ln일분의 값이 저장되지 않았습니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>폐기(&amp;D)</translation>
    </message>
    <message>
        <source>This day already has such an entry.</source>
        <translation>이 날짜에는 같은 기록이 이미 있습니다.</translation>
    </message>
</context>
<context>
    <name>daybook::DeleteAccountDialog</name>
    <message>
        <source>Delete Account</source>
        <translation>계정 삭제</translation>
    </message>
    <message>
        <source>This permanently deletes the account “%1” and all of its entries from %2. It cannot be undone.</source>
        <translation>%2에서 “%1” 계정과 모든 기록을 영구적으로 삭제합니다. 되돌릴 수 없습니다.</translation>
    </message>
    <message>
        <source>All devices are signed out. Each computer keeps its copy, including unsynced changes, until you remove it. To keep using your entries, export them first.</source>
        <translation>모든 기기가 로그아웃됩니다. 각 컴퓨터의 사본은 동기화되지 않은 변경 사항을 포함하여 직접 제거할 때까지 유지됩니다. 기록을 계속 사용하려면 먼저 내보내세요.</translation>
    </message>
    <message>
        <source>&amp;Password:</source>
        <translation>비밀번호(&amp;P):</translation>
    </message>
    <message>
        <source>Enter your password.</source>
        <translation>비밀번호를 입력하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::DeletedEntryModel</name>
    <message>
        <source>Entry</source>
        <translation>기록</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>시간</translation>
    </message>
    <message>
        <source>Deleted</source>
        <translation>삭제 시간</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>세부 정보</translation>
    </message>
</context>
<context>
    <name>daybook::Diagnostics</name>
    <message>
        <source>No problems were found.</source>
        <translation>문제가 발견되지 않았습니다.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln problem(s) were found.</source>
        <translation>
            <numerusform>문제 %Ln개가 발견되었습니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>Invariant %1: %2</source>
        <translation>불변 조건 %1: %2</translation>
    </message>
    <message>
        <source>cannot save the report to “%1”: %2</source>
        <translation>보고서를 “%1”에 저장할 수 없습니다: %2</translation>
    </message>
    <message>
        <source>Records: %1, operations: %2, attempts: %3</source>
        <translation>레코드: %1, 작업: %2, 시도: %3</translation>
    </message>
</context>
<context>
    <name>daybook::DiagnosticsView</name>
    <message>
        <source>Value</source>
        <translation>값</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>복사</translation>
    </message>
    <message>
        <source>Verifying…</source>
        <translation>검사 중…</translation>
    </message>
    <message>
        <source>Metrics</source>
        <translation>지표</translation>
    </message>
    <message>
        <source>Metric</source>
        <translation>지표</translation>
    </message>
    <message>
        <source>Prometheus Name</source>
        <translation>Prometheus 이름</translation>
    </message>
    <message>
        <source>Verification progress</source>
        <translation>검사 진행률</translation>
    </message>
    <message>
        <source>Problems found</source>
        <translation>발견된 문제</translation>
    </message>
    <message>
        <source>Reload the metrics</source>
        <translation>지표를 다시 불러옵니다</translation>
    </message>
    <message>
        <source>Save the metrics and problems to a file. The report contains no values, notes or credentials.</source>
        <translation>지표와 문제를 파일로 저장합니다. 보고서에는 값, 메모, 인증 정보가 포함되지 않습니다.</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>불러오는 중…</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>알 수 없음</translation>
    </message>
    <message>
        <source>Click Verify to check the integrity of the database.</source>
        <translation>데이터베이스 무결성을 확인하려면 검사를 누르세요.</translation>
    </message>
    <message>
        <source>Save Report</source>
        <translation>보고서 저장</translation>
    </message>
    <message>
        <source>Text files (*.txt)</source>
        <translation>텍스트 파일 (*.txt)</translation>
    </message>
    <message>
        <source>The report was saved to %1.</source>
        <translation>보고서를 %1에 저장했습니다.</translation>
    </message>
    <message>
        <source>Refresh</source>
        <translation>새로 고침</translation>
    </message>
    <message>
        <source>Verify</source>
        <translation>검사</translation>
    </message>
    <message>
        <source>Save Report…</source>
        <translation>보고서 저장…</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>중지</translation>
    </message>
</context>
<context>
    <name>daybook::DoseTable</name>
    <message>
        <source>Doses by day</source>
        <translation>날짜별 복용</translation>
    </message>
    <message>
        <source>Day</source>
        <translation>일</translation>
    </message>
    <message>
        <source>Doses</source>
        <translation>복용 횟수</translation>
    </message>
    <message>
        <source>Other doses</source>
        <translation>그 밖의 복용</translation>
    </message>
    <message>
        <source>Schedule</source>
        <translation>복용 일정</translation>
    </message>
    <message>
        <source>%1 (for %2)</source>
        <extracomment>The state of a dose, such as &quot;Skipped&quot;, and the time for which it was scheduled</extracomment>
        <translation>%1 (%2 복용분)</translation>
    </message>
    <message>
        <source>%1 (extra)</source>
        <translation>%1 (추가)</translation>
    </message>
    <message>
        <source>Delete the Dose of %1</source>
        <translation>%1 복용 기록 삭제</translation>
    </message>
    <message>
        <source>Taken on Time</source>
        <translation>제시간에 복용함</translation>
    </message>
    <message>
        <source>Taken Now</source>
        <translation>지금 복용함</translation>
    </message>
    <message>
        <source>Skipped</source>
        <translation>건너뜀</translation>
    </message>
    <message>
        <source>Not Recorded</source>
        <translation>기록 없음</translation>
    </message>
    <message>
        <source>Count as an Extra Dose</source>
        <translation>추가 복용으로 계산</translation>
    </message>
    <message>
        <source>Count %1 as the Dose for %2</source>
        <extracomment>Two days with their times, such as &quot;today, 15:00&quot; and &quot;today, 20:00&quot;</extracomment>
        <translation>%1 복용을 %2 복용분으로 계산</translation>
    </message>
</context>
<context>
    <name>daybook::DownloadDialog</name>
    <message>
        <source>Download Entries</source>
        <translation>기록 다운로드</translation>
    </message>
    <message>
        <source>Continue Anyway</source>
        <translation>그래도 계속</translation>
    </message>
    <message>
        <source>Not syncing: %1.</source>
        <translation>동기화가 중지되었습니다. %1.</translation>
    </message>
    <message>
        <source>This device has not finished downloading the account. If you continue now, entries can be added twice or cause conflicts.</source>
        <translation>이 기기에서 계정 다운로드가 끝나지 않았습니다. 지금 계속하면 기록이 두 번 추가되거나 충돌이 생길 수 있습니다.</translation>
    </message>
    <message>
        <source>Daybook downloads the account first, so that no entry is added twice.</source>
        <translation>기록이 두 번 추가되지 않도록 먼저 계정을 다운로드합니다.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln record(s) received so far…</source>
        <translation>
            <numerusform>지금까지 레코드 %Ln개를 받았습니다…</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::DraftController</name>
    <message>
        <source>The draft of your journal entry cannot be saved. Check that the disk has free space.</source>
        <translation>일기 초안을 저장할 수 없습니다. 디스크에 여유 공간이 있는지 확인하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::DueItemDialog</name>
    <message>
        <source>Add Due Entry</source>
        <translation>예정된 기록 추가</translation>
    </message>
    <message>
        <source>&amp;Add</source>
        <translation>추가(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Note</source>
        <translation>메모(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Date</source>
        <translation>날짜(&amp;D)</translation>
    </message>
    <message>
        <source>Your changes apply only to this entry.</source>
        <translation>변경 내용은 이 기록에만 적용됩니다.</translation>
    </message>
</context>
<context>
    <name>daybook::DueItemList</name>
    <message>
        <source>Add</source>
        <translation>추가</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>건너뛰기</translation>
    </message>
    <message>
        <source>Add All</source>
        <translation>모두 추가</translation>
    </message>
    <message numerus="yes">
        <source>%Ln recurring entry(s) due</source>
        <translation>
            <numerusform>추가할 반복 기록 %Ln개</numerusform>
        </translation>
    </message>
    <message>
        <source>Similar entry: %1 (%2)</source>
        <extracomment>A value and a day</extracomment>
        <translation>비슷한 기록: %1 (%2)</translation>
    </message>
    <message>
        <source>Add Anyway</source>
        <translation>그래도 추가</translation>
    </message>
    <message>
        <source>Due at %1</source>
        <translation>%1 예정</translation>
    </message>
    <message>
        <source>Due since %1, %2</source>
        <extracomment>A day and a time</extracomment>
        <translation>%1 %2 예정</translation>
    </message>
    <message>
        <source>%1 · no entry yet</source>
        <translation>%1 · 아직 기록 없음</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>완료</translation>
    </message>
    <message>
        <source>Later</source>
        <translation>나중에</translation>
    </message>
    <message>
        <source>Edit…</source>
        <translation>편집…</translation>
    </message>
    <message>
        <source>Use Existing</source>
        <translation>기존 기록 사용</translation>
    </message>
    <message>
        <source>Skip All</source>
        <translation>모두 건너뛰기</translation>
    </message>
    <message>
        <source>%1 · An extra dose is recorded for %2. Was it this dose?</source>
        <extracomment>%1 is a text such as &quot;Due at 20:00&quot;, and %2 a text such as &quot;today, 13:00&quot;.</extracomment>
        <translation>%1 · %2에 추가 복용이 기록되어 있습니다. 이번 복용분이었나요?</translation>
    </message>
    <message>
        <source>Taken Now</source>
        <translation>지금 복용함</translation>
    </message>
    <message>
        <source>It Was This Dose</source>
        <translation>이번 복용분임</translation>
    </message>
    <message>
        <source>Refill…</source>
        <translation>약 보충…</translation>
    </message>
    <message>
        <source>One Dose</source>
        <translation>한 번 복용</translation>
    </message>
    <message>
        <source>Two Doses</source>
        <translation>두 번 복용</translation>
    </message>
    <message>
        <source>Due</source>
        <translation>입력 예정</translation>
    </message>
    <message>
        <source>Due: %1</source>
        <extracomment>%1 is a list of trackers.</extracomment>
        <translation>입력할 시간: %1</translation>
    </message>
    <message>
        <source>Nothing to do for now</source>
        <translation>지금은 할 일 없음</translation>
    </message>
    <message>
        <source>Also due: %1 (%2)</source>
        <extracomment>A value and a day</extracomment>
        <translation>함께 예정됨: %1 (%2)</translation>
    </message>
    <message>
        <source>Stop Duplicate</source>
        <translation>중복 중지</translation>
    </message>
</context>
<context>
    <name>daybook::EditRunner</name>
    <message>
        <source>Changing entries…</source>
        <translation>기록 변경 중…</translation>
    </message>
    <message>
        <source>The task was stopped. Any changes that it has already made are kept.</source>
        <translation>작업을 중지했습니다. 이미 적용된 변경 사항은 유지됩니다.</translation>
    </message>
    <message numerus="yes">
        <source>The task was stopped, but it had already changed or deleted %Ln record(s).</source>
        <translation>
            <numerusform>작업을 중지했지만 레코드 %Ln개는 이미 변경되거나 삭제되었습니다.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::EntryActions</name>
    <message>
        <source>The list has changed. Select the entries again.</source>
        <translation>목록이 변경되었습니다. 기록을 다시 선택하세요.</translation>
    </message>
    <message>
        <source>&amp;Delete</source>
        <translation>삭제(&amp;D)</translation>
    </message>
    <message>
        <source>The entry will be reverted to the version on the server.</source>
        <translation>기록을 서버 버전으로 되돌립니다.</translation>
    </message>
    <message>
        <source>The entry will be deleted, including any copy that has reached the server.</source>
        <translation>기록이 삭제됩니다. 서버에 이미 전달된 경우 서버에서도 삭제됩니다.</translation>
    </message>
    <message>
        <source>Discard this change?</source>
        <translation>이 변경 사항을 폐기하시겠습니까?</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>변경 사항 폐기(&amp;D)</translation>
    </message>
    <message numerus="yes">
        <source>Cannot delete %Ln entry(s) at once. Select at most %1.</source>
        <translation>
            <numerusform>기록 %Ln개를 한 번에 삭제할 수 없습니다. %1개 이하로 선택하세요.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Delete %Ln entry(s)?</source>
        <translation>
            <numerusform>기록 %Ln개를 삭제하시겠습니까?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Cannot copy %Ln entry(s) at once. Select at most %1, or use File &gt; Export.</source>
        <translation>
            <numerusform>기록 %Ln개를 한 번에 복사할 수 없습니다. %1개 이하로 선택하거나 파일 &gt; 내보내기를 사용하세요.</numerusform>
        </translation>
    </message>
    <message>
        <source>The deletion will be discarded, and the entry will be kept.</source>
        <translation>삭제가 폐기되고 항목이 유지됩니다.</translation>
    </message>
    <message>
        <source>Move to Tracker</source>
        <translation>트래커로 이동</translation>
    </message>
    <message>
        <source>&amp;Move</source>
        <translation>이동(&amp;M)</translation>
    </message>
    <message numerus="yes">
        <source>Move %Ln entry(s) &amp;to:</source>
        <translation>
            <numerusform>기록 %Ln개를 옮길 트래커(&amp;T):</numerusform>
        </translation>
    </message>
    <message>
        <source>Choose a tracker.</source>
        <translation>트래커를 선택하세요.</translation>
    </message>
    <message>
        <source>Change Label</source>
        <translation>라벨 변경</translation>
    </message>
    <message>
        <source>C&amp;hange</source>
        <translation>변경(&amp;H)</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Label for %Ln entry(s):</source>
        <translation>
            <numerusform>기록 %Ln개의 라벨(&amp;L):</numerusform>
        </translation>
    </message>
    <message>
        <source>Leave the field empty to remove the label.</source>
        <translation>라벨을 없애려면 비워 두세요.</translation>
    </message>
    <message>
        <source>The version on the server will be restored. No entries will be deleted.</source>
        <translation>서버 버전으로 되돌립니다. 기록은 삭제되지 않습니다.</translation>
    </message>
    <message>
        <source>The default will be restored. No entries will be deleted.</source>
        <translation>기본값으로 되돌립니다. 기록은 삭제되지 않습니다.</translation>
    </message>
    <message>
        <source>Choose a tracker, or type a name to create one with the same fields. Units are converted.</source>
        <translation>트래커를 선택하거나, 이름을 입력하여 필드가 같은 트래커를 만드세요. 단위는 환산됩니다.</translation>
    </message>
    <message>
        <source>Select up to %L1 entries of one tracker whose unit can be converted. To correct another unit, edit the tracker.</source>
        <translation>단위를 환산할 수 있는 트래커 하나에서 기록을 %L1개까지 선택하세요. 다른 단위를 정정하려면 트래커를 편집하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::EntryBrowser</name>
    <message>
        <source>No entries yet.
Type a value above and press Enter.</source>
        <translation>아직 기록이 없습니다.
위에 값을 입력하고 Enter 키를 누르세요.</translation>
    </message>
    <message>
        <source>The entries of this account have not been downloaded yet.</source>
        <translation>이 계정의 기록을 아직 내려받지 않았습니다.</translation>
    </message>
    <message>
        <source>All entries are synced.</source>
        <translation>모든 기록이 동기화되었습니다.</translation>
    </message>
    <message>
        <source>No matching entries.</source>
        <translation>일치하는 기록이 없습니다.</translation>
    </message>
    <message numerus="yes">
        <source>This device has %Ln local entry(s) outside this account. To sync local entries, choose Account &gt; Move Local Entries to Account.</source>
        <translation>
            <numerusform>이 계정에 속하지 않은 로컬 기록이 이 기기에 %Ln개 있습니다. 동기화하려면 계정 &gt; 로컬 기록을 계정으로 이동을 선택하세요.</numerusform>
        </translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>불러오는 중…</translation>
    </message>
    <message>
        <source>Entries</source>
        <translation>기록</translation>
    </message>
    <message>
        <source>Close Sync Details</source>
        <translation>동기화 정보 닫기</translation>
    </message>
    <message>
        <source>Sync Details</source>
        <translation>동기화 정보</translation>
    </message>
    <message>
        <source>No entries in this period.</source>
        <translation>이 기간에는 기록이 없습니다.</translation>
    </message>
    <message>
        <source>Search all periods</source>
        <translation>전체 기간에서 검색합니다</translation>
    </message>
    <message>
        <source>Entry Details</source>
        <translation>기록 정보</translation>
    </message>
    <message numerus="yes">
        <source>%Ln in Other Periods</source>
        <translation>
            <numerusform>다른 기간에 %Ln개</numerusform>
        </translation>
    </message>
    <message>
        <source>Correct…</source>
        <translation>정정…</translation>
    </message>
    <message>
        <source>Edit the selected entry</source>
        <translation>선택한 기록을 수정합니다</translation>
    </message>
    <message>
        <source>Confirm that the selected unlikely values are correct</source>
        <translation>선택한 의심스러운 값이 올바르다고 확인합니다</translation>
    </message>
    <message numerus="yes">
        <source>Keep %Ln Value(s)</source>
        <translation>
            <numerusform>값 %Ln개 유지</numerusform>
        </translation>
    </message>
    <message>
        <source>No entries yet.
Open a tracker to add an entry.</source>
        <translation>아직 기록이 없습니다.
기록을 추가하려면 트래커를 여세요.</translation>
    </message>
    <message>
        <source>No entries yet.
Write above and press Ctrl+Enter.</source>
        <translation>아직 기록이 없습니다.
위에 내용을 적고 Ctrl+Enter를 누르세요.</translation>
    </message>
    <message>
        <source>Sign in to sync your entries with other devices.</source>
        <translation>기록을 다른 기기와 동기화하려면 로그인하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::EntryController</name>
    <message numerus="yes">
        <source>%Ln entry(s) moved to “%1”.</source>
        <translation>
            <numerusform>기록 %Ln개를 “%1” 트래커로 옮겼습니다.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) moved to Recently Deleted.</source>
        <translation>
            <numerusform>기록 %Ln개를 최근 삭제한 기록으로 옮겼습니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>The entry was saved, but the current filter hides it.</source>
        <translation>기록을 저장했지만 현재 필터 때문에 표시되지 않습니다.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) marked as income.</source>
        <translation>
            <numerusform>기록 %Ln개를 수입으로 표시했습니다.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) marked as refunds.</source>
        <translation>
            <numerusform>기록 %Ln개를 환불로 표시했습니다.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) marked as spending.</source>
        <translation>
            <numerusform>기록 %Ln개를 지출로 표시했습니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>The unit was corrected.</source>
        <translation>단위를 정정했습니다.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) kept as correct.</source>
        <translation>
            <numerusform>기록 %Ln개를 올바른 값으로 유지했습니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>Added an entry to %1.</source>
        <translation>%1에 기록을 추가했습니다.</translation>
    </message>
    <message numerus="yes">
        <source>Label %Ln other payment(s) to “%1” as “%2”?</source>
        <translation>
            <numerusform>거래처가 “%1”인 다른 결제 %Ln건에도 “%2” 라벨을 지정하시겠습니까?</numerusform>
        </translation>
    </message>
    <message>
        <source>Label All</source>
        <translation>모두 라벨 지정</translation>
    </message>
    <message>
        <source>The other payments to “%1” were labeled as “%2”.</source>
        <translation>거래처가 “%1”인 다른 결제에 “%2” 라벨을 지정했습니다.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) marked as transfers.</source>
        <translation>
            <numerusform>기록 %Ln개를 이체로 표시했습니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>The entries are now one payment: %1.</source>
        <translation>기록을 하나의 결제로 합쳤습니다: %1.</translation>
    </message>
</context>
<context>
    <name>daybook::EntryEditDialog</name>
    <message>
        <source>Edit Entry</source>
        <translation>기록 편집</translation>
    </message>
    <message>
        <source>Ti&amp;me</source>
        <translation>시간(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;Note</source>
        <translation>메모(&amp;N)</translation>
    </message>
    <message>
        <source>Discard the changes to the note?</source>
        <translation>메모의 변경 사항을 폐기할까요?</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>변경 사항 폐기(&amp;D)</translation>
    </message>
</context>
<context>
    <name>daybook::EntryForm</name>
    <message>
        <source>&amp;Note</source>
        <translation>메모(&amp;N)</translation>
    </message>
    <message>
        <source>Ti&amp;me</source>
        <translation>시간(&amp;M)</translation>
    </message>
    <message>
        <source>A&amp;dd</source>
        <translation>추가(&amp;D)</translation>
    </message>
    <message>
        <source>Save the entry (Enter)</source>
        <translation>기록 저장(Enter)</translation>
    </message>
</context>
<context>
    <name>daybook::EntryInputs</name>
    <message>
        <source>Meter re&amp;placed</source>
        <translation>계량기 교체(&amp;P)</translation>
    </message>
    <message>
        <source>Tracker</source>
        <translation>트래커</translation>
    </message>
    <message>
        <source>Trac&amp;ker</source>
        <translation>트래커(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Label</source>
        <translation>라벨(&amp;L)</translation>
    </message>
    <message>
        <source>%1 (old meter)</source>
        <translation>%1(이전 계량기)</translation>
    </message>
    <message>
        <source>%1 (new meter)</source>
        <translation>%1(새 계량기)</translation>
    </message>
    <message>
        <source>h:mm</source>
        <translation>시:분</translation>
    </message>
    <message>
        <source>Enter the last reading of the old meter.</source>
        <translation>이전 계량기의 마지막 지침을 입력하세요.</translation>
    </message>
    <message>
        <source>Save Anyway</source>
        <translation>그대로 저장</translation>
    </message>
    <message>
        <source>Yes, It Was Replaced</source>
        <translation>예, 교체했습니다</translation>
    </message>
    <message>
        <source>Enter the first reading of the new meter.</source>
        <translation>새 계량기의 첫 지침을 입력하세요.</translation>
    </message>
    <message>
        <source>Spending or income</source>
        <translation>지출 또는 수입</translation>
    </message>
    <message>
        <source>Spending</source>
        <translation>지출</translation>
    </message>
    <message>
        <source>Income</source>
        <translation>수입</translation>
    </message>
    <message>
        <source>The fields or units of “%1” differ. To choose where each value goes, right-click the entry in the list and choose Move to Tracker.</source>
        <translation>“%1”은(는) 필드나 단위가 다릅니다. 각 값을 옮길 위치를 정하려면 목록에서 기록을 마우스 오른쪽 버튼으로 클릭하고 트래커로 이동을 선택하세요.</translation>
    </message>
    <message>
        <source>No tracker has this name. Choose a tracker from the list.</source>
        <translation>이 이름의 트래커가 없습니다. 목록에서 트래커를 선택하세요.</translation>
    </message>
    <message>
        <source>The entry is empty. Write something first.</source>
        <translation>기록이 비어 있습니다. 먼저 내용을 입력하세요.</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>보냄</translation>
    </message>
    <message>
        <source>Received</source>
        <translation>받음</translation>
    </message>
</context>
<context>
    <name>daybook::EntryPage</name>
    <message>
        <source>Report…</source>
        <translation>보고서…</translation>
    </message>
    <message>
        <source>Chart</source>
        <translation>차트</translation>
    </message>
    <message>
        <source>Not Synced</source>
        <translation>동기화 안 됨</translation>
    </message>
    <message>
        <source>All Entries</source>
        <translation>모든 기록</translation>
    </message>
    <message>
        <source>A change to this tracker has not been synced. %1</source>
        <translation>이 트래커의 변경 사항이 동기화되지 않았습니다. %1</translation>
    </message>
    <message>
        <source>Field for the figures and the chart</source>
        <translation>통계와 차트에 표시할 필드</translation>
    </message>
    <message>
        <source>Tracker settings</source>
        <translation>트래커 설정</translation>
    </message>
    <message>
        <source>Past days, comparison and more</source>
        <translation>지난 날짜 입력, 비교 등</translation>
    </message>
    <message>
        <source>Show All</source>
        <translation>모두 표시</translation>
    </message>
    <message>
        <source>Show the entries of all labels</source>
        <translation>모든 라벨의 기록 표시</translation>
    </message>
</context>
<context>
    <name>daybook::EntryTableModel</name>
    <message>
        <source>%1, suspect and left out of the figures</source>
        <translation>%1, 의심스러워 통계에서 제외됨</translation>
    </message>
</context>
<context>
    <name>daybook::EntryTableView</name>
    <message>
        <source>Show All Entries</source>
        <translation>모든 기록 표시</translation>
    </message>
    <message>
        <source>Entries</source>
        <translation>기록</translation>
    </message>
</context>
<context>
    <name>daybook::ExportScopeDialog</name>
    <message>
        <source>Export Entries</source>
        <translation>기록 내보내기</translation>
    </message>
    <message>
        <source>&amp;Selection</source>
        <translation>선택한 기록(&amp;S)</translation>
    </message>
    <message numerus="yes">
        <source>%Ln selected entry(s)</source>
        <translation>
            <numerusform>선택한 기록 %Ln개</numerusform>
        </translation>
    </message>
    <message>
        <source>Current &amp;view</source>
        <translation>현재 보기(&amp;V)</translation>
    </message>
    <message>
        <source>Ever&amp;ything</source>
        <translation>전체(&amp;Y)</translation>
    </message>
    <message>
        <source>All entries of all trackers</source>
        <translation>모든 트래커의 모든 기록</translation>
    </message>
    <message>
        <source>&amp;Export…</source>
        <translation>내보내기(&amp;E)…</translation>
    </message>
    <message>
        <source>All trackers</source>
        <translation>모든 트래커</translation>
    </message>
    <message>
        <source>Only the listed entries</source>
        <translation>목록에 표시된 기록만</translation>
    </message>
</context>
<context>
    <name>daybook::FailureSummary</name>
    <message>
        <source>the change was made by a newer version of Daybook</source>
        <translation>더 새로운 버전의 Daybook에서 만든 변경 사항입니다</translation>
    </message>
    <message>
        <source>Install the latest version of Daybook.</source>
        <translation>최신 버전의 Daybook을 설치하세요.</translation>
    </message>
    <message>
        <source>Show only the entries with this error</source>
        <translation>이 오류가 있는 기록만 표시합니다</translation>
    </message>
    <message>
        <source>Send all entries with this error again</source>
        <translation>이 오류가 있는 기록을 모두 다시 전송합니다</translation>
    </message>
    <message>
        <source>Show entries: %1</source>
        <translation>기록 표시: %1</translation>
    </message>
    <message>
        <source>Retry all: %1</source>
        <translation>모두 다시 시도: %1</translation>
    </message>
    <message>
        <source>Show Entries</source>
        <translation>기록 표시</translation>
    </message>
    <message>
        <source>Retry All</source>
        <translation>모두 다시 시도</translation>
    </message>
    <message>
        <source>Needs attention</source>
        <translation>조치 필요</translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) could not be synced: %1.</source>
        <translation>
            <numerusform>기록 %Ln개를 동기화하지 못했습니다. %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) also changed on another device. Choose which version to keep.</source>
        <translation>
            <numerusform>기록 %Ln개가 다른 기기에서도 변경되었습니다. 유지할 버전을 선택하세요.</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete all of these entries again</source>
        <translation>이 항목을 모두 다시 삭제</translation>
    </message>
    <message>
        <source>Discard the deletions and keep all of these entries</source>
        <translation>삭제를 폐기하고 이 항목을 모두 유지</translation>
    </message>
    <message numerus="yes">
        <source>%Ln deleted entry(s) reappeared on the server. The restore from a backup may have been meant to bring them back. Choose whether to delete them again or keep them.</source>
        <translation>
            <numerusform>삭제한 기록 %Ln개가 서버에 다시 생겼습니다. 이 기록을 되살리려고 백업에서 복원했을 수도 있습니다. 다시 삭제할지 유지할지 선택하세요.</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete again: %1</source>
        <translation>다시 삭제: %1</translation>
    </message>
    <message>
        <source>Keep entries: %1</source>
        <translation>기록 유지: %1</translation>
    </message>
    <message>
        <source>Delete Again</source>
        <translation>다시 삭제</translation>
    </message>
    <message>
        <source>Keep Entries</source>
        <translation>기록 유지</translation>
    </message>
    <message>
        <source>Resolve…</source>
        <translation>해결…</translation>
    </message>
    <message>
        <source>Compare both versions and choose which to keep</source>
        <translation>두 버전을 비교하고 유지할 버전을 선택합니다</translation>
    </message>
</context>
<context>
    <name>daybook::FaultBanner</name>
    <message>
        <source>Active network faults: %1</source>
        <translation>적용 중인 네트워크 장애: %1</translation>
    </message>
    <message>
        <source>; </source>
        <translation>; </translation>
    </message>
    <message>
        <source>Syncing is paused in the Sync Inspector.</source>
        <translation>동기화 검사기에서 동기화를 일시 중지했습니다.</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>재개</translation>
    </message>
    <message>
        <source>Remove Faults and Resume</source>
        <translation>장애 제거 후 재개</translation>
    </message>
    <message>
        <source>Remove Faults</source>
        <translation>장애 제거</translation>
    </message>
</context>
<context>
    <name>daybook::FaultsView</name>
    <message>
        <source>Offline</source>
        <translation>오프라인</translation>
    </message>
    <message>
        <source>Lose Next Response</source>
        <translation>다음 응답 유실</translation>
    </message>
    <message>
        <source>Reject Next</source>
        <translation>다음 요청 거부</translation>
    </message>
    <message>
        <source>Slow</source>
        <translation>느림</translation>
    </message>
    <message>
        <source>Random</source>
        <translation>무작위</translation>
    </message>
    <message>
        <source>Effect</source>
        <translation>동작</translation>
    </message>
    <message>
        <source>Affected requests</source>
        <translation>대상 요청</translation>
    </message>
    <message>
        <source>Frequency</source>
        <translation>빈도</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>제거</translation>
    </message>
    <message>
        <source>Remove the selected faults (Delete)</source>
        <translation>선택한 장애 제거(Delete)</translation>
    </message>
    <message>
        <source>Selected record</source>
        <translation>선택한 레코드</translation>
    </message>
    <message>
        <source>Once</source>
        <translation>한 번</translation>
    </message>
    <message>
        <source>Three times</source>
        <translation>세 번</translation>
    </message>
    <message>
        <source>Randomly</source>
        <translation>무작위</translation>
    </message>
    <message>
        <source>Always</source>
        <translation>항상</translation>
    </message>
    <message>
        <source>Fault</source>
        <translation>장애</translation>
    </message>
    <message>
        <source>Add</source>
        <translation>추가</translation>
    </message>
    <message>
        <source>Activate this fault</source>
        <translation>이 장애를 적용합니다</translation>
    </message>
    <message>
        <source>Active faults</source>
        <translation>적용 중인 장애</translation>
    </message>
    <message>
        <source>No active faults</source>
        <translation>적용 중인 장애 없음</translation>
    </message>
    <message>
        <source>The fault is invalid: %1.</source>
        <translation>장애가 올바르지 않습니다: %1.</translation>
    </message>
    <message>
        <source>The fault as text. You can edit it.</source>
        <translation>텍스트로 나타낸 장애입니다. 직접 편집할 수 있습니다.</translation>
    </message>
</context>
<context>
    <name>daybook::FieldComparisonDialog</name>
    <message>
        <source>&amp;Report…</source>
        <translation>보고서(&amp;R)…</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>비교</translation>
    </message>
    <message>
        <source>on the same day</source>
        <translation>같은 날</translation>
    </message>
    <message>
        <source>on the next day</source>
        <translation>다음 날</translation>
    </message>
    <message>
        <source>Day of the second field</source>
        <translation>두 번째 필드의 기준일</translation>
    </message>
    <message>
        <source>C&amp;ompare:</source>
        <translation>기준(&amp;O):</translation>
    </message>
    <message>
        <source>&amp;With:</source>
        <translation>비교 대상(&amp;W):</translation>
    </message>
    <message>
        <source>A comparison needs two fields. Add another tracker first.</source>
        <translation>비교하려면 필드가 두 개 필요합니다. 먼저 트래커를 하나 더 추가하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::FieldMappingView</name>
    <message>
        <source>Fields and their columns</source>
        <translation>필드와 해당 열</translation>
    </message>
    <message>
        <source>Field</source>
        <translation>필드</translation>
    </message>
    <message>
        <source>Comes From</source>
        <translation>가져올 열</translation>
    </message>
    <message>
        <source>Examples</source>
        <translation>예시</translation>
    </message>
    <message>
        <source>Unit in File</source>
        <translation>파일의 단위</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>종류</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>결과</translation>
    </message>
    <message>
        <source>Into Tracker</source>
        <translation>대상 트래커</translation>
    </message>
    <message>
        <source>Tracker for “%1”</source>
        <translation>“%1”의 대상 트래커</translation>
    </message>
    <message>
        <source>None</source>
        <translation>없음</translation>
    </message>
    <message>
        <source>%1, in a new field</source>
        <translation>%1, 새 필드에 저장</translation>
    </message>
    <message>
        <source>The whole note</source>
        <translation>메모 전체</translation>
    </message>
    <message>
        <source>Not imported</source>
        <translation>가져오지 않음</translation>
    </message>
    <message>
        <source>New field</source>
        <translation>새 필드</translation>
    </message>
    <message>
        <source>Add to note</source>
        <translation>메모에 추가</translation>
    </message>
    <message>
        <source>Import “%1”</source>
        <translation>“%1” 가져오기</translation>
    </message>
    <message>
        <source>No column</source>
        <translation>열 없음</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1, number %2</source>
        <translation>%1, %2번째 숫자</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation>%2의 %1</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1부터 %2까지</translation>
    </message>
</context>
<context>
    <name>daybook::FormulaEditor</name>
    <message>
        <source>Calculated fields</source>
        <translation>계산 필드</translation>
    </message>
    <message>
        <source>Add Ca&amp;lculated Field</source>
        <translation>계산 필드 추가(&amp;L)</translation>
    </message>
    <message>
        <source>Compute a value from other fields, or name a constant</source>
        <translation>다른 필드로 값을 계산하거나 상수에 이름을 붙입니다</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>이름</translation>
    </message>
    <message>
        <source>Number or formula</source>
        <translation>숫자 또는 수식</translation>
    </message>
    <message>
        <source>Unit</source>
        <translation>단위</translation>
    </message>
    <message numerus="yes">
        <source>%n decimal(s)</source>
        <translation>
            <numerusform>소수 %n자리</numerusform>
        </translation>
    </message>
    <message>
        <source>Remove calculated field</source>
        <translation>계산 필드 제거</translation>
    </message>
    <message>
        <source>Calculated field</source>
        <translation>계산 필드</translation>
    </message>
    <message>
        <source>Decimals</source>
        <translation>소수 자릿수</translation>
    </message>
    <message>
        <source>Another field has this name. Choose a different name.</source>
        <translation>같은 이름의 필드가 있습니다. 다른 이름을 입력하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::HabitCalendar</name>
    <message>
        <source>Calendar</source>
        <translation>달력</translation>
    </message>
    <message>
        <source>Un&amp;check</source>
        <translation>체크 해제(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Check</source>
        <translation>체크(&amp;C)</translation>
    </message>
    <message>
        <source>Do Not &amp;Skip</source>
        <translation>건너뛰기 취소(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Skip This Day</source>
        <translation>이날 건너뛰기(&amp;S)</translation>
    </message>
    <message>
        <source>Click a day on which you did not avoid it</source>
        <translation>참지 못한 날을 클릭하세요</translation>
    </message>
    <message>
        <source>Click a day to check it, or right-click to skip it</source>
        <translation>날짜를 클릭하여 체크하거나 오른쪽 클릭하여 건너뜁니다</translation>
    </message>
</context>
<context>
    <name>daybook::HistoryView</name>
    <message>
        <source>Edited on this device</source>
        <translation>이 기기에서 수정됨</translation>
    </message>
    <message>
        <source>Deleted on this device</source>
        <translation>이 기기에서 삭제됨</translation>
    </message>
    <message>
        <source>Merged with a change from another device</source>
        <translation>다른 기기의 변경 사항과 병합됨</translation>
    </message>
    <message>
        <source>Changed on another device</source>
        <translation>다른 기기에서 변경됨</translation>
    </message>
    <message>
        <source>Discarded on this device</source>
        <translation>이 기기에서 폐기됨</translation>
    </message>
    <message>
        <source>Replaced when resolving a conflict</source>
        <translation>충돌 해결 중 대체됨</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>복원</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>복사</translation>
    </message>
    <message>
        <source>Copy the selected version as text</source>
        <translation>선택한 버전을 텍스트로 복사합니다</translation>
    </message>
    <message>
        <source>Earlier versions</source>
        <translation>이전 버전</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>복사됨</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Restore the selected version</source>
        <translation>선택한 버전을 복원합니다</translation>
    </message>
    <message>
        <source>Removed by undoing an import</source>
        <translation>가져오기 실행 취소로 제거됨</translation>
    </message>
    <message>
        <source>Adjusted by the server</source>
        <translation>서버에서 조정됨</translation>
    </message>
</context>
<context>
    <name>daybook::ImportDialog</name>
    <message>
        <source>&amp;Import</source>
        <translation>가져오기(&amp;I)</translation>
    </message>
    <message>
        <source>Import %1</source>
        <translation>%1 가져오기</translation>
    </message>
    <message>
        <source>Cl&amp;ose</source>
        <translation>닫기(&amp;O)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>취소</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>중지</translation>
    </message>
    <message>
        <source>&amp;Skip existing entries</source>
        <translation>이미 있는 기록 건너뛰기(&amp;S)</translation>
    </message>
    <message>
        <source>Import progress</source>
        <translation>가져오기 진행률</translation>
    </message>
    <message>
        <source>Paste Entries</source>
        <translation>기록 붙여넣기</translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) added so far…</source>
        <translation>
            <numerusform>지금까지 기록 %Ln개 추가됨…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) added.</source>
        <translation>
            <numerusform>기록 %Ln개를 추가했습니다.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) can be added.</source>
        <translation>
            <numerusform>기록 %Ln개를 추가할 수 있습니다.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) already exist.</source>
        <translation>
            <numerusform>기록 %Ln개는 이미 있습니다.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln row(s) cannot be read.</source>
        <translation>
            <numerusform>%Ln개 행을 읽을 수 없습니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>The disk is full. Free up space, then import the file again to add the remaining entries.</source>
        <translation>디스크가 가득 찼습니다. 공간을 확보한 후 파일을 다시 가져오면 나머지 기록이 추가됩니다.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln tracker(s) restored.</source>
        <translation>
            <numerusform>트래커 %Ln개를 복원했습니다.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln tracker(s) can be restored.</source>
        <translation>
            <numerusform>트래커 %Ln개를 복원할 수 있습니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Restore deleted entries</source>
        <translation>삭제한 기록 복원(&amp;R)</translation>
    </message>
    <message>
        <source>Use sa&amp;ved choices</source>
        <translation>저장된 선택 사항 사용(&amp;V)</translation>
    </message>
    <message>
        <source>Apply the choices that you made for the last file with these columns</source>
        <translation>같은 열이 있는 이전 파일에서 선택한 사항을 적용합니다</translation>
    </message>
    <message>
        <source>Copy the list of skipped rows</source>
        <translation>건너뛴 행의 목록을 복사합니다</translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) that you have deleted are skipped.</source>
        <translation>
            <numerusform>이전에 삭제한 기록 %Ln개는 건너뜁니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>Import the file again to add the rest.</source>
        <translation>나머지를 추가하려면 파일을 다시 가져오세요.</translation>
    </message>
    <message>
        <source>Copy Skipped &amp;List</source>
        <translation>건너뛴 목록 복사(&amp;L)</translation>
    </message>
    <message>
        <source>Columns</source>
        <translation>열</translation>
    </message>
    <message>
        <source>Import i&amp;nto:</source>
        <translation>가져올 위치(&amp;N):</translation>
    </message>
    <message>
        <source>“%1”</source>
        <translation>“%1”</translation>
    </message>
    <message>
        <source>The trackers in the file</source>
        <translation>파일에 있는 트래커</translation>
    </message>
    <message>
        <source>Several trackers, as listed below</source>
        <translation>아래에 나열된 여러 트래커</translation>
    </message>
    <message>
        <source>The file covers %1 to %2.</source>
        <translation>파일의 기간은 %1~%2입니다.</translation>
    </message>
    <message numerus="yes">
        <source>%n new tracker(s): %1.</source>
        <translation>
            <numerusform>새 트래커 %n개: %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>Layout: %1.</source>
        <translation>양식: %1.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) added to %1.</source>
        <translation>
            <numerusform>%1에 기록 %Ln개를 추가했습니다.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) updated.</source>
        <translation>
            <numerusform>기록 %Ln개를 업데이트했습니다.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) can be updated.</source>
        <translation>
            <numerusform>기록 %Ln개를 업데이트할 수 있습니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>Check the tracker, the units and the results above.</source>
        <translation>위의 트래커, 단위, 결과를 확인하세요.</translation>
    </message>
    <message>
        <source>Choose the role of each column above its name.</source>
        <translation>각 열의 이름 위에서 역할을 선택하세요.</translation>
    </message>
    <message>
        <source>Uncheck the pairs that are different payments.</source>
        <translation>서로 다른 결제인 짝은 선택을 해제하세요.</translation>
    </message>
    <message>
        <source>New from template: %1</source>
        <translation>템플릿으로 새로 만들기: %1</translation>
    </message>
    <message>
        <source>Template: %1.</source>
        <translation>템플릿: %1.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) get the label that their payee had last time.</source>
        <translation>
            <numerusform>기록 %Ln개에는 같은 거래처에 마지막으로 사용한 라벨이 지정됩니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>Some rows are left out; see the Skipped tab.</source>
        <translation>일부 행은 제외됩니다. 건너뜀 탭을 확인하세요.</translation>
    </message>
    <message>
        <source>See the Notices tab too.</source>
        <translation>참고 사항 탭도 확인하세요.</translation>
    </message>
    <message>
        <source>Choose it in the list of fields.</source>
        <translation>필드 목록에서 열을 선택하세요.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln row(s) count neither as spending nor as income; see the Transfers tab.</source>
        <translation>
            <numerusform>행 %Ln개는 지출이나 수입으로 집계되지 않습니다. 이체 탭을 확인하세요.</numerusform>
        </translation>
    </message>
    <message>
        <source>Uncheck the rows that are no transfers.</source>
        <translation>이체가 아닌 행은 선택을 해제하세요.</translation>
    </message>
    <message>
        <source>Further encodings are under Advanced.</source>
        <translation>다른 인코딩은 고급에 있습니다.</translation>
    </message>
    <message>
        <source>Enter any other as the unit in the list of fields.</source>
        <translation>다른 통화는 필드 목록에 단위로 입력하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::ImportExportController</name>
    <message>
        <source>Import Entries</source>
        <translation>기록 가져오기</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>모든 파일 (*)</translation>
    </message>
    <message>
        <source>The clipboard contains no text.</source>
        <translation>클립보드에 텍스트가 없습니다.</translation>
    </message>
    <message>
        <source>Export Entries</source>
        <translation>기록 내보내기</translation>
    </message>
    <message>
        <source>JSON files (*.json)</source>
        <translation>JSON 파일 (*.json)</translation>
    </message>
    <message>
        <source>Exporting…</source>
        <translation>내보내는 중…</translation>
    </message>
    <message>
        <source>An import is in progress. Entries that were already added are kept. Import the file again to add the rest.</source>
        <translation>가져오기가 진행 중입니다. 이미 추가된 기록은 유지됩니다. 나머지를 추가하려면 파일을 다시 가져오세요.</translation>
    </message>
    <message>
        <source>An export is in progress. The file is not saved until the export finishes.</source>
        <translation>내보내기가 진행 중입니다. 내보내기가 끝나야 파일이 저장됩니다.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) exported so far…</source>
        <translation>
            <numerusform>지금까지 기록 %Ln개 내보냄…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) exported to %1.</source>
        <translation>
            <numerusform>기록 %Ln개를 %1 파일로 내보냈습니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>An import of more than %L1 entries cannot be undone.</source>
        <translation>기록이 %L1개를 넘는 가져오기는 실행 취소할 수 없습니다.</translation>
    </message>
    <message>
        <source>Tables, statements and archives (%1)</source>
        <translation>표, 거래 내역, 압축 파일 (%1)</translation>
    </message>
    <message>
        <source>CSV files with all details (*.csv)</source>
        <translation>모든 세부 정보가 있는 CSV 파일 (*.csv)</translation>
    </message>
    <message>
        <source>CSV files for spreadsheets (*.csv)</source>
        <translation>스프레드시트용 CSV 파일 (*.csv)</translation>
    </message>
</context>
<context>
    <name>daybook::ImportResultView</name>
    <message>
        <source>Result of the import</source>
        <translation>가져오기 결과</translation>
    </message>
    <message>
        <source>Entries</source>
        <translation>기록</translation>
    </message>
    <message>
        <source>Skipped</source>
        <translation>건너뜀</translation>
    </message>
    <message>
        <source>Line</source>
        <translation>줄</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>이유</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>내용</translation>
    </message>
    <message>
        <source>No new entries</source>
        <translation>새 기록 없음</translation>
    </message>
    <message>
        <source>Nothing is skipped</source>
        <translation>건너뛰는 항목 없음</translation>
    </message>
    <message>
        <source>Entries (%L1)</source>
        <translation>기록(%L1)</translation>
    </message>
    <message>
        <source>Skipped (%L1)</source>
        <translation>건너뜀(%L1)</translation>
    </message>
    <message>
        <source>%1 in “%2”</source>
        <translation>“%2” 열: %1</translation>
    </message>
    <message>
        <source>Missing value</source>
        <translation>값 없음</translation>
    </message>
    <message>
        <source>Invalid number</source>
        <translation>잘못된 숫자</translation>
    </message>
    <message>
        <source>Missing time</source>
        <translation>시간 없음</translation>
    </message>
    <message>
        <source>Invalid date or time</source>
        <translation>잘못된 날짜 또는 시간</translation>
    </message>
    <message>
        <source>Text too long</source>
        <translation>텍스트가 너무 김</translation>
    </message>
    <message>
        <source>Malformed row</source>
        <translation>잘못된 행 형식</translation>
    </message>
    <message>
        <source>Unknown whether money goes out or in</source>
        <translation>출금인지 입금인지 알 수 없음</translation>
    </message>
    <message>
        <source>Deleted before the export</source>
        <translation>내보내기 전에 삭제됨</translation>
    </message>
    <message>
        <source>Not an entry</source>
        <translation>기록이 아님</translation>
    </message>
    <message>
        <source>Total or balance</source>
        <translation>합계 또는 잔액</translation>
    </message>
    <message>
        <source>No values</source>
        <translation>값 없음</translation>
    </message>
    <message>
        <source>Already exists</source>
        <translation>이미 있음</translation>
    </message>
    <message>
        <source>Deleted after an earlier import</source>
        <translation>이전에 가져온 후 삭제됨</translation>
    </message>
    <message>
        <source>Tables</source>
        <translation>표</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>표</translation>
    </message>
    <message>
        <source>Rows</source>
        <translation>행</translation>
    </message>
    <message>
        <source>Tables (%L1 of %L2)</source>
        <translation>표(%L2개 중 %L1개)</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation>%2의 %1</translation>
    </message>
    <message>
        <source>This hour occurs twice; import a longer period</source>
        <translation>두 번 반복되는 시간대임. 더 긴 기간을 가져오세요</translation>
    </message>
    <message>
        <source>Contradicts the balance</source>
        <translation>잔액과 맞지 않음</translation>
    </message>
    <message>
        <source>Excluded by the profile</source>
        <translation>프로필에서 제외함</translation>
    </message>
    <message>
        <source>Failed, canceled or pending payment</source>
        <translation>실패했거나 취소되었거나 대기 중인 결제</translation>
    </message>
    <message>
        <source>Pairs</source>
        <translation>짝</translation>
    </message>
    <message>
        <source>In the File</source>
        <translation>파일</translation>
    </message>
    <message>
        <source>In Daybook</source>
        <translation>Daybook</translation>
    </message>
    <message>
        <source>Due: %1</source>
        <translation>예정: %1</translation>
    </message>
    <message>
        <source>Pairs (%L1 of %L2)</source>
        <translation>짝(%L2개 중 %L1개)</translation>
    </message>
    <message>
        <source>Notices</source>
        <translation>참고 사항</translation>
    </message>
    <message>
        <source>Notice</source>
        <translation>참고 사항</translation>
    </message>
    <message>
        <source>Notices (%L1)</source>
        <translation>참고 사항(%L1)</translation>
    </message>
    <message>
        <source>Differs from the stored entry, not applied</source>
        <translation>저장된 기록과 달라 적용하지 않음</translation>
    </message>
    <message>
        <source>Transfer, %1 received</source>
        <translation>이체, %1 입금</translation>
    </message>
    <message>
        <source>Transfer, %1 sent</source>
        <translation>이체, %1 출금</translation>
    </message>
    <message>
        <source>Transfers</source>
        <translation>이체</translation>
    </message>
    <message>
        <source>Transfers (%L1 of %L2)</source>
        <translation>이체(%L2개 중 %L1개)</translation>
    </message>
    <message>
        <source>Left out</source>
        <translation>제외됨</translation>
    </message>
    <message>
        <source>Other side: %1</source>
        <translation>반대쪽: %1</translation>
    </message>
    <message>
        <source>You have marked it</source>
        <translation>직접 표시함</translation>
    </message>
    <message>
        <source>Same counterparty: %1</source>
        <translation>같은 거래처: %1</translation>
    </message>
</context>
<context>
    <name>daybook::InlineMessage</name>
    <message>
        <source>Close message</source>
        <translation>메시지 닫기</translation>
    </message>
</context>
<context>
    <name>daybook::InspectorDock</name>
    <message>
        <source>Sync Inspector</source>
        <translation>동기화 검사기</translation>
    </message>
    <message>
        <source>Scenarios</source>
        <translation>시나리오</translation>
    </message>
    <message>
        <source>Diagnostics</source>
        <translation>진단</translation>
    </message>
    <message>
        <source>The fault in the syntax of “daybook-cli sync --fault”. You can edit it.</source>
        <translation>“daybook-cli sync --fault” 구문으로 나타낸 장애입니다. 직접 편집할 수 있습니다.</translation>
    </message>
    <message>
        <source>Open Second Device</source>
        <translation>두 번째 기기 열기</translation>
    </message>
    <message>
        <source>Open this account in a second window, on a temporary profile</source>
        <translation>임시 프로필을 사용하는 두 번째 창에서 이 계정을 엽니다</translation>
    </message>
</context>
<context>
    <name>daybook::JournalDelegate</name>
    <message>
        <source>(Double-click to read the whole entry.)</source>
        <translation>(전체 기록을 읽으려면 두 번 클릭하세요.)</translation>
    </message>
</context>
<context>
    <name>daybook::JournalEdit</name>
    <message>
        <source>Write about your day. Ctrl+Enter saves the entry.</source>
        <translation>오늘 하루를 적어 보세요. Ctrl+Enter를 누르면 저장됩니다.</translation>
    </message>
    <message>
        <source>%L1 of at most %L2 characters</source>
        <translation>최대 %L2자 중 %L1자</translation>
    </message>
</context>
<context>
    <name>daybook::LabelBreakdown</name>
    <message>
        <source>Totals by label</source>
        <translation>라벨별 합계</translation>
    </message>
    <message>
        <source>No label</source>
        <translation>라벨 없음</translation>
    </message>
    <message>
        <source>%1: %2 (%3)</source>
        <translation>%1: %2 (%3)</translation>
    </message>
    <message>
        <source>Click to show only this label.</source>
        <translation>이 라벨만 표시하려면 클릭하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::LabelBudgetDialog</name>
    <message>
        <source>Budgets by Label</source>
        <translation>라벨별 예산</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>저장(&amp;S)</translation>
    </message>
    <message>
        <source>Changes apply from %1, and earlier periods keep their budgets. To remove a budget, clear its amount.</source>
        <translation>변경 사항은 %1부터 적용되며 이전 기간의 예산은 유지됩니다. 예산을 제거하려면 금액을 비우세요.</translation>
    </message>
    <message>
        <source>Label</source>
        <translation>라벨</translation>
    </message>
    <message>
        <source>Budget</source>
        <translation>예산</translation>
    </message>
    <message>
        <source>&amp;Add Budget</source>
        <translation>예산 추가(&amp;A)</translation>
    </message>
    <message>
        <source>Add a budget for another label</source>
        <translation>다른 라벨의 예산을 추가합니다</translation>
    </message>
    <message>
        <source>per week</source>
        <translation>주 기준</translation>
    </message>
    <message>
        <source>per month</source>
        <translation>월 기준</translation>
    </message>
    <message>
        <source>“%1” has two budgets. Clear the amount of one of them.</source>
        <translation>“%1”의 예산이 두 개입니다. 둘 중 하나의 금액을 비우세요.</translation>
    </message>
</context>
<context>
    <name>daybook::LabelFilterBox</name>
    <message>
        <source>Label of the entries to show</source>
        <translation>표시할 기록의 라벨</translation>
    </message>
    <message>
        <source>All Labels</source>
        <translation>모든 라벨</translation>
    </message>
</context>
<context>
    <name>daybook::LabelRenameDialog</name>
    <message>
        <source>Rename Label</source>
        <translation>라벨 이름 바꾸기</translation>
    </message>
    <message>
        <source>&amp;Rename</source>
        <translation>이름 바꾸기(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Label:</source>
        <translation>라벨(&amp;L):</translation>
    </message>
    <message>
        <source>&amp;New name:</source>
        <translation>새 이름(&amp;N):</translation>
    </message>
    <message>
        <source>&amp;Budget:</source>
        <translation>예산(&amp;B):</translation>
    </message>
    <message>
        <source>This tracker has no label “%1”. Choose one from the list.</source>
        <translation>이 트래커에는 “%1” 라벨이 없습니다. 목록에서 선택하세요.</translation>
    </message>
    <message>
        <source>%1 per week</source>
        <translation>주 %1</translation>
    </message>
    <message>
        <source>%1 per month</source>
        <translation>월 %1</translation>
    </message>
    <message>
        <source>&amp;Merge</source>
        <translation>병합(&amp;M)</translation>
    </message>
    <message>
        <source>“%1” is in use, so the two labels become one, with their entries, budgets and recurring entries.</source>
        <translation>“%1” 라벨이 이미 있으므로 두 라벨의 기록, 예산, 반복 기록이 하나로 합쳐집니다.</translation>
    </message>
    <message>
        <source>All entries, budgets and recurring entries with this label get the new name. To merge two labels, enter the other one.</source>
        <translation>이 라벨을 사용하는 모든 기록, 예산, 반복 기록에 새 이름이 적용됩니다. 두 라벨을 병합하려면 다른 라벨을 입력하세요.</translation>
    </message>
    <message>
        <source>Keep that of “%1”: %2</source>
        <translation>“%1” 예산 유지: %2</translation>
    </message>
    <message>
        <source>Add both: %1</source>
        <translation>두 예산 합산: %1</translation>
    </message>
    <message>
        <source>Enter the label to rename.</source>
        <translation>이름을 바꿀 라벨을 입력하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::LateChangeController</name>
    <message numerus="yes">
        <source>The undone import keeps %Ln entry(s) that another device has entered too.</source>
        <translation>
            <numerusform>가져오기를 실행 취소했지만, 다른 기기에서도 입력한 기록 %Ln개는 유지됩니다.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::LeaveConfirmation</name>
    <message>
        <source>The entry that you are adding or editing has not been saved.</source>
        <translation>추가하거나 편집 중인 기록이 저장되지 않았습니다.</translation>
    </message>
    <message>
        <source>The tracker that you are editing has not been saved.</source>
        <translation>편집 중인 트래커가 저장되지 않았습니다.</translation>
    </message>
</context>
<context>
    <name>daybook::MainWindow</name>
    <message>
        <source>Daybook</source>
        <translation>Daybook</translation>
    </message>
    <message>
        <source>Quit now?</source>
        <translation>지금 종료하시겠습니까?</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>종료(&amp;Q)</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <extracomment>A tracker, and the time at which it is due</extracomment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Daybook keeps running for your reminders. To end it, choose File &gt; Quit.</source>
        <translation>알림을 위해 Daybook이 계속 실행됩니다. 끝내려면 파일 &gt; 종료를 선택하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::MappingEditor</name>
    <message>
        <source>The fields differ. Check where each value goes.</source>
        <translation>필드가 다릅니다. 각 값을 옮길 위치를 확인하세요.</translation>
    </message>
    <message>
        <source>New field “%1”</source>
        <translation>새 필드 “%1”</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Field for %1</source>
        <translation>%1의 필드</translation>
    </message>
    <message>
        <source>Positive numbers</source>
        <translation>양수</translation>
    </message>
    <message>
        <source>Negative numbers, as in a bank statement</source>
        <translation>은행 거래 내역처럼 음수</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>선택…</translation>
    </message>
    <message>
        <source>Spending in “%1”:</source>
        <translation>“%1”의 지출:</translation>
    </message>
    <message>
        <source>The units or kinds differ.</source>
        <translation>단위나 종류가 다릅니다.</translation>
    </message>
    <message>
        <source>%1 becomes %2</source>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>The entries belong to too many different trackers. Select fewer entries.</source>
        <translation>기록이 속한 트래커가 너무 많습니다. 기록을 더 적게 선택하세요.</translation>
    </message>
    <message>
        <source>Restore “%1”</source>
        <translation>“%1” 복원</translation>
    </message>
    <message>
        <source>Stays removed. The values are kept, but not shown.</source>
        <translation>제거된 상태로 유지됩니다. 값은 보관되지만 표시되지 않습니다.</translation>
    </message>
</context>
<context>
    <name>daybook::MergeQuestionList</name>
    <message>
        <source>%1: Which do you want to keep?</source>
        <extracomment>%1 is a setting, such as &quot;Reminder&quot;.</extracomment>
        <translation>%1: 어느 쪽을 유지하시겠습니까?</translation>
    </message>
    <message>
        <source>From “%1”: %2</source>
        <extracomment>A tracker and its setting</extracomment>
        <translation>“%1”의 설정: %2</translation>
    </message>
    <message>
        <source>Both</source>
        <translation>둘 다</translation>
    </message>
    <message>
        <source>“%1” also gets these calculated fields: %2</source>
        <translation>“%1” 트래커에 다음 계산 필드도 추가됩니다: %2</translation>
    </message>
</context>
<context>
    <name>daybook::MonthlySpendingView</name>
    <message>
        <source>Spending by label and month</source>
        <translation>라벨별 월간 지출</translation>
    </message>
</context>
<context>
    <name>daybook::NewTokenDialog</name>
    <message>
        <source>&amp;Add-only: can add readings, but cannot read them</source>
        <translation>추가 전용(&amp;A): 기록을 추가할 수 있지만 읽을 수는 없음</translation>
    </message>
    <message>
        <source>New API Token</source>
        <translation>새 API 토큰</translation>
    </message>
    <message>
        <source>For example, Bathroom scale</source>
        <translation>예: 욕실 체중계</translation>
    </message>
    <message>
        <source>&amp;Name:</source>
        <translation>이름(&amp;N):</translation>
    </message>
    <message>
        <source>&amp;Read-only: can read all of your data, but cannot change it</source>
        <translation>읽기 전용(&amp;R): 모든 데이터를 읽을 수 있지만 변경할 수는 없음</translation>
    </message>
    <message>
        <source>Access:</source>
        <translation>권한:</translation>
    </message>
    <message>
        <source>Enter a name that identifies the sensor or script.</source>
        <translation>센서나 스크립트를 구별할 수 있는 이름을 입력하세요.</translation>
    </message>
    <message>
        <source>Creating Token…</source>
        <translation>토큰 만드는 중…</translation>
    </message>
    <message>
        <source>Create Token</source>
        <translation>토큰 만들기</translation>
    </message>
</context>
<context>
    <name>daybook::NotificationPolicy</name>
    <message>
        <source>Sign in again to sync your entries.</source>
        <translation>기록을 동기화하려면 다시 로그인하세요.</translation>
    </message>
    <message>
        <source>The server rejected a change. Open Daybook for details.</source>
        <translation>서버가 변경 사항을 거부했습니다. 자세한 내용은 Daybook에서 확인하세요.</translation>
    </message>
    <message>
        <source>An entry was also changed on another device. Choose which version to keep.</source>
        <translation>기록이 다른 기기에서도 변경되었습니다. 유지할 버전을 선택하세요.</translation>
    </message>
    <message>
        <source>Unlock the keychain to sync your entries.</source>
        <translation>기록을 동기화하려면 키체인의 잠금을 해제하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::Notifier</name>
    <message>
        <source>Open Daybook</source>
        <translation>Daybook 열기</translation>
    </message>
</context>
<context>
    <name>daybook::OmissionNotice</name>
    <message>
        <source>Correct the Unit…</source>
        <translation>단위 정정…</translation>
    </message>
</context>
<context>
    <name>daybook::PauseDialog</name>
    <message>
        <source>Pause Habit</source>
        <translation>습관 일시 중지</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>일시 중지(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;First day:</source>
        <translation>첫날(&amp;F):</translation>
    </message>
    <message>
        <source>&amp;Last day:</source>
        <translation>마지막 날(&amp;L):</translation>
    </message>
    <message>
        <source>On paused days, “%1” has no reminder, and its streak does not break.</source>
        <translation>일시 중지된 날에는 “%1” 습관의 미리 알림이 없고 연속 달성이 끊기지 않습니다.</translation>
    </message>
    <message>
        <source>&amp;Resume</source>
        <translation>재개(&amp;R)</translation>
    </message>
    <message>
        <source>Count these days again</source>
        <translation>이 기간을 다시 집계합니다</translation>
    </message>
</context>
<context>
    <name>daybook::PaymentInputs</name>
    <message>
        <source>Tran&amp;sfer</source>
        <translation>이체(&amp;S)</translation>
    </message>
    <message>
        <source>S&amp;plit</source>
        <translation>나누기(&amp;P)</translation>
    </message>
    <message>
        <source>Money that moves between your own accounts counts neither as spending nor as income</source>
        <translation>내 계좌 사이에서 옮긴 돈은 지출에도 수입에도 포함되지 않습니다</translation>
    </message>
    <message>
        <source>Divide the payment among several labels</source>
        <translation>결제를 여러 라벨로 나눕니다</translation>
    </message>
    <message>
        <source>Enter the amount of the transfer.</source>
        <translation>이체 금액을 입력하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::PeriodSelector</name>
    <message>
        <source>Previous period</source>
        <translation>이전 기간</translation>
    </message>
    <message>
        <source>First day</source>
        <translation>시작일</translation>
    </message>
    <message>
        <source>Last day</source>
        <translation>종료일</translation>
    </message>
    <message>
        <source>Next period</source>
        <translation>다음 기간</translation>
    </message>
    <message>
        <source>Go to a month or to today</source>
        <translation>특정 월이나 오늘로 이동합니다</translation>
    </message>
    <message>
        <source>Length of the period</source>
        <translation>기간 단위</translation>
    </message>
    <message>
        <source>Week</source>
        <translation>주</translation>
    </message>
    <message>
        <source>Month</source>
        <translation>월</translation>
    </message>
    <message>
        <source>Year</source>
        <translation>연</translation>
    </message>
    <message>
        <source>All Time</source>
        <translation>전체 기간</translation>
    </message>
    <message>
        <source>Custom</source>
        <translation>사용자 지정</translation>
    </message>
    <message>
        <source>&amp;Today</source>
        <translation>오늘(&amp;T)</translation>
    </message>
    <message>
        <source>Period: %1</source>
        <translation>기간: %1</translation>
    </message>
    <message>
        <source>Go to Month…</source>
        <translation>월로 이동…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln Day(s)</source>
        <translation>
            <numerusform>%Ln일</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::ProgressDialog</name>
    <message>
        <source>Stop</source>
        <translation>중지</translation>
    </message>
</context>
<context>
    <name>daybook::QueueModel</name>
    <message>
        <source>Record</source>
        <translation>레코드</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>유형</translation>
    </message>
    <message>
        <source>Key</source>
        <extracomment>The idempotency key of an operation.</extracomment>
        <translation>키</translation>
    </message>
    <message>
        <source>State</source>
        <translation>상태</translation>
    </message>
    <message>
        <source>Attempts</source>
        <translation>시도</translation>
    </message>
    <message>
        <source>Lease</source>
        <translation>점유</translation>
    </message>
    <message>
        <source>Next Retry</source>
        <translation>다음 재시도</translation>
    </message>
    <message>
        <source>Canceling</source>
        <translation>취소 중</translation>
    </message>
    <message>
        <source>Due</source>
        <translation>곧</translation>
    </message>
    <message>
        <source>%1
Record %2 in the collection “%3”</source>
        <translation>%1
“%3” 컬렉션의 레코드 %2</translation>
    </message>
    <message>
        <source>Idempotency key: %1</source>
        <translation>멱등성 키: %1</translation>
    </message>
    <message>
        <source>%1
Last error: %2 %3</source>
        <translation>%1
마지막 오류: %2 %3</translation>
    </message>
    <message>
        <source>Leased by process %1 until %2</source>
        <translation>프로세스 %1에서 %2까지 점유</translation>
    </message>
    <message>
        <source>Create</source>
        <comment>operation type</comment>
        <translation>추가</translation>
    </message>
    <message>
        <source>Edit</source>
        <comment>operation type</comment>
        <translation>편집</translation>
    </message>
    <message>
        <source>Delete</source>
        <comment>operation type</comment>
        <translation>삭제</translation>
    </message>
</context>
<context>
    <name>daybook::QueueView</name>
    <message>
        <source>Retry</source>
        <translation>다시 시도</translation>
    </message>
    <message>
        <source>Send the selected operation again now</source>
        <translation>선택한 작업을 지금 다시 전송합니다</translation>
    </message>
    <message>
        <source>Discard…</source>
        <translation>폐기…</translation>
    </message>
    <message>
        <source>Discard all unsynced changes of the selected operation’s record</source>
        <translation>선택한 작업의 레코드에서 동기화되지 않은 변경 사항을 모두 폐기합니다</translation>
    </message>
    <message>
        <source>No operations</source>
        <translation>작업 없음</translation>
    </message>
    <message>
        <source>State</source>
        <translation>상태</translation>
    </message>
    <message>
        <source>All States</source>
        <translation>모든 상태</translation>
    </message>
    <message>
        <source>Queue</source>
        <translation>대기열</translation>
    </message>
    <message>
        <source>Copy Idempotency Key</source>
        <translation>멱등성 키 복사</translation>
    </message>
    <message>
        <source>Copy Record ID</source>
        <translation>레코드 ID 복사</translation>
    </message>
    <message>
        <source>%1: %L2</source>
        <translation>%1: %L2</translation>
    </message>
    <message>
        <source>The queue is empty.</source>
        <translation>대기열이 비어 있습니다.</translation>
    </message>
</context>
<context>
    <name>daybook::RecentlyDeletedController</name>
    <message numerus="yes">
        <source>%Ln entry(s) restored.</source>
        <translation>
            <numerusform>기록 %Ln개를 복원했습니다.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::RecentlyDeletedDialog</name>
    <message>
        <source>Recently Deleted</source>
        <translation>최근 삭제한 기록</translation>
    </message>
    <message>
        <source>Tracker</source>
        <translation>트래커</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>불러오는 중…</translation>
    </message>
    <message>
        <source>Select &amp;All</source>
        <translation>모두 선택(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>복원(&amp;R)</translation>
    </message>
    <message>
        <source>No deleted entries</source>
        <translation>삭제된 기록 없음</translation>
    </message>
    <message>
        <source>All Trackers</source>
        <translation>모든 트래커</translation>
    </message>
    <message>
        <source>Restoring…</source>
        <translation>복원 중…</translation>
    </message>
    <message>
        <source>Deleted entries are kept on this device for 30 days. If an entry is missing, restore it on the device that has deleted it.</source>
        <translation>삭제된 기록은 이 기기에 30일 동안 보관됩니다. 목록에 없는 기록은 삭제한 기기에서 복원하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::RecordModel</name>
    <message>
        <source>Synced</source>
        <translation>동기화됨</translation>
    </message>
    <message>
        <source>Needs attention</source>
        <translation>조치 필요</translation>
    </message>
    <message>
        <source>Conflict</source>
        <translation>충돌</translation>
    </message>
    <message>
        <source>Local only</source>
        <translation>이 기기에만 있음</translation>
    </message>
    <message>
        <source>Pending</source>
        <translation>대기 중</translation>
    </message>
    <message>
        <source>Sync</source>
        <translation>동기화</translation>
    </message>
    <message>
        <source>Deleted</source>
        <translation>삭제됨</translation>
    </message>
    <message>
        <source>Not saved</source>
        <translation>저장되지 않음</translation>
    </message>
    <message>
        <source>Outdated</source>
        <translation>이전 버전</translation>
    </message>
    <message>
        <source>Waiting for %1</source>
        <translation>%1 대기 중</translation>
    </message>
</context>
<context>
    <name>daybook::RecurrenceController</name>
    <message>
        <source>The recurring entry was stopped. Its past entries are kept.</source>
        <translation>반복 기록을 중지했습니다. 지난 기록은 그대로 유지됩니다.</translation>
    </message>
    <message>
        <source>The existing entry now counts as the recurring entry.</source>
        <translation>기존 기록을 반복 기록으로 사용합니다.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) skipped.</source>
        <translation>
            <numerusform>기록 %Ln개를 건너뛰었습니다.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) added.</source>
        <translation>
            <numerusform>기록 %Ln개를 추가했습니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>This entry is no longer due. Cancel, and check the list of entries.</source>
        <translation>이 기록은 더 이상 추가할 대상이 아닙니다. 취소하고 기록 목록을 확인하세요.</translation>
    </message>
    <message>
        <source>A due entry no longer fits “%1” (%2). Choose Edit, or skip it.</source>
        <translation>예정된 기록이 더 이상 “%1”에 맞지 않습니다(%2). 편집을 선택하거나 건너뛰세요.</translation>
    </message>
    <message>
        <source>The duplicate was stopped. The other recurring entry continues.</source>
        <translation>중복된 반복 기록을 중지했습니다. 다른 반복 기록은 계속됩니다.</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <extracomment>A value and a day</extracomment>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Entries that you have already added keep their values: %1. To change one, edit it in the list.</source>
        <translation>이미 추가한 기록은 값이 그대로 유지됩니다: %1. 바꾸려면 목록에서 편집하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::RecurrenceEditDialog</name>
    <message>
        <source>Edit Recurring Entry</source>
        <translation>반복 기록 수정</translation>
    </message>
    <message>
        <source>New Recurring Entry</source>
        <translation>새 반복 기록</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>저장(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Note</source>
        <translation>메모(&amp;N)</translation>
    </message>
    <message>
        <source>No end</source>
        <translation>종료일 없음</translation>
    </message>
    <message>
        <source>&amp;Repeat:</source>
        <translation>반복(&amp;R):</translation>
    </message>
    <message>
        <source>Change &amp;from:</source>
        <translation>변경 시작일(&amp;F):</translation>
    </message>
    <message>
        <source>&amp;From:</source>
        <translation>시작(&amp;F):</translation>
    </message>
    <message>
        <source>&amp;Until:</source>
        <translation>종료(&amp;U):</translation>
    </message>
    <message>
        <source>Select at least one day.</source>
        <translation>요일을 하나 이상 선택하세요.</translation>
    </message>
    <message>
        <source>The schedule has no day before this end. Choose a later end.</source>
        <translation>종료일까지 일정에 해당하는 날이 없습니다. 더 늦은 종료일을 선택하세요.</translation>
    </message>
    <message>
        <source>Due on %1</source>
        <translation>예정일: %1</translation>
    </message>
</context>
<context>
    <name>daybook::RecurrenceListDialog</name>
    <message>
        <source>&amp;Edit…</source>
        <translation>수정(&amp;E)…</translation>
    </message>
    <message>
        <source>Change the selected recurring entry</source>
        <translation>선택한 반복 기록을 수정합니다</translation>
    </message>
    <message>
        <source>S&amp;top</source>
        <translation>중지(&amp;T)</translation>
    </message>
    <message>
        <source>Recurring Entries</source>
        <translation>반복 기록</translation>
    </message>
    <message>
        <source>&amp;Add…</source>
        <translation>추가(&amp;A)…</translation>
    </message>
    <message>
        <source>Add a recurring entry</source>
        <translation>반복 기록을 추가합니다</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>값</translation>
    </message>
    <message>
        <source>Repeats</source>
        <translation>반복</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>다음 예정일</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>설명</translation>
    </message>
    <message>
        <source>From %1: %2</source>
        <translation>%1부터: %2</translation>
    </message>
    <message>
        <source>End the schedule, and keep the existing entries</source>
        <translation>반복을 끝내고 기존 기록은 유지합니다</translation>
    </message>
    <message>
        <source>When one of these entries is due, the tracker and the Today page offer to add it.</source>
        <translation>이 기록의 예정일이 되면 트래커와 오늘 페이지에서 추가할 수 있습니다.</translation>
    </message>
</context>
<context>
    <name>daybook::RemoveDataDialog</name>
    <message>
        <source>Type %1 to confirm:</source>
        <translation>확인을 위해 %1 입력:</translation>
    </message>
    <message>
        <source>Remove Account Data</source>
        <translation>계정 데이터 제거</translation>
    </message>
    <message>
        <source>Remove Data</source>
        <translation>데이터 제거</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>다시 시도</translation>
    </message>
    <message>
        <source>Checking that the server has all entries…</source>
        <translation>서버에 모든 기록이 있는지 확인하는 중…</translation>
    </message>
    <message>
        <source>Checking that the server has all entries… (%L1)</source>
        <translation>서버에 모든 기록이 있는지 확인하는 중… (%L1)</translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) on this device did not match the server.</source>
        <translation>
            <numerusform>이 기기의 기록 %Ln개가 서버와 일치하지 않습니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>To keep these entries, cancel, then sync and compare with the server, or export them.</source>
        <translation>이 기록을 보존하려면 취소한 다음 동기화하고 서버와 비교하거나 기록을 내보내세요.</translation>
    </message>
    <message>
        <source>Daybook could not check that the server has all entries.</source>
        <translation>서버에 모든 기록이 있는지 확인하지 못했습니다.</translation>
    </message>
    <message>
        <source>To be safe, cancel, then try again later or export the entries.</source>
        <translation>안전을 위해 취소한 다음 나중에 다시 시도하거나 기록을 내보내세요.</translation>
    </message>
    <message>
        <source>Daybook cannot check that the server has all entries while you work offline.</source>
        <translation>오프라인으로 작업하는 동안에는 서버에 모든 기록이 있는지 확인할 수 없습니다.</translation>
    </message>
    <message>
        <source>To be safe, cancel and turn off Work Offline.</source>
        <translation>안전을 위해 취소하고 ‘오프라인으로 작업’을 끄세요.</translation>
    </message>
    <message>
        <source>Daybook cannot check that the server has all entries, because %1 is signed out.</source>
        <translation>%1 계정이 로그아웃되어 있어 서버에 모든 기록이 있는지 확인할 수 없습니다.</translation>
    </message>
    <message>
        <source>To be safe, cancel, sign in as %1, and remove the data when you sign out.</source>
        <translation>안전을 위해 취소하고 %1 계정으로 로그인한 다음 로그아웃할 때 데이터를 제거하세요.</translation>
    </message>
    <message>
        <source>If you remove the data of %1, entries and changes that only this device has are lost permanently.</source>
        <translation>%1 계정의 데이터를 제거하면 이 기기에만 있는 기록과 변경 사항이 영구적으로 사라집니다.</translation>
    </message>
    <message>
        <source>Removing the account&apos;s data from this device…</source>
        <translation>이 기기에서 계정 데이터를 제거하는 중…</translation>
    </message>
    <message>
        <source>No data was removed.</source>
        <translation>데이터를 제거하지 않았습니다.</translation>
    </message>
    <message>
        <source>Some data of the removed account may still be readable on this device. Daybook tries again at the next start.</source>
        <translation>제거한 계정의 일부 데이터를 이 기기에서 아직 읽을 수 있을 수도 있습니다. 다음에 시작할 때 다시 시도합니다.</translation>
    </message>
    <message>
        <source>The account&apos;s data was removed from this device. Exports and backups, including automatic backups, were not changed.</source>
        <translation>이 기기에서 계정 데이터를 제거했습니다. 내보낸 파일과 백업(자동 백업 포함)은 변경되지 않았습니다.</translation>
    </message>
    <message>
        <source>The removal includes the draft of a journal entry.</source>
        <translation>작성 중인 일기 초안도 함께 제거됩니다.</translation>
    </message>
    <message>
        <source>The server has all saved entries, but drafts are not synced.</source>
        <translation>저장된 기록은 모두 서버에 있지만 초안은 동기화되지 않습니다.</translation>
    </message>
    <message>
        <source>To keep the draft, cancel, open the journal and save the entry.</source>
        <translation>초안을 보관하려면 취소한 다음 일기를 열어 기록을 저장하세요.</translation>
    </message>
    <message>
        <source>Delete Damaged Files</source>
        <translation>손상된 파일 삭제</translation>
    </message>
    <message>
        <source>The account&apos;s data was removed, except from these damaged files in the data folder, which Daybook cannot edit:</source>
        <translation>계정 데이터를 제거했지만, Daybook에서 편집할 수 없는 데이터 폴더의 다음 손상된 파일에는 남아 있습니다:</translation>
    </message>
    <message>
        <source>They may also have the only copy of entries of other accounts, or of entries without an account. If you delete the files, those entries are lost permanently.</source>
        <translation>이 파일에는 다른 계정의 기록이나 계정이 없는 기록의 유일한 사본이 들어 있을 수도 있습니다. 파일을 삭제하면 그 기록은 영구적으로 사라집니다.</translation>
    </message>
</context>
<context>
    <name>daybook::ReportController</name>
    <message>
        <source>The report was saved to %1.</source>
        <translation>보고서를 %1에 저장했습니다.</translation>
    </message>
    <message>
        <source>The report was sent to the printer.</source>
        <translation>보고서를 프린터로 보냈습니다.</translation>
    </message>
</context>
<context>
    <name>daybook::ReportDialog</name>
    <message>
        <source>Include n&amp;otes</source>
        <translation>메모 포함(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Save PDF…</source>
        <translation>PDF 저장(&amp;S)…</translation>
    </message>
    <message>
        <source>&amp;Print…</source>
        <translation>인쇄(&amp;P)…</translation>
    </message>
    <message>
        <source>Report</source>
        <translation>보고서</translation>
    </message>
    <message>
        <source>Optional</source>
        <translation>선택 사항</translation>
    </message>
    <message>
        <source>A4</source>
        <translation>A4</translation>
    </message>
    <message>
        <source>Letter</source>
        <translation>레터</translation>
    </message>
    <message>
        <source>T&amp;rackers:</source>
        <translation>트래커(&amp;R):</translation>
    </message>
    <message>
        <source>P&amp;eriod:</source>
        <translation>기간(&amp;E):</translation>
    </message>
    <message>
        <source>&amp;From:</source>
        <translation>시작(&amp;F):</translation>
    </message>
    <message>
        <source>&amp;To:</source>
        <translation>끝(&amp;T):</translation>
    </message>
    <message>
        <source>&amp;Name:</source>
        <translation>이름(&amp;N):</translation>
    </message>
    <message>
        <source>P&amp;aper:</source>
        <translation>용지(&amp;A):</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>미리 보기</translation>
    </message>
    <message>
        <source>This Month</source>
        <translation>이번 달</translation>
    </message>
    <message>
        <source>Last Month</source>
        <translation>지난달</translation>
    </message>
    <message>
        <source>This Year</source>
        <translation>올해</translation>
    </message>
    <message>
        <source>Last Year</source>
        <translation>작년</translation>
    </message>
    <message>
        <source>All Time</source>
        <translation>전체 기간</translation>
    </message>
    <message>
        <source>Custom</source>
        <translation>사용자 지정</translation>
    </message>
    <message>
        <source>There are no trackers yet. Add an entry first.</source>
        <translation>아직 트래커가 없습니다. 먼저 기록을 추가하세요.</translation>
    </message>
    <message>
        <source>Select at least one tracker.</source>
        <translation>트래커를 하나 이상 선택하세요.</translation>
    </message>
    <message>
        <source>The first day is after the last day. Change one of the dates.</source>
        <translation>시작 날짜가 끝 날짜보다 늦습니다. 날짜를 변경하세요.</translation>
    </message>
    <message>
        <source>Preparing the preview…</source>
        <translation>미리 보기 준비 중…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln page(s)</source>
        <translation>
            <numerusform>%Ln쪽</numerusform>
        </translation>
    </message>
    <message>
        <source>Save Report</source>
        <translation>보고서 저장</translation>
    </message>
    <message>
        <source>PDF files (*.pdf)</source>
        <translation>PDF 파일 (*.pdf)</translation>
    </message>
    <message>
        <source>Saving…</source>
        <translation>저장 중…</translation>
    </message>
    <message>
        <source>Printing…</source>
        <translation>인쇄 중…</translation>
    </message>
    <message>
        <source>Trackers</source>
        <translation>트래커</translation>
    </message>
    <message>
        <source>All Labels</source>
        <translation>모든 라벨</translation>
    </message>
    <message>
        <source>&amp;Label:</source>
        <translation>라벨(&amp;L):</translation>
    </message>
    <message numerus="yes">
        <source>Last %Ln Day(s)</source>
        <translation>
            <numerusform>최근 %Ln일</numerusform>
        </translation>
    </message>
    <message>
        <source>As saved for each tracker</source>
        <translation>트래커별로 저장된 이름 사용</translation>
    </message>
    <message>
        <source>No printer is installed. Add a printer, or save a PDF file.</source>
        <translation>설치된 프린터가 없습니다. 프린터를 추가하거나 PDF 파일로 저장하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::RestoreDialog</name>
    <message>
        <source>The backup contains entries that were created without an account.</source>
        <translation>이 백업에는 계정 없이 만든 기록이 들어 있습니다.</translation>
    </message>
    <message>
        <source>The backup contains the entries of %1 at %2.</source>
        <translation>이 백업에는 %2 서버의 %1 계정 기록이 들어 있습니다.</translation>
    </message>
    <message>
        <source>Choose &amp;File…</source>
        <translation>파일 선택(&amp;F)…</translation>
    </message>
    <message>
        <source>Copy the entries to the current &amp;account</source>
        <translation>기록을 현재 계정으로 복사(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>복원(&amp;R)</translation>
    </message>
    <message>
        <source>Restore Entries</source>
        <translation>기록 복원</translation>
    </message>
    <message>
        <source>%1 (daily snapshot)</source>
        <translation>%1 (일일 스냅샷)</translation>
    </message>
    <message>
        <source>%1 (automatic backup)</source>
        <translation>%1 (자동 백업)</translation>
    </message>
    <message>
        <source>%1 (snapshot before an upgrade)</source>
        <translation>%1 (업그레이드 전 스냅샷)</translation>
    </message>
    <message>
        <source>&amp;Backup to restore:</source>
        <translation>복원할 백업(&amp;B):</translation>
    </message>
    <message>
        <source>Backups and snapshots</source>
        <translation>백업 및 스냅샷</translation>
    </message>
    <message>
        <source>There are no snapshots yet.</source>
        <translation>아직 스냅샷이 없습니다.</translation>
    </message>
    <message>
        <source>Restore progress</source>
        <translation>복원 진행률</translation>
    </message>
    <message>
        <source>Choose Backup</source>
        <translation>백업 선택</translation>
    </message>
    <message>
        <source>Daybook backups (*.daybook *.sqlite)</source>
        <translation>Daybook 백업 (*.daybook *.sqlite)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>모든 파일 (*)</translation>
    </message>
    <message>
        <source>Comparing…</source>
        <translation>비교 중…</translation>
    </message>
    <message>
        <source>The restore is incomplete. Click Restore to restore the remaining entries.</source>
        <translation>복원이 완료되지 않았습니다. 나머지 기록을 복원하려면 복원을 클릭하세요.</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>중지(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>닫기(&amp;C)</translation>
    </message>
    <message>
        <source>Records to add: %1</source>
        <translation>추가할 레코드: %1</translation>
    </message>
    <message>
        <source>Unchanged records: %1</source>
        <translation>변경되지 않는 레코드: %1</translation>
    </message>
    <message>
        <source>Records that are not in the backup and are kept: %1</source>
        <translation>백업에 없지만 유지되는 레코드: %1</translation>
    </message>
    <message>
        <source>Records that are skipped because of a conflict: %1</source>
        <translation>충돌 때문에 건너뛰는 레코드: %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln record(s) restored.</source>
        <translation>
            <numerusform>레코드 %Ln개를 복원했습니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>Records that are skipped because they were moved to another account: %1</source>
        <translation>다른 계정으로 이동되어 건너뛰는 레코드: %1</translation>
    </message>
    <message>
        <source>Records that were changed or deleted since, and are restored only if you select them: %1</source>
        <translation>이후에 변경되거나 삭제되어 선택한 경우에만 복원되는 레코드: %1</translation>
    </message>
    <message>
        <source>S&amp;elect all</source>
        <translation>모두 선택(&amp;E)</translation>
    </message>
    <message>
        <source>Changed and deleted records</source>
        <translation>변경되거나 삭제된 레코드</translation>
    </message>
    <message>
        <source>The replaced values of changed entries remain under Earlier Versions.</source>
        <translation>변경된 기록의 기존 값은 이전 버전에 남아 있습니다.</translation>
    </message>
</context>
<context>
    <name>daybook::RestoreModel</name>
    <message>
        <source>Record</source>
        <translation>레코드</translation>
    </message>
    <message>
        <source>In the Backup</source>
        <translation>백업</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>지금</translation>
    </message>
    <message>
        <source>Deleted</source>
        <translation>삭제됨</translation>
    </message>
</context>
<context>
    <name>daybook::ResultMessage</name>
    <message numerus="yes">
        <source>The server was restored from a backup. %Ln change(s) were uploaded again.</source>
        <translation>
            <numerusform>서버가 백업에서 복원되었습니다. 변경 사항 %Ln개를 다시 업로드했습니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>The server was restored from a backup. All entries were compared with the server.</source>
        <translation>서버가 백업에서 복원되었습니다. 모든 기록을 서버와 비교했습니다.</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>실행 취소</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>열기</translation>
    </message>
    <message>
        <source>No program could open %1. Open it from your file manager.</source>
        <translation>%1을(를) 열 수 있는 프로그램이 없습니다. 파일 관리자에서 여세요.</translation>
    </message>
    <message>
        <source>Choose View &gt; Not Synced to review the remaining entries.</source>
        <translation>보기 &gt; 동기화 안 됨을 선택하여 나머지 기록을 검토하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::RowChoiceBar</name>
    <message>
        <source>&amp;Transfer</source>
        <translation>이체(&amp;T)</translation>
    </message>
    <message>
        <source>Leave o&amp;ut</source>
        <translation>제외(&amp;U)</translation>
    </message>
    <message>
        <source>Money between your own accounts counts neither as spending nor as income</source>
        <translation>본인 계좌 간에 옮긴 돈은 지출이나 수입으로 집계되지 않습니다</translation>
    </message>
    <message>
        <source>Skip the selected rows, also in later files</source>
        <translation>선택한 행을 이후 파일에서도 건너뜁니다</translation>
    </message>
    <message>
        <source>La&amp;bel of the selected rows:</source>
        <translation>선택한 행의 라벨(&amp;B):</translation>
    </message>
</context>
<context>
    <name>daybook::RowEditor</name>
    <message>
        <source>Press Enter to save this value, or Esc to discard it.</source>
        <translation>이 값을 저장하려면 Enter를, 폐기하려면 Esc를 누르세요.</translation>
    </message>
    <message>
        <source>The entry that you were editing is no longer in the list. “%1” has not been saved.</source>
        <translation>편집 중이던 기록이 더 이상 목록에 없습니다. “%1”은(는) 저장되지 않았습니다.</translation>
    </message>
    <message>
        <source>Continue Editing…</source>
        <translation>계속 편집…</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>폐기</translation>
    </message>
</context>
<context>
    <name>daybook::SampleWindow</name>
    <message>
        <source>Sample Data</source>
        <translation>예제 데이터</translation>
    </message>
    <message>
        <source>This window has sample data. It is deleted with all of your changes when you close the window.</source>
        <translation>이 창에는 예제 데이터가 있습니다. 창을 닫으면 변경한 내용과 함께 삭제됩니다.</translation>
    </message>
</context>
<context>
    <name>daybook::ScenarioLauncher</name>
    <message>
        <source>Cannot start %1: %2</source>
        <translation>%1 프로그램을 시작할 수 없습니다: %2</translation>
    </message>
</context>
<context>
    <name>daybook::ScenarioRun</name>
    <message>
        <source>Cannot create a folder in %1: %2</source>
        <translation>%1에 폴더를 만들 수 없습니다: %2</translation>
    </message>
    <message>
        <source>Scenario: %1</source>
        <translation>시나리오: %1</translation>
    </message>
    <message>
        <source>Comparing the client with the server.</source>
        <translation>클라이언트와 서버를 비교합니다.</translation>
    </message>
    <message numerus="yes">
        <source>The client and the server differ in %Ln record(s).</source>
        <translation>
            <numerusform>클라이언트와 서버에서 레코드 %Ln개가 서로 다릅니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>The server has the values %1 instead of %2.</source>
        <translation>서버의 값이 예상과 다릅니다. 실제: %1, 예상: %2.</translation>
    </message>
    <message>
        <source>Both have the same entries, each exactly once: %1</source>
        <translation>양쪽에 같은 기록이 정확히 한 번씩 있습니다: %1</translation>
    </message>
    <message>
        <source>Cannot write the screenshot to %1. Choose a writable path that ends in “.png”.</source>
        <translation>스크린샷을 %1에 저장할 수 없습니다. “.png”로 끝나고 쓰기가 가능한 경로를 선택하세요.</translation>
    </message>
    <message>
        <source>Screenshot: %1</source>
        <translation>스크린샷: %1</translation>
    </message>
    <message>
        <source>The account is signed in.</source>
        <translation>계정에 로그인되어 있습니다.</translation>
    </message>
    <message>
        <source>Syncing is paused.</source>
        <translation>동기화가 일시 중지되었습니다.</translation>
    </message>
    <message>
        <source>All changes are synced.</source>
        <translation>모든 변경 사항이 동기화되었습니다.</translation>
    </message>
    <message>
        <source>The server starts.</source>
        <translation>서버가 시작됩니다.</translation>
    </message>
    <message>
        <source>%1 failed: %2</source>
        <translation>%1 실패: %2</translation>
    </message>
    <message>
        <source>This did not happen: %1</source>
        <translation>다음 조건이 충족되지 않았습니다: %1</translation>
    </message>
    <message>
        <source>The scenario was stopped.</source>
        <translation>시나리오가 중지되었습니다.</translation>
    </message>
    <message>
        <source>This scenario needs the program %1. Install it, and run the scenario again.</source>
        <translation>이 시나리오에는 %1 프로그램이 필요합니다. 설치한 후 시나리오를 다시 실행하세요.</translation>
    </message>
    <message>
        <source>%1 exits.</source>
        <translation>%1 프로그램이 종료됩니다.</translation>
    </message>
</context>
<context>
    <name>daybook::ScenariosView</name>
    <message>
        <source>Scenarios</source>
        <translation>시나리오</translation>
    </message>
    <message>
        <source>Expectation and output</source>
        <translation>예상 결과와 출력</translation>
    </message>
    <message>
        <source>Each scenario opens its own window, on a throwaway profile and server. Your data is not touched. Select a scenario to see its expected result.</source>
        <translation>각 시나리오는 일회용 프로필과 서버를 사용하는 별도의 창에서 실행되며 내 데이터는 변경하지 않습니다. 예상 결과를 보려면 시나리오를 선택하세요.</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>실행</translation>
    </message>
    <message>
        <source>Run “%1”</source>
        <translation>“%1” 실행</translation>
    </message>
    <message>
        <source>Running</source>
        <translation>실행 중</translation>
    </message>
    <message>
        <source>Passed</source>
        <translation>통과</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>실패</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>중지됨</translation>
    </message>
</context>
<context>
    <name>daybook::ScheduleEdit</name>
    <message>
        <source>Weekly</source>
        <translation>매주</translation>
    </message>
    <message>
        <source>Monthly</source>
        <translation>매월</translation>
    </message>
    <message>
        <source>Yearly</source>
        <translation>매년</translation>
    </message>
    <message numerus="yes">
        <source>Every %n week(s)</source>
        <translation>
            <numerusform>%n주마다</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Every %n month(s)</source>
        <translation>
            <numerusform>%n개월마다</numerusform>
        </translation>
    </message>
    <message>
        <source>Repetition</source>
        <translation>반복 주기</translation>
    </message>
    <message>
        <source>Day of the month</source>
        <translation>매월 날짜</translation>
    </message>
    <message>
        <source>The day of the month. In a shorter month, the last day applies.</source>
        <translation>반복할 날짜입니다. 해당 날짜가 없는 달에는 말일이 적용됩니다.</translation>
    </message>
    <message>
        <source>on day %1</source>
        <extracomment>The words before and after the number of a day of the month</extracomment>
        <translation>%1일</translation>
    </message>
    <message>
        <source>Daily</source>
        <translation>매일</translation>
    </message>
</context>
<context>
    <name>daybook::SearchField</name>
    <message>
        <source>Search</source>
        <translation>검색</translation>
    </message>
    <message>
        <source>Show only entries that contain these words or values (Ctrl+F)</source>
        <translation>이 단어나 값이 포함된 기록만 표시합니다(Ctrl+F)</translation>
    </message>
</context>
<context>
    <name>daybook::SecondDevice</name>
    <message>
        <source>Second Device</source>
        <translation>두 번째 기기</translation>
    </message>
    <message>
        <source>This is a second device of your account. Its changes sync to your real account. Its temporary profile is deleted when you close this window.</source>
        <translation>내 계정의 두 번째 기기입니다. 변경 사항은 실제 계정에 동기화됩니다. 이 창을 닫으면 임시 프로필이 삭제됩니다.</translation>
    </message>
</context>
<context>
    <name>daybook::SelectionSummary</name>
    <message>
        <source>%L1 selected</source>
        <translation>%L1개 선택됨</translation>
    </message>
    <message>
        <source>Sum %1</source>
        <translation>합계 %1</translation>
    </message>
    <message>
        <source>Mean %1</source>
        <translation>평균 %1</translation>
    </message>
    <message>
        <source>Calculating… %L1%</source>
        <translation>계산 중… %L1%</translation>
    </message>
    <message numerus="yes">
        <source>%Ln value(s) in other units left out</source>
        <translation>
            <numerusform>단위가 다른 값 %Ln개 제외됨</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln suspect value(s) left out</source>
        <translation>
            <numerusform>의심스러운 값 %Ln개 제외됨</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::SettingButtons</name>
    <message>
        <source>Schedule…</source>
        <translation>복용 일정…</translation>
    </message>
    <message>
        <source>Recurring Entries…</source>
        <translation>반복 기록…</translation>
    </message>
    <message>
        <source>Budgets…</source>
        <translation>예산…</translation>
    </message>
    <message>
        <source>Prices…</source>
        <translation>요금…</translation>
    </message>
    <message>
        <source>By Month</source>
        <translation>월별</translation>
    </message>
    <message>
        <source>Advance…</source>
        <translation>선납금…</translation>
    </message>
</context>
<context>
    <name>daybook::SettingsController</name>
    <message>
        <source>The start at login could not be changed. Check that you can write to %1.</source>
        <translation>로그인 시 자동 시작 설정을 변경하지 못했습니다. %1에 쓰기 권한이 있는지 확인하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::SettingsDialog</name>
    <message>
        <source>Settings</source>
        <translation>설정</translation>
    </message>
    <message>
        <source>This Device</source>
        <translation>이 기기</translation>
    </message>
    <message>
        <source>&amp;Theme:</source>
        <translation>테마(&amp;T):</translation>
    </message>
    <message>
        <source>System default</source>
        <translation>시스템 기본값</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>밝게</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>어둡게</translation>
    </message>
    <message>
        <source>&amp;Language:</source>
        <translation>언어(&amp;L):</translation>
    </message>
    <message>
        <source>Show &amp;notifications</source>
        <translation>알림 표시(&amp;N)</translation>
    </message>
    <message>
        <source>All Devices of This Account</source>
        <translation>이 계정의 모든 기기</translation>
    </message>
    <message>
        <source>&amp;Week starts on:</source>
        <translation>한 주의 시작(&amp;W):</translation>
    </message>
    <message>
        <source>System default (%1)</source>
        <translation>시스템 기본값(%1)</translation>
    </message>
    <message>
        <source>&amp;Day starts at:</source>
        <translation>하루의 시작(&amp;D):</translation>
    </message>
    <message>
        <source>Midnight</source>
        <translation>자정</translation>
    </message>
    <message>
        <source>Entries before this time count toward the previous day.</source>
        <translation>이 시각 이전의 기록은 전날에 포함됩니다.</translation>
    </message>
    <message>
        <source>Time &amp;zone:</source>
        <translation>시간대(&amp;Z):</translation>
    </message>
    <message>
        <source>Determines “today” and the periods of meters.</source>
        <translation>“오늘”과 계량기의 기간을 정하는 기준입니다.</translation>
    </message>
    <message>
        <source>Automatic backup:</source>
        <translation>자동 백업:</translation>
    </message>
    <message>
        <source>The day must start at a full hour. Choose a time from the list.</source>
        <translation>하루는 정시에 시작해야 합니다. 목록에서 시간을 선택하세요.</translation>
    </message>
    <message>
        <source>Account default (%1)</source>
        <translation>계정 기본값(%1)</translation>
    </message>
    <message>
        <source>&amp;Start at login, for reminders</source>
        <translation>미리 알림을 위해 컴퓨터 로그인 시 자동 시작(&amp;S)</translation>
    </message>
    <message>
        <source>Syncing and reminders need the running app.</source>
        <translation>동기화와 알림은 앱이 실행 중이어야 동작합니다.</translation>
    </message>
    <message>
        <source>&amp;Keep running after the window is closed</source>
        <translation>창을 닫아도 계속 실행(&amp;K)</translation>
    </message>
    <message>
        <source>There is no tray now, so closing minimizes the window.</source>
        <translation>지금은 트레이가 없으므로 창을 닫으면 최소화됩니다.</translation>
    </message>
</context>
<context>
    <name>daybook::SetupPanel</name>
    <message>
        <source>All Settings…</source>
        <translation>모든 설정…</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>저장</translation>
    </message>
    <message>
        <source>These questions are optional.</source>
        <translation>이 질문에는 답하지 않아도 됩니다.</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>건너뛰기</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>취소</translation>
    </message>
    <message>
        <source>Every day</source>
        <translation>매일</translation>
    </message>
    <message>
        <source>On certain days</source>
        <translation>특정 요일</translation>
    </message>
    <message>
        <source>Save Anyway</source>
        <translation>그대로 저장</translation>
    </message>
    <message>
        <source>It Was Wrong</source>
        <translation>잘못된 값이었음</translation>
    </message>
    <message>
        <source>It Has Changed</source>
        <translation>값이 바뀌었음</translation>
    </message>
    <message>
        <source>Another tracker has this name. Choose a different name.</source>
        <translation>같은 이름의 트래커가 있습니다. 다른 이름을 입력하세요.</translation>
    </message>
    <message>
        <source>Number of days</source>
        <translation>일수</translation>
    </message>
    <message>
        <source>Every %1 days</source>
        <extracomment>%1 is a number of at least 2.</extracomment>
        <translation>%1일마다</translation>
    </message>
</context>
<context>
    <name>daybook::Sidebar</name>
    <message>
        <source>Pages and trackers</source>
        <translation>페이지와 트래커</translation>
    </message>
</context>
<context>
    <name>daybook::SidebarModel</name>
    <message>
        <source>Expanded</source>
        <translation>펼쳐짐</translation>
    </message>
    <message>
        <source>Collapsed</source>
        <translation>접힘</translation>
    </message>
    <message>
        <source>Trackers</source>
        <translation>트래커</translation>
    </message>
    <message>
        <source>New Tracker…</source>
        <translation>새 트래커…</translation>
    </message>
    <message>
        <source>Archived (%L1)</source>
        <translation>보관됨 (%L1)</translation>
    </message>
    <message>
        <source>All Entries</source>
        <translation>모든 기록</translation>
    </message>
    <message>
        <source>Not Synced</source>
        <translation>동기화 안 됨</translation>
    </message>
    <message>
        <source>Today</source>
        <translation>오늘</translation>
    </message>
</context>
<context>
    <name>daybook::SignInController</name>
    <message>
        <source>A temporary profile cannot sign in. Sign in from the main window.</source>
        <translation>임시 프로필에서는 로그인할 수 없습니다. 기본 창에서 로그인하세요.</translation>
    </message>
    <message>
        <source>Sign in now? Switching to another account discards unsaved input.</source>
        <translation>지금 로그인할까요? 다른 계정으로 전환하면 저장하지 않은 입력이 사라집니다.</translation>
    </message>
    <message>
        <source>Sign &amp;In</source>
        <translation>로그인(&amp;I)</translation>
    </message>
    <message>
        <source>Change the server address now?</source>
        <translation>지금 서버 주소를 변경하시겠습니까?</translation>
    </message>
    <message>
        <source>&amp;Change Address</source>
        <translation>주소 변경(&amp;C)</translation>
    </message>
    <message>
        <source>This server has a different account, so the address was not changed. If the server lost its database, sign in with Account &gt; Switch Account to upload your entries.</source>
        <translation>이 서버의 계정이 달라 주소를 변경하지 않았습니다. 서버의 데이터베이스가 손실되었다면 계정 &gt; 계정 전환으로 로그인하여 기록을 업로드하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::SignInDialog</name>
    <message>
        <source>&amp;Create a new account on this server</source>
        <translation>이 서버에 새 계정 만들기(&amp;C)</translation>
    </message>
    <message>
        <source>Server address</source>
        <translation>서버 주소</translation>
    </message>
    <message>
        <source>Display name</source>
        <translation>표시 이름</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>비밀번호</translation>
    </message>
    <message>
        <source>Connect to %1 without encryption?</source>
        <translation>암호화 없이 %1에 연결하시겠습니까?</translation>
    </message>
    <message>
        <source>Connect Without Encryption</source>
        <translation>암호화 없이 연결</translation>
    </message>
    <message>
        <source>Sign In</source>
        <translation>로그인</translation>
    </message>
    <message>
        <source>&amp;Server address:</source>
        <translation>서버 주소(&amp;S):</translation>
    </message>
    <message>
        <source>This connection is not encrypted. Others on the network can read your password and entries.</source>
        <translation>암호화되지 않은 연결입니다. 네트워크의 다른 사람이 비밀번호와 기록을 볼 수 있습니다.</translation>
    </message>
    <message>
        <source>&amp;Username:</source>
        <translation>사용자 이름(&amp;U):</translation>
    </message>
    <message>
        <source>Username</source>
        <translation>사용자 이름</translation>
    </message>
    <message>
        <source>&amp;Display name:</source>
        <translation>표시 이름(&amp;D):</translation>
    </message>
    <message>
        <source>&amp;Password:</source>
        <translation>비밀번호(&amp;P):</translation>
    </message>
    <message>
        <source>S&amp;tay signed in</source>
        <translation>로그인 상태 유지(&amp;T)</translation>
    </message>
    <message>
        <source>Applies only if this device has no keychain. The session is then saved in a file that only you can read.</source>
        <translation>이 기기에 키체인이 없을 때만 적용됩니다. 세션은 본인만 읽을 수 있는 파일에 저장됩니다.</translation>
    </message>
    <message>
        <source>You can move your local entries to this account after you sign in.</source>
        <translation>로그인한 후 로컬 기록을 이 계정으로 이동할 수 있습니다.</translation>
    </message>
    <message>
        <source>Create Account</source>
        <translation>계정 만들기</translation>
    </message>
    <message>
        <source>Cannot Sign In?</source>
        <translation>로그인할 수 없는 경우</translation>
    </message>
    <message>
        <source>If an account or its server no longer exists, export its entries with this command and import the file into another account:
%1</source>
        <translation>계정이나 서버가 더 이상 없다면 다음 명령으로 기록을 내보낸 후 다른 계정으로 가져오세요.
%1</translation>
    </message>
    <message numerus="yes">
        <source>%1 (deleted account): %Ln entry(s)</source>
        <translation>
            <numerusform>%1(삭제된 계정): 기록 %Ln개</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 at %2: %Ln entry(s)</source>
        <translation>
            <numerusform>%1(%2): 기록 %Ln개</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1: %Ln entry(s)</source>
        <translation>
            <numerusform>%1: 기록 %Ln개</numerusform>
        </translation>
    </message>
    <message>
        <source>Creating Account…</source>
        <translation>계정 만드는 중…</translation>
    </message>
    <message>
        <source>Signing In…</source>
        <translation>로그인 중…</translation>
    </message>
    <message>
        <source>Enter a server address, for example https://daybook.example.org.</source>
        <translation>서버 주소를 입력하세요(예: https://daybook.example.org).</translation>
    </message>
    <message>
        <source>Enter your username.</source>
        <translation>사용자 이름을 입력하세요.</translation>
    </message>
    <message>
        <source>Enter your password.</source>
        <translation>비밀번호를 입력하세요.</translation>
    </message>
    <message>
        <source>On this device:</source>
        <translation>이 기기의 계정:</translation>
    </message>
    <message>
        <source>Change Address</source>
        <translation>주소 변경</translation>
    </message>
    <message>
        <source>Change Server Address</source>
        <translation>서버 주소 변경</translation>
    </message>
    <message>
        <source>Your entries and unsynced changes are kept, and will be synced with the server at this address.</source>
        <translation>기록과 동기화되지 않은 변경 사항은 유지되며 이 주소의 서버와 동기화됩니다.</translation>
    </message>
    <message>
        <source>Has the server moved from %1 to %2?</source>
        <translation>서버가 %1에서 %2(으)로 이전되었습니까?</translation>
    </message>
    <message>
        <source>The server claims to have your account “%1”. Change the address only if you trust this server, because it will receive the entries on this device.</source>
        <translation>이 서버는 “%1” 계정이 있다고 응답했습니다. 이 기기의 기록이 전송되므로 신뢰할 수 있는 서버인 경우에만 주소를 변경하세요.</translation>
    </message>
    <message numerus="yes">
        <source>%1, %Ln not synced</source>
        <extracomment>%1 is an account and its number of entries.</extracomment>
        <translation>
            <numerusform>%1, %Ln개 동기화 안 됨</numerusform>
        </translation>
    </message>
    <message>
        <source>Sign in as %1 at %2 to open these entries</source>
        <translation>이 기록을 열려면 %2에 %1(으)로 로그인하세요</translation>
    </message>
    <message>
        <source>Remove…</source>
        <translation>제거…</translation>
    </message>
    <message>
        <source>Remove the data of %1 from this device</source>
        <translation>이 기기에서 %1 계정의 데이터 제거</translation>
    </message>
    <message>
        <source>If the current account replaces it, upload its entries with this command:
%1</source>
        <translation>현재 계정이 해당 계정을 대체한다면 다음 명령으로 기록을 업로드하세요:
%1</translation>
    </message>
    <message>
        <source>The data of “%1” stays on this device, where it can be read without a password. To remove it, cancel and choose Account &gt; Sign Out.</source>
        <translation>“%1”의 데이터는 이 기기에 남아 있으며 비밀번호 없이 읽을 수 있습니다. 데이터를 제거하려면 취소한 다음 계정 &gt; 로그아웃을 선택하세요.</translation>
    </message>
    <message>
        <source>Con&amp;firm password:</source>
        <translation>비밀번호 확인(&amp;F):</translation>
    </message>
    <message>
        <source>Confirm password</source>
        <translation>비밀번호 확인</translation>
    </message>
    <message>
        <source>If you have forgotten your password, ask the server administrator for a link and paste it here. The entries on this device are kept.</source>
        <translation>비밀번호를 잊었다면 서버 관리자에게 링크를 요청하여 여기에 붙여넣으세요. 이 기기의 기록은 유지됩니다.</translation>
    </message>
    <message>
        <source>Set Password</source>
        <translation>비밀번호 설정</translation>
    </message>
    <message>
        <source>&amp;New password:</source>
        <translation>새 비밀번호(&amp;N):</translation>
    </message>
    <message>
        <source>The link is incomplete. Copy all of it and paste it again.</source>
        <translation>링크가 완전하지 않습니다. 전체를 복사하여 다시 붙여넣으세요.</translation>
    </message>
    <message>
        <source>Paste a link, or type https://daybook.example.org</source>
        <translation>링크를 붙여 넣거나 https://daybook.example.org 입력</translation>
    </message>
    <message>
        <source>No server yet? Run “daybook-server serve --home” on a Linux computer in your network, and paste the link that it prints here. An account is needed only for syncing.</source>
        <translation>아직 서버가 없나요? 같은 네트워크의 Linux 컴퓨터에서 “daybook-server serve --home”을 실행하고 출력된 링크를 여기에 붙여 넣으세요. 계정은 동기화에만 필요합니다.</translation>
    </message>
    <message>
        <source>The link has another key than your server at %1. Has that server been replaced by %2?</source>
        <translation>링크의 키가 %1에 있는 서버의 키와 다릅니다. 이 서버가 다음 서버로 교체되었습니까? %2</translation>
    </message>
</context>
<context>
    <name>daybook::SignOutController</name>
    <message>
        <source>Sign out now?</source>
        <translation>지금 로그아웃하시겠습니까?</translation>
    </message>
    <message>
        <source>Sign &amp;Out</source>
        <translation>로그아웃(&amp;O)</translation>
    </message>
    <message>
        <source>You are still signed in because Daybook could not check for unsynced changes. Check the database in the Diagnostics tab of the Sync Inspector.</source>
        <translation>동기화되지 않은 변경 사항을 확인할 수 없어 로그인 상태가 유지됩니다. 동기화 검사기의 진단 탭에서 데이터베이스를 검사하세요.</translation>
    </message>
    <message>
        <source>You are still signed in, and no changes were discarded.</source>
        <translation>아직 로그인되어 있으며 폐기된 변경 사항은 없습니다.</translation>
    </message>
</context>
<context>
    <name>daybook::SignOutDialog</name>
    <message>
        <source>Not syncing: %1.</source>
        <translation>동기화가 중지되었습니다. %1.</translation>
    </message>
    <message>
        <source>Syncing…</source>
        <translation>동기화 중…</translation>
    </message>
    <message>
        <source>Sign Out</source>
        <translation>로그아웃</translation>
    </message>
    <message>
        <source>Sync progress</source>
        <translation>동기화 진행률</translation>
    </message>
    <message>
        <source>&amp;Export and discard changes</source>
        <translation>변경 사항을 내보낸 후 폐기(&amp;E)</translation>
    </message>
    <message>
        <source>The changes are synced when %1 signs in again.</source>
        <translation>%1 계정으로 다시 로그인하면 변경 사항이 동기화됩니다.</translation>
    </message>
    <message>
        <source>Pending changes are synced when %1 signs in again. The others must be resolved first.</source>
        <translation>%1 계정으로 다시 로그인하면 대기 중인 변경 사항이 동기화됩니다. 나머지는 먼저 해결해야 합니다.</translation>
    </message>
    <message>
        <source>The changes are synced after %1 signs in again and resolves them.</source>
        <translation>%1 계정으로 다시 로그인하여 문제를 해결하면 변경 사항이 동기화됩니다.</translation>
    </message>
    <message>
        <source>Some changes are still pending.</source>
        <translation>아직 대기 중인 변경 사항이 있습니다.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) not synced:</source>
        <translation>
            <numerusform>동기화되지 않은 변경 사항 %Ln개:</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) not sent yet</source>
        <translation>
            <numerusform>전송 대기 중 %Ln개</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) sent but unconfirmed</source>
        <translation>
            <numerusform>응답 대기 중 %Ln개</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) needing attention</source>
        <translation>
            <numerusform>조치 필요 %Ln개</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln conflict(s) with another device</source>
        <translation>
            <numerusform>다른 기기와 충돌 %Ln개</numerusform>
        </translation>
    </message>
    <message>
        <source>Export Unsynced Entries</source>
        <translation>동기화되지 않은 기록 내보내기</translation>
    </message>
    <message>
        <source>CSV files (*.csv)</source>
        <translation>CSV 파일 (*.csv)</translation>
    </message>
    <message>
        <source>JSON files (*.json)</source>
        <translation>JSON 파일 (*.json)</translation>
    </message>
    <message>
        <source>&amp;Keep the data of %1 on this device</source>
        <translation>%1 계정의 데이터를 이 기기에 보관(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Remove the account&apos;s data from this device</source>
        <translation>이 기기에서 계정 데이터 제거(&amp;R)</translation>
    </message>
    <message>
        <source>Any user of the same operating system account can read the data that stays on this device. You need a connection to the server to sign in again.</source>
        <translation>같은 운영 체제 계정을 사용하는 사람은 누구나 이 기기에 남은 데이터를 읽을 수 있습니다. 다시 로그인하려면 서버에 연결할 수 있어야 합니다.</translation>
    </message>
    <message>
        <source>Daybook first checks that the server has all entries.</source>
        <translation>먼저 서버에 모든 기록이 있는지 확인합니다.</translation>
    </message>
    <message>
        <source>All changes are synced.</source>
        <translation>모든 변경 사항이 동기화되었습니다.</translation>
    </message>
    <message>
        <source>The entries are available immediately when %1 signs in again.</source>
        <translation>%1 계정으로 다시 로그인하면 기록을 바로 사용할 수 있습니다.</translation>
    </message>
    <message>
        <source>Save unsynced entries to a file, then discard them. Unconfirmed changes, and changes to trackers and settings, are kept until %1 signs in again.</source>
        <translation>동기화되지 않은 기록을 파일로 저장한 후 폐기합니다. 응답 대기 중인 변경 사항과 트래커 및 설정의 변경 사항은 %1 계정으로 다시 로그인할 때까지 보관됩니다.</translation>
    </message>
    <message>
        <source>Save unsynced entries to a file, then discard them. Changes to trackers and settings are kept.</source>
        <translation>동기화되지 않은 기록을 파일로 저장한 후 폐기합니다. 트래커와 설정의 변경 사항은 보관됩니다.</translation>
    </message>
</context>
<context>
    <name>daybook::SplitEdit</name>
    <message>
        <source>Label of part %1</source>
        <translation>항목 %1의 라벨</translation>
    </message>
    <message>
        <source>Label</source>
        <translation>라벨</translation>
    </message>
    <message>
        <source>Amount of part %1</source>
        <translation>항목 %1의 금액</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>금액</translation>
    </message>
    <message>
        <source>The rest</source>
        <translation>나머지</translation>
    </message>
    <message>
        <source>Enter the parts of the payment, or uncheck Split.</source>
        <translation>결제의 항목을 입력하거나 나누기를 해제하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::StatusBarButtons</name>
    <message>
        <source>Account: %1</source>
        <translation>계정: %1</translation>
    </message>
</context>
<context>
    <name>daybook::SuggestionEdit</name>
    <message>
        <source>Show suggestions</source>
        <translation>추천 목록 표시</translation>
    </message>
    <message>
        <source>Suggestions</source>
        <translation>추천 항목</translation>
    </message>
</context>
<context>
    <name>daybook::SyncBadgeProxyModel</name>
    <message>
        <source>Deletion pending</source>
        <translation>삭제 대기 중</translation>
    </message>
    <message>
        <source>The deletion of this entry has not been synced. %1</source>
        <translation>이 기록의 삭제가 동기화되지 않았습니다. %1</translation>
    </message>
</context>
<context>
    <name>daybook::SyncDetailsPanel</name>
    <message>
        <source>Undo Deletion</source>
        <translation>삭제 취소</translation>
    </message>
    <message>
        <source>Restore the deleted entry</source>
        <translation>삭제한 기록을 복원합니다</translation>
    </message>
    <message>
        <source>Retry Now</source>
        <translation>지금 다시 시도</translation>
    </message>
    <message>
        <source>Send the change immediately</source>
        <translation>변경 사항을 즉시 전송합니다</translation>
    </message>
    <message>
        <source>Edit and Resend…</source>
        <translation>수정 후 재전송…</translation>
    </message>
    <message>
        <source>Correct the entry and send it in place of the rejected change</source>
        <translation>기록을 수정하여 거부된 변경 사항 대신 전송합니다</translation>
    </message>
    <message>
        <source>Resolve Conflict…</source>
        <translation>충돌 해결…</translation>
    </message>
    <message>
        <source>Compare both versions and choose which to keep</source>
        <translation>두 버전을 비교하고 유지할 버전을 선택합니다</translation>
    </message>
    <message>
        <source>Send as New</source>
        <translation>새 요청으로 전송</translation>
    </message>
    <message>
        <source>Discard Change…</source>
        <translation>변경 사항 폐기…</translation>
    </message>
    <message>
        <source>Discard the unsynced change</source>
        <translation>동기화되지 않은 변경 사항을 폐기합니다</translation>
    </message>
    <message>
        <source>Copy Details</source>
        <translation>세부 정보 복사</translation>
    </message>
    <message>
        <source>Copy IDs, times and error codes, without the contents of the entry</source>
        <translation>기록 내용을 제외하고 ID, 시간, 오류 코드를 복사합니다</translation>
    </message>
    <message>
        <source>No sync history on this device</source>
        <translation>이 기기에 동기화 내역 없음</translation>
    </message>
    <message>
        <source>Entry history</source>
        <translation>기록 내역</translation>
    </message>
    <message>
        <source>Operations</source>
        <translation>작업</translation>
    </message>
    <message>
        <source>Earlier Versions</source>
        <translation>이전 버전</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>복사됨</translation>
    </message>
    <message>
        <source>%1 (deleted on this device)</source>
        <translation>%1 (이 기기에서 삭제됨)</translation>
    </message>
    <message>
        <source>Sync Details</source>
        <translation>동기화 정보</translation>
    </message>
    <message>
        <source>Select an entry to see its sync details.</source>
        <translation>동기화 정보를 보려면 기록을 선택하세요.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) selected.
Select a single entry to see its sync details.</source>
        <translation>
            <numerusform>기록 %Ln개를 선택했습니다.
동기화 정보를 보려면 하나만 선택하세요.</numerusform>
        </translation>
    </message>
    <message>
        <source>Operations and attempts</source>
        <translation>작업 및 시도</translation>
    </message>
    <message>
        <source>Delete Again</source>
        <translation>다시 삭제</translation>
    </message>
    <message>
        <source>Keep Entry</source>
        <translation>기록 유지</translation>
    </message>
    <message>
        <source>Send the change again as a new operation</source>
        <translation>변경 사항을 새 작업으로 다시 전송합니다</translation>
    </message>
</context>
<context>
    <name>daybook::SyncInspector</name>
    <message>
        <source>Sync Inspector</source>
        <translation>동기화 검사기</translation>
    </message>
    <message>
        <source>Traffic</source>
        <translation>트래픽</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>장애</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>일시 중지</translation>
    </message>
    <message>
        <source>Send requests only when you click Step</source>
        <translation>한 단계를 클릭할 때만 요청을 전송합니다</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>한 단계</translation>
    </message>
    <message>
        <source>Send the next request now</source>
        <translation>다음 요청을 지금 전송합니다</translation>
    </message>
    <message>
        <source>Sign in to simulate network faults.</source>
        <translation>네트워크 장애를 시뮬레이션하려면 로그인하세요.</translation>
    </message>
    <message>
        <source>Queue</source>
        <translation>대기열</translation>
    </message>
    <message>
        <source>Cannot write the traffic to %1 (%2). Choose another location.</source>
        <translation>%1 파일에 트래픽을 저장할 수 없습니다(%2). 다른 위치를 선택하세요.</translation>
    </message>
    <message>
        <source>Discard all unsynced changes of this record?</source>
        <translation>이 레코드의 동기화되지 않은 변경 사항을 모두 폐기하시겠습니까?</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>변경 사항 폐기(&amp;D)</translation>
    </message>
    <message>
        <source>The traffic was exported to %1.</source>
        <translation>트래픽을 %1 파일로 내보냈습니다.</translation>
    </message>
</context>
<context>
    <name>daybook::SyncStatusBar</name>
    <message>
        <source>Online</source>
        <translation>온라인</translation>
    </message>
    <message>
        <source>Offline</source>
        <translation>오프라인</translation>
    </message>
    <message>
        <source>Server not responding</source>
        <translation>서버 응답 없음</translation>
    </message>
    <message>
        <source>Sign-in required</source>
        <translation>로그인 필요</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>일시 중지됨</translation>
    </message>
    <message>
        <source>Working offline</source>
        <translation>오프라인 작업 중</translation>
    </message>
    <message>
        <source>Certificate not trusted</source>
        <translation>신뢰할 수 없는 인증서</translation>
    </message>
    <message>
        <source>Select an entry to see its sync details.</source>
        <translation>동기화 정보를 보려면 기록을 선택하세요.</translation>
    </message>
    <message>
        <source>On this device only</source>
        <translation>이 기기에만 저장</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <extracomment>%1 is the username and %2 is the server address.</extracomment>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>All changes synced</source>
        <translation>모든 변경 사항 동기화됨</translation>
    </message>
    <message>
        <source>Account</source>
        <translation>계정</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>연결</translation>
    </message>
    <message>
        <source>Activity</source>
        <translation>활동</translation>
    </message>
    <message>
        <source>Pending changes</source>
        <translation>대기 중인 변경 사항</translation>
    </message>
    <message>
        <source>Needs attention</source>
        <translation>조치 필요</translation>
    </message>
    <message>
        <source>Next attempt</source>
        <translation>다음 시도</translation>
    </message>
    <message>
        <source>Last synced</source>
        <translation>마지막 동기화</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Syncing…</source>
        <translation>동기화 중…</translation>
    </message>
    <message>
        <source>Retry in %1</source>
        <translation>%1 후 재시도</translation>
    </message>
    <message>
        <source>Retry at %1</source>
        <translation>%1에 재시도</translation>
    </message>
    <message>
        <source>Last synced %1</source>
        <translation>마지막 동기화 %1</translation>
    </message>
    <message>
        <source>Not syncing: %1.</source>
        <translation>동기화가 중지되었습니다. %1.</translation>
    </message>
    <message>
        <source>Last error: %1.</source>
        <translation>마지막 오류: %1.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) pending</source>
        <translation>
            <numerusform>변경 사항 %Ln개 대기 중</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln error(s)</source>
        <translation>
            <numerusform>오류 %Ln개</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln conflict(s)</source>
        <translation>
            <numerusform>충돌 %Ln개</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The server rejected %Ln change(s).</source>
        <translation>
            <numerusform>서버가 변경 사항 %Ln개를 거부했습니다.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) caused a conflict.</source>
        <translation>
            <numerusform>변경 사항 %Ln개에서 충돌이 발생했습니다.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A newer version of Daybook made %Ln change(s).</source>
        <translation>
            <numerusform>더 새로운 버전의 Daybook에서 만든 변경 사항이 %Ln개 있습니다.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) could not be synced for a day or longer.</source>
        <translation>
            <numerusform>기록 %Ln개를 하루 이상 동기화하지 못했습니다.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) pending for %1</source>
        <extracomment>%1 is the age of the oldest pending change, for example &quot;5 min&quot;.</extracomment>
        <translation>
            <numerusform>변경 사항 %Ln개 %1째 대기 중</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) checked</source>
        <translation>
            <numerusform>기록 %Ln개 확인</numerusform>
        </translation>
    </message>
    <message>
        <source>Repairing…</source>
        <translation>복구 중…</translation>
    </message>
    <message numerus="yes">
        <source>The server lost %Ln deletion(s).</source>
        <translation>
            <numerusform>서버에서 삭제 기록 %Ln개가 유실되었습니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>Daybook is comparing all entries with the server and repairing the differences.</source>
        <translation>모든 항목을 서버와 비교하고 차이를 복구하는 중입니다.</translation>
    </message>
    <message>
        <source>Keychain locked</source>
        <translation>키체인 잠김</translation>
    </message>
    <message>
        <source>Account disabled</source>
        <translation>계정 비활성화됨</translation>
    </message>
    <message>
        <source>Server storage full</source>
        <translation>서버 저장 공간 부족</translation>
    </message>
</context>
<context>
    <name>daybook::TariffDialog</name>
    <message>
        <source>Prices</source>
        <translation>요금</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>저장(&amp;S)</translation>
    </message>
    <message>
        <source>Each price applies from its date until the next one. To remove a price, clear it.</source>
        <translation>각 요금은 시작일부터 다음 요금이 시작되기 전까지 적용됩니다. 요금을 제거하려면 단가를 지우세요.</translation>
    </message>
    <message>
        <source>Meter</source>
        <translation>계량기</translation>
    </message>
    <message>
        <source>From</source>
        <translation>시작일</translation>
    </message>
    <message>
        <source>Price</source>
        <translation>단가</translation>
    </message>
    <message>
        <source>Standing charge</source>
        <translation>기본요금</translation>
    </message>
    <message>
        <source>&amp;Add Price</source>
        <translation>요금 추가(&amp;A)</translation>
    </message>
    <message>
        <source>Add a price from a later date</source>
        <translation>이후 날짜부터 적용할 요금을 추가합니다</translation>
    </message>
    <message>
        <source>C&amp;urrency:</source>
        <translation>통화(&amp;U):</translation>
    </message>
    <message>
        <source>None</source>
        <translation>없음</translation>
    </message>
    <message>
        <source>per month</source>
        <translation>월 기준</translation>
    </message>
    <message>
        <source>per day</source>
        <translation>하루 기준</translation>
    </message>
    <message>
        <source>Period of the standing charge</source>
        <translation>기본요금 부과 주기</translation>
    </message>
    <message>
        <source>“%1” is not a price. Enter a number with up to six decimals, for example %2.</source>
        <translation>“%1” 값은 올바른 요금이 아닙니다. 소수점 이하 6자리까지의 숫자를 입력하세요(예: %2).</translation>
    </message>
    <message>
        <source>Another price starts on this day. Choose a different date.</source>
        <translation>이날 시작하는 다른 요금이 있습니다. 다른 날짜를 선택하세요.</translation>
    </message>
    <message>
        <source>The start</source>
        <translation>처음부터</translation>
    </message>
    <message>
        <source>Energy content</source>
        <translation>열량</translation>
    </message>
    <message>
        <source>Enter the energy content as a positive number, such as %1.</source>
        <translation>열량을 %1처럼 양수로 입력하세요.</translation>
    </message>
    <message>
        <source>The price of feed-in is a credit, and is saved as a negative number.</source>
        <translation>역송 요금은 보상금이므로 음수로 저장됩니다.</translation>
    </message>
</context>
<context>
    <name>daybook::TimestampEdit</name>
    <message>
        <source>This time occurs twice because the clocks move back</source>
        <translation>일광 절약 시간 종료로 두 번 반복되는 시간입니다</translation>
    </message>
    <message>
        <source>Use the current time</source>
        <translation>현재 시각 사용</translation>
    </message>
    <message>
        <source>%1 (first)</source>
        <translation>%1(첫 번째)</translation>
    </message>
    <message>
        <source>%1 (second)</source>
        <translation>%1(두 번째)</translation>
    </message>
    <message>
        <source>Does not exist</source>
        <translation>존재하지 않음</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>시간</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>지금</translation>
    </message>
    <message>
        <source>Earlier Today</source>
        <translation>오늘 다른 시각</translation>
    </message>
    <message>
        <source>Yesterday</source>
        <translation>어제</translation>
    </message>
    <message>
        <source>Other Day</source>
        <translation>다른 날</translation>
    </message>
    <message>
        <source>This time does not exist because the clocks move forward. Choose another time.</source>
        <translation>일광 절약 시간 전환으로 존재하지 않는 시간입니다. 다른 시간을 선택하세요.</translation>
    </message>
    <message>
        <source>No time</source>
        <translation>시간 없음</translation>
    </message>
    <message>
        <source>Date Without Time</source>
        <translation>시간 없는 날짜</translation>
    </message>
    <message>
        <source>Keep this date for the next entries</source>
        <translation>다음 기록에도 이 날짜 유지</translation>
    </message>
</context>
<context>
    <name>daybook::TodayPage</name>
    <message>
        <source>Today</source>
        <translation>오늘</translation>
    </message>
    <message numerus="yes">
        <source>The sidebar lists %Ln more tracker(s).</source>
        <translation>
            <numerusform>사이드바에 트래커가 %Ln개 더 있습니다.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::TokenSecretDialog</name>
    <message>
        <source>API Token Created</source>
        <translation>API 토큰 생성됨</translation>
    </message>
    <message>
        <source>Copy the token “%1” now, because it cannot be shown again. Keep it as secret as a password.</source>
        <translation>“%1” 토큰은 다시 표시할 수 없으니 지금 복사하세요. 비밀번호처럼 안전하게 보관하세요.</translation>
    </message>
    <message>
        <source>API token</source>
        <translation>API 토큰</translation>
    </message>
    <message>
        <source>This command adds a reading to the tracker Weight. Repeating it adds nothing, so use a new Idempotency-Key for each reading.</source>
        <translation>이 명령은 Weight 트래커에 기록을 추가합니다. 같은 명령을 반복하면 아무것도 추가되지 않으므로 기록마다 새 Idempotency-Key를 사용하세요.</translation>
    </message>
    <message>
        <source>This command downloads the first page of your data.</source>
        <translation>이 명령은 데이터의 첫 페이지를 다운로드합니다.</translation>
    </message>
    <message>
        <source>Example command</source>
        <translation>명령 예시</translation>
    </message>
    <message>
        <source>Copy &amp;Token</source>
        <translation>토큰 복사(&amp;T)</translation>
    </message>
    <message>
        <source>The token was copied.</source>
        <translation>토큰을 복사했습니다.</translation>
    </message>
    <message>
        <source>Copy Co&amp;mmand</source>
        <translation>명령 복사(&amp;M)</translation>
    </message>
    <message>
        <source>The command was copied.</source>
        <translation>명령을 복사했습니다.</translation>
    </message>
</context>
<context>
    <name>daybook::TrackerActions</name>
    <message>
        <source>&amp;New Tracker…</source>
        <translation>새 트래커(&amp;N)…</translation>
    </message>
    <message>
        <source>&amp;Edit Tracker…</source>
        <translation>트래커 편집(&amp;E)…</translation>
    </message>
    <message>
        <source>&amp;Rename…</source>
        <translation>이름 바꾸기(&amp;R)…</translation>
    </message>
    <message>
        <source>&amp;Merge Into…</source>
        <translation>다른 트래커에 병합(&amp;M)…</translation>
    </message>
    <message>
        <source>&amp;Delete Tracker…</source>
        <translation>트래커 삭제(&amp;D)…</translation>
    </message>
    <message>
        <source>Un&amp;archive</source>
        <translation>보관 해제(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Archive</source>
        <translation>보관(&amp;A)</translation>
    </message>
    <message>
        <source>New Tracker</source>
        <translation>새 트래커</translation>
    </message>
    <message>
        <source>Rename Tracker</source>
        <translation>트래커 이름 바꾸기</translation>
    </message>
    <message>
        <source>&amp;Rename</source>
        <translation>이름 바꾸기(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Name:</source>
        <translation>이름(&amp;N):</translation>
    </message>
    <message>
        <source>Merge Tracker</source>
        <translation>트래커 병합</translation>
    </message>
    <message>
        <source>&amp;Merge</source>
        <translation>병합(&amp;M)</translation>
    </message>
    <message>
        <source>“%1” was merged into “%2”.</source>
        <translation>“%1” 트래커를 “%2”에 병합했습니다.</translation>
    </message>
    <message>
        <source>“%1” was archived. Its entries are kept.</source>
        <translation>“%1” 트래커를 보관했습니다. 기록은 그대로 유지됩니다.</translation>
    </message>
    <message>
        <source>“%1” is no longer archived.</source>
        <translation>“%1” 트래커의 보관을 해제했습니다.</translation>
    </message>
    <message>
        <source>Delete the tracker “%1” and all of its entries?</source>
        <translation>“%1” 트래커와 모든 기록을 삭제하시겠습니까?</translation>
    </message>
    <message>
        <source>Delete Tracker</source>
        <translation>트래커 삭제</translation>
    </message>
    <message>
        <source>&amp;Delete</source>
        <translation>삭제(&amp;D)</translation>
    </message>
    <message>
        <source>Edit &gt; Recently Deleted restores the entries for 30 days. To keep them, archive the tracker instead.</source>
        <translation>30일 동안은 편집 &gt; 최근 삭제한 기록에서 복원할 수 있습니다. 기록을 유지하려면 트래커를 보관하세요.</translation>
    </message>
    <message>
        <source>No other tracker has fields and units that suit “%1”.</source>
        <translation>“%1”에 맞는 필드와 단위를 가진 다른 트래커가 없습니다.</translation>
    </message>
    <message>
        <source>Not offered because the kinds or units differ: %1</source>
        <translation>종류나 단위가 달라서 제외됨: %1</translation>
    </message>
    <message>
        <source>Move &amp;Up</source>
        <translation>위로 이동(&amp;U)</translation>
    </message>
    <message>
        <source>Move Do&amp;wn</source>
        <translation>아래로 이동(&amp;W)</translation>
    </message>
    <message>
        <source>Delete the tracker “%1”? It has no entries.</source>
        <translation>“%1” 트래커를 삭제하시겠습니까? 이 트래커에는 기록이 없습니다.</translation>
    </message>
    <message numerus="yes">
        <source>Delete the tracker “%1” and its %Ln entry(s)?</source>
        <translation>
            <numerusform>“%1” 트래커와 기록 %Ln개를 삭제하시겠습니까?</numerusform>
        </translation>
    </message>
    <message>
        <source>“%1” was deleted.</source>
        <translation>“%1” 트래커를 삭제했습니다.</translation>
    </message>
    <message>
        <source>The unit was corrected.</source>
        <translation>단위를 정정했습니다.</translation>
    </message>
    <message>
        <source>The fields were combined.</source>
        <translation>필드를 합쳤습니다.</translation>
    </message>
    <message>
        <source>Choose the tracker that receives all entries and settings of “%1”. You can undo the merge.</source>
        <translation>“%1”의 모든 기록과 설정을 받을 트래커를 선택하세요. 병합은 실행 취소할 수 있습니다.</translation>
    </message>
    <message>
        <source>The trackers have different settings. Choose which to keep.</source>
        <translation>두 트래커의 설정이 다릅니다. 유지할 설정을 선택하세요.</translation>
    </message>
    <message>
        <source>“%1” was restored.</source>
        <translation>“%1” 트래커를 복원했습니다.</translation>
    </message>
    <message>
        <source>C&amp;reate</source>
        <translation>만들기(&amp;R)</translation>
    </message>
    <message>
        <source>Choose a template. You can adjust it afterward.</source>
        <translation>템플릿을 선택하세요. 나중에 조정할 수 있습니다.</translation>
    </message>
    <message>
        <source>The label “%1” is now “%2”.</source>
        <translation>“%1” 라벨을 “%2” 라벨로 바꿨습니다.</translation>
    </message>
</context>
<context>
    <name>daybook::TrackerCard</name>
    <message>
        <source>Value</source>
        <translation>값</translation>
    </message>
    <message>
        <source>The changes to this tracker are not synced.</source>
        <translation>이 트래커의 변경 사항이 동기화되지 않았습니다.</translation>
    </message>
    <message>
        <source>New entry for %1</source>
        <translation>%1의 새 기록</translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation>%1 추가</translation>
    </message>
    <message>
        <source>Add</source>
        <translation>추가</translation>
    </message>
    <message>
        <source>“%1” is not valid. Enter numbers in this order: %2.</source>
        <translation>“%1”은(는) 올바르지 않습니다. 다음 순서로 숫자를 입력하세요: %2.</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>메모</translation>
    </message>
    <message>
        <source>Label</source>
        <translation>라벨</translation>
    </message>
    <message>
        <source>Note, then %1</source>
        <translation>메모 입력 후 %1 선택</translation>
    </message>
</context>
<context>
    <name>daybook::TrackerChart</name>
    <message>
        <source>Show or hide this field in the chart</source>
        <translation>차트에서 이 필드 표시 또는 숨기기</translation>
    </message>
</context>
<context>
    <name>daybook::TrackerController</name>
    <message>
        <source>Merge Tracker</source>
        <translation>트래커 병합</translation>
    </message>
    <message>
        <source>&amp;Remove Duplicates</source>
        <translation>중복 제거(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Keep Both</source>
        <translation>둘 다 유지(&amp;K)</translation>
    </message>
    <message numerus="yes">
        <source>Both trackers have the same %Ln imported or recurring entry(s). Are they duplicates?</source>
        <translation>
            <numerusform>두 트래커에 같은 가져온 기록 또는 반복 기록이 %Ln개 있습니다. 중복입니까?</numerusform>
        </translation>
    </message>
    <message>
        <source>The reminder was skipped.</source>
        <translation>알림을 건너뛰었습니다.</translation>
    </message>
    <message numerus="yes">
        <source>The reminder returns in %n minute(s).</source>
        <translation>
            <numerusform>%n분 뒤에 다시 알립니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>실행 취소</translation>
    </message>
</context>
<context>
    <name>daybook::TrackerDialog</name>
    <message>
        <source>Another tracker has this name. Choose a different name, or merge the two trackers.</source>
        <translation>같은 이름의 트래커가 있습니다. 다른 이름을 입력하거나 두 트래커를 병합하세요.</translation>
    </message>
    <message>
        <source>The tracker has changed or has a conflict. Resolve any conflict, then try again.</source>
        <translation>트래커가 변경되었거나 충돌이 있습니다. 충돌을 해결한 후 다시 시도하세요.</translation>
    </message>
    <message>
        <source>Enter a name.</source>
        <translation>이름을 입력하세요.</translation>
    </message>
    <message>
        <source>The name is too long. Shorten it to %1 characters.</source>
        <translation>이름이 너무 깁니다. %1자 이하로 줄이세요.</translation>
    </message>
    <message>
        <source>A value does not fit the tracker (%1). Correct it and try again.</source>
        <translation>트래커에 맞지 않는 값이 있습니다(%1). 정정한 후 다시 시도하세요.</translation>
    </message>
    <message>
        <source>The unit is too long. Shorten it to %1 characters.</source>
        <translation>단위가 너무 깁니다. %1자 이하로 줄이세요.</translation>
    </message>
    <message>
        <source>Which currency is “%1”? Choose one, or type its three-letter code. If it is no currency, spell the unit out.</source>
        <translation>“%1” 기호는 어느 통화입니까? 하나를 선택하거나 세 글자 코드를 입력하세요. 통화가 아니면 단위를 줄이지 말고 입력하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::TrackerEditDialog</name>
    <message>
        <source>Values are averaged, as for weight or blood pressure.</source>
        <translation>체중이나 혈압처럼 값의 평균을 냅니다.</translation>
    </message>
    <message>
        <source>Values are added up, as for expenses or habits.</source>
        <translation>지출이나 습관처럼 값을 합산합니다.</translation>
    </message>
    <message>
        <source>You enter meter readings, and Daybook calculates the consumption.</source>
        <translation>계량기 지침을 입력하면 사용량을 계산합니다.</translation>
    </message>
    <message>
        <source>New Tracker</source>
        <translation>새 트래커</translation>
    </message>
    <message>
        <source>Edit Tracker</source>
        <translation>트래커 편집</translation>
    </message>
    <message>
        <source>C&amp;reate</source>
        <translation>만들기(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>저장(&amp;S)</translation>
    </message>
    <message>
        <source>C&amp;olor:</source>
        <translation>색상(&amp;O):</translation>
    </message>
    <message>
        <source>&amp;Name:</source>
        <translation>이름(&amp;N):</translation>
    </message>
    <message>
        <source>&amp;Kind:</source>
        <translation>종류(&amp;K):</translation>
    </message>
    <message>
        <source>Day</source>
        <translation>일</translation>
    </message>
    <message>
        <source>Week</source>
        <translation>주</translation>
    </message>
    <message>
        <source>Month</source>
        <translation>월</translation>
    </message>
    <message>
        <source>Reminder time</source>
        <translation>미리 알림 시각</translation>
    </message>
    <message>
        <source>R&amp;eminder:</source>
        <translation>미리 알림(&amp;E):</translation>
    </message>
    <message>
        <source>None</source>
        <translation>없음</translation>
    </message>
    <message>
        <source>Lets you add an entry with one click.</source>
        <translation>한 번의 클릭으로 기록을 추가할 수 있습니다.</translation>
    </message>
    <message>
        <source>&amp;Default value:</source>
        <translation>기본값(&amp;D):</translation>
    </message>
    <message>
        <source>&amp;More Options</source>
        <translation>추가 옵션(&amp;M)</translation>
    </message>
    <message>
        <source>The values of existing entries stay unchanged.</source>
        <translation>기존 기록의 값은 바뀌지 않습니다.</translation>
    </message>
    <message>
        <source>Select at least one day, or turn off the reminder.</source>
        <translation>요일을 하나 이상 선택하거나 미리 알림을 끄세요.</translation>
    </message>
    <message>
        <source>Each day is added up, and the days are averaged, as for sleep.</source>
        <translation>수면처럼 하루의 값을 더한 뒤 날짜별 평균을 냅니다.</translation>
    </message>
    <message>
        <source>Count &amp;from:</source>
        <translation>시작일(&amp;F):</translation>
    </message>
    <message>
        <source>&amp;Goal:</source>
        <translation>목표(&amp;G):</translation>
    </message>
    <message>
        <source>&amp;Period:</source>
        <translation>기간(&amp;P):</translation>
    </message>
    <message>
        <source>Da&amp;ys:</source>
        <translation>요일(&amp;Y):</translation>
    </message>
    <message>
        <source>The day on which a month of this tracker starts, such as payday</source>
        <translation>이 트래커에서 한 달이 시작되는 날(예: 급여일)</translation>
    </message>
    <message>
        <source>Month s&amp;tarts on:</source>
        <translation>월 시작일(&amp;T):</translation>
    </message>
    <message>
        <source>Apply the change to past periods too</source>
        <translation>지난 기간에도 변경 사항 적용</translation>
    </message>
    <message>
        <source>Remind me at</source>
        <translation>알림 시각</translation>
    </message>
    <message>
        <source>Add Time</source>
        <translation>시각 추가</translation>
    </message>
    <message>
        <source>Remind me at a further time. To remove a time, clear it.</source>
        <translation>미리 알림 시각을 추가합니다. 시각을 제거하려면 입력란을 비우세요.</translation>
    </message>
    <message>
        <source>A heading in the sidebar, such as the name of a person</source>
        <translation>사이드바에 표시할 제목(예: 사람 이름)</translation>
    </message>
    <message>
        <source>Gro&amp;up:</source>
        <translation>그룹(&amp;U):</translation>
    </message>
    <message>
        <source>The range is optional. A value outside it is marked. Set one limit or both.</source>
        <translation>범위는 선택 사항입니다. 범위를 벗어난 값은 따로 표시됩니다. 하한과 상한 중 하나 또는 둘 다 설정하세요.</translation>
    </message>
    <message>
        <source>Select at least one day.</source>
        <translation>요일을 하나 이상 선택하세요.</translation>
    </message>
    <message>
        <source>A year ago</source>
        <translation>1년 전</translation>
    </message>
    <message>
        <source>Show the other settings, such as fields, formulas and the group</source>
        <translation>필드, 수식, 그룹 등 나머지 설정을 표시합니다</translation>
    </message>
    <message>
        <source>A target is optional, and applies to the total of each period.</source>
        <translation>목표는 선택 사항이며 각 기간의 합계에 적용됩니다.</translation>
    </message>
    <message>
        <source>A target is optional. A day whose total misses it is marked.</source>
        <translation>목표는 선택 사항입니다. 합계가 목표를 벗어난 날은 따로 표시됩니다.</translation>
    </message>
</context>
<context>
    <name>daybook::TrackerFieldsEditor</name>
    <message>
        <source>Field</source>
        <translation>필드</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>형식</translation>
    </message>
    <message>
        <source>&amp;Add Field</source>
        <translation>필드 추가(&amp;A)</translation>
    </message>
    <message>
        <source>Record another value with each entry</source>
        <translation>기록마다 값을 하나 더 입력합니다</translation>
    </message>
    <message>
        <source>Unit</source>
        <translation>단위</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>복원</translation>
    </message>
    <message>
        <source>Show this field again</source>
        <translation>이 필드를 다시 표시합니다</translation>
    </message>
    <message>
        <source>Automatic</source>
        <translation>자동</translation>
    </message>
    <message>
        <source>Whole number</source>
        <translation>정수</translation>
    </message>
    <message numerus="yes">
        <source>%n decimal(s)</source>
        <translation>
            <numerusform>소수 %n자리</numerusform>
        </translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>시간(시:분)</translation>
    </message>
    <message>
        <source>Remove field</source>
        <translation>필드 제거</translation>
    </message>
    <message>
        <source>“%1” is removed. Entries keep its values.</source>
        <translation>“%1” 필드가 제거되었습니다. 기록의 값은 유지됩니다.</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>이름</translation>
    </message>
    <message>
        <source>None</source>
        <translation>없음</translation>
    </message>
    <message>
        <source>Another field has this name. Choose a different name.</source>
        <translation>같은 이름의 필드가 있습니다. 다른 이름을 입력하세요.</translation>
    </message>
    <message>
        <source>The minimum is above the maximum. Correct or clear one of them.</source>
        <translation>최솟값이 최댓값보다 큽니다. 둘 중 하나를 고치거나 지우세요.</translation>
    </message>
    <message>
        <source>Check mark</source>
        <translation>체크 표시</translation>
    </message>
    <message>
        <source>Rating</source>
        <translation>평점</translation>
    </message>
    <message>
        <source>Kind of this field</source>
        <translation>이 필드의 종류</translation>
    </message>
    <message>
        <source>Default kind</source>
        <translation>기본 종류</translation>
    </message>
    <message>
        <source>Can run backward</source>
        <translation>역회전 가능</translation>
    </message>
    <message>
        <source>Sign of spending</source>
        <translation>지출의 부호</translation>
    </message>
    <message>
        <source>Spending is positive</source>
        <translation>지출은 양수</translation>
    </message>
    <message>
        <source>Spending is negative</source>
        <translation>지출은 음수</translation>
    </message>
    <message>
        <source>The highest rating, or a word for each rating, separated by commas</source>
        <translation>최고 평점, 또는 쉼표로 구분한 평점별 단어</translation>
    </message>
    <message>
        <source>Enter a number from 2 to %1, or 2 to %1 words separated by commas.</source>
        <translation>2부터 %1까지의 숫자나, 쉼표로 구분한 단어 2~%1개를 입력하세요.</translation>
    </message>
    <message>
        <source>Another scale would change the meaning of the ratings in “%1”. Keep the number of ratings, or add a new field.</source>
        <translation>척도를 바꾸면 “%1”의 평점이 뜻하는 바가 달라집니다. 평점 개수를 유지하거나 새 필드를 추가하세요.</translation>
    </message>
    <message>
        <source>Income</source>
        <translation>수입</translation>
    </message>
    <message>
        <source>Goal (at least)</source>
        <translation>목표(이상)</translation>
    </message>
    <message>
        <source>Range from</source>
        <translation>범위 하한</translation>
    </message>
    <message>
        <source>Budget (at most)</source>
        <translation>예산(이하)</translation>
    </message>
    <message>
        <source>Range to</source>
        <translation>범위 상한</translation>
    </message>
    <message>
        <source>Limit (at most)</source>
        <translation>한도(이하)</translation>
    </message>
</context>
<context>
    <name>daybook::TrackerNotice</name>
    <message>
        <source>This tracker was merged into “%1”, but it still has these entries.</source>
        <translation>이 트래커는 “%1”에 병합되었지만, 아직 이 기록들이 남아 있습니다.</translation>
    </message>
    <message>
        <source>Move Entries…</source>
        <translation>기록 이동…</translation>
    </message>
    <message>
        <source>Keep Separate</source>
        <translation>따로 보관</translation>
    </message>
    <message>
        <source>The reading %1 of %2 does not fit the others, and is left out of the figures.</source>
        <translation>%2의 지침(%1)이 다른 지침과 맞지 않아 통계에서 제외됩니다.</translation>
    </message>
    <message>
        <source>The reading %1 of %2 is below the previous one, so the consumption between them is unknown. Was the meter replaced?</source>
        <translation>%2의 지침(%1)이 이전 지침보다 작아 그 사이의 사용량을 알 수 없습니다. 계량기를 교체했습니까?</translation>
    </message>
    <message>
        <source>Correct…</source>
        <translation>정정…</translation>
    </message>
    <message>
        <source>Delete…</source>
        <translation>삭제…</translation>
    </message>
    <message>
        <source>Meter Was Replaced…</source>
        <translation>계량기 교체됨…</translation>
    </message>
    <message>
        <source>“%1” has the same name. Merge the trackers if they record the same thing, or rename one of them.</source>
        <translation>“%1”의 이름이 같습니다. 같은 대상을 기록한다면 트래커를 병합하고, 아니면 하나의 이름을 바꾸세요.</translation>
    </message>
    <message>
        <source>Merge…</source>
        <translation>병합…</translation>
    </message>
    <message>
        <source>Move Settings…</source>
        <translation>설정 이동…</translation>
    </message>
    <message>
        <source>Restore Tracker</source>
        <translation>트래커 복원</translation>
    </message>
    <message>
        <source>This tracker was deleted, but it still has these entries.</source>
        <translation>이 트래커는 삭제되었지만 이 기록이 남아 있습니다.</translation>
    </message>
    <message>
        <source>This tracker was merged into “%1”, but another device has changed its settings.</source>
        <translation>이 트래커는 “%1”에 병합되었지만 다른 기기에서 설정을 변경했습니다.</translation>
    </message>
    <message>
        <source>Keep</source>
        <translation>유지</translation>
    </message>
    <message>
        <source>Review All %L1…</source>
        <translation>%L1개 모두 검토…</translation>
    </message>
    <message>
        <source>Entry of %1: %2</source>
        <extracomment>A date and a question</extracomment>
        <translation>%1 기록: %2</translation>
    </message>
    <message>
        <source>Rename…</source>
        <translation>이름 바꾸기…</translation>
    </message>
    <message>
        <source>Two fields are named “%1”, but their units or kinds differ. Rename one of them.</source>
        <translation>이름이 “%1”인 필드가 두 개 있지만 단위나 종류가 다릅니다. 하나의 이름을 바꾸세요.</translation>
    </message>
    <message>
        <source>Two fields are named “%1”. Combine them if they record the same thing, or rename one of them.</source>
        <translation>이름이 “%1”인 필드가 두 개 있습니다. 같은 것을 기록한다면 합치고, 아니면 하나의 이름을 바꾸세요.</translation>
    </message>
    <message>
        <source>Combine</source>
        <translation>합치기</translation>
    </message>
    <message>
        <source>Which currency does “%1” mean in this tracker?</source>
        <translation>이 트래커의 “%1” 기호는 어느 통화입니까?</translation>
    </message>
    <message>
        <source>Choose Currency…</source>
        <translation>통화 선택…</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>삭제</translation>
    </message>
    <message>
        <source>The label “%1” was renamed to “%2”, but it is still in use.</source>
        <translation>“%1” 라벨을 “%2” 라벨로 바꿨지만 아직 사용되고 있습니다.</translation>
    </message>
    <message>
        <source>Keep Both Labels</source>
        <translation>두 라벨 모두 유지</translation>
    </message>
    <message>
        <source>Mark as Transfer</source>
        <translation>이체로 표시</translation>
    </message>
</context>
<context>
    <name>daybook::TrafficModel</name>
    <message>
        <source>Time</source>
        <translation>시간</translation>
    </message>
    <message>
        <source>Request</source>
        <translation>요청</translation>
    </message>
    <message>
        <source>Key</source>
        <extracomment>The idempotency key of an operation.</extracomment>
        <translation>키</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>상태</translation>
    </message>
    <message>
        <source>%1 replayed</source>
        <translation>%1 재전송됨</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>소요 시간</translation>
    </message>
    <message>
        <source>Fault</source>
        <translation>장애</translation>
    </message>
    <message>
        <source>In flight</source>
        <translation>진행 중</translation>
    </message>
    <message>
        <source>Aborted</source>
        <translation>중단됨</translation>
    </message>
    <message>
        <source>No response</source>
        <translation>응답 없음</translation>
    </message>
    <message>
        <source>%1 lost</source>
        <extracomment>%1 is an HTTP status that the server sent, but that the client did not receive.</extracomment>
        <translation>%1 유실됨</translation>
    </message>
    <message>
        <source>%1 (copy)</source>
        <extracomment>%1 is a fault that has sent a second copy of a request.</extracomment>
        <translation>%1(사본)</translation>
    </message>
    <message numerus="yes">
        <source>%Ln key(s)</source>
        <translation>
            <numerusform>키 %Ln개</numerusform>
        </translation>
    </message>
    <message>
        <source>… Export the traffic to see the whole body.</source>
        <translation>… 전체 본문을 보려면 트래픽을 내보내세요.</translation>
    </message>
    <message>
        <source>Fault: %1</source>
        <translation>장애: %1</translation>
    </message>
    <message>
        <source>Error: %1</source>
        <translation>오류: %1</translation>
    </message>
    <message numerus="yes">
        <source>The server returned its stored response for %Ln operation(s).</source>
        <translation>
            <numerusform>서버가 작업 %Ln개에 대해 저장된 응답을 반환했습니다.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>daybook::TrafficView</name>
    <message>
        <source>No requests</source>
        <translation>요청 없음</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>세부 정보</translation>
    </message>
    <message>
        <source>Show the headers and bodies of the selected request</source>
        <translation>선택한 요청의 헤더와 본문을 표시합니다</translation>
    </message>
    <message>
        <source>Export values and notes</source>
        <translation>값과 메모도 내보내기</translation>
    </message>
    <message>
        <source>Traffic</source>
        <translation>트래픽</translation>
    </message>
    <message>
        <source>Headers and bodies</source>
        <translation>헤더와 본문</translation>
    </message>
    <message>
        <source>Select a request.</source>
        <translation>요청을 선택하세요.</translation>
    </message>
    <message>
        <source>Tokens and passwords are never exported.</source>
        <translation>토큰과 비밀번호는 내보내지 않습니다.</translation>
    </message>
    <message>
        <source>Clear</source>
        <translation>지우기</translation>
    </message>
    <message>
        <source>Clear the list of requests</source>
        <translation>요청 목록을 지웁니다</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>내보내기…</translation>
    </message>
    <message>
        <source>Save all requests as an HTTP Archive (HAR)</source>
        <translation>모든 요청을 HTTP 아카이브(HAR)로 저장합니다</translation>
    </message>
    <message>
        <source>Export Traffic</source>
        <translation>트래픽 내보내기</translation>
    </message>
    <message>
        <source>HTTP Archives (*.har)</source>
        <translation>HTTP 아카이브 (*.har)</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>필터</translation>
    </message>
    <message>
        <source>Show only requests with this method, resource, key, status or fault</source>
        <translation>이 메서드, 리소스, 키, 상태 또는 장애가 있는 요청만 표시</translation>
    </message>
</context>
<context>
    <name>daybook::TrayIcon</name>
    <message>
        <source>&amp;Open Daybook</source>
        <translation>Daybook 열기(&amp;O)</translation>
    </message>
    <message>
        <source>Daybook</source>
        <translation>Daybook</translation>
    </message>
</context>
<context>
    <name>daybook::UndoController</name>
    <message numerus="yes">
        <source>%Ln entry(s) moved to Recently Deleted.</source>
        <translation>
            <numerusform>기록 %Ln개를 최근 삭제한 기록으로 옮겼습니다.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) restored.</source>
        <translation>
            <numerusform>기록 %Ln개를 복원했습니다.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entry(s) changed back.</source>
        <translation>
            <numerusform>기록 %Ln개를 되돌렸습니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>“%1” (%2) was moved to Recently Deleted.</source>
        <translation>“%1”(%2) 기록을 최근 삭제한 기록으로 옮겼습니다.</translation>
    </message>
    <message>
        <source>“%1” (%2) was restored.</source>
        <translation>“%1”(%2) 기록을 복원했습니다.</translation>
    </message>
    <message>
        <source>The entry was changed back to “%1” (%2).</source>
        <translation>기록을 “%1”(%2) 상태로 되돌렸습니다.</translation>
    </message>
    <message>
        <source>The tracker “%1” is no longer merged into “%2”.</source>
        <translation>“%1” 트래커와 “%2” 트래커의 병합을 취소했습니다.</translation>
    </message>
    <message>
        <source>The tracker “%1” was merged into “%2”.</source>
        <translation>“%1” 트래커를 “%2” 트래커에 병합했습니다.</translation>
    </message>
    <message>
        <source>The day is skipped again.</source>
        <translation>이 날을 다시 건너뜁니다.</translation>
    </message>
    <message>
        <source>The day is no longer skipped.</source>
        <translation>이 날을 더 이상 건너뛰지 않습니다.</translation>
    </message>
    <message>
        <source>The skipped entries are due again.</source>
        <translation>건너뛴 기록이 다시 예정되었습니다.</translation>
    </message>
    <message>
        <source>The due entries were skipped again.</source>
        <translation>예정된 기록을 다시 건너뛰었습니다.</translation>
    </message>
    <message>
        <source>The recurring entry was changed back.</source>
        <translation>반복 기록을 되돌렸습니다.</translation>
    </message>
    <message>
        <source>The settings of the tracker were changed back.</source>
        <translation>트래커 설정을 되돌렸습니다.</translation>
    </message>
    <message>
        <source>The settings were changed back.</source>
        <translation>설정을 되돌렸습니다.</translation>
    </message>
    <message>
        <source>The tracker “%1” was removed.</source>
        <translation>“%1” 트래커를 제거했습니다.</translation>
    </message>
    <message>
        <source>The previous state of the tracker “%1” was restored.</source>
        <translation>“%1” 트래커를 이전 상태로 복원했습니다.</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>다시 실행</translation>
    </message>
    <message>
        <source>The days are paused again.</source>
        <translation>해당 기간을 다시 일시 중지했습니다.</translation>
    </message>
    <message>
        <source>The days are no longer paused.</source>
        <translation>해당 기간의 일시 중지를 해제했습니다.</translation>
    </message>
</context>
<context>
    <name>daybook::UnitCorrectionDialog</name>
    <message>
        <source>no unit</source>
        <translation>단위 없음</translation>
    </message>
    <message>
        <source>Correct the Unit</source>
        <translation>단위 정정</translation>
    </message>
    <message>
        <source>C&amp;orrect</source>
        <translation>정정(&amp;O)</translation>
    </message>
    <message>
        <source>Also correct &amp;targets, goals and recurring entries</source>
        <translation>범위, 목표, 반복 기록도 정정(&amp;T)</translation>
    </message>
    <message>
        <source>%1 (unchanged)</source>
        <translation>%1 (변경 없음)</translation>
    </message>
    <message>
        <source>%1 (%2) was meant as:</source>
        <extracomment>A field and a unit</extracomment>
        <translation>%1 (%2)의 실제 단위:</translation>
    </message>
    <message>
        <source>Change Unit</source>
        <translation>단위 변경</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>저장(&amp;S)</translation>
    </message>
    <message>
        <source>Con&amp;vert: the entries are right</source>
        <translation>환산(&amp;V): 기록이 올바름</translation>
    </message>
    <message>
        <source>&amp;Leave the entries as they are</source>
        <translation>기록을 그대로 두기(&amp;L)</translation>
    </message>
    <message>
        <source>C&amp;orrect: the numbers were meant in the new unit</source>
        <translation>정정(&amp;O): 숫자를 새 단위로 입력했음</translation>
    </message>
    <message>
        <source>How does the new unit apply to the existing entries?</source>
        <translation>새 단위를 기존 기록에 어떻게 적용할까요?</translation>
    </message>
    <message numerus="yes">
        <source>%1: %Ln entry(s) will change from %2 to %3. For example, %4 becomes %5.</source>
        <translation>
            <numerusform>%1: 기록 %Ln개의 단위가 바뀝니다(%2 → %3). 예: %4 → %5.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: No entry changes. For example, %2 is shown as %3.</source>
        <translation>%1: 기록은 바뀌지 않습니다. 표시 예: %2 → %3.</translation>
    </message>
    <message numerus="yes">
        <source>%1: Daybook cannot convert these units, so %Ln entry(s) will be left out of the figures. Targets in the old unit have no effect.</source>
        <translation>
            <numerusform>%1: 환산할 수 없는 단위이므로 기록 %Ln개가 통계에서 제외됩니다. 이전 단위의 목표는 적용되지 않습니다.</numerusform>
        </translation>
    </message>
    <message>
        <source>Choose the unit that was meant. The numbers stay the same.</source>
        <translation>실제 단위를 선택하세요. 숫자는 바뀌지 않습니다.</translation>
    </message>
    <message>
        <source>Also correct &amp;future readings from %1</source>
        <extracomment>%1 is a list of sensors.</extracomment>
        <translation>%1에서 앞으로 보내는 값도 정정(&amp;F)</translation>
    </message>
    <message>
        <source>These choices would change some entries twice. Correct one unit at a time.</source>
        <translation>이렇게 선택하면 일부 기록이 두 번 바뀝니다. 한 번에 한 단위씩 정정하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::UnlikelyEntriesDialog</name>
    <message>
        <source>Unlikely Entries</source>
        <translation>확인이 필요한 기록</translation>
    </message>
    <message>
        <source>&amp;Keep</source>
        <translation>유지(&amp;K)</translation>
    </message>
    <message>
        <source>Select entries, and correct them or keep them as they are.</source>
        <translation>기록을 선택한 다음 정정하거나 그대로 유지하세요.</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>시간</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>설명</translation>
    </message>
    <message>
        <source>C&amp;orrect…</source>
        <translation>정정(&amp;O)…</translation>
    </message>
    <message>
        <source>Correct the &amp;Unit…</source>
        <translation>단위 정정(&amp;U)…</translation>
    </message>
</context>
<context>
    <name>daybook::UnsyncedRecordList</name>
    <message>
        <source>Trackers and settings</source>
        <translation>트래커 및 설정</translation>
    </message>
</context>
<context>
    <name>daybook::UserGuideWindow</name>
    <message>
        <source>User Guide</source>
        <translation>사용 설명서</translation>
    </message>
    <message>
        <source>Contents</source>
        <translation>목차</translation>
    </message>
    <message>
        <source>Search the guide</source>
        <translation>설명서 검색(영어)</translation>
    </message>
    <message>
        <source>&amp;Previous</source>
        <translation>이전(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Next</source>
        <translation>다음(&amp;N)</translation>
    </message>
    <message>
        <source>The guide does not contain this text. Try another word.</source>
        <translation>설명서에 이 내용이 없습니다. 다른 영어 단어로 검색하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::WelcomePage</name>
    <message>
        <source>Welcome to Daybook</source>
        <translation>Daybook에 오신 것을 환영합니다</translation>
    </message>
    <message>
        <source>&amp;Import…</source>
        <translation>가져오기(&amp;I)…</translation>
    </message>
    <message>
        <source>&amp;Sign In…</source>
        <translation>로그인(&amp;S)…</translation>
    </message>
    <message>
        <source>Choose a topic to track. Daybook works offline and needs no account.</source>
        <translation>기록할 항목을 선택하세요. Daybook은 계정 없이 오프라인에서도 동작합니다.</translation>
    </message>
    <message>
        <source>Choose a topic to track.</source>
        <translation>기록할 항목을 선택하세요.</translation>
    </message>
    <message>
        <source>Downloading your trackers and entries…</source>
        <translation>트래커와 기록을 내려받는 중…</translation>
    </message>
    <message>
        <source>The entries of this account have not been downloaded yet.</source>
        <translation>이 계정의 기록을 아직 내려받지 않았습니다.</translation>
    </message>
    <message numerus="yes">
        <source>This device has %Ln local entry(s) outside this account. To sync local entries, choose Account &gt; Move Local Entries to Account.</source>
        <translation>
            <numerusform>이 계정에 속하지 않은 로컬 기록이 이 기기에 %Ln개 있습니다. 동기화하려면 계정 &gt; 로컬 기록을 계정으로 이동을 선택하세요.</numerusform>
        </translation>
    </message>
    <message>
        <source>Try the Sample &amp;Data</source>
        <translation>예제 데이터 둘러보기(&amp;D)</translation>
    </message>
</context>
<context>
    <name>daybook::WidgetBinding</name>
    <message>
        <source>the %1 must be an item of the list</source>
        <translation>%1은(는) 목록에 있는 항목이어야 합니다</translation>
    </message>
</context>
<context>
    <name>daybook::Workspace</name>
    <message>
        <source>A bulk change is still running. The remaining entries will not be changed.</source>
        <translation>일괄 변경이 아직 진행 중입니다. 남은 기록은 변경되지 않습니다.</translation>
    </message>
    <message numerus="yes">
        <source>The second device has %Ln unsynced change(s).</source>
        <translation>
            <numerusform>두 번째 기기에 동기화되지 않은 변경 사항이 %Ln개 있습니다.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln unsynced change(s) in a temporary profile will be lost.</source>
        <translation>
            <numerusform>임시 프로필에서 동기화되지 않은 변경 사항 %Ln개가 사라집니다.</numerusform>
        </translation>
    </message>
</context>
</TS>
