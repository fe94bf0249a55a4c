//! Password hashing.
//!
//! A hash takes tens of milliseconds and megabytes by design. Few are computed at once, in threads of low priority, and
//! the others wait in a [`FairQueue`]. A burst of sign-ins therefore slows down sign-ins only.

use std::net::IpAddr;
use std::sync::Arc;
use std::time::{Duration, Instant};

use argon2::password_hash::phc::{Output, ParamsString, PasswordHash, Salt};
use argon2::{Algorithm, Argon2, Block, Params, Version};
use livedrop_store::priority::{self, Priority};
use livedrop_telemetry::spawn_blocking;
use livedrop_translations::{Text, text};
use quick_cache::sync::Cache;
use zxcvbn::feedback::Warning;

use super::Options;
use super::fair_queue::{FairQueue, Permit};

/// Allowed password length in characters. The maximum bounds the hashing work; password managers generate less.
pub const PASSWORD_LENGTH: std::ops::RangeInclusive<usize> = 8..=1_024;

/// How long a request waits for a permit by default. Clients usually have a timeout of ten seconds.
const DEFAULT_WAIT: Duration = Duration::from_secs(8);
/// Costlier hashes, as of an import, get memory of their own. In blocks of 1 KiB.
const SHARED_BLOCKS_MAX: usize = 64 << 10;
/// How long the password of a new account is known without a hash, and for how many accounts.
const NEW_LIFETIME: Duration = Duration::from_secs(60);
const NEW_MAX: usize = 4_096;

/// Argon2id cost parameters.
#[derive(Debug, Clone, Copy)]
pub struct HashCost {
    /// In KiB.
    pub memory_kib: u32,
    /// Number of passes over that memory.
    pub passes: u32,
    pub lanes: u32,
}

impl Default for HashCost {
    /// Recommendation of the OWASP Password Storage Cheat Sheet: 19 MiB, two passes, one lane.
    fn default() -> Self {
        HashCost { memory_kib: 19 * 1024, passes: 2, lanes: 1 }
    }
}

/// The server has too much to do.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("the server is overloaded")]
pub struct Overloaded;

/// The queue is full, or the request would wait for longer than it allows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("too many passwords wait to be hashed")]
pub struct QueueTooLong {
    /// The expected wait of a new request.
    pub estimate: Duration,
}

/// Why a password was not hashed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum PasswordError {
    #[error(transparent)]
    QueueTooLong(#[from] QueueTooLong),
    /// Too easy to guess. The text is zxcvbn's warning.
    #[error("{0}")]
    Weak(Text),
}

/// How long a request waits for a permit at most.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct WaitLimit {
    /// Addresses take turns.
    pub client: IpAddr,
    pub limit: Duration,
}

impl WaitLimit {
    pub fn default_for(client: IpAddr) -> Self {
        WaitLimit { client, limit: DEFAULT_WAIT }
    }
}

/// The permission to hash or verify one password.
pub struct HashPermit(Permit);

/// Hashes and verifies passwords.
pub struct Passwords {
    queue: FairQueue,
    argon: Arc<Argon2<'static>>,
    score_min: u8,
    /// Verified against when there is no account, so that the response takes the same time.
    dummy_hash: Arc<str>,
    /// Digests of new passwords by their hashes, and when they were hashed.
    new: Cache<Box<str>, ([u8; 32], Instant)>,
    /// The key of these digests, which never leaves this process.
    digest_key: [u8; 32],
}

impl Passwords {
    /// # Panics
    ///
    /// If argon2 rejects the cost, which the configuration validates before, or the system cannot provide random bytes.
    pub(super) fn new(options: &Options) -> Self {
        let HashCost { memory_kib, passes, lanes } = options.password_cost;
        let params = Params::new(memory_kib, passes, lanes, None).expect("the configuration is validated");
        let argon = Argon2::new(Algorithm::Argon2id, Version::V0x13, params);
        let dummy_hash = dummy_hash(&argon).into();
        Passwords {
            queue: FairQueue::new(options.password_threads, options.password_queue_max),
            argon: Arc::new(argon),
            score_min: options.password_score_min,
            dummy_hash,
            new: Cache::new(NEW_MAX),
            digest_key: random_bytes(),
        }
    }

