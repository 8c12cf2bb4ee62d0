//! Simulates the JVM's JMX agent, which binds `JMX_PORT` before the program starts. If binding fails, the JVM exits.

use crate::{messages::msg, tools::java_process};
use ottla_command::program::Invocation;
use ottla_java::{JavaProcess, Main, STARTUP_US, Tool, command_of};
use ottla_world::{Input, Pid, Sink, Time, World};

const FRAME: &str = "\tat jdk.management.agent/jdk.internal.agent.Agent.startAgent(Agent.java:447)";

/// Returns a process's invocation and `JMX_PORT`, if the variable is set and the command is treated as a JVM.
fn setting(world: &World, pid: Pid) -> Option<(&Invocation, &str)> {
    let process = world.process::<JavaProcess>(pid)?;
    let invocation = process.invocation();
    let is_jvm = match command_of(invocation) {
        "kcat" | "kafkacat" | "kafka-server-stop" | "zookeeper-server-stop" => false,
        "kafka-server-start" | "zookeeper-server-start" | "connect-standalone" | "connect-distributed" => {
            invocation.args.first().is_some_and(|arg| arg != "-daemon")
        }
        _ => true,
    };
    Some((invocation, process.variable("JMX_PORT").filter(|port| is_jvm && !port.is_empty())?))
}

/// The `JMX_PORT` that a Java program was started with.
pub fn port_of(world: &World, pid: Pid) -> Option<u16> {
    setting(world, pid)?.1.parse().ok()
}

/// Replaces a Java program that has not started yet with one that reports an invalid or busy `JMX_PORT` and exits. Does nothing
/// if `JMX_PORT` is not set.
pub fn refuse_port(world: &mut World, pid: Pid) {
    let Some((invocation, port)) = setting(world, pid) else { return };
    let (mut invocation, port) = (invocation.clone(), port.to_owned());
    invocation.env.variables.remove("JMX_PORT");
    world.replace_program(pid, java_process(FailedAgent { port }, &invocation), invocation.command_line(), STARTUP_US);
}

#[derive(Clone, Debug)]
struct FailedAgent {
    port: String,
}

impl Main for FailedAgent {
    const CLASS: &'static str = "Agent";

    fn input(&mut self, tool: &mut Tool<'_, '_>, _: &Input) {
        let port = &self.port;
        let (is_in_use, is_number) = (port.parse::<u16>().is_ok(), port.parse::<u32>().is_ok());
        let cause = if is_in_use {
            format!(
                "java.rmi.server.ExportException: Port already in use: {port}; nested exception is: \n\
                 \tjava.net.BindException: Address already in use"
            )
        } else if is_number {
            format!("java.lang.IllegalArgumentException: Port value out of range: {port}")
        } else {
            format!("java.lang.NumberFormatException: For input string: \"{port}\"")
        };
        tool.error_line(if is_number {
            format!("Error: Exception thrown by the agent : {cause}")
        } else {
            format!("Error: Invalid com.sun.management.jmxremote.port number: {port}")
        });
        tool.eprintln(format!("jdk.internal.agent.AgentConfigurationError: {cause}\n{FRAME}"));
        if is_in_use && matches!(tool.cx.stdio().stderr, Sink::Terminal(_)) {
            tool.eprintln(msg!(jmx_port_in_use_hint));
        }
        tool.exit(1);
    }

    fn next_wakeup(&self) -> Option<Time> {
        None
    }
}
