unsupported-mechanism = [ottla] The SASL mechanism { $mechanism } is not supported. Use PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512.
