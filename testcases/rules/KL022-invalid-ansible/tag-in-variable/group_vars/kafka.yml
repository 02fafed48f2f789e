disks: [/srv/one, /srv/two]
keep_hours: "{{ (10 * 24 }}"
kafka_version: 4.1.0
