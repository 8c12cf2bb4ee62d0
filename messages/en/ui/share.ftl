### Sharing a run as a link, and opening such a link.

share-button = Share
share-title = Share this run
share-message = Message for the recipient
share-with-lesson = Include the lesson
share-copy = Copy link
share-watch = Replay from the start
share-own = This run is paused. Your own lab is unchanged.
share-theirs = You are working in a shared run. Changes here are not saved, and your own lab is unchanged.
share-about = The link contains the whole run up to this point ({ $length } characters). Nothing is uploaded, and your lab is not affected.
share-too-long = This run is too long for a link. Uploaded files count towards the length. Download the run and send the file instead.
share-from-disks = This run was resumed from saved disks, which do not fit in a link. Download it and send the file instead.
share-unchecked = Ottla could not check this for passwords. Continue anyway?