    /// Waits for the permission to hash or verify a password.
    pub async fn acquire(&self, WaitLimit { client, limit }: WaitLimit) -> Result<HashPermit, QueueTooLong> {
        match tokio::time::timeout(limit, self.queue.join(client)).await {
            Ok(Ok(permit)) => Ok(HashPermit(permit)),
            Ok(Err(_)) | Err(_) => Err(self.too_long()),
        }
    }

    fn too_long(&self) -> QueueTooLong {
        QueueTooLong { estimate: self.queue.estimated_wait() }
    }

    /// The number of requests that wait for a permit.
    pub fn waiting(&self) -> usize {
        self.queue.waiting()
    }

    /// Hashes a new password to PHC string format, unless it is too easy to guess. `hints` are known facts about its
    /// owner, such as name and e-mail address.
    pub async fn hash(
        &self,
        permit: HashPermit,
        password: String,
        hints: Vec<String>,
    ) -> Result<String, PasswordError> {
        let score_min = self.score_min;
        self.run(permit, move |argon, memory| {
            let hints: Vec<&str> = hints.iter().map(String::as_str).collect();
            let estimate = zxcvbn::zxcvbn(&password, &hints);
            if u8::from(estimate.score()) < score_min {
                let warning = estimate.feedback().and_then(|feedback| feedback.warning());
                return Err(PasswordError::Weak(text(warning.map_or("detail-password-easy", explain))));
            }
            Ok(hash(argon, memory, password.as_bytes()))
        })
        .await?
    }

    /// Whether `password` matches `hash`. Without a hash, or with an empty one, the result is `false` after the same
    /// work.
    pub async fn verify(
        &self,
        permit: HashPermit,
        password: String,
        hash: Option<String>,
    ) -> Result<bool, QueueTooLong> {
        let hash = hash.filter(|hash| !hash.is_empty());
        let (known, hash) = (hash.is_some(), hash.map_or_else(|| self.dummy_hash.clone(), Arc::from));
        self.run(permit, move |_, memory| verify(memory, password.as_bytes(), &hash) && known).await
    }

    /// Remembers for a minute that the password of a new account is right: its owner usually signs in at once.
    pub fn remember_new(&self, password: &str, hash: &str) {
        self.new.insert(hash.into(), (self.digest(password, hash), Instant::now()));
    }

    /// Whether this is the password that was remembered. It is forgotten even if not: a client that leaves the queue has
    /// not used up an attempt, and could go on guessing here.
    pub fn take_new(&self, password: &str, hash: &str) -> bool {
        let found = self.new.remove(hash);
        found.is_some_and(|(_, (digest, hashed_at))| {
            digest == self.digest(password, hash) && hashed_at.elapsed() < NEW_LIFETIME
        })
    }

    fn digest(&self, password: &str, hash: &str) -> [u8; 32] {
        let mut digest = blake3::Hasher::new_keyed(&self.digest_key);
        // A hash has no zero byte.
        digest.update(hash.as_bytes()).update(&[0]).update(password.as_bytes());
        *digest.finalize().as_bytes()
    }

    /// Runs a job. Once started it runs to its end and keeps its permit, even if the caller is gone.
    async fn run<T: Send + 'static>(
        &self,
        HashPermit(mut permit): HashPermit,
        job: impl FnOnce(&Argon2<'static>, Option<&mut Vec<Block>>) -> T + Send + 'static,
    ) -> Result<T, QueueTooLong> {
        let (argon, is_busy) = (self.argon.clone(), self.queue.waiting() > 0);
        let done = spawn_blocking(move || {
            // For a single hash it takes longer to prepare memory for the next one than to have the system provide it.
            let memory = (is_busy || !permit.memory.is_empty()).then_some(&mut permit.memory);
            let done = priority::run(Priority::Low, || job(&argon, memory));
            // The next waiter is woken from here. A thread of low priority could be interrupted while it holds a lock
            // of the runtime, and everything would wait for it.
            drop(permit);
            done
        });
        done.await.map_err(|_stopping| self.too_long())
    }
}

