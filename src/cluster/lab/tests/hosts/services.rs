//! `systemctl` with the user's own unit files, on the host where the terminals run.

use super::{SHELL, TOPICS, expect, three_broker_lab};
use ottla_lab::Lab;

fn install(lab: &mut Lab, name: &str, settings: &str) {
    let path = format!("/etc/systemd/system/{name}.service");
    assert_eq!(
        SHELL.run(lab, &format!("mkdir -p /etc/systemd/system; cat > {path} <<'END'\n[Service]\n{settings}\nEND")),
        ""
    );
}

#[test]
fn a_service_runs_and_restarts_as_its_unit_file_says() {
    let lab = &mut three_broker_lab();
    SHELL.run(lab, &format!("{TOPICS} --create --topic t; echo first | kcat -b localhost:9092 -P -t t"));
    let command = "ExecStart=/usr/bin/kcat -b localhost:9092 -C -t t -u -f 'got %s\\\\n'";
    install(
        lab,
        "app",
        &format!(
            "Description=An app\n{command}\nRestart=on-failure\nRestartSec=5\nStandardOutput=append:/var/log/app.log"
        ),
    );
    expect(lab, "systemctl; systemctl --all", &["0 loaded units", "app.service loaded inactive dead An app"]);
    expect(
        lab,
        "sudo systemctl start app.service; sleep 3; systemctl status app",
        &["active (running)", "Restarts: 0", "got first"],
    );
    assert_eq!(SHELL.run(lab, "ls; journalctl -u app | grep -c first"), "1\n");
    assert_eq!(lab.restart_commands(), [(0, "systemctl start app".to_owned())]);
    expect(lab, "pkill -9 kcat; sleep 4; systemctl status app", &["activating (auto-restart) (Result: signal)"]);
    // The service restarts at the same moment with and without tracing.
    let mut quiet = lab.clone();
    quiet.disable_tracing();
    [&mut *lab, &mut quiet].into_iter().for_each(|lab| lab.run_for_ms(3000));
    assert_eq!(lab.state_hash(), quiet.state_hash());
    expect(lab, "systemctl status app", &["active (running)", "Restarts: 1", "Last exit: code=killed, signal=KILL"]);
    assert_eq!(SHELL.run(lab, "systemctl kill app; sleep 10; systemctl is-active app; echo $?"), "inactive\n3\n");
    assert_eq!(Lab::replay(&lab.journal()).unwrap().state_hash(), lab.state_hash());
}

#[test]
fn stop_waits_and_then_kills() {
    let lab = &mut three_broker_lab();
    install(
        lab,
        "a",
        "ExecStart=bash -c 'trap \"\" TERM; while true; do sleep 1; done'\nTimeoutStopSec=7\nRestart=always",
    );
    install(lab, "b", "ExecStart=sleep 1000\nRestart=always");
    let script = "systemctl start a b; sleep 1; systemctl kill -s STOP b; systemctl stop a b; echo $SECONDS; systemctl is-active a b";
    assert_eq!(SHELL.run(lab, script), "8\nfailed\ninactive\n");
    expect(lab, "systemctl status a; pgrep -c sleep", &["Result: timeout", "\n0\n"]);
    assert_eq!(SHELL.run(lab, "systemctl reset-failed; systemctl is-failed a"), "inactive\n");
}

#[test]
fn a_running_service_needs_daemon_reload() {
    let lab = &mut three_broker_lab();
    install(lab, "a", "ExecStart=sleep 1000");
    SHELL.run(lab, "systemctl start a; sed -i s/1000/2000/ /etc/systemd/system/a.service");
    expect(lab, "systemctl restart a; pgrep -a sleep", &["sleep 1000", "changed on disk"]);
    expect(lab, "systemctl daemon-reload; systemctl restart a; pgrep -a sleep", &["sleep 2000"]);
}

#[test]
fn broken_units_fail() {
    let lab = &mut three_broker_lab();
    install(lab, "loop", "ExecStart=false\nRestart=always");
    install(lab, "missing", "ExecStart=/bin/nothing");
    install(lab, "lost", "ExecStart=true\nWorkingDirectory=/nowhere");
    install(lab, "empty", "");
    let parts = ["failed (Result: exit-code)", "Restarts: 4", "203/EXEC", "200/CHDIR"];
    expect(lab, "systemctl start loop missing lost; sleep 2; systemctl status loop missing lost", &parts);
    expect(lab, "systemctl start empty none; echo $?", &["1", "bad unit file setting", "Unit none.service not found"]);
    expect(lab, "systemctl enable loop; ssh 1 systemctl stop loop", &["is not supported", "without ssh"]);
}
