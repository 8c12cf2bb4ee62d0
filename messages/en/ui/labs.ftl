### The list of saved labs in Settings.

labs-title = Saved labs
labs-about = Each lesson has its own lab, which is saved in this browser. You can download a lab with all its records and files, and open it here or in another browser.
labs-download = Download
labs-open = Open
labs-delete = Delete
labs-delete-confirm = Delete permanently?
labs-open-elsewhere = This lab was not deleted, because it may be open in another tab. Close that tab first.
labs-open-file = Open a lab…
labs-kilobytes = { $size } KB
labs-megabytes = { $size } MB
labs-running = running
labs-archived = Archived.
labs-archived-because = Archived: { $reason }.
