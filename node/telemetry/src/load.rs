//! Measures the CPU time of each component.
//!
//! A task is measured by its thread's CPU clock while it is polled, so waiting for a disk, a lock or a CPU does not count.
//! That clock takes a system call, so only some polls of a connection are measured, and each stands for the others. Work
//! within other work counts only for the inner component. What nobody measures is the cluster's.

use std::cell::Cell;
use std::pin::Pin;
use std::sync::atomic::{AtomicU64, Ordering};
use std::task::{Context, Poll};

use rustix::time::{ClockId, clock_gettime};
use tokio::task::JoinHandle;

use crate::component::ByComponent;
use crate::{Component, RequestNotes};

/// One in so many polls of a connection is measured.
const CONNECTION_POLLS_PER_SAMPLE: u64 = 8;

static CPU_NANOS: ByComponent<AtomicU64> = [const { AtomicU64::new(0) }; Component::ALL.len()];

thread_local! {
    static METER: ThreadMeter = const { ThreadMeter::new() };
}

/// What a thread is working on.
struct ThreadMeter {
    component: Cell<Component>,
    is_working: Cell<bool>,
    /// How many polls the current one stands for; 0 if it is not measured.
    weight: Cell<u64>,
    /// The reading of the CPU clock up to which the time was counted.
    counted_until: Cell<u64>,
    /// Samples are drawn at random, because a fixed stride could always hit the same step of a request.
    random: Cell<u64>,
}

/// What a thread was doing before some work began.
struct Interrupted {
    component: Component,
    was_working: bool,
}

impl ThreadMeter {
    const fn new() -> Self {
        ThreadMeter {
            component: Cell::new(Component::Cluster),
            is_working: Cell::new(false),
            weight: Cell::new(0),
            counted_until: Cell::new(0),
            random: Cell::new(0),
        }
    }

    fn enter(&self, component: Component, polls_per_sample: u64) -> Interrupted {
        let was_working = self.is_working.replace(true);
        if was_working {
            self.count();
        } else if polls_per_sample == 1 || self.draw().is_multiple_of(polls_per_sample) {
            self.weight.set(polls_per_sample);
            self.counted_until.set(thread_cpu_nanos());
        }
        Interrupted { component: self.component.replace(component), was_working }
    }

    /// Returns the component that the work has ended with.
    fn leave(&self, interrupted: Interrupted) -> Component {
        self.count();
        if !interrupted.was_working {
            self.is_working.set(false);
            self.weight.set(0);
        }
        self.component.replace(interrupted.component)
    }

    fn count(&self) {
        let weight = self.weight.get();
        if weight == 0 {
            return;
        }
        let now = thread_cpu_nanos();
        let spent = now.saturating_sub(self.counted_until.replace(now));
        add(self.component.get(), spent * weight);
    }

    /// A linear congruential generator, with Knuth's constants. Only its high bits are random enough.
    fn draw(&self) -> u64 {
        let next = self.random.get().wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        self.random.set(next);
        next >> 32
    }
}

fn thread_cpu_nanos() -> u64 {
    cpu_nanos(ClockId::ThreadCPUTime)
}

pub(crate) fn cpu_nanos(clock: ClockId) -> u64 {
    let time = clock_gettime(clock);
    time.tv_sec as u64 * 1_000_000_000 + time.tv_nsec as u64
}

fn add(component: Component, nanos: u64) {
    CPU_NANOS[component as usize].fetch_add(nanos, Ordering::Relaxed);
}

/// The CPU time that was measured for each component since the process started.
pub(crate) fn measured_nanos() -> ByComponent<u64> {
    CPU_NANOS.each_ref().map(|nanos| nanos.load(Ordering::Relaxed))
}

/// The component that this thread is working for.
pub fn current_component() -> Component {
    METER.with(|meter| meter.component.get())
}

/// Lets the current task count for `component` from now on, as a connection does for its latest request.
pub fn assign(component: Component) {
    METER.with(|meter| {
        if meter.is_working.get() {
            meter.component.set(component);
        }
    });
}

pin_project_lite::pin_project! {
    /// A future whose CPU time counts for a component.
    pub struct Metered<F> {
        #[pin]
        future: F,
        component: Component,
        polls_per_sample: u64,
    }
}

impl<F: Future> Future for Metered<F> {
    type Output = F::Output;

    fn poll(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<F::Output> {
        let this = self.project();
        METER.with(|meter| {
            let interrupted = meter.enter(*this.component, *this.polls_per_sample);
            let polled = this.future.poll(context);
            *this.component = meter.leave(interrupted);
            polled
        })
    }
}

/// Says which component a future works for. Its log messages and errors are then that component's too.
pub trait Meter: Future + Sized {
    fn metered(self, component: Component) -> Metered<Self> {
        Metered { future: self, component, polls_per_sample: 1 }
    }

    /// For a task that other work spawns.
    fn metered_as_caller(self) -> Metered<Self> {
        self.metered(current_component())
    }

    /// For the task of a connection, whose requests [`assign`] it.
    fn metered_as_connection(self) -> Metered<Self> {
        Metered { future: self, component: Component::Cluster, polls_per_sample: CONNECTION_POLLS_PER_SAMPLE }
    }
}

impl<F: Future> Meter for F {}

/// Like Tokio's function, but the work counts for the caller's component, and belongs to the caller's request.
pub fn spawn_blocking<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> JoinHandle<T> {
    let component = current_component();
    let request = RequestNotes::current();
    tokio::task::spawn_blocking(move || {
        let interrupted = METER.with(|meter| meter.enter(component, 1));
        let result = match request {
            Some(request) => request.sync_scope(work),
            None => work(),
        };
        METER.with(|meter| meter.leave(interrupted));
        result
    })
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    const MILLISECOND: u64 = 1_000_000;

    fn keep_busy(nanos: u64) {
        let until = thread_cpu_nanos() + nanos;
        while thread_cpu_nanos() < until {}
    }

    /// Each test has its own components, since the counters belong to the process.
    fn measured_ms(component: Component) -> u64 {
        measured_nanos()[component as usize] / MILLISECOND
    }

    #[tokio::test]
    async fn waiting_does_not_count_and_inner_work_counts_once() {
        let work = async {
            keep_busy(20 * MILLISECOND);
            async { keep_busy(60 * MILLISECOND) }.metered(Component::Payments).await;
            std::thread::park_timeout(Duration::from_millis(200));
        };
        work.metered(Component::Orders).await;

        assert!((20..50).contains(&measured_ms(Component::Orders)), "{}", measured_ms(Component::Orders));
        assert!((60..90).contains(&measured_ms(Component::Payments)), "{}", measured_ms(Component::Payments));
        assert_eq!(current_component(), Component::Cluster);
    }

    #[tokio::test]
    async fn blocking_work_counts_for_its_caller() {
        let hash = async { spawn_blocking(|| keep_busy(30 * MILLISECOND)).await };
        hash.metered(Component::Accounts).await.unwrap();
        assert!(measured_ms(Component::Accounts) >= 30);
    }

    #[tokio::test]
    async fn the_samples_of_a_connection_add_up_to_its_time() {
        let connection = async {
            assign(Component::Search);
            for _ in 0..2_000 {
                keep_busy(MILLISECOND / 10);
                tokio::task::yield_now().await;
            }
        };
        connection.metered_as_connection().await;
        assert!((150..400).contains(&measured_ms(Component::Search)), "{}", measured_ms(Component::Search));
    }
}
