### Labels of the top bar, the panes and the playback controls.

page-skip = Skip to the terminals
page-close = Close
page-settings = Settings
page-help = Help
page-lessons = Lessons
# Screen-reader text before the number of completed lessons.
page-lessons-done = ; lessons completed:{ " " }
page-sandbox = Sandbox
page-sandbox-about = a cluster for your own experiments
page-practice = Practice
page-panes = Panes
# The name of the group of playback controls.
page-playback = Playback
page-play = Play
page-pause = Pause
page-step = Step
page-next = Skip to next event
page-speed = Speed
page-paused = paused
page-timeline = Timeline
page-cluster-time = Cluster time (UTC), as shown in the logs
page-events = Events
page-no-events = No events yet.
page-resize-lesson = Lesson pane width
page-resize-terminals = Terminal pane height
page-title = { $lesson } – Ottla, a Kafka cluster in a browser tab
page-pane-lesson = Lesson
page-pane-cluster = Cluster
page-pane-terminals = Terminals
page-maximize-lesson = Maximize the lesson
page-maximize-cluster = Maximize the cluster
page-maximize-terminals = Maximize the terminals
page-show-all-panes = Show all panes
page-fraction = { $done }/{ $total }
page-minutes =
    { $minutes ->
        [one] 1 minute
       *[other] { $minutes } minutes
    }
page-lesson-started = { " " }(in progress)
page-lesson-completed = { " " }(completed)
page-speed-whole = { $whole }×
page-speed-decimal = { $whole }.{ $fraction }×
