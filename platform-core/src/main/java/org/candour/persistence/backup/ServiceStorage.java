package org.candour.persistence.backup;

import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.candour.persistence.s3.S3ChunkStore;

/**
 * What a service stores outside its database, and how backups treat it.
 *
 * @param heads the directory with the external copy of the signed tree heads
 * @param headsKey the key that signs tree heads, backups and exports
 * @param filesKey the key that encrypts attachments
 * @param backupKey the key file that encrypts backups and exports
 * @param copiesBucket whether a backup holds the bucket's files, or only checks them
 */
public record ServiceStorage(
    Path heads,
    Path headsKey,
    Path filesKey,
    Optional<Path> backupKey,
    Optional<S3ChunkStore> bucket,
    boolean copiesBucket) {

  /** Describes a service without a backup key or a bucket. */
  public ServiceStorage(Path heads, Path headsKey, Path filesKey) {
    this(heads, headsKey, filesKey, Optional.empty(), Optional.empty(), true);
  }

  /** Reads settings that the launcher has validated and completed, by name. */
  public static ServiceStorage fromSettings(Map<String, String> settings) {
    return new ServiceStorage(
        Path.of(Objects.requireNonNull(settings.get("candour.heads.folder"))),
        Path.of(Objects.requireNonNull(settings.get("candour.heads.key"))),
        Path.of(Objects.requireNonNull(settings.get("candour.files.key"))),
        Optional.ofNullable(settings.get(BackupKeys.SETTING)).map(Path::of),
        S3ChunkStore.fromSettings(name -> Optional.ofNullable(settings.get(name))),
        !"verify".equals(settings.get("candour.backup.files")));
  }

  ServiceKeyFiles keyFiles() {
    return new ServiceKeyFiles(headsKey, filesKey);
  }

  /** Returns the keys to encrypt with. Empty if none is configured. */
  Optional<BackupKeys> encryptionKeys() throws ImportException {
    return backupKey.isPresent() ? Optional.of(BackupKeys.read(backupKey.get())) : Optional.empty();
  }

  /**
   * Returns the keys to decrypt with.
   *
   * @param what the encrypted thing, as the subject of a sentence
   */
  BackupKeys decryptionKeys(String what) throws ImportException {
    return encryptionKeys()
        .orElseThrow(
            () ->
                new ImportException(
                    "%s is encrypted. Set %s to its key file. If every copy of the key is lost, it cannot be read."
                        .formatted(what, BackupKeys.SETTING)));
  }
}
