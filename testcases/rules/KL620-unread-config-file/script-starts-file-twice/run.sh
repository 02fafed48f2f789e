#!/bin/sh
kafka-storage.sh format -g -t Jw1VvHcIRz-lwnPSJmuXaQ -c ash1.properties
kafka-storage.sh format -g -t Jw1VvHcIRz-lwnPSJmuXaQ -c ash2.properties
kafka-server-start.sh -daemon ash1.properties
kafka-server-start.sh -daemon ash1.properties
