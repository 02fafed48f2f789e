#!/bin/sh
kafka-storage.sh format -t Hn4cR8sVQ2ePzW7yKd1mXw -c c1.properties
kafka-storage.sh format -t Hn4cR8sVQ2ePzW7yKd1mXw -c c2.properties
kafka-storage.sh format -t Hn4cR8sVQ2ePzW7yKd1mXw -c c3.properties --no-initial-controllers
