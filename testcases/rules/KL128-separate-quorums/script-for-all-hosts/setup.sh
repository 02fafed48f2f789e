#!/bin/bash
kafka-storage.sh format -t Jw1VvHcIRz-lwnPSJmuXaQ -c /etc/kafka/server.properties --standalone
