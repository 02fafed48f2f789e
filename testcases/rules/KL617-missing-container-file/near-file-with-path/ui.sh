#!/bin/sh
docker run -d -p 8080:8080 -v "$(pwd)"/application.yml:/app/application.yml tchiotludo/akhq:0.25.1
