unsupported-mechanism = [ottla] The SASL mechanism { $mechanism } is not supported. Use PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512.
unsupported-setting = [ottla] { $key } is not supported. Remove it; see docs/security.md.
unsupported-client-auth = [ottla] ssl.client.auth is { $value }. Set it to required, requested or none.
unsupported-token = [ottla] Delegation tokens are not supported. Remove tokenauth, and log in with a user name and password.
unsupported-encrypted-key = [ottla] Encrypted private keys are not supported. Use a PEM key without a password.
unsupported-store = [ottla] JKS and PKCS12 files are not supported. Use PEM files, such as those in /etc/kafka/tls.
