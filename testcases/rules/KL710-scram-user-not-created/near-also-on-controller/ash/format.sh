kafka-storage.sh format -t Jw1VvHcIRz-lwnPSJmuXaQ -c server.properties --standalone --add-scram 'SCRAM-SHA-512=[name=node,password=Xu4-plum-93]'
