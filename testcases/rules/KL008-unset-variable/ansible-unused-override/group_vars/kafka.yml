disks: [/srv/one, /srv/two]
keep_huors: 240
kafka_version: 4.1.0
