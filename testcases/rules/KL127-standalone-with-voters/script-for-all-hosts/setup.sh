#!/bin/bash
kafka-storage.sh format -t Jw1VvHcIRz-lwnPSJmuXaQ -c "$(hostname)/server.properties" --standalone
