# The page "Check a Compose file". The diagnosis itself comes from the engine. Backticks enclose code.
# After changing an id or a variable, run `UPDATE_TYPES=1 cargo test -p ottla-catalog`.

## The files

paste-compose = Paste your compose.yaml or a docker run command here, or drop the file.
paste-env = Optional: paste the .env file that sets the variables of your compose.yaml.
run = Run
run-again = Run again
too-large = { $name } is larger than { $limit } KiB, which is the limit. Remove the services that Kafka does not need.
pasted-text = The pasted text
not-text = { $name } is not a text file. Choose your compose.yaml.
unreadable = The browser cannot read { $name }. Paste its text instead.
env-encoding = { $name } is saved as UTF-16. This page has read it, but Compose cannot. Save it as UTF-8.
other-env = This page reads only .env. Copy the variables of { $name } into the service’s environment.

## The state of the check

downloading = Downloading the Kafka engine…
running = Running the file in the lab…
stale = The file has changed. Run it again.
download-failed = The Kafka engine could not be downloaded
download-failed-about = Check your connection, then try again.
crashed = The check stopped because of an error in Ottla
crashed-about = This says nothing about your file.
retry = Try again

## The diagram

diagram = The containers, and the route of a test client
machine = Your machine
network = Docker network
client = Test client
published = Published
not-published = No published port
advertises = advertises `{ $address }`
no-listener = No listener
exited = exited with code { $code }
not-ready = not ready
skipped-one = skipped
service-count = { $count } services

## The attempts

attempts = Attempts in the lab
step-bootstrap = 1. Bootstrap
step-advertised = 2. Advertised address
step-produce = 3. Produce
step-consume = 4. Consume in a group
passed = Passed
failed = Failed
not-reached = Not reached

## The advice

log = Log of { $service }
log-unnamed = Log
change-line = Change line { $line } to:
change-lines = { $count ->
    [one] Make this change:
   *[other] Make these changes:
}
added = Added after line { $line }
removed = Removed
apply = Apply and run again
apply-image = Use the new name
undo = Undo the fix
lesson = Lesson on this problem
recreate = { $count ->
    [one] Copy the file to your project, then recreate the container:
   *[other] Copy the file to your project, then recreate the containers:
}
copy = Copy
copy-file = Copy compose.yaml
copy-command = Copy the command
copied = Copied
copy-failed = The browser refused to copy. Select the text and copy it yourself.
open-lab = Open this cluster in the lab
open-lab-failed = The lab cannot receive the file, because this browser’s storage is blocked or full. Upload the file in the sandbox instead.
open-lab-omitted = The lab gets no comments, no commands of other services, and only the variables that its servers use.
go-to-line = Line { $line }
skipped = Skipped:
skipped-group = { $services } ({ $reason })
