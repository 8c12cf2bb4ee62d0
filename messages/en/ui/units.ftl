### Durations, sizes and lists.

unit-millis = { $amount } ms
unit-seconds = { $amount } s
unit-minutes = { $amount } min
unit-hours = { $amount } h
unit-days = { $amount } d
unit-decimal-millis = { $whole }.{ $tenths } ms
unit-decimal-seconds = { $whole }.{ $tenths } s
unit-now = now
unit-ago = { $duration } ago
unit-list-separator = ,{ " " }
unit-list-and = { $first } and { $last }
