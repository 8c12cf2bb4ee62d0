# Why an attempt does not complete its task.

mistake-failed = { $status ->
    [127] The shell did not find that command. Check its spelling and try again.
   *[other] The command failed with exit status { $status }. Read the error and try again.
}
mistake-refused = The broker rejected the request with { $error }. Read the error and try again.
mistake-input-not-sent = kcat has not sent that line yet, because it buffers its input. Press Ctrl-D once in its terminal.
mistake-interrupted = The command was stopped before it finished. Run it again.
mistake-succeeded = The command succeeded, so it did not show the error that this step is about.
mistake-unreachable = No broker responds at { $address }. Press Ctrl-C. Check the address, and that this broker is running.
mistake-nothing-produced = The producer exited, but no record was acknowledged. Read its output and try again.
mistake-terminal-busy = A program is running in that terminal, so it got your line as input. Run the command in a free terminal.
mistake-missing-argument = The command ran without { $argument }. Add it and run the command again.
mistake-incomplete = The command lacks an option or a value. Compare it with the instruction.
mistake-wrong-argument = The value in { $argument } differs from the instruction. Correct it and run the command again.
mistake-extra-argument = { $argument } changes what the command does. Run the command again without it.
mistake-name-in-use = This lesson already uses the name { $name }. Choose a new one.
mistake-wrong-key = That record has a different key, or none. Start the line with { $key }
mistake-wrong-record = That record has a different value, and the text refers to this one. Type the line as shown.
mistake-wrong-fault = That is not the fault that this task asks for.
mistake-wrong-signal = The process received another signal, or none. Check the signal, and the process ID or the pattern.
mistake-process-gone = The process has exited without that signal.
