## Header

nav-home = Home
nav-search = Search
nav-breadcrumb = Breadcrumb
nav-lessons = Previous and next lesson
nav-previous = Previous
nav-next = Next
nav-previous-lesson = Previous lesson: { $title }
nav-next-lesson = Next lesson: { $title }

## Lesson pane

pane-lesson-position = { $path } · Lesson { $number } of { $count } · { $duration }
pane-lesson-optional = { $path } · Optional lesson · { $duration }
pane-lesson-duration = { $minutes ->
    [one] 1 minute
   *[other] { $minutes } minutes
}
pane-step-reopen = Go back to this step
pane-step-reopen-about = The cluster and the terminals go back too.
excerpt-label = Code
excerpt-copy = Copy the code
command-run = Run
command-copy = Copy
command-in-terminal = in Terminal { $number }

## End of a lesson

summary-complete = Lesson complete
summary-title = Summary
summary-settings = Related settings
summary-commands = Related commands
summary-docs = Kafka documentation
summary-excerpts = Code from this lesson
summary-next-on-path = Next lesson on the { $path } path
summary-next-optional = Next optional lesson on the { $path } path
summary-path-end = This is the end of the { $path } path
summary-next-path = Continue with the { $path } path
summary-optional = Optional: { $title }
summary-open-sandbox = Open the sandbox

## Terminals

terminal-status-idle = idle

## Sandbox

sandbox-intro = A Kafka cluster for your own experiments. It runs in this tab, so nothing that you do here affects a real system.
sandbox-start = Produce and consume
sandbox-start-about = Create a topic, start a consumer and a producer, then type some records in Terminal 1.
sandbox-faults = Inject faults
sandbox-faults-about = Click a broker's number above the diagram to kill or pause it, fill its disk or cut its network links. In a terminal, use the fault command.
sandbox-rewind = Rewind
sandbox-rewind-about = Drag the timeline at the bottom to see the cluster at any earlier moment. If you run a command or inject a fault there, a new run starts and the old one is saved.
sandbox-why = Ask why
sandbox-why-about = "Why?" appears beside lost records and client warnings, and when you click an unhealthy partition or client. It lists the events that caused the problem.
sandbox-what-if = What-if runs
sandbox-what-if-about = Replay your run with one change, such as acks=all instead of acks=1, and compare the outcomes side by side.
sandbox-what-if-open = Start a what-if run
sandbox-files-about = Upload your own records, scripts or properties files, and download what your commands write.
sandbox-files-open = Browse files
sandbox-reset = Reset sandbox
sandbox-reset-about = Resetting discards the sandbox's topics, records and terminals. Your course progress stays saved.
