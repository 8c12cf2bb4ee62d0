server-dynamic-update = [ottla] { $key }: Dynamic updates of security settings and secured listeners are not supported. Change server.properties and restart the server.
