//! Email domains that many unrelated people share, and that are therefore no source.
//!
//! Providers of disposable addresses are left out on purpose. So are alias services that give each user a subdomain or
//! any number of addresses, except those built into a browser or a phone. Operators add further domains with
//! `limits.share_exempt_domains`.

use std::collections::HashSet;
use std::sync::LazyLock;

/// Registrable domains, separated by white space.
const DOMAINS: &[&str] = &[
    // Worldwide.
    "gmail.com googlemail.com msn.com passport.com ymail.com rocketmail.com aim.com icloud.com me.com mac.com mail.com
     email.com proton.me protonmail.com protonmail.ch pm.me tuta.com tuta.io tutanota.com tutanota.de tutamail.com
     fastmail.com fastmail.fm hey.com zoho.com zohomail.com zohomail.eu zohomail.in",
    // Relays of Apple (privaterelay.appleid.com), DuckDuckGo and Firefox.
    "appleid.com duck.com mozmail.com",
    // North America.
    "att.net bellsouth.net sbcglobal.net comcast.net verizon.net cox.net charter.net spectrum.net rr.com roadrunner.com
     earthlink.net optonline.net frontier.com centurylink.net windstream.net juno.com bell.net sympatico.ca rogers.com
     shaw.ca telus.net videotron.ca",
    // Germany, Austria and Switzerland.
    "web.de t-online.de magenta.de freenet.de posteo.de posteo.net mailbox.org mail.de email.de online.de arcor.de
     vodafone.de vodafonemail.de aon.at a1.net chello.at bluewin.ch sunrise.ch hispeed.ch",
    // France and the Benelux.
    "orange.fr wanadoo.fr free.fr sfr.fr neuf.fr laposte.net bbox.fr skynet.be proximus.be telenet.be ziggo.nl
     kpnmail.nl planet.nl hetnet.nl home.nl xs4all.nl",
    // Britain, Ireland and northern Europe.
    "btinternet.com sky.com virginmedia.com ntlworld.com blueyonder.co.uk talktalk.net eircom.net telia.com online.no
     mail.dk inbox.lv",
    // Southern Europe and Latin America.
    "telefonica.net movistar.es libero.it virgilio.it alice.it tim.it tiscali.it fastwebnet.it sapo.pt otenet.gr
     uol.com.br bol.com.br terra.com.br ig.com.br prodigy.net.mx",
    // Central and eastern Europe.
    "wp.pl o2.pl onet.pl op.pl interia.pl seznam.cz email.cz centrum.cz azet.sk freemail.hu abv.bg ukr.net mail.ru
     bk.ru inbox.ru list.ru ya.ru rambler.ru",
    // Asia and Oceania.
    "qq.com foxmail.com 163.com 126.com yeah.net sina.com sohu.com naver.com daum.net hanmail.net kakao.com nate.com
     docomo.ne.jp ezweb.ne.jp au.com softbank.ne.jp softbank.jp rediffmail.com bigpond.com bigpond.net.au
     optusnet.com.au iinet.net.au xtra.co.nz",
    // Reserved for examples (RFC 2606): nobody can register them or get mail there.
    "example.com example.net example.org",
];

/// Providers with a domain in many countries, such as `yahoo.fr` and `hotmail.co.uk`.
const BRANDS: [&str; 7] = ["aol", "gmx", "hotmail", "live", "outlook", "yahoo", "yandex"];
/// The endings that count for [`BRANDS`]. With any ending, a reseller could register `live.cheap`.
const BRAND_ENDINGS: &str =
    "com net at be ca ch cl cz de dk es fi fr gr hu ie in it jp nl no pl pt ro ru se co.id co.in
    co.jp co.nz co.th co.uk co.za com.ar com.au com.br com.hk com.mx com.ph com.sg com.tr com.tw com.vn";

/// Whether a registrable domain in lower case is that of a public mail provider.
pub fn is_public(domain: &str) -> bool {
    static ALL: LazyLock<HashSet<String>> = LazyLock::new(|| {
        let listed = DOMAINS.iter().flat_map(|group| group.split_whitespace()).map(str::to_owned);
        let branded = BRAND_ENDINGS.split_whitespace().flat_map(|end| BRANDS.map(|brand| format!("{brand}.{end}")));
        listed.chain(branded).collect()
    });
    ALL.contains(domain)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_listed_provider_is_a_registrable_domain() {
        let listed = DOMAINS.iter().flat_map(|group| group.split_whitespace());
        let others: Vec<_> = listed.filter(|domain| psl::domain_str(domain) != Some(domain)).collect();
        assert!(others.is_empty(), "{others:?}");
    }
}
