<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ko_KR">
<context>
    <name>AttemptText</name>
    <message>
        <source>Created</source>
        <translation>추가</translation>
    </message>
    <message>
        <source>Edited</source>
        <translation>편집</translation>
    </message>
    <message>
        <source>Deleted</source>
        <translation>삭제</translation>
    </message>
    <message>
        <source>waiting to be sent</source>
        <translation>전송 대기 중</translation>
    </message>
    <message>
        <source>being sent</source>
        <translation>전송 중</translation>
    </message>
    <message>
        <source>waiting for its next try</source>
        <translation>다음 시도 대기 중</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>거부됨</translation>
    </message>
    <message>
        <source>in conflict</source>
        <translation>충돌</translation>
    </message>
    <message>
        <source>kept for a newer Daybook</source>
        <translation>새 버전의 Daybook을 위해 보관됨</translation>
    </message>
    <message>
        <source>done</source>
        <translation>완료</translation>
    </message>
    <message>
        <source>a later one took its place</source>
        <translation>이후 작업으로 대체됨</translation>
    </message>
    <message>
        <source>discarded</source>
        <translation>버림</translation>
    </message>
    <message>
        <source>as soon as it was saved</source>
        <translation>저장 직후</translation>
    </message>
    <message>
        <source>by itself, after a wait</source>
        <translation>대기 후 자동으로</translation>
    </message>
    <message>
        <source>you asked for it</source>
        <translation>직접 요청함</translation>
    </message>
    <message>
        <source>after signing in</source>
        <translation>로그인 후</translation>
    </message>
    <message>
        <source>back online</source>
        <translation>온라인으로 돌아옴</translation>
    </message>
    <message>
        <source>after a try that broke off</source>
        <translation>중단된 시도 이후</translation>
    </message>
    <message>
        <source>Daybook was started</source>
        <translation>Daybook 시작</translation>
    </message>
    <message>
        <source>another program asked for it</source>
        <translation>다른 프로그램이 요청함</translation>
    </message>
    <message>
        <source>Confirmed</source>
        <translation>확인됨</translation>
    </message>
    <message>
        <source>No complete answer came; the server may have it</source>
        <translation>응답을 다 받지 못함. 서버에는 저장되었을 수 있음</translation>
    </message>
    <message>
        <source>Put off</source>
        <translation>미뤄짐</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>실패</translation>
    </message>
    <message>
        <source>Not let in</source>
        <translation>인증되지 않음</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>거부됨</translation>
    </message>
    <message>
        <source>Conflict</source>
        <translation>충돌</translation>
    </message>
    <message>
        <source>Interrupted on this computer; the server may have it</source>
        <translation>이 컴퓨터에서 중단됨. 서버에는 저장되었을 수 있음</translation>
    </message>
    <message>
        <source>Broke off on this computer; the server may have it</source>
        <translation>이 컴퓨터에서 끊김. 서버에는 저장되었을 수 있음</translation>
    </message>
    <message>
        <source>The server was asked, and has not done it</source>
        <translation>서버에 확인함: 처리되지 않았음</translation>
    </message>
    <message>
        <source>Under way…</source>
        <translation>진행 중…</translation>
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
        <source>given up, the server will be asked</source>
        <translation>버림, 서버에 확인할 예정</translation>
    </message>
    <message>
        <source>given up, but the server had done it</source>
        <translation>버렸지만 서버가 이미 처리함</translation>
    </message>
    <message>
        <source>not needed any more</source>
        <translation>더 이상 필요 없음</translation>
    </message>
    <message>
        <source>%1 %2 · %3</source>
        <translation>%1 %2 · %3</translation>
    </message>
    <message>
        <source>No valid answer came; the server may have it</source>
        <translation>올바른 응답을 받지 못함. 그래도 서버에는 저장되었을 수 있음</translation>
    </message>
    <message>
        <source>Confirmed: there was nothing left to do</source>
        <translation>확인됨: 더 할 일이 없었음</translation>
    </message>
    <message>
        <source>%1; the server replayed its stored answer</source>
        <translation>%1. 서버가 저장해 둔 응답을 다시 보냄</translation>
    </message>
    <message>
        <source>Not sent</source>
        <translation>보내지 못함</translation>
    </message>
</context>
<context>
    <name>EntryColumns</name>
    <message>
        <source>Sync</source>
        <translation>동기화</translation>
    </message>
    <message>
        <source>Day</source>
        <translation>날짜</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>시간</translation>
    </message>
    <message>
        <source>Category</source>
        <translation>분류</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>값</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>메모</translation>
    </message>
</context>
<context>
    <name>EntryFile</name>
    <message>
        <source>the entries cannot be written to %1: %2</source>
        <translation>%1 파일에 기록을 저장할 수 없습니다: %2</translation>
    </message>
    <message>
        <source>there is a file %1 already; choose another name</source>
        <translation>%1 파일이 이미 있습니다. 다른 이름을 선택하세요</translation>
    </message>
</context>
<context>
    <name>EntryText</name>
    <message>
        <source>Value</source>
        <translation>값</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>시간</translation>
    </message>
    <message>
        <source>Category</source>
        <translation>분류</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>메모</translation>
    </message>
</context>
<context>
    <name>ErrorText</name>
    <message>
        <source>The server refused it.</source>
        <translation>서버가 거부했습니다.</translation>
    </message>
    <message>
        <source>The server does not accept this user name, display name or password.</source>
        <translation>서버가 이 사용자 이름, 표시 이름 또는 암호를 받아들이지 않습니다.</translation>
    </message>
    <message>
        <source>The server refused it: %1.</source>
        <translation>서버가 거부했습니다. %1.</translation>
    </message>
    <message>
        <source>This is not a number that can be kept: at most 12 digits before and 3 behind the decimal separator.</source>
        <translation>저장할 수 없는 숫자입니다. 정수부는 12자리, 소수부는 3자리까지 입력할 수 있습니다.</translation>
    </message>
    <message>
        <source>There is no such time here.</source>
        <translation>이 지역에는 없는 시간입니다.</translation>
    </message>
    <message>
        <source>The category or the note is too long.</source>
        <translation>분류 또는 메모가 너무 깁니다.</translation>
    </message>
    <message>
        <source>That is not possible: %1.</source>
        <translation>할 수 없습니다: %1.</translation>
    </message>
    <message>
        <source>The entry is no longer there; it was deleted meanwhile.</source>
        <translation>기록이 더 이상 없습니다. 그사이에 삭제되었습니다.</translation>
    </message>
    <message>
        <source>That cannot be taken back any more: the entry was changed again since, and stays as it is.</source>
        <translation>이제 실행 취소할 수 없습니다. 그 뒤에 기록이 다시 변경되었으므로 그대로 둡니다.</translation>
    </message>
    <message>
        <source>Not possible at this moment: the entry has changed, or is on its way to the server. Try again soon.</source>
        <translation>지금은 할 수 없습니다. 기록이 변경되었거나 서버로 전송 중입니다. 잠시 후 다시 시도하세요.</translation>
    </message>
    <message>
        <source>The data file cannot be opened. Nothing was saved.</source>
        <translation>데이터 파일을 열 수 없습니다. 아무것도 저장되지 않았습니다.</translation>
    </message>
    <message>
        <source>The data file cannot be written to. Check the permissions of its folder; nothing was saved.</source>
        <translation>데이터 파일에 쓸 수 없습니다. 폴더의 권한을 확인하세요. 아무것도 저장되지 않았습니다.</translation>
    </message>
    <message>
        <source>Another program is using the data file. Try again.</source>
        <translation>다른 프로그램이 데이터 파일을 사용하고 있습니다. 다시 시도하세요.</translation>
    </message>
    <message>
        <source>The disk is full; nothing was saved. Make room and try again.</source>
        <translation>디스크가 가득 차서 아무것도 저장되지 않았습니다. 공간을 확보한 다음 다시 시도하세요.</translation>
    </message>
    <message>
        <source>The data file is damaged. It is left as it is; nothing was saved.</source>
        <translation>데이터 파일이 손상되었습니다. 파일은 그대로 두었으며, 아무것도 저장되지 않았습니다.</translation>
    </message>
    <message>
        <source>The data file was written by a newer Daybook. Install the latest version.</source>
        <translation>더 새로운 버전의 Daybook에서 만든 데이터 파일입니다. 최신 버전을 설치하세요.</translation>
    </message>
    <message>
        <source>The server does not answer. Check its address and the network, and try again.</source>
        <translation>서버가 응답하지 않습니다. 서버 주소와 네트워크를 확인한 다음 다시 시도하세요.</translation>
    </message>
    <message>
        <source>The session cannot be kept or read on this computer.</source>
        <translation>이 컴퓨터에서 세션을 저장하거나 읽을 수 없습니다.</translation>
    </message>
    <message>
        <source>The user name or the password is wrong.</source>
        <translation>사용자 이름 또는 암호가 올바르지 않습니다.</translation>
    </message>
    <message>
        <source>Daybook made a mistake; nothing was changed.</source>
        <translation>Daybook에 오류가 발생했습니다. 변경된 내용은 없습니다.</translation>
    </message>
    <message>
        <source>Not all entries can be shown: the data file is damaged. It is left as it is.</source>
        <translation>일부 기록을 표시할 수 없습니다. 데이터 파일이 손상되었습니다. 파일은 그대로 두었습니다.</translation>
    </message>
    <message>
        <source>Not all entries can be shown: the data file cannot be read. Check that its folder is there and can be read.</source>
        <translation>일부 기록을 표시할 수 없습니다. 데이터 파일을 읽을 수 없습니다. 폴더가 있고 읽을 수 있는지 확인하세요.</translation>
    </message>
    <message>
        <source>Syncing has stopped: the disk is full. What is saved stays safe here; make room, and syncing goes on by itself.</source>
        <translation>디스크가 가득 차서 동기화가 멈추었습니다. 저장된 내용은 여기에 안전하게 남아 있습니다. 공간을 확보하면 동기화가 자동으로 계속됩니다.</translation>
    </message>
    <message>
        <source>Syncing has stopped: the data file cannot be written to. What is saved stays safe here; check the permissions of its folder.</source>
        <translation>데이터 파일에 쓸 수 없어 동기화가 멈추었습니다. 저장된 내용은 여기에 안전하게 남아 있습니다. 폴더의 권한을 확인하세요.</translation>
    </message>
    <message>
        <source>Syncing waits: another program is using the data file. It goes on by itself.</source>
        <translation>다른 프로그램이 데이터 파일을 사용하고 있어 동기화가 기다리고 있습니다. 자동으로 계속됩니다.</translation>
    </message>
    <message>
        <source>Syncing has stopped: the data file cannot be opened. Check that its folder is there and can be written to.</source>
        <translation>데이터 파일을 열 수 없어 동기화가 멈추었습니다. 폴더가 있고 쓸 수 있는지 확인하세요.</translation>
    </message>
    <message>
        <source>Syncing has stopped: the data file is damaged. It is left as it is.</source>
        <translation>데이터 파일이 손상되어 동기화가 멈추었습니다. 파일은 그대로 두었습니다.</translation>
    </message>
    <message>
        <source>Syncing has stopped: the data file was written by a newer Daybook. Install the latest version.</source>
        <translation>더 새로운 버전의 Daybook에서 만든 데이터 파일이어서 동기화가 멈추었습니다. 최신 버전을 설치하세요.</translation>
    </message>
    <message>
        <source>Syncing has stopped: the session cannot be kept or read on this computer. Entries stay safe here; sign in again.</source>
        <translation>이 컴퓨터에서 세션을 저장하거나 읽을 수 없어 동기화가 멈추었습니다. 기록은 여기에 안전하게 남아 있습니다. 다시 로그인하세요.</translation>
    </message>
    <message>
        <source>Syncing has stopped, since Daybook made a mistake. What is saved stays safe here; restart Daybook to go on.</source>
        <translation>Daybook에 오류가 발생하여 동기화가 멈추었습니다. 저장된 내용은 여기에 안전하게 남아 있습니다. 계속하려면 Daybook을 다시 시작하세요.</translation>
    </message>
    <message>
        <source>That cannot be taken back while the entry is in conflict. Decide about the conflict first.</source>
        <translation>기록이 충돌한 동안에는 실행 취소할 수 없습니다. 먼저 충돌을 해결하세요.</translation>
    </message>
    <message>
        <source>Nothing was sent: %1.</source>
        <translation>아무것도 보내지 않았습니다: %1.</translation>
    </message>
    <message>
        <source>What answers there is no Daybook server. Check the address, and whether this network asks you to sign in first.</source>
        <translation>이 주소에서 응답하는 것은 Daybook 서버가 아닙니다. 주소를 확인하고, 이 네트워크가 로그인을 요구하는지도 확인하세요.</translation>
    </message>
    <message>
        <source>Taken back, except for entries that were changed again since: they stay as they are.</source>
        <translation>실행을 취소했습니다. 그 뒤에 다시 바뀐 기록은 그대로 둡니다.</translation>
    </message>
