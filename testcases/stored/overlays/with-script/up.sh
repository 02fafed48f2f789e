docker compose -f compose.yml -f compose.ci.yml up -d
