## A reload replays the run

resume-replaying = Restoring your lab
resume-skip = Skip
resume-skip-about = Skipping keeps your topics and files, but stops running programs and ends faults.
resume-skip-about-challenge = Skipping keeps your topics and files, but stops running programs. An incident has to be restarted.

## A reload that could not resume the run

resume-too-slow = The replay of this run was skipped, so the cluster restarted from its saved disks, as after a power cut. Your topics and files are still there. Programs have stopped and faults have ended.
resume-engine-changed = Ottla was updated since this run was saved, so the cluster restarted from its saved disks, as after a power cut. Your topics and files are still there. Programs have stopped and faults have ended.
resume-no-journal = The history of this run is not available, so the cluster restarted from its saved disks, as after a power cut. Your topics and files are still there. Programs have stopped and faults have ended.
resume-after-crash = The cluster restarted from its saved disks, as after a power cut. Your topics and files are still there. Programs have stopped and faults have ended.
resume-stopped = These programs were running:
resume-restart-programs = Start them again
resume-restart-step = Restart this step
resume-restart-lesson = Restart the lesson

## A saved lab of another revision of its lesson

outdated-lab = This lesson has changed since your lab was saved, so your work in this lab is no longer checked. Starting the new version keeps your results, and archives this lab with its files under Settings.
outdated-start = Start the new version

## Opening a link

link-loading = Loading run…
link-position = Shared run · paused at { $at }, ends at { $end }