</context>
<context>
    <name>FaultText</name>
    <message>
        <source>Request lost before the server</source>
        <translation>서버에 닿기 전에 요청 유실</translation>
    </message>
    <message>
        <source>Reply lost after the server acted</source>
        <translation>서버가 처리한 뒤 응답 유실</translation>
    </message>
    <message>
        <source>Reply cut off in the middle</source>
        <translation>중간에 끊긴 응답</translation>
    </message>
    <message>
        <source>Reply that never ends</source>
        <translation>끝나지 않는 응답</translation>
    </message>
    <message>
        <source>Slow network</source>
        <translation>느린 네트워크</translation>
    </message>
    <message>
        <source>Reply %1 ms later</source>
        <translation>%1ms 늦은 응답</translation>
    </message>
    <message>
        <source>Refusal by the server</source>
        <translation>서버의 거부</translation>
    </message>
    <message>
        <source>Refused with %1</source>
        <translation>거부 %1</translation>
    </message>
    <message>
        <source>Login page instead of the server</source>
        <translation>서버 대신 로그인 페이지</translation>
    </message>
    <message>
        <source>Another fault each time</source>
        <translation>매번 다른 장애</translation>
    </message>
    <message>
        <source>the session has ended</source>
        <translation>세션이 끝남</translation>
    </message>
    <message>
        <source>not allowed</source>
        <translation>허용되지 않음</translation>
    </message>
    <message>
        <source>the key was used for another change</source>
        <translation>키가 다른 변경에 사용됨</translation>
    </message>
    <message>
        <source>changed elsewhere meanwhile</source>
        <translation>그사이 다른 곳에서 변경됨</translation>
    </message>
    <message>
        <source>too large</source>
        <translation>너무 큼</translation>
    </message>
    <message>
        <source>a value is not acceptable</source>
        <translation>값이 허용되지 않음</translation>
    </message>
    <message>
        <source>too many requests</source>
        <translation>요청이 너무 많음</translation>
    </message>
    <message>
        <source>internal error</source>
        <translation>내부 오류</translation>
    </message>
    <message>
        <source>not available now</source>
        <translation>지금은 사용할 수 없음</translation>
    </message>
    <message>
        <source>409: still at work on it</source>
        <translation>409: 아직 처리 중</translation>
    </message>
    <message>
        <source>, retry after %1 s</source>
        <translation>, %1초 후 다시 시도</translation>
    </message>
    <message>
        <source>%1 % of requests</source>
        <translation>요청의 %1%</translation>
    </message>
    <message>
        <source>1 more time</source>
        <translation>앞으로 1번</translation>
    </message>
    <message>
        <source>%1 more times</source>
        <translation>앞으로 %1번</translation>
    </message>
    <message>
        <source>every request</source>
        <translation>모든 요청</translation>
    </message>
    <message>
        <source>seed %1</source>
        <translation>시드 %1</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
</context>
<context>
    <name>FieldReader</name>
    <message>
        <source>Type a value first.</source>
        <translation>먼저 값을 입력하세요.</translation>
    </message>
    <message>
        <source>There is no such time here: the clocks were put forward over it. Choose another time.</source>
        <translation>이 지역에는 없는 시간입니다. 서머타임이 시작되면서 건너뛴 시간입니다. 다른 시간을 선택하세요.</translation>
    </message>
    <message>
        <source>The category has %1 characters; at most %2 fit. Shorten it.</source>
        <translation>분류가 %1자입니다. %2자까지 입력할 수 있으니 줄여 주세요.</translation>
    </message>
    <message>
        <source>The note has %1 characters; at most %2 fit. Shorten it.</source>
        <translation>메모가 %1자입니다. %2자까지 입력할 수 있으니 줄여 주세요.</translation>
    </message>
    <message>
        <source>“%1” can be read as %2 and as %3. Which one is it?</source>
        <translation>“%1”: %2 또는 %3 두 가지로 읽을 수 있습니다. 어느 쪽입니까?</translation>
    </message>
    <message>
        <source>Decimals begin with “%1” here. Do you mean %2?</source>
        <translation>여기서는 소수점으로 ‘%1’ 기호를 씁니다. %2 값을 입력하려고 했습니까?</translation>
    </message>
    <message>
        <source>“%1” is not a value that can be kept. Type a number such as %2, up to %3 and with at most 3 decimals.</source>
        <translation>‘%1’ 값은 저장할 수 없습니다. %2처럼 숫자를 입력하세요. %3까지, 소수점 아래 3자리까지 저장할 수 있습니다.</translation>
    </message>
    <message>
        <source>A value is a number without a unit. Do you mean %1?</source>
        <translation>값에는 단위 없이 숫자만 입력합니다. %1 값이 맞습니까?</translation>
    </message>
</context>
<context>
    <name>Figures</name>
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
        <source>Oldest that still has to be sent</source>
        <translation>가장 오래된 미전송 작업</translation>
    </message>
    <message>
        <source>none</source>
        <translation>없음</translation>
    </message>
    <message>
        <source>Tries</source>
        <translation>시도</translation>
    </message>
    <message>
        <source>Answered with a stored reply</source>
        <translation>저장된 응답으로 답함</translation>
    </message>
    <message>
        <source>Taken over after a lease ran out</source>
        <translation>점유 시간이 끝나 넘겨받음</translation>
    </message>
    <message>
        <source>Refused for good</source>
        <translation>최종 거부</translation>
    </message>
    <message>
        <source>This computer</source>
        <translation>이 컴퓨터</translation>
    </message>
    <message>
        <source>Size of the data file</source>
        <translation>데이터 파일 크기</translation>
    </message>
    <message>
        <source>Clock of the server</source>
        <translation>서버 시계</translation>
    </message>
</context>
<context>
    <name>FileToImport</name>
    <message>
        <source>it is no regular file</source>
        <translation>일반 파일이 아닙니다</translation>
    </message>
    <message>
        <source>the file %1 cannot be read: %2</source>
        <translation>%1 파일을 읽을 수 없습니다: %2</translation>
    </message>
    <message>
        <source>this build does not support the encoding of the file; save the file as UTF-8</source>
        <translation>이 빌드는 파일의 인코딩을 지원하지 않습니다. 파일을 UTF-8로 저장하세요</translation>
    </message>
</context>
<context>
    <name>Language</name>
    <message>
        <source>Daybook uses this language from its next start on.</source>
        <translation>Daybook을 다음에 시작할 때부터 이 언어로 표시됩니다.</translation>
    </message>
