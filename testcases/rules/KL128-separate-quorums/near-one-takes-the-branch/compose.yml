services:
  meta1:
    image: apache/kafka:4.1.1
    command: sh /start.sh
    environment: {ID: 1, FIRST: "yes"}
    volumes: ["./start.sh:/start.sh"]
  meta2:
    image: apache/kafka:4.1.1
    command: sh /start.sh
    environment: {ID: 2, FIRST: "no"}
    volumes: ["./start.sh:/start.sh"]
  meta3:
    image: apache/kafka:4.1.1
    command: sh /start.sh
    environment: {ID: 3, FIRST: "no"}
    volumes: ["./start.sh:/start.sh"]
