#!/bin/bash
if [ "$(hostname)" = kafka1 ]; then
  kafka-storage.sh format -t Jw1VvHcIRz-lwnPSJmuXaQ -c "$(hostname)/server.properties" --standalone
else
  kafka-storage.sh format -t Jw1VvHcIRz-lwnPSJmuXaQ -c "$(hostname)/server.properties" --no-initial-controllers
fi
