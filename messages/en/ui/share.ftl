### Sharing a run as a link, and opening such a link.

share-button = Share
share-title = Share this run
share-message = Message for the recipient
share-opens-at = The link opens at
share-now = the moment that is shown
share-lost =
    { $count ->
        [one] 1 acknowledged record was lost.
       *[other] { $count } acknowledged records were lost.
    }
share-report = Copy report
share-report-link = Replay this run
share-with-lesson = Include the lesson
share-copy = Copy link
share-watch = Replay from the start
share-own = This run is paused. Your own lab is unchanged.
share-theirs = You are working in a shared run. Changes here are not saved, and your own lab is unchanged.
share-about = The link contains the run up to this point ({ $length } characters). Nothing is sent to a server, and your lab is not affected.
share-about-comparison = The link contains both runs, each to its end ({ $length } characters). Nothing is sent to a server, and your lab is not affected.
share-too-long = This run is too long for a link. Uploaded files count towards the length. Download the run and send the file instead.
share-from-disks = This run was resumed from saved disks, which do not fit in a link. Download it and send the file instead.
share-withheld = The message contains a password. Remove it to get the link and the report.
share-review = Show the warning again
share-unchecked = Ottla could not check this for passwords. Continue anyway?

## What a link or a downloaded run contains

contents-failed-run = Failed run
contents-title = Contents of the run
contents-no-files = The run contains no uploaded or edited files.
contents-with-files = The run contains these files, in every version that was uploaded or saved:
contents-edited-file = Files that were saved in the editor
contents-versions = ({ $count } versions)
contents-deleted = deleted, but still included
contents-lines = Typed lines ({ $count })
contents-settings = Cluster settings ({ $count })
contents-setup = Setup commands
contents-disks = The run also contains the disks that it started from, with all their records.