</context>
<context>
    <name>Menus</name>
    <message>
        <source>&amp;All entries</source>
        <translation>모든 기록(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Not synced</source>
        <translation>동기화 안 됨(&amp;N)</translation>
    </message>
    <message>
        <source>Needs attent&amp;ion</source>
        <translation>확인 필요(&amp;I)</translation>
    </message>
    <message>
        <source>&amp;Conflicts</source>
        <translation>충돌(&amp;C)</translation>
    </message>
    <message>
        <source>As the &amp;system</source>
        <translation>시스템 설정(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>밝게(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Dark</source>
        <translation>어둡게(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>실행 취소(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Undo adding</source>
        <translation>추가 실행 취소(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Undo editing</source>
        <translation>편집 실행 취소(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Undo deleting</source>
        <translation>삭제 실행 취소(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>다시 실행(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Redo adding</source>
        <translation>추가 다시 실행(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Redo editing</source>
        <translation>편집 다시 실행(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Redo deleting</source>
        <translation>삭제 다시 실행(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;New entry</source>
        <translation>새 기록(&amp;N)</translation>
    </message>
    <message>
        <source>Go to the line for a new entry</source>
        <translation>새 기록 입력란으로 이동합니다</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>끝내기(&amp;Q)</translation>
    </message>
    <message>
        <source>Quit Daybook; nothing is lost</source>
        <translation>Daybook을 끝냅니다. 잃어버리는 것은 없습니다</translation>
    </message>
    <message>
        <source>Take back what you did last</source>
        <translation>마지막으로 한 일을 되돌립니다</translation>
    </message>
    <message>
        <source>Do again what you took back</source>
        <translation>되돌린 일을 다시 합니다</translation>
    </message>
    <message>
        <source>&amp;Find</source>
        <translation>찾기(&amp;F)</translation>
    </message>
    <message>
        <source>Search categories and notes</source>
        <translation>분류와 메모를 검색합니다</translation>
    </message>
    <message>
        <source>&amp;Edit…</source>
        <translation>편집(&amp;E)…</translation>
    </message>
    <message>
        <source>Edit the selected entry</source>
        <translation>선택한 기록을 편집합니다</translation>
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
        <source>De&amp;cide conflict…</source>
        <translation>충돌 해결(&amp;C)…</translation>
    </message>
    <message>
        <source>See both sides of a conflict and choose what stays</source>
        <translation>충돌한 양쪽을 보고 남길 것을 선택합니다</translation>
    </message>
    <message>
        <source>&amp;Retry now</source>
        <translation>지금 다시 시도(&amp;R)</translation>
    </message>
    <message>
        <source>Send the change once more, now</source>
        <translation>변경을 지금 한 번 더 보냅니다</translation>
    </message>
    <message>
        <source>&amp;Send as new</source>
        <translation>새로 보내기(&amp;S)</translation>
    </message>
    <message>
        <source>Send what is shown here as a new change</source>
        <translation>여기 보이는 내용을 새 변경으로 보냅니다</translation>
    </message>
    <message>
        <source>D&amp;iscard this change…</source>
        <translation>이 변경 버리기(&amp;I)…</translation>
    </message>
    <message>
        <source>Give up the change the server did not take</source>
        <translation>서버가 받지 않은 변경을 버립니다</translation>
    </message>
    <message>
        <source>Copy all that is known about syncing this entry, without its contents</source>
        <translation>내용을 빼고 이 기록의 동기화에 관한 정보를 모두 복사합니다</translation>
    </message>
    <message>
        <source>&amp;Why? panel</source>
        <translation>이유 패널(&amp;W)</translation>
    </message>
    <message>
        <source>Show why the entry is, or is not, synced</source>
        <translation>기록이 동기화되었거나 되지 않은 이유를 표시합니다</translation>
    </message>
    <message>
        <source>&amp;Sync now</source>
        <translation>지금 동기화(&amp;S)</translation>
    </message>
    <message>
        <source>End every wait and try now</source>
        <translation>기다리지 않고 지금 시도합니다</translation>
    </message>
    <message>
        <source>Work &amp;offline</source>
        <translation>오프라인으로 작업(&amp;O)</translation>
    </message>
    <message>
        <source>Send nothing until this is switched off</source>
        <translation>이 설정을 끌 때까지 아무것도 보내지 않습니다</translation>
    </message>
    <message>
        <source>Network &amp;lab…</source>
        <translation>네트워크 실험실(&amp;L)…</translation>
    </message>
    <message>
        <source>Break the network on purpose, and watch what happens</source>
        <translation>일부러 네트워크 장애를 일으키고 어떻게 되는지 봅니다</translation>
    </message>
    <message>
        <source>&amp;Diagnostics…</source>
        <translation>진단(&amp;D)…</translation>
    </message>
    <message>
        <source>Figures of the queue and the data file, and their check</source>
        <translation>대기열과 데이터 파일의 수치를 보고 검사합니다</translation>
    </message>
    <message>
        <source>Sign &amp;in…</source>
        <translation>로그인(&amp;I)…</translation>
    </message>
    <message>
        <source>Sign in to a sync server</source>
        <translation>동기화 서버에 로그인합니다</translation>
    </message>
    <message>
        <source>Sign &amp;out…</source>
        <translation>로그아웃(&amp;O)…</translation>
    </message>
    <message>
        <source>Sign out of the sync server</source>
        <translation>동기화 서버에서 로그아웃합니다</translation>
    </message>
    <message>
        <source>S&amp;witch account…</source>
        <translation>계정 전환(&amp;W)…</translation>
    </message>
    <message>
        <source>Sign in to another account; this one keeps what it has here</source>
        <translation>다른 계정으로 로그인합니다. 이 계정의 내용은 여기에 그대로 남습니다</translation>
    </message>
    <message>
        <source>&amp;Move earlier entries here…</source>
        <translation>이전 기록 가져오기(&amp;M)…</translation>
    </message>
    <message>
        <source>&amp;About Daybook</source>
        <translation>Daybook 정보(&amp;A)</translation>
    </message>
    <message>
        <source>What this program is</source>
        <translation>이 프로그램에 대해 알려 줍니다</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>실행 취소</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>다시 실행</translation>
    </message>
    <message>
        <source>Edit</source>
        <translation>편집</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>이유</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>로그인</translation>
    </message>
    <message>
        <source>Sign out</source>
        <translation>로그아웃</translation>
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
        <source>Ent&amp;ry</source>
        <translation>기록(&amp;R)</translation>
    </message>
    <message>
        <source>Vie&amp;w</source>
        <translation>보기(&amp;W)</translation>
    </message>
    <message>
        <source>&amp;Theme</source>
        <translation>테마(&amp;T)</translation>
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
        <source>Tools</source>
        <translation>도구</translation>
    </message>
    <message>
        <source>Lan&amp;guage</source>
        <translation>언어(&amp;G)</translation>
    </message>
    <message>
        <source>&amp;Import…</source>
        <translation>가져오기(&amp;I)…</translation>
    </message>
    <message>
        <source>Add the entries of a table or of an export</source>
        <translation>표나 내보낸 파일의 기록을 추가합니다</translation>
    </message>
    <message>
        <source>&amp;Export…</source>
        <translation>내보내기(&amp;E)…</translation>
    </message>
    <message>
        <source>Write all entries to a file</source>
        <translation>모든 기록을 파일로 저장합니다</translation>
    </message>
    <message>
        <source>Copy detai&amp;ls</source>
        <translation>세부 정보 복사(&amp;L)</translation>
    </message>
    <message>
        <source>C&amp;hart</source>
        <translation>차트(&amp;H)</translation>
    </message>
    <message>
        <source>Show the values of a category over time</source>
        <translation>시간에 따른 분류의 값을 표시합니다</translation>
    </message>
    <message>
        <source>Sync now</source>
        <translation>지금 동기화</translation>
    </message>
    <message>
        <source>Work offline</source>
        <translation>오프라인으로 작업</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>삭제</translation>
    </message>
    <message>
        <source>Chart</source>
        <translation>차트</translation>
    </message>
    <message>
        <source>&amp;Keep running in the tray</source>
        <translation>트레이에서 계속 실행(&amp;K)</translation>
    </message>
    <message>
        <source>Closing the window then does not quit Daybook</source>
        <translation>창을 닫아도 Daybook이 끝나지 않습니다</translation>
    </message>
    <message>
        <source>&amp;Copy entries</source>
        <translation>기록 복사(&amp;C)</translation>
    </message>
    <message>
        <source>Copy the selected entries as rows for a spreadsheet</source>
        <translation>선택한 기록을 스프레드시트에 붙여넣을 수 있는 행으로 복사합니다</translation>
    </message>
    <message>
        <source>&amp;Paste entries…</source>
        <translation>기록 붙여넣기(&amp;P)…</translation>
    </message>
    <message>
        <source>Look through copied rows and add them as entries</source>
        <translation>복사한 행을 살펴보고 기록으로 추가합니다</translation>
    </message>
    <message>
        <source>C&amp;olumns</source>
        <translation>열(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Notify me</source>
        <translation>알림 받기(&amp;N)</translation>
    </message>
    <message>
        <source>Tell me when something needs me while I do not look at Daybook</source>
        <translation>Daybook을 보고 있지 않을 때 확인할 것이 생기면 알려 줍니다</translation>
    </message>
    <message>
        <source>Server &amp;certificate…</source>
        <translation>서버 인증서(&amp;C)…</translation>
    </message>
    <message>
        <source>See the certificate that is not trusted, and decide about it</source>
        <translation>신뢰하지 않는 인증서를 보고 신뢰할지 결정합니다</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>인증서</translation>
    </message>
    <message>
        <source>Entries that belong to no account can become this one&apos;s</source>
        <translation>계정에 속하지 않은 기록을 이 계정으로 옮길 수 있습니다</translation>
    </message>
    <message>
        <source>&amp;Undo importing</source>
        <translation>가져오기 실행 취소(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Redo importing</source>
        <translation>가져오기 다시 실행(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Undo Deletion</source>
        <translation>삭제 취소(&amp;U)</translation>
    </message>
    <message>
        <source>Restore the deleted entry</source>
        <translation>삭제한 기록을 복원합니다</translation>
    </message>
</context>
<context>
    <name>ProblemText</name>
    <message>
        <source>Correct the entry, or discard this change.</source>
        <translation>기록을 고치거나 이 변경을 버리세요.</translation>
    </message>
    <message>
        <source>Retry now; if that does not help, send it as new.</source>
        <translation>지금 다시 시도하세요. 그래도 안 되면 새로 보내세요.</translation>
    </message>
    <message>
        <source>Install the latest version of Daybook.</source>
        <translation>Daybook 최신 버전을 설치하세요.</translation>
    </message>
    <message>
        <source>Decide what stays.</source>
        <translation>남길 것을 선택하세요.</translation>
    </message>
    <message>
        <source>Check the network and the server address; Daybook keeps trying.</source>
        <translation>네트워크와 서버 주소를 확인하세요. Daybook은 계속 시도합니다.</translation>
    </message>
    <message>
        <source>the request had no key</source>
        <translation>요청에 키가 없습니다</translation>
    </message>
    <message>
        <source>the request had no valid key</source>
        <translation>요청의 키가 올바르지 않습니다</translation>
    </message>
    <message>
        <source>the request named no account</source>
        <translation>요청에 계정이 없습니다</translation>
    </message>
    <message>
        <source>the request was not understood</source>
        <translation>서버가 요청을 이해하지 못했습니다</translation>
    </message>
    <message>
        <source>the entry was not understood</source>
        <translation>서버가 기록을 이해하지 못했습니다</translation>
    </message>
    <message>
        <source>the place in the list of changes is not valid</source>
        <translation>변경 목록에서의 위치가 올바르지 않습니다</translation>
    </message>
    <message>
        <source>the session is not valid</source>
        <translation>세션이 유효하지 않습니다</translation>
    </message>
    <message>
        <source>the session has ended</source>
        <translation>세션이 끝났습니다</translation>
    </message>
    <message>
        <source>the user name or the password is wrong</source>
        <translation>사용자 이름 또는 암호가 올바르지 않습니다</translation>
    </message>
    <message>
        <source>Check both and try again.</source>
        <translation>둘 다 확인한 다음 다시 시도하세요.</translation>
    </message>
    <message>
        <source>this account is not allowed to do that</source>
        <translation>이 계정에는 그렇게 할 권한이 없습니다</translation>
    </message>
    <message>
        <source>Ask whoever runs the server, then retry; or discard this change.</source>
        <translation>서버 관리자에게 문의한 다음 다시 시도하거나 이 변경을 버리세요.</translation>
    </message>
    <message>
        <source>the session belongs to another account</source>
        <translation>세션이 다른 계정의 것입니다</translation>
    </message>
    <message>
        <source>Sign in to the account the entries belong to.</source>
        <translation>이 기록이 속한 계정으로 로그인하세요.</translation>
    </message>
    <message>
        <source>it does not take new accounts</source>
        <translation>서버가 새 계정을 받지 않습니다</translation>
    </message>
    <message>
        <source>Ask whoever runs the server for an account.</source>
        <translation>서버 관리자에게 계정을 요청하세요.</translation>
    </message>
    <message>
        <source>the server does not have this entry</source>
        <translation>서버에 이 기록이 없습니다</translation>
    </message>
    <message>
        <source>the server has never seen this change</source>
        <translation>서버가 받은 적 없는 변경입니다</translation>
    </message>
    <message>
        <source>there is no such address on the server</source>
        <translation>서버에 없는 주소입니다</translation>
    </message>
    <message>
        <source>Check the server address.</source>
        <translation>서버 주소를 확인하세요.</translation>
    </message>
    <message>
        <source>the server cannot do that</source>
        <translation>서버가 할 수 없는 일입니다</translation>
    </message>
    <message>
        <source>the request took too long to arrive</source>
        <translation>요청이 도착하는 데 너무 오래 걸렸습니다</translation>
    </message>
    <message>
        <source>another change was sent under the same key</source>
        <translation>같은 키로 다른 변경이 전송되었습니다</translation>
    </message>
    <message>
        <source>Send it as new.</source>
        <translation>새로 보내세요.</translation>
    </message>
    <message>
        <source>this user name is taken</source>
        <translation>이미 사용 중인 사용자 이름입니다</translation>
    </message>
    <message>
        <source>Choose another one, or sign in with your password.</source>
        <translation>다른 이름을 선택하거나 암호로 로그인하세요.</translation>
    </message>
    <message>
        <source>the server is still working on this change</source>
        <translation>서버가 이 변경을 아직 처리하고 있습니다</translation>
    </message>
    <message>
        <source>the server has this entry with other values</source>
        <translation>서버에 있는 이 기록의 값이 다릅니다</translation>
    </message>
    <message>
        <source>the entry was deleted elsewhere</source>
        <translation>기록이 다른 곳에서 삭제되었습니다</translation>
    </message>
    <message>
        <source>everything has to be compared anew</source>
        <translation>모든 내용을 다시 비교해야 합니다</translation>
    </message>
    <message>
        <source>the server did this long ago</source>
        <translation>서버가 오래전에 처리한 변경입니다</translation>
    </message>
    <message>
        <source>the entry was changed elsewhere meanwhile</source>
        <translation>그사이 기록이 다른 곳에서 변경되었습니다</translation>
    </message>
    <message>
        <source>the entry is too large</source>
        <translation>기록이 너무 큽니다</translation>
    </message>
    <message>
        <source>Shorten the note, or discard this change.</source>
        <translation>메모를 줄이거나 이 변경을 버리세요.</translation>
    </message>
    <message>
        <source>the address of the request is too long</source>
        <translation>요청 주소가 너무 깁니다</translation>
    </message>
    <message>
        <source>the server does not know this format</source>
        <translation>서버가 모르는 형식입니다</translation>
    </message>
    <message>
        <source>the head of the request is too large</source>
        <translation>요청 헤더가 너무 큽니다</translation>
    </message>
    <message>
        <source>a value is not acceptable</source>
        <translation>허용되지 않는 값이 있습니다</translation>
    </message>
    <message>
        <source>the server and this program are too far apart in age</source>
        <translation>서버와 이 프로그램의 버전 차이가 너무 큽니다</translation>
    </message>
    <message>
        <source>an earlier change of the entry failed</source>
        <translation>이 기록의 이전 변경이 실패했습니다</translation>
    </message>
    <message>
        <source>the request did not say what it changes</source>
        <translation>요청에 무엇을 바꾸는지가 없습니다</translation>
    </message>
    <message>
        <source>the server asks to slow down</source>
        <translation>서버가 요청을 줄여 달라고 합니다</translation>
    </message>
    <message>
        <source>the server has a fault</source>
        <translation>서버에 오류가 있습니다</translation>
    </message>
    <message>
        <source>the server cannot save at the moment</source>
        <translation>서버가 지금은 저장할 수 없습니다</translation>
    </message>
    <message>
        <source>the server had it, but lost it when it was restored from a backup</source>
        <translation>서버에 있었지만 백업에서 복원되면서 사라졌습니다</translation>
    </message>
    <message>
        <source>Retry now sends it again; Discard takes what the server has.</source>
        <translation>‘지금 다시 시도’하면 다시 보내고, ‘버리기’를 하면 서버의 내용을 따릅니다.</translation>
    </message>
    <message>
        <source>no answer came</source>
        <translation>응답이 없습니다</translation>
    </message>
    <message>
        <source>the response may have come from a proxy, a firewall or a network sign-in page</source>
        <translation>프록시, 방화벽 또는 네트워크 로그인 페이지에서 온 응답일 수 있습니다</translation>
    </message>
    <message>
        <source>If this network asks you to sign in, do so in a browser; Daybook keeps trying.</source>
        <translation>네트워크에 로그인해야 한다면 브라우저에서 로그인하세요. Daybook은 계속 시도합니다.</translation>
    </message>
    <message>
        <source>the server cannot be reached</source>
        <translation>서버에 연결할 수 없습니다</translation>
    </message>
    <message>
        <source>the data file cannot be read</source>
        <translation>데이터 파일을 읽을 수 없습니다</translation>
    </message>
    <message>
        <source>Check that its folder is there and can be written to.</source>
        <translation>폴더가 있고 쓸 수 있는지 확인하세요.</translation>
    </message>
    <message>
        <source>the attempt was interrupted on this computer</source>
        <translation>이 컴퓨터에서 시도가 중단되었습니다</translation>
    </message>
    <message>
        <source>Nothing is sent before you trust it: see Server certificate in the menu Account.</source>
        <translation>신뢰하기 전에는 아무것도 보내지 않습니다. ‘계정’ 메뉴의 ‘서버 인증서’를 확인하세요.</translation>
    </message>
    <message>
        <source>the server shows another certificate than the one you trusted</source>
        <translation>서버의 인증서가 신뢰한 인증서와 다릅니다</translation>
    </message>
    <message>
        <source>this system does not trust the server&apos;s certificate</source>
        <translation>이 시스템이 서버의 인증서를 신뢰하지 않습니다</translation>
    </message>
</context>
<context>
    <name>RecordedText</name>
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
    <name>SaveFile</name>
    <message>
        <source>There is a file %1 already. Shall it be replaced?</source>
        <translation>%1 파일이 이미 있습니다. 바꾸시겠습니까?</translation>
    </message>
    <message>
        <source>&amp;Replace</source>
        <translation>바꾸기(&amp;R)</translation>
    </message>
</context>
<context>
    <name>StoreHelp</name>
    <message>
        <source>Rescuing your entries…</source>
        <translation>기록을 복구하는 중…</translation>
    </message>
</context>
<context>
    <name>SyncBadge</name>
    <message>
        <source>Synced: the server has it</source>
        <translation>동기화되었습니다. 서버에 저장되어 있습니다</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>대기 중</translation>
    </message>
    <message>
        <source>Waiting to be sent, safe on this computer</source>
        <translation>전송을 기다리고 있으며, 이 컴퓨터에 안전하게 저장되어 있습니다</translation>
    </message>
    <message>
        <source>Sending</source>
        <translation>전송 중</translation>
    </message>
    <message>
        <source>On its way to the server</source>
        <translation>서버로 보내고 있습니다</translation>
    </message>
    <message>
        <source>Sent, unconfirmed</source>
        <translation>보냄, 미확인</translation>
    </message>
    <message>
        <source>Not confirmed (the server may have it already, and never takes it twice)</source>
        <translation>아직 확인되지 않았습니다(서버에 이미 저장되었을 수 있지만, 두 번 저장되지는 않습니다)</translation>
    </message>
    <message>
        <source>Will retry</source>
        <translation>재시도 예정</translation>
    </message>
    <message>
        <source>Needs attention</source>
        <translation>확인 필요</translation>
    </message>
    <message>
        <source>The server refused it</source>
        <translation>서버가 거부했습니다</translation>
    </message>
    <message>
        <source>Conflict</source>
        <translation>충돌</translation>
    </message>
    <message>
        <source>In conflict with what the server has</source>
        <translation>서버에 있는 내용과 충돌합니다</translation>
    </message>
    <message>
        <source>On this computer</source>
        <translation>이 컴퓨터에만</translation>
    </message>
    <message>
        <source>On this computer only, since it was recorded without an account. What you record while you are signed in is synced</source>
        <translation>계정 없이 저장하여 이 컴퓨터에만 있습니다. 로그인한 동안 저장하는 기록은 동기화됩니다</translation>
    </message>
    <message>
        <source>, </source>
        <translation>. </translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <translation>%1. %2.</translation>
    </message>
    <message>
        <source>%1. Last time: %2.</source>
        <translation>%1. 지난번: %2.</translation>
    </message>
    <message>
        <source>syncing is paused, since %1</source>
        <translation>동기화가 일시 중지되었습니다. %1</translation>
    </message>
    <message>
        <source>nothing is sent while you work offline</source>
        <translation>오프라인으로 작업하는 동안에는 아무것도 보내지 않습니다</translation>
    </message>
    <message>
        <source>Switch off Work offline to sync.</source>
        <translation>동기화하려면 ‘오프라인으로 작업’을 끄세요.</translation>
    </message>
    <message>
        <source>nothing is sent before you sign in again</source>
        <translation>다시 로그인할 때까지 아무것도 보내지 않습니다</translation>
    </message>
    <message>
        <source>the server needs a pause</source>
        <translation>서버가 잠시 기다려 달라고 합니다</translation>
    </message>
    <message>
        <source>Will retry in %1 s</source>
        <translation>%1초 후 재시도</translation>
    </message>
    <message>
        <source>Will retry %1</source>
        <translation>%1 재시도</translation>
    </message>
    <message>
        <source>Made by a newer version of Daybook and kept for it.</source>
        <translation>더 새로운 버전의 Daybook에서 만들었으며, 그 버전을 위해 보관합니다.</translation>
    </message>
    <message>
        <source>Install the latest version of Daybook.</source>
        <translation>Daybook 최신 버전을 설치하세요.</translation>
    </message>
    <message>
        <source>The change you discarded or replaced may have reached the server, which will be asked</source>
        <translation>버리거나 바꾼 변경이 서버에 도착했을 수 있어 서버에 확인할 예정입니다</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1. %2</translation>
    </message>
    <message>
        <source>It has not gone through for a day or longer, and is still tried</source>
        <translation>하루 넘게 전송되지 않았지만 계속 시도하고 있습니다</translation>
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
        <source>next try at any moment</source>
        <translation>곧 다시 시도합니다</translation>
    </message>
    <message>
        <source>next try in %1, at %2</source>
        <translation>%1 후(%2)에 다시 시도합니다</translation>
    </message>
    <message>
        <source>next try in %1 s</source>
        <translation>%1초 후에 다시 시도합니다</translation>
    </message>
</context>
<context>
    <name>daybook::AttemptView</name>
    <message>
        <source>Operations and attempts</source>
        <translation>작업과 시도</translation>
    </message>
</context>
<context>
    <name>daybook::AttemptWords</name>
    <message>
        <source>Operation %1, the same in every attempt</source>
        <translation>작업 %1, 모든 시도에서 같음</translation>
    </message>
    <message>
        <source>%1
Last told: %2</source>
        <translation>%1
서버의 마지막 답: %2</translation>
    </message>
    <message>
        <source>Attempt %1. %2.</source>
        <translation>시도 %1. %2.</translation>
    </message>
</context>
<context>
    <name>daybook::AttentionView</name>
    <message>
        <source>made by a newer version of Daybook</source>
        <translation>더 새로운 버전의 Daybook에서 만들었습니다</translation>
    </message>
    <message>
        <source>Install the latest version of Daybook.</source>
        <translation>Daybook 최신 버전을 설치하세요.</translation>
    </message>
    <message>
        <source>1 entry: %1.</source>
        <translation>기록 1개: %1.</translation>
    </message>
    <message>
        <source>%1 entries: %2.</source>
        <translation>기록 %1개: %2.</translation>
    </message>
    <message>
        <source>List only the entries with this cause</source>
        <translation>이 원인의 기록만 표시합니다</translation>
    </message>
    <message>
        <source>Send all entries with this cause once more as they are</source>
        <translation>이 원인의 모든 기록을 그대로 한 번 더 보냅니다</translation>
    </message>
    <message>
        <source>Show these: %1</source>
        <translation>해당 기록 보기: %1</translation>
    </message>
    <message>
        <source>Retry all: %1</source>
        <translation>모두 다시 시도: %1</translation>
    </message>
    <message>
        <source>Show these</source>
        <translation>해당 기록 보기</translation>
    </message>
    <message>
        <source>Retry all</source>
        <translation>모두 다시 시도</translation>
    </message>
    <message>
        <source>Needs attention</source>
        <translation>확인 필요</translation>
    </message>
    <message>
        <source>Show conflicts</source>
        <translation>충돌 보기</translation>
    </message>
    <message>
        <source>List only the entries in conflict, each of which can be decided there</source>
        <translation>충돌한 기록만 표시합니다. 거기에서 하나씩 해결할 수 있습니다</translation>
    </message>
    <message>
        <source>1 entry was changed here and elsewhere. Decide what stays.</source>
        <translation>기록 1개가 여기와 다른 곳에서 모두 변경되었습니다. 남길 것을 선택하세요.</translation>
    </message>
    <message>
        <source>%1 entries were changed here and elsewhere. Decide what stays.</source>
        <translation>기록 %1개가 여기와 다른 곳에서 모두 변경되었습니다. 남길 것을 선택하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::BadgeModel</name>
    <message>
        <source>Deletion pending</source>
        <translation>삭제 대기 중</translation>
    </message>
    <message>
        <source>The deletion of this entry is not synced. %1</source>
        <translation>이 기록의 삭제가 아직 동기화되지 않았습니다. %1</translation>
    </message>
</context>
<context>
    <name>daybook::Chip</name>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
</context>
<context>
    <name>daybook::ConflictDialog</name>
    <message>
        <source>Conflict</source>
        <translation>충돌</translation>
    </message>
    <message>
        <source>You deleted this entry here, and it was changed elsewhere meanwhile.</source>
        <translation>여기에서 삭제한 기록이 그사이 다른 곳에서 변경되었습니다.</translation>
    </message>
    <message>
        <source>You changed this entry here, and it was deleted elsewhere meanwhile.</source>
        <translation>여기에서 변경한 기록이 그사이 다른 곳에서 삭제되었습니다.</translation>
    </message>
    <message>
        <source>This entry was changed here and elsewhere. Choose what it shall be.</source>
        <translation>이 기록이 여기와 다른 곳에서 모두 변경되었습니다. 어떻게 남길지 선택하세요.</translation>
    </message>
    <message>
        <source>&amp;Delete it</source>
        <translation>삭제(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Bring it back</source>
        <translation>되살리기(&amp;B)</translation>
    </message>
    <message>
        <source>Keep &amp;mine</source>
        <translation>내 것 유지(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;Keep it</source>
        <translation>유지(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Let it go</source>
        <translation>삭제된 대로 두기(&amp;L)</translation>
    </message>
    <message>
        <source>Keep &amp;theirs</source>
        <translation>서버 것 유지(&amp;T)</translation>
    </message>
    <message>
        <source>Keep &amp;both as two entries</source>
        <translation>둘 다 별도의 기록으로 유지(&amp;B)</translation>
    </message>
    <message>
        <source>There is nothing to decide any more: the conflict ended meanwhile.</source>
        <translation>더 이상 선택할 것이 없습니다. 그사이 충돌이 해결되었습니다.</translation>
    </message>
    <message>
        <source>The entry has changed again meanwhile. What you chose is still chosen; please look again.</source>
        <translation>그사이 기록이 다시 변경되었습니다. 선택한 내용은 그대로 있으니 다시 확인해 주세요.</translation>
    </message>
    <message>
        <source>The entry becomes what the server has. Yours becomes an entry of its own.</source>
        <translation>이 기록은 서버의 내용으로 바뀌고, 내 것은 별도의 기록이 됩니다.</translation>
    </message>
    <message>
        <source>Choose above what stays.</source>
        <translation>위에서 남길 것을 선택하세요.</translation>
    </message>
    <message>
        <source>The entry is deleted everywhere.</source>
        <translation>이 기록이 모든 곳에서 삭제됩니다.</translation>
    </message>
    <message>
        <source>The entry becomes %1. The rest stays among its earlier values.</source>
        <translation>이 기록은 다음과 같이 됩니다: %1. 나머지는 ‘이전 값’에 남습니다.</translation>
    </message>
</context>
<context>
    <name>daybook::ConflictGrid</name>
    <message>
        <source>Before</source>
        <translation>이전</translation>
    </message>
    <message>
        <source>Here</source>
        <translation>여기</translation>
    </message>
    <message>
        <source>On the server</source>
        <translation>서버</translation>
    </message>
    <message>
        <source>%1 as it is here: %2</source>
        <translation>여기의 %1: %2</translation>
    </message>
    <message>
        <source>%1 as it is on the server: %2</source>
        <translation>서버의 %1: %2</translation>
    </message>
    <message>
        <source>Deleted</source>
        <translation>삭제됨</translation>
    </message>
    <message>
        <source>The entry as it is here: %1</source>
        <translation>여기의 기록: %1</translation>
    </message>
    <message>
        <source>The entry as it is on the server: %1</source>
        <translation>서버의 기록: %1</translation>
    </message>
</context>
<context>
    <name>daybook::CsvRulesForm</name>
    <message>
        <source>&amp;Characters</source>
        <translation>문자 인코딩(&amp;C)</translation>
    </message>
    <message>
        <source>comma</source>
        <translation>쉼표</translation>
    </message>
    <message>
        <source>semicolon</source>
        <translation>세미콜론</translation>
    </message>
    <message>
        <source>tab</source>
        <translation>탭</translation>
    </message>
    <message>
        <source>vertical line</source>
        <translation>세로줄</translation>
    </message>
    <message>
        <source>N&amp;umbers</source>
        <translation>숫자(&amp;U)</translation>
    </message>
    <message>
        <source>as 1,234.5</source>
        <translation>1,234.5 형식</translation>
    </message>
    <message>
        <source>as 1.234,5</source>
        <translation>1.234,5 형식</translation>
    </message>
    <message>
        <source>&amp;Dates</source>
        <translation>날짜(&amp;D)</translation>
    </message>
    <message>
        <source>day, month, year</source>
        <translation>일, 월, 년</translation>
    </message>
    <message>
        <source>month, day, year</source>
        <translation>월, 일, 년</translation>
    </message>
    <message>
        <source>year, month, day</source>
        <translation>년, 월, 일</translation>
    </message>
    <message>
        <source>&amp;Value</source>
        <translation>값(&amp;V)</translation>
    </message>
    <message>
        <source>&amp;Time</source>
        <translation>시간(&amp;T)</translation>
    </message>
    <message>
        <source>Cate&amp;gory</source>
        <translation>분류(&amp;G)</translation>
    </message>
    <message>
        <source>&amp;Note</source>
        <translation>메모(&amp;N)</translation>
    </message>
    <message>
        <source>Category of &amp;all</source>
        <translation>모두에 적용할 분류(&amp;A)</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>선택…</translation>
    </message>
    <message>
        <source>none</source>
        <translation>없음</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Se&amp;parator</source>
        <translation>열 구분(&amp;P)</translation>
    </message>
    <message>
        <source>Time o&amp;f day</source>
        <translation>시각(&amp;F)</translation>
    </message>
</context>
<context>
    <name>daybook::Diagnostics</name>
    <message>
        <source>Rule %1: %2</source>
        <translation>규칙 %1: %2</translation>
    </message>
    <message>
        <source>%1 cannot be written: %2</source>
        <translation>%1 파일에 쓸 수 없습니다: %2</translation>
    </message>
    <message>
        <source>Entries: %1, operations: %2, attempts: %3. %4</source>
        <translation>기록 %1개, 작업 %2개, 시도 %3번. %4</translation>
    </message>
    <message>
        <source>Everything is as it must be.</source>
        <translation>모두 정상입니다.</translation>
    </message>
    <message>
        <source>Findings: %1.</source>
        <translation>문제 %1개를 찾았습니다.</translation>
    </message>
</context>
<context>
    <name>daybook::DiagnosticsDialog</name>
    <message>
        <source>&amp;Verify</source>
        <translation>검사(&amp;V)</translation>
    </message>
    <message>
        <source>What Verify found</source>
        <translation>검사 결과</translation>
    </message>
    <message>
        <source>Figures</source>
        <translation>수치</translation>
    </message>
    <message>
        <source>Figure</source>
        <translation>항목</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>값</translation>
    </message>
    <message>
        <source>Name in Prometheus text</source>
        <translation>Prometheus 이름</translation>
    </message>
    <message>
        <source>Reading the figures…</source>
        <translation>수치를 읽는 중…</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>복사</translation>
    </message>
    <message>
        <source>Verifying</source>
        <translation>검사 중</translation>
    </message>
    <message>
        <source>&amp;Refresh</source>
        <translation>새로 고침(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Save report…</source>
        <translation>보고서 저장(&amp;S)…</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>닫기(&amp;C)</translation>
    </message>
    <message>
        <source>Read the figures once more</source>
        <translation>수치를 다시 읽습니다</translation>
    </message>
    <message>
        <source>All figures and findings in a file, without values, notes and sessions</source>
        <translation>모든 수치와 검사 결과를 파일로 저장합니다. 값, 메모, 세션은 들어가지 않습니다</translation>
    </message>
    <message>
        <source>Verifying…</source>
        <translation>검사 중…</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>알 수 없음</translation>
    </message>
    <message>
        <source>Verify reads the whole data file and checks that everything in it agrees.</source>
        <translation>검사는 데이터 파일 전체를 읽고 내용이 서로 맞는지 확인합니다.</translation>
    </message>
    <message>
        <source>Save report</source>
        <translation>보고서 저장</translation>
    </message>
    <message>
        <source>Text (*.txt)</source>
        <translation>텍스트 (*.txt)</translation>
    </message>
    <message>
        <source>Diagnostics</source>
        <translation>진단</translation>
    </message>
    <message>
        <source>The report is saved in %1</source>
        <translation>보고서를 저장했습니다: %1</translation>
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
        <source>No entries yet.
Type a value above and press Enter.

Sign in to have your entries synced, and to see those of your account.</source>
        <translation>아직 기록이 없습니다.
위에 값을 입력하고 Enter 키를 누르세요.

기록을 동기화하고 계정에 있는 기록을 보려면 로그인하세요.</translation>
    </message>
    <message>
        <source>No entry waits to be synced.</source>
        <translation>동기화를 기다리는 기록이 없습니다.</translation>
    </message>
    <message>
        <source>No entry was refused.</source>
        <translation>거부된 기록이 없습니다.</translation>
    </message>
    <message>
        <source>Nothing needs you.</source>
        <translation>확인할 것이 없습니다.</translation>
    </message>
    <message>
        <source>No conflicts.</source>
        <translation>충돌이 없습니다.</translation>
    </message>
    <message>
        <source>Nothing matches.</source>
        <translation>일치하는 기록이 없습니다.</translation>
    </message>
    <message>
        <source>The entries of this account have not been fetched from the server yet.</source>
        <translation>이 계정의 기록을 아직 서버에서 받아 오지 않았습니다.</translation>
    </message>
    <message>
        <source>Recorded here without an account: %1. The menu Account can move that into this one.</source>
        <translation>여기에서 계정 없이 저장한 기록이 %1개 있습니다. 계정 메뉴에서 이 계정으로 옮길 수 있습니다.</translation>
    </message>
</context>
<context>
    <name>daybook::EntryCommands</name>
    <message>
        <source>At most %1 entries can be deleted at once; %2 are selected.</source>
        <translation>한 번에 기록을 %1개까지 삭제할 수 있습니다. 지금 %2개가 선택되어 있습니다.</translation>
    </message>
    <message>
        <source>Delete this entry?</source>
        <translation>이 기록을 삭제하시겠습니까?</translation>
    </message>
    <message>
        <source>Delete %1 entries?</source>
        <translation>기록 %1개를 삭제하시겠습니까?</translation>
    </message>
    <message>
        <source>&amp;Delete</source>
        <translation>삭제(&amp;D)</translation>
    </message>
    <message>
        <source>The entry becomes what the server has.</source>
        <translation>이 기록이 서버의 내용으로 바뀝니다.</translation>
    </message>
    <message>
        <source>The entry disappears, also from the server if it arrived there.</source>
        <translation>이 기록이 사라집니다. 서버에 이미 도착했다면 서버에서도 사라집니다.</translation>
    </message>
    <message>
        <source>Discard this change?</source>
        <translation>이 변경을 버리시겠습니까?</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>버리기(&amp;D)</translation>
    </message>
    <message>
        <source>At most %1 entries can be copied at once; %2 are selected. Export writes all of them to a file.</source>
        <translation>한 번에 기록을 %1개까지 복사할 수 있습니다. 지금 %2개가 선택되어 있습니다. ‘내보내기’를 하면 모두 파일로 저장됩니다.</translation>
    </message>
    <message>
        <source>The list has just changed. Select the entries again.</source>
        <translation>목록이 방금 바뀌었습니다. 기록을 다시 선택하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::EntryEditor</name>
    <message>
        <source>Edit entry</source>
        <translation>기록 편집</translation>
    </message>
    <message>
        <source>&amp;Value</source>
        <translation>값(&amp;V)</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>값</translation>
    </message>
    <message>
        <source>&amp;Category</source>
        <translation>분류(&amp;C)</translation>
    </message>
    <message>
        <source>Category</source>
        <translation>분류</translation>
    </message>
    <message>
        <source>&amp;Time</source>
        <translation>시간(&amp;T)</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>시간</translation>
    </message>
    <message>
        <source>&amp;Note</source>
        <translation>메모(&amp;N)</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>메모</translation>
    </message>
</context>
<context>
    <name>daybook::EntryTable</name>
    <message>
        <source>Show all entries</source>
        <translation>모든 기록 보기</translation>
    </message>
    <message>
        <source>Entries</source>
        <translation>기록</translation>
    </message>
</context>
<context>
    <name>daybook::FactsBar</name>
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
        <source>Sign in again</source>
        <translation>다시 로그인 필요</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>일시 중지됨</translation>
    </message>
    <message>
        <source>Working offline</source>
        <translation>오프라인으로 작업 중</translation>
    </message>
    <message>
        <source>1 change waits</source>
        <translation>변경 1개 대기 중</translation>
    </message>
    <message>
        <source>%1 changes wait</source>
        <translation>변경 %1개 대기 중</translation>
    </message>
    <message>
        <source>%1, oldest %2</source>
        <translation>%1(%2 전부터)</translation>
    </message>
    <message>
        <source>Refused by the server: %1.</source>
        <translation>서버가 거부함: %1.</translation>
    </message>
    <message>
        <source>In conflict: %1.</source>
        <translation>충돌: %1.</translation>
    </message>
    <message>
        <source>Made by a newer version: %1.</source>
        <translation>더 새로운 버전에서 만듦: %1.</translation>
    </message>
    <message>
        <source>Their entries say what to do.</source>
        <translation>해당 기록에 할 일이 나와 있습니다.</translation>
    </message>
    <message>
        <source>On this computer only</source>
        <translation>이 컴퓨터에만 저장</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%1 (%2)</translation>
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
        <source>Not synced yet</source>
        <translation>아직 동기화 안 됨</translation>
    </message>
    <message>
        <source>Needs attention</source>
        <translation>확인 필요</translation>
    </message>
    <message>
        <source>Next try</source>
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
        <source>Attention: %1</source>
        <translation>확인 필요: %1</translation>
    </message>
    <message>
        <source>next try in %1</source>
        <translation>%1 후 다시 시도</translation>
    </message>
    <message>
        <source>next try %1</source>
        <translation>%1 다시 시도</translation>
    </message>
    <message>
        <source>last synced %1</source>
        <translation>마지막 동기화 %1</translation>
    </message>
    <message>
        <source>Certificate not trusted</source>
        <translation>신뢰하지 않는 인증서</translation>
    </message>
    <message>
        <source>Everything is synced</source>
        <translation>모두 동기화되었습니다</translation>
    </message>
    <message>
        <source>Received so far: %1</source>
        <translation>지금까지 받음: %1</translation>
    </message>
    <message>
        <source>Conflicts: %1</source>
        <translation>충돌: %1</translation>
    </message>
    <message>
        <source>Tried for a day or longer: %1.</source>
        <translation>하루 넘게 시도하는 중: %1.</translation>
    </message>
</context>
<context>
    <name>daybook::FaultComposer</name>
    <message>
        <source>Fault</source>
        <translation>장애</translation>
    </message>
    <message>
        <source>Retry after, in seconds</source>
        <translation>다시 시도할 때까지의 시간(초)</translation>
    </message>
    <message>
        <source>Delay, in milliseconds</source>
        <translation>지연(밀리초)</translation>
    </message>
    <message>
        <source>How often</source>
        <translation>빈도</translation>
    </message>
    <message>
        <source>Number of times</source>
        <translation>횟수</translation>
    </message>
    <message>
        <source>Per cent of requests</source>
        <translation>요청의 비율(%)</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>시드</translation>
    </message>
    <message>
        <source> s</source>
        <translation>초</translation>
    </message>
    <message>
        <source>not said</source>
        <translation>없음</translation>
    </message>
    <message>
        <source> ms</source>
        <translation>ms</translation>
    </message>
    <message>
        <source> times</source>
        <translation>번</translation>
    </message>
    <message>
        <source> %</source>
        <translation>%</translation>
    </message>
    <message>
        <source>The same seed hits the same requests in the same way.</source>
        <translation>시드가 같으면 같은 요청이 같은 장애를 겪습니다.</translation>
    </message>
    <message>
        <source>What to type on the command line for the same.</source>
        <translation>명령줄에서 같은 장애를 일으키려면 이렇게 입력합니다.</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Once</source>
        <translation>한 번</translation>
    </message>
    <message>
        <source>Several times</source>
        <translation>여러 번</translation>
    </message>
    <message>
        <source>Always</source>
        <translation>항상</translation>
    </message>
    <message>
        <source>By chance</source>
        <translation>무작위</translation>
    </message>
    <message>
        <source>Retry &amp;after</source>
        <translation>다시 시도까지(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Delay</source>
        <translation>지연(&amp;D)</translation>
    </message>
    <message>
        <source>S&amp;eed</source>
        <translation>시드(&amp;E)</translation>
    </message>
    <message>
        <source>Switch o&amp;n</source>
        <translation>켜기(&amp;N)</translation>
    </message>
    <message>
        <source>Fa&amp;ult</source>
        <translation>장애(&amp;U)</translation>
    </message>
    <message>
        <source>Ho&amp;w often</source>
        <translation>빈도(&amp;W)</translation>
    </message>
</context>
<context>
    <name>daybook::FaultMark</name>
    <message>
        <source>End all</source>
        <translation>모두 끄기</translation>
    </message>
    <message>
        <source>End all network faults</source>
        <translation>네트워크 장애 모두 끄기</translation>
    </message>
    <message>
        <source>Network faults are on: %1</source>
        <translation>네트워크 장애가 켜져 있습니다: %1</translation>
    </message>
    <message>
        <source>; </source>
        <translation>; </translation>
    </message>
</context>
<context>
    <name>daybook::FileDialogs</name>
    <message>
        <source>Import entries</source>
        <translation>기록 가져오기</translation>
    </message>
    <message>
        <source>Tables and JSON (*.csv *.tsv *.txt *.json)</source>
        <translation>표와 JSON (*.csv *.tsv *.txt *.json)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>모든 파일 (*)</translation>
    </message>
    <message>
        <source>Export entries</source>
        <translation>기록 내보내기</translation>
    </message>
    <message>
        <source>Table (*.csv)</source>
        <translation>표 (*.csv)</translation>
    </message>
    <message>
        <source>JSON (*.json)</source>
        <translation>JSON (*.json)</translation>
    </message>
    <message>
        <source>Exporting…</source>
        <translation>내보내는 중…</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>중지</translation>
    </message>
    <message>
        <source>Entries written so far: %1</source>
        <translation>지금까지 저장한 기록: %1개</translation>
    </message>
    <message>
        <source>1 entry was exported to %1.</source>
        <translation>기록 1개를 내보냈습니다: %1.</translation>
    </message>
    <message>
        <source>%1 entries were exported to %2.</source>
        <translation>기록 %1개를 내보냈습니다: %2.</translation>
    </message>
    <message>
        <source>There is no text to paste.</source>
        <translation>붙여넣을 텍스트가 없습니다.</translation>
    </message>
    <message>
        <source>Entries are still being imported. Those added so far stay, and importing the same file again adds the rest.</source>
        <translation>아직 기록을 가져오고 있습니다. 지금까지 추가된 기록은 남으며, 같은 파일을 다시 가져오면 나머지가 추가됩니다.</translation>
    </message>
    <message>
        <source>Entries are still being exported. The file is written only when that ends.</source>
        <translation>아직 기록을 내보내고 있습니다. 내보내기가 끝나야 파일이 만들어집니다.</translation>
    </message>
</context>
<context>
    <name>daybook::FilterBar</name>
    <message>
        <source>All</source>
        <translation>모두</translation>
    </message>
    <message>
        <source>Show all entries</source>
        <translation>모든 기록을 표시합니다</translation>
    </message>
    <message>
        <source>Not synced</source>
        <translation>동기화 안 됨</translation>
    </message>
    <message>
        <source>Only entries the server does not have yet</source>
        <translation>아직 서버에 없는 기록만 표시합니다</translation>
    </message>
    <message>
        <source>Needs attention</source>
        <translation>확인 필요</translation>
    </message>
    <message>
        <source>Only entries that wait for you to decide something</source>
        <translation>결정을 기다리는 기록만 표시합니다</translation>
    </message>
    <message>
        <source>Conflicts</source>
        <translation>충돌</translation>
    </message>
    <message>
        <source>Only entries that were changed elsewhere at the same time</source>
        <translation>다른 곳에서도 함께 변경된 기록만 표시합니다</translation>
    </message>
    <message>
        <source>Category</source>
        <translation>분류</translation>
    </message>
    <message>
        <source>Only entries of this category</source>
        <translation>이 분류의 기록만 표시합니다</translation>
    </message>
    <message>
        <source>All categories</source>
        <translation>모든 분류</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>검색</translation>
    </message>
    <message>
        <source>Search categories and notes</source>
        <translation>분류와 메모 검색</translation>
    </message>
    <message>
        <source>Only entries with words that begin like these (Ctrl+F)</source>
        <translation>이 글자로 시작하는 단어가 있는 기록만 표시합니다(Ctrl+F)</translation>
    </message>
</context>
<context>
    <name>daybook::HitLog</name>
    <message>
        <source>Time</source>
        <translation>시간</translation>
    </message>
    <message>
        <source>Request</source>
        <translation>요청</translation>
    </message>
    <message>
        <source>What it met</source>
        <translation>겪은 장애</translation>
    </message>
    <message>
        <source>Operation</source>
        <translation>작업</translation>
    </message>
</context>
<context>
    <name>daybook::HitView</name>
    <message>
        <source>Requests that were hit</source>
        <translation>장애를 겪은 요청</translation>
    </message>
    <message>
        <source>None yet. Requests on entries that meet a fault are listed here.</source>
        <translation>아직 없습니다. 장애를 겪은 기록 요청이 여기에 표시됩니다.</translation>
    </message>
</context>
<context>
    <name>daybook::ImportDialog</name>
    <message>
        <source>no value</source>
        <translation>값 없음</translation>
    </message>
    <message>
        <source>no number that can be kept</source>
        <translation>저장할 수 없는 숫자</translation>
    </message>
    <message>
        <source>no time</source>
        <translation>시간 없음</translation>
    </message>
    <message>
        <source>no such date or time</source>
        <translation>없는 날짜 또는 시간</translation>
    </message>
    <message>
        <source>category or note too long</source>
        <translation>분류 또는 메모가 너무 긺</translation>
    </message>
    <message>
        <source>deleted before it was exported</source>
        <translation>내보내기 전에 삭제됨</translation>
    </message>
    <message>
        <source>cannot be taken apart</source>
        <translation>열로 나눌 수 없음</translation>
    </message>
    <message>
        <source>&amp;Skip entries that are here already</source>
        <translation>이미 있는 기록 건너뛰기(&amp;S)</translation>
    </message>
    <message>
        <source>Copy &amp;list</source>
        <translation>목록 복사(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Import</source>
        <translation>가져오기(&amp;I)</translation>
    </message>
    <message>
        <source>Import %1</source>
        <translation>%1 가져오기</translation>
    </message>
    <message>
        <source>Progress of the import</source>
        <translation>가져오기 진행 상황</translation>
    </message>
    <message>
        <source>First entries</source>
        <translation>처음 기록</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>시간</translation>
    </message>
    <message>
        <source>Category</source>
        <translation>분류</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>값</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>메모</translation>
    </message>
    <message>
        <source>No entry can be read yet.</source>
        <translation>아직 읽을 수 있는 기록이 없습니다.</translation>
    </message>
    <message>
        <source>Line</source>
        <translation>줄</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>이유</translation>
    </message>
    <message>
        <source>What stands there</source>
        <translation>내용</translation>
    </message>
    <message>
        <source>Every row can be read.</source>
        <translation>모든 줄을 읽을 수 있습니다.</translation>
    </message>
    <message>
        <source>Entries added so far: %1</source>
        <translation>지금까지 추가한 기록: %1개</translation>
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
        <source>Cannot be read: %1</source>
        <translation>읽을 수 없음: %1</translation>
    </message>
    <message>
        <source>1 entry was added.</source>
        <translation>기록 1개를 추가했습니다.</translation>
    </message>
    <message>
        <source>%1 entries were added.</source>
        <translation>기록 %1개를 추가했습니다.</translation>
    </message>
    <message>
        <source>1 entry can be added.</source>
        <translation>기록 1개를 추가할 수 있습니다.</translation>
    </message>
    <message>
        <source>%1 entries can be added.</source>
        <translation>기록 %1개를 추가할 수 있습니다.</translation>
    </message>
    <message>
        <source>1 is here already.</source>
        <translation>1개는 이미 있습니다.</translation>
    </message>
    <message>
        <source>%1 are here already.</source>
        <translation>%1개는 이미 있습니다.</translation>
    </message>
    <message>
        <source>1 row cannot be read.</source>
        <translation>1줄은 읽을 수 없습니다.</translation>
    </message>
    <message>
        <source>%1 rows cannot be read.</source>
        <translation>%1줄은 읽을 수 없습니다.</translation>
    </message>
    <message>
        <source>The disk is full. Make room and import the file again: that adds the rest.</source>
        <translation>디스크가 가득 찼습니다. 공간을 확보한 다음 파일을 다시 가져오면 나머지가 추가됩니다.</translation>
    </message>
    <message>
        <source>Choose the column with the values.</source>
        <translation>값이 있는 열을 선택하세요.</translation>
    </message>
    <message>
        <source>Choose the column with the times.</source>
        <translation>시간이 있는 열을 선택하세요.</translation>
    </message>
    <message>
        <source>“%1” can be two numbers. Choose how numbers are written.</source>
        <translation>“%1”: 두 가지 숫자로 읽을 수 있습니다. 숫자 형식을 선택하세요.</translation>
    </message>
    <message>
        <source>“%1” can be two days. Choose how dates are written.</source>
        <translation>“%1”: 두 가지 날짜로 읽을 수 있습니다. 날짜 형식을 선택하세요.</translation>
    </message>
    <message>
        <source>Rows that cannot be read</source>
        <translation>읽을 수 없는 줄</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>중지</translation>
    </message>
    <message>
        <source>What stands in the file</source>
        <translation>파일 내용</translation>
    </message>
    <message>
        <source>Paste entries</source>
        <translation>기록 붙여넣기</translation>
    </message>
    <message>
        <source>Unsynced changes made again: %1.</source>
        <translation>다시 적용한 동기화 전 변경: %1개.</translation>
    </message>
    <message>
        <source>Unsynced changes that can be made again: %1.</source>
        <translation>다시 적용할 수 있는 동기화 전 변경: %1개.</translation>
    </message>
    <message>
        <source>There are no rows in the file.</source>
        <translation>파일에 행이 없습니다.</translation>
    </message>
</context>
<context>
    <name>daybook::MainWindow</name>
    <message>
        <source>Daybook</source>
        <translation>Daybook</translation>
    </message>
    <message>
        <source>Daybook %1</source>
        <translation>Daybook %1</translation>
    </message>
    <message>
        <source>Numbers with a time, with or without a network, never lost and never twice.</source>
        <translation>시간과 함께 남기는 숫자. 네트워크가 있든 없든, 잃어버리지 않고 중복되지 않습니다.</translation>
    </message>
    <message>
        <source>Saved. The search or a filter hides it from the list.</source>
        <translation>저장했습니다. 검색어나 필터 때문에 목록에는 보이지 않습니다.</translation>
    </message>
    <message>
        <source>1 entry waits here for an earlier account %1, which the server does not have any more.</source>
        <translation>서버에서 없어진 이전 %1 계정의 기록 1개가 여기에 남아 있습니다.</translation>
    </message>
    <message>
        <source>%1 entries wait here for an earlier account %2, which the server does not have any more.</source>
        <translation>서버에서 없어진 이전 %2 계정의 기록 %1개가 여기에 남아 있습니다.</translation>
    </message>
    <message>
        <source>Switch account, in the menu Account, tells how to get at them.</source>
        <translation>꺼내는 방법은 ‘계정’ 메뉴의 ‘계정 전환’에서 볼 수 있습니다.</translation>
    </message>
    <message>
        <source>Quit now?</source>
        <translation>지금 끝낼까요?</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>끝내기(&amp;Q)</translation>
    </message>
    <message>
        <source>Many entries are still being changed. Those not reached yet stay as they are.</source>
        <translation>지금 많은 기록을 바꾸고 있습니다. 아직 바꾸지 않은 기록은 그대로 남습니다.</translation>
    </message>
    <message>
        <source>Sign in now?</source>
        <translation>지금 로그인하시겠습니까?</translation>
    </message>
    <message>
        <source>Sign &amp;in</source>
        <translation>로그인(&amp;I)</translation>
    </message>
    <message>
        <source>Sign out now?</source>
        <translation>지금 로그아웃하시겠습니까?</translation>
    </message>
    <message>
        <source>Sign &amp;out</source>
        <translation>로그아웃(&amp;O)</translation>
    </message>
    <message>
        <source>What you have typed is not saved yet.</source>
        <translation>입력한 내용이 아직 저장되지 않았습니다.</translation>
    </message>
    <message>
        <source>It cannot be read whether everything is synced, so you stay signed in. Diagnostics, in the menu Sync, can check the data file.</source>
        <translation>모두 동기화되었는지 읽을 수 없어 로그인 상태를 유지합니다. 동기화 메뉴의 진단에서 데이터 파일을 검사할 수 있습니다.</translation>
    </message>
    <message>
        <source>The previous session could not be removed from this computer. Check that the keychain is unlocked, then restart Daybook to try again.</source>
        <translation>이전 세션을 이 컴퓨터에서 삭제하지 못했습니다. 키체인의 잠금이 해제되어 있는지 확인한 뒤 Daybook을 다시 시작하세요.</translation>
    </message>
    <message>
        <source>The server did not confirm the sign-out, so the previous session may still be valid. To end it, ask the server administrator to reset the password.</source>
        <translation>서버가 로그아웃을 확인하지 않아 이전 세션이 아직 유효할 수 있습니다. 세션을 끝내려면 서버 관리자에게 비밀번호 재설정을 요청하세요.</translation>
    </message>
    <message>
        <source>Signing in again needs a connection to the server. You will not see the entries of this account until then.</source>
        <translation>다시 로그인하려면 서버에 연결해야 합니다. 그때까지 이 계정의 기록을 볼 수 없습니다.</translation>
    </message>
    <message>
        <source>Your session has ended. Changes are saved on this computer and will be synced after you sign in.</source>
        <translation>세션이 끝났습니다. 변경은 이 컴퓨터에 저장되며 로그인하면 동기화됩니다.</translation>
    </message>
    <message>
        <source>Sign In…</source>
        <translation>로그인…</translation>
    </message>
</context>
<context>
    <name>daybook::MessageLine</name>
    <message>
        <source>Close this message</source>
        <translation>이 메시지 닫기</translation>
    </message>
</context>
<context>
    <name>daybook::NetworkLab</name>
    <message>
        <source>Lose the next re&amp;quest</source>
        <translation>다음 요청 유실(&amp;Q)</translation>
    </message>
    <message>
        <source>Lose the next re&amp;ply</source>
        <translation>다음 응답 유실(&amp;P)</translation>
    </message>
    <message>
        <source>Refuse the ne&amp;xt (422)</source>
        <translation>다음 요청 거부 (422)(&amp;X)</translation>
    </message>
    <message>
        <source>&amp;Slow network (1 s)</source>
        <translation>느린 네트워크 (1초)(&amp;S)</translation>
    </message>
    <message>
        <source>Lo&amp;gin page</source>
        <translation>로그인 페이지(&amp;G)</translation>
    </message>
    <message>
        <source>Ever&amp;ything goes wrong (30 %)</source>
        <translation>온갖 장애 (30%)(&amp;Y)</translation>
    </message>
    <message>
        <source>Work &amp;offline</source>
        <translation>오프라인으로 작업(&amp;O)</translation>
    </message>
    <message>
        <source>Re&amp;move</source>
        <translation>제거(&amp;M)</translation>
    </message>
    <message>
        <source>End a&amp;ll</source>
        <translation>모두 끄기(&amp;L)</translation>
    </message>
    <message>
        <source>Nothing is sent while this is on.</source>
        <translation>켜져 있는 동안 아무것도 보내지 않습니다.</translation>
    </message>
    <message>
        <source>Break the network with one click</source>
        <translation>클릭 한 번으로 장애 일으키기</translation>
    </message>
    <message>
        <source>Or put a fault together</source>
        <translation>또는 장애를 직접 만들기</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>End the selected faults (Delete)</source>
        <translation>선택한 장애를 끕니다(Delete)</translation>
    </message>
    <message>
        <source>The network is as it is again</source>
        <translation>네트워크를 원래대로 되돌립니다</translation>
    </message>
    <message>
        <source>&amp;Faults that are on</source>
        <translation>켜져 있는 장애(&amp;F)</translation>
    </message>
    <message>
        <source>Faults that are on</source>
        <translation>켜져 있는 장애</translation>
    </message>
    <message>
        <source>What happens</source>
        <translation>일어나는 일</translation>
    </message>
    <message>
        <source>On the command line</source>
        <translation>명령줄</translation>
    </message>
    <message>
        <source>None: the network is as it is.</source>
        <translation>없습니다. 네트워크는 원래 상태입니다.</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>복사(&amp;C)</translation>
    </message>
    <message>
        <source>Copy the selected lines, or all of them</source>
        <translation>선택한 줄 또는 전체를 복사합니다</translation>
    </message>
    <message>
        <source>Clea&amp;r</source>
        <translation>비우기(&amp;R)</translation>
    </message>
    <message>
        <source>Empty the list of requests</source>
        <translation>요청 목록을 비웁니다</translation>
    </message>
    <message>
        <source>Requests that were &amp;hit</source>
        <translation>장애를 겪은 요청(&amp;H)</translation>
    </message>
    <message>
        <source>Network lab</source>
        <translation>네트워크 실험실</translation>
    </message>
</context>
<context>
    <name>daybook::Notices</name>
    <message>
        <source>Sign in again to have your entries synced.</source>
        <translation>기록을 동기화하려면 다시 로그인하세요.</translation>
    </message>
    <message>
        <source>The server refused a change. The entry says what to do.</source>
        <translation>서버가 변경을 거부했습니다. 해당 기록에 할 일이 나와 있습니다.</translation>
    </message>
    <message>
        <source>An entry was changed here and elsewhere. Decide what stays.</source>
        <translation>기록 하나가 여기와 다른 곳에서 모두 변경되었습니다. 남길 것을 선택하세요.</translation>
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
    <name>daybook::PastView</name>
    <message>
        <source>Until edited here</source>
        <translation>여기에서 편집하기 전</translation>
    </message>
    <message>
        <source>Until deleted here</source>
        <translation>여기에서 삭제하기 전</translation>
    </message>
    <message>
        <source>Until merged with a change from elsewhere</source>
        <translation>다른 곳의 변경과 합치기 전</translation>
    </message>
    <message>
        <source>Until changed elsewhere</source>
        <translation>다른 곳에서 변경되기 전</translation>
    </message>
    <message>
        <source>Until discarded here</source>
        <translation>여기에서 버리기 전</translation>
    </message>
    <message>
        <source>Not kept in a conflict</source>
        <translation>충돌에서 남기지 않음</translation>
    </message>
    <message>
        <source>Put this back</source>
        <translation>이 값으로 되돌리기</translation>
    </message>
    <message>
        <source>Make the entry again what is selected; that can be undone</source>
        <translation>기록을 선택한 값으로 되돌립니다. 실행 취소할 수 있습니다</translation>
    </message>
    <message>
        <source>Copy text</source>
        <translation>텍스트 복사</translation>
    </message>
    <message>
        <source>Copy what is selected</source>
        <translation>선택한 내용을 복사합니다</translation>
    </message>
    <message>
        <source>Earlier values</source>
        <translation>이전 값</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>복사했습니다</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
</context>
<context>
    <name>daybook::QuickEntry</name>
    <message>
        <source>&amp;Save</source>
        <translation>저장(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Value</source>
        <translation>값(&amp;V)</translation>
    </message>
    <message>
        <source>Value of the new entry</source>
        <translation>새 기록의 값</translation>
    </message>
    <message>
        <source>&amp;Category</source>
        <translation>분류(&amp;C)</translation>
    </message>
    <message>
        <source>Category of the new entry</source>
        <translation>새 기록의 분류</translation>
    </message>
    <message>
        <source>&amp;Time</source>
        <translation>시간(&amp;T)</translation>
    </message>
    <message>
        <source>Time of the new entry</source>
        <translation>새 기록의 시간</translation>
    </message>
    <message>
        <source>&amp;Note</source>
        <translation>메모(&amp;N)</translation>
    </message>
    <message>
        <source>Note of the new entry</source>
        <translation>새 기록의 메모</translation>
    </message>
    <message>
        <source>such as %1</source>
        <translation>예: %1</translation>
    </message>
    <message>
        <source>Save the entry (Enter)</source>
        <translation>기록을 저장합니다(Enter)</translation>
    </message>
</context>
<context>
    <name>daybook::SignInDialog</name>
    <message>
        <source>&amp;Create a new account on this server</source>
        <translation>이 서버에 새 계정 만들기(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Keep me signed in where this system has no keychain</source>
        <translation>시스템에 키체인이 없어도 로그인 상태 유지(&amp;K)</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>로그인</translation>
    </message>
    <message>
        <source>Without https:// everybody on the way to the server can read the password and the entries.</source>
        <translation>https://가 아니면 서버로 가는 길에 있는 누구나 암호와 기록을 읽을 수 있습니다.</translation>
    </message>
    <message>
        <source>Waiting here</source>
        <translation>여기에서 대기 중</translation>
    </message>
    <message>
        <source>&amp;Server address</source>
        <translation>서버 주소(&amp;S)</translation>
    </message>
    <message>
        <source>Server address</source>
        <translation>서버 주소</translation>
    </message>
    <message>
        <source>&amp;User name</source>
        <translation>사용자 이름(&amp;U)</translation>
    </message>
    <message>
        <source>User name</source>
        <translation>사용자 이름</translation>
    </message>
    <message>
        <source>&amp;Display name</source>
        <translation>표시 이름(&amp;D)</translation>
    </message>
    <message>
        <source>Display name</source>
        <translation>표시 이름</translation>
    </message>
    <message>
        <source>&amp;Password</source>
        <translation>암호(&amp;P)</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>암호</translation>
    </message>
    <message>
        <source>The session is then kept in a file only you can read. Otherwise you sign in again at the next start.</source>
        <translation>세션을 본인만 읽을 수 있는 파일에 저장합니다. 그러지 않으면 다음에 시작할 때 다시 로그인합니다.</translation>
    </message>
    <message>
        <source>Create account</source>
        <translation>계정 만들기</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>1 entry of %1</source>
        <translation>%1의 기록 1개</translation>
    </message>
    <message>
        <source>%1 entries of %2</source>
        <translation>%2의 기록 %1개</translation>
    </message>
    <message>
        <source>Sign in as %1 at %2 to sync them</source>
        <translation>동기화하려면 %2 서버에 %1 계정으로 로그인하세요</translation>
    </message>
    <message>
        <source>Creating account…</source>
        <translation>계정 만드는 중…</translation>
    </message>
    <message>
        <source>Signing in…</source>
        <translation>로그인 중…</translation>
    </message>
    <message>
        <source>Type the address of a server, such as https://daybook.example.org.</source>
        <translation>https://daybook.example.org처럼 서버 주소를 입력하세요.</translation>
    </message>
    <message>
        <source>Type your user name.</source>
        <translation>사용자 이름을 입력하세요.</translation>
    </message>
    <message>
        <source>Type your password.</source>
        <translation>암호를 입력하세요.</translation>
    </message>
    <message>
        <source>A password has %1 to %2 characters.</source>
        <translation>암호는 %1자에서 %2자 사이여야 합니다.</translation>
    </message>
    <message>
        <source>Cannot sign in any more?</source>
        <translation>더 이상 로그인할 수 없습니까?</translation>
    </message>
    <message>
        <source>If an account or its server is no more, a terminal can still write its entries to a file, which you can import into another account:</source>
        <translation>계정이나 서버가 없어졌어도 터미널에서 기록을 파일로 저장하여 다른 계정으로 가져올 수 있습니다:</translation>
    </message>
    <message>
        <source>%1, an account that is no more</source>
        <translation>%1(없어진 계정)</translation>
    </message>
    <message>
        <source>What you recorded without an account is not lost: it can move into this one afterwards.</source>
        <translation>계정 없이 저장한 기록은 없어지지 않습니다. 로그인한 뒤 이 계정으로 옮길 수 있습니다.</translation>
    </message>
    <message>
        <source>Connect to %1 without encryption?</source>
        <translation>암호화 없이 %1 서버에 연결하시겠습니까?</translation>
    </message>
    <message>
        <source>Connect Without Encryption</source>
        <translation>암호화 없이 연결</translation>
    </message>
</context>
<context>
    <name>daybook::SignOutDialog</name>
    <message>
        <source>&amp;Type %1 to confirm:</source>
        <translation>확인하려면 %1 입력(&amp;T):</translation>
    </message>
    <message>
        <source>Sign out</source>
        <translation>로그아웃</translation>
    </message>
    <message>
        <source>Progress of syncing</source>
        <translation>동기화 진행 상황</translation>
    </message>
    <message>
        <source>&amp;Keep here for %1</source>
        <translation>%1 계정용으로 여기에 보관(&amp;K)</translation>
    </message>
    <message>
        <source>Sent after %1 has signed in here again.</source>
        <translation>%1 계정으로 여기에 다시 로그인하면 전송됩니다.</translation>
    </message>
    <message>
        <source>&amp;Sync first</source>
        <translation>먼저 동기화(&amp;S)</translation>
    </message>
    <message>
        <source>You are signed out as soon as the server has everything.</source>
        <translation>서버에 모두 저장되는 즉시 로그아웃합니다.</translation>
    </message>
    <message>
        <source>&amp;Export, then remove</source>
        <translation>내보낸 다음 제거(&amp;E)</translation>
    </message>
    <message>
        <source>Written to a file that you choose, then given up here.</source>
        <translation>선택한 파일에 저장한 다음 여기에서는 버립니다.</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>버리기(&amp;D)</translation>
    </message>
    <message>
        <source>Given up for good; what the server has stays.</source>
        <translation>완전히 버립니다. 서버에 있는 것은 남습니다.</translation>
    </message>
    <message>
        <source>Signing in again needs a connection to the server.</source>
        <translation>다시 로그인하려면 서버에 연결할 수 있어야 합니다.</translation>
    </message>
    <message>
        <source>1 change is not confirmed by the server:</source>
        <translation>서버가 확인하지 않은 변경이 1개 있습니다:</translation>
    </message>
    <message>
        <source>%1 changes are not confirmed by the server:</source>
        <translation>서버가 확인하지 않은 변경이 %1개 있습니다:</translation>
    </message>
    <message>
        <source>waiting to be sent: %1</source>
        <translation>전송 대기 중: %1</translation>
    </message>
    <message>
        <source>sent, without an answer so far: %1</source>
        <translation>보냈지만 아직 응답 없음: %1</translation>
    </message>
    <message>
        <source>The rest cannot be synced before you decide about it.</source>
        <translation>나머지는 직접 결정해야 동기화할 수 있습니다.</translation>
    </message>
    <message>
        <source>Not syncing: %1.</source>
        <translation>동기화하지 않는 중: %1.</translation>
    </message>
    <message>
        <source>Syncing…</source>
        <translation>동기화 중…</translation>
    </message>
    <message>
        <source>The server has not taken everything yet.</source>
        <translation>아직 서버에 모두 저장되지 않았습니다.</translation>
    </message>
    <message>
        <source>Export unsynced entries</source>
        <translation>동기화되지 않은 기록 내보내기</translation>
    </message>
    <message>
        <source>Table (*.csv)</source>
        <translation>표 (*.csv)</translation>
    </message>
    <message>
        <source>JSON (*.json)</source>
        <translation>JSON (*.json)</translation>
    </message>
    <message>
        <source>After %1 has signed in here again, what waits is sent; the rest needs a decision first.</source>
        <translation>%1 계정으로 여기에 다시 로그인하면 대기 중인 변경이 전송됩니다. 나머지는 먼저 결정해야 합니다.</translation>
    </message>
    <message>
        <source>Not sent before %1 has signed in here again and decided about it.</source>
        <translation>%1 계정으로 여기에 다시 로그인하여 결정할 때까지 전송되지 않습니다.</translation>
    </message>
    <message>
        <source>What waits is sent. Then you choose what becomes of the rest.</source>
        <translation>대기 중인 변경을 보냅니다. 그다음 나머지를 어떻게 할지 선택합니다.</translation>
    </message>
    <message>
        <source>Given up for good. What got no answer may have reached the server, and stays there until %1 signs in here again.</source>
        <translation>완전히 버립니다. 응답을 받지 못한 변경은 서버에 도착했을 수 있으며, %1 계정으로 여기에 다시 로그인할 때까지 서버에 남습니다.</translation>
    </message>
    <message>
        <source>refused, or in need of your attention: %1</source>
        <translation>거부되었거나 확인 필요: %1</translation>
    </message>
    <message>
        <source>in conflict with a change from elsewhere: %1</source>
        <translation>다른 곳의 변경과 충돌: %1</translation>
    </message>
    <message>
        <source>Written to a file that you choose, then given up here. What got no answer may have reached the server, and waits here until %1 signs in again.</source>
        <translation>선택한 파일에 저장한 다음 여기에서는 버립니다. 응답을 받지 못한 변경은 서버에 도착했을 수 있으며, %1 계정으로 다시 로그인할 때까지 여기에서 기다립니다.</translation>
    </message>
</context>
<context>
    <name>daybook::StoreProblem</name>
    <message>
        <source>The data file is damaged.</source>
        <translation>데이터 파일이 손상되었습니다.</translation>
    </message>
    <message>
        <source>Daybook can rescue your entries: all that can still be read goes into a new file, above all what is not synced yet. The damaged file is kept. What the server has comes back by itself.</source>
        <translation>Daybook이 기록을 복구할 수 있습니다. 아직 읽을 수 있는 내용을 모두 새 파일로 옮기며, 특히 아직 동기화되지 않은 기록을 옮깁니다. 손상된 파일은 보관합니다. 서버에 있는 기록은 자동으로 돌아옵니다.</translation>
    </message>
    <message>
        <source>The data file was written by a newer Daybook.</source>
        <translation>더 새로운 버전의 Daybook에서 만든 데이터 파일입니다.</translation>
    </message>
    <message>
        <source>Install the latest version to go on. The data file was left as it is.</source>
        <translation>계속하려면 최신 버전을 설치하세요. 데이터 파일은 그대로 두었습니다.</translation>
    </message>
    <message>
        <source>Daybook may not write to its data folder.</source>
        <translation>Daybook이 데이터 폴더에 쓸 권한이 없습니다.</translation>
    </message>
    <message>
        <source>Your entries are safe. Allow yourself to write to this folder and to the files in it, then try again:
%1</source>
        <translation>기록은 안전합니다. 이 폴더와 폴더 안의 파일에 쓸 수 있게 권한을 바꾼 다음 다시 시도하세요.
%1</translation>
    </message>
    <message>
        <source>Another program is using the data file.</source>
        <translation>다른 프로그램이 데이터 파일을 사용하고 있습니다.</translation>
    </message>
    <message>
        <source>Your entries are safe. Close the other program, or wait until it is done, then try again.</source>
        <translation>기록은 안전합니다. 다른 프로그램을 닫거나 끝날 때까지 기다린 다음 다시 시도하세요.</translation>
    </message>
    <message>
        <source>The disk is full.</source>
        <translation>디스크가 가득 찼습니다.</translation>
    </message>
    <message>
        <source>Your entries are safe. Make room on the disk with this folder, then try again:
%1</source>
        <translation>기록은 안전합니다. 이 폴더가 있는 디스크의 공간을 확보한 다음 다시 시도하세요.
%1</translation>
    </message>
    <message>
        <source>The data file cannot be opened.</source>
        <translation>데이터 파일을 열 수 없습니다.</translation>
    </message>
    <message>
        <source>Check that this folder is there and that you may read it and write to it, then try again:
%1</source>
        <translation>이 폴더가 있고 읽고 쓸 수 있는지 확인한 다음 다시 시도하세요.
%1</translation>
    </message>
    <message>
        <source>Nothing could be read in the damaged file.</source>
        <translation>손상된 파일에서 아무것도 읽지 못했습니다.</translation>
    </message>
    <message>
        <source>Entries rescued: %1, of these not yet synced: %2.</source>
        <translation>복구한 기록 %1개, 그중 아직 동기화되지 않은 기록 %2개.</translation>
    </message>
    <message>
        <source>Entries that could not be read: %1.</source>
        <translation>읽지 못한 기록 %1개.</translation>
    </message>
    <message>
        <source>What the server has comes back by itself while you are signed in.</source>
        <translation>로그인해 있으면 서버에 있는 기록이 자동으로 돌아옵니다.</translation>
    </message>
    <message>
        <source>The damaged file is kept:
%1</source>
        <translation>손상된 파일은 보관합니다.
%1</translation>
    </message>
    <message>
        <source>Rescue entries</source>
        <translation>기록 복구</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>다시 시도</translation>
    </message>
    <message>
        <source>Open folder</source>
        <translation>폴더 열기</translation>
    </message>
    <message>
        <source>Not now</source>
        <translation>나중에</translation>
    </message>
    <message>
        <source>Quit</source>
        <translation>끝내기</translation>
    </message>
    <message>
        <source>Some entries may be lost: nobody can tell how many there were.</source>
        <translation>없어진 기록이 있을 수 있습니다. 원래 몇 개였는지는 알 수 없습니다.</translation>
    </message>
</context>
<context>
    <name>daybook::TableColumns</name>
    <message>
        <source>Move &amp;left</source>
        <translation>왼쪽으로 옮기기(&amp;L)</translation>
    </message>
    <message>
        <source>Move &amp;right</source>
        <translation>오른쪽으로 옮기기(&amp;R)</translation>
    </message>
</context>
<context>
    <name>daybook::TimeEdit</name>
    <message>
        <source>Use the time of saving</source>
        <translation>저장하는 시간 사용</translation>
    </message>
    <message>
        <source>The clocks are put back here: this time comes twice</source>
        <translation>시계를 되돌리는 날이어서 이 시간이 두 번 있습니다</translation>
    </message>
    <message>
        <source>%1 (first)</source>
        <translation>%1 (첫 번째)</translation>
    </message>
    <message>
        <source>%1 (again)</source>
        <translation>%1 (두 번째)</translation>
    </message>
    <message>
        <source>does not exist</source>
        <translation>없는 시간</translation>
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
    <name>daybook::TrendChart</name>
    <message>
        <source>%1 on %2</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>No values</source>
        <translation>값 없음</translation>
    </message>
    <message>
        <source>1 value: %1</source>
        <translation>값 1개: %1</translation>
    </message>
    <message>
        <source>%1 values, from %2 to %3</source>
        <translation>값 %1개, %2에서 %3까지</translation>
    </message>
    <message>
        <source>No values here.
Choose a longer time or another category.</source>
        <translation>여기에는 값이 없습니다.
더 긴 기간이나 다른 분류를 선택하세요.</translation>
    </message>
</context>
<context>
    <name>daybook::TrendPanel</name>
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
        <translation>년</translation>
    </message>
    <message>
        <source>All time</source>
        <translation>전체 기간</translation>
    </message>
    <message>
        <source>How far back the chart goes (+ and − in the chart)</source>
        <translation>차트에 표시할 기간(차트에서 + 및 − 키)</translation>
    </message>
    <message>
        <source>Without category</source>
        <translation>분류 없음</translation>
    </message>
    <message>
        <source>Chart of %1</source>
        <translation>%1 차트</translation>
    </message>
    <message>
        <source>Chart</source>
        <translation>차트</translation>
    </message>
</context>
<context>
    <name>daybook::WhyPanel</name>
    <message>
        <source>Retry now</source>
        <translation>지금 다시 시도</translation>
    </message>
    <message>
        <source>Send it now, whatever it waits for</source>
        <translation>무엇을 기다리든 지금 보냅니다</translation>
    </message>
    <message>
        <source>Edit and resend…</source>
        <translation>편집하여 다시 보내기…</translation>
    </message>
    <message>
        <source>Correct the entry; what you save is sent in the place of this change</source>
        <translation>기록을 고칩니다. 저장한 내용이 이 변경 대신 전송됩니다</translation>
    </message>
    <message>
        <source>Decide…</source>
        <translation>해결…</translation>
    </message>
    <message>
        <source>See both sides and choose what stays</source>
        <translation>양쪽을 보고 남길 것을 선택합니다</translation>
    </message>
    <message>
        <source>Send as new</source>
        <translation>새로 보내기</translation>
    </message>
    <message>
        <source>Send what is shown once more, as a new operation</source>
        <translation>보이는 내용을 새 작업으로 한 번 더 보냅니다</translation>
    </message>
    <message>
        <source>Discard this change…</source>
        <translation>이 변경 버리기…</translation>
    </message>
    <message>
        <source>Give up what the server does not have; asks first</source>
        <translation>서버에 없는 것을 버립니다. 먼저 묻습니다</translation>
    </message>
    <message>
        <source>Copy details</source>
        <translation>세부 정보 복사</translation>
    </message>
    <message>
        <source>Copy ids, times and codes for somebody who helps; none of what you wrote</source>
        <translation>도와줄 사람을 위해 ID, 시간, 코드를 복사합니다. 입력한 내용은 들어가지 않습니다</translation>
    </message>
    <message>
        <source>No operation of it is on record here.</source>
        <translation>여기에 남아 있는 작업이 없습니다.</translation>
    </message>
    <message>
        <source>What is listed</source>
        <translation>목록에 표시할 내용</translation>
    </message>
    <message>
        <source>Operations</source>
        <translation>작업</translation>
    </message>
    <message>
        <source>Earlier values</source>
        <translation>이전 값</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>복사했습니다</translation>
    </message>
    <message>
        <source>%1, deleted here</source>
        <translation>%1, 여기에서 삭제됨</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>이유</translation>
    </message>
    <message>
        <source>%1 entries are selected.
Select one to see why it is, or is not, synced.</source>
        <translation>기록 %1개를 선택했습니다.
동기화되었거나 되지 않은 이유를 보려면 하나만 선택하세요.</translation>
    </message>
    <message>
        <source>Select an entry to see why it is, or is not, synced.</source>
        <translation>기록을 선택하면 동기화되었거나 되지 않은 이유를 볼 수 있습니다.</translation>
    </message>
    <message>
        <source>Note: %1</source>
        <translation>메모: %1</translation>
    </message>
    <message>
        <source>Undo Deletion</source>
        <translation>삭제 취소</translation>
    </message>
    <message>
        <source>Restore the deleted entry</source>
        <translation>삭제한 기록을 복원합니다</translation>
    </message>
</context>
<context>
    <name>daybook::WindowDialogs</name>
    <message>
        <source>Move into the account</source>
        <translation>계정으로 옮기기</translation>
    </message>
    <message>
        <source>Keep apart</source>
        <translation>따로 두기</translation>
    </message>
    <message>
        <source>Decide later</source>
        <translation>나중에 결정</translation>
    </message>
    <message>
        <source>%1 shows another certificate than the one you trusted.</source>
        <translation>%1 서버의 인증서가 신뢰한 인증서와 다릅니다.</translation>
    </message>
    <message>
        <source>Somebody on the way may pretend to be the server, so nothing was sent. Trust it only if whoever runs the server tells you the same fingerprint (SHA-256):

%1</source>
        <translation>중간에서 누군가 서버인 척할 수 있으므로 아무것도 보내지 않았습니다. 서버 관리자가 알려 준 지문(SHA-256)과 같을 때만 신뢰하세요.

%1</translation>
    </message>
    <message>
        <source>This system does not trust the certificate of %1.</source>
        <translation>이 시스템이 %1 서버의 인증서를 신뢰하지 않습니다.</translation>
    </message>
    <message>
        <source>1 entry here belongs to no account.</source>
        <translation>여기에 계정에 속하지 않은 기록이 1개 있습니다.</translation>
    </message>
    <message>
        <source>%1 entries here belong to no account.</source>
        <translation>여기에 계정에 속하지 않은 기록이 %1개 있습니다.</translation>
    </message>
    <message>
        <source>Shall it move into the account of %1 and be synced? Otherwise it stays on this computer, and the menu Account can move it later.</source>
        <translation>%1 계정으로 옮겨 동기화하시겠습니까? 옮기지 않으면 이 컴퓨터에 남으며, 나중에 ‘계정’ 메뉴에서 옮길 수 있습니다.</translation>
    </message>
    <message>
        <source>Shall they move into the account of %1 and be synced? Otherwise they stay on this computer, and the menu Account can move them later.</source>
        <translation>%1 계정으로 옮겨 동기화하시겠습니까? 옮기지 않으면 이 컴퓨터에 남으며, 나중에 ‘계정’ 메뉴에서 옮길 수 있습니다.</translation>
    </message>
    <message>
        <source>Trust this certificate</source>
        <translation>이 인증서 신뢰</translation>
    </message>
</context>
</TS>
