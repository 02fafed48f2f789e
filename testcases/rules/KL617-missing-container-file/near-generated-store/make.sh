keytool -genkeypair -keystore tls/sr.keystore.jks
