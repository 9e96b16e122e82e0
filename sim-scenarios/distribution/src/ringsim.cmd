@echo off
rem Runs the ringsim command. RINGSIM_JAVA_OPTS adds JVM options. The Unix launcher explains the options below.
setlocal DisableDelayedExpansion

set "RINGSIM_JAR=%~dp0lib\ringsim.jar"
if not exist "%RINGSIM_JAR%" goto noJar

set "RINGSIM_JAVA=java"
if defined JAVA_HOME set "JAVA_HOME=%JAVA_HOME:"=%"
if defined JAVA_HOME set "RINGSIM_JAVA=%JAVA_HOME%\bin\java.exe"

rem The first line is, for example, "openjdk 25.0.3 2026-04-21". Java 8 has no --version.
set "RINGSIM_JAVA_VERSION="
for /f "tokens=2 delims=.- " %%v in ('call "%RINGSIM_JAVA%" --version 2^>nul') do if not defined RINGSIM_JAVA_VERSION set "RINGSIM_JAVA_VERSION=%%v"
if not defined RINGSIM_JAVA_VERSION goto noJava
if %RINGSIM_JAVA_VERSION% LSS 25 goto noJava

rem No collector is selected, so that RINGSIM_JAVA_OPTS can select any.
set "RINGSIM_FLAGS=-XX:TieredStopAtLevel=1"
for %%c in (run shrink serve node --plugin) do if "%~1"=="%%c" set "RINGSIM_FLAGS=-XX:FreqInlineSize=100 -XX:InlineSmallCode=1000 -XX:Tier3DelayOn=0 -XX:Tier3DelayOff=1000 -XX:Tier2InvokeNotifyFreqLog=16 -XX:Tier2BackedgeNotifyFreqLog=19"
set "RINGSIM_FLAGS=%RINGSIM_FLAGS% --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED"

rem The output is UTF-8. chcp would consume redirected input, so it reads from nul.
for /f "tokens=2 delims=:." %%p in ('chcp ^<nul') do set "RINGSIM_CODE_PAGE=%%p"
chcp 65001 <nul >nul
"%RINGSIM_JAVA%" %RINGSIM_FLAGS% -Xlog:disable -Xlog:all=warning:stderr %RINGSIM_JAVA_OPTS% -Dringsim.launcher=ringsim -jar "%RINGSIM_JAR%" %*
set "RINGSIM_EXIT_CODE=%ERRORLEVEL%"
chcp %RINGSIM_CODE_PAGE% <nul >nul
exit /b %RINGSIM_EXIT_CODE%

:noJar
>&2 echo ringsim: "%RINGSIM_JAR%" is missing; unpack the whole archive
exit /b 5

:noJava
>&2 echo ringsim: Java 25 or newer was not found; install it, or set JAVA_HOME to its directory
exit /b 5
