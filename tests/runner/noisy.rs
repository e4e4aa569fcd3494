// Answers each line from a new thread, with clocks, hash order and addresses.
use std::collections::HashSet;
use std::io::BufRead;
use std::sync::mpsc::channel;
use std::thread::{sleep, spawn};
use std::time::{Duration, SystemTime};

fn reply(line: String) {
    let order: Vec<u64> = (0..4).collect::<HashSet<_>>().into_iter().collect();
    let (sender, receiver) = channel();
    let delay = Duration::from_micros(order[0] * 600);
    spawn(move || {
        sleep(delay);
        sender.send(()).ok()
    });
    let raced = receiver.recv_timeout(Duration::from_millis(1));
    eprintln!("{} {:p}", std::process::id(), line.as_ptr());
    println!("{:?} {:?} {:?} {}", order, raced, SystemTime::now(), line);
}

fn main() {
    for line in std::io::stdin().lock().lines() {
        spawn(move || reply(line.unwrap()));
    }
}
