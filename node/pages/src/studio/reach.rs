//! Tells a seller when her emails cannot reach all followers in time, or have not.

use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::reach::{Missed, MissedBecause, Reach, ReachQuery};
use livedrop_translations::{t, text};

use super::wording::duration;
use crate::serving::request_context::RequestContext;

/// `None` if all is well, and if it cannot be read: the rest of the page is still of use.
pub async fn notice(context: &RequestContext, query: ReachQuery) -> Option<String> {
    if !context.sends_mail() {
        return None;
    }
    describe(&context.api().get(op::ReadReach::new().with_query(query)).await.ok()?)
}

fn describe(reach: &Reach) -> Option<String> {
    let counted = |id, count: u64| text(id).with("count", count).to_string();
    let is_slow = reach.seconds > 60;
    let missed = reach.missed.as_ref().filter(|missed| is_slow || missed.because != MissedBecause::Sending);

    let mut sentences = Vec::new();
    if let Some(missed) = missed {
        sentences.push(counted("reach-sent", missed.sent));
        sentences.push(counted(if missed.done { "reach-missed" } else { "reach-waiting" }, missed.count));
        sentences.extend(reason(missed).map(|id| t(id).to_owned()));
    }

    if reach.before_opening.or(reach.during_room).is_some() {
        let unit = if reach.seconds > 7_200 { 3_600 } else { 60 };
        let time = duration(reach.seconds.next_multiple_of(unit));
        let takes = text("reach-takes").with("count", reach.followers).with("time", time);
        sentences.push(if is_slow { takes.to_string() } else { t("reach-little-quota").to_owned() });
    }
    match reach.before_opening {
        Some(0) => sentences.push(t("reach-none-before").to_owned()),
        Some(count) => sentences.push(counted("reach-before", count)),
        None => sentences.extend(reach.during_room.map(|count| counted("reach-room", count))),
    }
    (!sentences.is_empty()).then(|| sentences.join(" "))
}

fn reason(missed: &Missed) -> Option<&'static str> {
    match missed.because {
        MissedBecause::Quota => Some("reach-quota"),
        MissedBecause::NotOnSale => Some("reach-not-on-sale"),
        MissedBecause::Outdated => Some("reach-outdated"),
        MissedBecause::Undelivered => Some("reach-undelivered"),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_seller_reads_how_many_are_missed_and_why() {
        let star = || Reach::builder().followers(1_000_000).seconds(100_000);
        assert_eq!(describe(&star().build()), None);
        assert_eq!(
            describe(&star().before_opening(36_000).build()).expect("some are missed"),
            "Emailing your 1,000,000 followers takes about 28 hours. Only about 36,000 can hear before the opening. \
             A later start reaches more."
        );

        let missed = Missed::builder().sent(240).count(360).because(MissedBecause::Quota).done(true).build();
        assert_eq!(
            describe(&star().missed(missed).build()).expect("some are missed"),
            "The latest email about this drop went to 240 followers. Up to 360 were not reached. \
             Your part of the shop's daily email limit ran out."
        );
    }
}
