services:
  elm1:
    image: apache/kafka:4.0.0
    volumes:
      - .\nodes\elm1.properties:/mnt/shared/config/server.properties
  elm2:
    image: apache/kafka:4.0.0
    volumes:
      - .\nodes\elm2.properties:/mnt/shared/config/server.properties
  elm3:
    image: apache/kafka:4.0.0
    volumes:
      - .\nodes\elm3.properties:/mnt/shared/config/server.properties
