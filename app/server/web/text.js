// All texts of the page, in English and Korean. %1 stands for the first argument.

export const texts = {
  connectTitle: ['Connect This Phone', '이 휴대전화 연결'],
  connectHelp: ['To get a code, choose Account > Add Phone in Daybook on your computer.', '코드를 받으려면 컴퓨터의 Daybook에서 계정 > 휴대전화 추가를 선택하세요.'],
  installHelp: ['To use Daybook from the home screen, first add this page to it in the browser’s menu. Then open it there and type the code.',
    '홈 화면에서 사용하려면 먼저 브라우저 메뉴에서 이 페이지를 홈 화면에 추가하세요. 그런 다음 홈 화면에서 열고 코드를 입력하세요.'],
  replaceNotice: ['If the code belongs to another account, the entries of %1 stay on this phone. They are not shown or sent, but anyone who uses this phone can move them or save them as a file, with their notes.',
    '다른 계정의 코드를 입력하면 %1의 기록은 이 휴대전화에 남습니다. 표시되거나 전송되지는 않지만, 이 휴대전화를 사용하는 사람은 누구나 메모를 포함한 기록을 옮기거나 파일로 저장할 수 있습니다.'],
  code: ['Code', '코드'],
  connect: ['Connect', '연결'],
  newCode: ['Enter a New Code', '새 코드 입력'],
  invalidCode: ['The code is incorrect, has expired or was already used. Check it, or get a new code on your computer.',
    '코드가 올바르지 않거나 만료되었거나 이미 사용되었습니다. 코드를 확인하거나 컴퓨터에서 새 코드를 받으세요.'],
  tooManyCodes: ['There have been too many attempts. Try again in a minute.', '시도 횟수가 너무 많습니다. 1분 후에 다시 시도하세요.'],
  revoked: ['This phone was signed out, but keeps its entries. Connect it again to send unsent entries, and any that the server has lost.',
    '이 휴대전화가 로그아웃되었지만 기록은 보관되어 있습니다. 전송되지 않았거나 서버에서 유실된 기록을 보내려면 다시 연결하세요.'],

  otherAccount: ['Entries of %1 on this phone: %2', '이 휴대전화에 있는 %1의 기록: %2개'],
  earlierAccount: ['Entries of the earlier account %1 on this phone: %2', '이 휴대전화에 있는 이전 계정 %1의 기록: %2개'],
  otherAccountHelp: ['If the server has lost that account, first transfer its copy on your computer, and then move these entries. You can also import the saved file there.',
    '서버에서 해당 계정이 유실되었다면 먼저 컴퓨터에 있는 사본을 옮긴 다음 이 기록을 옮기세요. 저장한 파일을 컴퓨터에서 가져올 수도 있습니다.'],
  move: ['Move Here…', '여기로 옮기기…'],
  saveFile: ['Save as File', '파일로 저장'],
  remove: ['Remove…', '제거…'],
  confirmMove: ['Move the entries of %2 (%1) to the current account %3? Do this only if they are yours. The edits and deletions on this phone apply again. An entry that was deleted on another device can reappear.',
    '%2의 기록(%1개)을 현재 계정 %3(으)로 옮기시겠습니까? 본인의 기록인 경우에만 옮기세요. 이 휴대전화에서 편집하거나 삭제한 내용이 다시 적용됩니다. 다른 기기에서 삭제한 기록이 다시 나타날 수 있습니다.'],
  confirmRemoval: ['Remove the entries and drafts of %1 from this phone? Those that no other device has are lost.',
    '이 휴대전화에서 %1의 기록과 초안을 제거하시겠습니까? 다른 기기에 없는 내용은 사라집니다.'],

  allSent: ['Synced', '동기화됨'],
  offline: ['Offline', '오프라인'],
  signedOut: ['This phone is signed out.', '이 휴대전화는 로그아웃 상태입니다.'],
  reconnected: ['Connecting…', '연결 중…'],
  overviewAge: ['Last updated %1.', '마지막 갱신: %1'],
  overviewOutdated: ['The entries of other devices may be outdated.', '다른 기기의 기록이 최신이 아닐 수 있습니다.'],
  phoneOnly: ['This phone cannot read the entries of other devices for some or all trackers. To see them, add the phone again and allow reading.',
    '일부 또는 모든 트래커에서 다른 기기의 기록을 읽을 수 없습니다. 모든 기기의 기록을 보려면 휴대전화를 다시 추가하고 읽기를 허용하세요.'],
  wrongClock: ['The clocks of this phone and the server differ, so new entries may get a wrong time. Check the date and time in the phone’s settings.',
    '이 휴대전화와 서버의 시계가 달라 새 기록의 시간이 잘못될 수 있습니다. 휴대전화 설정에서 날짜와 시간을 확인하세요.'],
  queuedCount: ['Unsent: %1.', '미전송: %1개.'],
  rejectedCount: ['Rejected: %1.', '거부됨: %1개.'],
  onlyWhileOpen: ['This page sends entries only while it is open.', '이 페이지가 열려 있을 때만 기록을 전송합니다.'],
  unreachable: ['The server cannot be reached. Check your connection.', '서버에 연결할 수 없습니다. 네트워크를 확인하세요.'],
  busy: ['The server is busy. Sending will resume later.', '서버가 사용 중입니다. 잠시 후 전송을 재개합니다.'],
  disabled: ['The account is disabled. Ask the server administrator to enable it.', '계정이 비활성화되었습니다. 서버 관리자에게 활성화를 요청하세요.'],
  overQuota: ['Your storage on the server is full. Delete entries that you no longer need, or ask the server administrator for more space.',
    '서버의 저장 공간이 가득 찼습니다. 필요 없는 기록을 삭제하거나 서버 관리자에게 추가 공간을 요청하세요.'],
  tooManyTrackers: ['The account has too many trackers for a phone. Use your computer.', '트래커가 너무 많아 휴대전화에서 사용할 수 없습니다. 컴퓨터를 사용하세요.'],
  storageFull: ['Cannot save, because the storage is full. Earlier entries are kept. Free some space without clearing the browser’s data, then try again.',
    '저장 공간이 가득 차 저장할 수 없습니다. 이전 기록은 보관되어 있습니다. 브라우저 데이터를 지우지 말고 공간을 확보한 후 다시 시도하세요.'],
  storageFailed: ['Cannot use the browser’s storage (%1). Allow site data, check the free space, then try again.',
    '브라우저 저장소를 사용할 수 없습니다(%1). 사이트 데이터를 허용하고 여유 공간을 확인한 후 다시 시도하세요.'],
  eviction: ['The browser may erase unsent entries. Add this page to the home screen, and send them soon.',
    '브라우저가 전송되지 않은 기록을 지울 수 있습니다. 이 페이지를 홈 화면에 추가하고 빨리 전송하세요.'],
  noOffline: ['This page cannot start offline. That requires HTTPS with a certificate that the phone trusts.',
    '이 페이지는 오프라인에서 시작할 수 없습니다. 휴대전화가 신뢰하는 인증서를 사용하는 HTTPS가 필요합니다.'],

  loading: ['Loading the trackers…', '트래커를 불러오는 중…'],
  noTrackers: ['There are no trackers for this phone. Create and sync one on your computer.', '이 휴대전화에서 사용할 트래커가 없습니다. 컴퓨터에서 트래커를 만들고 동기화하세요.'],
  today: ['Today', '오늘'],
  todayCount: ['Today: %1', '오늘: %1개'],
  noEntries: ['No entries yet', '아직 기록 없음'],
  noneOnPhone: ['No entries on this phone', '이 휴대전화에 기록 없음'],
  lastUnknown: ['Unknown until the next sync', '다음 동기화까지 알 수 없음'],
  oneDose: ['1 dose today', '오늘 1회 복용'],
  doses: ['%1 doses today', '오늘 %1회 복용'],
  notTaken: ['Not taken today', '오늘 복용 안 함'],
  done: ['Done today', '오늘 완료'],
  notDone: ['Not done yet', '아직 안 함'],
  totalToday: ['%1 today', '오늘 %1'],
  recordedToday: ['Recorded today', '오늘 기록함'],
  noneToday: ['None today', '오늘 없음'],
  noneKnownToday: ['None known today', '오늘 확인된 기록 없음'],
  noneOnPhoneToday: ['None on this phone today', '오늘 이 휴대전화에 기록 없음'],
  lastTime: ['Last: %1', '최근: %1'],
  lastTimeOnPhone: ['Last on this phone: %1', '이 휴대전화의 최근 기록: %1'],
  add: ['Add %1', '%1 추가'],
  markDone: ['Mark Done', '완료 표시'],
  addDose: ['Add Dose', '복용 추가'],
  addEntry: ['Add…', '추가…'],
  addEntryTo: ['Add an entry to %1', '%1에 기록 추가'],
  addValue: ['Add %1 to %2', '%2에 %1 추가'],
  undo: ['Undo', '실행 취소'],
  draft: ['Unsaved draft: %1', '저장하지 않은 초안: %1'],
  continue: ['Continue', '계속'],
  more: ['Show More', '더 보기'],
  saved: ['Saved: %1', '저장됨: %1'],
  recent: ['Recorded on This Phone', '이 휴대전화에서 입력한 기록'],
  recentHelp: ['Synced entries are listed for 30 days. This list does not show edits and deletions on other devices.',
    '동기화된 기록은 30일 동안 표시됩니다. 다른 기기에서 수정하거나 삭제한 내용은 이 목록에 반영되지 않습니다.'],
  pending: ['○ Unsent', '○ 미전송'],
  synced: ['✓ Synced', '✓ 동기화됨'],
  rejected: ['! Rejected', '! 거부됨'],
  deleting: ['○ Deletion unsent', '○ 삭제 미전송'],
  rejectedTracker: ['This tracker is not available to the phone. Sync your computer, connect with a code that includes the tracker, or edit the entry.',
    '이 휴대전화에서 사용할 수 없는 트래커입니다. 컴퓨터를 동기화하거나, 이 트래커가 포함된 코드로 연결하거나, 기록을 편집하세요.'],
  rejectedValues: ['The values do not fit the tracker’s current fields. Edit the entry.', '값이 트래커의 현재 필드와 맞지 않습니다. 기록을 편집하세요.'],
  rejectedOther: ['The server did not accept this entry. Edit it, or delete it and record it again.', '서버가 이 기록을 받지 않았습니다. 편집하거나 삭제한 후 다시 입력하세요.'],
  notDeleted: ['Not deleted, because another device has changed the entry. Delete it there.', '다른 기기에서 기록을 변경하여 삭제되지 않았습니다. 해당 기기에서 삭제하세요.'],
  editSuperseded: ['Your edit was not applied, because another device has changed the entry. Edit it there.',
    '다른 기기에서 기록을 변경하여 편집 내용이 적용되지 않았습니다. 해당 기기에서 편집하세요.'],
  editOfDeleted: ['Your edit was not applied, because another device has deleted the entry. Record it again if you need it.',
    '다른 기기에서 기록을 삭제하여 편집 내용이 적용되지 않았습니다. 필요하면 다시 입력하세요.'],
  deletionLost: ['The server lost this deletion, and another device has sent the entry again. Delete it again if you still want to.',
    '서버에서 이 삭제가 유실되어 다른 기기가 기록을 다시 전송했습니다. 필요하면 다시 삭제하세요.'],
  notEditable: ['This entry was deleted or changed elsewhere in the meantime. Check the list.',
    '그 사이에 이 기록이 삭제되거나 다른 곳에서 변경되었습니다. 목록을 확인하세요.'],
  discard: ['Discard', '버리기'],
  confirmDiscardEdit: ['Discard this edit?\n%1', '이 편집 내용을 버리시겠습니까?\n%1'],
  edit: ['Edit', '편집'],
  delete: ['Delete', '삭제'],
  confirmDeletion: ['Delete this entry?\n%1', '이 기록을 삭제하시겠습니까?\n%1'],

  original: ['You recorded: %1 %2', '입력한 내용: %1 %2'],
  editTitle: ['Edit %1', '%1 편집'],
  lastEntry: ['Last: %1 (%2)', '최근: %1 (%2)'],
  tracker: ['Tracker', '트래커'],
  fasting: ['Fasting', '공복'],
  afterMeal: ['After Meal', '식후'],
  amount: ['Amount', '금액'],
  spending: ['Spending', '지출'],
  income: ['Income', '수입'],
  label: ['Label', '라벨'],
  note: ['Note', '메모'],
  time: ['Time', '시간'],
  save: ['Save', '저장'],
  cancel: ['Cancel', '취소'],
  h: ['h', '시간'],
  min: ['min', '분'],
  s: ['s', '초'],
  st: ['st', 'st'],
  lb: ['lb', 'lb'],
  noRating: ['None', '없음'],
  changeSign: ['Change the sign of %1', '%1 부호 바꾸기'],
  negativeSpending: ['Spending is negative in this tracker.', '이 트래커에서는 지출이 음수입니다.'],
  empty: ['Enter a value or a note.', '값이나 메모를 입력하세요.'],
  invalidNumber: ['Enter a number such as %1, with up to 12 digits and 3 decimal places.',
    '%1 형식으로 입력하세요. 정수 12자리, 소수 3자리까지 가능합니다.'],
  ambiguousNumber: ['%1 has two meanings. Enter %2 for the whole number, or %3 for the decimal number.', '%1은(는) 두 가지로 읽힙니다. 정수이면 %2, 소수이면 %3(으)로 입력하세요.'],
  ambiguousAmount: ['%1 has too many decimal places for this currency. For the whole number, enter %2.',
    '%1은(는) 이 통화에 맞지 않는 소수입니다. 정수이면 %2(으)로 입력하세요.'],
  invalidPart: ['Enter a whole number without a sign.', '부호 없는 정수를 입력하세요.'],
  tooLong: ['Shorten this text to %1 characters.', '%1자 이하로 줄이세요.'],
  invalidTime: ['Enter a date and a time that exists on that day.', '날짜와 그날 존재하는 시간을 입력하세요.'],
  confirmFewerValues: ['The entry now has fewer values than you recorded. Save it without the others?', '처음 입력한 것보다 값이 적습니다. 나머지 값 없이 저장하시겠습니까?'],
  confirmDose: ['Did you take the dose of %1? If this is only a note, cancel and save again.', '%1을(를) 복용했습니까? 메모만 남기려면 취소한 후 다시 저장하세요.'],
  confirmDefault: ['Save the default value, %1, with this note? To save only the note, cancel and save again.',
    '기본값 %1을(를) 메모와 함께 저장하시겠습니까? 메모만 남기려면 취소한 후 다시 저장하세요.'],
  confirmDiscardNote: ['Discard the note that you have typed?', '입력한 메모를 버리시겠습니까?'],
  unusuallyLow: ['%1: %2 is unusually low.', '%1: %2은(는) 평소보다 매우 낮습니다.'],
  unusuallyHigh: ['%1: %2 is unusually high.', '%1: %2은(는) 평소보다 매우 높습니다.'],
  belowPrevious: ['%1: %2 is below the previous reading of %3.', '%1: %2은(는) 이전 값 %3보다 작습니다.'],
  aboveNext: ['%1: %2 is above the later reading of %3.', '%1: %2은(는) 이후 값 %3보다 큽니다.'],
  swapped: ['%1 is lower than %2.', '%1이(가) %2보다 낮습니다.'],
  confirmUnlikely: ['Save the entry anyway?', '그래도 저장하시겠습니까?'],
  confirmFuture: ['This time is in the future. Save the entry anyway?', '미래의 시간입니다. 그래도 저장하시겠습니까?'],
};

const languages = ['en', 'ko'];
export const language = navigator.languages.map(tag => tag.split('-')[0]).find(tag => languages.includes(tag)) ?? 'en';

/**
 * @param {TextKey} key
 * @param {(string | number)[]} values
 */
export function tr(key, ...values) {
  return texts[key][languages.indexOf(language)].replace(/%(\d)/g, (_, index) => String(values[index - 1]));
}

/** An expected failure, whose message is for the user. */
export class Problem extends Error {
  /**
   * @param {TextKey} key
   * @param {(string | number)[]} values
   */
  constructor(key, ...values) {
    super(tr(key, ...values));
    this.key = key;
  }
}

/** @param {unknown} error */
export function errorText(error) {
  if (error instanceof DOMException)
    return error.name === 'QuotaExceededError' ? tr('storageFull') : tr('storageFailed', error.name);
  return error instanceof Error ? error.message : String(error);
}
