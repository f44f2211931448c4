package org.candour.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.candour.deploy.settings.BackupSettings;
import org.candour.deploy.settings.FileSettings;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;

/**
 * The commands that maintain keys and the bucket: {@code backup-key}, {@code replace-files-key} and
 * {@code clean-bucket}. The exit code is 2 on failure.
 */
final class StorageCommand {
  private static final String BACKUP_KEY = "backup-key";
  private static final String CLEAN_BUCKET = "clean-bucket";
  private static final String REPLACE_FILES_KEY = "replace-files-key";
  private static final Map<String, String> PARAMETERS =
      Map.of(BACKUP_KEY, " FILE", CLEAN_BUCKET, " [delete]", REPLACE_FILES_KEY, "");

  private StorageCommand() {}

  static boolean isRequested(String command) {
    return PARAMETERS.containsKey(command);
  }

  static int run(String command, List<String> arguments, LauncherSettings settings)
      throws StartupException {
    try {
      if (command.equals(BACKUP_KEY) && arguments.size() == 1) {
        return ApplicationBridge.call(
            Installation.ofThisJar(), tools -> tools.createBackupKey(Path.of(arguments.get(0))));
      }
      if (command.equals(REPLACE_FILES_KEY) && arguments.isEmpty()) {
        return replaceFilesKey(new CommandDatabase(settings, Installation.ofThisJar()));
      }
      boolean delete = arguments.equals(List.of("delete"));
      if (command.equals(CLEAN_BUCKET) && (delete || arguments.isEmpty())) {
        return cleanBucket(new CommandDatabase(settings, Installation.ofThisJar()), delete);
      }
      System.err.println("Usage: java -jar candour.jar " + command + PARAMETERS.get(command));
    } catch (ApplicationToolException | IOException e) {
      System.err.println("The command did not finish. Unexpected error: " + e);
    }
    return UnknownCommand.EXIT_FAILURE;
  }

  private static int replaceFilesKey(CommandDatabase database)
      throws StartupException, ApplicationToolException, IOException {
    database.requireExisting();
    database.requireStopped("Stop every node first.");
    Path key = FileSettings.keyPath(database.settings(), database.home());
    if (!Files.exists(key)) {
      throw new StartupException(
          "There is no files key at " + key + ". Set candour.home as the service has it.");
    }
    return database.writeAlone(
        (owner, home) ->
            ApplicationBridge.call(
                database.installation(), tools -> tools.replaceFilesKey(owner, key)));
  }

  private static int cleanBucket(CommandDatabase database, boolean delete)
      throws StartupException, ApplicationToolException, IOException {
    Map<String, String> storage = BackupSettings.storage(database.settings(), database.home());
    return database.read(
        (login, home) ->
            ApplicationBridge.call(
                database.installation(), tools -> tools.cleanBucket(login, storage, delete)));
  }
}
