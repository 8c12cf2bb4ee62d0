//! Filling a node's disk with large files, and removing files from it.

use super::{SHELL, TOPICS, expect, three_broker_lab};

#[test]
fn a_full_disk_is_repaired_by_removing_its_files() {
    let lab = &mut three_broker_lab();
    SHELL.run(lab, &format!("{TOPICS} --create --topic t --replica-assignment 3:1"));
    let fill = "ssh 3 'cd /var/log/kafka; fallocate -l 3G a.hprof && fallocate -l 4G b.hprof'; echo $?";
    expect(lab, fill, &["1", "fallocate failed: No space left on device"]);
    assert!(lab.disk_bytes() < 1 << 20 && lab.world().measure_disk_memory() < 1 << 20);
    expect(lab, "df -h /node-3; ssh 3 df -h", &["4.0G  4.0G     0 100% /node-3", "4.0G  4.0G     0 100% /\n"]);
    expect(
        lab,
        "ssh 3 'ls -lh /var/log/kafka; du -hd1 /var; find / -size +2G'",
        &["3.0G", "4.0G\t/var/log\n", "a.hprof"],
    );
    assert_eq!(SHELL.run(lab, "ssh 3 'cat /var/log/kafka/*; grep -r x /var'"), "");
    let write = "echo a | kcat -b localhost:9092 -P -t t; sleep 3; ssh 3 systemctl status kafka";
    expect(lab, write, &["failed (Result: exit-code)", "No space left on device"]);
    let restart = "ssh 3 systemctl start kafka; sleep 20; ssh 3 systemctl is-active kafka";
    expect(lab, &format!("fault disk 3 heal; {restart}"), &["failed"]);
    expect(lab, "ssh 3 'truncate -s 0 /var/log/kafka/a.hprof; df -h'", &["4.0G  1.0G  3.0G"]);
    assert_eq!(SHELL.run(lab, &format!("ssh 3 'rm /var/log/kafka/*'; {restart}")), "active\n");
    expect(lab, "df -h /node-3", &["4.0G   1% /node-3"]);
}

#[test]
fn a_local_rm_points_to_ssh() {
    let lab = &mut three_broker_lab();
    SHELL.run(lab, &format!("{TOPICS} --create --topic t --replica-assignment 3; sleep 1"));
    let parts =
        ["1\n/node-3/t-0\n", "cannot remove '/node-3/t-0': Permission denied", "ssh broker-3 rm -rf /node-3/t-0"];
    expect(lab, "rm -rf /node-3/t-0; echo $?; ls -d /node-3/t-0", &parts);
    expect(lab, "rm -f /node-3/none; echo $?; rm /node-3/none", &["0", "No such file or directory"]);
}
