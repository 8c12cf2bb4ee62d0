# Failed security checks in the event log and in Why, and notes in the X-ray. $server is "broker 1" or "controller 11".

security-controller = controller { $node }
security-user = user { $user }
security-some-client = a client
security-tls-failed = the TLS handshake between { $client } and { $server } failed
security-no-login = { $server } disconnected { $client } that did not log in
security-login-failed = { $server } refused the login of { $client }
security-denied = { $server } denied { $principal } { $operation } on { $resource }
security-hidden = { $server } left { $resource } out of a list, because { $principal } may not describe it
security-idempotence = an idempotent producer without Write on any topic gets CLUSTER_AUTHORIZATION_FAILED
security-acl = { $permission } { $principal } { $operation } on { $resource }
security-prefix = { $resource_type } prefix { $name }
security-missing-acl = this ACL is missing: { $acl }
security-deny-acl = this ACL matches the request: { $acl }
security-wrong-protocol = the listener at { $address } needs security.protocol={ $protocol } in the client's configuration
security-untrusted = the client does not trust { $issuer }, the issuer of the broker's certificate
security-host-name = the broker's certificate is not for the host name { $host }
security-expired = the broker's certificate has expired or is not valid yet
security-client-certificate = the client sent no valid certificate from an issuer that the broker trusts (ssl.client.auth)
security-mechanism = the listener does not have { $mechanism } in sasl.enabled.mechanisms
security-unknown-user = the user has no { $mechanism } credential
security-wrong-password = the { $mechanism } password is wrong
security-note = Note
security-modelled = The lab simulates this handshake. These are not the bytes of real TLS.
security-ciphertext = A real network would show only ciphertext. The lab does not encrypt.
security-proof = The proof shows that the client knows the password, which is never sent.
security-replaced = { $mechanism }, replaced
