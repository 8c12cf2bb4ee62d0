### The Settings dialog.

settings-theme = Theme
settings-system = System
settings-light = Light
settings-dark = Dark
settings-keyboard = Keyboard
settings-keys = Enable single-key shortcuts after Escape (listed in Help)
settings-progress = Progress
settings-progress-about = Your progress is stored only in this browser. Export it to continue in another one.
settings-export = Export progress
settings-import = Import progress
settings-lab = Lab
settings-lab-about = Download the current run to replay it later. Resetting the lab starts a new cluster with empty disks.
settings-download = Download run
settings-play-run = Replay a run…
settings-real = Real Kafka cluster
settings-real-about = Export the brokers, topics, records and committed offsets as a folder that recreates them in Docker or on any Kafka cluster. Its README.txt has the instructions.
settings-export-lab = Export to real Kafka
settings-reset = Reset lab
settings-reset-confirm = Discard this lab?
