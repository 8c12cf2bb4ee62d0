## A reload that could not resume the run

resume-too-slow = This run is too long to replay, so the cluster restarted from its saved disks, as after a power cut. Running programs and faults are gone.
resume-engine-changed = Ottla was updated since this run was saved, so the cluster restarted from its saved disks, as after a power cut. Running programs and faults are gone.
resume-no-journal = The history of this run is not available, so the cluster restarted from its saved disks, as after a power cut. Running programs and faults are gone.
resume-after-crash = The cluster restarted from its saved disks, as after a power cut. Running programs and faults are gone.
resume-restart-step = Restart this step
resume-restart-lesson = Restart the lesson

## A saved lab of another revision of its lesson

outdated-lab = This lesson has changed since your lab was saved, so your work in this lab is no longer checked. Starting the new version keeps your results, and archives this lab with its files under Settings.
outdated-start = Start the new version

## Opening a link

link-loading = Loading run…
link-position = Shared run · paused at { $at } of { $length }
