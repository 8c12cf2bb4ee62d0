package main

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"os"
	"path/filepath"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"
)

// secured checks the SASL_SSL listener at server, with the example certificates in a directory. It panics on a failure.
func secured(server, certificates string) {
	s := &suite{server: server}
	trusting := func(ca string) kgo.Opt {
		pem, err := os.ReadFile(filepath.Join(certificates, ca))
		must(err)
		roots := x509.NewCertPool()
		roots.AppendCertsFromPEM(pem)
		return kgo.DialTLSConfig(&tls.Config{RootCAs: roots})
	}
	as := func(user, password string) kgo.Opt {
		return kgo.SASL(plain.Auth{User: user, Pass: password}.AsMechanism())
	}
	trusted, admin := trusting("ca.crt"), as("admin", "admin-secret")

	s.produce("go", 0, numbers(3), trusted, admin)
	withScram := kgo.SASL(scram.Auth{User: "admin", Pass: "admin-secret"}.AsSha512Mechanism())
	equal(s.fromStart("go", 3, trusted, withScram), numbers(3))

	if err := s.client(trusted, as("admin", "wrong")).Ping(within()); !errors.Is(err, kerr.SaslAuthenticationFailed) {
		equal(err, kerr.SaslAuthenticationFailed)
	}
	if err := s.client(trusting("other-ca.crt"), admin).Ping(within()); !errors.As(err, &x509.UnknownAuthorityError{}) {
		equal(err, "an unknown authority")
	}
	guest := s.client(trusted, as("guest", "guest-secret"), kgo.DefaultProduceTopic("go"))
	if err := guest.ProduceSync(within(), kgo.StringRecord("refused")).FirstErr(); !errors.Is(err, kerr.TopicAuthorizationFailed) {
		equal(err, kerr.TopicAuthorizationFailed)
	}
}
