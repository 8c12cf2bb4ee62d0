# What `go test -v` prints, as one verdict a test.
/ [a-z0-9_]+_test\.go:[0-9]+: / { said = $0; sub(/^ +/, "", said) }
/^=== RUN / && $3 !~ "/" { said = "see run.log" }
/^--- PASS: / { print "ok " $3; fflush() }
/^--- FAIL: / { print "FAIL " $3 ": " said; fflush() }
/^panic: / { print "FAIL all: " $0; fflush() }
