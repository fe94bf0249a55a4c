//! Project rules that neither the compiler nor clippy checks. Each is a function of a file's text, tested with a bad sample.

#![allow(clippy::unwrap_used, reason = "a panic fails the test")]

mod client_library;
mod forbidden;
mod image_build;
mod module_deps;
mod old_features;
mod set_up;
mod source;
mod styles;
mod texts;

use source::{Source, every_file, files_in};

/// Fails with all violations of `rule` in the workspace.
fn check_all_files(rule: impl Fn(&Source) -> Vec<String>) {
    let findings: Vec<String> = every_file().iter().flat_map(rule).collect();
    assert!(findings.is_empty(), "{} findings:\n{}", findings.len(), findings.join("\n"));
}

#[test]
fn domain_modules_use_only_allowed_public_apis() {
    check_all_files(module_deps::forbidden_calls);
}

#[test]
fn no_rule_uses_the_machine_that_calls_it() {
    check_all_files(module_deps::uses_of_machine);
}

#[test]
fn allowed_module_dependencies_have_no_cycle() {
    assert_eq!(module_deps::cycle(module_deps::ALLOWED_DEPENDENCIES), None);
}

#[test]
fn every_domain_module_is_listed() {
    let unlisted: Vec<String> = every_file().iter().filter_map(module_deps::unlisted).collect();
    assert!(unlisted.is_empty(), "{unlisted:?}");
}

#[test]
fn the_domain_has_no_io_dependencies() {
    check_all_files(module_deps::domain_dependencies);
}

#[test]
fn openraft_is_named_only_in_the_store_and_in_one_module_of_the_node() {
    check_all_files(forbidden::openraft_elsewhere);
}

#[test]
fn only_the_domain_checks_features_that_every_serving_node_has() {
    let declarations = every_file().into_iter().find(|file| file.path == old_features::DECLARATIONS).unwrap();
    let always_active = old_features::always_active(&declarations);
    assert!(!always_active.is_empty(), "no features were found in {}", declarations.path);
    check_all_files(|file| old_features::named_outside_the_domain(file, &always_active));
}

#[test]
fn released_programs_have_no_fault_injection() {
    check_all_files(forbidden::fault_injection_elsewhere);
}

#[test]
fn there_are_no_unfinished_stubs() {
    check_all_files(forbidden::unfinished_work);
}

#[test]
fn tests_do_not_sleep() {
    check_all_files(forbidden::sleeping_tests);
}

#[test]
fn every_text_exists_and_is_shown() {
    let mut files = files_in("node", &[".rs", ".html", ".txt", ".js"]);
    // What is wrong with what people type.
    files.extend(files_in("proto/src/input", &[".rs"]));
    files.extend(files_in("proto/spreadsheets", &[".rs"]));
    let wrong = texts::wrong_ids(&files_in("node/translations/texts/en", &[".ftl"]), &files);
    assert!(wrong.is_empty(), "{} findings:\n{}", wrong.len(), wrong.join("\n"));
}

#[test]
fn templates_have_no_words_of_their_own() {
    let templates = ["node/pages/templates", "node/mail/templates"].map(|folder| files_in(folder, &[".html", ".txt"]));
    // Operators read English.
    let of_people = templates.iter().flatten().filter(|file| !file.path.contains("/ops/"));
    let words: Vec<String> = of_people.flat_map(texts::own_words).collect();
    assert!(words.is_empty(), "{} words belong into node/translations:\n{}", words.len(), words.join("\n"));
}

#[test]
fn stylesheets_have_no_undefined_tokens_or_unused_classes() {
    let sheets = files_in("node/pages/static", &[".css"]);
    let code = files_in("node/pages", &[".rs", ".html", ".js"]);
    let palette: String = files_in("proto/src/palette", &[".rs"]).into_iter().map(|file| file.text).collect();

    let mut findings = styles::undefined_tokens(&sheets, &code, &palette);
    findings.extend(styles::unused_classes(&sheets, &code));
    assert!(findings.is_empty(), "{findings:#?}");
}

#[test]
fn stylesheets_work_in_safari_16() {
    let findings: Vec<String> =
        files_in("node/pages/static", &[".css"]).iter().flat_map(styles::newer_notations).collect();
    assert!(findings.is_empty(), "{findings:#?}");
}

#[test]
fn the_top_level_has_only_known_entries() {
    let unknown = source::unknown_at_the_top();
    assert!(unknown.is_empty(), "unknown entries: {unknown:?}");
}