/// The id of the text for a warning of zxcvbn.
fn explain(warning: Warning) -> &'static str {
    match warning {
        Warning::StraightRowsOfKeysAreEasyToGuess => "detail-password-rows",
        Warning::ShortKeyboardPatternsAreEasyToGuess => "detail-password-patterns",
        Warning::RepeatsLikeAaaAreEasyToGuess => "detail-password-repeats",
        Warning::RepeatsLikeAbcAbcAreOnlySlightlyHarderToGuess => "detail-password-long-repeats",
        Warning::ThisIsATop10Password => "detail-password-top-10",
        Warning::ThisIsATop100Password => "detail-password-top-100",
        Warning::ThisIsACommonPassword => "detail-password-common",
        Warning::ThisIsSimilarToACommonlyUsedPassword => "detail-password-similar",
        Warning::SequencesLikeAbcAreEasyToGuess => "detail-password-sequences",
        Warning::RecentYearsAreEasyToGuess => "detail-password-years",
        Warning::AWordByItselfIsEasyToGuess => "detail-password-word",
        Warning::DatesAreOftenEasyToGuess => "detail-password-dates",
        Warning::NamesAndSurnamesByThemselvesAreEasyToGuess => "detail-password-names",
        Warning::CommonNamesAndSurnamesAreEasyToGuess => "detail-password-common-names",
    }
}

/// Maximum cost of an imported hash: every sign-in has to pay it.
const COST_MAX: HashCost = HashCost { memory_kib: 256 * 1024, passes: 10, lanes: 16 };

/// Maximum length of a hash in PHC string format.
const HASH_BYTES_MAX: usize = 256;

/// Whether a text is an argon2id hash in PHC string format that this node can verify passwords against.
pub fn is_hash(text: &str) -> bool {
    let Some(hash) = Some(text).filter(|text| text.len() <= HASH_BYTES_MAX).and_then(|it| PasswordHash::new(it).ok())
    else {
        return false;
    };
    let cost = Params::try_from(&hash).ok();
    let bounded = cost.is_some_and(|cost| {
        cost.m_cost() <= COST_MAX.memory_kib && cost.t_cost() <= COST_MAX.passes && cost.p_cost() <= COST_MAX.lanes
    });
    hash.algorithm == Algorithm::Argon2id.ident() && hash.hash.is_some() && bounded
}

/// Computes a hash, in memory that is there or in its own.
fn compute(
    argon: &Argon2<'_>,
    memory: Option<&mut Vec<Block>>,
    password: &[u8],
    salt: &[u8],
    length: usize,
) -> Option<Output> {
    let mut buffer = [0; Output::MAX_LENGTH];
    let output = buffer.get_mut(..length)?;
    let blocks = argon.params().block_count();
    let computed = match memory.filter(|_| blocks <= SHARED_BLOCKS_MAX) {
        Some(memory) => {
            if memory.len() < blocks {
                memory.resize(blocks, Block::new());
            }
            argon.hash_password_into_with_memory(password, salt, output, &mut memory[..])
        }
        None => argon.hash_password_into(password, salt, output),
    };
    computed.ok()?;
    Output::new(output).ok()
}

fn hash(argon: &Argon2<'_>, memory: Option<&mut Vec<Block>>, password: &[u8]) -> String {
    let salt = random_bytes();
    let computed = compute(argon, memory, password, &salt, Params::DEFAULT_OUTPUT_LEN);
    format_hash(argon, &salt, computed.expect("a valid cost and a bounded password can be hashed"))
}

/// A hash that no password has. Verifying takes as long as with a real one, but a start does not have to compute it.
fn dummy_hash(argon: &Argon2<'_>) -> String {
    let output = random_bytes::<{ Params::DEFAULT_OUTPUT_LEN }>();
    format_hash(argon, &random_bytes(), Output::new(&output).expect("the output has the default length"))
}

fn random_bytes<const LENGTH: usize>() -> [u8; LENGTH] {
    let mut bytes = [0; LENGTH];
    getrandom::fill(&mut bytes).expect("the system provides random bytes");
    bytes
}

fn format_hash(argon: &Argon2<'_>, salt: &[u8; Salt::RECOMMENDED_LENGTH], output: Output) -> String {
    let hash = PasswordHash {
        algorithm: Algorithm::Argon2id.ident(),
        version: Some(Version::V0x13.into()),
        params: ParamsString::try_from(argon.params()).expect("the parameters are numbers"),
        salt: Some(Salt::new(salt).expect("the salt has the recommended length")),
        hash: Some(output),
    };
    hash.to_string()
}

