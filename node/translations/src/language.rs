//! The languages, and which one is spoken now.

/// A language that the shop speaks.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Language {
    #[default]
    English,
    German,
    French,
    Spanish,
}

tokio::task_local! {
    static CURRENT: Language;
}

impl Language {
    pub const ALL: [Language; 4] = [Language::English, Language::German, Language::French, Language::Spanish];

    /// Its code in HTML and HTTP (BCP 47).
    pub const fn code(self) -> &'static str {
        match self {
            Language::English => "en",
            Language::German => "de",
            Language::French => "fr",
            Language::Spanish => "es",
        }
    }

    /// What its speakers call it.
    pub const fn own_name(self) -> &'static str {
        match self {
            Language::English => "English",
            Language::German => "Deutsch",
            Language::French => "Français",
            Language::Spanish => "Español",
        }
    }

    pub fn from_code(code: &str) -> Option<Language> {
        Language::ALL.into_iter().find(|language| language.code() == code)
    }

    /// The best one for an `Accept-Language` (RFC 9110, 12.5.4). `de-AT` is German; English if none fits.
    pub fn negotiate(accepted: &str) -> Language {
        let mut best = (Language::English, 0.0);
        for range in accepted.split(',') {
            let (tag, weight) = range.split_once(';').unwrap_or((range, "q=1"));
            let code = tag.trim().split('-').next().unwrap_or_default();
            let language = match code {
                "*" => Some(Language::English),
                code => Language::ALL.into_iter().find(|language| language.code().eq_ignore_ascii_case(code)),
            };
            let weight = weight.trim().strip_prefix("q=").and_then(|weight| weight.parse::<f32>().ok()).unwrap_or(0.0);
            // Of two that are equally welcome the first one counts.
            if let Some(language) = language.filter(|_| weight > best.1) {
                best = (language, weight);
            }
        }
        best.0
    }

    /// That of this task. English outside of [`scope`](Language::scope) and [`within`](Language::within).
    pub fn current() -> Language {
        CURRENT.try_with(|language| *language).unwrap_or_default()
    }

    /// Does `work` in this language. Tasks that it spawns begin in English again.
    pub fn scope<F: Future>(self, work: F) -> impl Future<Output = F::Output> {
        CURRENT.scope(self, work)
    }

    /// As [`scope`](Language::scope), for work that does not wait.
    pub fn within<T>(self, work: impl FnOnce() -> T) -> T {
        CURRENT.sync_scope(self, work)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_most_welcome_language_is_spoken() {
        for (accepted, language) in [
            ("de-AT,de;q=0.9,en;q=0.8", Language::German),
            ("FR", Language::French),
            ("en-GB, es;q=0.9", Language::English),
            ("nl, es-419;q=0.5, fr; q=0.4", Language::Spanish),
            ("it;q=0.9, de;q=0.3, fr;q=0.7", Language::French),
            ("de;q=0, fr;q=0.1", Language::French),
            ("es, de", Language::Spanish),
            ("fr;q=0.5, *;q=0.8", Language::English),
            ("nl, it", Language::English),
            ("de;q=much", Language::English),
            ("", Language::English),
        ] {
            assert_eq!(Language::negotiate(accepted), language, "{accepted}");
        }
    }

    #[test]
    fn codes_are_exact() {
        for language in Language::ALL {
            assert_eq!(Language::from_code(language.code()), Some(language));
        }
        assert_eq!(["de-AT", "DE", "nl", ""].map(Language::from_code), [None; 4]);
    }

    #[tokio::test]
    async fn a_language_belongs_to_its_task() {
        assert_eq!(Language::current(), Language::English);
        let work = async {
            tokio::task::yield_now().await;
            let inner = Language::Spanish.within(Language::current);
            let spawned = tokio::spawn(async { Language::current() }).await.expect("it does not panic");
            (Language::current(), inner, spawned)
        };
        let heard = Language::French.scope(work).await;
        assert_eq!(heard, (Language::French, Language::Spanish, Language::English));
        assert_eq!(Language::current(), Language::English);
    }
}
