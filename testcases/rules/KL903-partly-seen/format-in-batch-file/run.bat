REM kafka-storage.bat format comes first
echo Did you run kafka-storage.bat format?
call bin\windows\kafka-server-start.bat server.properties
