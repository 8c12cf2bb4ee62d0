## The security options of `ottla serve`.

cli-serve-security-heading = Security
cli-serve-security-protocol = The brokers' protocol: PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL [default: PLAINTEXT, or the value saved in --data]
cli-serve-sasl-mechanisms = The enabled mechanisms [default: SCRAM-SHA-512,SCRAM-SHA-256,PLAIN]
cli-serve-user = A user who can log in with every enabled mechanism; may be repeated
cli-serve-users-file = A file with one NAME:PASSWORD on each line, which keeps passwords off the command line
cli-serve-authorizer = Enforce ACLs
cli-serve-super-user = A user whom no ACL restricts; may be repeated. Implies --authorizer
cli-serve-example-certificates = Use the lab's certificates, whose keys are public, and write them to this directory for your clients
cli-serve-ssl-keystore = A PEM file with the brokers' private key and certificate chain; repeat it if they are separate files
cli-serve-ssl-truststore = A PEM file with the CAs that issue client certificates
cli-serve-ssl-client-auth = Whether clients present a certificate [default: none]
cli-serve-console-user = The user as whom the console acts, and whose password it asks for
cli-serve-schema-registry-user = The user as whom the Schema Registry acts, and whose password it asks for

## Errors.

cli-serve-bad-protocol = expected PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL
cli-serve-bad-mechanism = expected PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512. Kerberos (GSSAPI) and OAUTHBEARER are not supported
cli-serve-bad-super-user = expected one name, such as admin or User:admin
cli-serve-bad-user = expected NAME:PASSWORD
cli-serve-bad-user-name = expected NAME:PASSWORD, with only letters, digits, dots, hyphens and underscores in the name
cli-serve-bad-password = a password must have 1 to { $most } bytes and no control characters
cli-serve-bad-json = unexpected content on line { $line }
cli-serve-reserved-user = the name { $name } is reserved
cli-serve-user-line = line { $line }: { $reason }
cli-serve-user-twice = line { $line }: { $name } is listed twice
cli-serve-too-many-users = the file has more than { $most } users. Create the others with kafka-configs.sh.
cli-serve-file-too-large = the file is larger than 1 MiB
cli-serve-security-property = [ottla] { $key }: ottla serve manages this setting. Use { $option } instead.
cli-serve-needs-protocol = { $option } needs --security-protocol SASL_SSL or { $other }
cli-serve-no-users = SASL needs at least one user. Add --user NAME:PASSWORD or --users-file FILE.
cli-serve-no-keystore = TLS needs a certificate. Add --ssl-keystore FILE, or --example-certificates DIR to use the lab's.
cli-serve-no-truststore = --ssl-client-auth needs --ssl-truststore FILE, with the CAs that issue the clients' certificates
cli-serve-unused-truststore = --ssl-truststore checks client certificates, so it needs --ssl-client-auth required or requested
cli-serve-unusable-key = rustls cannot use this key store: { $error }
cli-serve-foreign-key = the private key does not belong to the first certificate. Put the broker's own certificate before those of its CAs.
cli-serve-certificate-version-1 = the certificate is X.509 version 1, and rustls accepts only version 3. Sign it again with an extension: echo subjectAltName=DNS:localhost > ext.cnf; openssl x509 -req -in CSR -CA CA_CERT -CAkey CA_KEY -extfile ext.cnf -out NEW.crt
cli-serve-rsa-size = rustls accepts only RSA keys of 2048, 3072 or 4096 bits. Create one, and a certificate for it: openssl genpkey -algorithm RSA -pkeyopt rsa_keygen_bits:2048 -out NEW.key
cli-serve-key-without-point = the private key lacks its public part, as keytool writes it, and rustls needs that. Use this key with the same certificates: openssl ec -in FILE -out NEW.key
cli-serve-key-algorithm = rustls accepts only RSA, P-256, P-384 and Ed25519 keys. Create one, and a certificate for it: openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out NEW.key
cli-serve-binary-store = JKS and PKCS12 files are not supported. Convert a PKCS12 file to PEM: openssl pkcs12 -in FILE -nodes -out NEW.pem. Convert a JKS file to PKCS12 first: keytool -importkeystore -srckeystore FILE -destkeystore NEW.p12
cli-serve-encrypted-key = encrypted private keys are not supported. Use this key with the same certificates: openssl pkey -in FILE -out NEW.key
cli-serve-client-no-certificate = the client sent no certificate. A client also sends none if its CA is not in --ssl-truststore, or if its key is P-521, which rustls does not support. For a new key: openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out NEW.key
cli-serve-client-unknown-issuer = the CA that signed the client's certificate is not in --ssl-truststore. Unlike in Java, the client's own certificate there is not enough. Add the CA and restart: cat CA_CERT >> TRUSTSTORE
cli-serve-client-is-ca = the client's certificate is marked as a CA, which rustls refuses. Create it without that mark: openssl req -x509 -key KEY -subj /CN=NAME -addext basicConstraints=CA:FALSE -out NEW.crt
cli-serve-client-expired = the client's certificate has expired. Sign a new one with openssl x509 -req -days 365.
cli-serve-client-bad-signature = a signature of the client's certificate is wrong, or is from an RSA key with fewer than 2048 bits. For a new key: openssl genpkey -algorithm RSA -pkeyopt rsa_keygen_bits:2048 -out NEW.key
cli-serve-no-tls-version = ssl.enabled.protocols must include TLSv1.2 or TLSv1.3
cli-serve-jdk-property = [ottla] { $key } selects a part of the JDK, and ottla serve uses rustls. Remove this setting.
cli-serve-pem-no-certificate = there is no PEM certificate (BEGIN CERTIFICATE)
cli-serve-pem-no-key = there is no PEM private key (BEGIN PRIVATE KEY). If the key is in its own file, repeat --ssl-keystore for it.
cli-serve-pem-several-keys = there are { $count } private keys, but a key store must have one
cli-serve-pem-malformed = a PEM block is damaged
cli-serve-certificate-exists = { $file } already exists with other content. Choose another directory for --example-certificates.
cli-serve-loopback-only = a secured cluster serves only localhost, so it cannot have { $option }
cli-serve-anonymous-super-user = User:ANONYMOUS cannot be a super user with --ssl-client-auth requested, because a client without a certificate would bypass the ACLs
cli-serve-needs-login = on a secured cluster, { $option } must act as a user who logs in with SASL. Add { $option }-user NAME, or remove { $option }.
cli-serve-unknown-login = { $option }-user: the password of { $name } is not known. Give it with --user or --users-file.
cli-serve-console-not-super = the console shows all data whatever the ACLs allow, so its user must be a super user. Add --super-user { $name }.
cli-serve-node-failed = node { $id } cannot start: { $reason }
cli-serve-users-failed = cannot create the users: { $reason }
cli-serve-login-required = This server needs the name and password of the user that it acts as, with HTTP Basic authentication.

## Output.

cli-serve-client-properties = Put this in client.properties, and replace any placeholder such as PASSWORD:
cli-serve-enabled-mechanisms = Enabled mechanisms: { $list }
cli-serve-no-super-user = [ottla] The cluster has no super user, so only an existing ACL can allow a change to the ACLs. Add --super-user NAME.
cli-serve-everyone-super-user = [ottla] Every client is User:ANONYMOUS, a super user, so the ACLs restrict no one.
cli-serve-handshake-failed = localhost:{ $port }: TLS handshake failed: { $error }
cli-serve-too-many-handshakes = too many handshakes are in progress
cli-serve-export-unsecured = warning: the export has no TLS, users or authorizer, although ottla serve secures this cluster.
