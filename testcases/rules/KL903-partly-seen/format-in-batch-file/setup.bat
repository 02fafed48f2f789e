@echo off
call bin\windows\kafka-storage.bat format -t q7Tn2VxPRk6bY0wLc4HsDg -c server.properties
