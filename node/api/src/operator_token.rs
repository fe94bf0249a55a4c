//! The operator token in the data directory. Who can read a node's files may operate it; this is how the first operator
//! account is created.

use std::path::Path;
use std::{fs, io};

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use livedrop_blob_store::private_file;
use subtle::ConstantTimeEq;

/// File name of the token in the data directory.
pub const OPERATOR_TOKEN_FILE: &str = "operator.token";
const PREFIX: &str = "op_";

/// Digest of the operator token.
pub struct OperatorToken([u8; 32]);

impl OperatorToken {
    pub fn of(text: &str) -> Self {
        OperatorToken(blake3::hash(text.as_bytes()).into())
    }

    /// Compares digests in constant time, so that timing reveals nothing about the token.
    pub fn matches(&self, token: &str) -> bool {
        self.0.ct_eq(&OperatorToken::of(token).0).into()
    }
}

/// Loads the token of a data directory, or creates it, readable only by its owner.
pub fn load_or_create_operator_token(data_dir: &Path) -> io::Result<OperatorToken> {
    let path = data_dir.join(OPERATOR_TOKEN_FILE);
    match fs::read_to_string(&path) {
        Ok(text) if text.trim().len() > PREFIX.len() + 40 => {
            private_file::protect(&path)?;
            Ok(OperatorToken::of(text.trim()))
        }
        Ok(_) => create(&path),
        Err(error) if error.kind() == io::ErrorKind::NotFound => create(&path),
        Err(error) => Err(error),
    }
}

fn create(path: &Path) -> io::Result<OperatorToken> {
    let mut secret = [0; 32];
    getrandom::fill(&mut secret).map_err(io::Error::other)?;
    let text = format!("{PREFIX}{}", BASE64_URL_SAFE_NO_PAD.encode(secret));
    private_file::write(path, &format!("{text}\n"))?;
    Ok(OperatorToken::of(&text))
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt;

    use super::*;

    #[test]
    fn the_token_file_is_private_and_stable() {
        let dir = tempfile::tempdir().expect("a temporary directory");
        let token = load_or_create_operator_token(dir.path()).expect("the token can be created");
        let path = dir.path().join(OPERATOR_TOKEN_FILE);
        let text = fs::read_to_string(&path).expect("the file exists");
        assert!(token.matches(text.trim()) && !token.matches("op_") && !token.matches(""));
        let mode = || fs::metadata(&path).expect("it is there").permissions().mode() & 0o777;
        assert_eq!(mode(), private_file::OWNER_ONLY);
        fs::set_permissions(&path, fs::Permissions::from_mode(0o644)).expect("the file is writable");
        assert!(load_or_create_operator_token(dir.path()).expect("the token can be read").matches(text.trim()));
        assert_eq!(mode(), private_file::OWNER_ONLY);
    }
}
