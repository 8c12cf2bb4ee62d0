### Notices below the top bar, and their buttons. A $reason is an error message without its final full stop.

notice-dismiss = Dismiss
notice-take-over = Use this tab
notice-save-crash = Download failed run
notice-storage-full = Browser storage is full. The lab keeps running, but new changes are not saved. Delete a saved lab in Settings to make room, or download the run there.
notice-other-tab = Your saved lab is open in another tab. What you change here is archived under Saved labs. If that tab closes first, this version takes its place.
notice-older-tab = An older version of Ottla is open in another tab. Nothing is saved here until you close that tab.
notice-archived-other = Your lab now continues in this tab. The version from the other tab is archived.
notice-labs-unavailable = The saved labs are unavailable: { $reason }.
notice-temporary-cluster = This cluster is not saved, because you created it in a shared or replayed run. Your own lab is unchanged.
notice-branch-not-replayed = That run cannot be opened, because it cannot be replayed. Its commands stay on the Timeline.
notice-not-imported = That file is not an Ottla progress file, so your progress is unchanged. Choose a file created with “Export progress”.
notice-recorded-run = This is a recorded run. Press Play to watch it from the start. If you run a command or inject a fault, the replay ends and you continue from that point. Nothing is saved.
# The replay of a recording diverged from the original.
notice-replay-diverged = This replay differs from the recorded run, probably because another version of Ottla recorded it. The commands and faults are the same, but their timing and results may not be.
notice-back = Back to my lab
# Safari evicts a site's storage.
notice-storage-expires = This browser deletes a site’s data after seven days without a visit. Download any lab that you need for longer.
notice-newer = A new version of Ottla is available. Your lab is saved. If the new version cannot resume your run, the cluster restarts from its saved disks.
notice-newer-unsaved = A new version of Ottla is available. This run is not saved, so reloading discards your changes.
notice-reload = Reload
# The user acted after rewinding.
notice-second-run = Your action started a new run from this point. The original run is still available.
notice-first-run = Back to original run
notice-show-saved-labs = Show saved labs
notice-memory-only = Browser storage is unavailable ({ $reason }). The lab runs in memory and is discarded when you close the page.
notice-other-version = This run was recorded with Ottla { $version }. The replay may differ from the original.
notice-damaged-run = That file cannot be replayed: { $reason }. Your lab is unchanged.
notice-damaged-link = That link cannot be opened: { $reason }. Your lab is unchanged.
notice-not-exported = The lab cannot be exported to a real cluster: { $reason }.
notice-damaged-lab = The saved lab could not be opened: { $reason }. It is still listed under Saved labs, and a new lab has been started.
notice-damaged-file = That lab cannot be opened: { $reason }. Your lab is unchanged.
notice-crashed = The engine crashed and was restarted from the last saved state. Error: { $error }
notice-no-lesson = There is no lesson named “{ $id }”. The first lesson is shown instead.
