//! Delays the signals that end kraftlint until files are written, or until the tools of `--render` are ended and their folders are removed.

use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, LazyLock, Mutex, PoisonError};

use signal_hook::{consts, flag, low_level};

#[cfg(unix)]
const SIGNALS: [i32; 4] = [consts::SIGHUP, consts::SIGINT, consts::SIGQUIT, consts::SIGTERM];
#[cfg(not(unix))]
const SIGNALS: [i32; 2] = [consts::SIGINT, consts::SIGTERM];

struct Handlers {
    /// Nothing needs to be cleaned up, so a signal ends the program at once.
    is_idle: Arc<AtomicBool>,
    /// The number of the signal that waits, or 0.
    pending: Arc<AtomicUsize>,
}

/// They are only installed when there is work to protect.
static HANDLERS: LazyLock<Handlers> = LazyLock::new(|| {
    let handlers = Handlers { is_idle: Arc::new(AtomicBool::new(true)), pending: Arc::default() };
    let ignored = ignored_signals().unwrap_or(0);
    for signal in SIGNALS {
        // With a handler, SIGHUP would end a run that `nohup` protects.
        if ignored & (1 << (signal - 1)) != 0 {
            continue;
        }
        // Without a handler, the signal still ends the program.
        if flag::register_conditional_default(signal, Arc::clone(&handlers.is_idle)).is_ok() {
            _ = flag::register_usize(signal, Arc::clone(&handlers.pending), signal.unsigned_abs() as usize);
        }
    }
    handlers
});

/// The signals that this process ignores, as a mask with bit 0 for signal 1. Only Linux tells that without unsafe code.
fn ignored_signals() -> Option<u128> {
    let status = std::fs::read_to_string("/proc/self/status").ok()?;
    let mask = status.lines().find_map(|line| line.strip_prefix("SigIgn:"))?;
    u128::from_str_radix(mask.trim(), 16).ok()
}

/// Does the `work`, which must return soon if a signal [`is_pending`]. That signal then ends the program.
pub(super) fn postponed<T>(work: impl FnOnce() -> T) -> T {
    static TURN: Mutex<()> = Mutex::new(());
    let _turn = TURN.lock().unwrap_or_else(PoisonError::into_inner);

    HANDLERS.is_idle.store(false, Ordering::SeqCst);
    let result = work();
    HANDLERS.is_idle.store(true, Ordering::SeqCst);

    if let Ok(signal @ 1..) = i32::try_from(HANDLERS.pending.load(Ordering::SeqCst)) {
        _ = low_level::emulate_default_handler(signal);
    }
    result
}

pub(super) fn is_pending() -> bool {
    HANDLERS.pending.load(Ordering::SeqCst) != 0
}