fn verify(memory: Option<&mut Vec<Block>>, password: &[u8], hash: &str) -> bool {
    let matches = || {
        let hash = PasswordHash::new(hash).ok()?;
        // The cost stored in the hash may differ from the configured one.
        let (algorithm, params) = (Algorithm::new(hash.algorithm.as_str()).ok()?, Params::try_from(&hash).ok()?);
        let version = hash.version.map_or(Ok(Version::default()), Version::try_from).ok()?;
        let (salt, expected) = (hash.salt?, hash.hash?);
        let argon = Argon2::new(algorithm, version, params);
        let computed = compute(&argon, memory, password, &salt, expected.len())?;
        // Their comparison takes the same time wherever they differ.
        Some(computed == expected)
    };
    matches().unwrap_or(false)
}

#[cfg(test)]
mod tests {
    use std::net::Ipv4Addr;
    use std::pin::pin;

    use argon2::PasswordVerifier;
    use futures_util::poll;

    use super::*;

    const GOOD: &str = "plum-otter-9-lantern";
    const ADA: WaitLimit = WaitLimit { client: IpAddr::V4(Ipv4Addr::LOCALHOST), limit: Duration::from_secs(60) };

    async fn hash_of(passwords: &Passwords, password: &str, hints: &[&str]) -> Result<String, PasswordError> {
        let hints = hints.iter().map(|hint| (*hint).to_owned()).collect();
        passwords.hash(passwords.acquire(ADA).await?, password.to_owned(), hints).await
    }

    async fn matches(passwords: &Passwords, password: &str, hash: Option<&String>) -> bool {
        let permit = passwords.acquire(ADA).await.expect("the queue is not full");
        passwords.verify(permit, password.to_owned(), hash.cloned()).await.expect("the runtime does not stop")
    }

    #[tokio::test]
    async fn only_the_hashed_password_verifies() {
        let passwords = Passwords::new(&Options::with_cheap_hashes());
        let hash = hash_of(&passwords, GOOD, &[]).await.expect("the password is strong");
        assert!(hash.starts_with("$argon2id$v=19$m=8,t=1,p=1$"), "{hash}");
        assert!(matches(&passwords, GOOD, Some(&hash)).await);
        assert!(!matches(&passwords, "another", Some(&hash)).await);
        assert!(!matches(&passwords, GOOD, None).await);
        assert!(!matches(&passwords, "no account has this password", None).await);
        for damaged in ["", "$argon2id$", "$scrypt$ln=16,r=8,p=1$aM15713r3Xsvxbi31lqr1Q$nFNh2CVHVjNldFVKDHDlm4Cb"] {
            assert!(!matches(&passwords, GOOD, Some(&damaged.to_owned())).await, "{damaged}");
        }
    }

    /// The memory has what the hash before has left in it.
    #[test]
    fn hashes_in_shared_memory_are_those_of_the_library() {
        let mut memory = Vec::new();
        for (memory_kib, passes, lanes) in [(64, 2, 1), (8, 1, 1), (48, 3, 2), (64, 2, 1)] {
            let params = Params::new(memory_kib, passes, lanes, None).expect("they are valid");
            let argon = Argon2::new(Algorithm::Argon2id, Version::V0x13, params);
            let hash = hash(&argon, Some(&mut memory), GOOD.as_bytes());
            let parsed = PasswordHash::new(&hash).expect("it is a hash");
            assert_eq!(argon.verify_password(GOOD.as_bytes(), &parsed), Ok(()), "{hash}");
            assert!(verify(Some(&mut memory), GOOD.as_bytes(), &hash) && verify(None, GOOD.as_bytes(), &hash));
            assert!(!verify(Some(&mut memory), b"another", &hash));
        }
        assert_eq!(memory.len(), 64);
    }

