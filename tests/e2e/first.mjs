// The first lesson by its buttons alone.
import { dockButton, predict } from './controls.mjs';
import { skipMoments } from './moments.mjs';
import { SERVER, hasBrokers, sees, topic } from './terminal.mjs';

/// What the page asks a visitor to type first, and its answer.
export const FIRST_LINE = `kafka-topics.sh ${SERVER} --create --topic greetings --partitions 1 --replication-factor 3`;
export const FIRST_ANSWER = 'Created topic greetings.';

const pane = (page) => page.getByRole('region', { name: 'Lesson', exact: true });
const press = (page, name) => dockButton(page, name).click();

/// Does its first step, and opens the second.
export async function firstStep(page) {
  await press(page, `Run in terminal 1: ${FIRST_LINE}`);
  await sees(page, 1, FIRST_ANSWER);
  await press(page, 'Next: Produce three records');
  await dockButton(page, /^Run in terminal 1: kafka-console-producer.sh/).waitFor();
}

/// Goes through it until every goal is reached; gives the lesson's pane. `look` is called where there is something to see.
export async function firstLesson(page, look = async () => {}) {
  const lesson = pane(page);
  await hasBrokers(page);
  await look('start');
  await firstStep(page);
  await press(page, /^Run in terminal 1: kafka-console-producer.sh/);
  for (const line of ['hello', 'how are you', 'goodbye']) await press(page, `Send in terminal 1: ${line}`);
  // What was typed is seen in the log, and then the lesson speaks of it.
  await topic(page, 'greetings').getByRole('button', { name: 'goodbye' }).waitFor();
  await lesson.getByText('Each record was appended to the log').waitFor();
  await press(page, 'Next: Start a consumer');
  await predict(page, 'Nothing yet');
  await press(page, /^Run in terminal 2: kafka-console-consumer.sh/);
  await skipMoments(page);
  await lesson.getByText('As you predicted').waitFor();
  await press(page, 'Next: Consume from the beginning');
  await press(page, /^Run in terminal 3: kafka-console-consumer.sh .*--from-beginning/);
  await skipMoments(page);
  await sees(page, 3, /^goodbye$/m);
  await look('middle');
  await press(page, 'Next: Produce one more record');
  await press(page, 'Send in terminal 1: still there?');
  await sees(page, 2, 'still there?');
  await press(page, 'Finish');
  await lesson.getByText('Lesson complete').waitFor();
  return lesson;
}
