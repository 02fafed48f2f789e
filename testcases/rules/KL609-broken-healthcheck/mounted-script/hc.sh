#!/bin/bash
nc -z localhost 9092
