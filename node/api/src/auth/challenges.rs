//! Challenges: random texts that a passkey signs, or that lead from the first step of a sign-in to the second.
//!
//! A challenge names its time and its account, and a keyed hash proves that a node of this cluster made it. So all
//! nodes can check it, and none stores it.

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use livedrop_domain::{AccountId, Timestamp};
use subtle::ConstantTimeEq;

use super::KeyRing;

const LIFETIME_MS: u64 = 5 * 60_000;
const RANDOM_BYTES: usize = 16;
const HASH_BYTES: usize = 16;

/// What a challenge is for. The number is authenticated with it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[repr(u8)]
pub enum Purpose {
    SignIn = 1,
    AddPasskey = 2,
    SecondFactor = 3,
}

impl KeyRing {
    /// A new challenge: base64url of the subject (0 or 16 bytes), the time (8), random bytes (16) and a keyed hash
    /// (16). With the session epoch of the subject, a new password ends it. `None` without a signing key.
    ///
    /// # Panics
    ///
    /// If the system cannot provide random bytes.
    pub fn challenge(
        &self,
        purpose: Purpose,
        subject: Option<AccountId>,
        epoch: Option<u64>,
        now: Timestamp,
    ) -> Option<String> {
        let (_, secret) = self.challenge_secrets().find(|(signs, _)| *signs)?;
        let mut random = [0; RANDOM_BYTES];
        getrandom::fill(&mut random).expect("the system provides random bytes");
        let mut bytes = subject.map(|id| id.bytes().to_vec()).unwrap_or_default();
        bytes.extend_from_slice(&now.0.to_be_bytes());
        bytes.extend_from_slice(&random);
        let hash = keyed_hash(secret, purpose, epoch, &bytes);
        bytes.extend_from_slice(&hash);
        Some(BASE64_URL_SAFE_NO_PAD.encode(bytes))
    }

    /// When a challenge was made, unless that is more than five minutes ago or it was made for something else or by
    /// others. Nor may it be more than five minutes ahead, because a passkey answers no earlier challenge after it.
    pub fn open_challenge(
        &self,
        purpose: Purpose,
        subject: Option<AccountId>,
        epoch: Option<u64>,
        text: &str,
        now: Timestamp,
    ) -> Option<Timestamp> {
        let bytes = BASE64_URL_SAFE_NO_PAD.decode(text).ok()?;
        let (content, hash) = bytes.split_last_chunk::<HASH_BYTES>()?;
        let made_with =
            |secret: &[u8; 32]| bool::from(keyed_hash(secret, purpose, epoch, content)[..].ct_eq(&hash[..]));
        let is_ours = self.challenge_secrets().any(|(_, secret)| made_with(secret));
        let content = match subject {
            Some(id) => content.strip_prefix(&id.bytes())?,
            None => content,
        };
        let (time, random) = content.split_first_chunk::<8>()?;
        let made_at = Timestamp(u64::from_be_bytes(*time));
        let is_good = is_ours && random.len() == RANDOM_BYTES && made_at.0.abs_diff(now.0) <= LIFETIME_MS;
        is_good.then_some(made_at)
    }
}

/// The account that a challenge names. Whether that is true, only [`KeyRing::open_challenge`] knows.
pub fn subject_of(ticket: &str) -> Option<AccountId> {
    let bytes = BASE64_URL_SAFE_NO_PAD.decode(ticket).ok()?;
    let (subject, rest) = bytes.split_first_chunk::<16>()?;
    (rest.len() == 8 + RANDOM_BYTES + HASH_BYTES).then_some(AccountId::from_bytes(*subject))
}

fn keyed_hash(secret: &[u8; 32], purpose: Purpose, epoch: Option<u64>, content: &[u8]) -> [u8; HASH_BYTES] {
    let mut hasher = blake3::Hasher::new_keyed(secret);
    hasher.update(&[purpose as u8, u8::from(epoch.is_some())]);
    hasher.update(&epoch.unwrap_or(0).to_be_bytes()).update(content);
    let mut hash = [0; HASH_BYTES];
    hasher.finalize_xof().fill(&mut hash);
    hash
}

#[cfg(test)]
mod tests {
    use livedrop_domain::people::accounts::SigningKey;

