admin: 73519
 monitor: localhost
