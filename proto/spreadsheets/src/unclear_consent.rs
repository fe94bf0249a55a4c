//! Finds columns of yes and no whose headings are not known. Any of them may say who has agreed to get email.

use std::collections::BTreeMap;

use livedrop_proto::invalid;

use super::people::is_about_mail;
use super::words::{is_no, is_yes, number};
use super::{ImportFile, InputError, ListKind, normalize_column};

/// Columns that exports of shops and mail tools have, and that are known to say something else.
const UNRELATED: &[&str] = &[
    "id",
    "taxexempt",
    "verifiedemail",
    "complimentaryplan",
    "activesubscription",
    "memberrating",
    "gmtoff",
    "dstoff",
    "sent",
    "opens",
    "clicks",
    "orders",
    "orderscount",
    "totalorders",
    "totalspent",
    "quantity",
];
/// The most columns that are examined. In JSON each entry can have other ones.
const COLUMNS_MAX: usize = 20_000;
/// Longer values are neither yes nor no.
const ANSWER_BYTES_MAX: usize = 12;

/// The values of a column that are not empty.
#[derive(Default)]
struct Tally {
    answers: usize,
    others: usize,
    /// Then its zeros and ones are counts.
    has_other_numbers: bool,
}

impl Tally {
    fn add(&mut self, value: &str) {
        let is_short = value.len() <= ANSWER_BYTES_MAX;
        if is_short && (is_yes(value) || is_no(value)) {
            self.answers += 1;
        } else {
            self.others += 1;
            self.has_other_numbers |= is_short && number(value).is_some();
        }
    }

    fn is_yes_or_no(&self) -> bool {
        !self.has_other_numbers && self.answers >= self.others
    }
}

impl ImportFile {
    /// Call it before people on a list get email.
    ///
    /// Errors: it has columns of yes and no that are neither known, assigned nor ignored. The error names them.
    pub fn ensure_clear_consent(&self, kind: ListKind) -> Result<(), InputError> {
        if !matches!(kind, ListKind::People | ListKind::Followers) {
            return Ok(());
        }
        let is_unknown = |name: &str| {
            !name.is_empty() && kind.field_of(name).is_none() && is_about_mail(name) && !UNRELATED.contains(&name)
        };
        // `None` for columns that are known.
        let mut columns: BTreeMap<String, Option<Tally>> = BTreeMap::new();
        for record in self.raw_records().filter_map(|entry| entry.result.ok()) {
            for (at, value) in record.values.iter().enumerate() {
                let Some(value) = super::cell(value) else { continue };
                let place = record.names.is_empty().then(|| format!("#{}", at + 1));
                let Some(name) = place.as_ref().or(record.names.get(at)) else { continue };
                if !columns.contains_key(name) && columns.len() < COLUMNS_MAX {
                    columns.insert(name.clone(), is_unknown(name).then(Tally::default));
                }
                if let Some(Some(tally)) = columns.get_mut(name) {
                    tally.add(value);
                }
            }
        }
        columns.retain(|_, tally| tally.as_ref().is_some_and(Tally::is_yes_or_no));
        if columns.is_empty() {
            return Ok(());
        }
        let listed = self.columns(kind);
        let heading = |name: &String| {
            let column = listed.iter().find(|column| normalize_column(&column.heading) == *name);
            format!("`{}`", column.map_or(name, |column| &column.heading))
        };
        let headings = columns.keys().take(10).map(heading).collect::<Vec<_>>().join(", ");
        Err(invalid!(
            "input-consent-unclear",
            "an unknown column of yes and no may say who wants email: {headings}; assign or rename it to `consent` or \
             `unsubscribed`, or else ignore or remove it",
            headings
        ))
    }
}

#[cfg(test)]
mod tests {
    use super::super::{Assignment, ReadOptions};
    use super::*;

    /// Who gets email, or the question.
    fn invited(list: &str, assigned: &[(&str, &str)]) -> Result<Vec<String>, String> {
        let assignments: Vec<_> = assigned.iter().map(|(heading, field)| Assignment::new(heading, field)).collect();
        let file = ImportFile::read_list(list.into(), ReadOptions::UPLOAD, ListKind::People, &assignments);
        let file = file.expect("it is a list");
        file.ensure_clear_consent(ListKind::People).map_err(|why| why.to_string())?;
        Ok(file.subscribers().filter_map(|entry| entry.result.ok()).collect())
    }

    #[test]
    fn a_marketing_opt_in_is_consent() {
        assert_eq!(invited("Email,Marketing opt-in\na@b.c,yes\nd@b.c,no\n", &[]), Ok(vec!["a@b.c".to_owned()]));
    }

    #[test]
    fn an_unknown_column_of_yes_and_no_must_be_assigned_or_ignored() {
        for list in [
            "Email,Keep me posted?\na@b.c,Yes\nd@b.c,No\n",
            "Email;Status;Keep me posted?\na@b.c;active;1\nd@b.c;active;0\n",
            "Email,Keep me posted?\na@b.c,x\nd@b.c,\n",
            r#"[{"email":"a@b.c","Keep me posted?":true},{"email":"d@b.c","Keep me posted?":false}]"#,
        ] {
            assert!(invited(list, &[]).is_err_and(|why| why.contains("`Keep me posted?`")), "{list}");
            for (field, expected) in [("consent", "a@b.c"), ("unsubscribed", "d@b.c"), ("ignore", "a@b.c d@b.c")] {
                let people = invited(list, &[("Keep me posted?", field)]).map(|people| people.join(" "));
                assert_eq!(people.as_deref(), Ok(expected), "{field} in {list}");
            }
        }
        assert!(invited("a@b.c;Ada;ja\nd@b.c;Dan;nein\n", &[]).is_err_and(|why| why.contains("`#3`")));
    }

    #[test]
    fn nobody_is_asked_about_other_columns() {
        for list in [
            "Email,Accepts Email Marketing,Accepts SMS Marketing,Total Orders,Tax Exempt\na@b.c,yes,no,0,no\n",
            "Email,Visits,Initial\na@b.c,0,N\nd@b.c,1,A\ne@b.c,7,B\n",
            "a@b.c\nd@b.c\n",
        ] {
            assert!(invited(list, &[]).is_ok_and(|people| !people.is_empty()), "{list}");
        }
    }
}
