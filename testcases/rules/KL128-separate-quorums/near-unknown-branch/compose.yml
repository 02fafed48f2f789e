services:
  meta1:
    image: apache/kafka:4.1.1
    command: sh /start.sh
    environment: {ID: 1}
    volumes: ["./start.sh:/start.sh"]
  meta2:
    image: apache/kafka:4.1.1
    command: sh /start.sh
    environment: {ID: 2}
    volumes: ["./start.sh:/start.sh"]
  meta3:
    image: apache/kafka:4.1.1
    command: sh /start.sh
    environment: {ID: 3}
    volumes: ["./start.sh:/start.sh"]
