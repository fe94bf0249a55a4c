//! The volumes of pods, as folders.

use std::fs::{self, Permissions};
use std::os::unix::fs::{PermissionsExt, chown};
use std::path::{Path, PathBuf};

use anyhow::{Result, bail};
use base64::prelude::{BASE64_STANDARD, Engine};
use reqwest::Method;
use serde_json::{Value, json};

use super::control_plane::NAMESPACE;
use super::{ControlPlane, text};

/// Creates a persistent volume for each claim that has none. The control plane binds them.
pub async fn provision(plane: &ControlPlane) -> Result<()> {
    for claim in plane.items(&format!("{NAMESPACE}/persistentvolumeclaims")).await? {
        let (metadata, spec) = (&claim["metadata"], &claim["spec"]);
        if !spec["volumeName"].is_null() {
            continue;
        }
        let name = format!("pvc-{}", text(&metadata["uid"]));
        let volume = json!({
            "metadata": { "name": name },
            "spec": {
                "accessModes": spec["accessModes"],
                "capacity": spec["resources"]["requests"],
                "claimRef": { "namespace": "default", "name": metadata["name"], "uid": metadata["uid"] },
                "csi": { "driver": "folders.test", "volumeHandle": name },
            },
        });
        plane.send(Method::POST, "/api/v1/persistentvolumes", Some(&volume)).await?;
    }
    Ok(())
}

/// Where the folders are, and the `fsGroup` of the pod if files can be given to it.
pub struct PodVolumes<'a> {
    pub pod: &'a Path,
    pub persistent: &'a Path,
    pub group: Option<u32>,
}

impl PodVolumes<'_> {
    /// The folder of the volumes that a reboot empties.
    pub fn memory(pod: &Path) -> PathBuf {
        pod.join("memory")
    }

    /// The folder of an element of `spec.volumes`, which is created if it does not exist.
    pub async fn folder(&self, plane: &ControlPlane, volume: &Value) -> Result<PathBuf> {
        let name = text(&volume["name"]);
        let mut files = Vec::new();
        let mut folder = self.pod.join("volumes").join(name);
        if let Some(claim) = volume["persistentVolumeClaim"]["claimName"].as_str() {
            let claim = plane.get(&format!("{NAMESPACE}/persistentvolumeclaims/{claim}")).await?;
            folder = self.persistent.join(text(&claim["spec"]["volumeName"]));
        } else if let Some(map) = volume["configMap"]["name"].as_str() {
            let map = plane.get(&format!("{NAMESPACE}/configmaps/{map}")).await?;
            for (file, content) in map["data"].as_object().into_iter().flatten() {
                files.push((file.clone(), text(content).as_bytes().to_vec(), &volume["configMap"]["defaultMode"]));
            }
        } else if let Some(secret) = volume["secret"]["secretName"].as_str() {
            let secret = plane.get(&format!("{NAMESPACE}/secrets/{secret}")).await?;
            for (file, content) in secret["data"].as_object().into_iter().flatten() {
                files.push((file.clone(), BASE64_STANDARD.decode(text(content))?, &volume["secret"]["defaultMode"]));
            }
        } else if volume["emptyDir"]["medium"] == "Memory" {
            folder = Self::memory(self.pod).join(name);
        } else if volume["emptyDir"].is_null() {
            bail!("this kind of volume is not supported: {volume}");
        }
        if !folder.exists() {
            fs::create_dir_all(&folder)?;
            self.set_access(&folder, 0o2775)?;
            for (file, content, mode) in files {
                fs::write(folder.join(&file), content)?;
                self.set_access(&folder.join(file), u32::try_from(mode.as_u64().unwrap_or(0o644))?)?;
            }
        }
        Ok(folder)
    }

    fn set_access(&self, path: &Path, mode: u32) -> Result<()> {
        chown(path, None, self.group)?;
        Ok(fs::set_permissions(path, Permissions::from_mode(mode))?)
    }
}