    use super::super::generate_signing_key;
    use super::*;

    const NOW: Timestamp = Timestamp(1_800_000_000_000);
    const ADA: Option<AccountId> = Some(AccountId::from_u128(7));

    #[test]
    fn every_node_opens_the_challenges_of_the_others() {
        let (old, new) = (generate_signing_key(), generate_signing_key());
        let before = KeyRing::new(vec![old.clone()]);
        let after = KeyRing::new(vec![SigningKey { retires_at: Some(Timestamp(1)), ..old }, new]);
        for (purpose, subject, epoch) in
            [(Purpose::SignIn, None, None), (Purpose::AddPasskey, ADA, None), (Purpose::SecondFactor, ADA, Some(3))]
        {
            for (one, other) in [(&before, &before), (&before, &after), (&after, &after)] {
                let text = one.challenge(purpose, subject, epoch, NOW).expect("there is a key");
                let later = NOW.after_ms(LIFETIME_MS);
                assert_eq!(other.open_challenge(purpose, subject, epoch, &text, later), Some(NOW), "{purpose:?}");
                assert_eq!(subject_of(&text), subject);
                assert_ne!(one.challenge(purpose, subject, epoch, NOW), Some(text), "they are random");
            }
        }
        assert_eq!(KeyRing::default().challenge(Purpose::SignIn, None, None, NOW), None);
    }

    #[test]
    fn foreign_and_old_challenges_are_refused() {
        let ring = KeyRing::new(vec![generate_signing_key()]);
        let text = ring.challenge(Purpose::SecondFactor, ADA, Some(3), NOW).expect("there is a key");
        let opens = |purpose, subject, epoch, text: &str, now| {
            ring.open_challenge(purpose, subject, epoch, text, now).is_some()
        };
        assert!(opens(Purpose::SecondFactor, ADA, Some(3), &text, NOW));
        assert!(!opens(Purpose::AddPasskey, ADA, Some(3), &text, NOW), "of another purpose");
        let ben = Some(AccountId::from_u128(8));
        assert!(!opens(Purpose::SecondFactor, ben, Some(3), &text, NOW), "of another account");
        assert!(!opens(Purpose::SecondFactor, None, Some(3), &text, NOW), "of an account");
        assert!(!opens(Purpose::SecondFactor, ADA, Some(4), &text, NOW), "from before a new password");
        assert!(!opens(Purpose::SecondFactor, ADA, None, &text, NOW), "from after a new password");
        let (later, earlier) = (NOW.after_ms(LIFETIME_MS + 1), Timestamp(NOW.0 - LIFETIME_MS - 1));
        assert!(!opens(Purpose::SecondFactor, ADA, Some(3), &text, later), "too old");
        assert!(!opens(Purpose::SecondFactor, ADA, Some(3), &text, earlier), "of the future");
        let others = KeyRing::new(vec![generate_signing_key()]);
        assert_eq!(others.open_challenge(Purpose::SecondFactor, ADA, Some(3), &text, NOW), None, "of another cluster");
        assert_eq!(KeyRing::default().open_challenge(Purpose::SecondFactor, ADA, Some(3), &text, NOW), None);
    }

    #[test]
    fn changed_challenges_are_refused() {
        let ring = KeyRing::new(vec![generate_signing_key()]);
        for subject in [None, ADA] {
            let text = ring.challenge(Purpose::SignIn, subject, None, NOW).expect("there is a key");
            let opens = |text: &str| ring.open_challenge(Purpose::SignIn, subject, None, text, NOW).is_some();
            assert!(opens(&text));
            for length in 0..text.len() {
                assert!(!opens(&text[..length]), "cut to {length}");
            }
            assert!(!opens(&format!("{text}A")) && !opens(&format!("{text}=")) && !opens(&text.repeat(2)));
            let bytes = BASE64_URL_SAFE_NO_PAD.decode(&text).expect("it is base64url");
            for at in 0..bytes.len() {
                let mut changed = bytes.clone();
                changed[at] ^= 1;
                assert!(!opens(&BASE64_URL_SAFE_NO_PAD.encode(changed)), "byte {at}");
            }
        }
    }
}
