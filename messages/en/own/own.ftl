# Own lessons: opening one, the editor, and a class.

cancel = Cancel
close = Close
copied = Copied
copy-link = Copy link
link = Link
untitled = Untitled lesson
download-failed = A part of Ottla could not be downloaded. Check your connection, and try again.
too-slow = The lesson was stopped after { $seconds } seconds. Its commands must do less work.
crashed = The lesson stopped the engine that runs it: { $reason }
link-damaged = This link is incomplete or has been changed. Some programs cut long links, so ask for it again, or for the lesson's file.
link-newer = This link needs a newer version of Ottla.
link-too-large = This link contains more than a lesson or a class may have.
link-long = The link has { $count } characters. Some chat programs cut such a link; put it in an email or a document.
link-local = The link starts with this computer's own address, so it opens only here. Make it on an Ottla site that your class can reach.

## Opening a lesson

preparing = Preparing the lesson
preparing-about = This lesson is not part of the Ottla course. It is read and set up in your browser.
cannot-open = This lesson cannot be opened
not-a-lesson = { $name } is not a lesson: a .md file with a header between two +++ lines, and blocks such as :::step.
not-opened = The lesson was not opened
try-again = Try again
open-in-editor = Open in the editor
go-to-course = Go to the course

## The editor

loading = Downloading the preview and the checks… { $percent }%
parsed = The file is valid. Check plays it as a learner would.
not-parsed = The file has a mistake. The preview changes again once it is corrected.
line = Line { $line }
check = Check
cancel-check = Cancel
checking = Playing the lesson, also slowly and with mistakes…
check-ended = The check did not finish.
passed = Check passed. A learner can finish the lesson, and its conditions come true.
findings = Check found { $count } { $count ->
    [one] problem.
   *[other] problems.
}
saved = Saved in this browser
saved-for-days = Saved, but this browser deletes a site's data after seven days without a visit. Download the draft to keep it.
unsaved = Not saved: this browser's storage is blocked or full. Download the draft.
discard-unsaved = This draft is not saved. Discard it?
delete = Delete
delete-title = Delete “{ $title }”?
delete-about = The draft is removed from this browser. Links that you have shared keep working.
not-shared = There is no link yet, because learners could not open the lesson.
share-title = Share this lesson
share-about = The link contains the whole lesson, with its answers. Nothing is uploaded. After a change, send a new link: it starts with new progress.
share-unchecked = This version has not passed Check, so learners may get stuck.
share-class = Add it to a class
example = Example: { $example }

block-step = starts a step
block-run = a command to run
block-type = lines for a running program
block-find = a command with a blank
block-check = the effect that completes the task above
block-when = when the sentence above is true
block-predict = a question
block-look = a sentence about the diagram
block-goal = a goal, with hints
block-objective = what the learner will learn
block-summary = what to remember

preview-terminal = Terminal { $number }
preview-prediction = Prediction
preview-correct = (correct)
preview-when = ↑ Shown once its condition holds
preview-edit = Edit { $file }
preview-test = Test under faults
preview-summary = Summary
preview-production = In production
preview-requirements = Requirements
preview-experiment = Experiment

start-title = New lesson
start-template = Start from the template
start-file = Open a file…
start-copy = Copy this lesson
start-copy-lesson = A lesson of the course
start-run = Or type your commands in the sandbox, and choose “Turn this run into a lesson” in its menu.
start-sandbox = Open the sandbox
run-title = Turn this run into a lesson
run-reading = Reading the run…
run-missing = No run has arrived. In the sandbox, choose “Turn this run into a lesson” again. A run with large files does not fit.
run-first = Which command is the learner's first? Those before it become the setup.
run-write = Write the lesson
run-writing = Playing each command to find the check that fits it…

## A class

class-edit-title = Make a class
class-edit-about = A class is one link with a list of lessons: ours, and your own drafts.
class-write = Write a lesson
class-title = Title of the class
class-choose = Lesson to add
class-drafts = Your drafts
class-add = Add
class-up = Move up
class-remove = Remove
class-own = Not part of the Ottla course
class-unknown = The course has no such lesson.
class-incomplete = The link appears once the class has a lesson, and all of them can be opened.
class-link = The link for your class
class-link-about = It contains the list, and your lessons as they were when you added them. Keep it: it is also how you edit the class later.
class-view = See it as a learner
class-loading = Preparing the class…
class-untitled = Your class
class-cannot-open = This class cannot be opened
class-about = The sender of this link chose these lessons. Your progress stays in this browser, so keep the link to come back.
class-next = Next: { $title }
class-count = { $done } of { $count } completed
class-edit = Edit a copy of this class
minutes = { $count } min
status = { $status ->
    [completed] Completed
    [solved] Solved
    [solved_with_hints] Solved with hints
    [solution_shown] Solution shown
    [fixed_with_harm] Fixed with harm
    [begun] Started
   *[other] Not started
}
predictions = { $right } of { $count } { $count ->
    [one] prediction
   *[other] predictions
} correct
completed-earlier = { $result } (completed earlier)
started-earlier = { $result } (started earlier)
class-earlier = “Earlier” means before this browser joined the class, on { $joined }.
results = Your results
results-name = Your name (optional)
results-title = Ottla results: { $title }
results-no-proof = This summary comes from the learner's browser and can be edited. It is not proof.
copy-results = Copy results
