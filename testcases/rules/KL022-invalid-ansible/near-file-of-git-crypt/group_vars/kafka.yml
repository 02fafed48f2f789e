disks: [/srv/one, /srv/two]
keep_hours: 240
kafka_version: 4.1.0
