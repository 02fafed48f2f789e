bin\windows\kafka-server-start.bat server.properties
