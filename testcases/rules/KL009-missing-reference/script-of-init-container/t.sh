#!/bin/bash
kafka-topics --bootstrap-server kafka:29092 --list
