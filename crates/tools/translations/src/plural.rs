//! The plural rule of a message file. It is an expression of C, such as `n%10==1 && n%100!=11 ? 0 : 1`. Translation programs
//! write the same rule in a few ways.

use recraft_i18n::table::Rule;

/// The rules that the page knows, as the usual programs write them, without spaces and brackets.
const KNOWN: [(Rule, &str); 9] = [
    (Rule::One, "0"),
    (Rule::NotOne, "n!=1"),
    (Rule::NotOne, "n==1?0:1"),
    (Rule::MoreThanOne, "n>1"),
    (Rule::MoreThanOne, "n>=2"),
    (Rule::Slavic, "n%10==1&&n%100!=11?0:n%10>=2&&n%10<=4&&n%100<10||n%100>=20?1:2"),
    (Rule::Slavic, "n%10==1&&n%100!=11?0:n%10>=2&&n%10<=4&&n%100<12||n%100>14?1:2"),
    (Rule::Arabic, "n==0?0:n==1?1:n==2?2:n%100>=3&&n%100<=10?3:n%100>=11?4:5"),
    (Rule::Arabic, "n==0?0:n==1?1:n==2?2:n%100>=3&&n%100<=10?3:n%100>=11&&n%100<=99?4:5"),
];

/// The rule in a header such as `nplurals=2; plural=(n != 1);`. `None` if the lab does not know it.
pub(super) fn rule(header: &str) -> Option<Rule> {
    let bare: String = header.chars().filter(|c| !c.is_whitespace() && !matches!(c, '(' | ')')).collect();
    let (forms, said) = bare.strip_prefix("nplurals=")?.split_once(";plural=")?;
    let is_whole = header.matches('(').count() == header.matches(')').count();
    let (rule, _) = KNOWN.into_iter().find(|(_, known)| *known == said.trim_end_matches(';'))?;
    (is_whole && forms == rule.forms().to_string()).then_some(rule)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rules_that_mean_the_same_are_the_same() {
        for (rule_, headers) in [
            (Rule::One, &["nplurals=1; plural=0;"][..]),
            (
                Rule::NotOne,
                &[
                    "nplurals=2; plural=(n != 1);",
                    "nplurals=2; plural=n!=1",
                    "nplurals=2; plural=n == 1 ? 0 : 1;",
                ],
            ),
            (Rule::MoreThanOne, &["nplurals=2; plural=(n > 1);", "nplurals=2; plural=(n >= 2);"]),
            (
                Rule::Slavic,
                &[
                    "nplurals=3; plural=(n%10==1 && n%100!=11 ? 0 : n%10>=2 && n%10<=4 && (n%100<10 || n%100>=20) ? 1 : 2);",
                    // As Weblate, Poedit and Qt Linguist write it.
                    "nplurals=3; plural=n%10==1 && n%100!=11 ? 0 : n%10>=2 && n%10<=4 && (n%100<12 || n%100>14) ? 1 : 2;",
                    "nplurals=3; plural=((n%10==1 && n%100!=11) ? 0 : ((n%10 >= 2 && n%10 <=4 && (n%100 < 12 || n%100 > 14)) ? 1 : 2));",
                ],
            ),
            (
                Rule::Arabic,
                &[
                    "nplurals=6; plural=n==0 ? 0 : n==1 ? 1 : n==2 ? 2 : n%100>=3 && n%100<=10 ? 3 : n%100>=11 ? 4 : 5;",
                    "nplurals=6; plural=(n==0 ? 0 : n==1 ? 1 : n==2 ? 2 : n%100>=3 && n%100<=10 ? 3 : n%100>=11 && n%100<=99 ? 4 : 5);",
                ],
            ),
        ] {
            for header in headers {
                assert_eq!(rule(header), Some(rule_), "{header}");
            }
        }
    }

    #[test]
    fn every_rule_of_the_page_is_known() {
        assert!(Rule::ALL.iter().all(|rule| KNOWN.iter().any(|(known, _)| known == rule)));
    }

    #[test]
    fn other_rules_and_invalid_ones_are_refused() {
        for header in [
            "nplurals=3; plural=(n==1) ? 0 : (n>=2 && n<=4) ? 1 : 2;",
            "nplurals=2; plural=0;",
            "nplurals=2; plural=(n != 1;",
            "nplurals=2; plural=n != 1 1;",
            "nplurals=2; plural=n/0;",
            "nplurals=2; plural=",
            "plural=n != 1",
            "",
        ] {
            assert_eq!(rule(header), None, "{header}");
        }
    }
}
