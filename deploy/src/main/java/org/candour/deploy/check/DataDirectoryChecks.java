package org.candour.deploy.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.candour.deploy.settings.DataDirectory;
import org.candour.deploy.settings.DiskSpace;
import org.candour.deploy.settings.FileErrors;
import org.candour.deploy.settings.FileSettings;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;
import org.candour.deploy.settings.TreeHeadSettings;

/**
 * Checks of what the service keeps on this host. Unlike startup, they create no directory or key
 * and take no lock, so they can run beside the service.
 */
public record DataDirectoryChecks(LauncherSettings settings, Path home) {
  private static final long MEGABYTE = 1024L * 1024;

  @FunctionalInterface
  private interface KeyValidator {
    void validate(Path file) throws StartupException;
  }

  /** Checks that the data and tree heads directories can be written, and the free space. */
  public CheckResult directories() throws StartupException {
    DataDirectory.refuseTemporary(home);
    Path heads = TreeHeadSettings.folder(settings, home);
    return CheckResult.combine(
        heads.startsWith(home)
            ? List.of(writable(home, "candour.home"), space())
            : List.of(
                writable(home, "candour.home"), space(), writable(heads, "candour.heads.folder")));
  }

  private static CheckResult writable(Path folder, String setting) {
    String remedy = " Run this as the service's user, and check " + setting + ".";
    if (!Files.exists(folder)) {
      Path parent = folder;
      while (!Files.exists(parent) && parent.getParent() != null) {
        parent = parent.getParent();
      }
      return Files.isDirectory(parent) && Files.isWritable(parent)
          ? CheckResult.warning(folder + " does not exist yet. The service creates it.")
          : CheckResult.failure(folder + " cannot be created." + remedy);
    }
    try {
      Path probe = Files.createTempFile(folder, ".check-", ".tmp");
      try {
        Files.readString(Files.writeString(probe, "check"));
      } finally {
        Files.delete(probe);
      }
      return CheckResult.ok(folder + " is writable.");
    } catch (IOException e) {
      return CheckResult.failure(
          folder + " cannot be written: " + FileErrors.reason(e) + "." + remedy);
    }
  }

  private CheckResult space() {
    DiskSpace disk = new DiskSpace(home);
    if (disk.free() == Long.MAX_VALUE) {
      return CheckResult.warning("Its free space cannot be determined.");
    }
    String free = disk.free() / MEGABYTE + " MB is free.";
    if (disk.isFull()) {
      return CheckResult.failure("The disk is full: " + free + " Free some space.");
    }
    return disk.isLow()
        ? CheckResult.warning("Only " + free + " Free some space soon.")
        : CheckResult.ok(free);
  }

  /** Checks the key that encrypts attachments and the one that signs the audit trail. */
  public CheckResult keys() throws StartupException {
    FileSettings.requireNoKeyChange(FileSettings.keyPath(settings, home));
    return CheckResult.combine(
        List.of(
            key(
                "candour.files.key",
                FileSettings.keyPath(settings, home),
                FileSettings::validateKey),
            key(
                "candour.heads.key",
                TreeHeadSettings.keyPath(settings, home),
                TreeHeadSettings::validateConfiguredKey)));
  }

  private CheckResult key(String setting, Path file, KeyValidator validator) {
    if (settings.find(setting).isEmpty() && Files.notExists(file)) {
      return CheckResult.warning(
          file + " does not exist. Restore your copy, or a new key is made at the first start.");
    }
    try {
      validator.validate(file);
      return CheckResult.ok(file + " is valid.");
    } catch (StartupException e) {
      return CheckResult.failure(String.valueOf(e.getMessage()));
    }
  }
}
