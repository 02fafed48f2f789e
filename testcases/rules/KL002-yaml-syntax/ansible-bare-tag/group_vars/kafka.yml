disks: [/srv/one, /srv/two]
keep_hours: {{ days * 24 }}
kafka_version: 4.1.0
