#!/bin/sh
curl -o agents/exporter.jar https://example.org/exporter.jar
