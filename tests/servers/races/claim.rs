// Each of three threads claims a job that only one may get, with a load and then a store. With an
// argument, the program is correct.
use std::sync::atomic::{AtomicBool, Ordering::SeqCst};

static IS_TAKEN: AtomicBool = AtomicBool::new(false);

fn claim(is_correct: bool) -> bool {
    if is_correct {
        return !IS_TAKEN.swap(true, SeqCst);
    }
    let is_free = !IS_TAKEN.load(SeqCst);
    IS_TAKEN.store(true, SeqCst);
    is_free
}

fn main() {
    let is_correct = std::env::args().len() > 1;
    let threads: Vec<_> = (0..3).map(|_| std::thread::spawn(move || claim(is_correct))).collect();
    let owners = threads.into_iter().map(|one| one.join().unwrap()).filter(|&has| has);
    assert_eq!(owners.count(), 1);
}
