//! Seeded mutations of valid input. Nothing may panic, and nothing may log in without the secret.

use super::*;
use crate::sasl::{ClientExchange, ServerExchange, ServerLogin, Verifier};

fn mutate(rng: &mut Rng, input: &[u8]) -> Vec<u8> {
    const SPECIAL: &[u8] = b"\0\n\"'\\/*;={}$,-.07 \xc3\xff";
    let mut bytes = input.to_vec();
    for _ in 0..=rng.below(3) {
        let at = rng.below(bytes.len() as u64) as usize;
        let end = bytes.len().min(at + rng.below(12) as usize);
        match rng.below(6) {
            0 => bytes.truncate(at),
            1 => drop(bytes.drain(at..end)),
            2 => bytes.extend_from_within(at..end),
            3 => bytes.insert(at, SPECIAL[rng.below(SPECIAL.len() as u64) as usize]),
            _ => bytes.iter_mut().skip(at).take(1).for_each(|byte| *byte ^= 1 << rng.below(8)),
        }
    }
    bytes
}

/// Checks that mutations of `input` are both accepted and rejected, so that the test reaches past the first check.
fn fuzz(input: &[u8], mut is_accepted: impl FnMut(&[u8]) -> bool) {
    const ROUNDS: usize = 1000;
    let mut rng = Rng::new(52);
    let accepted = (0..ROUNDS).filter(|_| is_accepted(&mutate(&mut rng, input))).count();
    assert!((1..ROUNDS).contains(&accepted), "{accepted}");
}

#[test]
fn mutated_jaas_text_does_not_panic() {
    let sasl = "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN";
    let entry = format!(r#"{PLAIN_MODULE} /* c */ username=mara password="a\"\101\7é" x='${{';"#);
    fuzz(entry.as_bytes(), |text| {
        try_client(&format!("{sasl}\nsasl.jaas.config={}", String::from_utf8_lossy(text))).is_ok()
    });
    let file = format!("// c\nKafkaClient {{\n{entry}\n}};\nOther {{ M optional; }};");
    fuzz(file.as_bytes(), |file| with_settings(sasl, Some(file), ClientSecurity::from_settings).is_ok());
}

#[test]
fn mutated_pem_and_certificates_do_not_panic() {
    fuzz(pem("mara.pem").as_bytes(), |file| KeyStore::from_pem(file, file).map(|store| store.key_matches()).is_ok());
    let certificate = Certificate::from_pem(pem("broker.pem").as_bytes()).unwrap().remove(0);
    fuzz(certificate.der(), |der| Certificate::from_der(der).is_some());
}

#[test]
fn mutated_mapping_rules_do_not_panic() {
    fuzz(br"RULE:(C)N=a\//$1$12\x/L, DEFAULT", |text| {
        crate::tls::PrincipalMapper::parse(&String::from_utf8_lossy(text)).map(|mapper| mapper.name_of("CN=a/")).is_ok()
    });
}

#[test]
fn mutated_scram_messages_do_not_panic() {
    let login = ServerLogin { mechanisms: Vec::new(), plain_users: BTreeMap::new(), max_receive_bytes: 0 };
    let verifier = Verifier { login: &login, version: KafkaVersion::V4_3, scram_credential: &scram_credential };
    let mechanism = SaslMechanism::Scram(ScramMechanism::Sha256);
    let (credentials, mut rng) = (SaslCredentials::new(mechanism, SCRAM_USER, "pencil"), Rng::new(1));
    let ((mut client, first), mut server) =
        (ClientExchange::start(&credentials, &mut rng), ServerExchange::new(mechanism));
    fuzz(&first, |token| server.clone().evaluate(token, verifier, &mut rng).is_ok());
    let (challenge, _) = server.evaluate(&first, verifier, &mut rng).unwrap();
    let fresh_client = client.clone();
    let proof = client.evaluate(&credentials, &challenge).unwrap().unwrap();
    // Another salt would cost a PBKDF2 run, so only the nonce changes.
    let (nonce, rest) = challenge.split_at(challenge.iter().position(|byte| *byte == b',').unwrap());
    fuzz(nonce, |nonce| fresh_client.clone().evaluate(&credentials, &[nonce, rest].concat()).is_ok());
    assert!(fresh_client.clone().evaluate(&credentials, &[nonce, b",s=AAAA,i=2000000000"].concat()).is_err());
    fuzz(&proof, |token| {
        let is_accepted = server.clone().evaluate(token, verifier, &mut rng).is_ok();
        assert_eq!(is_accepted, token == proof);
        is_accepted
    });
    let (signature, _) = server.evaluate(&proof, verifier, &mut rng).unwrap();
    fuzz(&signature, |token| {
        let is_accepted = client.clone().evaluate(&credentials, token).is_ok();
        assert!(!is_accepted || token.starts_with(&signature));
        is_accepted
    });
}

#[test]
fn mutated_client_and_server_frames_do_not_panic() {
    let listener = listener(SecurityProtocol::SaslSsl, "listener.name.l.ssl.client.auth=required");
    for (password, can_log_in) in [("secret", true), ("guess", false)] {
        let client = try_client(&format!(
            "security.protocol=SASL_SSL\nsasl.mechanism=PLAIN\nsasl.jaas.config={PLAIN_MODULE} username=mara password={password};
             ssl.keystore.type=PEM\nssl.keystore.location=mara.pem\nssl.truststore.type=PEM\nssl.truststore.location=ca.crt"
        ));
        let (client, mut rng) = (client.unwrap(), Rng::new(52));
        let logins = (0..300).filter(|round| {
            let alter =
                |number, frame: Bytes| if number == round % 10 { mutate(&mut rng, &frame).into() } else { frame };
            matches!(Wire::new(1).connect(&client, &listener, "localhost", alter).1, ServerProgress::Authenticated(_))
        });
        assert_eq!(logins.count() > 0, can_log_in);
    }
}
