services:
{{BROKERS}}

{{CONSOLE}}
