acl-hint-class = Set authorizer.class.name={ $class }, the authorizer for this version of Kafka.
acl-hint-super-users = Write super.users as principals with semicolons between them, such as User:admin;User:broker.
acl-hint-boolean = Set allow.everyone.if.no.acl.found to true or false.
