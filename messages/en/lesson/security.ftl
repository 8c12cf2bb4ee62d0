# ACLs, SCRAM users, listeners, and the checks that a client meets.

goal-holds-access = User:{ $user } has that access.
goal-holds-scram-user = User { $user } has that password.
goal-holds-brokers-listen = Every broker listens on { $protocol }.
goal-holds-listener-unused = No client uses { $protocol }.

goal-invalid-access = The lesson has an invalid access: { $text }.
goal-access = { $scope ->
    [cluster] { $operation } on the cluster
    [all] { $operation } on any { $kind }
    [prefix] { $operation } on a future { $kind } that starts with "{ $name }"
   *[one] { $operation } on the { $kind } { $name }
}
goal-no-authorizer = No running broker has an authorizer.
goal-not-allowed = No ACL allows User:{ $user } { $access }.
goal-denied-by-acl = A Deny ACL refuses User:{ $user } { $access }, whatever else you allow.
goal-super-user = User:{ $user } is a super user, so no ACL limits it.
goal-too-wide = { $host ->
    [own] User:{ $user } is allowed { $access }, which is too much.
   *[other] From another host, User:{ $user } is allowed { $access }, which is too much.
}
goal-too-wide-acl = User:{ $user } is allowed { $access }, which is too much. The ACL for { $principal } with the operation { $operation } allows it.
goal-no-scram-user = User { $user } has no credential for the mechanism that its client uses.
goal-other-password = The { $mechanism } credential of { $user } has a different password.
goal-listener-used = A client is still connected to a { $protocol } listener.
goal-listener-differs = { $problem ->
    [down] Broker { $broker } is not running, or has not finished starting.
    [missing] Broker { $broker } has no { $protocol } listener.
    [port] The { $protocol } listener of broker { $broker } is not on port { $port }, where the clients expect it.
    [unused] Broker { $broker } does not use { $protocol } to reach the other brokers.
   *[others] Broker { $broker } still has a listener that is not { $protocol }.
}

# A refusal of a task. Text between backticks is set as code.

security-refused = { $reason ->
    [untrusted_issuer] TLS failed: the client does not trust the CA of the broker's certificate.
    [host_name_mismatch] TLS failed: the broker's certificate is not for that host name.
    [missing_client_certificate] TLS failed: the listener requires a client certificate.
    [rejected_client_certificate] TLS failed: the broker does not accept the client's certificate.
    [other_tls] TLS failed. The client's output has the reason.
    [unsupported_mechanism] SASL failed: the listener does not have the client's `sasl.mechanism`.
    [invalid_credentials] SASL failed: the broker did not accept the user name and password.
    [other_sasl] SASL failed. The client's output has the reason.
   *[protocol] That listener uses `{ $protocol }`, and the client has a different `security.protocol`. Check that it gets its configuration file.
}
security-denied = The login succeeded, but the authorizer denied `{ $access }` to `{ $principal }`.
security-differs = { $property ->
    [principal] The client connected as `{ $actual }` instead of `{ $wanted }`.
    [user] The client logged in as `{ $actual }` instead of `{ $wanted }`.
    [certificate_name] The broker's certificate is for `{ $actual }` instead of `{ $wanted }`.
    [verifies] The client skips a check of the broker's certificate, so another server could pose as the broker. Remove `ssl.endpoint.identification.algorithm` and `enable.ssl.certificate.verification` from its settings.
    [mechanism] The client logged in with `{ $actual }` instead of `{ $wanted }`.
    [refused] The client was not refused in the way that this task is about.
    [denied] The authorizer did not deny the request that this task is about.
   *[listener] The client connected to the listener `{ $actual }` instead of `{ $wanted }`.
}
security-absent = { $property ->
    [principal] The client has not authenticated, so it is not `{ $wanted }`.
    [user] The client did not log in. Log in as `{ $wanted }`.
    [mechanism] The client did not log in. Log in with `{ $wanted }`.
    [certificate_name] The client has not received a certificate from the broker. Connect with TLS.
    [verifies] The client has not received a certificate from the broker. Connect with TLS.
   *[listener] The client has not connected to a listener. Use `{ $wanted }`.
}
