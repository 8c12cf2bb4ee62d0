# Errors of the sample applications. They must equal those of lessons/streams/src/main/java/samples/Settings.java.

sample-invalid-choice = Invalid value "{ $value }" for { $name }. Use one of: { $choices }.
sample-invalid-seconds = Invalid value "{ $value }" for { $name }. Use a whole number from 0 to { $max }.
sample-too-many-windows = A record would fall into more than { $max } windows. Increase window.advance.seconds or decrease window.size.seconds.
