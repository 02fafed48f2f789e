A=$(kafka-storage.sh random-uuid)
B=$(kafka-storage.sh random-uuid)
C=$(kafka-storage.sh random-uuid)
kafka-storage.sh format -t Jw1VvHcIRz-lwnPSJmuXaQ -c server.properties --initial-controllers "1@elm.lan:9093:$A,2@fir.lan:9093:$B,3@oak.lan:9093:$C"
