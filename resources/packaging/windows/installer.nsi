# The per-user installer. The run script defines VERSION, FILES (the folder to install) and OUTPUT.
# Neither the installer nor the uninstaller touches the data folder, %LOCALAPPDATA%\daybook.
Target amd64-unicode
Name Daybook
OutFile "${OUTPUT}"
RequestExecutionLevel user
ManifestDPIAware true
SetCompressor /SOLID lzma
AllowSkipFiles off
BrandingText "Daybook ${VERSION}"

!include LogicLib.nsh
!include MUI2.nsh
!include WordFunc.nsh

!define UNINSTALL_KEY Software\Microsoft\Windows\CurrentVersion\Uninstall\Daybook
!define MUI_ICON daybook.ico
!define MUI_UNICON daybook.ico
!define MUI_WELCOMEPAGE_TEXT $(welcome)
!define MUI_FINISHPAGE_RUN $INSTDIR\daybook.exe
!define MUI_UNCONFIRMPAGE_TEXT_TOP $(keepsData)
!insertmacro MUI_PAGE_WELCOME
!insertmacro MUI_PAGE_INSTFILES
!insertmacro MUI_PAGE_FINISH
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_INSTFILES
!insertmacro MUI_LANGUAGE English
!insertmacro MUI_LANGUAGE Korean

LangString welcome ${LANG_ENGLISH} "Setup installs Daybook ${VERSION} for your user account. It replaces an earlier version, and keeps your entries and settings."
LangString welcome ${LANG_KOREAN} "현재 사용자 계정에 Daybook ${VERSION} 버전을 설치합니다. 이전 버전은 교체되며 기록과 설정은 유지됩니다."
LangString keepsData ${LANG_ENGLISH} "Daybook will be removed. Your entries and settings stay in $LOCALAPPDATA\daybook."
LangString keepsData ${LANG_KOREAN} "Daybook을 제거합니다. 기록과 설정은 $LOCALAPPDATA\daybook 폴더에 남습니다."
LangString isRunning ${LANG_ENGLISH} "Daybook is running. Quit it, also in the system tray, and then click Retry."
LangString isRunning ${LANG_KOREAN} "Daybook이 실행 중입니다. 시스템 트레이에서도 종료한 후 다시 시도하세요."

VIProductVersion ${VERSION}.0
VIAddVersionKey /LANG=0 ProductName Daybook
VIAddVersionKey /LANG=0 FileDescription "Daybook Setup"
VIAddVersionKey /LANG=0 FileVersion ${VERSION}
VIAddVersionKey /LANG=0 LegalCopyright "The Daybook authors"

# Removes the installed files, but no file that the user has saved among them. Changes nothing while a program runs.
!macro RemovePrograms
  StrCpy $INSTDIR $LOCALAPPDATA\Programs\Daybook # Ignores /D, because another folder may hold the libraries of other programs.
  ${DoWhile} ${FileExists} $INSTDIR\Qt6Core.dll # Both programs load this library, and a loaded library cannot be deleted.
    Delete $INSTDIR\Qt6Core.dll
    ${If} ${FileExists} $INSTDIR\Qt6Core.dll
      MessageBox MB_RETRYCANCEL|MB_ICONEXCLAMATION $(isRunning) /SD IDCANCEL IDRETRY +2
      Abort
    ${EndIf}
  ${Loop}
  Delete $INSTDIR\*.dll
  Delete $INSTDIR\daybook.exe
  Delete $INSTDIR\daybook-cli.exe
  Delete $INSTDIR\LICENSE.txt
  Delete $INSTDIR\qt.conf
  Delete $INSTDIR\uninstall.exe
  RMDir /r $INSTDIR\licenses
  RMDir /r $INSTDIR\plugins
  RMDir /r $INSTDIR\translations
!macroend

# Adds (+) or removes (-) the folder of daybook-cli in the user's search path. Leaves a path that NSIS would truncate unchanged.
!macro ChangeSearchPath SIGN
  StrCpy $1 0
  ${Do} # ReadRegStr fails both for a missing and for a long value, so look for the name.
    EnumRegValue $2 HKCU Environment $1
    IntOp $1 $1 + 1
    ${IfThen} $2 == Path ${|} ${ExitDo} ${|}
  ${LoopUntil} $2 == ""
  ClearErrors
  StrCpy $0 ""
  ${IfThen} $2 == Path ${|} ReadRegStr $0 HKCU Environment Path ${|}
  StrLen $1 "$0;$INSTDIR"
  ${IfNot} ${Errors}
  ${AndIf} $1 < 1000
    ${WordAdd} $0 ";" "${SIGN}$INSTDIR" $0
    WriteRegExpandStr HKCU Environment Path $0
    SendMessage ${HWND_BROADCAST} ${WM_SETTINGCHANGE} 0 STR:Environment /TIMEOUT=1000
  ${EndIf}
!macroend

Section
  !insertmacro RemovePrograms
  SetOutPath $INSTDIR
  File /r "${FILES}/*"
  WriteUninstaller $INSTDIR\uninstall.exe
  CreateShortcut $SMPROGRAMS\Daybook.lnk $INSTDIR\daybook.exe
  WriteRegStr HKCU ${UNINSTALL_KEY} DisplayName Daybook
  WriteRegStr HKCU ${UNINSTALL_KEY} DisplayVersion ${VERSION}
  WriteRegStr HKCU ${UNINSTALL_KEY} DisplayIcon $INSTDIR\daybook.exe
  WriteRegStr HKCU ${UNINSTALL_KEY} Publisher "The Daybook authors"
  WriteRegStr HKCU ${UNINSTALL_KEY} UninstallString '"$INSTDIR\uninstall.exe"'
  WriteRegDWORD HKCU ${UNINSTALL_KEY} NoModify 1
  WriteRegDWORD HKCU ${UNINSTALL_KEY} NoRepair 1
  !insertmacro ChangeSearchPath +
SectionEnd

Section Uninstall
  !insertmacro RemovePrograms
  RMDir $INSTDIR
  Delete $SMPROGRAMS\Daybook.lnk
  DeleteRegValue HKCU Software\Microsoft\Windows\CurrentVersion\Run Daybook # See app/platform/autostart.h.
  DeleteRegKey HKCU ${UNINSTALL_KEY}
  !insertmacro ChangeSearchPath -
SectionEnd