    #[test]
    fn without_an_account_the_cost_is_the_same() {
        let params = Params::new(48, 3, 2, None).expect("they are valid");
        let argon = Argon2::new(Algorithm::Argon2id, Version::V0x13, params);
        let (dummy, real) = (dummy_hash(&argon), hash(&argon, None, GOOD.as_bytes()));
        let (dummy, real) =
            (PasswordHash::new(&dummy).expect("it is a hash"), PasswordHash::new(&real).expect("so is it"));
        assert_eq!((dummy.algorithm, dummy.version, &dummy.params), (real.algorithm, real.version, &real.params));
        let length = |hash: &PasswordHash| hash.hash.map(|output| output.len());
        assert_eq!(length(&dummy), length(&real));
    }

    #[tokio::test]
    async fn hashes_are_salted() {
        let passwords = Passwords::new(&Options::with_cheap_hashes());
        let first = hash_of(&passwords, GOOD, &[]).await;
        assert_ne!(first, hash_of(&passwords, GOOD, &[]).await);
    }

    #[tokio::test]
    async fn easy_passwords_and_the_users_own_name_are_rejected() {
        let passwords = Passwords::new(&Options::with_cheap_hashes());
        for easy in ["password1", "aaaaaaaaaa", "ada@example.com"] {
            let refused = hash_of(&passwords, easy, &["ada@example.com"]).await;
            assert!(matches!(refused, Err(PasswordError::Weak(_))), "{easy}");
        }
    }

    #[test]
    fn warnings_are_in_english_what_zxcvbn_says() {
        for warning in [
            Warning::StraightRowsOfKeysAreEasyToGuess,
            Warning::ShortKeyboardPatternsAreEasyToGuess,
            Warning::RepeatsLikeAaaAreEasyToGuess,
            Warning::RepeatsLikeAbcAbcAreOnlySlightlyHarderToGuess,
            Warning::ThisIsATop10Password,
            Warning::ThisIsATop100Password,
            Warning::ThisIsACommonPassword,
            Warning::ThisIsSimilarToACommonlyUsedPassword,
            Warning::SequencesLikeAbcAreEasyToGuess,
            Warning::RecentYearsAreEasyToGuess,
            Warning::AWordByItselfIsEasyToGuess,
            Warning::DatesAreOftenEasyToGuess,
            Warning::NamesAndSurnamesByThemselvesAreEasyToGuess,
            Warning::CommonNamesAndSurnamesAreEasyToGuess,
        ] {
            assert_eq!(text(explain(warning)).to_string(), warning.to_string());
        }
    }

    #[tokio::test]
    async fn a_new_password_is_compared_once_and_only_with_its_hash() {
        let passwords = Passwords::new(&Options::with_cheap_hashes());
        passwords.remember_new(GOOD, "$hash");
        assert!(!passwords.take_new(GOOD, "$other"));
        assert!(passwords.take_new(GOOD, "$hash"));
        assert!(!passwords.take_new(GOOD, "$hash"));
        passwords.remember_new(GOOD, "$hash");
        assert!(!passwords.take_new("another", "$hash"));
        assert!(!passwords.take_new(GOOD, "$hash"));
    }

    #[tokio::test]
    async fn a_job_keeps_its_permit_and_the_next_one_waits() {
        let passwords =
            Passwords::new(&Options { password_threads: 1, password_queue_max: 1, ..Options::with_cheap_hashes() });
        let (go, wait) = std::sync::mpsc::channel::<()>();
        let permit = passwords.acquire(ADA).await.expect("a permit is free");
        let mut hashed = pin!(passwords.run(permit, move |_, _| wait.recv().is_ok()));
        assert!(poll!(&mut hashed).is_pending());
        let mut next = pin!(passwords.acquire(ADA));
        assert!(poll!(&mut next).is_pending());
        assert_eq!(passwords.waiting(), 1);
        assert!(passwords.acquire(ADA).await.is_err(), "the queue is full");
        go.send(()).expect("the job is running");
        assert_eq!(hashed.await, Ok(true));
        assert!(next.await.is_ok());
        let impatient = WaitLimit { limit: Duration::ZERO, ..ADA };
        assert!(passwords.acquire(impatient).await.is_ok(), "it need not wait");
        let _permit = passwords.acquire(ADA).await.expect("a permit is free");
        let refused = passwords.acquire(impatient).await.err().expect("the permit is taken");
        assert!(refused.estimate > Duration::ZERO);
    }
}
