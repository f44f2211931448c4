package org.candour.deploy;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.candour.deploy.settings.CallbackSettings;
import org.candour.deploy.settings.CannotStart;
import org.candour.deploy.settings.FileSettings;
import org.candour.deploy.settings.Heads;
import org.candour.deploy.settings.Home;
import org.candour.deploy.settings.MailSettings;
import org.candour.deploy.settings.Room;
import org.candour.deploy.settings.SentSettings;
import org.candour.deploy.settings.Settings;

/**
 * Prepares everything needed before the application server starts: the data directory, the migrated
 * database and the application's properties. Also used by tests that run their own server.
 */
public final class Groundwork implements AutoCloseable {
  private final Home home;
  private final Storage storage;
  private final Map<String, String> forTheApplication;

  private Groundwork(
      Home home, Storage storage, Map<String, String> ahead, Heads heads, FileSettings files) {
    this.home = home;
    this.storage = storage;
    Map<String, String> all = new HashMap<>(ahead);
    all.putAll(heads.forTheApplication());
    all.putAll(files.forTheApplication());
    all.putAll(storage.forTheApplication());
    all.put("candour.home", home.folder().toString());
    this.forTheApplication = Map.copyOf(all);
  }

  /** Runs the preparation, releasing what it has acquired if a later step fails. */
  public static Groundwork lay(Settings settings, Installation installation) throws CannotStart {
    Map<String, String> ahead = new HashMap<>(DemonstrationMode.forTheApplication(settings));
    ahead.putAll(MailSettings.forTheApplication(settings));
    ahead.putAll(CallbackSettings.forTheApplication(settings));
    ahead.putAll(SentSettings.forTheApplication(settings));
    Path folder = settings.find("candour.home").map(Path::of).orElse(installation.defaultHome());
    new Room(folder).demand();
    Home home = Home.take(folder);
    try {
      Heads heads = Heads.by(settings, home);
      FileSettings files = FileSettings.by(settings, home);
      Storage storage = Storage.open(settings, installation, home);
      return new Groundwork(home, storage, ahead, heads, files);
    } catch (CannotStart | RuntimeException e) {
      home.close();
      throw e;
    }
  }

  /** Returns the system properties that the application reads through MicroProfile Config. */
  public Map<String, String> forTheApplication() {
    return forTheApplication;
  }

  /** Returns the locked data directory. */
  public Home home() {
    return home;
  }

  /** Stops the embedded database, if any, and unlocks the data directory. */
  @Override
  public void close() {
    storage.close();
    home.close();
  }
}
