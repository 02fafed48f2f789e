FROM example/tools:1
COPY create.sh /create.sh
