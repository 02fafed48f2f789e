#!/bin/sh
docker run -d -v $(pwd):/cfg otel/opentelemetry-collector-contrib:0.104.0 --config=/cfg/collector.yaml
