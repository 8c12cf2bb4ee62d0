// The diagram's scene for TLS, SASL and ACLs.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stepMenu, terminalMenu } from './controls.mjs';
import { learn } from './learner.mjs';
import { place, press, shows } from './scene.mjs';
import { ONLY_WHOLE, open, useSite, violations } from './site.mjs';
import { SERVER, hasBrokers, idle, output, topic, type } from './terminal.mjs';

useSite();

const MODULE = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
const BROKER_SETTINGS = `listeners=SASL_SSL://:9092,PLAINTEXT://:9292
sasl.enabled.mechanisms=PLAIN
listener.name.sasl_ssl.plain.sasl.jaas.config=${MODULE} user_billing="secret";
ssl.keystore.type=PEM
ssl.keystore.location=/etc/kafka/tls/broker.pem
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
super.users=User:ANONYMOUS
offsets.topic.num.partitions=1`;
const CLIENT_SETTINGS = 'security.protocol=SASL_SSL sasl.mechanism=PLAIN ssl.truststore.type=PEM ssl.truststore.location=/etc/kafka/tls/ca.crt '
  + `'sasl.jaas.config=${MODULE} username="billing" password="secret";'`;
const INTERNAL = '--bootstrap-server localhost:9292';

test('the scene follows a client through TLS, SASL and the authorizer, and names the missing ACL', async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox', viewport: { width: 1280, height: 720 } });
  await hasBrokers(page);
  await stepMenu(page, 'New cluster');
  await page.getByLabel('Broker settings').fill(BROKER_SETTINGS);
  await page.getByRole('button', { name: 'Create', exact: true }).click();
  await shows(page, place('mark:client'), /No client yet/);
  await shows(page, '.gates > header', /SASL_SSL:\/\/localhost:9092 .*It does not encrypt traffic/);

  const allow = (resource) => `kafka-acls.sh ${INTERNAL} --add --allow-principal User:billing --operation Read ${resource}`;
  const consume = (file) => `kafka-console-consumer.sh ${SERVER} --command-config ${file} --topic orders --group '<b>invoices'`;
  await type(page, 1, [`printf '%s\\n' ${CLIENT_SETTINGS} > good`, 'sed s/ca.crt/other-ca.crt/ good > bad',
    `kafka-topics.sh ${INTERNAL} --create --topic orders`, allow('--topic orders'), consume('bad')].join('; '));
  await shows(page, '.gate', /^TLS Encryption Untrusted issuer CN=Ottla Lab CA .*\|SASL Authentication Not reached\|Authorizer Not reached$/);

  await type(page, 1, `sed 's/;$//' good > bad; ${consume('bad')}`);
  await shows(page, place('mark:client'), /^Client Exited console-consumer It has reached no broker/);
  await type(page, 1, `(cat good; echo ssl.endpoint.identification.algorithm=) > lax; kafka-topics.sh ${SERVER} --command-config lax --list`);
  await shows(page, place('check:tls'), /did not check that the certificate is for localhost/);

  await type(page, 1, consume('good'));
  await shows(page, place('mark:missing-acl'), /^User:billing Allow Read \(implies Describe\) Group <b>invoices \* This ACL is missing$/);
  await shows(page, place('acl:billing'), /Topic orders \* Different resource$/);
  await shows(page, '.scene-summary', /^1 request denied$/);
  await output(page, 1).getByRole('button', { name: 'Why?' }).last().click();
  await page.locator('.causes').getByText('This ACL is missing: Allow User:billing Read on Group <b>invoices').waitFor();
  assert.deepEqual(await violations(page), []);

  await type(page, 1, `${allow("--group '<b>invoices'")}; ${consume('good')}`);
  await shows(page, '.acls .is-allows', /Topic orders \* Allows this request\|.*Allowed: Read group <b>invoices$/);
  await shows(page, place('listener:SASL_SSL'), /Consumer · Terminal 1/);
  await press(page, 'console-consumer · billing Failed');
  await shows(page, '.acls > footer', /would now allow this request/);
  await press(page, 'Topics');
  await topic(page, 'orders').waitFor();
  assert.deepEqual(errors, []);
});

test('a step draws only the checks and the ACLs that it is about, for its actor', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/security-acls' });
  await shows(page, '.gate h4', /^TLS\|SASL\|Authorizer$/);
  assert.equal(await page.locator('.acls, .broker-listeners, .listener-lane').count(), 0);
  await learn(page, { until: 'Allow the producer' });
  await type(page, 1, `kafka-acls.sh ${SERVER} --command-config admin.properties --add --allow-principal User:shop --operation Write --topic orders`);
  await shows(page, place('acl:shop'), /Allows this request now$/);
  await shows(page, '.gate', /^Authorizer Denied operation Describe topic orders/);
  await type(page, 1, `echo tea | kafka-console-producer.sh ${SERVER} --command-config shop.properties --topic orders`);
  await shows(page, `.gate-client${place('actor:shop')}`, /^Shop Exited user shop$/);
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(errors, []);
});

test('a step about listeners draws who uses each of them', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/security-migration' });
  await shows(page, place('listener:PLAINTEXT'), /^Old shop Replication PLAINTEXT No encryption · no login Broker 1 Port 9092/);
  assert.equal(await page.locator('.gate').count(), 0);
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(errors, []);
});

test('a button in the other terminal works at the first click, although that widens the terminal', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/security-acls' });
  await shows(page, place('mark:client'), /No client yet/);
  const widened = page.locator('#terminal-0.is-current.has-table');
  await terminalMenu(page, 'Show two terminals');
  await type(page, 1, `kafka-topics.sh ${SERVER} --command-config shop.properties --describe --topic orders; `
    + `kafka-metadata-quorum.sh ${SERVER} --command-config admin.properties describe --replication`);
  await idle(page, 1);
  await widened.waitFor();
  await page.getByRole('textbox', { name: 'Terminal 2 input' }).click();
  await widened.waitFor({ state: 'detached' });
  await output(page, 1).getByRole('button', { name: 'Why?' }).click({ delay: 100 });
  await page.locator('.causes').getByText('Root cause').waitFor();
  await widened.waitFor();
  // The step's prediction is open, so neither Why nor the scene gives away the ACL.
  assert.equal(await page.getByText(/This ACL is missing/).count(), 0);
  assert.deepEqual(errors, []);
});
